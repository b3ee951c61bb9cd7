package builder

import (
	"strings"

	"ticketing/gateway/web"
	"ticketing/internal/conditions"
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
func (c *condition) Sentence() sentence {
	s := sentence{Subject: c.Field.Label, Param: c.Param, Verb: c.Op.Label}
	switch c.Op.Value {
	case conditions.Boolean:
		if s = (sentence{Subject: c.Field.Yes}); c.No {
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
		s.Entries, s.More = all[:min(len(all), shownEntries)], max(len(all)-shownEntries, 0)
		s.Except = splitEntries(c.Except)
	}
	return s
}

// An action is a [conditions.Action] as the builder presents it.
type action struct {
	Name         conditions.Action
	Label, About string
}

var actions = []action{
	{conditions.Hold, "Hold for review", "Hidden until a moderator approves it."},
	{conditions.Reject, "Reject", "Not published. The author can appeal."},
	{conditions.Review, "Publish and queue", "Visible at once, and reviewed afterward."},
	{conditions.Flag, "Label only", "Published, with a label on the decision."},
	{conditions.Allow, "Allow", "Exempt from other rules."},
}

// ageText describes an account's age, given in milliseconds, in whole minutes, hours or days.
func ageText(millis int64) string {
	switch minutes := int(millis / 60_000); {
	case minutes < 60:
		return web.Count(minutes, "minute", "minutes")
	case minutes < 48*60:
		return web.Count(minutes/60, "hour", "hours")
	default:
		return web.Count(minutes/(24*60), "day", "days")
	}
}
