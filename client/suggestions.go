package client

import (
	"context"
	"net/http"

	"ticketing/domain"
)

const suggestionsPath = "/api/suggestions"

// Suggestions lists the stored score suggestions that clients sent to comments:suggestscore, oldest first. It requires
// the operator role.
func (c *Client) Suggestions(ctx context.Context, p Page) (List[domain.Suggestion], error) {
	return list[domain.Suggestion](ctx, c, suggestionsPath, nil, p)
}

// ForgetSuggestions permanently deletes all score suggestions.
func (c *Client) ForgetSuggestions(ctx context.Context) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: suggestionsPath, repeatable: true}, nil)
	return err
}
