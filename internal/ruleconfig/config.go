// Package ruleconfig edits part of a rule's configuration and preserves the rest as written, including its order. The
// CLI and the web pages use it.
package ruleconfig

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"
)

// member is a name of an object with its value.
type member struct {
	name  string
	value jsontext.Value
}

// members reads an object in its order; nothing is the empty one.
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

// object writes members as they stand.
func object(all []member) jsontext.Value {
	parts := make([]string, len(all))
	for i, m := range all {
		name, _ := marshal(m.name) // no string fails
		parts[i] = string(name) + ":" + string(m.value)
	}
	return jsontext.Value("{" + strings.Join(parts, ",") + "}")
}

// Set gives the member at a path of names with points between them a value. What is on its way there
// and no object is an error. An empty value removes the member.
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
		at, all = len(all), append(all, member{name: name})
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

// marshal writes JSON as people read it: without escapes for HTML.
func marshal(v any) (jsontext.Value, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), err
}
