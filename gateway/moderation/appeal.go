package moderation

import (
	"net/http"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// appealView is the data of the page on which the author of external content appeals a decision.
type appealView struct {
	domain.KeptText
	Space    domain.Space // only its name and link are shown, because it may be private
	Rejected bool
	Words    string // the appeal's text, as entered
	Sent     bool
	Messages []domain.TicketEntry // from the moderators, about the appeal

	Statement *web.StatementView
}

// loadAppeal verifies the page's signed URL, and loads the item and the decision that it refers to.
func (g *Handlers) loadAppeal(c *edge.Call) (v appealView, err error) {
	signed, _ := c.UserValue("signed").(string)
	decision, ok := domain.AppealedDecision(g.Keys.Secret(), strings.Clone(signed))
	if !ok {
		return v, edge.NotFound()
	}
	v.KeptText, err = g.Services.Moderation.Kept(c.Context(), decision)
	if err == nil {
		v.Space, err = g.Services.Spaces.Space(c.Context(), v.Text.Space)
	}
	v.Rejected = v.Decision.Status == domain.Rejected
	return v, domain.Wrap("moderation.loadAppeal", err)
}

// AppealPage shows an external item, and why it was rejected.
func (g *Handlers) AppealPage(c *edge.Call) error {
	v, err := g.loadAppeal(c)
	if err != nil {
		return err
	}
	if v.Messages, err = g.appealMessages(c, &v.Decision); err != nil {
		return domain.Wrap("moderation.AppealPage", err)
	}
	return g.showAppeal(c, http.StatusOK, &v, nil)
}

// appealMessages returns what moderators wrote to the author in the appeal against a decision, if there is one.
func (g *Handlers) appealMessages(c *edge.Call, d *domain.Decision) ([]domain.TicketEntry, error) {
	filter := domain.TicketFilter{Kind: domain.TicketAppeal, Author: d.Author, Spaces: []string{d.Space}}
	for page := (domain.Page{Limit: domain.MaxLimit}); ; {
		found, err := g.Services.Query.Tickets(c.Context(), filter, page)
		i := slices.IndexFunc(found.Tickets, func(t domain.Ticket) bool {
			return t.Subject == d.Subject && t.Rev == d.Rev && (d.Status != domain.Rejected || t.Contests(d.Ticket))
		})
		if i >= 0 {
			appeal, err := g.Services.Tickets.Case(c.Context(), found.Tickets[i].ID)
			return slices.DeleteFunc(appeal.Timeline, func(e domain.TicketEntry) bool {
				return e.Kind != domain.EntryMessage
			}), err
		}
		if page.After = found.Next; err != nil || page.After == "" {
			return nil, err
		}
	}
}

func (g *Handlers) showAppeal(c *edge.Call, status int, v *appealView, f *web.FormErrors) (err error) {
	if v.Statement, err = g.StatementView(c, v.Decision.Statement()); err != nil {
		return err
	}
	return g.Render(c, status, "appeal.html", web.View{Title: "Appeal", Errors: f, Data: v})
}

// AppealForm opens an appeal ticket with the author's message.
func (g *Handlers) AppealForm(c *edge.Call) error {
	v, err := g.loadAppeal(c)
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	v.Words = f.Get("text")
	if _, err := g.appeal(c, &v.KeptText, "text", v.Words); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showAppeal(c, status, &v, fs)
		})
	}
	v.Sent = true
	return g.showAppeal(c, http.StatusOK, &v, nil)
}

// appeal opens a ticket for an author's appeal. field names the input that has their words.
func (g *Handlers) appeal(c *edge.Call, k *domain.KeptText, field, words string) (t domain.TicketChange, err error) {
	d := &k.Decision
	by := k.Text.Author()
	if d.Status != domain.Rejected {
		return t, domain.Errorf(domain.Conflict, "This content is no longer rejected.")
	}
	if d.InTrial() {
		return t, domain.Errorf(domain.Conflict,
			"Your own filter rejected this item during a trial, so it cannot be appealed here.")
	}
	if err := domain.CheckTicketText(field, words); err != nil {
		return t, err
	}
	meta, err := c.Meta()
	if err != nil {
		return t, err
	}
	t, err = g.Services.Tickets.OpenTicket(c.Context(), domain.OpenTicket{
		Meta:     meta,
		ID:       c.NewID(by.ID.Slot(), meta),
		By:       domain.Principal{ID: by.ID, Name: by.Name},
		Kind:     domain.TicketAppeal,
		Item:     domain.KindText,
		Subject:  d.Subject,
		Rev:      d.Rev,
		Author:   d.Author,
		Text:     words,
		Origin:   d.Ticket,
		OriginBy: d.By,
		Outside:  k.Text.Brief(),
		Space:    k.Text.Space,
	})
	return t, domain.Wrap("moderation.appeal", err)
}
