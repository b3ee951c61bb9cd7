package integrations_test

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/node"
	"ticketing/node/backup"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// backupTar returns the backup of a small node, as the node sends it. With a courier, it includes the keys.
func backupTar(t *testing.T, courier *backup.Courier) []byte {
	t.Helper()
	cfg := config.Default()
	cfg.Dev = true
	cfg.Data = "/data"
	cfg.Shards = 2
	cfg.Cache = 4
	cfg.MemTable = 1
	opts := node.Options{FS: vfs.NewMem(), Log: slog.New(slog.DiscardHandler), Fatal: func(err error) { t.Error(err) }}
	testserver.Tune(&opts)
	n := must(node.Open(t.Context(), cfg, opts))
	defer func() {
		if err := n.Close(context.Background()); err != nil {
			t.Error(err)
		}
	}()
	u := must(n.CreateUser(t.Context(), "ann@example.org", "Ann", "correct horse battery", domain.RoleUser))

	for i := range uint64(40) {
		at := time.Now().UTC().Truncate(time.Millisecond)
		c := domain.CreatePost{
			Meta:   domain.Meta{ID: domain.NewCommandID(at, i), At: at, Fresh: true},
			ID:     domain.NewID(domain.Slot(i*25), at, i),
			Author: domain.Author{ID: u.ID, Name: "Ann"},
			Title:  "A title",
			Body:   fmt.Sprint("Body ", i),
		}
		if _, err := n.Services().Posts.CreatePost(t.Context(), c); err != nil {
			t.Fatal(err)
		}
	}

	recipient := ""
	if courier != nil {
		recipient = courier.Recipient()
	}

	b := must(n.Services().Backups.BeginBackup(t.Context(), recipient))
	defer b.Close()
	var out bytes.Buffer
	if err := b.WriteTar(&out); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func receiveBackup(t *testing.T, sent []byte, courier *backup.Courier, path string) {
	t.Helper()
	out := must(backup.Create(path))
	if _, err := backup.Receive(bytes.NewReader(sent), out, courier, nil); err != nil {
		t.Fatal(err)
	}
}

func verifyBackup(t *testing.T, path string) error {
	t.Helper()
	_, err := backup.Verify(t.Context(), path, nil)
	return err
}

// Verification fails if any file of a backup is damaged or missing.
func TestDamage(t *testing.T) {
	const seed = 3
	t.Logf("seed %d", seed)
	r := rand.New(rand.NewPCG(seed, 0))
	courier := must(backup.NewCourier("open sesame"))
	courier.Work = 10
	sent := backupTar(t, courier)
	dir := filepath.Join(t.TempDir(), "b")
	receiveBackup(t, sent, courier, dir)
	if err := verifyBackup(t, dir); err != nil {
		t.Fatal(err)
	}

	var names []string
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			names = append(names, path)
		}
		return err
	})
	firstParts, _ := filepath.Glob(filepath.Join(dir, "shards", "*.000000.cut"))
	if err != nil || len(firstParts) != 5*2+3 || len(names) < len(firstParts)+3 {
		t.Fatalf("%v, %v", names, err)
	}

	for _, name := range names {
		good := must(os.ReadFile(name))
		for range shortrun.Size(12, 2) {
			bad := bytes.Clone(good)
			what := "a bit was flipped"
			switch r.IntN(4) {
			case 0:
				what = "the end is missing"
				bad = bad[:r.IntN(len(bad))]
			case 1:
				what = "a byte was appended"
				bad = append(bad, byte(r.IntN(256)))
			default:
				bad[r.IntN(len(bad))] ^= 1 << r.IntN(8)
			}
			writeFile(t, name, bad)
			if verifyBackup(t, dir) == nil {
				t.Errorf("%s: %s, but the backup passes verification", name, what)
			}
		}
		if err := os.Remove(name); err != nil {
			t.Fatal(err)
		}
		if verifyBackup(t, dir) == nil {
			t.Errorf("%s is gone, but the backup passes verification", name)
		}
		writeFile(t, name, good)
	}
	if err := verifyBackup(t, dir); err != nil {
		t.Fatal(err)
	}

	extra := filepath.Join(dir, "shards", "posts-02.000000.cut")
	writeFile(t, extra, []byte("x"))
	if verifyBackup(t, dir) == nil {
		t.Error("a backup with an extra shard passes verification")
	}
}

