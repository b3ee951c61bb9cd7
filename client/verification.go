package client

import (
	"context"
	"net/http"

	"ticketing/domain"
)

// VerifyShard starts a comparison of a shard's replicas. While the result's state is [domain.VerificationRunning], call
// it again with the result's ID. It requires the operator role.
func (c *Client) VerifyShard(ctx context.Context, q domain.VerifyShard) (v domain.ShardVerification, err error) {
	r := request{method: http.MethodPost, path: "/api/cluster/verify", repeatable: true, reads: true}
	_, err = c.send(ctx, r, q, &v)
	return v, err
}
