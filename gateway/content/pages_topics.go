package content

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/a-h/templ"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/sample"
	"ticketing/gateway/web"
)

// topicsView is the data of the topic list.
type topicsView struct {
	Topics     []topicRow
	Spaces     []spaceLabel    // the spaces that the home page covers
	Categories []spaceLabel    // empty in a space
	Category   domain.Category // that all topics are in; zero for the whole list
	Place      string          // the placeKey of the list
	NewURL     string          // of the form for a new topic
	Unread     bool            // the home page has an unread topic
	Sort       string          // the value of the parameter sort
	Sample     *sample.Offer   // nil unless this is the home page, and there is something to offer
	Tag        string          // that all topics have; empty for the whole list
	SortURL    string          // the list's URL, without the value of its last parameter, sort
	MayStart   bool            // the caller can start a thread

	Welcome *welcome // only for visitors, on the first page of the home page

	CanFollow, Following bool // the space or the category
}

// Rows shows the topics.
func (v *topicsView) Rows() web.Component {
	return func(r *web.Renderer) templ.Component {
		rows := make([]templ.Component, len(v.Topics))
		for i := range v.Topics {
			rows[i] = cachedTopic(r, &v.Topics[i])
		}
		return templ.Join(rows...)
	}
}

// topicRow is a row of the topic list. It is a cache key, so it must stay comparable.
type topicRow struct {
	domain.FeedPost
	In           spaceLabel
	Participants [domain.MaxParticipants]domain.Author // unused entries are zero
	Unread       domain.UnreadState
	Builder      *web.BuilderMessages // only for the author
}

// URL leads to the first unread comment, or else to the post.
func (t *topicRow) URL() string {
	if t.Unread.First.IsZero() || t.Unread.New {
		return "/posts/" + t.Post.ID.String()
	}
	return web.LinkToComment(t.Post.ID, t.Unread.First)
}

func newTopicRow(t *domain.Topic, in spaceLabel) topicRow {
	row := topicRow{FeedPost: t.FeedPost, In: in, Unread: t.Unread}
	copy(row.Participants[:], t.Participants)
	row.ActiveAt = cmp.Or(row.ActiveAt, row.Post.CreatedAt)
	row.Post.ShownBody = ""
	if !row.Post.Pinned() { // only pinned topics have an excerpt
		row.Post.Body = ""
	}
	return row
}

func cachedTopic(r *web.Renderer, t *topicRow) templ.Component {
	if t.Builder != nil || t.Post.Amendment != nil || t.Post.Messages != nil { // the pointers differ in every request
		return topicItem(r, t)
	}

	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		key := web.FragmentKey[topicRow]{Input: *t, Time: t.ActiveAt, Bytes: len(t.Post.Title) + len(t.Post.Body)}
		return web.WriteCached(ctx, w, r, key, topicItem(r, t))
	})
}

// pageScope returns the spaces that a list covers: the request's space if it names one, and otherwise all that the
// caller can read. An empty ?space= names the default space.
func (g *Handlers) pageScope(c *edge.Call) (domain.Scope, []spaceLabel, error) {
	if c.Space != nil || c.QueryArgs().Has("space") {
		return spaceScope(c), nil, nil
	}
	scope, spaces, err := g.forumScope(c)
	return scope, spaceLabels(spaces), err
}

