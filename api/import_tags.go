package api

import (
	"encoding/json"
	"strings"
)

// RowTags lists the tags of an imported post as its source spells them, separated by commas. In JSON it is an array.
type RowTags string

// SplitTags divides a list of tags at Latin, Arabic, Chinese and Japanese commas.
func SplitTags(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(",،，、", r) })
}

// List returns the tags in order.
func (t RowTags) List() []string {
	list := []string{}
	for _, tag := range SplitTags(string(t)) {
		if tag = strings.TrimSpace(tag); tag != "" {
			list = append(list, tag)
		}
	}
	return list
}

// MarshalJSON writes an array of strings.
func (t RowTags) MarshalJSON() ([]byte, error) { return json.Marshal(t.List()) }

// UnmarshalJSON reads an array of strings, or one string with commas.
func (t *RowTags) UnmarshalJSON(data []byte) error {
	if len(data) > 0 && data[0] == '"' {
		return json.Unmarshal(data, (*string)(t))
	}

	var list []string
	err := json.Unmarshal(data, &list)
	*t = RowTags(strings.Join(list, ","))
	return err
}
