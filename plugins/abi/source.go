package abi

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"

	"ticketing/domain"
	"ticketing/internal/textfile"
)

// Names of the files from which a rule's manifest is made.
const (
	ManifestFile = "plugin.json" // the manifest, with or without golden
	GoldenFile   = "golden.json" // optional: golden tests, a list
	ConfigFile   = "config.json" // optional: the configuration that the rule is delivered with
)

// ReadManifest makes the manifest of the rule in a directory: plugin.json, with the golden tests of golden.json if it
// is there. A golden test without a configuration gets the one in config.json if there is one. The result passes
// [ParseManifest]; faults are Invalid and name the file.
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
	if len(more) > 0 { // a fault that is there without these tests is the manifest's
		if _, err := withGolden(manifest, golden); err != nil {
			return nil, in(ManifestFile, err)
		}
	}

	golden = append(golden, more...)
	if err := fillConfig(dir, golden); err != nil {
		return nil, err
	}

	out, err := withGolden(manifest, golden)
	switch {
	case err != nil && len(more) > 0:
		return nil, in(GoldenFile, err)
	case err != nil:
		return nil, in(ManifestFile, err)
	}
	return out, nil
}

// in says in which file something is wrong.
func in(file string, err error) error {
	if e := new(domain.Error); errors.As(err, &e) {
		return domain.Errorf(e.Kind, "%s: %s", file, e.Msg)
	}
	return fmt.Errorf("%s: %w", file, err)
}

// withGolden writes a manifest with golden tests, and holds it to its form.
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

// fillConfig gives the configuration that the rule is delivered with to the golden tests that have none.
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
