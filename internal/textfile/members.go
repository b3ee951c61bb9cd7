package textfile

import (
	"bytes"
	"encoding/json/jsontext"
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// Members returns the JSON names of a struct's tagged fields.
func Members[T any]() (names []string) {
	for _, f := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" && name != "-" {
			names = append(names, name)
		}
	}
	return names
}

// Unknown reports the first member of a JSON object that is not among names, and lists those. It ignores other faults.
func Unknown(object []byte, where string, names []string) error {
	d := jsontext.NewDecoder(bytes.NewBuffer(object), jsontext.AllowDuplicateNames(true),
		jsontext.AllowInvalidUTF8(true))
	if start, err := d.ReadToken(); err != nil || start.Kind() != '{' {
		return nil
	}
	for {
		token, err := d.ReadToken()
		if err != nil || token.Kind() != '"' {
			return nil
		}
		name := token.String()
		if d.SkipValue() != nil {
			return nil
		}
		// encoding/json also ignores case
		if !slices.ContainsFunc(names, func(n string) bool { return strings.EqualFold(n, name) }) {
			return fmt.Errorf("unknown field %.40q; %s may have %s", name, where, strings.Join(names, ", "))
		}
	}
}
