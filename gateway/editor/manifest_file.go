package editor

import (
	"encoding/json"
	"strconv"
	"strings"
)

// withName replaces the name in the text of a plugin.json, and keeps its formatting. The name must be a valid plugin
// name. A manifest that is malformed or has no name is returned as it is, for the build to report.
func withName(manifest, name string) string { return withField(manifest, "name", strconv.Quote(name)) }

// withField replaces the value of a JSON object's field with the given JSON text, and keeps the object's formatting. An
// object that is malformed or lacks the field is returned as it is.
func withField(object, field, replacement string) string {
	d := json.NewDecoder(strings.NewReader(object))
	if open, _ := d.Token(); open != json.Delim('{') {
		return object
	}
	for {
		var value json.RawMessage
		key, err := d.Token()
		if _, isKey := key.(string); err != nil || !isKey || d.Decode(&value) != nil {
			return object
		}
		end := int(d.InputOffset())
		if key == field {
			return object[:end-len(value)] + replacement + object[end:]
		}
	}
}
