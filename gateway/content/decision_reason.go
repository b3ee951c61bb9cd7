package content

import (
	"path"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// decider tells an author who held or rejected their item.
type decider struct {
	Person        bool
	Rule, Version string // empty if no rule could decide
	Failed        bool   // the rule failed on the item
	Waits         bool   // no rule is named, for example because a moderator removed an earlier revision
}

// Title returns the rule's display name.
func (j *decider) Title() string { return web.RuleTitle(j.Rule) }

// Built reports whether the rule is from the rule builder. Only staff see the names of those rules.
func (j *decider) Built() bool { return path.Base(j.Rule) == domain.ConditionsRule }

// maxExplanations limits the number of comments per page whose decider is looked up.
const maxExplanations = 20

// findDecider returns who held or rejected an item. It returns nil if the item has another status, or if the decision
// is no longer stored.
func (g *Handlers) findDecider(c *edge.Call, author, subject domain.ID, content *domain.Content) (*decider, error) {
	if content.Status != domain.Held && content.Status != domain.Rejected {
		return nil, nil
	}
	all, err := g.Services.Moderation.Decisions(c.Context(), author, subject)
	if err != nil {
		return nil, domain.Wrap("gateway.findDecider", err)
	}
	for i := len(all) - 1; i >= 0; i-- {
		if d := &all[i]; d.Status == content.Status && d.Rev == content.Rev {
			return deciderOf(d), nil
		}
	}
	return nil, nil
}

// deciderOf returns who made a decision: a moderator, or the first of the rules with the strictest verdict.
func deciderOf(d *domain.Decision) *decider {
	if d.ByPerson() {
		return &decider{Person: true}
	}
	worst := d.Deciding()
	if worst == nil {
		return &decider{}
	}
	if !worst.Catches() || worst.HiddenFromAuthor() {
		return &decider{Waits: true}
	}
	return &decider{Rule: worst.Rule, Version: worst.Version, Failed: worst.Failure != ""}
}

// explainOwnItems adds the decider to the viewer's own held and rejected items in a thread, and finds the builder
// messages about their items.
func (g *Handlers) explainOwnItems(c *edge.Call, t *threadView) (err error) {
	if t.Mine {
		t.Builder = web.FindBuilderMessages(c.Context(), c.Edge, t.Post.Author.ID, t.Post.ID, &t.Post.Content)
		if t.Why, err = g.findDecider(c, t.Post.Author.ID, t.Post.ID, &t.Post.Content); err != nil {
			return err
		}
	}
	left := maxExplanations
	explain := func(m *threadComment) error {
		if m.Mine {
			m.Builder = web.FindBuilderMessages(c.Context(), c.Edge, m.Author.ID, m.ID, &m.Content)
		}
		if !m.Mine || left == 0 || (m.Status != domain.Held && m.Status != domain.Rejected) {
			return nil
		}
		left--
		m.Why, err = g.findDecider(c, m.Author.ID, m.ID, &m.Content)
		return err
	}
	for i := range t.Thread {
		if err := explain(&t.Thread[i]); err != nil {
			return err
		}
	}
	return nil
}
