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
