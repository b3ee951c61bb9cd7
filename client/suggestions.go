package client

import (
	"context"
	"net/http"

	"ticketing/domain"
)

const suggestionsPath = "/api/suggestions"

// Suggestions lists what people elsewhere said of texts, as far as the server keeps it, the oldest first; for operators.
func (c *Client) Suggestions(ctx context.Context, p Page) (List[domain.Suggestion], error) {
	return list[domain.Suggestion](ctx, c, suggestionsPath, nil, p)
}

// ForgetSuggestions takes all of them away, for good.
func (c *Client) ForgetSuggestions(ctx context.Context) error {
	_, err := c.call(ctx, request{method: http.MethodDelete, path: suggestionsPath, repeatable: true}, nil)
	return err
}
