// Package wordpress packages the WordPress plugin, whose PHP source is in the directory ticketing-moderation.
package wordpress

import (
	"archive/zip"
	"embed"
	"io"
	"io/fs"
	"regexp"
	"time"
)

// Filename is the archive's name.
const Filename = "ticketing-moderation.zip"

//go:embed ticketing-moderation
var source embed.FS

// license is a copy of the project's license, which is outside the reach of go:embed.
//
//go:embed LICENSE
var license []byte

// stampedVersion replaces the version in the plugin's source. The linker sets it to the release's version.
var stampedVersion string

// versionHeader matches the version in the plugin's header comment and in its readme.txt.
var versionHeader = regexp.MustCompile(`(?m)^( \* Version: +|Stable tag: ).*`)

// WriteZip writes the archive that WordPress installs. The same source and version always give the same bytes.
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
		if stampedVersion != "" {
			content = versionHeader.ReplaceAll(content, []byte("${1}"+stampedVersion))
		}
		return addFile(archive, path, content)
	})
	if err != nil {
		return err
	}

	if err := addFile(archive, "ticketing-moderation/LICENSE", license); err != nil {
		return err
	}
	return archive.Close()
}

func addFile(archive *zip.Writer, path string, content []byte) error {
	// Embedded files are read-only and have no date, which unzip would preserve.
	header := &zip.FileHeader{
		Name:     path,
		Method:   zip.Deflate,
		Modified: time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC),
	}
	header.SetMode(0o644)
	file, err := archive.CreateHeader(header)
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	return err
}
