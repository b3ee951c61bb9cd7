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
	Secret  string `json:"secret,omitempty"` // in the answers that make one, and nowhere else
}

// NewWebhook makes a webhook, or says what is to change of one: what is left out stays.
type NewWebhook struct {
	URL     *string   `json:"url,omitempty"`
	Space   string    `json:"space,omitempty"`
	Events  *[]string `json:"events,omitempty"` // their types; empty: all
	Enabled *bool     `json:"enabled,omitempty"`
}

// WebhookReplay says since when events are sent again: since a time, or since one of them.
type WebhookReplay struct {
	Since time.Time `json:"since,omitzero"`
	Event domain.ID `json:"event,omitzero"`
}

// WebhookEntry is an event of a webhook, with how its delivery stands.
type WebhookEntry struct {
	Number   uint64          `json:"number"` // 1, 2, 3… within the webhook
	Event    CloudEvent      `json:"event"`
	Delivery domain.Delivery `json:"delivery"`
}

// CloudEvent is an event as receivers of webhooks get it, in the JSON of CloudEvents 1.0.
type CloudEvent struct {
	SpecVersion string    `json:"specversion"`
	ID          domain.ID `json:"id"`     // the same however often it is sent; also the header webhook-id
	Source      string    `json:"source"` // this site
	Type        string    `json:"type"`
	Subject     string    `json:"subject,omitempty"` // the item, account or rule; events about one arrive in order
	Time        time.Time `json:"time"`
	ContentType string    `json:"datacontenttype"`
	Data        EventData `json:"data"`
}

// EventData says what has happened.
type EventData struct {
	Item     *EventItem     `json:"item,omitempty"`
	Account  *EventAccount  `json:"account,omitempty"`
	Author   *EventAuthor   `json:"author,omitempty"`
	Rule     *EventRule     `json:"rule,omitempty"`
	Sanction *EventSanction `json:"sanction,omitempty"`
	Link     string         `json:"link,omitempty"`   // a page about it
	Action   string         `json:"action,omitempty"` // allow, flag, hold or reject
	Reason   string         `json:"reason,omitempty"`
	Labels   []VerdictLabel `json:"labels,omitempty"`
	Decision domain.ID      `json:"decision,omitzero"`
	Appeal   string         `json:"appeal,omitempty"` // a page for the author of a text of another system
	By       string         `json:"by,omitempty"`     // who decided: rules or moderator
	Undone   bool           `json:"undone,omitzero"`  // a moderator took their decision back; this is what counts again
	Until    time.Time      `json:"until,omitzero"`   // when a suspension or a quarantine ends

	// Caller means that the system which sent the item reported this decision, so it has nothing to apply.
	Caller bool `json:"caller,omitzero"`

	Statement *Statement `json:"statement,omitzero"` // of reasons, for a restriction

	Move   domain.ThreadMove   `json:"move,omitzero"`
	Notice domain.NoticeResult `json:"notice,omitzero"`
}

// EventItem is the text that an event is about.
type EventItem struct {
	ID       string          `json:"id"`              // of a text of another system: the one that it has there
	Space    string          `json:"space,omitempty"` // of such a text
	Kind     domain.ItemKind `json:"kind"`
	Revision uint32          `json:"revision"`
	PostID   domain.ID       `json:"postId,omitzero"` // of a comment
	Author   string          `json:"author"`          // their id, here or there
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

// NewCloudEvent makes what receivers get of an event. site is where people find the server, such as
// https://example.org, and cluster its secret, which signs links.
func NewCloudEvent(e *domain.WebhookEvent, site string, cluster []byte) CloudEvent {
	out := CloudEvent{SpecVersion: "1.0", ID: e.ID, Source: site, Type: e.Type, Time: e.At.UTC(),
		ContentType: "application/json"}
	d := EventData{Reason: e.Reason, Decision: e.Decision, Undone: e.Undone, Until: e.Until, Caller: e.Caller,
		Move: e.Move, Notice: e.Notice}
	for _, l := range e.Labels {
		d.Labels = append(d.Labels, VerdictLabel{l.Name, float64(l.Score) / domain.FullScore})
	}

	switch o := e.Outside; {
	case e.Type == domain.HookAuthorErased:
		d.Author = &EventAuthor{o.Writer, o.Space}
		out.Subject = o.Writer
	case !e.Sanction.IsZero():
		out.Subject = d.setSanction(e, site)
	case o != nil:
		d.Item = &EventItem{ID: o.Key, Space: o.Space, Kind: e.Kind, Revision: e.Rev, Author: o.Writer}
		out.Subject = o.Key
		d.Link = o.Link
		if e.Action == domain.ActionReject {
			d.Appeal = site + domain.AppealPath(cluster, e.Decision)
		}
	case e.Kind != 0:
		d.Item = &EventItem{e.Subject.String(), e.Space, e.Kind, e.Rev, e.Post, e.Author.String()}
		out.Subject, d.Link = e.Subject.String(), site+domain.ItemPath(e.Kind, e.Subject, e.Post)
	case e.Rule != "":
		d.Rule = &EventRule{e.Rule, e.Version, e.State}
		out.Subject, d.Link = e.Rule, site+"/plugins/"+url.PathEscape(e.Rule)
	case !e.Author.IsZero():
		d.Account = &EventAccount{e.Author}
		out.Subject, d.Link = e.Author.String(), site+"/people/"+e.Author.String()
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
