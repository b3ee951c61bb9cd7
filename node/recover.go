package node

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/actors/query"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
)

// Survivor describes the data of a stopped node, so that an operator can decide whether to recover the cluster from it.
type Survivor struct {
	Cluster string          `json:"cluster"`
	Node    string          `json:"node"`
	Shards  []SurvivorShard `json:"shards"`
	// Number identifies a completed or interrupted recovery. It is 0 if there is none.
	Number uint64 `json:"number,omitempty"`
	// Skipped counts the events that consumers will never receive, because the producer has already trimmed them. Kept
	// counts the lost events whose effects remain in consumers. Both are set by a completed recovery.
	Skipped uint64 `json:"skipped"`
	Kept    uint64 `json:"kept"`
}

// SurvivorShard describes the node's replica of one shard.
type SurvivorShard struct {
	Service string   `json:"service"`
	Shard   int      `json:"shard"`
	Here    bool     `json:"here"`    // the node has a replica
	Replica string   `json:"replica"` // the replica's ID
	Voter   bool     `json:"voter"`
	Others  []string `json:"others"`  // the other voters known to this node
	Last    uint64   `json:"last"`    // index of the last log entry
	Term    uint64   `json:"term"`    // term of that entry
	Applied uint64   `json:"applied"` // last applied index; later entries may not have been committed
}

// Name returns the shard's display name.
func (s *SurvivorShard) Name() string { return system.Name(s.Service, s.Shard) }

// Loss describes what a recovery may lose in this shard.
func (s *SurvivorShard) Loss() string {
	switch {
	case !s.Here:
		return "this node has no replica: all data in the shard is lost"
	case len(s.Others) == 0:
		return "this node is the only voter: nothing is lost"
	case !s.Voter:
		return fmt.Sprintf("this node is not a voter and may be far behind: writes that other nodes acknowledged after "+
			"entry %d of term %d are lost", s.Last, s.Term)
	case s.Last > s.Applied:
		return fmt.Sprintf("writes that %v acknowledged after entry %d of term %d are lost; entries %d to %d are kept, "+
			"but may never have been acknowledged", s.Others, s.Last, s.Term, s.Applied+1, s.Last)
	}
	return fmt.Sprintf("writes that %v acknowledged after entry %d of term %d are lost", s.Others, s.Last, s.Term)
}

// Missing returns the names of the shards of which the node has no replica.
func (s *Survivor) Missing() (names []string) {
	for i := range s.Shards {
		if !s.Shards[i].Here {
			names = append(names, s.Shards[i].Name())
		}
	}
	return names
}

// Survey inspects the data directory of a stopped node without changing it.
func Survey(cfg config.Config, opts Options) (s Survivor, err error) {
	r, err := openRecovery(cfg, opts)
	if err != nil {
		return s, err
	}
	s, err = r.survey()
	return s, errors.Join(err, r.n.store.Close())
}

// Missing selects how a recovery treats shards of which the node has no replica.
type Missing int

const (
	RefuseMissing Missing = iota // the recovery fails
	EmptyMissing                 // the shards start empty
)

// Recover restores a quorum after the permanent loss of the other nodes, by making a stopped node the cluster's only
// member. Writes that this node had not received are lost. The other nodes must never start again with their old data,
// and the cluster refuses them. After an interruption, [Open] refuses the directory until Recover is run again.
func Recover(ctx context.Context, cfg config.Config, opts Options, missing Missing) (s Survivor, err error) {
	r, err := openRecovery(cfg, opts)
	if err != nil {
		return s, err
	}
	s, err = r.survey()
	if err == nil && missing == RefuseMissing && len(s.Missing()) > 0 {
		err = fmt.Errorf("this node has no replica of %v; recover a node that has one, or use --empty-missing to start "+
			"these shards empty", s.Missing())
	}
	if err == nil {
		err = r.run(ctx, &s)
	}
	if err = errors.Join(err, r.n.store.Close()); err != nil {
		return s, err
	}
	// Clearing the marker completes the recovery.
	r.record.Recovery, r.record.Incarnation, r.record.Control = nil, s.Number, domain.ReplicaID(s.Node, s.Number)
	return s, writeCluster(r.n.opts.FS, r.n.cfg.Data, r.record)
}

// recoveryRun is the state of a recovery. Only the store of its node is open.
type recoveryRun struct {
	n      *Node
	record clusterRecord
	shards []recoveredShard
}

type recoveredShard struct {
	service serviceSpec
	index   int
	id      store.ShardID
	found   bool
}

func (s *recoveredShard) producer() shard.Producer {
	return shard.Producer{Service: s.service.name, Shard: s.index}
}

