package moderation

import (
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/go-json-experiment/json/jsontext"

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
	attributes := w.attributes(f)
	if utf8.RuneCountInString(handle) > domain.MaxExternalHandle {
		f.Say(domain.CodeTooLong, "author.handle", "The handle must be at most %d characters.",
			domain.MaxExternalHandle)
	}
	if handle == "" && attributes == nil && !w.Established {
		return nil
	}
	return &domain.Signals{Handle: handle, Attributes: attributes, Established: w.Established}
}

func (w *writer) attributes(f *domain.Fields) map[string]string {
	if len(w.Attributes) == 0 {
		return nil
	}
	if len(w.Attributes) > domain.MaxAttributes {
		f.Add("author.attributes", "Send at most %d attributes.", domain.MaxAttributes)
		return nil
	}
	values := make(map[string]string, len(w.Attributes))
	for _, name := range slices.Sorted(maps.Keys(w.Attributes)) {
		if !domain.ValidAttributeName(name) {
			f.Add("author.attributes", "An attribute name must be 1 to %d letters, digits, hyphens or underscores.",
				domain.MaxAttributeName)
			return nil
		}
		value := w.Attributes[name]
		switch value.Kind() {
		case 'n':
			continue
		case '{', '[':
			f.Add("author.attributes."+name, "The value must be a string, a number or a boolean.")
			continue
		case '"':
			value, _ = jsontext.AppendUnquote(nil, value) // invalid UTF-8 becomes U+FFFD, as in the other fields
		}
		if len(value) > domain.MaxAttributeValue {
			f.Say(domain.CodeTooLong, "author.attributes."+name, "The value must be at most %d bytes.",
				domain.MaxAttributeValue)
		}
		values[name] = withoutControls(string(value))
	}
	return values
}
