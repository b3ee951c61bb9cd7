// Package schemaform generates the model of an HTML form from a JSON Schema and a configuration, and applies the
// submitted form to that configuration.
//
// Only edited fields are written. Every control is rendered together with a hidden fingerprint of its initial value,
// and a field counts as edited if the submitted value differs from that. So values that the form cannot show are
// preserved, an untouched form changes nothing, and the edits of a stale form can be shown on top of a newer
// configuration.
//
// The package checks types, ranges, lengths and required fields, to report them all at once. It is not a validator: the
// caller validates the result, and passes an error to [Form.Reject]. Schemas are untrusted. The size of a form is
// bounded, and the caller must escape its texts.
package schemaform

import (
	"errors"
	"iter"
)

// Kind is how a field is rendered.
type Kind string

// The kinds of fields.
const (
	Checkbox  Kind = "checkbox"
	Select    Kind = "select"
	Number    Kind = "number"
	Text      Kind = "text"
	Multiline Kind = "multiline" // a string with line breaks
	Lines     Kind = "lines"     // an array of strings, one per line
	Group     Kind = "group"     // an object; Fields are its properties
	List      Kind = "list"      // an array; Fields are its items, and last a blank one if there is room
	ReadOnly  Kind = "readonly"  // a value that the form cannot edit
	Hidden    Kind = "hidden"    // not rendered; only a Customizer sets this kind
)

// NewItem is the last path element of a List's blank item.
const NewItem = "-"

// A Field is a control, or a container of other fields.
type Field struct {
	Kind        Kind
	Name        string // of the control; contains only ASCII letters, digits and "._-"
	Title       string
	Description string
	Value       string // the control's value; "1" for a checked box
	Placeholder string // the schema's default
	Initial     string // the value of the hidden input that is named InitialPrefix + Name
	Min, Max    string // of a Number; empty if unbounded
	Options     []Option
	Fields      []*Field
	Remove      *Field // the checkbox that removes an item of a List; nil for the blank item and other fields
	Error       string
	URL         string // a page that edits a ReadOnly value; only a Customizer sets it

	key      string // in the parent object
	schema   schema
	value    *node // from the configuration, or else the default; nil if there is neither
	present  bool  // the configuration has the value
	required bool
	integer  bool
	edited   bool
	path     string // in the result of Form.Config, as "/a/0/b"
}

// InitialPrefix starts the names of the hidden inputs that hold [Field.Initial].
const InitialPrefix = "initial."

// An Option is a choice of a Select. Its value is JSON, or empty for "not set".
type Option struct{ Value, Label string }

// A Customizer may change a field's texts, or make it ReadOnly or Hidden, before its children are built. The path
// consists of property names, array indexes and [NewItem].
type Customizer func(path []string, f *Field)

// A Form edits one configuration.
type Form struct {
	Root      *Field
	Truncated bool // the form reached its size limit, and leaves out the remaining fields
}

// New builds the form for a configuration, which is a JSON object. customize may be nil. New fails if the schema does
// not describe the properties of an object.
func New(schemaJSON, config []byte, customize Customizer) (*Form, error) {
	root, err := parse(schemaJSON)
	if err != nil {
		return nil, err
	}
	value, err := parse(config)
	if err != nil {
		return nil, err
	}
	b := builder{root: root, customize: customize, budget: maxFormSize}
	field := b.build(root, value, location{name: "config"})
	if field.Kind != Group || value.kind != '{' {
		return nil, errors.New("schemaform: the schema does not describe an object with properties")
	}
	return &Form{Root: field, Truncated: b.budget < 0}, nil
}

// All yields a field and its descendants in document order.
func (f *Field) All() iter.Seq[*Field] {
	return func(yield func(*Field) bool) { f.walk(yield) }
}

func (f *Field) walk(yield func(*Field) bool) bool {
	if !yield(f) {
		return false
	}
	for _, child := range f.Fields {
		if !child.walk(yield) {
			return false
		}
	}
	return f.Remove == nil || yield(f.Remove)
}

// Expanded reports whether a field contains an edit or an error, and so should not be rendered collapsed.
func (f *Field) Expanded() bool {
	for each := range f.All() {
		if each.edited || each.Error != "" {
			return true
		}
	}
	return false
}

// Display returns the value as the user reads it: for a Select, the label of the selected option.
func (f *Field) Display() string {
	for _, o := range f.Options {
		if o.Value == f.Value && o.Value != "" {
			return o.Label
		}
	}
	return f.Value
}

// Len returns the number of items of an array in the configuration.
func (f *Field) Len() int { return len(f.value.list()) }

func (f *Field) isControl() bool { return f.Initial != "" }
