package packaging

import (
	"archive/zip"
	"os"
	"path/filepath"
	"testing"
)

// only returns the one file that matches a pattern in a directory.
func only(t *testing.T, dir, pattern string) string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil || len(files) != 1 {
		t.Fatalf("%s matches %q: %v", pattern, files, err)
	}
	return files[0]
}

// unpack extracts an archive or a Debian package, and returns the directory.
func unpack(t *testing.T, file string) string {
	t.Helper()
	dir := t.TempDir()
	switch filepath.Ext(file) {
	case ".deb":
		run(t, "dpkg-deb", "--extract", file, dir)
	case ".zip", ".whl":
		archive, err := zip.OpenReader(file)
		if err != nil {
			t.Fatal(err)
		}
		defer archive.Close()

		if err := os.CopyFS(dir, archive); err != nil {
			t.Fatal(err)
		}
	default:
		run(t, "tar", "--extract", "--file", file, "--directory", dir)
	}
	return dir
}
