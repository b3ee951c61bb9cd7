package api

import "encoding/json"

// PreviewInput is the body of POST /api/rules/conditions/preview. The response is a domain.RulePreview.
type PreviewInput struct {
	Config json.RawMessage `json:"config"`
}
