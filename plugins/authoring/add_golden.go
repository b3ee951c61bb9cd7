package authoring

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"testing/fstest"

	"ticketing/domain"
	"ticketing/internal/rules/goldenfile"
	"ticketing/internal/textfile"
	"ticketing/plugins/abi"
)

// NameOf returns the name of the plugin in a directory.
func NameOf(dir string) (string, error) {
	raw, err := abi.ReadManifest(os.DirFS(dir))
	if errors.Is(err, fs.ErrNotExist) {
		return "", fmt.Errorf("%s is not a plugin's directory: it has no %s", dir, abi.ManifestFile)
	}
	if err != nil {
		return "", fmt.Errorf("%s: %s", dir, message(err))
	}

	m, _, err := abi.ParseManifestTests(raw)
	return m.Name, err
}

// AddTest appends a test to the golden.json in a plugin's directory, unless that would make the manifest invalid. It
// numbers the test's name if necessary. It removes the test's configuration if that equals config.json, so that a fix
// in that file applies to the test.
func AddTest(dir string, test *domain.GoldenTest) error {
	files := fstest.MapFS{abi.GoldenFile: {}, abi.ConfigFile: {Data: []byte("{}")}}
	for _, name := range []string{abi.ManifestFile, abi.GoldenFile, abi.ConfigFile} {
		text, err := textfile.Read(filepath.Join(dir, name))
		if err == nil {
			files[name] = &fstest.MapFile{Data: text}
		} else if !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("%s: %w", filepath.Join(dir, name), err)
		}
	}
	if sameJSON(test.Config, files[abi.ConfigFile].Data) {
		test.Config = nil
	}

	path := filepath.Join(dir, abi.GoldenFile)
	text, err := goldenfile.Append(string(files[abi.GoldenFile].Data), test)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}

	files[abi.GoldenFile].Data = []byte(text)
	if _, err := abi.ReadManifest(files); err != nil {
		return fmt.Errorf("the test was not added to %s: %s", dir, message(err))
	}
	return textfile.WriteAtomically(path, []byte(text))
}

func sameJSON(a, b []byte) bool {
	var x, y any
	return json.Unmarshal(a, &x) == nil && json.Unmarshal(b, &y) == nil && reflect.DeepEqual(x, y)
}
