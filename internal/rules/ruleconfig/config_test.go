package ruleconfig

import (
	"slices"
	"testing"
)

const shipped = `{"hold":50,"points":{"link":20,"phone":5},"match":[{"label":"a","domains":["x.example"]},{"label":"b","words":["one"]},["plain"]]}`

func TestSet(t *testing.T) {
	for _, tc := range []struct{ config, path, value, want string }{
		{shipped, "hold", "30",
			`{"hold":30,"points":{"link":20,"phone":5},"match":[{"label":"a","domains":["x.example"]},` +
				`{"label":"b","words":["one"]},["plain"]]}`},
		{`{"b":1,"a":{"z":1,"y":2}}`, "a.y", `[3]`, `{"b":1,"a":{"z":1,"y":[3]}}`},
		{``, "a.b", `true`, `{"a":{"b":true}}`},
		{`{"a":1}`, "a.b", `1`, ""},
		{`{}`, "", `1`, ""},
	} {
		got, err := Set([]byte(tc.config), tc.path, []byte(tc.value))
		if string(got) != tc.want || (err == nil) != (tc.want != "") {
			t.Errorf("%s = %s: %s, %v", tc.path, tc.value, got, err)
		}
	}
}

func TestAddWord(t *testing.T) {
	got, err := AddWord([]byte(shipped), "", `two "w"`)
	if want := `{"hold":50,"points":{"link":20,"phone":5},"match":[{"label":"a","domains":["x.example"]},{"label":"b","words":["one","two \"w\""]},["plain"]]}`; err != nil || string(got) != want {
		t.Errorf("%s, %v", got, err)
	}
	if got, err := AddWord([]byte(shipped), "a", "x"); err != nil || !slices.Equal(Lost([]byte(shipped), got), nil) {
		t.Errorf("%s, %v", got, err)
	}
	for _, config := range []string{`{}`, `{"match":[]}`, `{"match":1}`, `[]`} {
		if got, err := AddWord([]byte(config), "", "x"); err == nil {
			t.Errorf("%s became %s", config, got)
		}
	}
	if _, err := AddWord([]byte(shipped), "none", "x"); err == nil {
		t.Error("there is no such list")
	}
}

func TestLost(t *testing.T) {
	for next, want := range map[string][]string{
		shipped:       nil,
		`{"hold":30}`: {"match: 3 entries", "points: 2 entries"},
		``:            {"match: 3 entries", "points: 2 entries"},
		`{"hold":30,"points":{"link":1},"match":[1]}`: {"match: 2 entries"},
		// one of three may be meant to go, and values have defaults
		`{"hold":30,"points":{},"match":[{"label":"b","words":["one"]},["plain"]]}`: nil,
		`{"points":{},"match":[{"words":["mine"]},["other"]]}`:                      {"3 of 3 words and domains"},
	} {
		if got := Lost([]byte(shipped), []byte(next)); !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", next, got, want)
		}
	}
}