func writeFile(t *testing.T, name string, data []byte) {
	t.Helper()
	if err := os.WriteFile(name, data, 0o600); err != nil {
		t.Fatal(err)
	}
}

// A damaged archive is refused, unless it still unpacks to the same contents.
func TestDamagedFile(t *testing.T) {
	const seed = 4
	t.Logf("seed %d", seed)
	r := rand.New(rand.NewPCG(seed, 0))
	path := filepath.Join(t.TempDir(), "b"+backup.Suffix)
	receiveBackup(t, backupTar(t, nil), nil, path)
	whole := must(backup.Verify(t.Context(), path, nil))
	if _, err := whole.Keys("x"); err == nil || whole.Manifest.Bytes() == 0 || whole.Events() == 0 {
		t.Errorf("%v, %+v", err, whole.Manifest)
	}

	good := must(os.ReadFile(path))
	for i := range shortrun.Size(150, 20) {
		bad := bytes.Clone(good)
		if i%3 == 0 {
			bad = bad[:r.IntN(len(bad))]
		} else {
			bad[r.IntN(len(bad))] ^= 1 << r.IntN(8)
		}
		writeFile(t, path, bad)
		b, err := backup.Verify(t.Context(), path, nil)
		if err == nil && (i%3 == 0 || !reflect.DeepEqual(b.Manifest, whole.Manifest)) {
			t.Errorf("damage %d was not noticed", i)
		}
	}
}

// A truncated transfer is refused, and so is one with unrequested keys or unexpected files.
func TestReceive(t *testing.T) {
	courier := must(backup.NewCourier("open sesame"))
	courier.Work = 10
	sent := backupTar(t, courier)
	try := func(sent []byte, courier *backup.Courier) error {
		path := filepath.Join(t.TempDir(), "b")
		out := must(backup.Create(path))
		_, err := backup.Receive(bytes.NewReader(sent), out, courier, nil)
		if err == nil {
			return verifyBackup(t, path)
		}
		if verifyBackup(t, path) == nil {
			t.Error("a failed transfer passes verification")
		}
		if err := out.Discard(); err != nil {
			t.Error(err)
		}
		if _, gone := os.Stat(path); !errors.Is(gone, fs.ErrNotExist) {
			t.Error("a discarded transfer has left files behind")
		}
		return err
	}
	if err := try(sent, courier); err != nil {
		t.Fatal(err)
	}

	end := len(sent) - 1024 // of the last file
	r := rand.New(rand.NewPCG(5, 0))
	for range shortrun.Size(20, 3) {
		if try(sent[:r.IntN(end-1024)], courier) == nil {
			t.Error("a truncated transfer was accepted")
		}
	}
	if try(sent, nil) == nil {
		t.Error("unrequested keys were accepted")
	}

	for _, name := range []string{"../evil", filepath.Join(t.TempDir(), "evil"), "shards/../../evil.000000.cut"} {
		var b bytes.Buffer
		w := tar.NewWriter(&b)
		must(0, w.WriteHeader(&tar.Header{Name: name, Typeflag: tar.TypeReg, Size: 1}))
		must(io.WriteString(w, "x"))
		if err := try(bytes.Clone(b.Bytes()), nil); err == nil || !strings.Contains(err.Error(), "unexpected file") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// A new backup never overwrites existing files.
func TestCreate(t *testing.T) {
	dir := t.TempDir()
	writeFile(t, filepath.Join(dir, "precious"), []byte("x"))
	if _, err := backup.Create(dir); err == nil {
		t.Error("a directory that is not empty was accepted")
	}

	file := filepath.Join(dir, "b"+backup.Suffix)
	writeFile(t, file, []byte("x"))
	if _, err := backup.Create(file); err == nil {
		t.Error("a file was overwritten")
	}
}

// A backup stays valid after a file manager has added its own files, and after it was decompressed.
func TestHandledByPeople(t *testing.T) {
	sent := backupTar(t, nil)
	dir := filepath.Join(t.TempDir(), "b")
	plain := filepath.Join(t.TempDir(), "b.tar")
	receiveBackup(t, sent, nil, dir)

	for _, name := range []string{".DS_Store", "Thumbs.db", "desktop.ini", "shards/._posts"} {
		writeFile(t, filepath.Join(dir, name), []byte("of a file manager"))
	}

	writeFile(t, plain, sent)
	for _, path := range []string{dir, plain} {
		if err := verifyBackup(t, path); err != nil {
			t.Error(err)
		}
	}
}
