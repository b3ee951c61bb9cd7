package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
)

// Types of the requests about stored external content.
type (
	ExternalPerson = api.ExternalPerson
	ExternalItem   = api.ExternalItem
	ExternalTicket = api.ExternalTicket
	ExternalAuthor = api.ExternalAuthor
	ExternalReport = api.ExternalReport
	ExternalAppeal = api.ExternalAppeal

	ExternalDecision = api.ExternalDecision
	Incumbent        = api.Incumbent

	ItemReport     = api.ItemReport
	ContextMessage = api.ContextMessage
	TicketMessage  = api.TicketMessage
)

// ExternalItem returns the newest stored revision of an item, by the caller's own IDs.
func (c *Client) ExternalItem(ctx context.Context, space, author, id string) (item ExternalItem, err error) {
	_, err = c.get(ctx, spacePath(space)+"/items", url.Values{"author": {author}, "id": {id}}, &item)
	return item, err
}

// ExternalAuthor returns a page of an author's history. All pages together are the author's export.
func (c *Client) ExternalAuthor(ctx context.Context, space, id string, p Page) (author ExternalAuthor, err error) {
	query := p.query()
	query.Set("id", id)
	_, err = c.get(ctx, spacePath(space)+"/authors", query, &author)
	return author, err
}

// ReportExternal reports an item, and returns the ticket that the report opened or joined.
func (c *Client) ReportExternal(ctx context.Context, space string, r ExternalReport) (t ExternalTicket, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: spacePath(space) + "/reports", keyed: true}, r, &t)
	return t, err
}

// ReportItem is like [Client.ReportExternal], but takes the same item as [Client.Judge], with its images, attributes
// and context.
func (c *Client) ReportItem(ctx context.Context, space string, r ItemReport) (t ExternalTicket, err error) {
	body := struct {
		ItemReport
		Revision *uint32 `json:"revision,omitzero"`
	}{ItemReport: r}
	if r.Revision != 0 || r.FromZero {
		body.Revision = &r.Revision
	}

	_, err = c.send(ctx, request{method: http.MethodPost, path: spacePath(space) + "/reports", keyed: true}, body, &t)
	return t, err
}

// AppealExternal appeals against a rejection on the author's behalf.
func (c *Client) AppealExternal(ctx context.Context, space string, a ExternalAppeal) (t ExternalTicket, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: spacePath(space) + "/appeals", keyed: true}, a, &t)
	return t, err
}

// DecideExternal records what a moderator of the caller's own system decided about a stored item, and returns the
// verdict that counts afterward. Repeating a decision changes nothing.
func (c *Client) DecideExternal(ctx context.Context, space string, d ExternalDecision) (v Verdict, err error) {
	r := request{method: http.MethodPost, path: spacePath(space) + "/items/decision", keyed: true}
	_, err = c.send(ctx, r, d, &v)
	return v, err
}

// DeleteExternalItem erases the text of all revisions of an item. A long erasure finishes after the call returns.
func (c *Client) DeleteExternalItem(ctx context.Context, space, author, id string) error {
	_, err := c.call(ctx, request{
		method: http.MethodDelete,
		path:   spacePath(space) + "/items",
		keyed:  true,
		query:  url.Values{"author": {author}, "id": {id}},
	}, nil)
	return err
}

// EraseExternalAuthor erases everything about an author, except for active sanctions. A long erasure finishes after the
// call returns.
func (c *Client) EraseExternalAuthor(ctx context.Context, space, id string) error {
	_, err := c.call(ctx, request{
		method: http.MethodDelete,
		path:   spacePath(space) + "/authors",
		keyed:  true,
		query:  url.Values{"id": {id}},
	}, nil)
	return err
}
