package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"ticketing/config"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/testserver"
)

func TestOwnerOfTheDataBacksUpAndFinalizesWithoutSigningIn(t *testing.T) {
	var data string
	s := testserver.Start(t, testserver.WithConfig(func(cfg *config.Config) { data = cfg.Data }))
	if info, err := os.Stat(filepath.Join(data, "status.sock")); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the socket: %v, %v", info, err)
	}

	file := filepath.Join(t.TempDir(), "monday.tar.zst")
	succeed(t, "a long passphrase", "backup", file, "--data", data, "--keys", "--passphrase-stdin")
	wantAll(t, succeed(t, "", "backup", "verify", file), "ok: ", "with keys")

	// The variable names a directory, and no other server is named.
	t.Setenv("TICKETING_DATA", data)
	wantAll(t, succeed(t, "", "cluster", "upgrade"), fmt.Sprint("the cluster format is ", wire.Formats().Newest))
	wantAll(t, succeed(t, "", "cluster", "status"), "n1")

	poll(t, func() (string, error) { return s.Get(s.Operator.Token(), "/api/audit").Want(200).Body, nil },
		func(log string) bool { return strings.Contains(log, `"action":"backup.create","via":"local"`) })

	// A URL must never stand for the server on this machine.
	wantAll(t, fail(t, "", "cluster", "upgrade", "--url", s.URL), "not signed in")

	for _, notAFile := range []string{"-", "s3://backups/monday.tar.zst"} {
		wantAll(t, fail(t, "", "backup", notAFile, "--data", data), "name a file or a directory")
	}

	refused := filepath.Join(t.TempDir(), "tuesday")
	wantAll(t, fail(t, "", "backup", refused, "--data", t.TempDir()), "no server is running")
	if _, err := os.Stat(refused); err == nil {
		t.Error("a refused backup has left its directory")
	}
}

func TestBackupsMadeByHandAreNotSkippedInSilence(t *testing.T) {
	var data string
	backups := t.TempDir()
	testserver.Start(t, testserver.WithConfig(func(cfg *config.Config) {
		data = cfg.Data
		cfg.BackupTo = backups
	}))
	poll(t, func() (string, error) { return succeed(t, "", "status", "--data", data), nil },
		func(out string) bool { return strings.Contains(out, "The last backup was verified.") })
	for _, name := range []string{"move.tar.zst", "folder"} {
		succeed(t, "", "backup", filepath.Join(backups, name), "--data", data)
	}

	var stdout, stderr strings.Builder
	code := run([]string{"restore", backups, "--data", t.TempDir()}, nil, &stdout, &stderr)
	wantAll(t, stderr.String(), "skipping "+backups+"/folder", "skipping "+backups+"/move.tar.zst")
	if code != 0 || strings.Count(stderr.String(), "skipping") != 2 {
		t.Errorf("exit code %d:\n%s", code, &stderr)
	}

	if err := os.RemoveAll(backups); err != nil {
		t.Fatal(err)
	}
	run([]string{"status", "--data", data}, nil, &stdout, &stderr)
	wantAll(t, stdout.String(), "The directory of the backups is missing.")
}
