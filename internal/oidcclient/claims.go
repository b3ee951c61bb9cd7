package oidcclient

import (
	"strconv"
	"strings"
)

// Claims are the members of an ID token or a userinfo response, as encoding/json decodes them.
type Claims map[string]any

// lookup finds a claim by its name, or else by a path with dots. Names that are URLs contain dots themselves.
func (c Claims) lookup(name string) any {
	if value, ok := c[name]; ok {
		return value
	}
	first, rest, nested := strings.Cut(name, ".")
	if inner, ok := c[first].(map[string]any); ok && nested {
		return Claims(inner).lookup(rest)
	}
	return nil
}

func (c Claims) text(name string) string {
	s, _ := c[name].(string)
	return s
}

// list reads an array of strings or numbers, or a single one. found is false if the claim has no such value.
func (c Claims) list(name string) (values []string, found bool) {
	value := c.lookup(name)
	items, found := value.([]any)
	if !found {
		items = []any{value}
	}
	for _, item := range items {
		switch item := item.(type) {
		case string:
			values = append(values, item)
		case float64:
			values = append(values, strconv.FormatFloat(item, 'f', -1, 64))
		}
	}
	return values, found || len(values) > 0
}

// flag reads a boolean, which some providers send as a string or a number.
func (c Claims) flag(name string) (value, found bool) {
	switch v := c[name].(type) {
	case nil:
		return false, false
	case bool:
		return v, true
	case string:
		return strings.EqualFold(v, "true") || v == "1", true
	case float64:
		return v == 1, true
	}
	return false, true
}
