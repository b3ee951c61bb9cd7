package embed

import (
	"cmp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// CreateComment adds a comment to a page's thread, which it creates if necessary.
func (g *Handlers) CreateComment(c *edge.Call) error {
	var in api.NewEmbedComment
	if err := c.JSON(&in); err != nil {
		return err
	}
	address, err := g.account.CheckGuestEmail(c, in.Email)
	if err != nil {
		return err
	}

	p, err := g.identify(c, in.EmbedPage)
	if err != nil {
		return err
	}
	thread, err := g.threadFor(c, p, &in)
	if err != nil {
		return err
	}
	reported := reportedPage(&thread, p, in.Title)
	comment, err := g.content.CreateCommentIn(c, thread.ID, &in, reported)
	if err != nil {
		return err
	}
	if err := g.notifications.SaveGuestEmail(c, address, comment); err != nil {
		return err
	}

	if err := g.completeTitle(c, &thread, p, in.Title); err != nil { // the next comment tries again
		g.Log.Warn("setting the title of a page's thread failed", "post", thread.ID, "error", err)
	}
	return nil
}

// threadFor returns the thread for a new comment. It creates one only for a valid comment.
func (g *Handlers) threadFor(c *edge.Call, p page, in *api.NewEmbedComment) (thread domain.Post, err error) {
	_, localeErr := c.Locale(in.Locale)
	_, keyErr := c.Meta()
	textErr := domain.CheckCommentWithImages(in.Text, in.Images.Images())
	if err := cmp.Or(textErr, localeErr, keyErr); err != nil {
		return thread, err
	}
	switch post, err := g.threadOf(c, p); {
	case err != nil:
		return thread, err
	case post != nil && !post.Post.Visible():
		return thread, errClosed()
	case post != nil:
		return post.Post, nil
	case p.Address == "":
		return thread, domain.InvalidField("url", "The first comment on a page needs the page’s URL.")
	case !in.ParentID.IsZero():
		return thread, domain.InvalidField("parentId", "The comment you are replying to no longer exists.")
	}

	id, err := g.startThread(c, p, in.Title)
	if err != nil {
		return thread, err
	}
	thread, err = g.Services.Posts.Post(c.Context(), id)
	return thread, domain.Wrap("embed.threadFor", err)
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
		Title:    titleOf(p, title),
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

// siteAccount returns the account that owns a site's threads, and creates it if necessary. Nobody can sign in to it.
func (g *Handlers) siteAccount(c *edge.Call, p page) (domain.Author, error) {
	email := edge.PageAccountEmail(p.space, p.Site)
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
