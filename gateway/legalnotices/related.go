package legalnotices

import (
	"cmp"
	"slices"
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Staff must see the legal notices about removed content before they publish it again. The functions in this file find
// their tickets, newest first, and only those that the caller handles. A zero author stands for any.

const (
	maxRelated  = 50  // tickets in a result
	maxResolved = 100 // unattached tickets whose link is looked up
)

// AboutItems returns the tickets with notices about some items. The zero ID stands for the author's profile.
func AboutItems(w *web.Web, c *edge.Call, author domain.ID, subjects ...domain.ID) ([]domain.Ticket, error) {
	all, err := noticeTickets(w, c, author)
	all = slices.DeleteFunc(all, func(t domain.Ticket) bool { return !slices.Contains(subjects, t.Subject) })
	return all[:min(len(all), maxRelated)], err
}

// ByPost returns the tickets with notices about posts and their comments, by post.
func ByPost(w *web.Web, c *edge.Call) (map[domain.ID][]domain.Ticket, error) {
	all, err := noticeTickets(w, c, domain.ID{})
	byPost := map[domain.ID][]domain.Ticket{}
	for i := range all {
		post := cmp.Or(all[i].Post, all[i].Subject)
		byPost[post] = append(byPost[post], all[i])
	}
	return byPost, err
}

// RemovedBy returns the tickets with notices about the content that a bulk action or a raid's ticket has removed.
func RemovedBy(w *web.Web, c *edge.Call, cause domain.ID) ([]domain.Ticket, error) {
	return aboutDecided(w, c, domain.ID{}, func(_ *domain.Ticket, all []domain.Decision) bool {
		return anyRemovalBy(all, cause)
	})
}

// BehindSanction returns the tickets with notices about the content that a sanction has removed, and those about its
// author that ended in a removal.
func BehindSanction(w *web.Web, c *edge.Call, author, sanction domain.ID) ([]domain.Ticket, error) {
	return aboutDecided(w, c, author, func(t *domain.Ticket, all []domain.Decision) bool {
		return t.Outcome == domain.OutcomeReject || anyRemovalBy(all, sanction)
	})
}

// StoppedBy returns the tickets with notices about the content that a recall's rule still holds or rejects.
func StoppedBy(w *web.Web, c *edge.Call, f *domain.RecallFilter) ([]domain.Ticket, error) {
	rule := domain.SpaceRuleName(f.Space, f.Rule)
	caught := func(o domain.RuleOutcome) bool { return o.Rule == rule && o.Catches() }
	return aboutDecided(w, c, domain.ID{}, func(_ *domain.Ticket, all []domain.Decision) bool {
		return len(all) > 0 && slices.ContainsFunc(all[len(all)-1].Rules, caught)
	})
}

func anyRemovalBy(all []domain.Decision, cause domain.ID) bool {
	return slices.ContainsFunc(all, func(d domain.Decision) bool { return d.Ticket == cause && d.Removes() })
}

// IDs returns the tickets' IDs for an API response, or nil if there are none.
func IDs(tickets []domain.Ticket) *domain.NoticeTickets {
	if len(tickets) == 0 {
		return nil
	}

	var ids domain.NoticeTickets
	for i := range tickets {
		ids = append(ids, tickets[i].ID)
	}
	return &ids
}

// Unseen reports whether the request's form came from a page that did not show all of the tickets. The template
// "notices seen" adds their number to a form.
func Unseen(c *edge.Call, tickets []domain.Ticket) bool {
	seen := 0
	if c.Sent != nil {
		seen, _ = strconv.Atoi(c.Sent.Get("notices"))
	}
	return seen < len(tickets)
}

// aboutDecided returns the tickets that match, given the decisions about their item. matches may run concurrently.
func aboutDecided(w *web.Web, c *edge.Call, author domain.ID,
	matches func(*domain.Ticket, []domain.Decision) bool) (found []domain.Ticket, _ error) {
	all, err := noticeTickets(w, c, author)
	if err != nil || len(all) == 0 {
		return nil, err
	}

	items := make([]domain.AuthoredItem, len(all))
	for i := range all {
		items[i] = domain.AuthoredItem{Author: all[i].Author, ID: all[i].Subject}
	}
	matched := make([]bool, len(all))
	err = w.Services.Moderation.EachDecisions(c.Context(), items, func(i int, decisions []domain.Decision) {
		matched[i] = matches(&all[i], decisions)
	})

	for i := range all {
		if matched[i] && len(found) < maxRelated {
			found = append(found, all[i])
		}
	}
	return found, domain.Wrap("legalnotices.aboutDecided", err)
}

// noticeTickets returns the tickets with notices about an author's content or profile. An unattached ticket gets the
// item that its notice links to as its Subject, and is left out if there is none.
func noticeTickets(w *web.Web, c *edge.Call, author domain.ID) (found []domain.Ticket, _ error) {
	const op = "legalnotices.noticeTickets"
	all, err := storedNoticeTickets(w, c, author)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}

	resolved := 0
	for _, t := range all {
		who, err := c.In(t.Space)
		if domain.KindOf(err) == domain.Unavailable {
			return nil, domain.Wrap(op, err)
		}
		if err != nil || t.Notices == 0 || !t.HandledBy(who.Principal()) {
			continue
		}

		if t.Unattached && resolved < maxResolved {
			resolved++
			if t.Subject, err = linkedItem(w, c, t.ID); err != nil {
				return nil, err
			}
		}
		if !t.Unattached || !t.Subject.IsZero() {
			found = append(found, c.FilterTicket(t, who.Principal()))
		}
	}
	return found, nil
}

// storedNoticeTickets falls back on the latest reports while a shard's leader may not know the query.
func storedNoticeTickets(w *web.Web, c *edge.Call, author domain.ID) ([]domain.Ticket, error) {
	if w.HasFormat(domain.Format12) {
		return w.Services.Notices.NoticeTickets(c.Context(), author)
	}

	filter := domain.TicketFilter{Author: author, Kind: domain.TicketReport}
	latest, err := w.Services.Query.Tickets(c.Context(), filter, domain.Page{Limit: domain.MaxLimit})
	return latest.Tickets, err
}

// linkedItem returns the post or comment that the notice in an unattached ticket links to, or the zero ID.
func linkedItem(w *web.Web, c *edge.Call, ticket domain.ID) (domain.ID, error) {
	tc, err := c.ReadableTicket(ticket)
	if err != nil {
		return domain.ID{}, unlessMissing(err)
	}

	target, err := UnattachedTarget(w, c, &tc)
	return target.Subject, err
}
