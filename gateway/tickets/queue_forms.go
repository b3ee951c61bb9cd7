package tickets

import (
	"cmp"
	"net/url"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// handleTicketForm applies a form of the queue to a ticket, and redirects.
func (g *Handlers) handleTicketForm(c *edge.Call, do func(domain.Meta, *edge.Form, domain.ID) (domain.TicketChange, error), done string, onward bool) error {
	id, f, err := c.ItemForm()
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	var changed domain.TicketChange
	if err == nil {
		changed, err = do(meta, f, id)
	}
	if err != nil {
		err = domain.Wrap("gateway.handleTicketForm", err)
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showReview(c, status, f, fs)
		})
	}
	c.SetPosition(changed.Position)
	filter, _, err := g.FilterOf(c)
	if err != nil {
		return err
	}
	verdict := g.verdictName(c, &changed.Ticket)
	if wantsReply(f) {
		done, verdict = "commented", "approved-replied"
	}
	if changed.Ticket.Undoable(c.Caller.Principal(), c.At) {
		done = web.Decided(verdict, []domain.ID{id}) // the flash message offers an undo
	}
	if changed.Ticket.Removal() { // return to the thread, where the removal was made
		return web.RedirectWithFlash(c, itemLink(&changed.Ticket), "restored")
	}
	if back := g.Back(c, ""); back != "" {
		return web.RedirectWithFlash(c, back, done)
	}
	if onward && !g.offersTest(c, &changed.Ticket) && !g.offersSanction(c, &changed.Ticket) {
		return web.RedirectWithFlash(c, withAfter("/queue/next"+filter.Query(), id), done)
	}
	return web.RedirectWithFlash(c, "/queue/"+id.String()+filter.Query(), done)
}

func withAfter(path string, id domain.ID) string {
	u, err := url.Parse(path)
	if err != nil {
		return path
	}
	q := u.Query()
	q.Set("after", id.String())
	u.RawQuery = q.Encode()
	return u.String()
}

func (g *Handlers) ClaimForm(c *edge.Call) error {
	return g.handleTicketForm(c, func(m domain.Meta, _ *edge.Form, id domain.ID) (domain.TicketChange, error) {
		return g.Services.Tickets.ClaimTicket(c.Context(), domain.ClaimTicket{
			Meta: m,
			By:   c.Caller.Principal(),
			ID:   id,
		})
	}, "claimed", false)
}

func (g *Handlers) ReleaseForm(c *edge.Call) error {
	return g.handleTicketForm(c, func(m domain.Meta, _ *edge.Form, id domain.ID) (domain.TicketChange, error) {
		return g.Services.Tickets.ReleaseTicket(c.Context(), domain.ReleaseTicket{
			Meta: m,
			By:   c.Caller.Principal(),
			ID:   id,
		})
	}, "released", true)
}

func (g *Handlers) DecideForm(c *edge.Call) error {
	return g.handleTicketForm(c, func(m domain.Meta, f *edge.Form, id domain.ID) (domain.TicketChange, error) {
		if wantsReply(f) {
			return g.approveAndReply(c, m, f, id)
		}
		return g.decideByForm(c, m, f, id, f.Get("outcome"))
	}, "decided", true)
}

func (g *Handlers) decideByForm(c *edge.Call, m domain.Meta, f *edge.Form, id domain.ID,
	outcome string) (domain.TicketChange, error) {
	note := cmp.Or(web.Reason(f, "note"), f.Get("text")) // a reply can serve as the closing note
	if outcome == domain.OutcomeApprove {                // the reported policy is preselected
		note = cmp.Or(strings.TrimSpace(f.Get("note")), f.Get("text"))
	}
	if err := checkDecision(outcome, note); err != nil {
		return domain.TicketChange{}, err
	}
	revision := cmp.Or(f.Get("revision"), string(c.QueryArgs().Peek("revision"))) // buttons that share a form
	if err := g.checkRevisionSeen(c, revision, id); err != nil {
		return domain.TicketChange{}, err
	}
	return g.decide(c, domain.DecideTicket{
		Meta:    m,
		By:      c.Caller.Principal(),
		ID:      id,
		Outcome: outcome,
		Note:    note,
		IfMatch: domain.AnyMatch,
		Policy:  c.CitedBy(c.Slug(), note),
	})
}

func (g *Handlers) UndoForm(c *edge.Call) error {
	return g.handleTicketForm(c, func(m domain.Meta, _ *edge.Form, id domain.ID) (domain.TicketChange, error) {
		return g.undo(c, m, id)
	}, "undone", false)
}

func (g *Handlers) EscalateForm(c *edge.Call) error {
	return g.handleTicketForm(c, func(m domain.Meta, f *edge.Form, id domain.ID) (domain.TicketChange, error) {
		return g.Services.Tickets.EscalateTicket(c.Context(), domain.EscalateTicket{
			Meta: m,
			By:   c.Caller.Principal(),
			ID:   id,
			Text: f.Get("text"),
		})
	}, "escalated", true)
}

func (g *Handlers) NoteForm(c *edge.Call) error {
	return g.handleTicketForm(c, func(m domain.Meta, f *edge.Form, id domain.ID) (domain.TicketChange, error) {
		return g.Services.Tickets.NoteTicket(c.Context(), domain.NoteTicket{
			Meta:    m,
			By:      c.Caller.Principal(),
			ID:      id,
			Text:    f.Get("text"),
			Visible: f.Get("visible") != "",
		})
	}, "noted", false)
}
