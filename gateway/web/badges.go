package web

import (
	"context"
	"net/http"
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Tally holds the viewer's badge counts for the navigation.
type Tally struct {
	Unread  int  // notifications
	Waiting int  // open tickets, for moderators
	Queue   bool // the viewer moderates at least one space
}

// tallyOf computes the caller's badge counts from in-memory totals and the keys of unread notifications. A count that
// cannot be read is omitted, so that it never fails a page.
func (g *Web) tallyOf(c *edge.Call, moderated edge.SpaceSet, space string) (t Tally) {
	t.Unread = g.unread(c)
	if t.Queue = moderated.Any(); !t.Queue {
		return t
	}
	if space != "" && moderated.Has(space) {
		moderated = edge.SpaceSet{Spaces: []string{space}}
	}
	if totals, err := g.QueueTotals(c, moderated); err == nil {
		t.Waiting = OpenTicketCount(totals)
	}
	return t
}

// unread counts the unread notifications that [Web.NoticesOf] lists; 0 if they cannot be read. Every page calls it, so
// it counts keys first and loads notifications only if a space could hide some of them.
func (g *Web) unread(c *edge.Call) int {
	n, _ := g.Services.Query.Unread(c.Context(), c.Caller.User, c.At.Add(-domain.NoticeAge))
	mayHide := g.AnySpace() || g.Private() || len(g.EmbedSettings(nil).Origins) > 0
	if (n == 0 || !mayHide) && len(heldIn(c)) == 0 {
		return n
	}
	found, _ := g.NoticesOf(c, domain.Page{Limit: 1})
	return found.Unread
}

// NoticesOf lists the caller's notifications, without content in spaces that the caller cannot read.
func (g *Web) NoticesOf(c *edge.Call, p domain.Page) (domain.NoticePage, error) {
	reader := c.SpaceReader()
	ctx := domain.WithSpaceReader(domain.WithReviewedSpaces(c.Context(), heldIn(c)), reader)
	found, err := g.Services.Query.ReadableNotices(ctx, c.Caller.User, c.At.Add(-domain.NoticeAge), p, reader.CanRead)
	for i := range found.Notices {
		n := &found.Notices[i]
		if n.Ticket != nil && n.Kind != domain.NoticeReview {
			n.Ticket = new(domain.TicketCase{Ticket: *n.Ticket}.For(domain.Principal{ID: c.Caller.User}).Ticket)
		}
		if n.Kind == domain.NoticeMoved {
			n.Space = n.Post.Space
			n.CategoryName = g.CategoryName(n.Post.Category)
		}
		n.SpaceName = g.SpaceName(c, n.Space)
	}
	return found, domain.Wrap("gateway.NoticesOf", err)
}

// CategoryName returns the name of a category, or "" if there is none with that slug.
func (g *Web) CategoryName(slug string) string {
	category, _ := g.Categories().Find(slug)
	return category.Name
}

// NameOfSpace returns the name of a space, or its slug if the lookup fails. Unlike [Web.SpaceName], it does not check
// who may know the name.
func (g *Web) NameOfSpace(ctx context.Context, slug string) string {
	if slug != domain.FirstSpace {
		if space, err := g.Services.Spaces.Space(ctx, slug); err == nil {
			return space.Name
		}
	}
	return slug
}

// heldIn lists the spaces that the caller both follows and moderates. It omits those that it cannot look up.
func heldIn(c *edge.Call) (spaces []string) {
	moderated, _ := c.AccessibleSpaces(edge.Moderator)
	if !moderated.Any() {
		return nil
	}
	follows, _ := c.Follows()
	for _, f := range follows {
		_, ofCategory := domain.ParseCategoryKey(f.Space)
		if f.OfSpace() && !ofCategory && moderated.Has(f.Space) {
			spaces = append(spaces, f.Space)
		}
	}
	return spaces
}

// QueueTotals returns the totals of some spaces without the open tickets that the caller cannot see: reports about the
// caller, and those tickets about rules that are only for operators.
func (g *Web) QueueTotals(c *edge.Call, moderated edge.SpaceSet) (domain.Totals, error) {
	t, err := c.TotalsIn(moderated)
	if err != nil || c.Self().Roles.Has(domain.RoleOperator) {
		return t, err
	}
	hide := func(kind domain.TicketKind, n uint64) {
		if n = min(n, t.Open[kind.String()]); n == 0 {
			return
		}
		t.Open[kind.String()] -= n
		if open := domain.TicketOpen.String(); t.Tickets[open] >= n {
			t.Tickets[open] -= n
		}
	}
	if rules := t.Open[domain.TicketRule.String()]; rules > 0 {
		page, err := c.Tickets(domain.TicketFilter{
			State:   domain.TicketOpen,
			Kind:    domain.TicketRule,
			NoRules: true,
			Spaces:  moderated.Spaces,
		}, domain.Page{Limit: maxRuleTickets})
		if err != nil {
			return t, err
		}
		hide(domain.TicketRule, rules-min(rules, uint64(len(page.Tickets))))
	}
	if t.Open[domain.TicketReport.String()] == 0 {
		return t, nil
	}
	reports, err := c.ReportsAboutCaller(moderated.Spaces)
	hide(domain.TicketReport, uint64(len(reports)))
	for _, r := range reports {
		if !r.EscalatedAt.IsZero() && t.Escalated > 0 {
			t.Escalated--
		}
	}
	return t, err
}

// maxRuleTickets bounds how many tickets about rules are counted for a moderator.
const maxRuleTickets = 100

// OpenTicketCount counts the open tickets.
func OpenTicketCount(t domain.Totals) (n int) {
	for _, open := range t.Open {
		n += int(open)
	}
	return n
}

// TallyPage renders only the navigation badges, for live updates of open pages.
func (g *Web) TallyPage(c *edge.Call) error {
	return g.Render(c, http.StatusOK, "badges", View{countIn: string(c.QueryArgs().Peek("space"))})
}

// badgeCount formats a count for a badge, capped at "999+".
func badgeCount(n int) string {
	if n > 999 {
		return "999+"
	}
	return strconv.Itoa(n)
}
