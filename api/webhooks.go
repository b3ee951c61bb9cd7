package api

import (
	"net/url"
	"time"

	"ticketing/domain"
)

// Webhook is a webhook as operators see it.
type Webhook struct {
	domain.Webhook
	Enabled bool   `json:"enabled"`
	Waiting uint64 `json:"waiting"`          // events that are still to be sent
	Secret  string `json:"secret,omitempty"` // returned only on creation and rotation
	// Warning says why the webhook may not work with a chat service.
	Warning string `json:"warning,omitempty"`

	Custody
}

// NewWebhook is the request to create or update a webhook. In an update, omitted fields are left unchanged.
type NewWebhook struct {
	URL     *string   `json:"url,omitempty"`
	Space   string    `json:"space,omitempty"`
	Events  *[]string `json:"events,omitempty"` // the event types; empty: all but the opt-in types
	Enabled *bool     `json:"enabled,omitempty"`
	// Format makes a new webhook post to a chat service. See [domain.ParseChatFormat] for the names.
	Format string `json:"format,omitempty"`
}

// WebhookReplay is the request to resend all events from a time (Since) or from an event (Event).
type WebhookReplay struct {
	Since time.Time `json:"since,omitzero"`
	Event domain.ID `json:"event,omitzero"`
}

// WebhookEntry is a webhook event with its delivery status.
type WebhookEntry struct {
	Number   uint64          `json:"number"` // the sequence number within the webhook, starting at 1
	Event    CloudEvent      `json:"event"`
	Delivery domain.Delivery `json:"delivery"`
}

// CloudEvent is the body of a webhook delivery, in the CloudEvents 1.0 JSON format.
type CloudEvent struct {
	SpecVersion string    `json:"specversion"`
	ID          domain.ID `json:"id"`     // the same in every delivery; also in the webhook-id header
	Source      string    `json:"source"` // the server's public URL
	Type        string    `json:"type"`
	Subject     string    `json:"subject,omitempty"` // the item, account or rule; its events arrive in order
	Time        time.Time `json:"time"`
	ContentType string    `json:"datacontenttype"`
	Data        EventData `json:"data"`
}

// EventData is the payload of a [CloudEvent].
type EventData struct {
	Item     *EventItem     `json:"item,omitempty"`
	Account  *EventAccount  `json:"account,omitempty"`
	Author   *EventAuthor   `json:"author,omitempty"`
	Rule     *EventRule     `json:"rule,omitempty"`
	Sanction *EventSanction `json:"sanction,omitempty"`
	Link     string         `json:"link,omitempty"`   // the URL of the subject's page
	Action   string         `json:"action,omitempty"` // allow, flag, hold or reject
	Reason   string         `json:"reason,omitempty"`
	Labels   []VerdictLabel `json:"labels,omitempty"`
	Decision domain.ID      `json:"decision,omitzero"`
	Appeal   string         `json:"appeal,omitempty"` // the appeal page's URL, for rejected external content
	By       string         `json:"by,omitempty"`     // who decided: rules or moderator
	Undone   bool           `json:"undone,omitzero"`  // a decision was undone, and this is the restored outcome
	Until    time.Time      `json:"until,omitzero"`   // when a suspension or a quarantine ends

	// Messages are what rules tell the author now that the item is published. No other event repeats them.
	Messages []string `json:"messages,omitempty"`

	// Caller means that the system which sent the item reported this decision, so it has nothing to apply.
	Caller bool `json:"caller,omitzero"`

	Statement *Statement `json:"statement,omitzero"` // the statement of reasons for a restriction

	Move   domain.ThreadMove   `json:"move,omitzero"`
	Notice domain.NoticeResult `json:"notice,omitzero"`

	Ticket  *EventTicket          `json:"ticket,omitempty"`
	Problem *domain.ServerProblem `json:"problem,omitempty"`
}

// EventTicket is the ticket that an event is about.
type EventTicket struct {
	ID        domain.ID             `json:"id"`
	Kind      domain.TicketKind     `json:"kind"`
	Priority  domain.TicketPriority `json:"priority"`
	Space     string                `json:"space,omitempty"`  // the space's slug; empty for the default space
	Reports   int                   `json:"reports,omitzero"` // the number of reporters
	Raid      bool                  `json:"raid,omitzero"`
	Escalated bool                  `json:"escalated,omitzero"`
}

