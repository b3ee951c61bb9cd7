package investigations

import (
	"cmp"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/conditionform"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// resultsView is the part of the Investigate page below the form.
type resultsView struct {
	domain.InvestigationResult
	Search  address
	At      time.Time // of the search
	Older   bool      // this is a later page, which has only the list
	FullURL string    // loads the complete results; empty if these are final
	Stopped bool      // the moderator has stopped loading them
	CanAct  bool
	Matches []matchView
	Columns []column
	Most    uint64 // the count of the highest column
	Facets  []facetView
}

// A matchView is content in the list.
type matchView struct {
	*domain.InvestigationMatch
	Pieces []web.Piece
	URL    string        // of the content; for external content, of its decision
	Topic  string        // the title of a comment's topic
	Page   *api.HostPage // of a comment on another site
}

// A column is a period in the chart, which is 100 high and has 10 of its width for each column.
type column struct {
	domain.InvestigationPeriod
	X, Y, Height int
	URL          string
}

// Width is that of the chart.
func (v *resultsView) Width() int { return 10 * len(v.Timeline) }

// End is the end of the last period.
func (v *resultsView) End() time.Time { return v.Timeline[len(v.Timeline)-1].To }

// A facetView lists frequent values. Each links to the search that it narrows.
type facetView struct {
	Kind   string
	Values []facetLink
}

type facetLink struct {
	domain.InvestigationFacet
	URL string
}

func (g *Handlers) results(c *edge.Call, a address) (*resultsView, error) {
	before, err1 := c.Query("before")
	full, err2 := c.Query("full")
	stop, err3 := c.Query("stop")
	cursor, err4 := edge.OptionalID(before)
	if err := cmp.Or(err1, err2, err3, err4); err != nil {
		return nil, err
	}
	r, err := g.resultPage(c, a, api.InvestigationSearch{Before: cursor, Quick: full == ""})
	if err != nil {
		return nil, err
	}
	v := &resultsView{
		InvestigationResult: r,
		Search:              a,
		At:                  c.At,
		Older:               before != "",
		Stopped:             stop != "",
		CanAct:              !a.AllSpaces || a.space == domain.FirstSpace,
	}
	switch {
	case full != "" || r.Coverage.Complete:
	case !v.Older:
		v.FullURL = a.URL("full", "1")
	case r.Next.IsZero():
		v.FullURL = a.URL("full", "1", "before", before)
	}
	when, _ := conditionsOf(new(a.searchable().InvestigationFilter)) // the search has checked them
	h := conditionform.NewHighlighter(conditionform.Of(&when)).WithWords(a.Words)
	for i := range r.Items {
		v.Matches = append(v.Matches, matchView{InvestigationMatch: &r.Items[i], Pieces: h.Pieces(r.Items[i].Text)})
	}
	g.addTopics(c, v.Matches)
	v.drawChart()
	v.listFacets()
	return v, nil
}

// resultPage completes a search with an address's filter, and returns one page.
func (g *Handlers) resultPage(c *edge.Call, a address, s api.InvestigationSearch) (domain.InvestigationResult, error) {
	if !a.needsSearch() {
		return g.newest(c, a, s.Before)
	}

	s.InvestigationFilter = a.searchable().InvestigationFilter
	s.Only, s.Except = nil, nil // the list has the unselected results too
	s.Limit = resultsPerPage
	s.Key = pageSearchKey
	return g.search(c, &s)
}

func (v *resultsView) drawChart() {
	for _, p := range v.Timeline {
		v.Most = max(v.Most, p.Count)
	}
	for i, p := range v.Timeline {
		if p.Count == 0 {
			continue
		}
		within := v.Search
		height := max(int(100*p.Count/v.Most), 2)
		if within.From.Before(p.From) {
			within.From = p.From
		}
		if within.To.IsZero() || within.To.After(p.To) {
			within.To = p.To
		}
		v.Columns = append(v.Columns, column{p, 10 * i, 100 - height, height, within.URL()})
	}
}

func (v *resultsView) listFacets() {
	add := func(kind string, values []domain.InvestigationFacet, narrow func(a *address, value string)) {
		facet := facetView{Kind: kind}
		for _, value := range values {
			a := v.Search
			narrow(&a, value.Value)
			facet.Values = append(facet.Values, facetLink{value, a.URL()})
		}
		v.Facets = append(v.Facets, facet)
	}
	add("authors", v.Authors, func(a *address, id string) {
		*a = a.with(conditions.FieldAuthorID, conditions.OpEquals, id)
	})
	add("domains", v.Domains, func(a *address, name string) {
		*a = a.with(conditions.FieldLinkDomain, conditions.OpInDomains, name)
	})
	add("rules", v.Rules, func(a *address, name string) { a.Rule = name })
	add("statuses", v.Statuses, func(a *address, status string) { _ = a.Status.UnmarshalText([]byte(status)) })
	if len(v.Spaces) > 1 || !v.CanAct {
		add("spaces", v.Spaces, func(a *address, slug string) { a.space, a.AllSpaces = slug, false })
	}
	v.Facets = slices.DeleteFunc(v.Facets, func(f facetView) bool { return len(f.Values) == 0 })
}
