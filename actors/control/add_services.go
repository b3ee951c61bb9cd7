package control

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// extend places the shards that are missing from the cluster map. Their Raft groups do not exist yet.
func (s *service) extend(tx *shard.Tx, c *domain.ExtendCluster) (struct{}, error) {
	var none struct{}
	h, err := readClusterHead(tx)
	if err != nil {
		return none, err
	}

	nodes := slices.DeleteFunc(slices.Clone(c.Nodes), func(node string) bool {
		var m domain.Member
		return !tx.Get(memberKey(node), &m) || m.State != domain.MemberUp
	})
	if len(nodes) == 0 {
		return none, domain.Errorf(domain.Conflict,
			"Cannot place the new services: none of the nodes %v is up.", c.Nodes)
	}

	placed := false
	for _, svc := range c.Services {
		for i := range svc.Shards {
			if tx.Has(placeKey(svc.Service, i)) {
				continue
			}
			p := domain.Placement{Service: svc.Service, Shard: i}
			for k := range min(h.Replication, len(nodes)) {
				node := nodes[(i+k)%len(nodes)]
				p.Replicas = append(p.Replicas, domain.ReplicaPlace{
					Node:  node,
					ID:    domain.ReplicaID(node, h.allocateNumber()),
					Stage: domain.StageAdding,
				})
			}
			putPlacement(tx, &p)
			placed = true
		}
	}

	if placed {
		h.saveNewVersion(tx)
	}
	return none, nil
}

// Extend adds services that the cluster does not have yet.
func (c Client) Extend(ctx context.Context, cmd domain.ExtendCluster) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opExtend, &cmd)
	return err
}