// FeedPage shows the topic list of the home page, a category or a space.
func (g *Handlers) FeedPage(c *edge.Call) error {
	if !g.HasLists(c) && (c.Space == nil || !c.Viewer().Moderates) {
		return g.BlogHomePage(c)
	}

	active, err := g.orderOf(c)
	if err != nil {
		return err
	}
	scope, spaces, err := g.pageScope(c)
	if err != nil {
		return err
	}
	page, err := g.topics(c, scope, active)
	if err != nil {
		return err
	}
	cursor, _ := c.Query("cursor")
	category, _ := c.CategoryInQuery()
	tag, _, _ := tagFilter(c) // topics has checked all three
	wholeList := cursor == "" && tag == "" && category.Slug == "" && !onlyUnread(c)
	out := topicsView{
		Topics:   make([]topicRow, len(page.Topics)),
		Spaces:   spaces,
		Sort:     sortName(c, active),
		Tag:      tag,
		Category: category,
		Place:    placeKey(c.Slug(), category.Slug),
		NewURL:   "/new" + web.InSpace(c.Slug()),
	}
	if wholeList && c.Space == nil {
		out.Sample = sample.OfferFor(c, len(page.Topics))
	}
	if c.Space == nil {
		out.Categories = categoryLabels(g.Categories())
	}
	if out.MayStart, err = mayStartThread(c); err != nil {
		return err
	}
	for i := range page.Topics {
		t := &page.Topics[i]
		g.addPathForStaff(c, &t.Post)
		out.Topics[i] = newTopicRow(t, g.labelIn(spaces, t.Post.Space, t.Post.Category))
		if p := &t.Post; p.Reason != "" && isMine(c.Viewer(), p.Author.ID) {
			out.Topics[i].Builder = web.FindBuilderMessages(c.Context(), c.Edge, p.Author.ID, p.ID, &p.Content)
		}
		out.Unread = out.Unread || (c.Space == nil && t.Unread != domain.UnreadState{})
	}
	follows, err := c.Follows()
	if err != nil {
		return err
	}
	out.CanFollow = c.Caller != nil
	out.Following = edge.FollowsSpace(follows, out.Place)
	v := web.View{Title: "Topics", Tab: "feed", Assets: forumAssets(c), Data: &out}
	if !g.HasForum(c.Context()) {
		v.Title = "Pages"
	}
	path := web.LinkToSpace(out.Place)
	join := "?"
	if category.Slug != "" {
		join = "&"
		v.Title = category.Name
		v.Quoted = true
		v.Tab = "spaces"
		out.Unread = false
		out.NewURL = "/new?category=" + category.Slug
		out.MayStart = c.MayStartThreadIn(category)
	} else if c.Space == nil && c.QueryArgs().Has("space") {
		path = "/?space="
		join = "&"
		v.Title = "Main forum"
		v.Tab = "spaces"
		out.Unread = false
	}
	if c.Caller == nil && wholeList && c.Space == nil && !c.QueryArgs().Has("space") {
		out.Welcome = g.welcome(c)
		v.Home = out.Welcome != nil
	}
	out.SortURL = path + join + "sort="
	if tag != "" {
		path += join + "tag=" + url.QueryEscape(tag)
	} else if out.Sort != "active" {
		path = out.SortURL + out.Sort
	}
	web.Links(c, &v, path, domain.Page{After: cursor}, page.Next)
	return g.Render(c, http.StatusOK, "feed.html", v)
}

// addPathForStaff appends the page's path to the title of a topic that is named only after its site.
func (g *Handlers) addPathForStaff(c *edge.Call, post *domain.Post) {
	if c.Caller == nil || !edge.IsPathWithheld(post) || !edge.IsUntitled(post) {
		return
	}
	if viewer, err := c.ViewerIn(post.Space); err != nil || !viewer.Moderates {
		return
	}
	if page := g.HostPageForStaff(c.Context(), post.ID, domain.ID{}); page != nil {
		post.Title = domain.ImportedTitle(post.Title + page.Path)
	}
}

// forumAssets lists the files of the forum's lists. Visitors get no live updates, so they need no script.
func forumAssets(c *edge.Call) []string {
	if c.Caller == nil {
		return []string{"forum.css"}
	}
	return []string{"forum.css", "topic_list.js"}
}

// orderCookie remembers that a reader prefers the newest topics first.
const (
	orderCookie = "order"
	orderAge    = 365 * 24 * 3600 // seconds
)

// orderOf reports whether to sort topics by activity. A sort parameter decides and is remembered, unless it comes from
// a live update, which may be that of another tab.
func (g *Handlers) orderOf(c *edge.Call) (active bool, err error) {
	kept := g.Cookie(c, orderCookie) != "newest"
	args := c.QueryArgs()
	if string(args.Peek("sort")) == "unread" { // not remembered, because the home page would often be empty
		return true, nil
	}
	if !args.Has("sort") {
		return kept || args.Has("cursor"), nil
	}
	active, err = c.ByActivity()
	if err != nil || active == kept || fromScript(c) {
		return active, err
	}
	if active {
		g.SetCookie(c, orderCookie, "", -1)
	} else {
		g.SetCookie(c, orderCookie, "newest", orderAge)
	}
	return active, nil
}

// onlyUnread reports whether a member asks for the topics that are new or have unread comments.
func onlyUnread(c *edge.Call) bool {
	return c.Caller != nil && string(c.QueryArgs().Peek("sort")) == "unread"
}

func sortName(c *edge.Call, active bool) string {
	switch {
	case onlyUnread(c):
		return "unread"
	case active:
		return "active"
	}
	return "newest"
}

// fromScript reports whether a page's script sent the request, as opposed to a link or a form.
func fromScript(c *edge.Call) bool { return c.Request.Header.Peek("HX-Request") != nil }
