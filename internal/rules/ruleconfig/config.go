// Package ruleconfig edits part of a rule's configuration and preserves the rest as written, including its order. The
// CLI and the web pages use it.
package ruleconfig

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"fmt"
	"slices"
	"strings"
)

// member is a name-value pair of a JSON object.
type member struct {
	name  string
	value jsontext.Value
}

// members returns an object's members in order. Empty input counts as an empty object.
func members(object jsontext.Value) ([]member, error) {
	var all []member
	if len(object) == 0 {
		return nil, nil
	}
	d := jsontext.NewDecoder(strings.NewReader(string(object)))
	if t, err := d.ReadToken(); err != nil || t.Kind() != '{' {
		return nil, fmt.Errorf("%s is not a JSON object", object)
	}
	for d.PeekKind() != '}' {
		name, err := d.ReadToken()
		if err != nil {
			return nil, err
		}
		m := member{name: name.String()}
		value, err := d.ReadValue()
		if err != nil {
			return nil, err
		}
		m.value = value.Clone()
		all = append(all, m)
	}
	return all, nil
}

// object encodes members as a JSON object, without reformatting their values.
func object(all []member) jsontext.Value {
	parts := make([]string, len(all))
	for i, m := range all {
		name, _ := marshal(m.name) // marshaling a string cannot fail
		parts[i] = string(name) + ":" + string(m.value)
	}
	return jsontext.Value("{" + strings.Join(parts, ",") + "}")
}

// Set sets the member at a dotted path. An empty value removes the member. It returns an error if the path leads
// through a value that is not an object.
func Set(config []byte, path string, value jsontext.Value) ([]byte, error) {
	name, rest, deeper := strings.Cut(path, ".")
	if name == "" {
		return nil, fmt.Errorf("%q is not a valid configuration path", path)
	}
	all, err := members(config)
	if err != nil {
		return nil, err
	}
	at := -1
	for i := range all {
		if all[i].name == name {
			at = i
		}
	}
	if at < 0 {
		at = len(all)
		all = append(all, member{name: name})
	}
	if deeper {
		if value, err = Set(all[at].value, rest, value); err != nil {
			return nil, err
		}
	}
	all[at].value = value
	if len(value) == 0 {
		all = slices.Delete(all, at, at+1)
	}
	return object(all), nil
}

// marshal encodes v as JSON without HTML escaping.
func marshal(v any) (jsontext.Value, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), err
}
