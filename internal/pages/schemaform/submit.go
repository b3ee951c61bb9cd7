package schemaform

import (
	"bytes"
	"encoding/json/jsontext"
	"fmt"
	"maps"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// An Edit is a submitted change.
type Edit struct{ Name, Value string }

// Fill copies the edits of a submitted form into the fields. Line breaks in values must be "\n". It returns the edits
// that have no field, because the configuration or the schema has changed since the form was rendered.
func (form *Form) Fill(values url.Values) (unmatched []Edit) {
	edits := make(map[string]string)
	for key := range values {
		if name, ok := strings.CutPrefix(key, InitialPrefix); ok && values.Get(key) != fingerprint(values.Get(name)) {
			edits[name] = values.Get(name)
		}
	}
	for f := range form.Root.All() {
		if value, ok := edits[f.Name]; ok && f.isControl() {
			f.Value, f.edited = value, value != f.Value
			delete(edits, f.Name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(edits)) {
		unmatched = append(unmatched, Edit{name, edits[name]})
	}
	return unmatched
}

// Config returns the configuration with the edits applied, and whether it differs from the original, which it otherwise
// returns byte for byte. The result is meaningless if [Form.Errors] lists a field afterward.
func (form *Form) Config() (config []byte, changed bool) {
	original := jsontext.Value(bytes.Clone(form.Root.value.raw))
	next := jsontext.Value(bytes.Clone(form.Root.encodeGroup("")))
	if original.Compact() != nil || next.Compact() != nil || bytes.Equal(original, next) {
		return form.Root.value.raw, false
	}
	return next, true
}

// Errors returns the fields that have an error.
func (form *Form) Errors() (fields []*Field) {
	for f := range form.Root.All() {
		if f.Error != "" {
			fields = append(fields, f)
		}
	}
	return fields
}

// Reject attaches a validator's error at a path such as "/match/0/action", in the result of [Form.Config], to the
// innermost field that contains the path. It reports whether there is such a field.
func (form *Form) Reject(path, message string) bool {
	var found *Field
	for f := range form.Root.All() {
		if f.path != "" && f.Kind != Hidden && strings.HasPrefix(path+"/", f.path+"/") {
			found = f
		}
	}
	if found == nil {
		return false
	}
	if i, err := strconv.Atoi(strings.TrimPrefix(path, found.path+"/")); err == nil && found.Kind == Lines {
		message = fmt.Sprintf("Entry %d: %s", i+1, message)
	}
	found.Error = message
	return true
}

// encode returns a field's JSON at a path of the new configuration, or nil to leave it out. needed says that the
// configuration must have the value.
func (f *Field) encode(path string, needed bool) []byte {
	f.path = path
	edited := f.Expanded()
	switch {
	case !edited && f.present:
		return f.original()
	case !edited && !needed:
		return nil
	case f.Kind == Group:
		return f.encodeGroup(path)
	case f.Kind == List:
		return f.encodeList(path)
	case !f.isControl():
		return f.original()
	}
	encoded, problem := f.encodeControl(needed)
	f.Error = problem
	if problem == "" && encoded == nil && needed {
		f.Error = "This field is required."
	}
	return encoded
}

// original returns the value as it was, or nil. A field that is present without a value is null.
func (f *Field) original() []byte {
	switch {
	case f.value != nil:
		return f.value.raw
	case f.present:
		return []byte("null")
	}
	return nil
}

// encodeGroup keeps the order of the existing members, including those without a field, and appends new ones.
func (f *Field) encodeGroup(path string) []byte {
	keys := slices.Clone(f.value.names())
	values := make(map[string][]byte)
	for _, key := range keys {
		values[key] = f.value.get(key).raw
	}
	for _, child := range f.Fields {
		if !child.present {
			keys = append(keys, child.key)
		}
		values[child.key] = child.encode(path+"/"+child.key, child.required)
	}
	var members [][]byte
	for _, key := range keys {
		if values[key] != nil {
			members = append(members, slices.Concat(quote(key), []byte{':'}, values[key]))
		}
	}
	return enclose('{', members, '}')
}

func (f *Field) encodeList(path string) []byte {
	var items [][]byte
	for _, item := range f.Fields {
		if item.Remove != nil && item.Remove.Value != "" {
			continue
		}
		if encoded := item.encode(path+"/"+strconv.Itoa(len(items)), false); encoded != nil {
			items = append(items, encoded)
		} else {
			item.path = ""
		}
	}
	for _, item := range f.value.list()[min(len(f.Fields), f.Len()):] { // beyond the form's size limit
		items = append(items, item.raw)
	}
	f.Error = f.checkCount(len(items), "minItems", "maxItems", "entries")
	return enclose('[', items, ']')
}

// encodeControl returns nil for an empty control, so that the default applies.
func (f *Field) encodeControl(needed bool) (encoded []byte, problem string) {
	switch f.Kind {
	case Checkbox:
		return strconv.AppendBool(nil, f.Value != ""), ""
	case Lines:
		return f.encodeLines(needed)
	case Number:
		return f.encodeNumber(strings.TrimSpace(f.Value))
	}
	switch {
	case f.Value == "":
		return nil, ""
	case f.Kind != Select:
		return quote(f.Value), f.checkCount(utf8.RuneCountInString(f.Value), "minLength", "maxLength", "characters")
	case !slices.ContainsFunc(f.Options, func(o Option) bool { return o.Value == f.Value }):
		return nil, "Choose one of the options."
	}
	return []byte(f.Value), ""
}

func (f *Field) encodeLines(needed bool) (encoded []byte, problem string) {
	var items [][]byte
	for line := range strings.Lines(f.Value) {
		if line = strings.TrimSpace(line); line != "" {
			items = append(items, quote(line))
		}
	}
	problem = f.checkCount(len(items), "minItems", "maxItems", "entries")
	if len(items) == 0 && problem != "" && !needed {
		return nil, ""
	}
	return enclose('[', items, ']'), problem
}

// numberBounds are the keywords that bound a number, with the test that a value must pass.
var numberBounds = []struct {
	keyword, words string
	allows         func(n, limit float64) bool
}{
	{"minimum", "of at least", func(n, limit float64) bool { return n >= limit }},
	{"maximum", "of at most", func(n, limit float64) bool { return n <= limit }},
	{"exclusiveMinimum", "greater than", func(n, limit float64) bool { return n > limit }},
	{"exclusiveMaximum", "less than", func(n, limit float64) bool { return n < limit }},
}

func (f *Field) encodeNumber(text string) (encoded []byte, problem string) {
	if text == "" {
		return nil, ""
	}
	n, err := strconv.ParseFloat(text, 64)
	switch {
	case f.integer && (err != nil || n != math.Trunc(n) || math.IsInf(n, 0)):
		return nil, "Enter a whole number."
	case err != nil || math.IsInf(n, 0) || math.IsNaN(n):
		return nil, "Enter a number."
	}
	for _, bound := range numberBounds {
		if limit, ok := f.limit(bound.keyword); ok && !bound.allows(n, limit) {
			return nil, fmt.Sprintf("Enter a number %s %s.", bound.words, strconv.FormatFloat(limit, 'f', -1, 64))
		}
	}
	// Keep the digits as typed, since a float64 would round large integers. Plugins may not read 1e3 as an integer.
	if jsontext.Value(text).IsValid() && !(f.integer && strings.ContainsAny(text, ".eE")) {
		return []byte(text), ""
	}
	return strconv.AppendFloat(nil, n, 'f', -1, 64), ""
}

func (f *Field) checkCount(n int, minKeyword, maxKeyword, unit string) (problem string) {
	if limit, ok := f.limit(minKeyword); ok && float64(n) < limit {
		return fmt.Sprintf("Too few %s: the minimum is %.0f.", unit, limit)
	}
	if limit, ok := f.limit(maxKeyword); ok && float64(n) > limit {
		return fmt.Sprintf("Too many %s: the maximum is %.0f.", unit, limit)
	}
	return ""
}
