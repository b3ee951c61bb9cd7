package ruleconfig

import (
	"slices"
	"strings"
	"testing"
)

func TestLists(t *testing.T) {
	all := Lists([]byte(`{"match": [{"signal": "s", "words": ["<a>"], "domains": ["x.example"]}, ["plain"], 3, {"words": 1}]}`))
	var got []string
	for _, l := range all {
		got = append(got, l.Name+" "+l.Kind+" "+strings.Join(l.Entries, ","))
	}
	if want := []string{"s words <a>", "s domains x.example", "2 words plain"}; !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
	if _, err := Find([]byte(`{"match": [["plain"]]}`), "1", Domains); err == nil {
		t.Error("a plain list of words has domains")
	}
}

// One list is replaced, and nothing else is written anew.
func TestPut(t *testing.T) {
	config := []byte(`{"a": 1,  "match": [["x"], {"b":  2, "words": []}]}`)
	list, err := Find(config, "2", Words)
	if err != nil {
		t.Fatal(err)
	}
	list.Entries = []string{"<y>"}
	got, err := Put(config, list)
	if want := `{"a":1,"match":[["x"],{"b":2,"words":["<y>"]}]}`; err != nil || string(got) != want {
		t.Errorf("%s, %v", got, err)
	}
	list.Stored = "sha256:00"
	if config, err = Put(config, list); err != nil || !strings.Contains(string(config), `"words":"sha256:00"`) {
		t.Errorf("%s, %v", config, err)
	}
	again, err := Put(config, list)
	if err != nil || string(again) != string(config) || Lists(config)[1].Stored != "sha256:00" {
		t.Errorf("%s, %v", again, err)
	}
}

// New domains are understood; what has judged before stays what it was.
func TestUnderstood(t *testing.T) {
	for _, tc := range []struct{ config, before, want string }{
		{`{"match": [{"domains": ["https://bad.example/", "ok.example"]}]}`, "",
			`{"match": [{"domains": ["bad.example", "ok.example"]}]}`},
		{"{\"match\": [\n{\"domains\": [\n\"ok.example\",\n\"bücher.example\"\n]}\n]}", "",
			"{\"match\": [\n{\"domains\": [\n\"ok.example\",\n\"xn--bcher-kva.example\"\n]}\n]}"},
		{`{"match": [{"domains": ["www.bad.example", "*.new.example"]}]}`, `{"match": [{"domains": ["www.bad.example"]}]}`,
			`{"match": [{"domains": ["www.bad.example", "new.example"]}]}`},
		{`{"match": [{"domains": ["casino"]}]}`, `{"match": [{"domains": ["casino"]}]}`,
			`{"match": [{"domains": ["casino"]}]}`},
		{`{"match": [["www.words.example"]]}`, "", `{"match": [["www.words.example"]]}`},
		{`{"match": [{}, {"domains": ["a.example", "casino"]}]}`, "", `match[1].domains[1]: "casino": "casino" has no dot`},
	} {
		got, err := Understood([]byte(tc.config), []byte(tc.before))
		if err != nil && strings.HasPrefix(err.Error(), tc.want) {
			continue
		}
		if err != nil || string(got) != tc.want {
			t.Errorf("%s: %s, %v", tc.config, got, err)
		}
	}
}

// The first list of a rule needs no JSON.
func TestBegin(t *testing.T) {
	for _, tc := range []struct{ config, label, action, want string }{
		{``, "", "", `{"match":[{"words":["x"]}]}`},
		{`{"max": 1}`, "rude", "hold", `{"max":1,"match":[{"label":"rude","action":"hold","words":["x"]}]}`},
		{`{"match": [["a"]]}`, "rude", "", `{"match":[["a"],{"label":"rude","words":["x"]}]}`},
		{`{"match": 1}`, "", "", ""},
	} {
		next, l, err := Begin([]byte(tc.config), tc.label, Words, tc.action)
		if err == nil {
			l.Entries = []string{"x"}
			next, err = Put(next, l)
		}
		if (err == nil) != (tc.want != "") || err == nil && string(next) != tc.want {
			t.Errorf("%s: %s, %v", tc.config, next, err)
		}
	}
}

func TestTakes(t *testing.T) {
	const set = `{"oneOf":[{},{"properties":{"label":{},"action":{},"words":{},"disguised":{}}}]}`
	const blocks = `{"properties":{"match":{"items":` + set + `}}}`
	for schema, want := range map[string]Taken{
		``: {Lists: true}, `true`: {}, `{"properties":{"max":{}}}`: {}, `{"properties":{"match":{}}}`: {Lists: true},
		blocks: {true, true, true},
		`{"properties":{"match":{"items":{"required":["signal"],"properties":{"label":{},"words":{}}}}}}`: {},
	} {
		if got := Takes([]byte(schema)); got != want {
			t.Errorf("%s: %+v", schema, got)
		}
	}
}

func TestDisguise(t *testing.T) {
	const config = `{"match":[["a"],{"words":["b"]}]}`
	lists := Lists([]byte(config))
	next, err := Disguise([]byte(config), &lists[1], true)
	if err != nil || string(next) != `{"match":[["a"],{"words":["b"],"disguised":true}]}` || !Lists(next)[1].Disguised {
		t.Errorf("%s, %v", next, err)
	}
	if _, err := Disguise([]byte(config), &lists[0], true); err == nil {
		t.Error("a plain list has nothing to say it with")
	}
}
