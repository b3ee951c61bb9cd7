package control

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// readPlacement reads the head of the cluster map and a shard's placement.
func readPlacement(tx *shard.Tx, service string, index int) (h clusterHead, p domain.Placement, err error) {
	if h, err = readClusterHead(tx); err == nil && (index < 0 || index > 0xffff || !tx.Get(placeKey(service, index), &p)) {
		err = domain.Errorf(domain.NotFound, "The cluster has no shard %d of the %s service.", index, service)
	}
	return h, p, err
}

// assign adds a replica to a shard, with a new, unique ID unless the command has one. Except for the control shard, only
// one replica can be added at a time.
func (s *service) assign(tx *shard.Tx, c *domain.AssignReplica) (domain.ReplicaPlace, error) {
	var none domain.ReplicaPlace
	h, p, err := readPlacement(tx, c.Service, c.Shard)
	if err != nil {
		return none, err
	}

	var m domain.Member
	if !tx.Get(memberKey(c.Node), &m) || m.State != domain.MemberUp {
		return none, domain.Errorf(domain.Conflict, "Node %s is not up and cannot receive new replicas.", c.Node)
	}

	for _, r := range p.Replicas {
		if r.Node == c.Node {
			return none, domain.Errorf(domain.Conflict, "Node %s already has a replica of %s.", c.Node,
				system.Name(c.Service, c.Shard))
		}
		if c.Service != Name && (r.Stage == domain.StageAdding || r.Stage == domain.StageLearner) {
			return none, domain.Errorf(domain.Conflict,
				"Replica %s of %s is still in stage %v. Only one replica can be added at a time.", r.ID,
				system.Name(c.Service, c.Shard), r.Stage)
		}
	}

	r := domain.ReplicaPlace{Node: c.Node, ID: c.ID, Stage: domain.StageAdding}
	if r.ID == "" {
		r.ID = domain.ReplicaID(c.Node, h.allocateNumber())
	}
	p.Replicas = append(p.Replicas, r)
	putPlacement(tx, &p)
	h.saveNewVersion(tx)
	return r, nil
}

// stage advances a replica's stage by compare-and-set.
func (s *service) stage(tx *shard.Tx, c *domain.StageReplica) (struct{}, error) {
	var none struct{}
	h, p, err := readPlacement(tx, c.Service, c.Shard)
	if err != nil {
		return none, err
	}

	r := p.Replica(c.ID)
	switch {
	case r == nil:
		return none, domain.Errorf(domain.NotFound, "%s has no replica %s.", system.Name(c.Service, c.Shard), c.ID)
	case r.Stage == c.To:
		return none, nil
	case r.Stage != c.From:
		return none, domain.Errorf(domain.Conflict, "Replica %s of %s is in stage %v, not %v.", c.ID,
			system.Name(c.Service, c.Shard), r.Stage, c.From)
	case c.To <= c.From || c.To > domain.StageLeaving:
		return none, domain.Errorf(domain.BadRequest, "A replica cannot change from stage %v to %v.", c.From, c.To)
	}

	r.Stage = c.To
	if c.From == domain.StageVoter &&
		!slices.ContainsFunc(p.Replicas, func(r domain.ReplicaPlace) bool { return r.Stage == domain.StageVoter }) {
		return none, domain.Errorf(domain.Conflict, "Replica %s is the only voter of %s.", c.ID,
			system.Name(c.Service, c.Shard))
	}

	putPlacement(tx, &p)
	h.saveNewVersion(tx)
	return none, nil
}

// drop deletes a replica from the map after it has left its Raft group.
func (s *service) drop(tx *shard.Tx, c *domain.DropReplica) (struct{}, error) {
	var none struct{}
	h, p, err := readPlacement(tx, c.Service, c.Shard)
	if err != nil {
		return none, err
	}

	i := slices.IndexFunc(p.Replicas, func(r domain.ReplicaPlace) bool { return r.ID == c.ID })
	if i < 0 {
		return none, nil
	}
	if r := p.Replicas[i]; r.Stage != domain.StageLeaving {
		return none, domain.Errorf(domain.Conflict, "Replica %s of %s is in stage %v and is not being removed.", c.ID,
			system.Name(c.Service, c.Shard), r.Stage)
	}

	p.Replicas = slices.Delete(p.Replicas, i, i+1)
	putPlacement(tx, &p)
	h.saveNewVersion(tx)
	return none, nil
}

// Assign adds a replica to a shard and returns its entry in the map.
func (c Client) Assign(ctx context.Context, cmd domain.AssignReplica) (domain.ReplicaPlace, error) {
	r, _, err := system.Command[domain.ReplicaPlace](ctx, c.sys, Name, 0, opAssign, &cmd)
	return r, err
}

// Stage moves a replica from one stage to a later one.
func (c Client) Stage(ctx context.Context, cmd domain.StageReplica) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opStage, &cmd)
	return err
}

// Drop deletes a replica from the map after it has left its Raft group.
func (c Client) Drop(ctx context.Context, cmd domain.DropReplica) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opDrop, &cmd)
	return err
}
