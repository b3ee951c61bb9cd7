package people

import (
	"cmp"
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// reportable returns an account that exists and whose name the caller may see.
func (g *Handlers) reportable(c *edge.Call, id domain.ID) (domain.User, error) {
	u, err := g.Services.Users.User(c.Context(), id)
	switch {
	case err != nil:
		return u, err
	case u.Removed:
		return u, edge.NotFound()
	}
	return u, c.RequireName(&u)
}

// report opens a ticket about a user's name or profile, or joins the open one.
func (g *Handlers) report(c *edge.Call, m domain.Meta, id domain.ID, text string) (domain.TicketChange,
	error) {
	const op = "gateway.reportPerson"
	if err := cmp.Or(c.CheckApproval(), domain.CheckTicketText("text", text)); err != nil {
		return domain.TicketChange{}, err
	}
	u, err := g.reportable(c, id)
	if err != nil {
		return domain.TicketChange{}, domain.Wrap(op, err)
	}
	t, err := g.Services.Tickets.OpenTicket(c.Context(), domain.OpenTicket{
		Meta:     m,
		By:       c.Caller.Principal(),
		ID:       c.NewID(id.Slot(), m),
		Reported: u.PublicFields().AsReported(0),
		Kind:     domain.TicketReport,
		Author:   id,
		Text:     text,
		Policy:   c.CitedBy(domain.FirstSpace, text),
	})
	if err == nil {
		c.SetPosition(t.Position)
	}
	return t, domain.Wrap(op, err)
}

// Report opens a ticket that reports a user.
func (g *Handlers) Report(c *edge.Call) error {
	var in struct {
		Text string `json:"text"`
	}
	id, meta, err := c.Command(&in)
	if err != nil {
		return err
	}
	t, err := g.report(c, meta, id, in.Text)
	if err != nil {
		return err
	}
	c.SetLocation("/api/tickets/", t.Ticket.ID)
	return c.Reply(201, struct {
		Ticket domain.ID `json:"ticket"`
	}{t.Ticket.ID})
}

// reportView is the data of the form for reporting a user.
type reportView struct {
	Name, Text string
}

func (g *Handlers) ReportPage(c *edge.Call) error { return g.showReport(c, http.StatusOK, "", nil) }

func (g *Handlers) showReport(c *edge.Call, status int, text string, f *web.FormErrors) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	u, err := g.reportable(c, id)
	if err != nil {
		return domain.Wrap("gateway.showReport", err)
	}
	return g.Render(c, status, "person_report.html", web.View{
		Title:  "Report to the moderators",
		Tab:    "tickets",
		Errors: f,
		Data:   reportView{u.Name, text},
	})
}

func (g *Handlers) ReportForm(c *edge.Call) error {
	id, f, meta, err := web.ItemCommandForm(c)
	if err != nil {
		return err
	}
	if _, err := g.report(c, meta, id, web.Reason(f, "text")); err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			return g.showReport(c, status, web.Reason(f, "text"), fs)
		})
	}
	return web.RedirectWithFlash(c, "/tickets", "reported")
}
