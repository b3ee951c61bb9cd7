package control

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// setMember changes a member's desired state.
func (s *service) setMember(tx *shard.Tx, c *domain.SetMember) (struct{}, error) {
	var none struct{}
	if !c.By.Roles.Has(domain.RoleOperator) {
		return none, domain.Errorf(domain.Forbidden, "Only an operator can change cluster membership.")
	}

	h, err := readClusterHead(tx)
	if err != nil {
		return none, err
	}

	var m domain.Member
	if !tx.Get(memberKey(c.Node), &m) {
		return none, domain.Errorf(domain.NotFound, "Node %q not found in this cluster.", c.Node)
	}
	if m.State == c.State {
		return none, nil
	}
	if err := checkMemberTransition(tx, &m, c); err != nil {
		return none, err
	}

	m.State = c.State
	tx.Put(memberKey(c.Node), &m)
	h.saveNewVersion(tx)
	return none, nil
}

// checkMemberTransition returns an error if the member cannot change to the requested state.
func checkMemberTransition(tx *shard.Tx, m *domain.Member, c *domain.SetMember) error {
	switch {
	case m.State == domain.MemberRemoved:
		return domain.Errorf(domain.Conflict,
			"Node %s was removed and must join the cluster again.", m.Node)
	case c.State == domain.MemberUp:
		return nil
	case c.State == domain.MemberDraining && m.State == domain.MemberUp:
		return nil
	case c.State == domain.MemberDraining:
		return domain.Errorf(domain.Conflict, "Node %s is leaving the cluster, so it is already being drained.", m.Node)
	case c.State != domain.MemberLeaving && c.State != domain.MemberRemoved:
		return domain.Errorf(domain.BadRequest, "A node cannot be set to this state.")
	case c.State == domain.MemberRemoved && c.Alive:
		return domain.Errorf(domain.Conflict,
			"Node %s is still running. Remove it without marking it as dead, so that it can transfer its replicas.",
			m.Node)
	}

	if err := checkRemovable(tx, m.Node, c.State); err != nil {
		return err
	}
	if c.Loss != "" && !c.AcceptLoss {
		return domain.Errorf(domain.Conflict, "%s To remove the node anyway, run cluster remove with --accept-loss.",
			c.Loss)
	}
	return nil
}

// checkRemovable checks that a node can leave the cluster. Another node must be up, and a dead node must not hold the
// only copy of a shard.
func checkRemovable(tx *shard.Tx, node string, becomes domain.MemberState) error {
	others := 0
	for _, m := range members(&tx.View) {
		if m.Node != node && m.State == domain.MemberUp {
			others++
		}
	}

	if others == 0 {
		return domain.Errorf(domain.Conflict,
			"Node %s is the last node that is up, so its replicas cannot be moved.", node)
	}
	if becomes != domain.MemberRemoved {
		return nil
	}

	for _, p := range placements(&tx.View) {
		if onlyCopy(&p, node) {
			return domain.Errorf(domain.Conflict,
				"Node %s holds the only copy of %s. Bring the node back online, or restore a backup.",
				node, system.Name(p.Service, p.Shard))
		}
	}
	return nil
}

// finishMember deletes a leaving or removed member that has no replicas left.
func (s *service) finishMember(tx *shard.Tx, c *domain.FinishMember) (struct{}, error) {
	var none struct{}
	h, err := readClusterHead(tx)
	if err != nil {
		return none, err
	}

	var m domain.Member
	if !tx.Get(memberKey(c.Node), &m) || m.Incarnation != c.Incarnation {
		return none, nil
	}
	if m.State.Stays() {
		return none, domain.Errorf(domain.Conflict, "Node %s is not being removed.", c.Node)
	}

	for _, p := range placements(&tx.View) {
		for _, r := range p.Replicas {
			if r.Node == c.Node {
				return none, domain.Errorf(domain.Conflict, "Node %s still has a replica of %s.", c.Node,
					system.Name(p.Service, p.Shard))
			}
		}
	}

	tx.Delete(memberKey(c.Node))
	tx.Put(formerKey(c.Node), tx.At())
	h.saveNewVersion(tx)
	return none, nil
}

// SetMember changes a member's desired state. It requires an operator.
func (c Client) SetMember(ctx context.Context, cmd domain.SetMember) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opSetMember, &cmd)
	return err
}

// FinishMember deletes a leaving or removed member that has no replicas left.
func (c Client) FinishMember(ctx context.Context, cmd domain.FinishMember) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opFinishMember, &cmd)
	return err
}
