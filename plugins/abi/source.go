package abi

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"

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
// have the kind [domain.Invalid], and name the file.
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
			return nil, inFile(ManifestFile, err)
		}
	}

	golden = append(golden, more...)
	if err := fillConfig(dir, golden); err != nil {
		return nil, err
	}

	out, err := withGolden(manifest, golden)
	switch {
	case err != nil && len(more) > 0:
		return nil, inFile(GoldenFile, err)
	case err != nil:
		return nil, inFile(ManifestFile, err)
	}
	return out, nil
}

// inFile prefixes an error with the name of a file.
func inFile(file string, err error) error {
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
		if _, ok := c["config"]; !ok {
			c["config"] = raw
		}
	}
	return nil
}

// readJSON reads a file strictly as one JSON value.
func readJSON(dir fs.FS, name string, v any) error {
	f, err := dir.Open(name)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	defer f.Close()
	text, err := textfile.All(f)
	if err == nil {
		err = textfile.JSON(text, v)
	}
	if err != nil {
		return domain.Errorf(domain.Invalid, "%s: %v", name, err)
	}
	return nil
}
