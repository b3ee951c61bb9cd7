package sanctions

import (
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/legalnotices"
	"ticketing/gateway/web"
)

const listPath = "/moderation/sanctions"

func staffPath(id domain.ID) string { return listPath + "/" + id.String() }

// ListPage shows the active sanctions of a space or of the server.
func (g *Handlers) ListPage(c *edge.Call) error {
	found, page, err := g.active(c)
	if err != nil {
		return err
	}
	v := web.View{Title: "Active sanctions", Tab: "sanctions", Data: g.SanctionViews(c, found.Sanctions...)}
	web.Links(c, &v, listPath+web.InSpace(c.Slug()), page, found.Next)
	return g.Render(c, http.StatusOK, "sanctions.html", v)
}

// StaffPage shows a sanction to a moderator.
func (g *Handlers) StaffPage(c *edge.Call) error {
	s, err := g.findAsStaff(c)
	if err != nil {
		return err
	}
	v := staffView{SanctionView: g.SanctionViews(c, s)[0]}
	if v.Noticed, err = g.noticeTickets(c, &s); err != nil {
		return err
	}
	return g.Render(c, http.StatusOK, "sanction.html", web.View{Title: v.Label(), Data: v})
}

// staffView is a sanction as a moderator sees it.
type staffView struct {
	web.SanctionView
	Noticed []domain.Ticket
}

// noticeTickets returns the tickets with legal notices that matter to the undo of a ban's removal.
func (g *Handlers) noticeTickets(c *edge.Call, s *domain.Sanction) ([]domain.Ticket, error) {
	if state := s.Removal.State; state != domain.ContentRemoving && state != domain.ContentRemoved {
		return nil, nil
	}
	return legalnotices.BehindSanction(g.Web, c, s.Author, s.ID)
}

// LiftForm ends a sanction.
func (g *Handlers) LiftForm(c *edge.Call) error {
	return g.endForm(c, domain.LiftSanction{}, "sanction-lifted")
}

// UndoForm ends a ban and restores the content that it removed. If the form came from a page that did not show the
// legal notices about that content, it leads to the ban's page instead.
func (g *Handlers) UndoForm(c *edge.Call) error {
	s, err := g.findAsStaff(c)
	if err != nil {
		return err
	}
	noticed, err := g.noticeTickets(c, &s)
	if err != nil {
		return err
	}

	if len(noticed) > 0 {
		if _, err := c.Form(); err != nil {
			return err
		}
		if legalnotices.Unseen(c, noticed) {
			return web.RedirectWithFlash(c, staffPath(s.ID), "notice-unread")
		}
	}
	return g.endForm(c, domain.LiftSanction{Restore: true}, "sanction-undone")
}

func (g *Handlers) endForm(c *edge.Call, cmd domain.LiftSanction, notice string) error {
	s, err := g.findAsStaff(c)
	if err == nil {
		_, err = g.lift(c, s, cmd)
	}
	if err != nil {
		return err
	}
	return web.RedirectWithFlash(c, g.Back(c, staffPath(s.ID)), notice)
}

// ownView is a sanction as its account sees it.
type ownView struct {
	web.SanctionView
	Text string // of the appeal form
	// EndsReading says that a ban would keep the account from reading a private space.
	EndsReading bool
}

// OwnPage shows a sanction to its account, with the form for an appeal. Moderators are sent to their own page.
func (g *Handlers) OwnPage(c *edge.Call) error {
	s, _, err := g.find(c)
	if err != nil {
		return err
	}
	if s.Author != c.Caller.User {
		return c.SeeOther(staffPath(s.ID))
	}
	return g.showOwn(c, http.StatusOK, &s, "", nil)
}

func (g *Handlers) showOwn(c *edge.Call, status int, s *domain.Sanction, text string, f *web.FormErrors) error {
	v := ownView{SanctionView: g.SanctionViews(c, *s)[0], Text: text}
	v.EndsReading = !c.CanRead(s.Space) || (s.ServerWide && g.AnySpace())
	return g.Render(c, status, "own_sanction.html", web.View{Title: v.Label(), Errors: f, Data: v})
}

// AppealForm opens the account's appeal against a sanction.
func (g *Handlers) AppealForm(c *edge.Call) error {
	s, _, err := g.find(c)
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	if s.Author != c.Caller.User {
		return errNotFound()
	}
	made, err := g.appeal(c, &s, f.Get("text"))
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.showOwn(c, status, &s, f.Get("text"), faults)
		})
	}
	return web.RedirectWithFlash(c, "/tickets/"+made.Ticket.ID.String(), "appealed")
}
