package client

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"

	"ticketing/domain"
)

// Stats returns the total counts of the server's data. It requires the moderator role.
func (c *Client) Stats(ctx context.Context) (domain.Totals, error) {
	var t domain.Totals
	_, err := c.get(ctx, "/api/stats", nil, &t)
	return t, err
}

// Healthy reports whether the server passes its liveness check, /healthz.
func (c *Client) Healthy(ctx context.Context) bool {
	_, err := c.callOnce(ctx, request{method: http.MethodGet, path: "/healthz", anonymous: true}, "", nil)
	return err == nil
}

// Ready reports whether the server passes its readiness check, /readyz.
func (c *Client) Ready(ctx context.Context) bool {
	_, err := c.callOnce(ctx, request{method: http.MethodGet, path: "/readyz", anonymous: true}, "", nil)
	return err == nil
}

// HasQuorum reports whether the server is ready and reaches a majority of its cluster, according to /quorumz.
func (c *Client) HasQuorum(ctx context.Context) bool {
	_, err := c.callOnce(ctx, request{method: http.MethodGet, path: "/quorumz", anonymous: true}, "", nil)
	return err == nil
}

// Leaderless returns the names of the shards for which the server knows no leader. It requires no authentication, and
// works when the cluster has no quorum.
func (c *Client) Leaderless(ctx context.Context) ([]string, error) {
	req, err := c.prepare(ctx, request{method: http.MethodGet, path: "/readyz", anonymous: true}, "")
	if err != nil {
		return nil, err
	}

	resp, err := c.http.Do(req) // the body has the same format whether or not the server is ready
	if err != nil {
		return nil, c.transportError(err)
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
