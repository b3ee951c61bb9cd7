package content

import (
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
)

// threadLength is how many comments a page of a thread shows.
const threadLength = 50

// feedView is what the page of all discussions shows.
type feedView struct {
	Posts  []domain.FeedPost
	Active bool   // by their activity; else the newest first
	Sample string // see sampleOffer
}

func (g *Handlers) FeedPage(c *edge.Call) error {
	if err := c.AwaitPosition(); err != nil {
		return err
	}
	active, err := g.orderOf(c)
	if err != nil {
		return err
	}
	path, scope := web.LinkToSpace(c.Slug()), feedScope(active)
	if active {
		path += "?sort=active"
	}
	page, err := c.Page(scope)
	if err != nil {
		return err
	}
	page.Active, page.Space = active, c.Slug()
	f, err := g.Services.Query.Feed(c.Context(), c.Viewer(), page)
	if err != nil {
		return domain.Wrap("gateway.feedPage", err)
	}
	sample := g.sampleOffer(c, len(f.Posts) == 0 && !c.QueryArgs().Has("cursor"))
	v := web.View{Title: "Discussions", Tab: "feed", Data: &feedView{f.Posts, active, sample}}
	web.Links(c, &v, path, page, c.Next(scope, f.Next))
	return g.Render(c, http.StatusOK, "feed.html", v)
}

// orderCookie keeps the order in which somebody wants to see the discussions.
const (
	orderCookie = "order"
	orderAge    = 365 * 24 * 3600 // seconds
)

// orderOf returns whether the discussions are shown by their activity: as the address says, or as it said the last
// time. What a page in another tab asks for by itself is nobody's choice.
func (g *Handlers) orderOf(c *edge.Call) (active bool, err error) {
	kept := g.Keeps(c, orderCookie) == "active"
	args := c.QueryArgs()
	if !args.Has("sort") {
		return kept && !args.Has("cursor"), nil
	}
	active, err = c.ByActivity()
	if err != nil || active == kept || c.Request.Header.Peek("HX-Request") != nil {
		return active, err
	}
	if active {
		g.Keep(c, orderCookie, "active", orderAge)
	} else {
		g.Keep(c, orderCookie, "", -1)
	}
	return active, nil
}

// threadComment is a comment at its place in the tree. It is a cache key, so it must stay comparable.
type threadComment struct {
	domain.Comment
	Level int
	Mine  bool      // its author looks at it
	Ours  bool      // who looks at it may change it
	Why   *judgedBy // who held or rejected it; nil: nobody, or the reader is not its author
	// Appeal is the reader's appeal for it, if there is one.
	Appeal domain.ID
	// ReadOnly hides the controls for writing from a suspended reader.
	ReadOnly bool
}

// amended is what an item's author and moderators read of a moderator's edit.
type amended struct {
	domain.Amendment
	Editor string // for moderators
}

// amendedOf returns that, nil if its author wrote the item as it is, or the reader is somebody else.
func amendedOf(c *domain.Content, mine, ours bool) *amended {
	if !ours || c.Amendment == nil {
		return nil
	}
	a := &amended{Amendment: *c.Amendment}
	a.Text = markdown.Plain(c.Format, a.Text)
	if !mine {
		a.Editor = a.By.Name
	}
	return a
}

// Amended is for the template.
func (t *threadComment) Amended() *amended { return amendedOf(&t.Content, t.Mine, t.Ours) }

// maxLevel is how far replies are indented; deeper ones stay there.
const maxLevel = 4

// threadView is what the page of a post shows.
type threadView struct {
	domain.FeedPost
	Mine, Ours bool
	Why        *judgedBy // as of a comment
	Appeal     domain.ID
	Thread     []threadComment
	Linked     *threadComment    // the comment that the address names, if this page of the thread does not hold it
	Parent     *domain.Comment   // whom the form answers
	Text       string            // what the form holds
	Format     domain.TextFormat // of what is written into it
	Preview    *web.Written      // of it, if it was asked for
}

// Amended is for the template.
func (t *threadView) Amended() *amended { return amendedOf(&t.Post.Content, t.Mine, t.Ours) }

