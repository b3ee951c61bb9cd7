package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// externalState is the revision of external content that a ticket's decision applies to.
type externalState struct {
	text      *domain.OutsideText // truncated as in a ticket
	comment   domain.Comment      // the same content, for code that also shows the forum's
	decisions []domain.Decision   // about all revisions
}

// loadExternal reads the revision that a ticket about external content decides. The ticket itself has only a copy of
// the revision that it was opened for.
func (g *Handlers) loadExternal(c *edge.Call, t *domain.Ticket) (s externalState, err error) {
	const op = "gateway.loadExternal"
	s.decisions, err = g.Services.Moderation.Decisions(c.Context(), t.Author, t.Subject)
	if err != nil {
		return s, domain.Wrap(op, err)
	}

	current := *t
	current.Rev = decidedRevision(t, s.decisions)
	s.text = t.Outside
	if (current.Rev != t.Rev || !s.text.HasContent()) && s.text.Writer != "" {
		ids := domain.OutsideText{Space: s.text.Space, Writer: s.text.Writer, Key: s.text.Key}
		item, err := g.Services.External.ExternalItem(c.Context(), ids, &current.Rev)
		switch {
		case err == nil:
			s.text = item.Text.Brief()
		case domain.KindOf(err) == domain.NotFound:
			s.text = &ids
		default:
			return s, domain.Wrap(op, err)
		}
	}

	s.comment = s.text.Comment(&current)
	return s, nil
}

// decidedRevision returns the revision that a ticket decides. As in the forum, a report is about the newest revision
// that is published while the ticket is open.
func decidedRevision(t *domain.Ticket, decisions []domain.Decision) uint32 {
	if t.Kind != domain.TicketReport || t.Caller {
		return t.Rev
	}

	if t.State == domain.TicketClosed {
		decisions = slices.DeleteFunc(slices.Clone(decisions), func(d domain.Decision) bool {
			return d.Ticket == t.ID || d.At.After(t.ClosedAt)
		})
	}
	published, _ := publishedRevision(decisions)
	return max(t.Rev, published)
}

// publishedRevision returns the newest revision whose last decision is an approval. The decisions must be ordered by
// revision.
func publishedRevision(decisions []domain.Decision) (rev uint32, ok bool) {
	for i, d := range slices.Backward(decisions) {
		stands := i == len(decisions)-1 || decisions[i+1].Rev != d.Rev
		if stands && d.Status == domain.Approved {
			return d.Rev, true
		}
	}
	return 0, false
}

func newestRevision(decisions []domain.Decision) uint32 {
	if len(decisions) == 0 {
		return 0
	}
	return decisions[len(decisions)-1].Rev
}

// externalSubject returns a ticket's external content, or nil if it was deleted. It has the full text that the rules
// saw, or only an excerpt if that is no longer stored.
func (g *Handlers) externalSubject(c *edge.Call, t *domain.Ticket) (*subjectView, error) {
	s, err := g.loadExternal(c, t)
	if err != nil || s.comment.Deleted {
		return nil, err
	}

	v := &subjectView{
		Link:         s.text.Link,
		Author:       s.comment.Author,
		Content:      s.comment.Content,
		Outside:      true,
		ParentText:   s.text.ParentText,
		Type:         s.text.Type,
		PublicFields: domain.PublicFields{Title: s.text.Title, Text: s.text.Text, Images: s.text.Images},
	}
	for _, d := range s.decisions {
		if t.Kind == domain.TicketReport && d.Rev == v.Content.Rev { // the last decision stands
			v.Content.Status = d.Status
			v.Content.Removed = d.Status == domain.Rejected && d.Basis.Published
		}
	}

	seen, err := g.revision(c, v.Content.Rev, s.decisions)
	if err != nil {
		return nil, err
	}
	if seen != nil {
		v.Text = seen.PublicFields().Text
		v.website = s.text.WriterURL
	}
	if seen != nil && seen.Signals != nil {
		v.Attributes = seen.Signals.ItemAttributes
		v.AuthorAttributes = seen.Signals.Attributes
	}
	return v, nil
}

// refreshExternalReport gives a report of external content the text that it decides, and returns that item. It returns
// nil for other tickets, and if the item cannot be read: a list is still useful, and a decision checks the revision.
func (g *Handlers) refreshExternalReport(c *edge.Call, t *domain.Ticket) *domain.Comment {
	if t.Outside == nil || t.Kind != domain.TicketReport || t.MemberView {
		return nil
	}

	s, err := g.loadExternal(c, t)
	if err != nil || s.comment.Deleted {
		return nil
	}
	t.Outside = s.text
	return &s.comment
}

// refreshExternalReports updates a page from the read model, which does not follow the edits of external content.
func (g *Handlers) refreshExternalReports(c *edge.Call, page *domain.TicketPage) {
	if !slices.ContainsFunc(page.Tickets, func(t domain.Ticket) bool { return t.Outside != nil }) {
		return
	}

	c.Context() // create the lazy context before the goroutines share it
	g.RunConcurrently(len(page.Items), func(i int) error {
		if item := g.refreshExternalReport(c, &page.Tickets[i]); item != nil {
			page.Items[i] = domain.SearchHit{Comment: item}
		}
		return nil
	})
}

// hasUnlistedEvidence reports whether a report of external content may have something that its row does not show:
// another text, or the conversation around it.
func (g *Handlers) hasUnlistedEvidence(c *edge.Call, t *domain.Ticket) bool {
	if t.Outside == nil || t.Kind != domain.TicketReport {
		return false
	}

	found, err := g.Services.Tickets.Case(c.Context(), t.ID)
	otherVersion := func(v domain.ReportedVersion) bool { return v != domain.ReportedVersion{Rev: t.Rev} }
	return err != nil || len(found.Context) > 0 || slices.ContainsFunc(found.Reported, otherVersion)
}

// maxEarlierTickets limits the other tickets about an external author that a review shows.
const maxEarlierTickets = 10

// earlierTickets returns the latest other tickets about an external author's content in the same space.
func (g *Handlers) earlierTickets(c *edge.Call, t *domain.Ticket) ([]domain.Ticket, error) {
	filter := domain.TicketFilter{Author: t.Author, Spaces: []string{t.Space}}
	found, err := c.Tickets(filter, domain.Page{Limit: maxEarlierTickets})
	return slices.DeleteFunc(found.Tickets, func(other domain.Ticket) bool {
		return other.ID == t.ID || other.Outside == nil || !other.Outside.HasContent()
	}), domain.Wrap("gateway.earlierTickets", err)
}
