package embed

import (
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// plainLinkPath leads from a page's URL or key to its thread on this server.
const plainLinkPath = "/embed/thread"

// firstCommentView is the data of the form for the first comment on a page.
type firstCommentView struct {
	Site, URL, Action, Text string
	Format                  domain.TextFormat
	Check                   *web.DraftCheck
}

// firstComment is a form that is shown again, with the reasons for that.
type firstComment struct {
	text   string
	notes  []domain.DraftNote
	errors *web.FormErrors
}

// ThreadPage redirects to a page's thread. If there is none yet, it shows a form for the first comment.
func (g *Handlers) ThreadPage(c *edge.Call) error {
	p, err := g.requestedPage(c)
	if err != nil {
		return err
	}
	switch post, err := g.threadOf(c, p); {
	case err != nil:
		return err
	case post != nil && !post.Post.Visible():
		return errClosed()
	case post != nil:
		return c.SeeOther(threadPath(post.Post.ID))
	case p.Address == "":
		return domain.InvalidField("url", "The first comment on a page needs the page’s URL.")
	}
	return g.showFirstComment(c, http.StatusOK, p, firstComment{})
}

// showFirstComment shows the site's name, but not the page's path: anyone can make a link with any path.
func (g *Handlers) showFirstComment(c *edge.Call, status int, p page, sent firstComment) error {
	v := firstCommentView{
		Site:   p.Site,
		URL:    p.URL(),
		Action: plainLinkPath + "?" + p.query(),
		Text:   sent.text,
		Format: domain.Markdown,
	}
	target := api.Draft{EmbedPage: api.EmbedPage{URL: p.URL(), Key: p.key}, Format: v.Format}
	v.Check = content.NewDraftCheck(c, target, sent.notes)
	return g.Render(c, status, "first_comment.html", web.View{
		Title:  "Comments",
		Errors: sent.errors,
		Assets: v.Check.Assets(nil),
		Data:   &v,
	})
}

// FirstCommentForm creates a page's thread with its first comment.
func (g *Handlers) FirstCommentForm(c *edge.Call, f *edge.Form) error {
	p, err := g.requestedPage(c)
	if err != nil {
		return err
	}
	in := api.NewEmbedComment{
		EmbedPage: api.EmbedPage{URL: p.URL(), Key: p.key},
		Text:      f.Get("text"),
		Format:    domain.Markdown,
	}
	draft := api.Draft{EmbedPage: in.EmbedPage, Text: in.Text, Format: in.Format}
	if content.WantsDraftCheck(f) && g.resolvePage(c, &draft) == nil {
		if notes := g.content.FormNotes(c, f, &draft); notes != nil {
			return g.showFirstComment(c, http.StatusOK, p, firstComment{text: in.Text, notes: notes})
		}
	}

	var made domain.Created
	thread, err := g.threadFor(c, p, &in)
	if err == nil {
		made, err = g.content.Reply(c, thread.ID, &in)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showFirstComment(c, status, p, firstComment{text: in.Text, errors: f})
		})
	}
	c.SetPosition(made.Position)
	return web.RedirectWithFlash(c, web.LinkToComment(thread.ID, made.ID), "commented")
}
