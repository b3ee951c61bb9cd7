package client

import (
	"context"
	"net/http"

	"ticketing/api"
)

// Presets of a space's rules, and the request that creates a space with one.
type (
	RulePreset = api.RulePreset
	NewSpace   = api.NewSpace
)

// CreateSpaceWith is [Client.CreateSpace] with all options, such as a preset.
func (c *Client) CreateSpaceWith(ctx context.Context, in NewSpace) (s Space, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/spaces", keyed: true}, in, &s)
	return s, err
}

// Presets lists the presets, each with the changes that it would make to a space's rules.
func (c *Client) Presets(ctx context.Context, slug string) ([]RulePreset, error) {
	var out api.List[RulePreset]
	_, err := c.get(ctx, spacePath(slug)+"/presets", nil, &out)
	return out.Items, err
}

// ApplyPreset gives a space's rules the settings of a preset, and returns the changes that it made.
func (c *Client) ApplyPreset(ctx context.Context, slug, preset string) (p RulePreset, err error) {
	r := request{method: http.MethodPost, path: spacePath(slug) + "/presets", keyed: true}
	_, err = c.send(ctx, r, api.PresetChoice{Preset: preset}, &p)
	return p, err
}
