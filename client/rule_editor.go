package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"ticketing/api"
)

// The conditions rule, rule history and named lists.
type (
	Conditions       = api.Conditions
	ConditionsChange = api.ConditionsChange
	RuleRevision     = api.RuleRevision
	RuleRestore      = api.RuleRestore
	NamedList        = api.NamedList
	ListVersion      = api.ListVersion
	NamedListChange  = api.NamedListChange
)

// Conditions returns the conditions rule of the client's space. It needs the moderator role.
func (c *Client) Conditions(ctx context.Context) (r Conditions, err error) {
	_, err = c.get(ctx, "/api/conditions", nil, &r)
	return r, err
}

// SaveConditions replaces the configuration of the conditions rule, if the rule still has the ETag; "*" matches any.
func (c *Client) SaveConditions(ctx context.Context, etag string, change ConditionsChange) (r Conditions, err error) {
	_, err = c.send(ctx, request{method: http.MethodPut, path: "/api/conditions", keyed: true, match: etag}, change, &r)
	return r, err
}

// RuleRevisions returns the history of a rule, newest first. Moderators may read only that of the conditions rule.
func (c *Client) RuleRevisions(ctx context.Context, rule string) ([]RuleRevision, error) {
	l, err := list[RuleRevision](ctx, c, rulePath(rule)+"/revisions", nil, Page{})
	return l.Items, err
}

// RestoreRule returns a rule to one of its revisions, as a new generation. The ETag may be empty.
func (c *Client) RestoreRule(ctx context.Context, rule, etag string, to RuleRestore) (r Rule, err error) {
	req := request{method: http.MethodPost, path: rulePath(rule) + "/restore", keyed: true, match: etag}
	_, err = c.send(ctx, req, to, &r)
	return r, err
}

func namedListPath(name string) string { return "/api/lists/" + url.PathEscape(name) }

// NamedLists returns the lists that the rules of the client's space may use, without their entries.
func (c *Client) NamedLists(ctx context.Context) ([]NamedList, error) {
	l, err := list[NamedList](ctx, c, "/api/lists", nil, Page{})
	return l.Items, err
}

// NamedList returns a list with the entries of a version. Version 0 is the current one.
func (c *Client) NamedList(ctx context.Context, name string, version uint64) (l NamedList, err error) {
	query := url.Values{}
	if version > 0 {
		query.Set("version", strconv.FormatUint(version, 10))
	}
	_, err = c.get(ctx, namedListPath(name), query, &l)
	return l, err
}

// SaveNamedList creates a list if the ETag is empty, and otherwise replaces the version with that ETag; "*" matches any.
// Every rule that uses the list has the new entries when it returns.
func (c *Client) SaveNamedList(ctx context.Context, name, etag string, change NamedListChange) (l NamedList, err error) {
	if change.Entries == nil {
		change.Entries = []string{}
	}
	req := request{method: http.MethodPut, path: namedListPath(name), keyed: true, match: etag, large: true}
	_, err = c.send(ctx, req, change, &l)
	return l, err
}

// DeleteNamedList deletes a list that no rule uses. The ETag may be empty.
func (c *Client) DeleteNamedList(ctx context.Context, name, etag string) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: namedListPath(name), keyed: true, match: etag}, nil)
	return err
}
