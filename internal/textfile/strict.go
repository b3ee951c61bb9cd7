package textfile

import (
	"bytes"
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// A PathError is a mistake at one place in a JSON value.
type PathError struct {
	Path    string // such as tests[0].name; empty for the whole value
	Message string // names the path
}

func (e *PathError) Error() string { return e.Message }

// PlaceOf is [Pointer] for a path like that of a [PathError]. If the value is missing, it returns the position of the
// closest value that would contain it.
func PlaceOf(text []byte, path string) string {
	names := strings.FieldsFunc(path, func(r rune) bool { return strings.ContainsRune(".[]", r) })
	for n := len(names); n > 0; n-- {
		if place := Pointer(text, names[:n]...); place != "" {
			return place
		}
	}
	return Place(text, 0)
}

// Strict decodes one JSON value, and refuses unknown members. A value that does not fit v is a [*PathError].
func Strict(text []byte, v any) error {
	if !json.Valid(text) {
		return JSON(text, new(json.RawMessage))
	}
	if err := decodeStrictly(text, v); err != nil {
		return narrow(text, reflect.TypeOf(v), "", err)
	}
	return nil
}

func decodeStrictly(text []byte, v any) error {
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	return d.Decode(v)
}

// maxErrorPath bounds the depth, and so the work, of the search for a mistake. It is in bytes.
const maxErrorPath = 100

// narrow finds the innermost part of a value that caused err, the error of decoding the value into a t. Package json
// reports no position for an unknown member, or for the error of a type that decodes itself.
func narrow(text []byte, t reflect.Type, path string, err error) *PathError {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	isText := reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]())

	var inner *PathError
	switch {
	case isText, len(path) > maxErrorPath:
	case t.Kind() == reflect.Slice:
		inner = narrowList(text, t, path)
	case t.Kind() == reflect.Struct, t.Kind() == reflect.Map:
		inner = narrowObject(text, t, path)
	}
	if inner != nil {
		return inner
	}

	if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		mismatch.Field = path
		if isText {
			mismatch.Type = reflect.TypeFor[string]()
		}
		return &PathError{path, Mismatch(mismatch)}
	}
	return &PathError{path, cmp.Or(path, "the value") + ": " + strings.TrimSuffix(err.Error(), ".")}
}

func checkPart(text []byte, t reflect.Type, path string) *PathError {
	if err := decodeStrictly(text, reflect.New(t).Interface()); err != nil {
		return narrow(text, t, path, err)
	}
	return nil
}

func narrowList(text []byte, t reflect.Type, path string) *PathError {
	var elements []json.RawMessage
	_ = json.Unmarshal(text, &elements) // any other value has no elements

	for i, element := range elements {
		if e := checkPart(element, t.Elem(), fmt.Sprintf("%s[%d]", path, i)); e != nil {
			return e
		}
	}
	return nil
}

func narrowObject(text []byte, t reflect.Type, path string) *PathError {
	var members map[string]json.RawMessage
	_ = json.Unmarshal(text, &members) // any other value has no members

	for _, name := range slices.Sorted(maps.Keys(members)) {
		quoted := fmt.Sprintf("%.40q", name)
		at := strings.TrimPrefix(path+"."+quoted[1:len(quoted)-1], ".")
		member, names := memberType(t, name)
		if member == nil {
			return &PathError{at, fmt.Sprintf("unknown field %s; %s may have %s", quoted, cmp.Or(path, "it"),
				strings.Join(names, ", "))}
		}
		if e := checkPart(members[name], member, at); e != nil {
			return e
		}
	}
	return nil
}

// memberType returns the type of a member of a map or a struct. If there is no such member, it returns the valid names.
func memberType(t reflect.Type, member string) (_ reflect.Type, names []string) {
	if t.Kind() == reflect.Map {
		return t.Elem(), nil
	}

	for _, f := range reflect.VisibleFields(t) {
		switch name, _, _ := strings.Cut(f.Tag.Get("json"), ","); {
		case name == "" || name == "-":
		case strings.EqualFold(name, member): // package json also ignores case
			return f.Type, nil
		default:
			names = append(names, name)
		}
	}
	return nil, names
}
