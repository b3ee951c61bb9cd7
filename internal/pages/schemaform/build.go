package schemaform

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Limits of a form. Larger values are ReadOnly, longer texts are truncated, and further fields are left out.
const (
	maxFormSize    = 400 << 10 // bytes of text, counting fieldSize for each field
	fieldSize      = 200
	maxDepth       = 8
	maxItems       = 100 // of a List
	maxOptions     = 300
	maxTitle       = 100 // characters
	maxDescription = 500 // characters
)

type builder struct {
	root      *node
	customize Customizer
	budget    int // what is left of maxFormSize
}

// location is where a field is in the form.
type location struct {
	name, title string
	path        []string
	ancestors   []*node // the "properties" of the enclosing objects
	required    bool
}

func (l location) child(element, name, title string) location {
	return location{
		name:      l.name + "." + name,
		title:     title,
		path:      append(slices.Clip(l.path), element),
		ancestors: slices.Clip(l.ancestors),
	}
}

// build makes the field for a value, which is nil if the configuration lacks it.
func (b *builder) build(subschema, value *node, at location) *Field {
	s := resolve(b.root, subschema)
	f := &Field{Name: at.name, present: value != nil, required: at.required}
	if value == nil {
		if value = s.get("default"); value != nil {
			b.budget -= len(value.raw)
		}
	}
	if value.typeName() != "null" {
		f.value = value
	}
	f.schema = s.narrow(b.root, f.value)
	f.Title = cmp.Or(truncate(f.schema.get("title").text(), maxTitle), at.title)
	f.Description = truncate(f.schema.get("description").text(), maxDescription)
	f.Kind = b.prepare(f, at)
	if b.customize != nil {
		b.customize(at.path, f)
	}
	b.budget -= fieldSize + len(f.Title) + len(f.Description) + len(f.Placeholder) + len(f.Min) + len(f.Max)
	for _, o := range f.Options {
		b.budget -= len(o.Value) + len(o.Label) + fieldSize/10
	}
	switch f.Kind {
	case Group:
		b.addProperties(f, at)
	case List:
		b.addItems(f, at)
	case ReadOnly, Hidden:
		f.Value = ""
	default:
		f.Initial = fingerprint(f.Value)
	}
	return f
}

// prepare chooses a field's kind, and sets the attributes of that kind.
func (b *builder) prepare(f *Field, at location) Kind {
	s := f.schema
	if readOnly := s.get("readOnly"); (readOnly != nil && readOnly.kind == 't') || len(at.path) > maxDepth {
		return ReadOnly
	}
	if f.Options = s.options(); f.Options != nil {
		return f.prepareSelect()
	}
	switch s.typeFor(f.value) {
	case "boolean":
		if f.value != nil && f.value.kind == 't' {
			f.Value = "1"
		}
		return Checkbox
	case "integer", "number":
		return f.prepareNumber()
	case "string":
		f.Value, f.Placeholder = f.value.text(), truncate(s.get("default").text(), maxTitle)
		return textKind(f.Value)
	case "array":
		return b.prepareArray(f)
	case "object":
		properties := s.get("properties")
		if properties != nil && (f.value != nil || !slices.Contains(at.ancestors, properties)) { // else endless
			return Group
		}
	}
	return ReadOnly
}

func (f *Field) prepareSelect() Kind {
	if f.value == nil || (!f.required && f.schema.get("default") == nil) {
		f.Options = slices.Insert(f.Options, 0, Option{Label: "Not set"})
	}
	if f.value != nil {
		f.Value = optionOf(f.value, nil).Value
	}
	// Browsers rewrite the line breaks in a formatted object or array.
	if !slices.ContainsFunc(f.Options, func(o Option) bool { return o.Value == f.Value }) || textKind(f.Value) != Text {
		return ReadOnly
	}
	return Select
}

func (f *Field) prepareNumber() Kind {
	s := f.schema
	f.Value, f.Placeholder = f.value.text(), s.get("default").text()
	f.Min, f.Max, f.integer = s.get("minimum").text(), s.get("maximum").text(), s.typeFor(f.value) == "integer"
	if _, err := strconv.ParseFloat(f.Value, 64); f.value != nil && err != nil {
		return ReadOnly // a browser would drop the value
	}
	return Number
}

