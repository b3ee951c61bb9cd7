package authoring

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/test/testutil/hosttest"
)

// What a server would refuse of a rule's files is told when the module is made, with the file and the place.
func TestPackRefusesWhatServersDo(t *testing.T) {
	const manifest = `{"name": "mine", "abi": "ticketing/1", "config": {"additionalProperties": false,
		"properties": {"match": {"type": "array"}, "hold": {"type": "integer"}}}}`
	for _, tc := range []struct{ manifest, config, want string }{
		{manifest, "\ufeff{\"hold\": 5}", ""},
		{strings.Replace(manifest, `"integer"`, `"int"`, 1), "",
			"plugin.json: The manifest's config is not a valid JSON Schema: error at /properties/hold/type"},
		{strings.Replace(manifest, `"name"`, `"title": "", "name"`, 1), "", `unknown field "title"`},
		{manifest, "{\n\"holt\": 5}",
			`its configuration is invalid at / (line 2, column 1): unknown property "holt"; did you mean "hold"?`},
		{manifest, `{"hold": "5"}`, "config.json: its configuration is invalid at /hold: got string, want integer"},
	} {
		dir := t.TempDir()
		built := filepath.Join(dir, "built.wasm")
		files := map[string]string{built: string(hosttest.Ask), filepath.Join(dir, "plugin.json"): tc.manifest}
		if tc.config != "" {
			files[filepath.Join(dir, "config.json")] = tc.config
		}
		for name, text := range files {
			if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		_, err := Pack(dir, built, "")
		if (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s, %s: %v", tc.manifest, tc.config, err)
		}
	}
}
