package control

import (
	"cmp"
	"context"
	"encoding/binary"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// clusterHead holds the cluster-wide fields of the cluster map. Members and placements have separate keys, which keeps
// writes small.
type clusterHead struct {
	Version     uint64 `cbor:"1,keyasint"`
	Cluster     string `cbor:"2,keyasint"`
	Format      int    `cbor:"3,keyasint"`
	Replication int    `cbor:"4,keyasint"`
	Shards      int    `cbor:"5,keyasint"`
	Next        uint64 `cbor:"6,keyasint"`
	Recovery    uint64 `cbor:"7,keyasint,omitempty"`
}

func headKey() shard.Key              { return at(tableCluster) }
func memberKey(node string) shard.Key { return at(tableMember, []byte(node)) }

func placeKey(service string, index int) shard.Key {
	return at(tablePlacement, []byte(service), []byte{0}, binary.BigEndian.AppendUint16(nil, uint16(index)))
}

// ReadMap reads the cluster map from a view. ok is false if the cluster has no map yet. A view of a node's local
// replica may be stale.
func ReadMap(v *shard.View) (m domain.ClusterMap, ok bool) {
	var h clusterHead
	if !v.Get(headKey(), &h) {
		return m, false
	}
	m = domain.ClusterMap{
		Version:     h.Version,
		Cluster:     h.Cluster,
		Format:      h.Format,
		Replication: h.Replication,
		Shards:      h.Shards,
		Next:        h.Next,
		Recovery:    h.Recovery,
	}
	m.Members = members(v)
	m.Placements = placements(v)
	return m, true
}

func members(v *shard.View) (ms []domain.Member) {
	v.Scan(at(tableMember), func(_ shard.Key, decode func(any)) bool {
		var m domain.Member
		decode(&m)
		ms = append(ms, m)
		return true
	})
	return ms
}

func placements(v *shard.View) (ps []domain.Placement) {
	v.Scan(at(tablePlacement), func(_ shard.Key, decode func(any)) bool {
		var p domain.Placement
		decode(&p)
		ps = append(ps, p)
		return true
	})
	return ps
}

func (s *service) clusterMap(v *shard.View, _ *nothing) (domain.ClusterMap, error) {
	m, ok := ReadMap(v)
	if !ok {
		return m, errNoCluster()
	}
	return m, nil
}

func errNoCluster() error {
	return domain.Errorf(domain.NotFound, "The cluster has not been initialized yet.")
}

// readClusterHead reads the cluster-wide fields of the map. It returns NotFound if the cluster is not initialized.
func readClusterHead(tx *shard.Tx) (h clusterHead, err error) {
	if !tx.Get(headKey(), &h) {
		err = errNoCluster()
	}
	return h, err
}

// allocateNumber allocates a number for an incarnation or a replica ID. Numbers are never reused.
func (h *clusterHead) allocateNumber() uint64 {
	n := h.Next
	h.Next++
	return n
}

// saveNewVersion increments the map's version, stores the head and emits ClusterChanged. Every change to the map must
// call it.
func (h *clusterHead) saveNewVersion(tx *shard.Tx) {
	h.Version++
	tx.Put(headKey(), h)
	tx.Emit(&domain.ClusterChanged{Version: h.Version})
}

// putPlacement writes a shard's placement.
func putPlacement(tx *shard.Tx, p *domain.Placement) { tx.Put(placeKey(p.Service, p.Shard), p) }

// initCluster writes the initial cluster map. It does nothing if this cluster already has one.
func (s *service) initCluster(tx *shard.Tx, c *domain.FoundCluster) (struct{}, error) {
	var h clusterHead
	if tx.Get(headKey(), &h) {
		if h.Cluster != c.Cluster {
			return struct{}{}, domain.Errorf(domain.Conflict, "Cluster ID mismatch: this is cluster %s, not %s.",
				h.Cluster, c.Cluster)
		}
		return struct{}{}, nil
	}
	if err := checkFound(c); err != nil {
		return struct{}{}, err
	}

	h = clusterHead{Cluster: c.Cluster, Format: c.Format, Replication: c.Replication, Shards: c.Shards, Next: 1}
	tx.Put(memberKey(c.Node), &domain.Member{
		Node:        c.Node,
		Incarnation: h.allocateNumber(),
		Address:     c.Address,
		State:       domain.MemberUp,
		Version:     c.Version,
		Formats:     c.Formats,
		JoinedAt:    tx.At(),
		BeganAt:     tx.At(),
	})
	for _, svc := range c.Services {
		for i := range svc.Shards {
			putPlacement(tx, &domain.Placement{
				Service:  svc.Service,
				Shard:    i,
				Replicas: []domain.ReplicaPlace{{Node: c.Node, ID: c.Node, Stage: domain.StageVoter}},
			})
		}
	}

	h.saveNewVersion(tx)
	return struct{}{}, nil
}

func checkFound(c *domain.FoundCluster) error {
	var f domain.Fields
	if c.Cluster == "" {
		f.Add("cluster", "A cluster ID is required.")
	}
	if c.Replication < 1 || c.Shards < 1 {
		f.Add("replication", "The number of replicas and the number of shards must be at least 1.")
	}
	if !c.Formats.Includes(c.Format) {
		f.Add("format", "The first node does not support format %d.", c.Format)
	}
	control := false
	for _, svc := range c.Services {
		control = control || svc == domain.ServiceShards{Service: Name, Shards: Shards}
	}

	if !control {
		f.Add("services", "The %s service and its shard are required.", Name)
	}
	checkNode(&f, c.Node, cmp.Or(c.Address, "none")) // a single node needs no address
	return f.Err()
}

func checkNode(f *domain.Fields, node, address string) {
	if !domain.ValidNode(node) {
		f.Add("node", "A node name must be 1 to 32 characters (a-z, 0-9 and -) and start with a letter.")
	}
	if address == "" {
		f.Add("address", "A node must have an address at which the other nodes can reach it.")
	}
}

// Found initializes the cluster map, unless it already exists.
func (c Client) Found(ctx context.Context, cmd domain.FoundCluster) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opFound, &cmd)
	return err
}

// Map returns the cluster map from the leader, or NotFound if the cluster is not initialized.
func (c Client) Map(ctx context.Context) (domain.ClusterMap, error) {
	return system.Query[domain.ClusterMap](ctx, c.sys, Name, 0, opMap, &nothing{})
}
