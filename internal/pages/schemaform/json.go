package schemaform

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"io"
)

// A node is a JSON value that remembers its source text and the order of its members. The accessors accept a nil node,
// which stands for a missing value.
type node struct {
	kind    jsontext.Kind
	raw     []byte
	str     string // the decoded string
	keys    []string
	members map[string]*node
	items   []*node
}

// parse reads one JSON value. The nodes refer to text, which the caller must not change.
func parse(text []byte) (*node, error) {
	d := jsontext.NewDecoder(bytes.NewBuffer(text))
	n, err := parseNode(d, text)
	if err != nil {
		return nil, err
	}
	if _, err := d.ReadToken(); err != io.EOF {
		return nil, errors.New("unexpected text after the JSON value")
	}
	return n, nil
}

func parseNode(d *jsontext.Decoder, text []byte) (*node, error) {
	start := d.InputOffset()
	token, err := d.ReadToken()
	if err != nil {
		return nil, err
	}
	n := &node{kind: token.Kind()}
	switch n.kind {
	case '"':
		n.str = token.String()
	case '{', '[':
		if err := n.parseChildren(d, text); err != nil {
			return nil, err
		}
	}
	n.raw = bytes.TrimLeft(text[start:d.InputOffset()], " \t\r\n,:")
	return n, nil
}

// parseChildren reads the members or items of a node, and its closing bracket.
func (n *node) parseChildren(d *jsontext.Decoder, text []byte) error {
	for d.PeekKind() != '}' && d.PeekKind() != ']' {
		child, err := parseNode(d, text)
		if err != nil {
			return err
		}
		if n.kind == '[' {
			n.items = append(n.items, child)
			continue
		}
		if n.members == nil {
			n.members = make(map[string]*node)
		}
		n.keys = append(n.keys, child.str)
		if n.members[child.str], err = parseNode(d, text); err != nil {
			return err
		}
	}
	_, err := d.ReadToken()
	return err
}

func (n *node) get(key string) *node {
	if n == nil {
		return nil
	}
	return n.members[key]
}

func (n *node) names() []string {
	if n == nil {
		return nil
	}
	return n.keys
}

func (n *node) list() []*node {
	if n == nil {
		return nil
	}
	return n.items
}

// text returns a string's contents, a number's digits, or "" for any other value.
func (n *node) text() string {
	switch {
	case n == nil:
		return ""
	case n.kind == '0':
		return string(n.raw)
	}
	return n.str
}

// typeName returns the value's JSON Schema type, or "" for a missing value. Integers count as numbers.
func (n *node) typeName() string {
	if n == nil {
		return ""
	}
	switch n.kind {
	case '{':
		return "object"
	case '[':
		return "array"
	case '"':
		return "string"
	case '0':
		return "number"
	case 'n':
		return "null"
	}
	return "boolean"
}

// quote encodes a JSON string. Invalid UTF-8 becomes U+FFFD.
func quote(s string) []byte {
	quoted, _ := jsontext.AppendQuote(nil, s)
	return quoted
}

// enclose joins encoded members or items.
func enclose(left byte, parts [][]byte, right byte) []byte {
	return append(append([]byte{left}, bytes.Join(parts, []byte{','})...), right)
}
