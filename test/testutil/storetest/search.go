package storetest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/test/testutil/poll"
)

// AwaitPurge waits until no file below dir contains one of the texts.
func AwaitPurge(tb testing.TB, fs vfs.FS, dir string, texts ...string) {
	tb.Helper()
	var files []string
	defer func() {
		if len(files) > 0 {
			tb.Logf("deleted data remains in %q", files)
		}
	}()

	tick := time.NewTicker(time.Second) // a search is expensive
	defer tick.Stop()
	poll.Until(tb, "the deleted data has left the files", func() bool {
		<-tick.C
		var err error
		if files, err = FilesContaining(fs, dir, texts...); err != nil {
			tb.Fatal(err)
		}
		return len(files) == 0
	})
}

// FilesContaining returns the files below dir that contain one of the texts, ignoring case. It decompresses SSTables,
// and includes their tombstones and overwritten values. The databases may be open: the search starts again if a file
// disappears, because its contents may have moved to a new one.
func FilesContaining(fs vfs.FS, dir string, texts ...string) ([]string, error) {
	if _, err := fs.Stat(dir); err != nil {
		return nil, err
	}

	files := map[string][]byte{}
	err := readFiles(fs, dir, files)
	for errors.Is(err, os.ErrNotExist) {
		clear(files)
		err = readFiles(fs, dir, files)
	}
	if err != nil {
		return nil, err
	}

	var found []string
	for path, content := range files {
		matches, err := searchFile(path, content, texts)
		if err != nil {
			return nil, err
		}
		found = append(found, matches...)
	}
	slices.Sort(found)
	return found, nil
}

// readFiles adds the contents of a file, or of all files below a directory, to files.
func readFiles(fs vfs.FS, path string, files map[string][]byte) error {
	info, err := fs.Stat(path)
	if err != nil {
		return err
	}
	if info.Mode()&os.ModeSocket != 0 || fs.PathBase(path) == "LOCK" { // closing a file would release its lock
		return nil
	}

	if !info.IsDir() {
		f, err := fs.Open(path)
		if err != nil {
			return err
		}
		files[path], err = io.ReadAll(f)
		return errors.Join(err, f.Close())
	}

	names, err := fs.List(path)
	if err != nil {
		return err
	}
	for _, name := range names {
		if err := readFiles(fs, fs.PathJoin(path, name), files); err != nil {
			return err
		}
	}
	return nil
}

func searchFile(path string, content []byte, texts []string) (found []string, err error) {
	// A table without a footer is still being written, from files or memtables that still exist.
	const footerMagic = "\xf0\x9f\xaa\xb3\xf0\x9f\xaa\xb3"
	if strings.HasSuffix(path, ".sst") && bytes.HasSuffix(content, []byte(footerMagic)) {
		rows, err := decodeTable(content)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		content = append(content, rows...)
	}

	lowerASCII(content)
	for _, text := range texts {
		if bytes.Contains(content, lowerASCII([]byte(text))) {
			found = append(found, fmt.Sprintf("%s (%s)", path, text))
		}
	}
	return found, nil
}

// lowerASCII changes b in place. Unlike bytes.ToLower, it is fast for binary data.
func lowerASCII(b []byte) []byte {
	for i, c := range b {
		if 'A' <= c && c <= 'Z' {
			b[i] += 'a' - 'A'
		}
	}
	return b
}

// decodeTable returns all keys and values of an SSTable.
func decodeTable(table []byte) (rows []byte, err error) {
	readable, err := sstable.NewSimpleReadable(vfs.NewMemFile(table))
	if err != nil {
		return nil, err
	}

	var options pebble.Options
	options.EnsureDefaults()
	reader, err := sstable.NewReader(context.Background(), readable, options.MakeReaderOptions())
	if err != nil {
		return nil, err
	}
	defer reader.Close()

	it, err := reader.NewIter(sstable.NoTransforms, nil, nil, sstable.AssertNoBlobHandles)
	if err != nil {
		return nil, err
	}
	defer it.Close()

	for row := it.First(); row != nil; row = it.Next() {
		value, _, err := row.Value(nil)
		if err != nil {
			return nil, err
		}
		rows = append(rows, row.K.UserKey...)
		rows = append(rows, value...)
	}
	return rows, it.Error()
}
