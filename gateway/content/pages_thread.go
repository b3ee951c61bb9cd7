package content

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/a-h/templ"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// threadLength is the number of top-level comments on a page of a thread.
const threadLength = 50

// threadView is the data of a thread's page.
type threadView struct {
	openingPost
	merged   []openingPost
	Comments uint32
	ActiveAt time.Time
	Thread   []threadComment
	Order    domain.CommentOrder
	Branch   string         // on the page of one branch, the link to its context
	Previous string         // the link to the previous page
	Rest     domain.TreeGap // the comments of the following pages
	ViewURL  string         // see viewURL

	NextUnread string // the link to an unread comment that is not on the page
	MarkURL    string // marks the page as read, for a browser without scripts
	Unopened   bool   // the viewer has no read marker for the topic yet
	LinkIsGone bool   // the address is the permalink of a comment that the viewer cannot see

	participants [domain.MaxParticipants]domain.Author // unused entries are zero

	CanFollow, Following bool

	Parent   *threadComment // the comment that the composer replies to
	Text     string         // in the composer
	Format   domain.TextFormat
	Preview  *web.Written
	Images   imageFields
	Mentions string // see mentionsURL
	Check    *web.DraftCheck
}

// Opening is for the template.
func (t *threadView) Opening() []web.Fragment { return []web.Fragment{t.fragment()} }

// MergedPosts is for the template.
func (t *threadView) MergedPosts() (all []web.Fragment) {
	for i := range t.merged {
		all = append(all, t.merged[i].fragment())
	}
	return all
}

// InPlace reports whether the composer is under the comment that it replies to, and not at the end of the page.
func (t *threadView) InPlace() bool { return t.Parent != nil }

// Rows shows the comments, with the page's composer if it is in place.
func (t *threadView) Rows(page *web.View) web.Component {
	return func(r *web.Renderer) templ.Component { return commentList(r, page, t.Thread) }
}

// Bar shows the title, the position and the link to the next unread comment.
func (t *threadView) Bar() web.Component {
	return func(r *web.Renderer) templ.Component { return topicBar(r, t) }
}

// NextLink shows the link to the next page.
func (t *threadView) NextLink(url string) web.Component {
	return func(r *web.Renderer) templ.Component { return nextPageLink(r, url, t.Rest) }
}

// sortLink is a link to a thread in one of its orders.
type sortLink struct {
	Label, URL string
	Current    bool
}

// commentsHeading is the data of the heading above the comments. It is a cache key.
type commentsHeading struct {
	Post      domain.ID
	Comments  uint32
	Order     domain.CommentOrder
	OneBranch bool
}

// Heading is for the template.
func (t *threadView) Heading() []web.Fragment {
	h := commentsHeading{t.Post.ID, t.Comments, t.Order, t.Branch != ""}
	return []web.Fragment{{Template: "commentshead", Data: h, Key: h}}
}

// Orders is for the template.
func (t commentsHeading) Orders() (links []sortLink) {
	for i, label := range [...]string{
		domain.OldestFirst: "Oldest",
		domain.NewestFirst: "Newest",
		domain.TopFirst:    "Top",
	} {
		order := domain.CommentOrder(i)
		links = append(links,
			sortLink{label, "/posts/" + t.Post.String() + "?sort=" + order.String() + "#comments", order == t.Order})
	}
	return links
}

// PostPage shows a post with a page of its comments.
func (g *Handlers) PostPage(c *edge.Call) error {
	return g.showPost(c, http.StatusOK, nil, nil)
}

