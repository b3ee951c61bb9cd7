package importer

import (
	"bytes"
	"encoding/json"
	"io"
	"slices"
)

// Format is a kind of file that can be imported.
type Format struct {
	Name, Title string
	Read        func(io.Reader, Target) error
	// Pages says that posts stand for the pages of a site. Open pages without comments are not imported.
	Pages bool
}

// Formats lists the supported formats.
func Formats() []Format {
	return []Format{
		{"disqus", "Disqus (XML)", Disqus, true},
		{"wordpress", "WordPress (WXR)", WordPress, true},
		{"remark42", "remark42 (backup)", Remark42, true},
		{"csv", "CSV", CSV, true},
		{"forum-csv", "CSV of a forum", ForumCSV, false},
		{"jsonl", "JSON Lines", JSONLines, false},
	}
}

// FormatNamed finds a format by its name.
func FormatNamed(name string) (Format, bool) {
	all := Formats()
	if i := slices.IndexFunc(all, func(f Format) bool { return f.Name == name }); i >= 0 {
		return all[i], true
	}
	return Format{}, false
}

// DetectFormat returns the name of a text's format, judging by its start. It is "" for XML of an unknown kind.
func DetectFormat(text io.Reader) string {
	start, _ := io.ReadAll(io.LimitReader(text, 64<<10)) // the format's reader reports an error
	start = bytes.TrimSpace(start)

	switch isXML := bytes.HasPrefix(start, []byte("<")); {
	case isXML && bytes.Contains(start, []byte("<disqus")):
		return "disqus"
	case isXML && bytes.Contains(start, []byte("<rss")):
		return "wordpress"
	case isXML:
		return ""
	case firstJSONName(start) == "version":
		return "remark42"
	case bytes.HasPrefix(start, []byte("{")), bytes.HasPrefix(start, []byte("[")):
		return "jsonl"
	}
	return "csv"
}

// firstJSONName returns the name of the first member of the object that a text starts with, or "".
func firstJSONName(text []byte) string {
	d := json.NewDecoder(bytes.NewReader(text))
	if opening, _ := d.Token(); opening != json.Delim('{') {
		return ""
	}

	token, _ := d.Token()
	name, _ := token.(string)
	return name
}

// Mapping says which column or element of a file supplies which field.
type Mapping struct {
	Fields  []MappedField `json:"fields"`
	Columns []string      `json:"columns,omitempty"` // all columns of a CSV file
	Ignored []string      `json:"ignored,omitempty"` // the columns that no field uses
	// DateOrder is how dates like 04/05/2021 are read: dmy, mdy, or empty if the file does not show it.
	DateOrder string `json:"dateOrder,omitempty"`
	// TextFormat is the format of CSV rows that do not name one. Empty means plain text.
	TextFormat string `json:"textFormat,omitempty"`
	// LikeForum says that a CSV file of comments has categories or tags but no links, so [ForumCSV] may suit it better.
	LikeForum bool `json:"likeForum,omitempty"`
}

// MappedField is one line of a [Mapping]. Column is empty if the file has none for the field.
type MappedField struct {
	Field  string `json:"field"`
	Column string `json:"column"`
}

// fixedMapping reports the mapping of a format that has no options, from pairs of a field and its origin.
func (to Target) fixedMapping(pairs ...string) {
	var m Mapping
	for pair := range slices.Chunk(pairs, 2) {
		m.Fields = append(m.Fields, MappedField{pair[0], pair[1]})
	}
	to.mapping(m)
}

func (to Target) mapping(m Mapping) {
	if to.Mapped != nil {
		to.Mapped(m)
	}
}
