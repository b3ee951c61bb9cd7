package cluster

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// VerifyShard starts a comparison of a shard's replicas, or reports its progress.
func (g *Handlers) VerifyShard(c *edge.Call) error {
	var in domain.VerifyShard
	if err := c.JSON(&in); err != nil {
		return err
	}
	v, err := g.Services.Cluster.VerifyShard(c.Context(), in)
	return c.Respond(&v, domain.Wrap("gateway.VerifyShard", err))
}
