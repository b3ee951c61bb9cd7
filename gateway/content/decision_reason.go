package content

import (
	"path"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// judgedBy tells an author who held or rejected their item.
type judgedBy struct {
	Person        bool
	Rule, Version string // empty if no rule could decide
	Failed        bool   // the rule failed on the item
	Waits         bool   // no rule is named, for example because a moderator removed an earlier revision
}

// Title is the rule's name for people.
func (j *judgedBy) Title() string { return web.RuleTitle(j.Rule) }

// Built reports whether the rule is from the rule builder. Only staff see the names of those rules.
func (j *judgedBy) Built() bool { return path.Base(j.Rule) == domain.ConditionsRule }

// maxWhys limits the number of comments per page whose decider is looked up.
const maxWhys = 20

// whyNot returns who held or rejected an item. It returns nil if the item has another status, or if the decision
// is no longer stored.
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

// judgeOf returns who made a decision: a moderator, or the first of the rules with the strictest verdict.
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

// whys adds the decider to the viewer's own held and rejected items in a thread.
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
