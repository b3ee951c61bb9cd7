package client

import (
	"context"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

// The bodies of the requests about investigations.
type (
	InvestigationFilter = api.InvestigationFilter
	InvestigationSearch = api.InvestigationSearch
	NewBulkAction       = api.NewBulkAction
)

const bulkActionsPath = "/api/investigations/actions"

// Investigate searches the stored content of [Options.Space], in any status.
func (c *Client) Investigate(ctx context.Context, s InvestigationSearch) (r domain.InvestigationResult, err error) {
	search := request{method: http.MethodPost, path: "/api/investigations/search", repeatable: true, reads: true}
	_, err = c.send(ctx, search, s, &r)
	return r, err
}

// CancelInvestigation cancels the caller's search with a key, on whichever node it runs.
func (c *Client) CancelInvestigation(ctx context.Context, key string) error {
	r := request{method: http.MethodPost, path: "/api/investigations/search/cancel", repeatable: true}
	_, err := c.send(ctx, r, api.SearchCancellation{Key: key}, nil)
	return err
}

// StartBulkAction holds or removes all results of a search. An action that is still running when it returns continues
// in the background.
func (c *Client) StartBulkAction(ctx context.Context, n NewBulkAction) (a domain.BulkAction, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: bulkActionsPath, keyed: true}, n, &a)
	return a, err
}

// BulkActions lists the latest bulk actions, newest first and without their conditions.
func (c *Client) BulkActions(ctx context.Context) ([]domain.BulkAction, error) {
	l, err := list[domain.BulkAction](ctx, c, bulkActionsPath, nil, Page{})
	return l.Items, err
}

// BulkAction returns a bulk action with its progress.
func (c *Client) BulkAction(ctx context.Context, id domain.ID) (a domain.BulkAction, err error) {
	_, err = c.get(ctx, bulkActionsPath+"/"+id.String(), nil, &a)
	return a, err
}

// UndoBulkAction stops a bulk action and restores the earlier decisions.
func (c *Client) UndoBulkAction(ctx context.Context, id domain.ID) (a domain.BulkAction, err error) {
	path := bulkActionsPath + "/" + id.String() + "/undo"
	_, err = c.call(ctx, request{method: http.MethodPost, path: path, keyed: true}, &a)
	return a, err
}