func openRecovery(cfg config.Config, opts Options) (r *recoveryRun, err error) {
	if opts.FS == nil {
		opts.FS = vfs.Default
	}
	if opts.Now == nil {
		opts.Now = time.Now
	}
	r = &recoveryRun{n: &Node{cfg: cfg, opts: opts, log: opts.Log}}
	if r.n.cfg.Data, err = filepath.Abs(cfg.Data); err != nil {
		return nil, err
	}
	found := false
	if r.record, found, err = readCluster(opts.FS, r.n.cfg.Data); err != nil {
		return nil, err
	}
	switch {
	case !found:
		return nil, fmt.Errorf("%s contains no cluster", cfg.Data)
	case r.record.Creating || r.record.Joining || r.record.Restoring:
		return nil, fmt.Errorf("%s never finished joining a cluster: there is nothing to recover", cfg.Data)
	}
	if r.record.Node == "" {
		r.record.Node = soleNode
	}
	r.n.cfg.Shards = r.record.Shards
	if err := r.n.loadMap(); err != nil { // the map says which services exist
		return nil, err
	}
	r.n.store, err = store.Open(r.n.storeOptions(r.n.cfg))
	return r, err
}

// survey inspects all shards.
func (r *recoveryRun) survey() (Survivor, error) {
	out := Survivor{Cluster: r.record.Cluster, Node: r.record.Node}
	if r.record.Recovery != nil {
		out.Number = r.record.Recovery.Number
	}
	r.shards = nil
	for _, s := range r.n.existing() {
		for i := range s.shards {
			one := recoveredShard{service: s, index: i, id: store.NewShardID(s.number, i)}
			seen, found, err := replica.Inspect(r.n.store, s.name, one.id)
			if err != nil {
				return out, err
			}
			id, _, err := replica.StoredID(r.n.store, one.id)
			if err != nil {
				return out, err
			}
			one.found = found
			r.shards = append(r.shards, one)
			out.Shards = append(out.Shards, surveyed(r.record.Node, &one, seen, cmpOr(id, r.record.Node)))
		}
	}
	return out, nil
}

func cmpOr(s, otherwise string) string {
	if s == "" {
		return otherwise
	}
	return s
}

func surveyed(node string, s *recoveredShard, seen replica.Inspection, id string) SurvivorShard {
	one := SurvivorShard{
		Service: s.service.name,
		Shard:   s.index,
		Here:    s.found,
		Others:  []string{},
		Last:    seen.End(),
		Term:    seen.LastTerm,
		Applied: seen.Applied,
	}
	if s.found {
		one.Replica = id
	}
	for _, m := range seen.Members {
		switch {
		case m.ID == id:
			one.Voter = m.Voter
		case m.Voter && m.Node != node:
			one.Others = append(one.Others, m.Node)
		}
	}
	slices.Sort(one.Others) // makes the output of different nodes comparable
	return one
}

// run performs the recovery: it applies the remaining log entries, rewrites the shards' records and the map, and
// restarts each Raft group with a single voter.
func (r *recoveryRun) run(ctx context.Context, s *Survivor) error {
	if err := r.begin(s); err != nil {
		return err
	}
	if err := r.applyAll(ctx, s.Number); err != nil {
		return err
	}
	renewal := &shard.Renewal{Epoch: s.Number, Logs: map[shard.Producer]shard.Meta{}}
	for i := range r.shards {
		one := &r.shards[i]
		if !one.found {
			continue
		}
		m, err := shard.ReadMeta(r.n.store.State(one.service.name), one.id)
		if err != nil {
			return err
		}
		renewal.Logs[one.producer()] = m
	}
	// Reset the read model before seeding the groups. After that, a repeated recovery could not tell which shards were
	// missing.
	if err := r.resetQueryIfAhead(renewal); err != nil {
		return err
	}
	groups := map[string][]replica.Sole{}
	for i := range r.shards {
		one := &r.shards[i]
		g, err := r.renew(one, renewal, s)
		if err != nil {
			return fmt.Errorf("%s: %w", system.Name(one.service.name, one.index), err)
		}
		groups[one.service.name] = append(groups[one.service.name], g)
	}
	for _, svc := range r.n.existing() {
		if err := replica.Seed(r.n.store, svc.name, groups[svc.name]); err != nil {
			return err
		}
	}
	return nil
}

// begin chooses the recovery's number and stores it in the cluster record, which keeps the node from starting until the
// recovery is complete. An interrupted recovery keeps its number.
func (r *recoveryRun) begin(s *Survivor) error {
	if r.record.Recovery == nil {
		number := uint64(max(r.n.opts.Now().Unix(), 1))
		for i := range r.shards {
			m, err := shard.ReadMeta(r.n.store.State(r.shards[i].service.name), r.shards[i].id)
			if err != nil {
				return err
			}
			number = max(number, m.Epoch+1)
		}
		m, _ := control.ReadMap(r.controlView())
		r.record.Recovery = &recovery{Number: max(number, m.Next)}
	}
	s.Number = r.record.Recovery.Number
	return writeCluster(r.n.opts.FS, r.n.cfg.Data, r.record)
}

func (r *recoveryRun) controlView() *shard.View {
	return shard.NewView(r.n.store.State(control.Name), store.NewShardID(0, 0), r.n.opts.Fatal)
}

// applyTimeout limits how long a recovery may take to apply the logs.
const applyTimeout = 60 * time.Second

