package content

import (
	"maps"
	"net/http"
	"net/url"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// searchView is the data of the search page.
type searchView struct {
	search
	Asked bool
	Whole bool   // the viewer may see unpublished content
	By    string // the author's name, if the search is limited to one author

	Categories domain.Categories // that the search can be limited to

	Results   []searchResult
	Highlight web.Highlighter
}

// searchResult is a post or a comment on the search page.
type searchResult struct {
	*domain.Content
	Author           domain.Author
	URL, Title, Text string // a comment has the title of its post
	Tags             domain.Tags
	In               spaceLabel
	IsComment        bool
}

// searchResults describes hits for the page.
func (g *Handlers) searchResults(c *edge.Call, hits []domain.SearchHit, spaces []spaceLabel) []searchResult {
	results := make([]searchResult, len(hits))
	roots := map[domain.ID]*domain.Post{}
	for i, hit := range hits {
		p := hit.Post
		m := hit.Comment
		if p != nil {
			results[i] = searchResult{
				Content: &p.Content,
				Author:  p.Author,
				URL:     "/posts/" + p.ID.String(),
				Title:   p.Title,
				Text:    p.Body,
				Tags:    p.Tags,
			}
		} else {
			if roots[m.Post] == nil { // after an error, the result has no title
				root := g.ThreadOf(m.Post).Root
				thread, _ := g.Services.Query.Thread(c.Context(), c.Viewer(), root, domain.Page{Limit: 1})
				roots[m.Post] = &thread.Post.Post
			}
			p = roots[m.Post]
			results[i] = searchResult{
				Content:   &m.Content,
				Author:    m.Author,
				URL:       web.LinkToComment(m.Post, m.ID),
				Title:     p.Title,
				Text:      m.Text,
				IsComment: true,
			}
		}
		results[i].In = g.labelIn(spaces, hit.Space(), p.Category)
	}
	return results
}

// A choice is a row of links that narrow a search.
type choice struct {
	Name    string
	Options []option
}

type option struct {
	Text, URL string
	Now       bool
}

// choices lists the search page's filters, with the labels of their values.
var choices = []struct {
	name, label string
	staff       bool // only for moderators, and for authors who search their own content
	options     [][2]string
}{
	{"sort", "Sort order", false, [][2]string{{"", "Best match"}, {"newest", "Newest"}}},
	{"kind", "Type", false, [][2]string{{"", "All"}, {"post", "Topics"}, {"comment", "Comments"}}},
	{"within", "Time", false, [][2]string{{"", "Any time"}, {"day", "Past day"}, {"week", "Past week"},
		{"month", "Past month"}, {"year", "Past year"}}},
	{"status", "Status", true, [][2]string{{"", "Published"}, {"held", "Held for review"}, {"rejected", "Rejected"}}},
}

// periodDays maps the values of the "within" filter to days.
var periodDays = map[string]int{"day": 1, "week": 7, "month": 30, "year": 365}

// Choices returns the filters that are available to the viewer.
func (s *searchView) Choices() (rows []choice) {
	for _, c := range choices {
		if (c.staff && !s.Whole) || (c.name == "sort" && s.Text == "") {
			continue
		}
		row := choice{Name: c.label}
		for _, o := range c.options {
			query := maps.Clone(s.Values)
			query.Set(c.name, o[0])
			if o[0] == "" {
				query.Del(c.name)
			}
			row.Options = append(row.Options, option{o[1], "/search?" + query.Encode(), s.Get(c.name) == o[0]})
		}
		rows = append(rows, row)
	}
	return rows
}

// Kept returns the parameters that are preserved when the user enters a new query.
func (s *searchView) Kept() url.Values {
	kept := maps.Clone(s.Values)
	kept.Del("q")
	kept.Del("category") // the form has a field for it
	return kept
}

// Narrow reports whether any filter is set.
func (s *searchView) Narrow() bool { return len(s.Kept()) > 0 || s.Category != "" }

func (g *Handlers) SearchPage(c *edge.Call) error {
	s, err := g.searchOf(c, domain.SearchRelevance)
	if err != nil {
		return err
	}
	out := searchView{search: s, Asked: s.hasCriteria(), Whole: c.Viewer().Sees(s.Author)}
	if c.Space == nil {
		out.Categories = g.Categories()
	}
	within, err := c.Query("within")
	if err != nil {
		return err
	}
	if n := periodDays[within]; n > 0 {
		out.Since = c.At.Add(-time.Duration(n) * 24 * time.Hour)
		out.Set("within", within)
	}
	v := web.View{Title: "Search", Tab: "search", Assets: []string{"forum.css"}, Data: &out}
	if len(s.Text) > domain.MaxSearch {
		v.Errors = &web.FormErrors{Fields: []domain.FieldError{{Field: "q", Message: "Enter at most 200 characters."}}}
		return g.Render(c, http.StatusBadRequest, "search.html", v)
	}
	if !s.Author.IsZero() {
		if u, err := g.Services.Query.User(c.Context(), s.Author); err == nil && c.RequireName(&u) == nil {
			out.By = u.Name
		}
	}
	if out.Asked {
		if err := g.findResults(c, &out, &v); err != nil {
			return err
		}
	}
	return g.Render(c, http.StatusOK, "search.html", v)
}

// findResults searches the same spaces that the topic list covers, and sets the results and the links to other pages.
func (g *Handlers) findResults(c *edge.Call, out *searchView, v *web.View) error {
	scope, spaces, err := g.pageScope(c)
	if err != nil {
		return err
	}
	list := "search/" + out.Encode()
	page, err := c.Page(list)
	if err != nil {
		return err
	}
	found, err := g.Services.Forum.FindAcross(c.Context(), scope, out.SearchFilter, page)
	if err != nil {
		return domain.Wrap("gateway.searchPage", err)
	}
	out.Results = g.searchResults(c, found.Hits, spaces)
	out.Highlight = web.NewHighlighter(out.SearchFilter)
	web.Links(c, v, "/search?"+out.Encode(), page, c.Next(list, found.Next))
	return nil
}

// maxSimilarTopics is the number of topics that are suggested for a new title.
const maxSimilarTopics = 5

// SimilarTopics responds with the HTML that the form for a new post shows below its title. The title is in a form, so
// that an unpublished draft stays out of access logs.
func (g *Handlers) SimilarTopics(c *edge.Call, f *edge.Form) error {
	scope, spaces, err := g.forumScope(c)
	if err != nil {
		return err
	}
	title := f.Get("title")
	filter := domain.SearchFilter{
		Text:     strings.ToValidUTF8(title[:min(len(title), domain.MaxSearch)], ""),
		Kind:     domain.KindPost,
		Order:    domain.SearchSimilar,
		Language: g.LanguageOf(c),
	}
	found, err := g.Services.Forum.FindAcross(c.Context(), scope, filter, domain.Page{Limit: maxSimilarTopics})
	if err != nil {
		return domain.Wrap("gateway.SimilarTopics", err)
	}
	return g.Render(c, http.StatusOK, "similar topics",
		web.View{Data: g.searchResults(c, found.Hits, spaceLabels(spaces))})
}
