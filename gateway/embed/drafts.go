package embed

import (
	"net/http"

	"ticketing/api"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
)

// CheckDraft responds with what the marked rules say about a draft. It is in this package because a draft can name a
// page in place of a post.
func (g *Handlers) CheckDraft(c *edge.Call) error {
	var in api.Draft
	if err := c.JSON(&in); err != nil {
		return err
	}
	language, err := g.language(c)
	if err != nil {
		return err
	}
	if err := g.resolvePage(c, &in); err != nil {
		return err
	}

	notes, err := g.content.CheckDraft(c, &in)
	if err != nil {
		return err
	}
	out := api.DraftNotes{Notes: make([]api.DraftNote, len(notes))}
	for i, note := range notes {
		out.Notes[i] = api.DraftNote{
			Message: note.Message,
			Action:  note.Action,
			HTML:    markdown.AbsoluteLinks(string(web.DraftNoteHTML(language, note)), g.Home()),
		}
	}
	return c.Reply(http.StatusOK, &out)
}

// resolvePage sets the post of a draft that names a page, if the page has a thread.
func (g *Handlers) resolvePage(c *edge.Call, in *api.Draft) error {
	if in.EmbedPage == (api.EmbedPage{}) {
		if c.Caller == nil {
			return g.checkOrigin(c)
		}
		return nil
	}

	p, err := g.identify(c, in.EmbedPage)
	if err != nil {
		return err
	}
	post, err := g.threadOf(c, p)
	switch {
	case err != nil || post == nil:
		return err
	case !post.Post.Visible():
		return errClosed()
	}
	in.Post = post.Post.ID
	return nil
}
