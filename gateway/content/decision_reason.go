package content

import (
	"path"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// judgedBy says who held or rejected an item, for its author.
type judgedBy struct {
	Person        bool
	Rule, Version string // empty: no rule could decide
	Failed        bool   // the rule could not judge it
	Waits         bool   // no rule is against it: a person has taken an earlier text down, as its reason says
}

// Title is the rule's name for people.
func (j *judgedBy) Title() string { return web.RuleTitle(j.Rule) }

// Built reports whether the rule is from the rule builder. Only staff see the names of those rules.
func (j *judgedBy) Built() bool { return path.Base(j.Rule) == domain.ConditionsRule }

// maxWhys bounds for how many items of a page it is looked up.
const maxWhys = 20

// whyNot finds who held or rejected an item, nil if nobody did or it is not known any more.
func (g *Handlers) whyNot(c *edge.Call, author, subject domain.ID, content *domain.Content) (*judgedBy, error) {
	if content.Status != domain.Held && content.Status != domain.Rejected {
		return nil, nil
	}
	all, err := g.Services.Moderation.Decisions(c.Context(), author, subject)
	if err != nil {
		return nil, domain.Wrap("gateway.whyNot", err)
	}
	for i := len(all) - 1; i >= 0; i-- {
		if d := &all[i]; d.Status == content.Status && d.Rev == content.Rev {
			return judgeOf(d), nil
		}
	}
	return nil, nil
}

// judgeOf finds whose answer counted: the first of the strictest.
func judgeOf(d *domain.Decision) *judgedBy {
	if d.ByPerson() {
		return &judgedBy{Person: true}
	}
	worst := d.Deciding()
	if worst == nil {
		return &judgedBy{}
	}
	if !worst.Catches() || worst.HiddenFromAuthor() {
		return &judgedBy{Waits: true}
	}
	return &judgedBy{Rule: worst.Rule, Version: worst.Version, Failed: worst.Failure != ""}
}

// whys says of the reader's own items in a thread who held or rejected them.
func (g *Handlers) whys(c *edge.Call, t *threadView) (err error) {
	if t.Mine {
		if t.Why, err = g.whyNot(c, t.Post.Author.ID, t.Post.ID, &t.Post.Content); err != nil {
			return err
		}
	}
	left := maxWhys
	explain := func(m *threadComment) error {
		if !m.Mine || left == 0 || (m.Status != domain.Held && m.Status != domain.Rejected) {
			return nil
		}
		left--
		m.Why, err = g.whyNot(c, m.Author.ID, m.ID, &m.Content)
		return err
	}
	for i := range t.Thread {
		if err := explain(&t.Thread[i]); err != nil {
			return err
		}
	}
	return nil
}
