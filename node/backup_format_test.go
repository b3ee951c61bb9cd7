package node

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/backup"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/assert"
)

// backUpToDirectory returns the directory of a new backup.
func backUpToDirectory(t *testing.T, n *Node) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "backup")
	(&backupFixture{Node: n, t: t}).backup(dir, "")
	return dir
}

// editManifest changes the fields of a backup's manifest, and updates its checksum.
func editManifest(t *testing.T, dir string, edit func(fields map[string]any)) {
	t.Helper()
	path := filepath.Join(dir, "manifest.json")
	text, err := os.ReadFile(path)
	var fields map[string]any
	if err := errors.Join(err, json.Unmarshal(text, &fields)); err != nil {
		t.Fatal(err)
	}

	edit(fields)
	text, err = json.Marshal(fields)
	sum := fmt.Appendf(nil, "%x  manifest.json\n", sha256.Sum256(text))
	err = errors.Join(err, os.WriteFile(path, text, 0o600), os.WriteFile(filepath.Join(dir, "manifest.sha256"), sum, 0o600))
	if err != nil {
		t.Fatal(err)
	}
}

// The previous release ignores the cluster format, and refuses a backup only by its layout.
func TestBackupHasTheClusterFormat(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	closeNode(t, program{newest: domain.FloorFormat}.open(t, fs))
	n := program{newest: domain.Format12}.open(t, fs)
	check := func(format, layout int) {
		t.Helper()
		b, err := backup.Verify(t.Context(), backUpToDirectory(t, n), nil)
		if err != nil {
			t.Fatal(err)
		}
		assert.Equal(t, "the cluster format", b.Manifest.ClusterFormat, format)
		assert.Equal(t, "the layout", b.Manifest.Format, layout)
	}

	check(domain.FloorFormat, 1)
	raised(t, n, domain.Format12)
	check(domain.Format12, 2)
}

func TestBackupOfANewerFormatIsRefused(t *testing.T) {
	t.Parallel()
	dir := backUpToDirectory(t, openShards(t, vfs.NewMem(), 1))
	newest := wire.Formats().Newest
	editManifest(t, dir, func(fields map[string]any) {
		fields["clusterFormat"] = newest + 1
		fields["version"] = "v99"
	})

	fs := vfs.NewMem()
	_, verifyErr := backup.Verify(t.Context(), dir, nil)
	_, restoreErr := Restore(t.Context(), smallConfig(0), dir, Restoration{}, quietOptions(t, fs))
	for _, err := range []error{verifyErr, restoreErr} {
		assert.Contains(t, "the error", fmt.Sprint(err), fmt.Sprint("data of format ", newest+1), "version v99",
			fmt.Sprint("supports formats up to ", newest))
	}

	if names, err := fs.List("/"); err != nil || len(names) > 0 {
		t.Errorf("the refused restore has written %q: %v", names, err)
	}
}

func TestBackupWithoutAClusterFormatIsAccepted(t *testing.T) {
	t.Parallel()
	n := program{newest: domain.FloorFormat}.open(t, vfs.NewMem())
	account := signUpJohns(t, []*Node{n}, 1)[0]
	dir := backUpToDirectory(t, n)
	editManifest(t, dir, func(fields map[string]any) { delete(fields, "clusterFormat") })

	if _, err := backup.Verify(t.Context(), dir, nil); err != nil {
		t.Error(err)
	}

	fs := vfs.NewMem()
	if _, err := Restore(t.Context(), smallConfig(0), dir, Restoration{}, quietOptions(t, fs)); err != nil {
		t.Fatal(err)
	}
	if u, err := openShards(t, fs, 0).users.User(t.Context(), account.ID); err != nil || u.Email != account.Email {
		t.Errorf("the restored account is %+v, %v", u, err)
	}
}
