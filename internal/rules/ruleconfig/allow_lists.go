package ruleconfig

import (
	"slices"

	"ticketing/internal/rules/conditions"
)

// AllowsByList reports whether a conditions configuration uses a named list for exceptions: a match then keeps a rule
// from applying, or exempts the content from other rules.
func AllowsByList(config []byte, list string) bool {
	c, err := conditions.Decode(config)
	return err == nil && slices.ContainsFunc(c.Rules, func(r conditions.Rule) bool {
		return allowsByList(&r.When, list, r.Action == conditions.Allow)
	})
}

func allowsByList(n *conditions.Node, list string, negated bool) bool {
	if n.Not != nil {
		return allowsByList(n.Not, list, !negated)
	}
	if !n.IsLeaf() {
		return slices.ContainsFunc(slices.Concat(n.All, n.Any), func(child conditions.Node) bool {
			return allowsByList(&child, list, negated)
		})
	}

	allows := (n.Op == conditions.OpInList && negated) || (n.Op == conditions.OpOutsideList && !negated)
	return allows && slices.Contains(n.Strings(), list)
}
