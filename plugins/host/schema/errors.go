package schema

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"
	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"ticketing/domain"
	"ticketing/internal/text/nearest"
	"ticketing/internal/textfile"
)

// mostSpecificError picks the most helpful leaf of a tree of validation errors: the one that is deepest in the
// document. At equal depth, type errors lose, because every alternative that the author did not intend reports one.
func mostSpecificError(e *jsonschema.ValidationError) *jsonschema.ValidationError {
	if len(e.Causes) == 0 {
		return e
	}

	weight := func(e *jsonschema.ValidationError) int {
		if _, ok := e.ErrorKind.(*kind.Type); ok {
			return 2 * len(e.InstanceLocation)
		}
		return 2*len(e.InstanceLocation) + 1
	}
	best := mostSpecificError(e.Causes[0])
	for _, c := range e.Causes[1:] {
		if f := mostSpecificError(c); weight(f) > weight(best) {
			best = f
		}
	}
	return best
}

// errorLocation returns the JSON path of an error, with its line and column if the document has several lines.
func errorLocation(config []byte, e *jsonschema.ValidationError) string {
	path := e.InstanceLocation
	where := "/" + strings.Join(path, "/")
	if !bytes.ContainsRune(bytes.TrimSpace(config), '\n') {
		return where
	}
	if k, ok := e.ErrorKind.(*kind.AdditionalProperties); ok && len(k.Properties) > 0 {
		path = append(slices.Clone(path), k.Properties[0])
	}
	if place := textfile.Pointer(config, path...); place != "" {
		return where + " (" + place + ")"
	}
	return where
}

// describeSchemaError words a validation error, and suggests valid properties or values where it can. s may be nil.
func describeSchemaError(s *jsonschema.Schema, e *jsonschema.ValidationError) string {
	switch k := e.ErrorKind.(type) {
	case *kind.AdditionalProperties:
		if len(k.Properties) == 0 {
			break
		}
		name := k.Properties[0]
		known := slices.Sorted(maps.Keys(propertiesAt(s, e.InstanceLocation)))
		text := fmt.Sprintf("unknown property %q", truncateName(name))
		if near := nearest.Name(name, known); near != "" {
			return text + fmt.Sprintf("; did you mean %q?", near)
		} else if len(known) > 0 && len(known) <= 12 {
			return text + "; valid properties are " + strings.Join(known, ", ")
		}
		return text
	case *kind.Enum:
		var all []string
		for _, v := range k.Want {
			all = append(all, fmt.Sprint(v))
		}
		if n := len(all); n > 1 && n <= 12 {
			return "must be " + strings.Join(all[:n-1], ", ") + " or " + all[n-1]
		}
	}
	return e.ErrorKind.LocalizedString(message.NewPrinter(language.English))
}

// propertiesAt returns the property names that a schema defines for the object at the path place, in any alternative.
func propertiesAt(s *jsonschema.Schema, place []string) map[string]bool {
	names := map[string]bool{}
	if s == nil {
		return names
	}

	forms := slices.Concat([]*jsonschema.Schema{s.Ref}, s.AllOf, s.AnyOf, s.OneOf)
	for _, form := range forms {
		maps.Copy(names, propertiesAt(form, place))
	}

	if len(place) == 0 {
		for name := range s.Properties {
			names[name] = true
		}
		return names
	}

	maps.Copy(names, propertiesAt(s.Properties[place[0]], place[1:]))
	items := s.Items2020
	if old, ok := s.Items.(*jsonschema.Schema); ok {
		items = old
	}
	if strings.Trim(place[0], "0123456789") == "" {
		maps.Copy(names, propertiesAt(items, place[1:]))
	}
	return names
}

func invalid(format string, args ...any) error { return domain.Errorf(domain.Invalid, format, args...) }

// truncateName limits an untrusted name to 64 bytes, for error messages.
func truncateName(s string) string { return s[:min(len(s), 64)] }
