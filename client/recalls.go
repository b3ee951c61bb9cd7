package client

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"ticketing/domain"
)

// RecallCandidates lists the rule versions that held or rejected content in a time range. A zero time leaves that end
// open. Like all recall methods, it is about the own rules of [Options.Space], or else about the server-wide rules.
func (c *Client) RecallCandidates(ctx context.Context, from, to time.Time) (all domain.RecallCandidates, err error) {
	query := url.Values{}
	for name, t := range map[string]time.Time{"from": from, "to": to} {
		if !t.IsZero() {
			query.Set(name, t.UTC().Format(time.RFC3339Nano))
		}
	}
	_, err = c.get(ctx, "/api/recalls/candidates", query, &all)
	return all, err
}

// PreviewRecall says what a recall would do, and changes nothing.
func (c *Client) PreviewRecall(ctx context.Context, f domain.RecallFilter) (p domain.RecallPreview, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/recalls/preview", repeatable: true}, f, &p)
	return p, err
}

// StartRecall starts to release the content that a rule stopped and that the current rules allow.
func (c *Client) StartRecall(ctx context.Context, f domain.RecallFilter) (r domain.Recall, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/recalls", keyed: true}, f, &r)
	return r, err
}

// Recalls lists the latest recalls, newest first.
func (c *Client) Recalls(ctx context.Context) ([]domain.Recall, error) {
	l, err := list[domain.Recall](ctx, c, "/api/recalls", nil, Page{})
	return l.Items, err
}

// Recall returns a recall with its progress.
func (c *Client) Recall(ctx context.Context, id domain.ID) (r domain.Recall, err error) {
	_, err = c.get(ctx, "/api/recalls/"+id.String(), nil, &r)
	return r, err
}

// UndoRecall stops a recall and starts to restore the earlier decisions.
func (c *Client) UndoRecall(ctx context.Context, id domain.ID) (r domain.Recall, err error) {
	path := "/api/recalls/" + id.String() + "/undo"
	_, err = c.call(ctx, request{method: http.MethodPost, path: path, keyed: true}, &r)
	return r, err
}
