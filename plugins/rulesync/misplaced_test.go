package rulesync

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestMisplacedFilesAreNamed(t *testing.T) {
	const condition = `{"name": "A", "when": {"field": "length", "op": "lt", "value": 3}}`
	for _, tc := range []struct{ name, text, want string }{
		{"short.json", condition, "conditions/short.json"},
		{"condition/short.json", condition, "conditions/short.json"},
		{"rules/old/short.json.txt", "\ufeff" + condition + ",", "conditions/short.json"},
		{"plugins/short.json", condition, "conditions/short.json"},
		{"list/herbs.words.txt", "mint", "lists/herbs.words.txt"},
		{"caps.wasm", "\x00asm", "plugins/caps.wasm"},
		{"plugin/caps/plugin.json", `{"abi": "ticketing/1"}`, "plugins/caps"},
		{"plugins/caps.js", "import { config } from 'ticketing'\nexport default () => {}", "ticketing plugin new"},
		{"setting/personal-info.json", "{}", "settings/personal-info.json"},
		{"caps.json", `{"enabled": false}`, "settings/caps.json"},
		{"policy/jobs.json", `{"name": "No jobs", "weight": 1}`, "policies/jobs.json"},
		{"strike.json", `{"days": 30}`, "strikes.json"},

		{"conditions/short.json", condition, ""},
		{"strikes.json", `{"days": 30}`, ""},
		{"plugins/caps.wasm", "\x00asm", ""},
		{"plugins/caps/example.json", condition, ""},
		{"shop/conditions/short.json", condition, ""},
		{".drafts/short.json", condition, ""},
		{"node_modules/x/x.wasm", "\x00asm", ""},
		{"README.md", condition, ""},
		{"package.json", `{"name": "rules", "description": "Our rules"}`, ""},
		{"plugins/shared.js", "import { config } from 'ticketing'\nexport const limit = config.limit", ""},
		{"version.json", `{"version": "1"}`, ""},
		{"empty.json", "{}", ""},
	} {
		var warnings []string
		d := &directory{path: t.TempDir(), notify: func(w string) { warnings = append(warnings, w) }}
		for name, text := range map[string]string{tc.name: tc.text, "shop/" + lockFile: "{}"} {
			if err := writeFile(filepath.Join(d.path, name), []byte(text)); err != nil {
				t.Fatal(err)
			}
		}

		d.warnOfMisplacedFiles()
		path := filepath.Join(d.path, strings.TrimSuffix(tc.name, "/plugin.json"))
		named := len(warnings) == 1 && strings.Contains(warnings[0], path+" looks") &&
			strings.HasSuffix(warnings[0], tc.want)
		if (tc.want == "" && len(warnings) > 0) || (tc.want != "" && !named) {
			t.Errorf("%s: got %q, want %q", tc.name, warnings, tc.want)
		}
	}
}
