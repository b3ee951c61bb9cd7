package openapi

import (
	"slices"

	"go.yaml.in/yaml/v3"
)

// unalias returns the node that an alias stands for, or else the node itself.
func unalias(n *yaml.Node) *yaml.Node {
	if n != nil && n.Kind == yaml.AliasNode {
		return n.Alias
	}
	return n
}

// member returns the value of a key in a mapping. It returns nil if the key is missing or the mapping is nil.
func member(n *yaml.Node, key string) *yaml.Node {
	n = unalias(n)
	for i := 0; n != nil && i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			return n.Content[i+1]
		}
	}
	return nil
}

// children returns a copy of a sequence's items, or of a mapping's keys and values in alternation. The node may be nil.
func children(n *yaml.Node) []*yaml.Node {
	if n == nil {
		return nil
	}
	return slices.Clone(unalias(n).Content)
}

// text returns the value of a scalar, or "" for nil.
func text(n *yaml.Node) string {
	if n == nil {
		return ""
	}
	return unalias(n).Value
}

func scalar(value string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: value}
}

// set replaces or appends a member of a mapping.
func set(n *yaml.Node, key string, value *yaml.Node) {
	for i := 0; i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			n.Content[i+1] = value
			return
		}
	}
	n.Content = append(n.Content, scalar(key), value)
}
