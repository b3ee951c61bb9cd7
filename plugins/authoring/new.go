package authoring

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/domain"
)

//go:embed all:templates
var templates embed.FS

// CheckName returns an error if name is not a valid plugin name.
func CheckName(name string) error {
	if !domain.ValidPluginName(name) {
		return fmt.Errorf("invalid plugin name %q: use up to 40 lowercase letters, digits and dashes, "+
			"starting with a letter", name)
	}
	return nil
}

// New creates a directory with a working rule: source, SDK, manifest, configuration, golden tests and README. The last
// element of dir is the rule's name, and dir must not exist. New returns the sorted paths of the files.
func New(dir, lang string) ([]string, error) {
	name := filepath.Base(filepath.Clean(dir))
	if err := CheckName(name); err != nil {
		return nil, err
	}
	l, err := languageNamed(lang)
	if err != nil {
		return nil, err
	}
	files, err := starter(name, l)
	if err != nil {
		return nil, err
	}
	if err := os.Mkdir(dir, 0o755); errors.Is(err, fs.ErrExist) {
		return nil, fmt.Errorf("%s already exists", dir)
	} else if err != nil {
		return nil, err
	}
	var paths []string
	for rel := range files {
		paths = append(paths, rel)
	}
	slices.Sort(paths)
	for _, rel := range paths {
		path := filepath.Join(dir, filepath.FromSlash(rel))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return nil, err
		}
		if err := os.WriteFile(path, files[rel], 0o644); err != nil {
			return nil, err
		}
	}
	return paths, nil
}

// starter returns the files of a new rule by slash-separated path.
func starter(name string, lang language) (map[string][]byte, error) {
	files := map[string][]byte{}
	for _, from := range []string{"templates/common", "templates/" + lang.name} {
		err := fs.WalkDir(templates, from, func(path string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() {
				return err
			}
			content, err := templates.ReadFile(path)
			rel := strings.TrimSuffix(strings.TrimPrefix(path, from+"/"), ".txt")
			rel = strings.ReplaceAll(rel, "NAME", name)
			files[rel] = bytes.ReplaceAll(content, []byte("NAME"), []byte(name))
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	library, err := lang.sdk()
	for rel, content := range library {
		files[path.Join(lang.sdkDir, rel)] = content
	}
	return files, err
}
