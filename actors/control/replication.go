package control

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// raiseReplication raises the number of voters per shard in the cluster map. Placement then adds the missing replicas.
func raiseReplication(tx *shard.Tx, c *domain.RaiseReplication) (struct{}, error) {
	var none struct{}
	if !c.By.Roles.Has(domain.RoleOperator) {
		return none, domain.Errorf(domain.Forbidden, "Only an operator can raise the replication factor.")
	}
	if c.Replication != 1 && c.Replication != 3 && c.Replication != 5 {
		return none, domain.InvalidField("replication", "The replication factor must be 1, 3 or 5.")
	}

	h, err := readClusterHead(tx)
	if err != nil {
		return none, err
	}
	if c.Replication < h.Replication {
		return none, domain.Errorf(domain.Conflict, "The replication factor is %d, and cannot be lowered on a running "+
			"cluster. To lower it, restore a backup with cluster.replication set to %d.", h.Replication, c.Replication)
	}
	if c.Replication == h.Replication {
		return none, nil
	}

	h.Replication = c.Replication
	h.saveNewVersion(tx)
	return none, nil
}

// RaiseReplication raises the number of voters per shard. It requires an operator.
func (c Client) RaiseReplication(ctx context.Context, cmd domain.RaiseReplication) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opRaiseReplication, &cmd)
	return err
}
