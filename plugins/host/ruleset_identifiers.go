package host

import (
	"slices"
	"strings"

	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/words"
)

// identifierSearch compiles a leaf about the author's handle or ID. These are not folded like words, because two
// authors can have identifiers that differ only in what folding removes.
func (c *ruleCompiler) identifierSearch(path string, n *conditions.Node, s search) (search, error) {
	entries, err := c.entriesOf(path, n)
	for _, entry := range entries {
		s.entries = append(s.entries, conditions.IdentifierOf(n.Field, words.WithoutWidthMarks(entry)))
	}
	slices.Sort(s.entries)
	s.kind = searchIdentifier
	s.op = n.Op
	s.field = n.Field
	return s, err
}

// matchIdentifier reports whether an author's handle or ID matches one of the search's entries under its operator. It
// charges fuel for the comparison.
func (c *call) matchIdentifier(s *search, value string) bool {
	value = conditions.IdentifierOf(s.field, value)
	has := strings.Contains
	switch s.op {
	case conditions.OpEquals, conditions.OpInList:
		c.charge(costNorm * len(value))
		_, found := slices.BinarySearch(s.entries, value)
		return found
	case conditions.OpStartsWith:
		has = strings.HasPrefix
	case conditions.OpEndsWith:
		has = strings.HasSuffix
	}
	c.charge(len(s.entries) * len(value))
	return slices.ContainsFunc(s.entries, func(entry string) bool { return has(value, entry) })
}
