package web

import (
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// AuthorWebsite returns the website of an item's author, which rules read as the last line of the text, or "".
func AuthorWebsite(item *domain.Item) string {
	if item.Signals == nil || !item.Signals.HasWebsite {
		return ""
	}
	return item.Text[strings.LastIndexByte(item.Text, '\n')+1:]
}

// StaffFieldsWithWebsite is [NewStaffFields] for a text as rules read it. If its last line is the author's website,
// that line becomes a labeled field.
func StaffFieldsWithWebsite(space string, f domain.PublicFields, website string, by ...*words.Marker) StaffFields {
	text, found := strings.CutSuffix("\n"+f.Text, "\n"+website)
	if website == "" || !found {
		return NewStaffFields(space, f, by...)
	}

	f.Text = strings.TrimPrefix(strings.TrimSuffix(text, f.Images.AltText()), "\n")
	out := NewStaffFields(space, f, by...)
	out.Website = Marked(website, by...)
	return out
}
