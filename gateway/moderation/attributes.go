package moderation

import (
	"cmp"
	"encoding/json/jsontext"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/api"
	"ticketing/domain"
)

// writer is api.Writer with undecoded attributes, so that large integers keep all their digits.
type writer struct {
	api.Writer
	Attributes map[string]jsontext.Value `json:"attributes"`
}

// signals returns what the caller states about the author, or nil if there is nothing. It adds every fault to f.
func (w *writer) signals(f *domain.Fields) *domain.Signals {
	handle := withoutControls(strings.TrimPrefix(strings.TrimSpace(w.Handle), "@"))
	attributes := readAttributes(f, "author.attributes", w.Attributes)
	if utf8.RuneCountInString(handle) > domain.MaxExternalHandle {
		f.Say(domain.CodeTooLong, "author.handle", "The handle must be at most %d characters.",
			domain.MaxExternalHandle)
	}
	if handle == "" && attributes == nil && !w.Established {
		return nil
	}
	return &domain.Signals{Handle: handle, Attributes: attributes, Established: w.Established}
}

// readType adds an item's type and attributes to t, which must have its content already. It adds every fault to f.
func (in *item) readType(f *domain.Fields, t *domain.JudgeText) {
	if in.Type != "" {
		domain.ValidateItemType(f, in.Type)
		t.Text.Type = in.Type
		if strings.TrimSpace(t.Text.Title+t.Text.Text) == "" { // white space must not turn an event into content
			t.Text.Title = ""
			t.Text.Text = ""
			t.Source = ""
		}
		t.Text.Event = !t.Text.HasContent()
	}

	if attributes := readAttributes(f, "attributes", in.Attributes); len(attributes) > 0 {
		t.Signals = cmp.Or(t.Signals, new(domain.Signals))
		t.Signals.ItemAttributes = attributes
	}
}

// readAttributes returns attributes as rules read them. It adds every fault to f, under the name field.
func readAttributes(f *domain.Fields, field string, sent map[string]jsontext.Value) map[string]string {
	if len(sent) == 0 {
		return nil
	}
	if len(sent) > domain.MaxAttributes {
		f.Add(field, "Send at most %d attributes.", domain.MaxAttributes)
		return nil
	}

	values := make(map[string]string, len(sent))
	for _, name := range slices.Sorted(maps.Keys(sent)) {
		if !domain.ValidAttributeName(name) {
			f.Add(field, "An attribute name must be 1 to %d letters, digits, hyphens or underscores.",
				domain.MaxAttributeName)
			return nil
		}

		value := sent[name]
		switch value.Kind() {
		case 'n':
			continue
		case '{', '[':
			f.Add(field+"."+name, "The value must be a string, a number or a boolean.")
			continue
		case '"':
			value, _ = jsontext.AppendUnquote(nil, value) // invalid UTF-8 becomes U+FFFD, as in the other fields
		}
		if len(value) > domain.MaxAttributeValue {
			f.Say(domain.CodeTooLong, field+"."+name, "The value must be at most %d bytes.", domain.MaxAttributeValue)
		}
		values[name] = withoutControls(string(value))
	}
	return values
}
