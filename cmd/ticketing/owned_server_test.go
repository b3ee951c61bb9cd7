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

	refused := filepath.Join(t.TempDir(), "tuesday")
	wantAll(t, fail(t, "", "backup", refused, "--data", t.TempDir()), "no server is running")
	if _, err := os.Stat(refused); err == nil {
		t.Error("a refused backup has left its directory")
	}
}
