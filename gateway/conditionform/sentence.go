package conditionform

import (
	"strings"

	"ticketing/internal/rules/conditions"
)

// shownEntries is how many entries of a leaf its sentence shows.
const shownEntries = 6

// A sentence holds the parts of a leaf's description, which the template translates one by one.
type sentence struct {
	Subject, Param, Verb string
	Entries, Except      []string // as the moderator wrote them
	More                 int      // entries that are not shown
	Terms                []string // values to translate: choices, or a number with its unit
}

// Sentence describes a leaf.
func (c *Condition) Sentence() sentence {
	s := sentence{Subject: c.Field.Label, Param: c.Param, Verb: c.Op.Label}
	switch c.Op.Value {
	case conditions.Boolean:
		s = (sentence{Subject: c.Field.Yes})
		if c.No {
			s.Subject = c.Field.No
		}
	case conditions.Number:
		unit := c.Field.Unit
		if c.HasUnits() {
			unit = c.Unit
		}
		if c.Number == "1" {
			unit = strings.TrimSuffix(unit, "s")
		}
		s.Terms = []string{strings.TrimSpace(c.Number + " " + unit)}
	case conditions.Choice:
		s.Terms = c.Picked
	default:
		all := c.entries()
		s.Entries = all[:min(len(all), shownEntries)]
		s.More = max(len(all)-shownEntries, 0)
		s.Except = c.syntax().Split(c.Except)
	}
	return s
}
