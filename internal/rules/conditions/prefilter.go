package conditions

import (
	"slices"

	"ticketing/internal/text/lists"
	"ticketing/internal/text/words"
)

// Beyond these sizes, a prefilter costs more than the plugin's own search.
const (
	maxPrefilterClauses = 4
	maxPrefilterNeedles = 32
)

// Prefilter returns what the title or the text must contain for a valid condition to be true.
func (n *Node) Prefilter() (p words.Prefilter) {
	var clause []words.Needle
	switch {
	case n.Not != nil:
	case n.All != nil:
		for i := range n.All {
			p = append(p, n.All[i].Prefilter()...)
		}
		return p[:min(len(p), maxPrefilterClauses)]
	case n.Any != nil:
		for i := range n.Any {
			child := n.Any[i].Prefilter()
			if len(child) == 0 {
				return nil
			}
			clause = append(clause, child[0]...)
		}
	default:
		clause = n.needles()
	}
	if len(clause) == 0 || len(clause) > maxPrefilterNeedles {
		return nil
	}
	return words.Prefilter{clause}
}

// needles returns the needles of a leaf that looks for its own entries in the title or the text, and otherwise nil.
func (n *Node) needles() (all []words.Needle) {
	if !slices.Contains([]string{FieldContent, FieldText, FieldTitle, FieldLinkDomain, FieldLinkURL}, n.Field) {
		return nil
	}
	for _, entry := range n.Strings() {
		switch n.Op {
		case OpContainsWord, OpContains, OpStartsWith, OpEndsWith, OpEquals:
			all = append(all, words.NeedleOf(entry))
		case OpInDomains:
			for _, spelled := range lists.Spellings(entry) {
				all = append(all, words.NeedleOf(spelled))
			}
		}
	}
	return all
}
