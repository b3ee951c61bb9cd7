package domain

import (
	"fmt"
	"slices"
	"strings"
)

// SettingsReport describes what a node must have in common with the other nodes. It is empty on a standalone node.
type SettingsReport struct {
	// LocalImages is set if the node's data directory has images that no bucket has.
	LocalImages bool `cbor:"1,keyasint,omitempty"`
	// Known distinguishes a node with default settings from one of a release that does not report its settings.
	Known  bool         `cbor:"2,keyasint,omitempty"`
	Shared Fingerprints `cbor:"3,keyasint,omitempty"`
	// Joined is set until the first restart of a node that has joined the cluster.
	Joined bool `cbor:"4,keyasint,omitempty"`
}

// Fingerprints has a short hash of each setting whose value is not the default, as in "hosts=01ab23cd limits=45ef6789".
// A hash allows guesses at a secret to be tested, so only nodes may see it: never put one in a response or a log.
type Fingerprints string

// With adds a setting.
func (f Fingerprints) With(key string, hash [4]byte) Fingerprints {
	return Fingerprints(strings.TrimSpace(fmt.Sprintf("%s %s=%x", f, key, hash)))
}

// Of returns a setting's hash, or "" if it has the default value.
func (f Fingerprints) Of(key string) string {
	for entry := range strings.FieldsSeq(string(f)) {
		if name, hash, _ := strings.Cut(entry, "="); name == key {
			return hash
		}
	}
	return ""
}

// Differences returns the sorted names of the settings that have another value in other.
func (f Fingerprints) Differences(other Fingerprints) (keys []string) {
	if f == other {
		return nil
	}

	for entry := range strings.FieldsSeq(string(f + " " + other)) {
		if key, _, _ := strings.Cut(entry, "="); f.Of(key) != other.Of(key) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}
