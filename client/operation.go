package client

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"

	"ticketing/domain"
)

// Stats counts what the server holds; for moderators.
func (c *Client) Stats(ctx context.Context) (domain.Totals, error) {
	var t domain.Totals
	_, err := c.get(ctx, "/api/stats", nil, &t)
	return t, err
}

// Healthy reports whether the server answers at all.
func (c *Client) Healthy(ctx context.Context) bool {
	_, err := c.once(ctx, request{method: http.MethodGet, path: "/healthz", anonymous: true}, "", nil)
	return err == nil
}

// Ready reports whether the server can serve.
func (c *Client) Ready(ctx context.Context) bool {
	_, err := c.once(ctx, request{method: http.MethodGet, path: "/readyz", anonymous: true}, "", nil)
	return err == nil
}

// Leaderless names the shards that nobody leads, as far as the server knows. It needs no account, and is answered without a majority of the cluster.
func (c *Client) Leaderless(ctx context.Context) ([]string, error) {
	req, err := c.prepare(ctx, request{method: http.MethodGet, path: "/readyz", anonymous: true}, "")
	if err != nil {
		return nil, err
	}

	resp, err := c.http.Do(req) // a server that is not ready says the same with another status
	if err != nil {
		return nil, c.unanswered(err)
	}
	defer resp.Body.Close()

	var out struct {
		Detail struct {
			Leaderless []string `json:"leaderless"`
		} `json:"detail"`
	}
	if err := json.NewDecoder(io.LimitReader(resp.Body, maxReply)).Decode(&out); err != nil {
		return nil, fmt.Errorf("%s/readyz: unexpected response format for this client version: %w", c.base, err)
	}
	return out.Detail.Leaderless, nil
}

// Description returns the server's OpenAPI document.
func (c *Client) Description(ctx context.Context) (json.RawMessage, error) {
	var out json.RawMessage
	_, err := c.get(ctx, "/openapi.json", nil, &out)
	return out, err
}
