package client

import (
	"context"
	"net/http"

	"ticketing/api"
)

// A Draft is a post, a comment or an edit that has not been sent.
type Draft = api.Draft

// CheckDraft returns the messages of the rules that speak before sending. It stores nothing.
func (c *Client) CheckDraft(ctx context.Context, draft Draft) ([]api.DraftNote, error) {
	if draft.Format == 0 {
		draft.Format = c.format
	}

	var out api.DraftNotes
	_, err := c.send(ctx, request{method: http.MethodPost, path: "/api/drafts/check", repeatable: true}, draft, &out)
	return out.Notes, err
}
