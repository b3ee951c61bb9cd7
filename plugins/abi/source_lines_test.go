package abi_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"ticketing/domain"
	"ticketing/plugins/abi"
)

func TestMistakesInTestsNameTheFileAndTheLine(t *testing.T) {
	const manifest = `{"name": "x", "abi": "ticketing/1", "golden": [{"name": "in the manifest"}]}`
	for test, want := range map[string]string{
		`{"name": "b", "item": {|"txt": "a"}}`:                        `unknown field "txt"`,
		`{"name": "b", "item": {|"reports": "2"}}`:                    "reports must be an integer",
		`{"name": "b", "item": {|"tags": "a"}}`:                       "tags must be a list",
		`{"name": "b", "item": {"author": {|"email": "a"}}}`:          "emailDomain",
		`{"name": "b", "item": {"earlier": [{}, {|"format": "md"}]}}`: "use text, markdown or html",
		`{"name": "b", "want": {|"action": "block"}}`:                 `Unknown action "block"`,
		`{"name": "b", "want": {|"action": 3}}`:                       "action must be a string",
		`{|"name": "a"}`:                                              "two golden tests",
		`|{"item": {}}`:                                               "name: must have",
		`|null`:                                                       "name: must have",
		`|7`:                                                          "must be an object",
		`{"name": "b",|}`:                                             "trailing comma",
	} {
		text := "\ufeff[{\"name\": \"a\"},\r\n" + strings.ReplaceAll(test, "|", "\r\n") + "\r\n]"
		_, err := abi.ReadManifest(fstest.MapFS{abi.ManifestFile: {Data: []byte(manifest)},
			abi.GoldenFile: {Data: []byte(text)}, abi.ConfigFile: {Data: []byte("{}")}})
		if domain.KindOf(err) != domain.Invalid || !strings.HasPrefix(err.Error(), "golden.json: line 3, column 1: ") ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want line 3 and %s", test, err, want)
		}
	}
}
