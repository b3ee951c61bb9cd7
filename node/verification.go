package node

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	hashCallTimeout = 4 * time.Second
	hashPollWait    = time.Second // how long a replica waits for its hash before it reports progress
)

// hashRequest identifies a replica's part of a comparison; see [shard.Hasher].
type hashRequest struct {
	ID      domain.ID `cbor:"1,keyasint"`
	Service string    `cbor:"2,keyasint"`
	Shard   int       `cbor:"3,keyasint"`
	Index   *uint64   `cbor:"4,keyasint,omitempty"` // the chosen index, in the first callAwaitHash
}

// VerifyShard implements [edge.Cluster]. Only the replicas keep state between calls.
func (n *Node) VerifyShard(ctx context.Context, q domain.VerifyShard) (domain.ShardVerification, error) {
	v := domain.ShardVerification{ID: q.ID, Service: q.Service, Shard: q.Shard, State: domain.VerificationSkipped}
	if q.ID.IsZero() {
		v.ID = domain.NewID(0, n.opts.Now(), rand.Uint64())
	}

	var err error
	if v.Replicas, err = n.votersToVerify(q); err != nil {
		return v, err
	}
	if len(v.Replicas) < 2 {
		return v, nil
	}

	request := hashRequest{ID: v.ID, Service: q.Service, Shard: q.Shard}
	if q.ID.IsZero() {
		n.callReplicas(ctx, v.Replicas, callBeginHash, request)
		var highest uint64
		for _, r := range v.Replicas {
			highest = max(highest, r.Index)
		}
		request.Index = &highest
	}

	n.callReplicas(ctx, v.Replicas, callAwaitHash, request)
	compareHashes(&v)
	if v.State == domain.VerificationDiverged {
		n.log.Error("replicas have diverged", "service", v.Service, "shard", v.Shard, "nodes", v.Diverged)
	}
	return v, nil
}

func (n *Node) votersToVerify(q domain.VerifyShard) ([]domain.ReplicaHash, error) {
	exists := func(s serviceSpec) bool { return s.name == q.Service && q.Shard >= 0 && q.Shard < s.shards }
	if !slices.ContainsFunc(n.existing(), exists) {
		return nil, domain.Errorf(domain.NotFound, "Shard %.64s/%d does not exist.", q.Service, q.Shard)
	}
	if !n.cfg.Clustered() {
		return []domain.ReplicaHash{{Node: n.name}}, nil
	}

	m, _ := n.members.Current()
	placement := m.Placement(q.Service, q.Shard)
	if placement == nil {
		return nil, domain.Errorf(domain.Unavailable, "This node does not know the shard's replicas yet.")
	}

	var voters []domain.ReplicaHash
	for _, r := range placement.Replicas {
		if member := m.Member(r.Node); member != nil && r.Stage == domain.StageVoter {
			voters = append(voters, domain.ReplicaHash{Node: r.Node})
		}
	}
	return voters, nil
}

// callReplicas replaces each element with its node's response, unless the replica has failed.
func (n *Node) callReplicas(ctx context.Context, replicas []domain.ReplicaHash, op byte, q hashRequest) {
	ctx, cancel := context.WithTimeout(ctx, hashCallTimeout)
	defer cancel()

	var calls sync.WaitGroup
	for i, r := range replicas {
		if r.Error != "" {
			continue
		}
		calls.Go(func() {
			result, err := call[domain.ReplicaHash](ctx, n, r.Node, op, q)
			if err != nil {
				n.log.Warn("failed to hash a replica", "service", q.Service, "shard", q.Shard, "on", r.Node, "error", err)
				result = domain.ReplicaHash{Error: hashFailure(err)}
			}
			result.Node = r.Node
			replicas[i] = result
		})
	}
	calls.Wait()
}

func hashFailure(err error) string {
	e, ok := errors.AsType[*domain.Error](err)
	switch {
	case !ok || e.Kind != domain.Unavailable || e.Msg == "":
		return "The replica could not be read. Check the node's log."
	case e.Code == domain.CodeOutcomeUnknown:
		return "The node is not responding."
	}
	return e.Msg
}

// compareHashes sets the outcome of a comparison from its replicas.
func compareHashes(v *domain.ShardVerification) {
	votes := map[string]int{}
	v.State = domain.VerificationConsistent
	for _, r := range v.Replicas {
		switch {
		case r.Hash != "":
			votes[r.Hash]++
		case r.Error != "":
			v.State = domain.VerificationIncomplete
		default:
			v.State = domain.VerificationRunning
			return
		}
	}
	if len(votes) < 2 {
		return
	}

	v.State = domain.VerificationDiverged
	inMajority := func(r domain.ReplicaHash) bool { return votes[r.Hash] > len(v.Replicas)/2 }
	if !slices.ContainsFunc(v.Replicas, inMajority) {
		v.Remedy = "No majority of the replicas agrees, so keep every data directory. " +
			`See "Repair a diverged replica" in the manual's page on upgrades.`
		return
	}

	for _, r := range v.Replicas {
		if r.Hash != "" && !inMajority(r) {
			v.Diverged = append(v.Diverged, r.Node)
		}
	}
	v.Remedy = fmt.Sprintf("Drain %s, and then restart each drained node with an empty data directory, one at a time. "+
		`See "Repair a diverged replica" in the manual's page on upgrades.`, strings.Join(v.Diverged, " and "))
}

// answerHashes registers the handlers with which any node has this node's replicas hashed.
func (n *Node) answerHashes() {
	answer(n, callBeginHash, n.beginHash)
	answer(n, callAwaitHash, n.awaitHash)
}

func (n *Node) beginHash(_ context.Context, _ string, q hashRequest) (domain.ReplicaHash, error) {
	hasher, err := n.hasherOf(q)
	if err != nil {
		return domain.ReplicaHash{}, err
	}
	index, err := hasher.Begin(q.ID)
	return domain.ReplicaHash{Index: index}, err
}

func (n *Node) awaitHash(ctx context.Context, _ string, q hashRequest) (domain.ReplicaHash, error) {
	hasher, err := n.hasherOf(q)
	if err != nil {
		return domain.ReplicaHash{}, err
	}
	if q.Index != nil {
		hasher.Choose(q.ID, *q.Index)
	}

	ctx, cancel := context.WithTimeout(ctx, hashPollWait)
	defer cancel()
	return hasher.Wait(ctx, q.ID)
}

func (n *Node) hasherOf(q hashRequest) (*shard.Hasher, error) {
	g := n.replicaOf(shardKey{q.Service, q.Shard})
	if g == nil {
		return nil, domain.Errorf(domain.Unavailable, "The replica is not running.")
	}
	return g.actor.Hasher(), nil
}