// showPost shows a thread. sent is a comment that was previewed or refused, and f has the reasons for a refusal.
func (g *Handlers) showPost(c *edge.Call, status int, sent *commentInput, f *web.FormErrors) error {
	id, err := c.ID("post")
	if err != nil {
		return err
	}
	c.PageSize = threadLength
	request, err := treeRequest(c)
	if err != nil {
		return err
	}
	request.View, err = treeView(c)
	if err != nil {
		return err
	}
	parent, err := replyTarget(c, sent)
	if err != nil {
		return err
	}
	if request.View.Mode != domain.ViewPage {
		return g.showFragment(c, id, request, parent)
	}

	linked := request.Focus
	request.Focus = cmp.Or(parent, linked)
	page, err := g.Tree(c, id, request)
	if err != nil {
		return err
	}
	if marksPage(c) {
		g.MarkRead(c, &page)
	}
	if c.QueryArgs().Has(markParameter) {
		c.SetStatusCode(http.StatusNoContent)
		return nil
	}

	out, err := g.newThreadView(c, &page, linked)
	if err != nil {
		return err
	}
	out.setComposer(c, parent, sent)
	if quoted, err := domain.ParseID(string(c.QueryArgs().Peek("quote"))); err == nil && sent == nil &&
		c.Caller != nil {
		out.Text, _ = g.quote(c, quoted, "") // the composer stays empty if the item is gone
	}
	out.LinkIsGone = !linked.IsZero() && !page.Focused && !c.IsStale()
	out.setLinks(c, &page)
	v := web.View{
		Title:  out.Post.Title,
		Quoted: true,
		Tab:    "feed",
		Errors: f,
		Assets: out.assets(c),
		Next:   commentsURL(id, page.Next),
		Post:   &page.Post,
		Data:   out,
	}
	return g.Render(c, status, "post.html", v)
}

// showFragment responds with the part of the page that the topic's script updates in place.
func (g *Handlers) showFragment(c *edge.Call, post domain.ID, request domain.TreeRequest, parent domain.ID) error {
	page, err := g.Tree(c, post, request)
	if err != nil {
		return err
	}
	out, err := g.newThreadView(c, &page, domain.ID{})
	if err != nil {
		return err
	}

	out.setComposer(c, parent, nil)
	out.ViewURL = viewURL(&page, c.At)
	c.Response.Header.Set("X-Robots-Tag", "noindex")
	return g.Render(c, http.StatusOK, "thread", web.View{
		Here: "/posts/" + post.String(),
		Post: &page.Post,
		Data: out,
	})
}

// assets lists the page's style sheets and scripts. With uploads turned on, a live update can bring the first image.
func (t *threadView) assets(c *edge.Call) []string {
	assets := []string{"forum.css", "forum.js"}
	if c.Caller != nil {
		assets = append(assets, "composer.js")
	}
	assets = t.Check.Assets(t.Images.assets(assets))
	if !t.Images.Shown() && (c.Edge.ImageUploads(c.Space) || hasImages(&t.Post.Content) ||
		slices.ContainsFunc(t.merged, func(p openingPost) bool { return hasImages(&p.Post.Content) }) ||
		slices.ContainsFunc(t.Thread, func(row threadComment) bool { return hasImages(&row.Content) })) {
		assets = append(assets, "attachments.css")
	}
	return assets
}

// replyTarget returns the comment that a request replies to, or the zero ID.
func replyTarget(c *edge.Call, sent *commentInput) (domain.ID, error) {
	if sent != nil {
		return sent.Parent, nil
	}
	s, err := c.Query("reply")
	if err != nil {
		return domain.ID{}, err
	}
	return edge.OptionalID(s)
}

