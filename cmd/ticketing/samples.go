package main

import (
	"io"
	"io/fs"

	"ticketing/examples/data"
)

// commentFiles holds the names of comment files, and the function that opens one of them.
type commentFiles struct {
	names []string
	each  func(name string, do func(io.Reader) error) error
}

// samples returns the sample comments that are embedded in the binary.
func samples() (commentFiles, error) {
	names, err := fs.Glob(data.Files, "*.csv")
	return commentFiles{names, func(name string, do func(io.Reader) error) error {
		f, err := data.Files.Open(name)
		if err != nil {
			return err
		}
		defer f.Close()
		return do(f)
	}}, err
}
