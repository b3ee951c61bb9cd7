package web

import (
	"cmp"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// GroundChoice is the state of the fields in which a moderator names the ground of a removal after a legal notice.
type GroundChoice struct {
	Selected string // a policy's sentence, or the ID of a legal ground
	Law      string
}

// LegalGrounds returns the options that follow the site's policies.
func (*GroundChoice) LegalGrounds() []Category {
	options := NoticeCategories()
	for i := range options {
		options[i].ID = domain.LegalGroundPrefix + options[i].ID
	}
	return options
}

// WithoutGround returns the view for a form that removes nothing, and therefore offers only the site's policies.
func (v View) WithoutGround() View {
	v.Ground = nil
	return v
}

// GroundChoiceFor suggests the ground of a ticket's latest notice: the space's policy in that category, or else the
// category itself. A submitted form keeps its values. The result is nil if t is nil or has no notices.
func GroundChoiceFor(c *edge.Call, t *domain.Ticket) *GroundChoice {
	if t == nil || t.Notices == 0 {
		return nil
	}
	if c.Sent != nil && c.Sent.Values.Has("usual") {
		return &GroundChoice{Selected: c.Sent.Get("usual"), Law: c.Sent.Get("law")}
	}

	policies := c.Edge.Policies(t.Space)
	if p := policies.Find(policies.ForCategory(t.NoticeCategory).ID); p != nil {
		return &GroundChoice{Selected: p.Reason}
	}
	return &GroundChoice{Selected: domain.LegalGroundPrefix + t.NoticeCategory}
}

// maxOpenReports is how many of an author's open reports OpenNoticeTicket reads.
const maxOpenReports = 100

// OpenNoticeTicket returns the open ticket with legal notices about an item or, for a zero subject, about a profile.
// It returns nil if there is none that the caller handles.
func OpenNoticeTicket(c *edge.Call, author, subject domain.ID) (*domain.Ticket, error) {
	if c.Caller == nil || !c.Caller.Roles.Moderates() || c.Caller.User == author {
		return nil, nil
	}

	filter := domain.TicketFilter{State: domain.TicketOpen, Kind: domain.TicketReport, Author: author}
	open, err := c.HandledTickets(filter, domain.Page{Limit: maxOpenReports})
	for i := range open.Tickets {
		if t := &open.Tickets[i]; t.Notices > 0 && t.Subject == subject && !t.Unattached {
			return t, nil
		}
	}
	return nil, domain.Wrap("web.OpenNoticeTicket", err)
}

// FormGrounds reads the selected reason, the legal provision and the moderator's words in field. t is the ticket that
// the removal answers, or nil. If it has legal notices, a form without a ground is Invalid.
func FormGrounds(c *edge.Call, f *edge.Form, field string, t *domain.Ticket) (g domain.RemovalGrounds, err error) {
	space := c.Slug()
	if t != nil {
		space = t.Space
	}

	id := ""
	g.Reason = Reason(f, field)
	if strings.HasPrefix(f.Get("usual"), domain.LegalGroundPrefix) {
		id = f.Get("usual")
		g.Reason = strings.TrimSpace(f.Get(field))
	}

	if g.Policy, err = c.Cite(space, id, &g.Reason); err != nil {
		return g, err
	}
	if g.Policy.IsZero() && t != nil && t.Notices > 0 {
		return g, domain.InvalidField("usual", "Select a reason. A removal after a legal notice must name its ground.")
	}
	if g.Policy.IsZero() {
		return g, nil
	}

	g.Policy.Law = cmp.Or(strings.TrimSpace(f.Get("law")), g.Policy.Law)
	return g, (&domain.Policy{PolicyRef: g.Policy}).Validate()
}

// ProfileGrounds reads the grounds for a removal from a user's profile, from a page's form or from the API's query.
func ProfileGrounds(c *edge.Call, user domain.ID) (g domain.RemovalGrounds, err error) {
	if c.Route.Page {
		g, err = profileFormGrounds(c, user)
	} else {
		g, err = queryGrounds(c)
	}

	if err != nil {
		return domain.RemovalGrounds{}, err
	}
	return g, domain.CheckReason(g.Reason)
}

func profileFormGrounds(c *edge.Call, user domain.ID) (g domain.RemovalGrounds, err error) {
	f, err := c.Form()
	if err != nil {
		return g, err
	}

	t, err := OpenNoticeTicket(c, user, domain.ID{})
	if err != nil {
		return g, err
	}
	return FormGrounds(c, f, "reason", t)
}

func queryGrounds(c *edge.Call) (g domain.RemovalGrounds, err error) {
	id, err := c.Query("policy")
	if err != nil {
		return g, err
	}
	if g.Reason, err = c.Query("reason"); err != nil {
		return g, err
	}

	g.Policy, err = c.Cite(domain.FirstSpace, id, &g.Reason)
	return g, err
}
