package rules

import (
	"fmt"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// ListDecisions lists the decisions about one item, oldest first, for moderators and the item's author. Without a
// subject, it lists the decisions about all items, newest first, for moderators only.
func (g *Handlers) ListDecisions(c *edge.Call) error {
	text, err := c.Query("subject")
	if err != nil {
		return err
	}
	kind, err := decisionKind(c)
	if err != nil {
		return err
	}
	log, err := decisionLogOf(c)
	if err != nil {
		return err
	}
	if text == "" {
		return g.allDecisions(c, &log)
	}
	subject, err := domain.ParseID(text)
	if err != nil {
		return domain.InvalidField("subject", "This is not a valid ID.")
	}
	author, space, err := g.authorOf(c, kind, subject)
	if err != nil {
		return err
	}
	who, err := c.In(space)
	if err != nil {
		return err
	}
	if !who.Viewer().Sees(author) {
		return edge.NotFound()
	}
	found, err := g.Services.Moderation.Decisions(c.Context(), author, subject)
	if err != nil {
		return domain.Wrap("gateway.listDecisions", err)
	}
	if !who.Roles.Moderates() {
		for i := range found {
			found[i] = found[i].ForAuthor()
		}
	}
	return g.sendDecisions(c, found, "")
}

func (g *Handlers) allDecisions(c *edge.Call, log *decisionLog) error {
	if !c.Caller.Roles.Moderates() {
		return domain.Errorf(domain.Forbidden, "Set subject to one of your own posts or comments.")
	}
	found, err := g.Services.Moderation.DecisionLog(c.Context(), log.Filter, log.page)
	if err != nil {
		return domain.Wrap("gateway.allDecisions", err)
	}
	return g.sendDecisions(c, found.Decisions, c.Next(log.scope, found.Next))
}

// sendDecisions responds with a page of decisions, including the names of the users in them.
func (g *Handlers) sendDecisions(c *edge.Call, decisions []domain.Decision, next string) error {
	g.nameDecisions(c, decisions)
	return c.Reply(200, api.List[domain.Decision]{Items: edge.OrEmpty(decisions), Next: next})
}

// nameDecisions fills in the names of each decision's author and moderator.
func (g *Handlers) nameDecisions(c *edge.Call, all []domain.Decision) {
	called := g.NameLookup(c)
	for i := range all {
		edge.NameDecision(&all[i], called)
	}
}

// decisionLog selects a page of the decision log.
type decisionLog struct {
	Filter domain.DecisionFilter
	scope  string
	page   domain.Page
}

// decisionLogOf parses the parameters "status", "rule" and "before", and the pagination.
func decisionLogOf(c *edge.Call) (log decisionLog, err error) {
	if log.Filter.Status, err = c.Status(); err != nil {
		return log, err
	}
	if log.Filter.Rule, err = c.Query("rule"); err != nil {
		return log, err
	}
	if log.Filter.Before, err = queryBefore(c); err != nil {
		return log, err
	}
	log.Filter.Space = c.Slug()
	log.scope = fmt.Sprintf("decisions/%v/%s", log.Filter.Status, log.Filter.Rule)
	log.page, err = c.Page(log.scope)
	return log, err
}

// queryBefore parses the parameter "before", in RFC 3339 or in the format of a form's time field.
func queryBefore(c *edge.Call) (time.Time, error) {
	text, err := c.Query("before")
	if err != nil || text == "" {
		return time.Time{}, err
	}
	for _, layout := range [...]string{time.RFC3339, web.FormTime} {
		if t, err := time.Parse(layout, text); err == nil {
			return t, nil
		}
	}
	return time.Time{}, domain.InvalidField("before", "Use an RFC 3339 timestamp, such as 2026-01-31T12:00:00Z.")
}

// decisionKind returns the parameter "kind", or "" if it is absent.
func decisionKind(c *edge.Call) (string, error) {
	kind, err := c.Query("kind")
	if err == nil && kind != "" && kind != "post" && kind != "comment" {
		err = domain.InvalidField("kind", "The kind must be post or comment.")
	}
	return kind, err
}

// authorOf returns the author and the space of a post or comment, even a deleted one. If kind is empty, it tries both
// services.
func (g *Handlers) authorOf(c *edge.Call, kind string, id domain.ID) (domain.ID, string, error) {
	if kind != "comment" {
		p, err := g.Services.Posts.Post(c.Context(), id)
		if domain.KindOf(err) != domain.NotFound || kind == "post" {
			return p.Author.ID, p.Space, domain.Wrap("gateway.authorOf", err)
		}
	}
	m, err := g.Services.Comments.Comment(c.Context(), id)
	return m.Author.ID, m.Space, domain.Wrap("gateway.authorOf", err)
}