// applyAll makes every replica the only voter of its group, and applies its whole log.
func (r *recoveryRun) applyAll(ctx context.Context, number uint64) error {
	ctx, cancel := context.WithTimeout(ctx, applyTimeout)
	defer cancel()
	errs := make([]error, len(r.shards))
	var wg sync.WaitGroup
	for i := range r.shards {
		if r.shards[i].found {
			wg.Go(func() { errs[i] = r.apply(ctx, &r.shards[i], domain.ReplicaID(r.record.Node, number)) })
		}
	}
	wg.Wait()
	return errors.Join(errs...)
}

func (r *recoveryRun) apply(ctx context.Context, s *recoveredShard, id string) error {
	name := system.Name(s.service.name, s.index)
	if err := replica.Isolate(r.n.store, s.service.name, s.id, id, r.record.Node); err != nil {
		return err
	}
	m, err := shard.NewMachine(s.id, r.n.store.State(s.service.name), r.n.opts.Fatal)
	if err != nil {
		return err
	}
	g, err := replica.Open(replica.Config{
		ID:      id,
		Node:    r.record.Node,
		Shard:   s.id,
		Name:    name,
		Store:   r.n.store,
		Service: s.service.name,
		Machine: m,
		Single:  true,
		Fatal:   r.n.opts.Fatal,
		Logger:  r.n.log,
	})
	if err != nil {
		return err
	}
	for err = g.Lead(ctx); err != nil && ctx.Err() == nil; err = g.Lead(ctx) {
		select {
		case <-g.Leadership():
		case <-ctx.Done():
		}
	}
	if err != nil {
		err = fmt.Errorf("%s: applying its log: %w", name, err)
	}
	return errors.Join(err, g.Close())
}

// resetQueryIfAhead clears the read model if it contains events that the shards have lost. It is reloaded from the
// shards' state in any case, but reloading removes nothing.
func (r *recoveryRun) resetQueryIfAhead(renewal *shard.Renewal) error {
	if err := r.n.deleteOtherQueries(); err != nil { // they may contain lost events too
		return err
	}
	db := r.n.store.State(queryFolder())
	p, err := query.Open(db)
	if err != nil {
		return err
	}
	lost := slices.ContainsFunc(r.shards, func(one recoveredShard) bool {
		at, _ := p.Cursor(query.Source{Service: one.service.name, Shard: one.index})
		return !one.found || at.Seq > renewal.Logs[one.producer()].Head
	})
	if err := p.Close(); err != nil || !lost {
		return err
	}
	lo, hi := query.Range()
	if err := db.DeleteRange(lo, hi, pebble.NoSync); err != nil {
		return err
	}
	return r.n.store.FlushState(queryFolder())
}

// renew rewrites a shard's records for the new epoch, and returns the initial state of its new Raft group.
func (r *recoveryRun) renew(one *recoveredShard, renewal *shard.Renewal, s *Survivor) (replica.Sole, error) {
	db := r.n.store.State(one.service.name)
	g := replica.Sole{Shard: one.id, ID: domain.ReplicaID(s.Node, s.Number), Node: s.Node, Index: 2, Term: 1}
	b := db.NewBatch()
	defer b.Close()
	if !one.found {
		key, value := shard.Meta{First: 1, Epoch: renewal.Epoch}.Record()
		if err := b.Set(store.StateKey(one.id, store.KindMeta, key), value, nil); err != nil {
			return g, err
		}
		return g, b.Commit(pebble.NoSync)
	}
	cursors, err := shard.Cursors(db, one.id)
	if err != nil {
		return g, err
	}
	for from, at := range cursors {
		if log, ok := renewal.Logs[from]; ok {
			s.Kept += max(at.Seq, log.Head) - log.Head
			s.Skipped += max(at.Seq+1, log.First) - at.Seq - 1
		}
	}
	if err := renewal.Apply(db, one.id, b); err != nil {
		return g, err
	}
	if one.service.name == control.Name {
		if err := r.renewMap(one.id, s, b); err != nil {
			return g, err
		}
	}
	seen, _, err := replica.Inspect(r.n.store, one.service.name, one.id)
	if err != nil {
		return g, err
	}
	g.Index = max(seen.End()+1, 2)
	g.Term = seen.Term + 1
	return g, b.Commit(pebble.NoSync)
}

// renewMap rewrites the cluster map with this node as the only member.
func (r *recoveryRun) renewMap(id store.ShardID, s *Survivor, b *pebble.Batch) error {
	changes, err := control.Survive(r.controlView(), control.Survivor{
		Node:   s.Node,
		Number: s.Number,
		At:     r.n.opts.Now().UTC(),
	})
	if err != nil {
		return err
	}
	for _, c := range changes {
		key := store.StateKey(id, store.KindState, slices.Clone(c.Key))
		if c.Value == nil {
			err = errors.Join(err, b.Delete(key, nil))
		} else {
			err = errors.Join(err, b.Set(key, c.Value, nil))
		}
	}
	return err
}
