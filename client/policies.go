package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// Types of policies, strikes and statements of reasons.
type (
	PolicySet            = api.PolicySet
	NewPolicy            = api.NewPolicy
	StrikeSettingsChange = api.StrikeSettingsChange
	Statement            = api.Statement
)

const policiesPath = "/api/policies"

func policyPath(id string) string { return policiesPath + "/" + url.PathEscape(id) }

// Policies returns the policies and strike settings that are in force in the client's space.
func (c *Client) Policies(ctx context.Context) (set PolicySet, err error) {
	_, err = c.get(ctx, policiesPath, nil, &set)
	return set, err
}

// PutPolicy creates a policy or saves its next version. It requires the operator role.
func (c *Client) PutPolicy(ctx context.Context, id string, p NewPolicy) (saved domain.Policy, err error) {
	return c.UpdatePolicy(ctx, id, "", p)
}

// UpdatePolicy is like [Client.PutPolicy], but fails unless the policy still has the ETag, which is its version in
// double quotes.
func (c *Client) UpdatePolicy(ctx context.Context, id, etag string, p NewPolicy) (saved domain.Policy, err error) {
	_, err = c.send(ctx, request{method: http.MethodPut, path: policyPath(id), keyed: true, match: etag}, p, &saved)
	return saved, err
}

// RetirePolicy takes a policy out of force. Its versions stay readable.
func (c *Client) RetirePolicy(ctx context.Context, id string) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: policyPath(id), keyed: true}, nil, nil)
	return err
}

// InheritPolicies returns the client's space to the server's policies and strike settings.
func (c *Client) InheritPolicies(ctx context.Context) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: policiesPath, keyed: true}, nil, nil)
	return err
}

// PolicyVersions returns every version of a policy: the space's, then the server's, each newest first.
func (c *Client) PolicyVersions(ctx context.Context, id string) ([]domain.Policy, error) {
	var out api.List[domain.Policy]
	_, err := c.get(ctx, policyPath(id)+"/versions", nil, &out)
	return out.Items, err
}

// ChangeStrikeSettings changes how strikes count in the client's space. It requires the operator role.
func (c *Client) ChangeStrikeSettings(ctx context.Context, to StrikeSettingsChange) (set PolicySet, err error) {
	_, err = c.send(ctx, request{method: http.MethodPatch, path: "/api/strike-settings", keyed: true}, to, &set)
	return set, err
}

// Strikes returns an author's strikes in the spaces that the caller moderates, or the caller's own for the zero ID.
func (c *Client) Strikes(ctx context.Context, author domain.ID) ([]domain.StrikeRecord, error) {
	var out api.List[domain.StrikeRecord]
	query := url.Values{}
	if !author.IsZero() {
		query.Set("author", author.String())
	}
	_, err := c.get(ctx, "/api/strikes", query, &out)
	return out.Items, err
}

// Statement returns the statement of reasons for a decision, a sanction, or one of the caller's posts or comments.
func (c *Client) Statement(ctx context.Context, id domain.ID) (s Statement, err error) {
	_, err = c.get(ctx, "/api/statements/"+id.String(), nil, &s)
	return s, err
}

// ReportViolation reports a post or comment as violating the policy with an ID. The text may be empty.
func (c *Client) ReportViolation(ctx context.Context, kind domain.ItemKind, subject domain.ID,
	policy, text string) (Ticket, error) {
	return c.ticket(ctx, "/api/tickets", "", map[string]string{
		"kind":        "report",
		"subjectKind": kind.String(),
		"subject":     subject.String(),
		"policy":      policy,
		"text":        text,
	})
}

// RejectViolation rejects a ticket's content as violating the policy with an ID. The note may be empty.
func (c *Client) RejectViolation(ctx context.Context, id domain.ID, etag, policy, note string) (Ticket, error) {
	return c.ticket(ctx, "/api/tickets/"+id.String()+"/decide", etag,
		map[string]string{"outcome": domain.OutcomeReject, "policy": policy, "note": note})
}
