package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestAWrongDecisionFailsATestUntilTheRuleIsFixed(t *testing.T) {
	api := server(t).api
	dir := filepath.Join(t.TempDir(), "phrases")
	t.Chdir(filepath.Dir(dir))
	succeed(t, "", "plugin", "new", "phrases", "--lang", "javascript")
	edit := func(name, from, to string) {
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name), []byte(strings.ReplaceAll(string(text), from, to)), 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	edit("config.json", `"free money"`, `"free money", "garden"`)
	edit("golden.json", "\n", "\r\n")
	succeed(t, "", "plugin", "push", "phrases", dir)
	succeed(t, "", "plugin", "activate", "phrases", "v1", "--config", filepath.Join(dir, "config.json"))
	id := decisionAbout(t, api, "My garden is shady.").String()

	wantAll(t, fail(t, "", "decision", "replay", id, dir), "need --test")
	wantAll(t, fail(t, "", "decision", "replay", id, "--test", "--rule", "x"), "did not run", "phrases")
	wantAll(t, succeed(t, "", "decision", "replay", id, "--test", "--want", "flag"), "shady", `"action": "flag"`)

	_, _, said := command(t, "", "decision", "replay", id, "--test", dir, "--name", "gardens")
	wantAll(t, said, "Added the test", "returned hold", "expects none", "Replaced: author.name", "Git")
	if text, _ := os.ReadFile(filepath.Join(dir, "golden.json")); !strings.HasSuffix(string(text), "\r\n  }\r\n]\r\n") {
		t.Errorf("the file lost its line endings: %q", text)
	}
	if code, out, _ := command(t, "", "plugin", "test", dir); code == 0 || !strings.Contains(out, `"none"`) {
		t.Errorf("before the fix: exit code %d, %s", code, out)
	}

	edit("config.json", `, "garden"`, "")
	wantAll(t, succeed(t, "", "plugin", "test", dir), "gardens")
}

func TestAFailureOfUndeployedCodeBecomesATest(t *testing.T) {
	api := server(t).api
	t.Chdir(t.TempDir())
	succeed(t, "", "plugin", "new", "shop", "--lang", "javascript")
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join("shop", name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	write("plugin.json", `{"name": "shop", "version": "v1", "abi": "ticketing/1"}`)
	write("config.json", "{}")
	write("golden.json", "[]")
	write("rule.js", `import { kv } from "ticketing"
		export default item => { kv.get(item.author); kv.set(item.author, item.authorName) }`)

	before := decisionAbout(t, api, "Ask @bob or ann@a.example")
	succeed(t, "", "plugin", "push", "shop", "shop")
	succeed(t, "", "plugin", "activate", "shop", "v1")
	first := decisionAbout(t, api, "Tell @bob or ann@a.example")
	second := decisionAbout(t, api, "Call @bob or ann@a.example")

	for _, tc := range []struct {
		name, condition string
		decision        domain.ID
	}{
		{"new rule", "true", before},
		{"new version", "true", first},
		{"recorded state", "kv.get(item.author) === item.authorName", second},
	} {
		t.Run(tc.name, func(t *testing.T) {
			script := `import { kv } from "ticketing"
				export default item => {
					if (item.text.includes("@member")) throw new Error("another failure")
					if (` + tc.condition + `) throw new Error(item.authorName + " boom")
				}`
			write("rule.js", script)
			write("golden.json", "[]")
			_, _, said := command(t, "", "decision", "replay", tc.decision.String(), "--test", "shop")
			wantAll(t, said, "in shop failed", "any verdict", "Replaced: author.name", "depends on them: mentions.")
			_, out, _ := command(t, "", "plugin", "test", "shop")
			wantAll(t, out, "1 failed", "Member boom", "rule.js:4", "golden.json: line 2")

			write("rule.js", strings.Replace(script, tc.condition, "false", 1))
			wantAll(t, succeed(t, "", "plugin", "test", "shop"), "1 passed")
		})
	}
}

// decisionAbout writes a post as the operator, and returns the ID of its decision.
func decisionAbout(t *testing.T, api *client.Client, text string) domain.ID {
	post, err := api.CreatePost(t.Context(), "", "Hello", text)
	if err != nil {
		t.Fatal(err)
	}
	decisions, err := api.Decisions(t.Context(), post.ID)
	if err != nil || len(decisions) == 0 {
		t.Fatalf("%d decisions: %v", len(decisions), err)
	}
	return decisions[0].ID
}
