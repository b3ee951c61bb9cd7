package system

import (
	"strconv"
	"sync"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/cluster"
	"github.com/asynkron/protoactor-go/remote"
)

// kindShard is the kind of every virtual actor. An actor's identity is its shard's name.
const kindShard = "shard"

// A Member identifies a cluster node to proto.actor.
type Member struct {
	Node        string
	Incarnation uint64 // changes if the node returns with an empty disk, since a member cannot rejoin
}

// provider gives proto.actor the membership that the control service has committed, regardless of liveness.
// proto.actor's own providers evict a member after a failed health check, and then block it permanently.
type provider struct {
	mu      sync.Mutex
	cluster *cluster.Cluster
	members []Member
}

var _ cluster.ClusterProvider = (*provider)(nil)

// StartMember implements cluster.ClusterProvider.
func (p *provider) StartMember(c *cluster.Cluster) error { return p.StartClient(c) }

// StartClient implements cluster.ClusterProvider.
func (p *provider) StartClient(c *cluster.Cluster) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cluster = c
	return nil
}

// Shutdown implements cluster.ClusterProvider.
func (p *provider) Shutdown(bool) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cluster = nil
	return nil
}

// SetMembers updates the cluster's membership, and closes the connections to removed nodes.
func (s *System) SetMembers(members []Member) {
	r := s.remote.Load()
	if r == nil {
		return
	}

	p := r.provider
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.cluster == nil {
		return
	}

	all := make(cluster.Members, 0, len(members))
	stay := map[string]bool{}
	for _, m := range members {
		stay[m.Node] = true
		all = append(all, &cluster.Member{
			Id:    m.Node + "." + strconv.FormatUint(m.Incarnation, 10),
			Host:  m.Node,
			Kinds: []string{},
		})
	}

	p.cluster.MemberList.UpdateClusterTopology(all)
	for _, m := range p.members {
		if !stay[m.Node] {
			s.actors.EventStream.Publish(&remote.EndpointTerminatedEvent{Address: m.Node})
		}
	}

	p.members = members
}

// lookup resolves a shard's name to the actor on the leader's node.
type lookup struct{ sys *System }

var _ cluster.IdentityLookup = (*lookup)(nil)

// Get implements cluster.IdentityLookup. It returns nil if no leader is known.
func (l *lookup) Get(ci *cluster.ClusterIdentity) *actor.PID {
	service, index, ok := parseName(ci.Identity)
	if !ok || ci.Kind != kindShard {
		return nil
	}
	sh := l.sys.Shard(service, index)
	if sh == nil {
		return nil
	}
	if node := sh.Leader(); node != "" {
		return actor.NewPID(node, ci.Identity)
	}
	return nil
}

// RemovePid implements cluster.IdentityLookup. It is a no-op, because leader hints correct the leader table.
func (l *lookup) RemovePid(*cluster.ClusterIdentity, *actor.PID) {}

// Setup implements cluster.IdentityLookup.
func (l *lookup) Setup(*cluster.Cluster, []string, bool) {}

// Shutdown implements cluster.IdentityLookup.
func (l *lookup) Shutdown() {}
