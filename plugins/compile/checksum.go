package compile

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// checksumFile is the file in a cache entry that holds the SHA-256 hash of the other files. The engine's own checksum
// covers only part of a file, so the engine would run a file with a corrupt header and crash.
const checksumFile = "sha256"

// writeChecksum writes the checksum file of a cache entry.
func writeChecksum(entry string) error {
	sum, err := sumOf(entry)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(entry, checksumFile), sum, 0o600)
}

// intact reports whether a cache entry exists and matches its checksum.
func intact(entry string) (bool, error) {
	want, err := os.ReadFile(filepath.Join(entry, checksumFile))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	sum, err := sumOf(entry)
	return bytes.Equal(sum, want), err
}

// sumOf returns the SHA-256 hash of the names and contents of an entry's files, excluding the checksum file.
func sumOf(entry string) ([]byte, error) {
	h := sha256.New()
	err := filepath.WalkDir(entry, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || path == filepath.Join(entry, checksumFile) {
			return err
		}
		name, err := filepath.Rel(entry, path)
		if err != nil {
			return err
		}
		h.Write(append([]byte(name), 0))
		f, err := os.Open(path)
		if err != nil {
			return err
		}
		defer f.Close()
		_, err = io.Copy(h, f)
		return err
	})
	return h.Sum(nil), err
}