func (g *Handlers) newThreadView(c *edge.Call, page *domain.TreePage, linked domain.ID) (*threadView, error) {
	post := &page.Post.Post
	viewer := c.Viewer()
	shared := controls{
		SignedIn:    c.Caller != nil,
		Suspended:   c.Restricted(domain.SanctionBan),
		CanBookmark: c.Caller != nil,
		CanReply: !c.Restricted(domain.SanctionMute) && (c.Caller == nil || c.Caller.Approval == "") &&
			(viewer.Moderates || !post.Locked()),
	}
	t := &threadView{
		openingPost: g.newOpeningPost(c, post, shared),
		Comments:    page.Post.Comments,
		ActiveAt:    page.Post.ActiveAt,
		Order:       page.Order,
		Rest:        page.Rest,
		Unopened:    page.Unread.New,
		Format:      domain.Markdown,
		CanFollow:   c.Caller != nil,
		Mentions:    g.mentionsURL(c),
		Images:      newImageFields(c, nil),
	}
	links := g.TopicLinks(c)
	t.Titles = links.TitlesIn(post.Body)
	for i := range page.MergedPosts {
		t.merged = append(t.merged, g.newOpeningPost(c, &page.MergedPosts[i], shared))
		t.merged[i].Merged = true
		t.merged[i].Titles = links.TitlesIn(page.MergedPosts[i].Body)
	}
	copy(t.participants[:], page.Participants)
	t.Thread = nest(page.Rows)
	for i := range page.Rows {
		m := &page.Rows[i].Comment
		g.nameEditor(c, &t.Thread[i].Content)
		t.Thread[i].Renames = g.RenamesIn(c.Context(), &m.Content, m.Text)
		t.Thread[i].Titles = links.TitlesIn(m.Text)
		if page.Rows[i].More > 0 {
			t.Thread[i].GapURL = gapURL(&page.Rows[i], page.Order)
		}
	}
	t.Following, _ = c.Following(post.ID) // the thread is readable without it, and following twice does no harm
	if err := t.personalize(c, shared, linked); err != nil {
		return nil, err
	}
	g.addHelpline(c, t)
	if err := g.explainOwnItems(c, t); err != nil {
		return nil, err
	}
	if err := g.addModeration(c, t); err != nil {
		return nil, err
	}
	return t, g.linkAppeals(c, t)
}

// setComposer fills the composer, and places it under its parent. If the parent is gone, the text stays in the composer
// at the end of the page.
func (t *threadView) setComposer(c *edge.Call, parent domain.ID, sent *commentInput) {
	var notes []domain.DraftNote
	if sent != nil {
		notes = sent.notes
		t.Text = sent.Text
		t.Preview = sent.Preview
		t.Images.List = sent.Images.All()
	}
	t.Check = NewDraftCheck(c, api.Draft{Post: t.Post.ID, Format: t.Format}, notes)

	i := slices.IndexFunc(t.Thread, func(row threadComment) bool { return row.ID == parent && !row.Placeholder })
	if !parent.IsZero() && i >= 0 && t.CanReply {
		t.Parent = &t.Thread[i]
		t.Parent.HasComposer = true
	}
}

func (t *threadView) setLinks(c *edge.Call, page *domain.TreePage) {
	t.Previous = commentsURL(t.Post.ID, page.Previous)
	if !page.Branch.IsZero() {
		root := &page.Rows[0].Comment
		t.Branch = web.LinkToComment(t.Post.ID, cmp.Or(root.Parent, root.ID))
	}
	t.ViewURL = viewURL(page, c.At)
	if !page.NextUnread.IsZero() {
		t.NextUnread = linkInOrder(t.Post.ID, page.NextUnread, page.Order)
	}
	if page.PageReadUpTo.IsZero() {
		return
	}

	query := url.Values{markParameter: {"1"}}
	for _, name := range []string{"sort", "limit", "cursor", "branch", "comment"} {
		if value := c.QueryArgs().Peek(name); len(value) > 0 {
			query.Set(name, string(value))
		}
	}
	if t.Parent != nil {
		query.Set("reply", t.Parent.ID.String())
	}
	t.MarkURL = (&url.URL{Path: "/posts/" + t.Post.ID.String(), RawQuery: query.Encode()}).String()
}

// commentsURL returns the link to a page of comments, or "" without a cursor.
func commentsURL(post domain.ID, cursor string) string {
	if cursor == "" {
		return ""
	}
	return "/posts/" + post.String() + "?cursor=" + url.QueryEscape(cursor) + "#comments"
}
