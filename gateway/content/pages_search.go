package content

import (
	"maps"
	"net/http"
	"net/url"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// searchView is what the page for searching shows.
type searchView struct {
	search
	Asked bool
	Whole bool   // the reader may see what is not published
	By    string // the author's name, if the search is for theirs
	Hits  []domain.SearchHit
}

// A choice is a row of links that narrow a search.
type choice struct {
	Name    string
	Options []option
}

type option struct {
	Text, Query string
	Now         bool
}

// choices are the parameters of the page, and what people call their values.
var choices = []struct {
	name, label string
	staff       bool // for moderators, or an author's own
	options     [][2]string
}{
	{"kind", "Type", false, [][2]string{{"", "All"}, {"post", "Posts"}, {"comment", "Comments"}}},
	{"within", "Time", false, [][2]string{{"", "Any time"}, {"day", "Past day"}, {"week", "Past week"},
		{"month", "Past month"}, {"year", "Past year"}}},
	{"status", "Status", true, [][2]string{{"", "Published"}, {"held", "Held for review"}, {"rejected", "Rejected"}}},
}

// days are how far back a search within a time goes.
var days = map[string]int{"day": 1, "week": 7, "month": 30, "year": 365}

// Choices lists what the reader can narrow the search by.
func (s *searchView) Choices() (rows []choice) {
	for _, c := range choices {
		if c.staff && !s.Whole {
			continue
		}
		row := choice{Name: c.label}
		for _, o := range c.options {
			query := maps.Clone(s.Values)
			if query.Set(c.name, o[0]); o[0] == "" {
				query.Del(c.name)
			}
			row.Options = append(row.Options, option{o[1], query.Encode(), s.Get(c.name) == o[0]})
		}
		rows = append(rows, row)
	}
	return rows
}

// Kept are the parameters that stay when somebody types other words.
func (s *searchView) Kept() url.Values {
	kept := maps.Clone(s.Values)
	kept.Del("q")
	return kept
}

// Narrow reports whether something was chosen.
func (s *searchView) Narrow() bool { return len(s.Kept()) > 0 }

func (g *Handlers) SearchPage(c *edge.Call) error {
	if err := c.AwaitPosition(); err != nil {
		return err
	}
	s, err := searchOf(c)
	if err != nil {
		return err
	}
	out := searchView{search: s, Asked: s.asks(), Whole: c.Viewer().Sees(s.Author)}
	within, err := c.Query("within")
	if err != nil {
		return err
	}
	if n := days[within]; n > 0 {
		out.Since = c.At.Add(-time.Duration(n) * 24 * time.Hour)
		out.Set("within", within)
	}
	v := web.View{Title: "Search", Tab: "search", Data: &out}
	if len(s.Text) > domain.MaxSearch {
		v.Faults = &web.Faults{Fields: []domain.FieldError{{Field: "q", Message: "Enter at most 200 characters."}}}
		return g.Render(c, http.StatusBadRequest, "search.html", v)
	}
	if !s.Author.IsZero() {
		if u, err := g.Services.Query.User(c.Context(), s.Author); err == nil {
			out.By = u.Name
		}
	}
	if out.Asked {
		scope := "search/" + out.Encode()
		page, err := c.Page(scope)
		if err != nil {
			return err
		}
		found, err := g.Services.Query.Find(c.Context(), c.Viewer(), out.SearchFilter, page)
		if err != nil {
			return domain.Wrap("gateway.searchPage", err)
		}
		out.Hits = found.Hits
		web.Links(c, &v, "/search?"+out.Encode(), page, c.Next(scope, found.Next))
	}
	return g.Render(c, http.StatusOK, "search.html", v)
}
