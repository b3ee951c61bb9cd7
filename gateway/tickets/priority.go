package tickets

import (
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// dueFor returns an open ticket's priority and due time if the reader handles it.
func (g *Handlers) dueFor(c *edge.Call, t *domain.Ticket) api.TicketDue {
	if t.MemberView || t.State != domain.TicketOpen {
		return api.TicketDue{}
	}
	r := t.Rank()
	due := g.Site().QueueSettings().Due(r)
	return api.TicketDue{
		Priority:      r.Priority,
		PriorityCause: r.Cause,
		Unverified:    r.Unverified,
		DueAt:         due.UTC(),
		Overdue:       due.Before(c.At),
	}
}

// A dueView is a ticket's priority and due time on a page.
type dueView struct {
	api.TicketDue
	Band, Class string // the text and the style of the badge; Band is empty if it would distinguish nothing
	Timed       bool   // the page shows the due time
	// The time until or since the due time, rounded. Only one of the three is set.
	Days, Hours, Minutes int
	// The reason for a row: Concern if the text of a report set the priority, or else the name of the reported Policy.
	Concern, Policy string
}

func (g *Handlers) dueViewOf(c *edge.Call, t *domain.Ticket) dueView {
	const day = 24 * time.Hour
	v := dueView{TicketDue: g.dueFor(c, t)}
	v.Timed = v.Priority != domain.PriorityLow
	switch v.Priority {
	case domain.PriorityUrgent:
		v.Band = "Urgent"
		v.Class = "bad"
	case domain.PriorityNormal:
		v.Band = "Normal"
		v.Class = "role"
	}
	switch span := v.DueAt.Sub(c.At).Abs().Round(time.Minute); {
	case span >= 2*day:
		v.Days = int(span.Round(day) / day)
	case span >= 2*time.Hour:
		v.Hours = int(span.Round(time.Hour) / time.Hour)
	default:
		v.Minutes = max(int(span/time.Minute), 1)
	}
	switch {
	case v.PriorityCause == domain.CausePrivateInformation:
		v.Concern = "Private information"
	case v.PriorityCause == domain.CauseDanger:
		v.Concern = "Threats or dangerous content"
	case len(t.Reporters) > 0 || t.Notices > 0:
		v.Policy = t.Policy.Name
	}
	return v
}

// showWhatDistinguishes decides which priorities and due times a list shows. Routine tickets have neither, unless they
// are overdue, and a team shares them or other tickets have a higher priority.
func (g *Handlers) showWhatDistinguishes(c *edge.Call, q *queueView) {
	rows := make([]*queueTicket, len(q.Tickets))
	for i := range q.Tickets {
		rows[i] = &q.Tickets[i]
		q.Mixed = q.Mixed || rows[i].Due.Priority != rows[0].Due.Priority
	}
	if q.One != nil {
		rows = append(rows, &q.One.queueTicket)
	}

	teams := map[string]bool{} // by space
	for _, t := range rows {
		if !q.Mixed && t.Due.Priority == domain.PriorityNormal {
			t.Due.Band = ""
		}
		if !t.Due.Overdue {
			continue
		}

		if _, known := teams[t.Space]; !known {
			staff, _ := g.ActiveStaff(c.Context(), t.Space) // the list is still in order without the times
			teams[t.Space] = len(staff) > 1
		}
		t.Due.Timed = t.Due.Timed || q.Mixed || teams[t.Space]
		q.ShowOverdue = q.ShowOverdue || t.Due.Timed
	}
}

// countUrgentAndOverdue counts the urgent and the overdue tickets of some spaces, or of all if spaces is nil.
func (g *Handlers) countUrgentAndOverdue(c *edge.Call, spaces []string) (urgent, overdue int, err error) {
	f := domain.TicketFilter{
		At:      c.At,
		Due:     g.Site().QueueSettings(),
		Spaces:  spaces,
		NoRules: !c.Self().Roles.Has(domain.RoleOperator),
	}
	n, err := g.Services.Queue.CountQueue(c.Context(), f, api.MaxQueueCount)
	if err != nil {
		return 0, 0, domain.Wrap("gateway.countUrgentAndOverdue", err)
	}
	urgent = n.Open[domain.PriorityUrgent]
	overdue = n.Overdue[0]
	hidden, err := c.ReportsAboutCaller(spaces)
	for _, t := range hidden {
		if t.Rank().Priority == domain.PriorityUrgent {
			urgent--
		}
		if f.Due.Due(t.Rank()).Before(c.At) {
			overdue--
		}
	}
	return min(max(urgent, 0), api.MaxQueueCount), min(max(overdue, 0), api.MaxQueueCount), err
}
