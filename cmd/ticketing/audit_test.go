package main

import (
	"strings"
	"testing"
)

func TestAuditCommands(t *testing.T) {
	server(t)
	contains := func(text string, parts ...string) {
		t.Helper()
		for _, part := range parts {
			if !strings.Contains(text, part) {
				t.Errorf("%q is missing from %s", part, text)
			}
		}
	}
	succeed(t, "", "space", "create", "blog")
	contains(succeed(t, "", "audit", "list", "--action", "space", "blog"), "space.create", "public=false")
	_, checkpoint, key := command(t, "", "audit", "checkpoint")
	key = strings.TrimPrefix(key, "key: ")
	asJSON := succeed(t, "", "audit", "checkpoint", "--json")
	code, export, errs := command(t, "", "audit", "export")
	if code != 0 {
		t.Fatal(errs)
	}
	file := write(t, "audit.jsonl", export)
	contains(succeed(t, export, "audit", "verify", "-"), "verified 2 entries", "pass --key")
	for _, saved := range []string{checkpoint, asJSON, "\ufeff" + strings.ReplaceAll(checkpoint, "\n", "\r\n")} {
		contains(succeed(t, "", "audit", "verify", file, "--key", key, "--checkpoint", write(t, "checkpoint", saved)),
			"extends the earlier checkpoint of 1 entry")
	}
	contains(fail(t, strings.Replace(export, "blog", "flog", 1), "audit", "verify", "-"), "at least one was altered")
	contains(fail(t, export[:len(export)-1], "audit", "verify", "-"), "incomplete")
	contains(fail(t, "", "audit", "verify", file, "--key", "other"), "not by the trusted key")
	contains(fail(t, "", "audit", "verify", file, "--key", ""), "--key is empty")
	contains(fail(t, "", "audit", "verify", file, "--checkpoint", file), "not a checkpoint")
}
