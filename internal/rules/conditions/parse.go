package conditions

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/nearest"
)

// An Error says where a configuration is invalid, and why.
type Error struct {
	Path    string // such as rules[0].when.all[1].field; empty for the whole configuration
	Problem string // starts in lowercase, and has no final period
}

func (e *Error) Error() string {
	if e.Path == "" {
		return e.Problem
	}
	return e.Path + ": " + e.Problem
}

// AsInvalid turns an [*Error] into an error for users that wraps it. It returns any other error unchanged.
func AsInvalid(err error) error {
	if e := new(Error); errors.As(err, &e) {
		msg := e.Error()
		if !strings.HasSuffix(msg, "?") {
			msg += "."
		}
		return &domain.Error{Kind: domain.Invalid, Msg: msg, Err: e}
	}
	return err
}

func errorAt(path, format string, args ...any) error {
	return &Error{strings.TrimPrefix(path, "."), fmt.Sprintf(format, args...)}
}

// Parse decodes and validates a configuration. Errors are of type [*Error].
func Parse(config []byte) (*Config, error) {
	c, err := Decode(config)
	if err == nil {
		err = c.Validate()
	}
	if err != nil {
		return nil, err
	}
	return c, nil
}

// Decode reads a configuration and checks only its property names and JSON types. Errors are of type [*Error].
func Decode(config []byte) (*Config, error) {
	c := &Config{}
	if len(bytes.TrimSpace(config)) == 0 {
		return c, nil
	}
	if len(config) > domain.MaxRuleConfig {
		return nil, errorAt("", "the configuration has more than %d bytes", domain.MaxRuleConfig)
	}
	var doc any
	if err := json.Unmarshal(config, &doc); err != nil {
		return nil, errorAt("", "the configuration is not valid JSON: %v", err)
	}
	if _, ok := doc.(map[string]any); !ok {
		return nil, errorAt("", "the configuration is not a JSON object")
	}
	doc, err := conform("", doc, reflect.TypeFor[Config]())
	if err != nil {
		return nil, err
	}
	normalized, err := marshal(doc)
	if err == nil {
		err = json.Unmarshal(normalized, c)
	}
	if err != nil {
		return nil, errorAt("", "%v", err)
	}
	return c, nil
}

// maxNesting bounds the properties in a path. It leaves room for a tree that is too deep to get its own error.
const maxNesting = 4 * MaxDepth

// conform checks a decoded JSON value against the type that will hold it, so that errors have a path. It returns the
// value with single strings wrapped where lists of strings are expected.
func conform(path string, value any, t reflect.Type) (any, error) {
	text, isText := value.(string)
	switch {
	case value == nil, t == reflect.TypeFor[json.RawMessage](), t.Kind() == reflect.Interface:
		return value, nil
	case t == reflect.TypeFor[time.Time]():
		return value, expect(path, new(time.Time).UnmarshalText([]byte(text)) == nil,
			`a time such as "2027-01-31T18:00:00Z"`)
	case t == reflect.TypeFor[domain.Digest]():
		return value, expect(path, new(domain.Digest).UnmarshalText([]byte(text)) == nil, "the digest of a stored list")
	case t == reflect.TypeFor[domain.ID]():
		return value, expect(path, isText && new(domain.ID).UnmarshalText([]byte(text)) == nil, "an ID")
	case t == reflect.TypeFor[domain.PDQ](), t == reflect.TypeFor[domain.RuleImageDigest]():
		return value, expect(path, new(domain.PDQ).UnmarshalText([]byte(text)) == nil, "64 hexadecimal digits")
	case t == reflect.TypeFor[domain.TestAuthor]() && isText:
		return value, nil
	case t == reflect.TypeFor[[]string]() && isText:
		return []any{text}, nil
	case t == reflect.TypeFor[domain.Tags]() && isText:
		return []any{text}, nil
	case t == reflect.TypeFor[domain.Tags]():
		return value, conformList(path, value, reflect.TypeFor[string]())
	}
	number, isNumber := value.(float64)
	whole := isNumber && number == math.Trunc(number) && math.Abs(number) <= math.MaxInt32
	switch t.Kind() {
	case reflect.Pointer:
		return conform(path, value, t.Elem())
	case reflect.Struct, reflect.Map:
		return value, conformObject(path, value, t)
	case reflect.Slice:
		return value, conformList(path, value, t.Elem())
	case reflect.String:
		return value, expect(path, isText, "a string")
	case reflect.Bool:
		_, ok := value.(bool)
		return value, expect(path, ok, "true or false")
	case reflect.Int:
		return value, expect(path, whole, "a whole number")
	case reflect.Uint32:
		if strings.HasSuffix(path, ".namespace") { // a hash, which has all 32 bits
			whole = isNumber && number == float64(uint32(number))
		}
		return value, expect(path, whole && !math.Signbit(number), "a whole number that is not negative")
	}
	return value, expect(path, isNumber, "a number")
}

