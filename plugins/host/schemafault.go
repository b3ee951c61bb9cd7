package host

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

	"ticketing/internal/text/nearest"
	"ticketing/internal/textfile"
)

// faultOf finds what its author is likeliest to have meant among the ways in which a configuration does not fit: the
// fault that is deepest in it, and rather one of a value than that it is of another type, which every other form
// that it could have had says.
func faultOf(e *jsonschema.ValidationError) *jsonschema.ValidationError {
	if len(e.Causes) == 0 {
		return e
	}

	weight := func(e *jsonschema.ValidationError) int {
		if _, ok := e.ErrorKind.(*kind.Type); ok {
			return 2 * len(e.InstanceLocation)
		}
		return 2*len(e.InstanceLocation) + 1
	}
	best := faultOf(e.Causes[0])
	for _, c := range e.Causes[1:] {
		if f := faultOf(c); weight(f) > weight(best) {
			best = f
		}
	}
	return best
}

// placeOf names the place of a fault by its path, and in a configuration of several lines by line and column, too.
func placeOf(config []byte, e *jsonschema.ValidationError) string {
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

// sayFault says what is wrong, and what would be right where the schema knows.
func sayFault(s *jsonschema.Schema, e *jsonschema.ValidationError) string {
	switch k := e.ErrorKind.(type) {
	case *kind.AdditionalProperties:
		if len(k.Properties) == 0 {
			break
		}
		name := k.Properties[0]
		known := slices.Sorted(maps.Keys(namesAt(s, e.InstanceLocation)))
		said := fmt.Sprintf("unknown property %q", short(name))
		if near := nearest.Name(name, known); near != "" {
			return said + fmt.Sprintf("; did you mean %q?", near)
		} else if len(known) > 0 && len(known) <= 12 {
			return said + "; valid properties are " + strings.Join(known, ", ")
		}
		return said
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

// namesAt collects the names that a schema knows for the members of the object at a place of a configuration.
func namesAt(s *jsonschema.Schema, place []string) map[string]bool {
	names := map[string]bool{}
	if s == nil {
		return names
	}

	forms := slices.Concat([]*jsonschema.Schema{s.Ref}, s.AllOf, s.AnyOf, s.OneOf)
	for _, form := range forms {
		maps.Copy(names, namesAt(form, place))
	}

	if len(place) == 0 {
		for name := range s.Properties {
			names[name] = true
		}
		return names
	}

	maps.Copy(names, namesAt(s.Properties[place[0]], place[1:]))
	items := s.Items2020
	if old, ok := s.Items.(*jsonschema.Schema); ok {
		items = old
	}
	if strings.Trim(place[0], "0123456789") == "" {
		maps.Copy(names, namesAt(items, place[1:]))
	}
	return names
}
