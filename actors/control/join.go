package control

import (
	"cmp"
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// usedTokenRetention is how long a used join token is remembered. It must cover the lifetime of any token.
const usedTokenRetention = 365 * 24 * time.Hour

// usedToken records which node used a join token, and when.
type usedToken struct {
	Node string    `cbor:"1,keyasint"`
	At   time.Time `cbor:"2,keyasint"`
}

func tokenKey(id string) shard.Key    { return at(tableToken, []byte(id)) }
func formerKey(node string) shard.Key { return at(tableFormer, []byte(node)) }

// join adds a node to the cluster, or readmits a member that lost its disk. A refusal is Forbidden, Conflict or
// Invalid, with a message for the node's operator.
func (s *service) join(tx *shard.Tx, c *domain.JoinCluster) (domain.Joined, error) {
	var none domain.Joined
	h, err := readClusterHead(tx)
	if err != nil {
		return none, err
	}
	if err := checkCompatible(tx, &h, c); err != nil {
		return none, err
	}

	m := domain.Member{Node: c.Node, State: domain.MemberUp, JoinedAt: tx.At()}
	known := tx.Get(memberKey(c.Node), &m)
	if err := s.checkMayJoin(tx, c, &m, known); err != nil {
		return none, err
	}
	if known {
		if err := abandonReplicas(tx, c.Node); err != nil {
			return none, err
		}
	}
	if c.Token != "" {
		purgeUsedTokens(tx)
		tx.Put(tokenKey(c.Token), &usedToken{c.Node, tx.At()})
	}
	tx.Delete(formerKey(c.Node))
	m.Incarnation = h.allocateNumber()
	m.Address = c.Address
	m.Version = c.Version
	m.Formats = c.Formats
	m.BeganAt = tx.At()
	tx.Put(memberKey(c.Node), &m)
	id := domain.ReplicaID(c.Node, h.allocateNumber())
	var p domain.Placement
	tx.Get(placeKey(Name, 0), &p)
	p.Replicas = append(p.Replicas, domain.ReplicaPlace{Node: c.Node, ID: id, Stage: domain.StageAdding})
	putPlacement(tx, &p)
	h.saveNewVersion(tx)
	all, _ := ReadMap(&tx.View)
	return domain.Joined{Incarnation: m.Incarnation, Control: id, Map: all}, nil
}

// checkCompatible checks a joining node's name, address, shard count and supported formats against the cluster.
func checkCompatible(tx *shard.Tx, h *clusterHead, c *domain.JoinCluster) error {
	var f domain.Fields
	checkNode(&f, c.Node, c.Address)
	if f.Err() != nil {
		return f.Err()
	}
	if c.Shards != 0 && c.Shards != h.Shards {
		return domain.Errorf(domain.Conflict,
			"This cluster has %d shards, but %s is configured with %d. The number of shards cannot be changed.",
			h.Shards, c.Node, c.Shards)
	}
	if !c.Formats.Includes(h.Format) {
		return domain.Errorf(domain.Conflict,
			"This cluster uses format %d, but the release on %s supports only formats %d to %d.",
			h.Format, c.Node, c.Formats.Oldest,
			c.Formats.Newest)
	}
	return checkAddressFree(tx, c.Node, c.Address)
}

// checkAddressFree checks that no other member has the address.
func checkAddressFree(tx *shard.Tx, node, address string) error {
	for _, m := range members(&tx.View) {
		if m.Node != node && m.Address == address && m.State != domain.MemberRemoved {
			return domain.Errorf(domain.Conflict, "Address %s is already in use by node %s.", address, m.Node)
		}
	}
	return nil
}

// checkMayJoin returns an error if the node may not join. If known is true, m is the existing member with the node's
// name.
func (s *service) checkMayJoin(tx *shard.Tx, c *domain.JoinCluster, m *domain.Member, known bool) error {
	var used usedToken
	if c.Token != "" && tx.Get(tokenKey(c.Token), &used) && (!known || used.Node != c.Node) {
		return domain.Errorf(domain.Forbidden,
			"This join token was already used by %s on %s. Each token can be used only once.", used.Node,
			used.At.Format(time.DateOnly))
	}

	switch {
	case !known && c.Token == "" && tx.Has(formerKey(c.Node)):
		return domain.Errorf(domain.Forbidden,
			"Node %s was removed from this cluster. To rejoin, it needs an empty data directory and a new join token.",
			c.Node)
	case !known && c.Token == "":
		return domain.Errorf(domain.Forbidden,
			"Node %s is not a member of this cluster. It needs a join token to join.", c.Node)
	case known && m.State == domain.MemberRemoved:
		return domain.Errorf(domain.Conflict, "Node %s was removed from this cluster, and its replicas are still "+
			"being removed from their Raft groups. When that is done, it can rejoin with a new join token.", c.Node)
	case known && m.State == domain.MemberLeaving:
		return domain.Errorf(domain.Conflict, "Node %s is leaving this cluster.", c.Node)
	case known && c.Alive:
		return domain.Errorf(domain.Conflict, "A node named %s is already running at %s.", c.Node, m.Address)
	}
	return nil
}

// abandonReplicas marks all replicas of a node that lost its disk as leaving. It fails if one of them is the only copy
// of its shard.
func abandonReplicas(tx *shard.Tx, node string) error {
	for _, p := range placements(&tx.View) {
		if onlyCopy(&p, node) {
			return domain.Errorf(domain.Conflict,
				"Node %s holds the only copy of %s, which would be lost if the node rejoined without its data "+
					"directory.", node,
				system.Name(p.Service, p.Shard))
		}
		lost := false
		for i := range p.Replicas {
			if r := &p.Replicas[i]; r.Node == node && r.Stage != domain.StageLeaving {
				r.Stage = domain.StageLeaving
				lost = true
			}
		}
		if lost {
			putPlacement(tx, &p)
		}
	}
	return nil
}

// onlyCopy reports whether the cluster map has no voter of the shard on any other node.
func onlyCopy(p *domain.Placement, node string) bool {
	founding := p.Founding() // all founding replicas start as voters
	for _, r := range p.Replicas {
		if (founding || r.Stage == domain.StageVoter) && r.Node != node {
			return false
		}
	}
	return true
}

// purgeUsedTokens deletes the records of used join tokens that have expired.
func purgeUsedTokens(tx *shard.Tx) {
	var old []shard.Key
	tx.Scan(at(tableToken), func(k shard.Key, decode func(any)) bool {
		var used usedToken
		decode(&used)
		if tx.At().Sub(used.At) > usedTokenRetention {
			old = append(old, append(shard.Key(nil), k...))
		}
		return true
	})
	for _, k := range old {
		tx.Delete(k)
	}
}

// announce records the address, version and supported formats of a member that has started.
func (s *service) announce(tx *shard.Tx, c *domain.AnnounceMember) (struct{}, error) {
	var none struct{}
	h, err := readClusterHead(tx)
	if err != nil {
		return none, err
	}

	var m domain.Member
	if !tx.Get(memberKey(c.Node), &m) || m.State == domain.MemberRemoved {
		return none, domain.Errorf(domain.Forbidden, "Node %s is not a member of this cluster.", c.Node)
	}
	if m.Incarnation != c.Incarnation {
		return none, domain.Errorf(domain.Conflict,
			"This data directory is out of date: node %s has since rejoined the cluster with a new one.", c.Node)
	}

	var f domain.Fields
	address := c.Address
	if len(members(&tx.View)) == 1 {
		address = cmp.Or(address, "none") // a single node needs no address
	}
	checkNode(&f, c.Node, address)
	if f.Err() != nil {
		return none, f.Err()
	}
	if !c.Formats.Includes(h.Format) {
		return none, domain.Errorf(domain.Conflict,
			"This cluster uses format %d, but the release on %s supports only formats %d to %d.",
			h.Format, c.Node, c.Formats.Oldest,
			c.Formats.Newest)
	}

	drained := m.State == domain.MemberDraining // a drain ends when the node restarts
	if m.Address == c.Address && m.Version == c.Version && m.Formats == c.Formats && !drained {
		return none, nil
	}
	if err := checkAddressFree(tx, c.Node, c.Address); err != nil {
		return none, err
	}

	m.Address = c.Address
	m.Version = c.Version
	m.Formats = c.Formats
	if drained {
		m.State = domain.MemberUp
	}
	tx.Put(memberKey(c.Node), &m)
	h.saveNewVersion(tx)
	return none, nil
}

// Join adds a node to the cluster, or readmits a member that lost its disk.
func (c Client) Join(ctx context.Context, cmd domain.JoinCluster) (domain.Joined, error) {
	r, _, err := system.Command[domain.Joined](ctx, c.sys, Name, 0, opJoin, &cmd)
	return r, err
}

// Announce records the address, version and supported formats of a member that has started.
func (c Client) Announce(ctx context.Context, cmd domain.AnnounceMember) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opAnnounce, &cmd)
	return err
}
