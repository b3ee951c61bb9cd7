package abi

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"ticketing/domain"
	"ticketing/internal/textfile"
)

// Names of the files from which a rule's manifest is built.
const (
	ManifestFile = "plugin.json" // the manifest, which may include golden tests
	GoldenFile   = "golden.json" // optional: an array of golden tests
	ConfigFile   = "config.json" // optional: the rule's default configuration
)

// ReadManifest builds the manifest of the rule in a directory from plugin.json and, if it exists, golden.json. Golden
// tests without a configuration use config.json, if it exists. The result passes [ParseManifest]. Validation errors
// have the kind [domain.Invalid], and name the file. For a mistake in a test, they also name the line.
func ReadManifest(dir fs.FS) ([]byte, error) {
	manifest := map[string]json.RawMessage{}
	if err := readJSON(dir, ManifestFile, &manifest); err != nil {
		return nil, err
	}

	var golden []map[string]json.RawMessage
	if raw, ok := manifest["golden"]; ok {
		if err := json.Unmarshal(raw, &golden); err != nil {
			return nil, domain.Errorf(domain.Invalid, "%s: golden: %v", ManifestFile, err)
		}
	}

	var more []map[string]json.RawMessage
	if err := readJSON(dir, GoldenFile, &more); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	// Validate without the additional tests first, so that an error names the right file.
	if len(more) > 0 {
		if _, err := withGolden(manifest, golden); err != nil {
			return nil, inFile(dir, ManifestFile, 0, err)
		}
	}

	golden = append(golden, more...)
	if err := fillConfig(dir, golden); err != nil {
		return nil, err
	}

	out, err := withGolden(manifest, golden)
	switch {
	case err != nil && len(more) > 0:
		return nil, inFile(dir, GoldenFile, len(golden)-len(more), err)
	case err != nil:
		return nil, inFile(dir, ManifestFile, 0, err)
	}
	return out, nil
}

// inFile prefixes an error with the name of a file, and with the position if it is known. skipped is the number of
// tests that precede those of the file.
func inFile(dir fs.FS, file string, skipped int, err error) error {
	if e, ok := errors.AsType[*textfile.PathError](err); ok {
		path := e.Path
		if file == GoldenFile {
			var i int
			_, _ = fmt.Sscanf(path, "golden[%d]", &i) // the rest of the manifest was valid
			_, inTest, _ := strings.Cut(path, "]")
			path = fmt.Sprintf("[%d]%s", i-skipped, inTest)
		}
		text, _ := readText(dir, file) // it was just read
		return domain.Errorf(domain.Invalid, "%s: %s: %s.", file, textfile.PlaceOf(text, path), e.Message)
	}
	if e := new(domain.Error); errors.As(err, &e) {
		return domain.Errorf(e.Kind, "%s: %s", file, e.Msg)
	}
	return fmt.Errorf("%s: %w", file, err)
}

// withGolden encodes a manifest with the given golden tests, and validates the result.
func withGolden(manifest map[string]json.RawMessage, golden []map[string]json.RawMessage) ([]byte, error) {
	if len(golden) > 0 {
		raw, err := json.Marshal(golden)
		if err != nil {
			return nil, err
		}
		manifest["golden"] = raw
	}
	out, err := json.Marshal(manifest)
	if err != nil {
		return nil, err
	}
	_, _, err = ParseManifest(out)
	return out, err
}

// fillConfig sets the rule's default configuration on the golden tests that have none.
func fillConfig(dir fs.FS, golden []map[string]json.RawMessage) error {
	var config map[string]json.RawMessage
	if err := readJSON(dir, ConfigFile, &config); errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}

	raw, err := json.Marshal(config)
	if err != nil {
		return err
	}

	for _, c := range golden {
		if _, ok := c["config"]; !ok && c != nil {
			c["config"] = raw
		}
	}
	return nil
}

// readJSON reads a file strictly as one JSON value.
func readJSON(dir fs.FS, name string, v any) error {
	text, err := readText(dir, name)
	if err != nil {
		return err
	}

	err = textfile.Strict(text, v)
	if e, ok := errors.AsType[*textfile.PathError](err); ok && e.Path != "" {
		err = fmt.Errorf("%s: %w", textfile.PlaceOf(text, e.Path), err)
	}
	if err != nil {
		return domain.Errorf(domain.Invalid, "%s: %v", name, err)
	}
	return nil
}

func readText(dir fs.FS, name string) ([]byte, error) {
	f, err := dir.Open(name)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	defer f.Close()

	text, err := textfile.All(f)
	if err != nil {
		return nil, domain.Errorf(domain.Invalid, "%s: %v", name, err)
	}
	return text, nil
}
