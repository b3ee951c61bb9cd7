package editor

import (
	"encoding/json"
	"strconv"
	"strings"
)

// withName replaces the name in the text of a plugin.json, and keeps its formatting. The name must be a valid plugin
// name. A manifest that is malformed or has no name is returned as it is, for the build to report.
func withName(manifest, name string) string {
	d := json.NewDecoder(strings.NewReader(manifest))
	if open, _ := d.Token(); open != json.Delim('{') {
		return manifest
	}
	for {
		var value json.RawMessage
		key, err := d.Token()
		if _, isKey := key.(string); err != nil || !isKey || d.Decode(&value) != nil {
			return manifest
		}
		if end := int(d.InputOffset()); key == "name" {
			return manifest[:end-len(value)] + strconv.Quote(name) + manifest[end:]
		}
	}
}
