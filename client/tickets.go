package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/domain"
)

// TicketFilter selects tickets. Zero fields match all tickets.
type TicketFilter struct {
	State     domain.TicketState
	Kind      domain.TicketKind
	Author    domain.ID // selects tickets about this user's content
	Mine      bool      // selects tickets that the signed-in user has claimed
	Escalated bool
	Expired   bool // selects the unreviewed spam that has left the queue
	Oldest    bool // sorts oldest first; the default is newest first

	Priority   domain.TicketPriority // selects one band
	ByPriority bool                  // selects the open tickets, urgent ones first and then by due time

	Type string // selects tickets about external content of this type
}

func (f TicketFilter) query() url.Values {
	q := url.Values{"state": {f.State.String()}, "kind": {f.Kind.String()}}
	if !f.Author.IsZero() {
		q.Set("author", f.Author.String())
	}
	for name, on := range map[string]bool{"mine": f.Mine, "escalated": f.Escalated, "expired": f.Expired} {
		if on {
			q.Set(name, "true")
		}
	}

	if f.Type != "" {
		q.Set("type", f.Type)
	}
	if f.Priority != 0 {
		q.Set("priority", f.Priority.String())
	}
	if f.ByPriority {
		q.Set("sort", "priority")
	} else if f.Oldest {
		q.Set("sort", "oldest")
	}
	return q
}

// Tickets lists the tickets that match a filter. Users who are not moderators see only their own tickets.
func (c *Client) Tickets(ctx context.Context, f TicketFilter, p Page) (List[Ticket], error) {
	return list[Ticket](ctx, c, "/api/tickets", f.query(), p)
}

// Ticket returns the details of a ticket.
func (c *Client) Ticket(ctx context.Context, id domain.ID) (Case, error) {
	var out Case
	rep, err := c.get(ctx, "/api/tickets/"+id.String(), nil, &out)
	out.Meta = rep.meta()
	return out, err
}

// ticket sends a POST request whose response is a ticket.
func (c *Client) ticket(ctx context.Context, path string, etag string, in any) (Ticket, error) {
	var t Ticket
	rep, err := c.send(ctx, request{method: http.MethodPost, path: path, keyed: true, match: etag}, in, &t)
	t.Meta = rep.meta()
	return t, err
}

// Report reports a post or comment to the moderators.
func (c *Client) Report(ctx context.Context, kind domain.ItemKind, subject domain.ID, text string) (Ticket, error) {
	in := map[string]string{"kind": "report", "subjectKind": kind.String(), "subject": subject.String(), "text": text}
	return c.ticket(ctx, "/api/tickets", "", in)
}

// Ask opens a support ticket.
func (c *Client) Ask(ctx context.Context, text string) (Ticket, error) {
	return c.ticket(ctx, "/api/tickets", "", map[string]string{"kind": "support", "text": text})
}

// Appeal asks the moderators to reconsider one of the user's rejected posts or comments.
func (c *Client) Appeal(ctx context.Context, kind domain.ItemKind, subject domain.ID, text string) (Ticket, error) {
	in := map[string]string{"kind": "appeal", "text": text}
	if kind == domain.KindComment {
		in["commentId"] = subject.String()
	} else {
		in["postId"] = subject.String()
	}
	return c.ticket(ctx, "/api/tickets", "", in)
}

// Claim assigns a ticket to the user for 15 minutes, or extends the claim. It requires the moderator role.
func (c *Client) Claim(ctx context.Context, id domain.ID) (Ticket, error) {
	return c.ticket(ctx, "/api/tickets/"+id.String()+"/claim", "", nil)
}

// Release releases the user's claim on a ticket.
func (c *Client) Release(ctx context.Context, id domain.ID) (Ticket, error) {
	return c.ticket(ctx, "/api/tickets/"+id.String()+"/release", "", nil)
}

// Note adds an internal note to a ticket. Only moderators can read it.
func (c *Client) Note(ctx context.Context, id domain.ID, text string) (Ticket, error) {
	return c.ticket(ctx, "/api/tickets/"+id.String()+"/notes", "", map[string]any{"text": text})
}

// Message adds a message to a ticket. The moderators and the user who opened the ticket can read it.
func (c *Client) Message(ctx context.Context, id domain.ID, text string) (Ticket, error) {
	return c.ticket(ctx, "/api/tickets/"+id.String()+"/notes", "", map[string]any{"text": text, "visible": true})
}

// Escalate escalates a ticket to the operators.
func (c *Client) Escalate(ctx context.Context, id domain.ID, text string) (Ticket, error) {
	return c.ticket(ctx, "/api/tickets/"+id.String()+"/escalate", "", map[string]string{"text": text})
}

// Decide closes a ticket with the outcome "approve", "reject" or "answered", if its ETag still matches etag. An empty
// etag matches any version.
func (c *Client) Decide(ctx context.Context, id domain.ID, etag, outcome, note string) (Ticket, error) {
	return c.ticket(ctx, "/api/tickets/"+id.String()+"/decide", etag, map[string]string{"outcome": outcome, "note": note})
}

// DecideRevision is like [Client.Decide], but fails with status 412 if the author has edited the item since the ticket
// was read. revision is the ticket's CurrentRevision.
func (c *Client) DecideRevision(ctx context.Context, id domain.ID, revision uint32, outcome,
	note string) (Ticket, error) {
	in := map[string]any{"outcome": outcome, "note": note, "revision": revision}
	return c.ticket(ctx, "/api/tickets/"+id.String()+"/decide", "", in)
}

// DecideAll closes up to 100 tickets with the same outcome. If a ticket cannot be decided, its result gives the reason,
// and the other tickets are still closed.
func (c *Client) DecideAll(ctx context.Context, ids []domain.ID, outcome, note string) ([]Decided, error) {
	var out struct {
		Items []Decided `json:"items"`
	}
	in := map[string]any{"ids": ids, "outcome": outcome, "note": note}
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/tickets/decide", keyed: true}, in, &out)
	return out.Items, err
}

// Undo reverts the user's own decision on a ticket, within ten minutes of that decision. The ticket is reopened and
// claimed by the user.
func (c *Client) Undo(ctx context.Context, id domain.ID) (Ticket, error) {
	return c.ticket(ctx, "/api/tickets/"+id.String()+"/undo", "", nil)
}

// CountTickets counts the open tickets. It requires the moderator role.
func (c *Client) CountTickets(ctx context.Context) (Queue, error) {
	var q Queue
	_, err := c.get(ctx, "/api/tickets/counts", nil, &q)
	return q, err
}

// History returns an author's content and the decisions about it. It requires the moderator role.
func (c *Client) History(ctx context.Context, author domain.ID) (History, error) {
	var h History
	_, err := c.get(ctx, "/api/users/"+author.String()+"/history", nil, &h)
	return h, err
}
