package spaces

import (
	"net/http"
	"slices"
	"strings"

	"ticketing"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// appealView is the page on which the author of a text of another system asks to look again at a decision.
type appealView struct {
	ticketing.KeptText
	Rejected bool
	Words    string // the author's, as they were entered
	Sent     bool
	Messages []ticketing.TicketEntry // from the moderators, about the appeal
}

// appealed reads what the signed address of the page is about.
func (g *Handlers) appealed(c *edge.Call) (v appealView, err error) {
	signed, _ := c.UserValue("signed").(string)
	decision, ok := ticketing.AppealedDecision(g.Keys.Secret(), strings.Clone(signed))
	if !ok {
		return v, edge.NotFound()
	}
	v.KeptText, err = g.Services.Moderation.Kept(c.Context(), decision)
	v.Rejected = v.Decision.Status == ticketing.Rejected
	return v, ticketing.Wrap("spaces.appealed", err)
}

// AppealPage shows a text, and why it was rejected.
func (g *Handlers) AppealPage(c *edge.Call) error {
	v, err := g.appealed(c)
	if err != nil {
		return err
	}
	if v.Messages, err = g.appealMessages(c, &v.Decision); err != nil {
		return ticketing.Wrap("spaces.AppealPage", err)
	}
	return g.showAppeal(c, http.StatusOK, &v, nil)
}

// appealMessages returns what moderators wrote to the author in the appeal against a decision, if there is one.
func (g *Handlers) appealMessages(c *edge.Call, d *ticketing.Decision) ([]ticketing.TicketEntry, error) {
	filter := ticketing.TicketFilter{Kind: ticketing.TicketAppeal, Author: d.Author, Spaces: []string{d.Space}}
	for page := (ticketing.Page{Limit: ticketing.MaxLimit}); ; {
		found, err := g.Services.Query.Tickets(c.Context(), filter, page)
		i := slices.IndexFunc(found.Tickets, func(t ticketing.Ticket) bool {
			return t.Subject == d.Subject && t.Rev == d.Rev
		})
		if i >= 0 {
			appeal, err := g.Services.Tickets.Case(c.Context(), found.Tickets[i].ID)
			return slices.DeleteFunc(appeal.Timeline, func(e ticketing.TicketEntry) bool {
				return e.Kind != ticketing.EntryMessage
			}), err
		}
		if page.After = found.Next; err != nil || page.After == "" {
			return nil, err
		}
	}
}

func (g *Handlers) showAppeal(c *edge.Call, status int, v *appealView, f *web.Faults) error {
	return g.Render(c, status, "appeal.html", web.View{Title: "Appeal", Faults: f, Data: v})
}

// AppealForm makes a ticket of what the author says.
func (g *Handlers) AppealForm(c *edge.Call) error {
	v, err := g.appealed(c)
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	v.Words = f.Get("text")
	if err := g.appeal(c, &v); err != nil {
		return g.ShowAgain(c, err, func(status int, fs *web.Faults) error { return g.showAppeal(c, status, &v, fs) })
	}
	v.Sent = true
	return g.showAppeal(c, http.StatusOK, &v, nil)
}

func (g *Handlers) appeal(c *edge.Call, v *appealView) error {
	if !v.Rejected {
		return ticketing.Errorf(ticketing.Conflict, "This text is not rejected any more.")
	}
	if err := ticketing.CheckTicketText("text", v.Words); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	d, by := &v.Decision, v.Text.Author()
	_, err = g.Services.Tickets.OpenTicket(c.Context(), ticketing.OpenTicket{
		Meta: meta, ID: c.NewID(by.ID.Slot(), meta), By: ticketing.Principal{ID: by.ID, Name: by.Name},
		Kind: ticketing.TicketAppeal, Item: ticketing.KindText, Subject: d.Subject, Rev: d.Rev, Author: d.Author,
		Text: v.Words, Origin: d.Ticket, Outside: v.Text.Brief(), Space: v.Text.Space})
	return ticketing.Wrap("spaces.appeal", err)
}
