package embed

import (
	"net/http"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/pages/pageurl"
)

// pageView is the data of the admin page that shows one page of another site.
type pageView struct {
	pageRow
	Rows     []commentRow
	Selected bool   // Rows has only the comment that the link names
	Typed    string // the title in the form
	Noticed  []domain.Ticket
}

// A commentRow is a comment with the ticket that decides it, if it is held.
type commentRow struct {
	domain.Comment
	Ticket domain.ID
}

// PageCommentsPage lists a page's comments, newest first. With ?comment=, it shows only that one. The widget links
// here, so a forum's topic leads to its own page.
func (g *Handlers) PageCommentsPage(c *edge.Call) error { return g.showPage(c, http.StatusOK, nil) }

func (g *Handlers) showPage(c *edge.Call, status int, f *web.FormErrors) error {
	const op = "embed.showPage"
	id, err := c.ID("post")
	if err != nil {
		return err
	}
	selected, err := edge.OptionalID(string(c.QueryArgs().Peek("comment")))
	if err != nil {
		return err
	}

	root := g.ThreadOf(id).Root
	switch {
	case g.IsPage(root):
	case selected.IsZero():
		return c.SeeOther(threadPath(root))
	default:
		return c.SeeOther(web.LinkToComment(root, selected))
	}

	scope := "page/" + root.String()
	list, err := c.Page(scope)
	if err != nil {
		return err
	}
	list.Newest = true
	if !selected.IsZero() {
		list.IDs = []domain.ID{selected}
	}
	thread, err := g.Services.Query.Thread(c.Context(), c.Viewer(), root, list)
	if err != nil {
		return domain.Wrap(op, err)
	}

	v := pageView{pageRow: pageRowOf(c, &thread.Post), Selected: !selected.IsZero()}
	v.Host = g.HostPageForStaff(c.Context(), root, domain.ID{})
	v.Typed = v.Title
	if c.Sent != nil && c.Sent.Values.Has("title") {
		v.Typed = c.Sent.Get("title")
	}
	if v.Rows, err = commentRows(c, thread.Comments); err != nil {
		return domain.Wrap(op, err)
	}
	if v.Noticed, err = g.noticeTickets(c, v.pageRow); err != nil {
		return err
	}

	view := web.View{Title: "Pages", Errors: f, Data: &v}
	web.Links(c, &view, edge.PagesPath+"/"+root.String(), list, c.Next(scope, thread.Next))
	return g.Render(c, status, "page_comments.html", view)
}

func commentRows(c *edge.Call, comments []domain.Comment) ([]commentRow, error) {
	rows := make([]commentRow, len(comments))
	for i, m := range comments {
		rows[i].Comment = m
		if m.Status != domain.Held {
			continue
		}

		filter := domain.TicketFilter{Undecided: true, Kind: domain.TicketHeld, Author: m.Author.ID}
		open, err := c.HandledTickets(filter, domain.Page{Limit: domain.MaxLimit})
		if err != nil {
			return nil, err
		}
		for _, t := range open.Tickets {
			if t.Subject == m.ID {
				rows[i].Ticket = t.ID
			}
		}
	}
	return rows, nil
}

// PageForm closes, opens, restores or renames a page.
func (g *Handlers) PageForm(c *edge.Call, f *edge.Form) error {
	post, err := g.moderatedThread(c)
	if err != nil {
		return err
	}
	if !g.IsPage(post.ID) {
		return edge.NotFound()
	}

	done, err := g.changePage(c, &post, f)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error { return g.showPage(c, status, f) })
	}
	return web.RedirectWithFlash(c, g.Back(c, edge.PagesPath+"/"+post.ID.String()), done)
}

// changePage returns the name of the flash message.
func (g *Handlers) changePage(c *edge.Call, post *domain.Post, f *edge.Form) (string, error) {
	c.AuditTarget("post", post.ID.String())
	switch f.Get("do") {
	case "close":
		return "page-closed", g.content.ChangeThread(c, post.ID, domain.LockThread)
	case "open":
		c.AuditAction("thread.unlock")
		return "page-opened", g.content.ChangeThread(c, post.ID, domain.UnlockThread)
	case "restore":
		c.AuditAction("thread.restore")
		return "pages-restored", g.restorePage(c, post)
	case "title":
		c.AuditAction("post.edit")
		return "noted", g.renamePage(c, post, strings.TrimSpace(f.Get("title")))
	}
	return "", domain.Errorf(domain.BadRequest, "")
}

// renamePage sets a page's title. Without one, the page is named after its site until staff enter a title, and it no
// longer publishes the path that came with the old one.
func (g *Handlers) renamePage(c *edge.Call, post *domain.Post, title string) error {
	if !post.Visible() { // the new revision would publish it
		return domain.Errorf(domain.Conflict, "This page was removed. Restore it before you change its title.")
	}
	if title != "" {
		return g.publishPage(c, post, domain.TitleThread{Title: title, Body: post.Body})
	}

	page, err := pageurl.Parse(post.Body)
	if err != nil || !post.Embedded {
		return domain.InvalidField("title", "Enter a %s.", "title")
	}
	return g.publishPage(c, post,
		domain.TitleThread{Title: domain.ImportedTitle(page.Site), Body: page.Origin, TitledBy: post.ID})
}

// restorePage publishes a removed page again.
func (g *Handlers) restorePage(c *edge.Call, post *domain.Post) error {
	return g.publishPage(c, post, domain.TitleThread{Title: post.Title, Body: post.Body, TitledBy: post.TitledBy})
}

// publishPage gives a page a new, published revision with the Title, Body and TitledBy of cmd.
func (g *Handlers) publishPage(c *edge.Call, post *domain.Post, cmd domain.TitleThread) error {
	cmd.Meta = c.FreshMeta()
	cmd.Thread = post.ID
	cmd.Rev = post.Rev
	cmd.ByStaff = true
	pos, err := g.Services.PageLinks.TitleThread(c.Context(), cmd)
	if err == nil {
		committed(c, pos)
	}
	return domain.Wrap("embed.publishPage", err)
}