// textKind returns the control that a browser submits a string from without changing it.
func textKind(s string) Kind {
	switch {
	case strings.ContainsAny(s, "\r\x00"):
		return ReadOnly
	case strings.Contains(s, "\n"):
		return Multiline
	}
	return Text
}

func (b *builder) prepareArray(f *Field) Kind {
	items := resolve(b.root, f.schema.get("items"))
	switch {
	case items[0].typeName() != "object" || f.schema.get("prefixItems") != nil:
		return ReadOnly
	case items.typeFor(nil) != "string" || items.options() != nil:
		if f.Len() > maxItems {
			return ReadOnly
		}
		return List
	}
	lines := make([]string, f.Len())
	for i, item := range f.value.list() {
		lines[i] = item.str
		if item.str == "" || item.str != strings.TrimSpace(item.str) || textKind(item.str) != Text {
			return ReadOnly // editing another line would change this one
		}
	}
	f.Value = strings.Join(lines, "\n")
	return Lines
}

func (b *builder) addProperties(f *Field, at location) {
	at.ancestors = append(slices.Clip(at.ancestors), f.schema.get("properties"))
	required := make(map[string]bool)
	seen := make(map[string]bool)
	for _, layer := range f.schema {
		for _, name := range layer.get("required").list() {
			required[name.str] = true
			b.budget -= len(name.raw)
		}
	}
	for _, layer := range f.schema {
		properties := layer.get("properties")
		for _, key := range properties.names() {
			b.budget -= len(key)
			if b.budget < 0 {
				return
			} else if seen[key] {
				continue
			}
			seen[key] = true
			place := at.child(key, controlName(key), Humanize(truncate(key, maxTitle)))
			place.required = required[key]
			child := b.build(properties.get(key), f.value.get(key), place)
			child.key = key
			f.Fields = append(f.Fields, child)
		}
	}
}

// addItems names each item after its contents rather than its index, so that a stale edit never lands on another item.
func (b *builder) addItems(f *Field, at location) {
	subschema := f.schema.get("items")
	copies := make(map[string]int)
	for i, value := range f.value.list() {
		if b.budget < 0 {
			return
		}
		name := fingerprint(string(value.raw))
		copies[name]++
		if copies[name] > 1 {
			name += "-" + strconv.Itoa(copies[name])
		}
		item := b.build(subschema, value, at.child(strconv.Itoa(i), name, "Entry "+strconv.Itoa(i+1)))
		item.Remove = &Field{Kind: Checkbox, Name: "remove." + item.Name, Initial: fingerprint("")}
		f.Fields = append(f.Fields, item)
	}
	if limit, bounded := f.limit("maxItems"); b.budget < 0 || (bounded && float64(f.Len()) >= limit) {
		return
	}
	if blank := b.build(subschema, nil, at.child(NewItem, "new", "New entry")); blank.Kind != ReadOnly {
		f.Fields = append(f.Fields, blank)
	}
}

// limit returns a numeric keyword of the field's schema.
func (f *Field) limit(keyword string) (limit float64, ok bool) {
	limit, err := strconv.ParseFloat(f.schema.get(keyword).text(), 64)
	return limit, err == nil
}

var plainKey = regexp.MustCompile(`^[A-Za-z_][\w-]{0,39}$`)

// controlName makes a property name safe for the name and ID of a control.
func controlName(key string) string {
	if plainKey.MatchString(key) {
		return key
	}
	return "-" + fingerprint(key)
}

func fingerprint(s string) string {
	h := fnv.New64a()
	h.Write([]byte(s))
	return fmt.Sprintf("%016x", h.Sum64())
}

// Humanize turns an identifier such as max_links, max-links or maxLinks into the title "Max links".
func Humanize(name string) string {
	var out []rune
	runes := []rune(name)
	for i, r := range runes {
		switch {
		case r == '_' || r == '-':
			out = append(out, ' ')
		case i == 0:
			out = append(out, unicode.ToUpper(r))
		case unicode.IsUpper(r) && unicode.IsLower(runes[i-1]):
			if i+1 < len(runes) && unicode.IsLower(runes[i+1]) { // not an acronym
				r = unicode.ToLower(r)
			}
			out = append(out, ' ', r)
		default:
			out = append(out, r)
		}
	}
	return cmp.Or(strings.TrimSpace(string(out)), strconv.Quote(name))
}

func truncate(s string, characters int) string {
	for i := range s {
		characters--
		if characters < 0 {
			return s[:i] + "…"
		}
	}
	return s
}
