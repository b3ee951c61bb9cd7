// Package wordpress packages the WordPress plugin, whose PHP source is in the directory ticketing-moderation.
package wordpress

import (
	"archive/zip"
	"embed"
	"io"
	"io/fs"
	"time"
)

// Filename is the archive's name.
const Filename = "ticketing-moderation.zip"

//go:embed ticketing-moderation
var source embed.FS

// WriteZip writes the archive that WordPress installs. The same source always gives the same bytes.
func WriteZip(w io.Writer) error {
	archive := zip.NewWriter(w)
	err := fs.WalkDir(source, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := source.ReadFile(path)
		if err != nil {
			return err
		}
		// Embedded files are read-only and have no date, which unzip would preserve.
		header := &zip.FileHeader{
			Name:     path,
			Method:   zip.Deflate,
			Modified: time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC),
		}
		header.SetMode(0o644)
		file, err := archive.CreateHeader(header)
		if err == nil {
			_, err = file.Write(content)
		}
		return err
	})
	if err != nil {
		return err
	}
	return archive.Close()
}
