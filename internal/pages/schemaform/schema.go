package schemaform

import (
	"net/url"
	"slices"
	"strings"
)

// Limits on how much of a schema applies to one field. They bound the work for schemas with cyclic references.
const (
	maxLayers    = 16
	maxBranches  = 16
	maxRefLength = 256
)

// A schema is a subschema followed by those it includes through $ref and allOf. An earlier layer overrides later ones.
type schema []*node

// get returns the value of a keyword, or nil.
func (s schema) get(keyword string) *node {
	for _, layer := range s {
		if n := layer.get(keyword); n != nil {
			return n
		}
	}
	return nil
}

// resolve follows the references of a subschema within the root schema.
func resolve(root, n *node) schema {
	s := schema{n}
	for i := 0; i < len(s) && len(s) < maxLayers; i++ {
		if target := lookUp(root, s[i].get("$ref").text()); target != nil {
			s = append(s, target)
		}
		all := s[i].get("allOf").list()
		s = append(s, all[:min(len(all), maxLayers-len(s))]...)
	}
	return s
}

var pointerEscapes = strings.NewReplacer("~1", "/", "~0", "~")

// lookUp returns the target of a reference such as "#/$defs/action", or nil for any other kind of reference.
func lookUp(root *node, ref string) *node {
	if len(ref) > maxRefLength {
		return nil
	}
	ref, err := url.PathUnescape(ref)
	segments := strings.Split(ref, "/")
	if err != nil || segments[0] != "#" {
		return nil
	}
	for _, segment := range segments[1:] {
		root = root.get(pointerEscapes.Replace(segment))
	}
	return root
}

func (s schema) branches() []*node {
	if all := s.get("oneOf").list(); len(all) > 0 {
		return all
	}
	return s.get("anyOf").list()
}

// typeFor returns the type that the schema allows for a value, or for a missing value its first type other than null.
// It returns "" if there is none.
func (s schema) typeFor(value *node) string {
	declared := s.get("type")
	types := []string{declared.text()}
	for _, n := range declared.list()[:min(len(declared.list()), maxBranches)] {
		types = append(types, n.text())
	}
	if declared == nil && s.get("properties") != nil {
		types = append(types, "object")
	}
	if enum := s.get("enum").list(); declared == nil && len(enum) > 0 {
		types = append(types, enum[0].typeName())
	}
	for _, t := range types {
		if t != "" && t != "null" && (value == nil || t == value.typeName() || (t == "integer" && value.kind == '0')) {
			return t
		}
	}
	return ""
}

// narrow adds the oneOf or anyOf branch that a value belongs to, if its type identifies one. For a missing value, it
// prefers an object.
func (s schema) narrow(root, value *node) schema {
	if s.typeFor(value) != "" || len(s.branches()) > maxBranches {
		return s
	}
	var fitting []schema
	for _, n := range s.branches() {
		if branch := resolve(root, n); branch.typeFor(value) != "" {
			fitting = append(fitting, branch)
		}
	}
	if value == nil && len(fitting) > 1 {
		fitting = slices.DeleteFunc(fitting, func(b schema) bool { return b.typeFor(nil) != "object" })
	}
	if len(fitting) != 1 {
		return s
	}
	return slices.Concat(s, fitting[0])
}

// options returns the values of an enum, or of a oneOf whose branches are all constants.
func (s schema) options() (options []Option) {
	values := s.get("enum").list()
	branches := s.branches()
	if len(values) > maxOptions || len(branches) > maxOptions {
		return nil
	}
	for _, value := range values {
		options = append(options, optionOf(value, nil))
	}
	if len(options) > 0 {
		return options
	}
	for _, branch := range branches {
		if branch.get("const") == nil {
			return nil
		}
		options = append(options, optionOf(branch.get("const"), branch.get("title")))
	}
	return options
}

func optionOf(value, title *node) Option {
	o := Option{Value: string(value.raw), Label: title.text()}
	if value.kind == '"' {
		o.Value = string(quote(value.str))
	}
	for _, label := range []string{o.Label, value.text(), o.Value} {
		if label != "" {
			o.Label = truncate(label, maxTitle)
			break
		}
	}
	return o
}