// Fragments lets the page take the comments' HTML from the cache. A key contains the viewer's flags, so a fragment is
// shared only among viewers who get the same controls.
func (t *threadView) Fragments() []web.Fragment {
	all := make([]web.Fragment, len(t.Thread))
	for i := range t.Thread {
		c := &t.Thread[i]
		all[i] = web.Fragment{Template: "comment", Data: c, Time: c.CreatedAt,
			Bytes: len(c.Text) + len(c.ShownText) + len(c.Reason)}
		if c.Why == nil && c.Amendment == nil { // these pointers differ in every request, so the key would never match
			all[i].Key = *c
		}
	}
	return all
}

func (g *Handlers) PostPage(c *edge.Call) error {
	return g.showPost(c, http.StatusOK, nil, nil)
}

// showPost shows a post with its thread. sent is a comment that could not be taken, with its faults.
func (g *Handlers) showPost(c *edge.Call, status int, sent *commentInput, f *web.Faults) error {
	id, err := c.ID("post")
	if err != nil {
		return err
	}
	c.Many = threadLength
	t, next, err := g.thread(c, id)
	if err != nil {
		return err
	}
	out := threadView{FeedPost: t.Post, Thread: tree(marked(&t), c.Viewer()),
		Format: c.Writes()}
	out.Mine, out.Ours = isMine(c.Viewer(), t.Post.Post.Author.ID), c.Viewer().Sees(t.Post.Post.Author.ID)
	for i := range out.Thread {
		out.Thread[i].ReadOnly = c.Suspended()
	}
	if err := g.aim(c, &out, sent); err != nil {
		return err
	}
	if err := g.whys(c, &out); err != nil {
		return err
	}
	if err := g.appealed(c, &out); err != nil {
		return err
	}
	v := web.View{Title: t.Post.Post.Title, Quoted: true, Tab: "feed", Faults: f, Data: &out}
	after, _ := c.Query("cursor")
	web.Links(c, &v, "/posts/"+id.String(), domain.Page{After: after}, next)
	return g.Render(c, status, "post.html", v)
}

// aim finds the comments that a page's address names: the one that the form answers, and the one that it points to.
func (g *Handlers) aim(c *edge.Call, t *threadView, sent *commentInput) error {
	parent := domain.ID{}
	if sent != nil {
		t.Text, t.Preview, parent = sent.Text, sent.Preview, sent.Parent
	} else if s, err := c.Query("reply"); err != nil {
		return err
	} else if parent, err = edge.OptionalID(s); err != nil {
		return err
	}
	if !parent.IsZero() {
		m, err := g.commentOf(c, t.Post.ID, parent)
		if domain.KindOf(err) == domain.OK {
			t.Parent = &m
		} else if domain.KindOf(err) != domain.NotFound {
			return err
		}
	}
	s, err := c.Query("comment")
	if err != nil {
		return err
	}
	linked, err := edge.OptionalID(s)
	if err != nil || linked.IsZero() {
		return err
	}
	for i := range t.Thread {
		if t.Thread[i].ID == linked {
			return nil
		}
	}
	m, err := g.commentOf(c, t.Post.ID, linked)
	if domain.KindOf(err) == domain.NotFound {
		return nil
	} else if err != nil {
		return err
	}
	one := tree([]domain.Comment{m}, c.Viewer())
	t.Linked, one[0].ReadOnly = &one[0], c.Suspended()
	return nil
}

func isMine(v domain.Viewer, author domain.ID) bool { return !v.ID.IsZero() && v.ID == author }

// tree puts replies behind their parents, as far as both are on the page. Parents come before their replies.
func tree(comments []domain.Comment, v domain.Viewer) []threadComment {
	here := make(map[domain.ID]bool, len(comments))
	replies := make(map[domain.ID][]int)
	for i := range comments {
		parent := comments[i].Parent
		if !here[parent] {
			parent = domain.ID{}
		}
		replies[parent] = append(replies[parent], i)
		here[comments[i].ID] = true
	}
	out := make([]threadComment, 0, len(comments))
	var walk func(parent domain.ID, level int)
	walk = func(parent domain.ID, level int) {
		for _, i := range replies[parent] {
			author := comments[i].Author.ID
			out = append(out, threadComment{Comment: comments[i], Level: min(level, maxLevel),
				Mine: isMine(v, author), Ours: v.Sees(author)})
			walk(comments[i].ID, level+1)
		}
	}
	walk(domain.ID{}, 0)
	return out
}
