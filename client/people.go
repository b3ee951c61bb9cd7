package client

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"ticketing/domain"
)

// PeopleFilter selects accounts. Zero fields match all accounts.
type PeopleFilter struct {
	Text string // a substring of the name or, for operators, of the email address
	Who  string // "staff", "suspended" or, for operators, "deleted": deleted accounts that still have content
}

// People lists the accounts that match a filter, newest first. It requires the moderator role.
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

// Person returns an account and the actions taken on it. It requires the moderator role.
func (c *Client) Person(ctx context.Context, id domain.ID) (Person, error) {
	var out Person
	_, err := c.get(ctx, "/api/users/"+id.String(), nil, &out)
	return out, err
}

// changePerson posts a change to an account, and returns the updated account.
func (c *Client) changePerson(ctx context.Context, id domain.ID, what string, in any) (Person, error) {
	var out Person
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/" + id.String() + what, keyed: true},
		in, &out)
	return out, err
}

// Suspend prevents a user from posting until the given time. The reason is shown to the user. It requires the moderator
// role.
func (c *Client) Suspend(ctx context.Context, id domain.ID, until time.Time, reason string) (Person, error) {
	return c.changePerson(ctx, id, "/suspend", map[string]any{"until": until, "reason": reason})
}

// Unsuspend lifts a user's suspension. It requires the moderator role.
func (c *Client) Unsuspend(ctx context.Context, id domain.ID) (Person, error) {
	return c.changePerson(ctx, id, "/unsuspend", nil)
}

// NameUser sets a user's display name, or assigns a neutral name if name is empty. It requires the moderator role.
func (c *Client) NameUser(ctx context.Context, id domain.ID, name string) (Person, error) {
	return c.changePerson(ctx, id, "/name", map[string]string{"name": name})
}

// PasswordLink creates a single-use link with which a user can set a new password. It requires the operator role.
func (c *Client) PasswordLink(ctx context.Context, id domain.ID) (PasswordLink, error) {
	var out PasswordLink
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/users/" + id.String() + "/password-link"},
		nil, &out)
	return out, err
}

// EndSessionsOf revokes all sessions of a user. It requires the operator role.
func (c *Client) EndSessionsOf(ctx context.Context, id domain.ID) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: "/api/users/" + id.String() + "/sessions"}, nil, nil)
	return err
}

// PersonDeletion selects the content that is deleted with an account. The rest stays under the name "deleted user".
type PersonDeletion struct {
	Comments bool `json:"comments"`
	Posts    bool `json:"posts"` // this also hides other users' comments on them
}

// DeletePerson deletes another user's account, unless it belongs to staff or an API key. It succeeds once the
// selected content is deleted too. After a timeout the server continues, and [Client.Person] shows its progress.
// Repeating the call deletes the selected content that remains. It requires the operator role.
func (c *Client) DeletePerson(ctx context.Context, id domain.ID, also PersonDeletion) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: "/api/users/" + id.String(), slow: true}, also, nil)
	return err
}

// ReportUser reports a user to the moderators, and returns the ID of the ticket.
func (c *Client) ReportUser(ctx context.Context, id domain.ID, text string) (domain.ID, error) {
	var out struct {
		Ticket domain.ID `json:"ticket"`
	}
	_, err := c.send(ctx, request{
		method: http.MethodPost,
		path:   "/api/users/" + id.String() + "/report",
		keyed:  true,
	}, map[string]string{"text": text}, &out)
	return out.Ticket, err
}