// EventItem identifies the content that an event is about.
type EventItem struct {
	ID       string          `json:"id"`              // for external content, the ID in the caller's system
	Space    string          `json:"space,omitempty"` // the space's slug; empty for the default space
	Kind     domain.ItemKind `json:"kind"`
	Revision uint32          `json:"revision"`
	PostID   domain.ID       `json:"postId,omitzero"` // a comment's post
	Author   string          `json:"author"`          // the account ID or the external author's ID
	Type     string          `json:"type,omitempty"`  // the caller's type of external content
}

// EventAccount is the account that an event is about.
type EventAccount struct {
	ID domain.ID `json:"id"`
}

// EventAuthor is the external author that an event is about.
type EventAuthor struct {
	ID    string `json:"id"` // the caller's own
	Space string `json:"space"`
}

// EventRule is the version of a rule that an event is about.
type EventRule struct {
	Name    string `json:"name"`
	Version string `json:"version"`
	State   string `json:"state"` // active, canary, quarantined…
}

// NewCloudEvent converts an event to the form that webhook receivers get. site is the server's public URL, such as
// https://example.org. cluster is the cluster secret, which signs appeal links.
func NewCloudEvent(e *domain.WebhookEvent, site string, cluster []byte) CloudEvent {
	out := CloudEvent{
		SpecVersion: "1.0",
		ID:          e.ID,
		Source:      site,
		Type:        e.Type,
		Time:        e.At.UTC(),
		ContentType: "application/json",
	}
	d := EventData{
		Reason:   e.Reason,
		Decision: e.Decision,
		Undone:   e.Undone,
		Until:    e.Until,
		Caller:   e.Caller,
		Move:     e.Move,
		Notice:   e.Notice,
		Messages: e.Messages,
	}
	for _, l := range e.Labels {
		d.Labels = append(d.Labels, VerdictLabel{l.Name, float64(l.Score) / domain.FullScore})
	}

	switch o := e.Outside; {
	case e.Ticket != nil:
		t := e.Ticket
		d.Ticket = &EventTicket{
			ID:        t.Ticket,
			Kind:      t.Kind,
			Priority:  t.Priority,
			Space:     t.Space,
			Reports:   t.Reports,
			Raid:      t.Raid,
			Escalated: t.Escalated,
		}
		out.Subject = t.Ticket.String()
		d.Link = site + t.Path()
	case e.Problem != nil:
		d.Problem = e.Problem
		out.Subject = e.Problem.Check
		d.Link = site + "/admin"
	case e.Type == domain.HookAuthorErased:
		d.Author = &EventAuthor{o.Writer, o.Space}
		out.Subject = o.Writer
	case !e.Sanction.IsZero():
		out.Subject = d.setSanction(e, site)
	case o != nil:
		d.Item = &EventItem{ID: o.Key, Space: o.Space, Kind: e.Kind, Revision: e.Rev, Author: o.Writer, Type: o.Type}
		out.Subject = o.Key
		d.Link = o.Link
		if e.Action == domain.ActionReject {
			d.Appeal = site + domain.AppealPath(cluster, e.Decision)
		}
	case e.Kind != 0:
		d.Item = &EventItem{
			ID:       e.Subject.String(),
			Space:    e.Space,
			Kind:     e.Kind,
			Revision: e.Rev,
			PostID:   e.Post,
			Author:   e.Author.String(),
		}
		out.Subject = e.Subject.String()
		d.Link = site + domain.ItemPath(e.Kind, e.Subject, e.Post)
	case e.Rule != "":
		d.Rule = &EventRule{e.Rule, e.Version, e.State}
		out.Subject = e.Rule
		d.Link = site + "/plugins/" + url.PathEscape(e.Rule)
	case !e.Author.IsZero():
		d.Account = &EventAccount{e.Author}
		out.Subject = e.Author.String()
		d.Link = site + "/people/" + e.Author.String()
	}

	if e.Action != domain.ActionNone {
		d.Action = e.Action.String()
		d.By = "rules"
		if e.Human {
			d.By = "moderator"
		}
	}

	out.Data = d
	return out
}
