package testserver

import (
	"fmt"
	"net/http"
	"slices"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

// An Integration is an app, such as a game, whose content a space moderates through the Moderation API.
type Integration struct {
	API   *client.Client // has a key with the scopes judge, moderate and events
	Space string

	site *Site
}

// Integration connects an app to a space.
func (s *Site) Integration(space string) Integration {
	key := s.Key(space, "judge", "moderate", "events")
	return Integration{API: s.Client(key.Key, space), Space: space, site: s}
}

// Store evaluates and stores an item.
func (a Integration) Store(author, id, text string) client.Verdict {
	item := client.JudgedText{ID: id, Text: text, Keep: true, Author: client.Writer{ID: author}}
	return Must(a.API.Judge(a.site.Ctx, a.Space, item))
}

// Report reports an item. The text is needed only if the item is not stored.
func (a Integration) Report(author, id, reporter, reason, text string) (client.ExternalTicket, error) {
	return a.API.ReportExternal(a.site.Ctx, a.Space, client.ExternalReport{
		ID:       id,
		Reason:   reason,
		Text:     text,
		Author:   client.ExternalPerson{ID: author},
		Reporter: client.ExternalPerson{ID: reporter},
	})
}

// Appeal appeals the decision about an item, in its author's name.
func (a Integration) Appeal(author, id, reason string) (client.ExternalTicket, error) {
	appeal := client.ExternalAppeal{ID: id, Author: client.ExternalPerson{ID: author}, Reason: reason}
	return a.API.AppealExternal(a.site.Ctx, a.Space, appeal)
}

// Decide has the operator close a ticket, and checks that the item has the resulting action.
func (a Integration) Decide(ticket domain.ID, author, id, outcome, action string) client.ExternalItem {
	s := a.site
	s.T.Helper()
	Must(s.Operator.Decide(s.Ctx, ticket, "", outcome, "Be kind."))

	item := Must(a.API.ExternalItem(s.Ctx, a.Space, author, id))
	assert.Equal(s.T, "the decided item", []string{item.Action, item.By}, []string{action, "moderator"})
	return item
}

// Erase sends DELETE to a path below the space, such as "authors?id=kim", until the erasure is complete.
func (a Integration) Erase(path string) {
	s := a.site
	s.T.Helper()
	s.Until("DELETE "+path+" is complete", func() bool {
		return s.Do(a.API.Token(), http.MethodDelete, "/api/spaces/"+a.Space+"/"+path, "").Status == http.StatusNoContent
	})
}

// Events returns the type and the subject of each event of a webhook.
func (a Integration) Events(webhook domain.ID) []string {
	var events []string
	for _, e := range a.site.webhookEntries(a.API, webhook) {
		events = append(events, e.Event.Type+" "+e.Event.Subject)
	}
	return events
}

// HumanDecisions returns the item, the action and the caller of each decision by a moderator that a webhook has, sorted.
func (a Integration) HumanDecisions(webhook domain.ID) []string {
	var events []string
	for _, e := range a.site.webhookEntries(a.API, webhook) {
		if d := e.Event.Data; e.Event.Type == domain.HookItemDecided && d.By == "moderator" {
			events = append(events, fmt.Sprint(d.Item.ID, " ", d.Action, " ", d.Caller))
		}
	}
	slices.Sort(events)
	return events
}

// WebhookEvent returns a webhook's first event of a type.
func (s *Site) WebhookEvent(webhook domain.ID, eventType string) client.WebhookEntry {
	s.T.Helper()
	all := s.webhookEntries(s.Operator, webhook)
	i := slices.IndexFunc(all, func(e client.WebhookEntry) bool { return e.Event.Type == eventType })
	if i < 0 {
		s.T.Fatalf("the webhook has no %s event", eventType)
	}
	return all[i]
}

func (s *Site) webhookEntries(by *client.Client, webhook domain.ID) []client.WebhookEntry {
	return Must(by.WebhookEvents(s.Ctx, webhook, 0, client.Page{Limit: 100})).Items
}
