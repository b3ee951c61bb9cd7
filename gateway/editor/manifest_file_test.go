package editor

import (
	"encoding/json"
	"testing"
)

func TestWithName(t *testing.T) {
	for before, want := range map[string]string{
		"{\n\t\"name\" :  \"old\" ,\"a\":1}":      "{\n\t\"name\" :  \"new\" ,\"a\":1}",
		`{"config": {"name": "x"}, "name": null}`: `{"config": {"name": "x"}, "name": "new"}`,
		`{"description": "name"}`:                 `{"description": "name"}`,
		`["name", "old"]`:                         `["name", "old"]`,
		`{"name": "old`:                           `{"name": "old`,
	} {
		if got := withName(before, "new"); got != want {
			t.Errorf("%s became %s", before, got)
		}
	}
}

func FuzzWithName(f *testing.F) {
	f.Add(`{"a": [1], "name": 12 }`)
	f.Fuzz(func(t *testing.T, manifest string) {
		got := withName(manifest, "new")
		if json.Valid([]byte(manifest)) && !json.Valid([]byte(got)) || withName(got, "new") != got {
			t.Errorf("%q became %q", manifest, got)
		}
	})
}
