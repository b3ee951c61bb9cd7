package main

import (
	"path/filepath"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/registrytest"
	"ticketing/test/testutil/tool"
	"ticketing/test/testutil/toolchain"
)

// An author deploys a Rust plugin and publishes it. The operator of a second server installs it without a toolchain.
func TestRustPluginReachesASecondServer(t *testing.T) {
	tool.Need(t, "cargo", "docker-registry")
	toolchain.Use(t)
	dir, repo := filepath.Join(t.TempDir(), "my-rule"), "oci://"+registrytest.Start(t)+"/acme/my-rule"
	succeed(t, "", "plugin", "new", dir, "--lang", "rust")
	wantAll(t, succeed(t, "", "plugin", "test", dir), "4 passed")
	first := server(t)
	succeed(t, "", "plugin", "push", "my-rule", dir)
	digest := activateAndModerate(t, first)
	succeed(t, "", "plugin", "publish", dir, repo)

	t.Setenv("PATH", t.TempDir())
	second := server(t)
	wantAll(t, succeed(t, "", "plugin", "install", repo+":0.1.0", "--yes"), "match, log", "uploaded my-rule v1")
	if installed := activateAndModerate(t, second); installed != digest {
		t.Errorf("the second server runs %s, and the first %s", installed, digest)
	}
}

// activateAndModerate activates the template's rule, checks its verdicts, and returns the digest of its module.
func activateAndModerate(t *testing.T, l *local) string {
	t.Helper()
	succeed(t, "", "space", "create", "chess")
	succeed(t, "", "plugin", "activate", "my-rule", "v1", "--space", "chess")
	for text, held := range map[string]bool{"It is a miracle cure": true, "What a fine day": false} {
		item := client.JudgedText{ID: text, Text: text}
		item.Author.ID = "ann"
		if v, err := l.api.Judge(t.Context(), "chess", item); err != nil || (v.Action == "hold") != held {
			t.Errorf("%s: %+v, %v", text, v, err)
		}
	}
	versions, err := l.api.Versions(t.Context(), "my-rule")
	if err != nil || len(versions) != 1 {
		t.Fatalf("%+v, %v", versions, err)
	}
	return versions[0].Digest.String()
}
