package conditionform

import (
	"cmp"
	"strings"

	"ticketing/domain"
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
		all := c.shownValues()
		s.Entries = all[:min(len(all), shownEntries)]
		s.More = max(len(all)-shownEntries, 0)
		s.Except = c.syntax().Split(c.Except)
	}
	return s
}

// WithCategories makes the sentences of the condition and its parts show the names of categories, and returns it.
func (c *Condition) WithCategories(all domain.Categories) *Condition {
	c.Walk(func(part *Condition) { part.categories = all })
	return c
}

// shownValues returns a leaf's entries, with the name of each known category in place of its slug.
func (c *Condition) shownValues() []string {
	if c.Op.Value != conditions.Categories {
		return c.entries()
	}

	var names []string
	for _, slug := range c.Picked {
		names = append(names, categoryName(c.categories, slug))
	}
	return names
}

// categoryName returns the slug itself for a category that is not listed.
func categoryName(all domain.Categories, slug string) string {
	category, _ := all.Find(slug)
	return cmp.Or(category.Name, slug)
}
