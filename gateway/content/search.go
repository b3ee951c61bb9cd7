package content

import (
	"net/url"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// A search is a query and its filters, parsed from the URL.
type search struct {
	domain.SearchFilter
	url.Values // the URL's parameters, without pagination
}

var searchOrders = map[string]domain.SearchOrder{
	"newest":    domain.SearchNewest,
	"relevance": domain.SearchRelevance,
	"similar":   domain.SearchSimilar,
}

// searchOf reads ?q=, category=, author=, kind=, status= and sort=.
func (g *Handlers) searchOf(c *edge.Call, defaultOrder domain.SearchOrder) (s search, err error) {
	s.Values = url.Values{}
	s.Order = defaultOrder
	s.Language = g.LanguageOf(c)
	if s.Space = c.Slug(); s.Space != domain.FirstSpace {
		s.Set("space", s.Space)
	}
	category, err := c.CategoryInQuery()
	if err != nil {
		return s, err
	}
	if s.Category = category.Slug; s.Category != "" {
		s.Set("category", s.Category)
	}

	for _, name := range []string{"q", "author", "kind", "status", "sort"} {
		value, err := c.Query(name)
		if err != nil {
			return s, err
		}
		if value == "" {
			continue
		}
		s.Set(name, value)
		switch name {
		case "q":
			s.Text = value
		case "author":
			if s.Author, err = domain.ParseID(value); err != nil {
				return s, domain.InvalidField("author", "This is not a valid ID.")
			}
		case "kind":
			if value != "post" && value != "comment" {
				return s, domain.InvalidField("kind", "The kind must be post or comment.")
			}
			s.Kind = domain.KindPost
			if value == "comment" {
				s.Kind = domain.KindComment
			}
		case "sort":
			var known bool
			if s.Order, known = searchOrders[value]; !known {
				return s, domain.InvalidField("sort", "Sort by newest, relevance or similar.")
			}
		case "status":
			if s.Status.UnmarshalText([]byte(value)) != nil || s.Status == domain.Pending {
				return s, domain.InvalidField("status", "The status must be approved, held or rejected.")
			}
		}
	}
	return s, nil
}

// hasCriteria reports whether the search has a text or an author.
func (s *search) hasCriteria() bool { return strings.TrimSpace(s.Text) != "" || !s.Author.IsZero() }

// readTimeRange parses the parameters "since" and "until", each a date or an RFC 3339 timestamp.
func (s *search) readTimeRange(c *edge.Call) error {
	for name, to := range map[string]*time.Time{"since": &s.Since, "until": &s.Until} {
		value, err := c.Query(name)
		if err != nil {
			return err
		}
		if value == "" {
			continue
		}
		s.Set(name, value)
		if *to, err = time.Parse(time.DateOnly, value); err != nil {
			*to, err = time.Parse(time.RFC3339, value)
		}
		if err != nil {
			return domain.InvalidField(name,
				"Enter a date such as 2026-12-31, or a timestamp such as 2026-12-31T18:00:00Z.")
		}
	}
	return nil
}

// searchScope reads ?spaces=all. It returns nil for a search of the request's space.
func (g *Handlers) searchScope(c *edge.Call, s *search) (*domain.Scope, error) {
	spaces, err := c.Query("spaces")
	switch {
	case err != nil || spaces == "":
		return nil, err
	case spaces != "all" || len(c.QueryArgs().Peek("space")) > 0:
		return nil, domain.InvalidField("spaces", "Use either spaces=all, or space with the slug of one space.")
	}
	s.Set("spaces", spaces)
	scope, _, err := g.forumScope(c)
	return &scope, err
}

// Search returns matching items, each as {"post": …} or {"comment": …}.
func (g *Handlers) Search(c *edge.Call) error {
	s, err := g.searchOf(c, domain.SearchNewest)
	if err != nil {
		return err
	}
	if err := s.readTimeRange(c); err != nil {
		return err
	}
	if strings.TrimSpace(s.Text) == "" || len(s.Text) > domain.MaxSearch {
		return domain.InvalidField("q", "The search query must be 1 to %d bytes.", domain.MaxSearch)
	}
	spaces, err := g.searchScope(c, &s)
	if err != nil {
		return err
	}
	scope := "search/" + s.Encode()
	page, err := c.Page(scope)
	if err != nil {
		return err
	}
	var found domain.SearchPage
	if spaces != nil {
		found, err = g.Services.Forum.FindAcross(c.Context(), *spaces, s.SearchFilter, page)
	} else {
		page.Pages = c.Access().Pages
		found, err = g.Services.Query.Find(c.Context(), c.Viewer(), s.SearchFilter, page)
	}
	if err != nil {
		return domain.Wrap("gateway.search", err)
	}
	for _, hit := range found.Hits {
		if hit.Post != nil {
			c.ApplyAutoLock(hit.Post)
		}
	}
	c.SendLine(200, edge.AppendHits(make([]byte, 0, 1024), found.Hits, c.Next(scope, found.Next)))
	return nil
}
