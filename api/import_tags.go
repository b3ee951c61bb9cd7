package api

import (
	"encoding/json"
	"strings"
)

// RowTags lists the tags of an imported post as its source spells them, separated by commas. It is a string so that
// [Row] is comparable. In JSON it is an array.
type RowTags string

// List returns the tags in order.
func (t RowTags) List() []string {
	list := []string{}
	for tag := range strings.SplitSeq(string(t), ",") {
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
