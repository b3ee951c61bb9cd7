package compat_test

import (
	"bytes"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/oasdiff/oasdiff/checker"
	"github.com/oasdiff/oasdiff/diff"

	"ticketing/gateway"
	"ticketing/test/compat"
)

// The API's description takes nothing back: no operation, parameter or field is gone, and none is narrower.
func TestAPIStays(t *testing.T) {
	d, err := gateway.OpenAPI()
	if err != nil {
		t.Fatal(err)
	}
	last := compat.Last(t)
	if compat.Recording() {
		last.Write(t, "openapi.json", withoutProse(t, d))
	}
	compat.CheckAnnounced(t, "openapi.json", breaks(t, last.Read(t, "openapi.json"), d))
}

// grows are changes that a careful reader of answers does not notice: a new value, a longer text, more items.
var grows = regexp.MustCompile(`^response-.*(enum-value-added|-(length|items)-increased)$`)

// adds are new properties in responses, and new events and values in webhooks, whose payloads count as requests. The
// API is allowed to grow in these ways.
var adds = regexp.MustCompile(`^(response-(optional-property-added|property-additional-properties-widened)|` +
	`request-(body-one-of|property-enum-value)-added)$`)

// takes are changes that the library calls harmless, though the API has less than it had.
var takes = regexp.MustCompile(`^response-(optional-property|non-success-status|property-enum-value)-removed$|` +
	`^optional-response-header-removed$|^api-(path-)?removed`)

// breaks returns what programs that were written for one description miss in another.
func breaks(t *testing.T, promised, offered []byte) (all []string) {
	t.Helper()
	found, err := diff.Get(diff.NewConfig(), spec(t, promised), spec(t, offered))
	if err != nil {
		t.Fatal(err)
	}
	say := checker.NewDefaultLocalizer()
	for _, c := range checker.CheckBackwardCompatibilityUntilLevel(checker.NewConfig(checker.GetAllChecks()), found,
		checker.INFO) {
		id := c.GetId()
		if (c.GetLevel() >= checker.WARN && !grows.MatchString(id) && !adds.MatchString(id)) || takes.MatchString(id) {
			all = append(all, c.GetOperation()+" "+c.GetPath()+": "+c.GetUncolorizedText(say))
		}
	}
	return all
}

func spec(t *testing.T, description []byte) *openapi3.T {
	t.Helper()
	doc, err := openapi3.NewLoader().LoadFromData(description)
	if err != nil {
		t.Fatal(err)
	}
	return doc
}

// prose is what a description explains with, and promises nothing.
var prose = []string{"description", "summary", "example", "examples", "tags"}

// names are the members whose own members have names that the description gives.
var names = []string{"properties", "schemas", "responses", "headers", "parameters", "paths", "securitySchemes"}

// withoutProse returns a description without prose, an operation or a schema on each line.
func withoutProse(t *testing.T, description []byte) []byte {
	t.Helper()
	var d map[string]any
	if err := json.Unmarshal(description, &d); err != nil {
		t.Fatal(err)
	}
	strip(d, false)
	var b bytes.Buffer
	writeLines(&b, d, 3)
	return append(b.Bytes(), '\n')
}

func strip(v any, named bool) {
	switch v := v.(type) {
	case map[string]any:
		for k, member := range v {
			if !named && slices.Contains(prose, k) {
				delete(v, k)
				continue
			}
			strip(member, !named && slices.Contains(names, k))
		}
	case []any:
		for _, item := range v {
			strip(item, false)
		}
	}
}

// writeLines writes JSON with the members of the outer objects on lines of their own.
func writeLines(b *bytes.Buffer, v any, depth int) {
	object, ok := v.(map[string]any)
	if !ok || depth == 0 {
		text, _ := json.Marshal(v) // it was JSON
		b.Write(text)
		return
	}
	b.WriteByte('{')
	for i, k := range slices.Sorted(maps.Keys(object)) {
		if i > 0 {
			b.WriteByte(',')
		}
		b.WriteString("\n" + strconv.Quote(k) + ":")
		writeLines(b, object[k], depth-1)
	}
	b.WriteByte('}')
}

// The comparison sees what is gone or narrower, and lets the API grow.
func TestBreaksAreSeen(t *testing.T) {
	const promised = `{"openapi":"3.1.1","info":{"title":"x","version":"1"},"paths":{"/a":{"get":{"parameters":[{"name":"q","in":"query","schema":{"type":"string"}}],
		"responses":{"200":{"description":"","content":{"application/json":{"schema":{"type":"object","required":["id"],"properties":{"id":{"type":"string"},"kind":{"enum":["x"],"type":"string"},"why":{"type":"string"}}}}}}}},
		"post":{"requestBody":{"content":{"application/json":{"schema":{"type":"object","properties":{"text":{"type":"string","maxLength":9}}}}}},"responses":{"204":{"description":""}}}}}}`
	for _, tc := range []struct {
		what, from, to string
		breaks         bool
	}{
		{"an operation is gone", `"post":{`, `"put":{`, true},
		{"a parameter is gone", `"name":"q"`, `"name":"r"`, true},
		{"a parameter is needed", `"in":"query",`, `"in":"query","required":true,`, true},
		{"a field that is always there is gone", `"required":["id"],"properties":{"id":{"type":"string"},`,
			`"properties":{`, true},
		{"another field is gone", `,"why":{"type":"string"}`, ``, true},
		{"a shorter text is taken", `"maxLength":9`, `"maxLength":8`, true},
		{"a longer text is taken", `"maxLength":9`, `"maxLength":10`, false},
		{"a field is new", `"why":{`, `"more":{"type":"string"},"why":{`, false},
		{"a value is new", `["x"]`, `["x","y"]`, false},
	} {
		offered := strings.Replace(promised, tc.from, tc.to, 1)
		if found := breaks(t, []byte(promised), []byte(offered)); offered == promised || (len(found) > 0) != tc.breaks {
			t.Errorf("%s: %q", tc.what, found)
		}
	}
}
