package client

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"ticketing/domain"
)

// PeopleFilter selects accounts; zero fields select all.
type PeopleFilter struct {
	Text string // a part of the name, for operators also of the address
	Who  string // staff or suspended
}

// People finds accounts, the newest first; for moderators.
func (c *Client) People(ctx context.Context, f PeopleFilter, p Page) (List[Person], error) {
	q := url.Values{}
	if f.Text != "" {
		q.Set("q", f.Text)
	}
	if f.Who != "" {
		q.Set("who", f.Who)
	}
	return list[Person](ctx, c, "/api/users", q, p)
}

// Person reads an account, and what was done to it; for moderators.
func (c *Client) Person(ctx context.Context, id domain.ID) (Person, error) {
	var out Person
	_, err := c.get(ctx, "/api/users/"+id.String(), nil, &out)
	return out, err
}

// changePerson is a command that answers with the person.
func (c *Client) changePerson(ctx context.Context, id domain.ID, what string, in any) (Person, error) {
	var out Person
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/" + id.String() + what, keyed: true},
		in, &out)
	return out, err
}

// Suspend keeps a user from writing until a time; the user reads why. For moderators.
func (c *Client) Suspend(ctx context.Context, id domain.ID, until time.Time, reason string) (Person, error) {
	return c.changePerson(ctx, id, "/suspend", map[string]any{"until": until, "reason": reason})
}

// Unsuspend lets a user write again; for moderators.
func (c *Client) Unsuspend(ctx context.Context, id domain.ID) (Person, error) {
	return c.changePerson(ctx, id, "/unsuspend", nil)
}

// NameUser gives a user a name, or a plain one if it is empty; for moderators.
func (c *Client) NameUser(ctx context.Context, id domain.ID, name string) (Person, error) {
	return c.changePerson(ctx, id, "/name", map[string]string{"name": name})
}

// PasswordLink makes a link by which a user sets a new password, once; for operators.
func (c *Client) PasswordLink(ctx context.Context, id domain.ID) (PasswordLink, error) {
	var out PasswordLink
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/" + id.String() + "/password-link"},
		nil, &out)
	return out, err
}

// EndSessionsOf signs a user out everywhere; for operators.
func (c *Client) EndSessionsOf(ctx context.Context, id domain.ID) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: "/api/users/" + id.String() + "/sessions"}, nil, nil)
	return err
}

// ReportUser tells moderators about somebody, and returns the ticket about it.
func (c *Client) ReportUser(ctx context.Context, id domain.ID, text string) (domain.ID, error) {
	var out struct {
		Ticket domain.ID `json:"ticket"`
	}
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/" + id.String() + "/report",
		keyed: true}, map[string]string{"text": text}, &out)
	return out.Ticket, err
}
