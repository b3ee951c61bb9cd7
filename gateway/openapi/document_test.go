package openapi

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestLoad(t *testing.T) {
	d, m := loaded(t)
	var v struct {
		OpenAPI string         `json:"openapi"`
		Paths   map[string]any `json:"paths"`
	}
	if err := json.Unmarshal(d.JSON(), &v); err != nil || v.OpenAPI != "3.1.1" || len(v.Paths) < 20 {
		t.Fatalf("%v, %d paths", err, len(v.Paths))
	}
	for _, op := range m.Operations {
		if op.ID == "editPost" {
			if p := op.Parameters; len(p) != 3 || p[0].Name != "post" || p[1].Name != "If-Match" || !p[1].Required {
				t.Errorf("%+v", p)
			}
			return
		}
	}
	t.Error("no editPost")
}

func TestPartsMustNotOverlap(t *testing.T) {
	for name, part := range map[string]string{
		"path":   "paths: {/a: {}}",
		"schema": "components: {schemas: {A: {}}}",
		"info":   "openapi: 3.1.1",
		"list":   "[]",
		"broken": "{",
		"hex":    "paths: {/b: {x: 0x10}}",
	} {
		files := fstest.MapFS{rootFile: {Data: []byte("openapi: 3.1.1\npaths: {/a: {}}\ncomponents: {schemas: {A: {}}}\n")}, "b.yaml": {Data: []byte(part)}}
		if _, err := load(files, nil); err == nil || !strings.Contains(err.Error(), "b.yaml") && name != "hex" {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestDerivedMembers(t *testing.T) {
	files := fstest.MapFS{rootFile: {Data: []byte(`
paths:
  /a/{id}:
    get:
      responses: &shared
        '200': {description: A.}
        '503': {description: Written out.}
    put:
      parameters: [{name: If-Match, required: true}]
      responses: *shared
`)}}
	d, err := load(files, []Route{{Method: "PUT", Path: "/a/{id}", Role: "operator", BodyLimit: 9},
		{Method: "GET", Path: "/a/{id}", Open: true}})
	if err != nil {
		t.Fatal(err)
	}
	for method, want := range map[string]string{
		"get": "200 400 404 500 503 default",
		"put": "200 400 401 403 404 412 428 429 500 503 default",
	} {
		responses := member(member(member(member(d.root, "paths"), "/a/{id}"), method), "responses")
		var got []string
		for pair := range slices.Chunk(responses.Content, 2) {
			got = append(got, pair[0].Value)
		}
		if strings.Join(got, " ") != want || text(member(member(responses, "503"), "description")) != "Written out." {
			t.Errorf("%s has the responses %v", method, got)
		}
	}
	want := `"security":[{"bearer":["operator"]},{"session":["operator"],"csrf":[]}],"x-body-limit":9`
	if !strings.Contains(string(d.JSON()), want) {
		t.Errorf("%s", d.JSON())
	}
	if _, err := load(files, []Route{{Method: "POST", Path: "/b"}}); err == nil {
		t.Error("a route without an operation is accepted")
	}
}