func expect(path string, ok bool, what string) error {
	if ok {
		return nil
	}
	return errorAt(path, "must be %s", what)
}

func conformList(path string, value any, element reflect.Type) (err error) {
	list, ok := value.([]any)
	if !ok {
		return errorAt(path, "must be a list")
	}
	for i := 0; i < len(list) && err == nil; i++ {
		list[i], err = conform(index(path, i), list[i], element)
	}
	return err
}

func conformObject(path string, value any, t reflect.Type) (err error) {
	object, ok := value.(map[string]any)
	if !ok {
		return errorAt(path, "must be an object")
	}
	if t == reflect.TypeFor[Node]() && strings.Count(path, ".") > maxNesting {
		return tooDeep(path)
	}
	if t == reflect.TypeFor[domain.TestItem]() && strings.Count(path, ".earlier[") > 1 {
		return errorAt(path, "earlier items cannot be nested")
	}
	names := propertiesOf(t)
	for _, name := range slices.Sorted(maps.Keys(object)) {
		var member reflect.Type
		at := fmt.Sprintf("%s.%.64s", path, name)
		if i := slices.Index(names, name); i >= 0 {
			member = t.Field(i).Type
		} else if t.Kind() == reflect.Map {
			member = t.Elem()
		} else {
			return unknown(path, "property", name, names)
		}
		if object[name], err = conform(at, object[name], member); err != nil {
			return err
		}
	}
	return nil
}

// propertiesOf returns the JSON names of a struct's fields, in order, up to the first field that JSON omits.
func propertiesOf(t reflect.Type) (names []string) {
	if t.Kind() != reflect.Struct {
		return nil
	}
	for i := range t.NumField() {
		name, _, _ := strings.Cut(t.Field(i).Tag.Get("json"), ",")
		if name == "-" {
			break
		}
		names = append(names, name)
	}
	return names
}

// unknown reports a name that does not exist, with a suggestion or else the valid names.
func unknown(path, what, name string, valid []string) error {
	if near := suggest(name, valid); near != "" {
		return errorAt(path, "unknown %s %.64q; did you mean %q?", what, name, near)
	}
	return errorAt(path, "unknown %s %.64q; use %s", what, name, alternatives(valid))
}

// suggest returns the valid name that is spelled most like name, or the first that contains it; "" if there is none.
func suggest(name string, valid []string) string {
	simplify := strings.NewReplacer("_", "", "-", "", " ", "")
	simple := make([]string, len(valid))
	for i, v := range valid {
		simple[i] = simplify.Replace(strings.ToLower(v))
	}
	name = simplify.Replace(strings.ToLower(name))
	letters := slices.Sorted(slices.Values([]byte(name)))
	i := slices.IndexFunc(simple, func(v string) bool { // the same name, or one with swapped letters
		return slices.Equal(slices.Sorted(slices.Values([]byte(v))), letters)
	})
	if i < 0 && len(name) >= 3 {
		i = slices.IndexFunc(simple, func(v string) bool { return strings.Contains(v, name) })
	}
	if i < 0 && name != "" {
		i = slices.Index(simple, nearest.Name(name, simple))
	}
	if i < 0 {
		return ""
	}
	return valid[i]
}
