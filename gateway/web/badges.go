package web

import (
	"net/http"
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Tally is what waits for whoever looks at a page. Its navigation shows it.
type Tally struct {
	Unread  int  // notices
	Waiting int  // open tickets, for moderators
	Queue   bool // they moderate somewhere
}

// tallyOf counts what waits for the caller, from this node's memory and the keys of the notices that they have not read. What cannot be counted
// is left out: no page fails for it.
func (g *Web) tallyOf(c *edge.Call, moderated edge.Reach, space string) (t Tally) {
	t.Unread = g.unread(c)
	if t.Queue = moderated.Any(); !t.Queue {
		return t
	}
	if space != "" && moderated.Has(space) {
		moderated = edge.Reach{Spaces: []string{space}}
	}
	if totals, err := g.QueueTotals(c, moderated); err == nil {
		t.Waiting = Waiting(totals)
	}
	return t
}

// unread counts the unread notifications that [Web.NoticesOf] lists; 0 if they cannot be read. Every page calls it, so
// it counts keys first and loads notifications only if a space could hide some of them.
func (g *Web) unread(c *edge.Call) int {
	n, _ := g.Services.Query.Unread(c.Context(), c.Who.User, c.At.Add(-domain.NoticeAge))
	if n == 0 || !g.AnySpace() {
		return n
	}
	found, _ := g.NoticesOf(c, domain.Page{Limit: 1})
	return found.Unread
}

// NoticesOf lists the caller's notifications, without content in spaces that the caller cannot read.
func (g *Web) NoticesOf(c *edge.Call, p domain.Page) (domain.NoticePage, error) {
	found, err := g.Services.Query.ReadableNotices(c.Context(), c.Who.User, c.At.Add(-domain.NoticeAge), p,
		c.SpaceReader())
	return found, domain.Wrap("gateway.NoticesOf", err)
}

// NoticeText returns the headline of a notification, in English.
func NoticeText(n domain.Notice) string { return noticeWord(n) }

// noticeAuthor returns who wrote the post or comment that a notification is about.
func noticeAuthor(n domain.Notice) (a domain.Author) {
	if n.Comment != nil {
		return n.Comment.Author
	} else if n.Post != nil {
		return n.Post.Author
	}
	return a
}

// QueueTotals returns the totals of some spaces without the open tickets that the caller cannot see. Of the tickets
// about rules, a moderator sees only those about a fallback to holding.
func (g *Web) QueueTotals(c *edge.Call, moderated edge.Reach) (domain.Totals, error) {
	t, err := c.TotalsIn(moderated)
	kind := domain.TicketRule.String()
	if err != nil || t.Open[kind] == 0 || c.Self().Roles.Has(domain.RoleOperator) {
		return t, err
	}
	filter := domain.TicketFilter{State: domain.TicketOpen, Kind: domain.TicketRule, NoRules: true}
	if !moderated.All {
		filter.Spaces = moderated.Spaces
	}
	page, err := g.Services.Query.Tickets(c.Context(), filter, domain.Page{Limit: maxRuleTickets})
	hidden := t.Open[kind] - min(t.Open[kind], uint64(len(page.Tickets)))
	t.Open[kind] -= hidden
	if open := domain.TicketOpen.String(); t.Tickets[open] >= hidden && hidden > 0 {
		t.Tickets[open] -= hidden
	}
	return t, err
}

// maxRuleTickets bounds how many tickets about rules are counted for a moderator.
const maxRuleTickets = 100

// Waiting counts the open tickets.
func Waiting(t domain.Totals) (n int) {
	for _, open := range t.Open {
		n += int(open)
	}
	return n
}

// TallyPage answers the numbers of the navigation alone, for pages that are open while they change.
func (g *Web) TallyPage(c *edge.Call) error {
	if err := c.AwaitPosition(); err != nil {
		return err
	}
	return g.Render(c, http.StatusOK, "tally.html", View{countIn: string(c.QueryArgs().Peek("space"))})
}

// few is a number that needs little room.
func few(n int) string {
	if n > 999 {
		return "999+"
	}
	return strconv.Itoa(n)
}
