package cluster

import (
	"log/slog"
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// replicationView is the request to raise the replication factor, and its response.
type replicationView struct {
	Replication int `json:"replication"`
}

// RaiseReplication raises the number of voting replicas per shard.
func (g *Handlers) RaiseReplication(c *edge.Call) error {
	var in replicationView
	if err := c.JSON(&in); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}

	err = g.Services.Cluster.RaiseReplication(c.Context(), domain.RaiseReplication{
		Meta:        meta,
		By:          c.Caller.Principal(),
		Replication: in.Replication,
	})
	if err != nil {
		return domain.Wrap("gateway.raiseReplication", err)
	}
	g.Audit(c, slog.LevelWarn, "replication raised", c.Caller.User, slog.Int("replication", in.Replication))
	return c.Reply(http.StatusOK, in)
}
