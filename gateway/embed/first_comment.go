package embed

import (
	"cmp"
	"strings"

	"github.com/valyala/fasthttp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/pageurl"
)

// CreateComment adds a comment to a page's thread, which it creates if necessary.
func (g *Handlers) CreateComment(c *edge.Call) error {
	var in api.NewEmbedComment
	if err := c.JSON(&in); err != nil {
		return err
	}
	thread, err := g.threadFor(c, &in)
	if err == nil {
		err = g.content.CreateCommentIn(c, thread, &in)
	}
	if err != nil {
		return err
	}
	if err := g.completeTitle(c, &in); err != nil { // the comment is stored, and the next one tries again
		g.Log.Warn("setting the title of a page's thread failed", "post", thread, "error", err)
	}
	return nil
}

// completeTitle gives a thread its page's title, if the first comment had none or was not allowed to set it.
func (g *Handlers) completeTitle(c *edge.Call, in *api.NewEmbedComment) error {
	title := domain.ImportedTitle(in.Title)
	if title == "" || c.Caller.Guest || !g.HasFormat(domain.Format7) {
		return nil
	}
	p, err := g.identify(c, in.EmbedPage)
	if err != nil || p.Address == "" {
		return err
	}
	thread, err := g.threadOf(c, p)
	if err != nil || thread == nil || !isUntitled(&thread.Post) || thread.Post.Title == title ||
		domain.CheckPost(title, p.URL()) != nil || !g.mayPublish(c, p, title) {
		return err
	}
	_, err = g.Services.PageLinks.TitleThread(c.Context(),
		domain.TitleThread{Meta: c.FreshMeta(), Thread: thread.Post.ID, Title: title, Body: p.URL()})
	return err
}

// isUntitled reports whether a page's thread still has the title that startThread made from its site or its URL.
func isUntitled(post *domain.Post) bool {
	p, err := pageurl.Parse(post.Body)
	return post.Embedded && post.Rev == 1 && err == nil &&
		(post.Title == domain.ImportedTitle(p.Site) || post.Title == titleFromURL(p))
}

func titleFromURL(p pageurl.Page) string { return domain.ImportedTitle(p.Site + readable(p.Target)) }

// threadFor returns the thread for a new comment. It creates one only for a valid comment.
func (g *Handlers) threadFor(c *edge.Call, in *api.NewEmbedComment) (thread domain.ID, err error) {
	p, err := g.identify(c, in.EmbedPage)
	if err != nil {
		return thread, err
	}
	_, localeErr := c.Locale(in.Locale)
	_, keyErr := c.Meta()
	textErr := domain.CheckCommentWithImages(in.Text, in.Images.Images())
	if err := cmp.Or(textErr, c.CheckTextFormat(in.Format), localeErr, keyErr); err != nil {
		return thread, err
	}
	switch post, err := g.threadOf(c, p); {
	case err != nil:
		return thread, err
	case post != nil && !post.Post.Visible():
		return thread, errClosed()
	case post != nil:
		return post.Post.ID, nil
	case p.Address == "":
		return thread, domain.InvalidField("url", "The first comment on a page needs the page’s URL.")
	case !in.ParentID.IsZero():
		return thread, domain.InvalidField("parentId", "The comment you are replying to no longer exists.")
	}
	return g.startThread(c, p, in.Title)
}

func errClosed() error { return domain.CodeThreadLocked.Errorf("Comments are closed.") }

// startThread creates a page's thread, unless another request was faster. The thread belongs to an account that stands
// for the site, so that the first commenter can neither edit nor delete it.
func (g *Handlers) startThread(c *edge.Call, p page, title string) (domain.ID, error) {
	author, err := g.siteAccount(c, p)
	if err != nil {
		return domain.ID{}, domain.Wrap("embed.startThread", err)
	}
	post := domain.CreatePost{
		ID:       domain.NewID(p.name().ID().Slot(), c.At, edge.Entropy()),
		Author:   author,
		Title:    cmp.Or(domain.ImportedTitle(title), titleFromURL(p.Page)),
		Body:     p.URL(),
		Standing: &domain.Standing{By: author.ID, Status: domain.Approved},
		Space:    p.space,
		Embedded: true,
	}
	if post.Check() != nil || !g.mayPublish(c, p, post.Title) {
		post.Title = domain.ImportedTitle(p.Site)
		post.Body = p.Origin
	}
	link, pos, err := g.content.LinkPage(c.Context(), domain.LinkPage{
		Link:   domain.PageLink{Name: p.name(), Thread: post.ID, URL: p.URL()},
		Create: &post,
	})
	if err != nil {
		return domain.ID{}, domain.Wrap("embed.startThread", err)
	}
	c.AwaitVisible(pos)
	return link.Thread, nil
}

// mayPublish reports whether the space's rules allow a title and a URL that the visitor's browser has reported. The
// rules see them as the first post of an account as old as the visitor's. A guest's are never published.
func (g *Handlers) mayPublish(c *edge.Call, p page, title string) bool {
	if c.Viewer().Moderates || c.Caller.Guest {
		return !c.Caller.Guest
	}
	id := p.name().ID().String()
	verdicts, err := g.Services.Moderation.Judge(c.Context(), c.FreshMeta(), []domain.JudgeText{{
		Text:      domain.OutsideText{Space: p.space, Key: id, Writer: id, Title: title, Text: readable(p.Target)},
		Since:     c.Caller.User.Time(),
		Rev:       1,
		Kind:      domain.KindPost,
		Anonymous: g.HasFormat(domain.Format9), // rules must not label a page as if it were an author
	}})
	return err == nil && verdicts[0].Action == domain.ActionAllow
}

// readable undoes the percent-encoding of a path and query, so that it cannot hide words from the rules.
func readable(target string) string {
	decoded := fasthttp.AppendUnquotedArg(nil, []byte(target)) // unlike net/url, it tolerates malformed escapes
	return domain.ImportedText(strings.ToValidUTF8(string(decoded), " "))
}

// siteAccount returns the account that owns a site's threads, and creates it if necessary. Nobody can sign in to it.
func (g *Handlers) siteAccount(c *edge.Call, p page) (domain.Author, error) {
	email := domain.PageName{Space: p.space, Address: p.Site}.ID().String() + "@import.invalid"
	id, err := g.Services.Users.UserID(c.Context(), email, c.At)
	if err != nil {
		return domain.Author{}, err
	}
	u, err := g.Services.Users.SignUp(c.Context(), domain.SignUp{
		Meta:     c.FreshMeta(),
		ID:       id,
		Email:    email,
		Name:     domain.ImportedName(p.Site),
		Roles:    domain.RoleUser,
		Existing: true,
	})
	return domain.Author{ID: u.ID, Name: u.Name}, err
}
