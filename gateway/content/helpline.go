package content

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

const (
	helplineAge     = 24 * time.Hour // how long after writing an author sees the helpline
	helplineLookups = 3              // how many of the viewer's items a page checks
	helplineTimeout = time.Second
)

// A HelplineSearch finds the place for a private note with a helpline: the newest of the viewer's items on a page in
// which the rules found a crisis. The finding is read from the decision, so that content never carries health data.
type HelplineSearch struct{ items []recentItem }

type recentItem struct {
	id       domain.ID
	written  time.Time
	helpline *string
}

// Add offers an item of the page. helpline receives the URL if the note belongs to this item.
func (s *HelplineSearch) Add(c *edge.Call, id, author domain.ID, item *domain.Content, helpline *string) {
	if c.Caller == nil || c.Caller.User != author {
		return
	}

	written := item.CreatedAt
	if item.EditedAt.After(written) {
		written = item.EditedAt
	}
	if c.At.Sub(written) < helplineAge {
		s.items = append(s.items, recentItem{id, written, helpline})
	}
}

// OfferHelpline completes a search. If the decisions cannot be read, the page is shown without the note.
func (g *Handlers) OfferHelpline(c *edge.Call, s HelplineSearch) {
	if len(s.items) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(c.Context(), helplineTimeout)
	defer cancel()

	slices.SortFunc(s.items, func(a, b recentItem) int { return b.written.Compare(a.written) })
	for _, item := range s.items[:min(len(s.items), helplineLookups)] {
		decisions, err := g.Services.Moderation.Decisions(ctx, c.Caller.User, item.id)
		if err != nil {
			return
		}
		if slices.ContainsFunc(decisions, needsHelpline) {
			*item.helpline = g.Site().HelplineURL()
			return
		}
	}
}

// needsHelpline includes a mere mention of the author's death if the text was stopped, because no member can answer it.
func needsHelpline(d domain.Decision) bool {
	return d.Crisis() || (d.Status != domain.Approved && d.MentionsSelfHarm())
}

// addHelpline adds the note to a thread's page.
func (g *Handlers) addHelpline(c *edge.Call, t *threadView) {
	var search HelplineSearch
	search.Add(c, t.Post.ID, t.Post.Author.ID, &t.Post.Content, &t.Helpline)
	for i := range t.merged {
		p := &t.merged[i]
		search.Add(c, p.Post.ID, p.Post.Author.ID, &p.Post.Content, &p.Helpline)
	}
	for i := range t.Thread {
		row := &t.Thread[i]
		search.Add(c, row.ID, row.Author.ID, &row.Content, &row.Helpline)
	}
	g.OfferHelpline(c, search)
}
