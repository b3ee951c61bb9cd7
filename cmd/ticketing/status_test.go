package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"filippo.io/age"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func TestStatusAndRestoreOfAScheduledBackup(t *testing.T) {
	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
	key, _ := age.GenerateX25519Identity()
	backups := t.TempDir()
	var data string
	s := testserver.Start(t, testserver.WithConfig(func(cfg *config.Config) {
		data = cfg.Data
		cfg.BackupTo = backups
		cfg.BackupRecipient = key.Recipient().String()
	}))

	poll(t, func() (string, error) { return succeed(t, "", "status", "--data", data), nil },
		func(out string) bool { return strings.Contains(out, "The last backup was verified. (") })
	remote := []string{"status", "--url", s.URL, "--token", s.Operator.Token(), "--json"}
	if report := decode[domain.HealthReport](t, succeed(t, "", remote...)); !report.Healthy || len(report.Checks) != 15 {
		t.Errorf("%+v", report)
	}

	wantAll(t, succeed(t, "", "backup", "take-over", "--data", data), "already owns")

	s.Do("", "GET", "/", "", "X-Forwarded-For", "203.0.113.7")
	var stdout, stderr strings.Builder
	code := run([]string{"status", "--config", write(t, "node.yaml", "data: "+data)}, nil, &stdout, &stderr)
	if code != 1 || !strings.Contains(stdout.String(), "FAILING  proxy") || !strings.Contains(stdout.String(), data) ||
		stderr.String() != "ticketing: 1 check failed\n" {
		t.Errorf("exit code %d:\n%s%s", code, &stdout, &stderr)
	}

	restored := filepath.Join(t.TempDir(), "data")
	settings := write(t, "restored.yaml", "data: "+restored+"\nbackup.to: "+backups)
	for want, args := range map[string][]string{
		"no server is running":    {"status", "--config", settings},
		"with --identity FILE":    {"restore", "--config", settings},
		"this is the key itself":  {"restore", "--config", settings, "--identity", key.String()},
		"expected an age private": {"backup", "verify", backups, "--identity", write(t, "key", key.Recipient().String())},
		"use ./list":              {"backup", "list"},
		"verify":                  {"backup", "verfy"},
		"name a backup":           {"restore", "--data", restored},
		"there is no backup here": {"restore", t.TempDir(), "--data", restored},
		"s3.endpoint":             {"restore", "s3://backups/forum", "--data", restored},
	} {
		if line := fail(t, "", args...); !strings.Contains(line, want) || strings.Contains(line, key.String()) {
			t.Errorf("%v: got %q, want %q", args, line, want)
		}
	}
	if _, err := os.Stat(restored); err == nil {
		t.Error("a refused restore has created the data directory")
	}

	keyFile := write(t, "key.txt", "\ufeff# My forum\r\n"+key.String()+"\r\n")
	out := succeed(t, "", "backup", "verify", "--config", settings, "--identity", keyFile)
	if !strings.Contains(out, "with keys") {
		t.Errorf("%q", out)
	}
	out = succeed(t, key.String(), "restore", "--config", settings, "--identity", "-")
	if !strings.HasPrefix(out, "newest backup: "+backups) || !strings.Contains(out, "existing sessions remain valid") {
		t.Errorf("%q", out)
	}
}
