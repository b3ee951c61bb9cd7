package investigations

import (
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// newest lists a page of the content in an address's spaces and time range.
func (g *Handlers) newest(c *edge.Call, a address, before domain.ID) (r domain.InvestigationResult, err error) {
	if !a.To.IsZero() && !a.From.Before(a.To) {
		return r, domain.InvalidField("to", emptyTimeRange)
	}

	s := domain.InvestigationSearch{
		Investigation: domain.Investigation{Space: a.space, From: a.From, To: a.To, ExceptPages: true},
		Limit:         resultsPerPage,
		Before:        before,
	}
	if a.AllSpaces {
		if err := widen(c, &s.Investigation); err != nil {
			return r, err
		}
	}

	r, err = g.Services.Investigations.Investigate(c.Context(), s)
	r.Coverage.Complete = true // nothing is left to load
	return r, domain.Wrap("investigations.newest", err)
}

// linkTo returns where staff see a match. For external content, that is the page of its decision.
func (g *Handlers) linkTo(c *edge.Call, m *domain.InvestigationMatch) string {
	if m.Kind == domain.KindText {
		return "/decisions/" + m.Decision.String() + "/explanation"
	}
	return g.StaffLink(c.Context(), m.Kind, m.Subject, m.Post)
}

// addTopics sets the links, the published titles of the comments' topics, and their pages on other sites. The list does
// without the titles during an outage.
func (g *Handlers) addTopics(c *edge.Call, matches []matchView) {
	posts := map[domain.ID]domain.Post{}
	for i, m := range matches {
		matches[i].URL = g.linkTo(c, m.InvestigationMatch)
		if m.Kind != domain.KindComment {
			continue
		}

		root := g.ThreadOf(m.Post).Root
		if _, known := posts[root]; !known {
			post, err := g.Services.Posts.Post(c.Context(), root)
			if err != nil && domain.KindOf(err) != domain.NotFound {
				posts[root] = domain.Post{}
				continue
			}
			posts[root] = post
		}

		post := posts[root]
		if public, ok := post.Public(); ok && post.Space == m.Space {
			matches[i].Topic = public.Title
			matches[i].Page = g.HostPageForStaff(c.Context(), m.Post, m.Subject)
		}
		if page := matches[i].Page; page != nil {
			matches[i].Topic = page.Title
		}
	}
}

// A dayLink limits the list to one day in UTC. investigate.js changes that to the reader's time zone.
type dayLink struct {
	URL     string
	Current bool
}

// Day returns the link to the day that was some days ago.
func (v *resultsView) Day(ago int) dayLink {
	const day = 24 * time.Hour
	within := v.At.Add(-time.Duration(ago) * day)
	a := v.Search
	isDay := a.To.Sub(a.From).Round(3*time.Hour) == day // in any time zone, also when the clocks change
	current := isDay && !within.Before(a.From) && within.Before(a.To)

	a.Only = nil
	a.From = within.Truncate(day)
	a.To = a.From.Add(day)
	return dayLink{a.URL(), current}
}

// AnyDay returns the link that removes the time range.
func (v *resultsView) AnyDay() dayLink {
	a := v.Search
	current := a.From.IsZero() && a.To.IsZero()

	a.Only = nil
	a.From = time.Time{}
	a.To = time.Time{}
	return dayLink{a.URL(), current}
}

// OlderURL returns the next page of the list. A selection applies to one page, so it is left behind.
func (v *resultsView) OlderURL() string {
	a := v.Search
	a.Only = nil
	return a.URL("before", v.Next.String()) + "#results"
}
