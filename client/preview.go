package client

import (
	"context"
	"encoding/json"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

// RulePreview says what a config of the conditions plugin would have matched.
type RulePreview = domain.RulePreview

// PreviewConditions runs a config of the conditions plugin on recent content. It has no side effects.
func (c *Client) PreviewConditions(ctx context.Context, config json.RawMessage) (out RulePreview, err error) {
	r := request{method: http.MethodPost, path: "/api/rules/conditions/preview", keyed: true}
	_, err = c.send(ctx, r, api.PreviewInput{Config: config}, &out)
	return out, err
}
