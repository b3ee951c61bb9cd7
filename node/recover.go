package node

import (
	"context"
	"errors"
	"fmt"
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

// Recovery says how to recover a cluster.
type Recovery struct {
	// With lists the data directories of the other survivors, or copies of them. Their data is not changed.
	With []string
	// EmptyMissing starts the shards that no survivor has empty. Otherwise such shards fail the recovery.
	EmptyMissing bool
	// Progress, if set, is called before a shard is copied from another survivor.
	Progress func(shard, from string)
}

// Survey reports what [Recover] would keep and lose, without changing any data.
func Survey(cfg config.Config, opts Options, how Recovery) (s Survivor, err error) {
	r, err := openRecovery(cfg, opts, how.With)
	if err != nil {
		return s, err
	}
	s, err = r.survey()
	return s, errors.Join(err, r.close())
}

// Recover restores a quorum after the permanent loss of nodes, by making a stopped node the cluster's only member. That
// node gets the most complete replica of each shard that any survivor has. Writes that no survivor had received are
// lost. The other nodes must never start again with their old data, and the cluster refuses them. After an
// interruption, [Open] refuses the directory until Recover is run again.
func Recover(ctx context.Context, cfg config.Config, opts Options, how Recovery) (s Survivor, err error) {
	r, err := openRecovery(cfg, opts, how.With)
	if err != nil {
		return s, err
	}
	s, err = r.survey()
	if err == nil && !how.EmptyMissing && len(s.Missing()) > 0 {
		err = fmt.Errorf("this node has no replica of %v; pass the data directories of all other survivors with --with, "+
			"restore a backup, or use --empty-missing to lose all data in these shards", s.Missing())
	}
	if err == nil {
		err = r.run(ctx, &s, how)
	}
	if err = errors.Join(err, r.close()); err != nil {
		return s, err
	}
	// Clearing the marker completes the recovery.
	r.record.Recovery, r.record.Incarnation, r.record.Control = nil, s.Number, domain.ReplicaID(s.Node, s.Number)
	return s, writeCluster(r.n.opts.FS, r.n.cfg.Data, r.record)
}

// recoveryRun is the state of a recovery.
type recoveryRun struct {
	*stoppedNode // becomes the only member
	others       []*stoppedNode
	shards       []recoveredShard
}

type recoveredShard struct {
	service serviceSpec
	index   int
	id      store.ShardID
	source  *stoppedNode // has the most complete replica; nil if the shard is missing
}

func (s *recoveredShard) found() bool { return s.source != nil }

func (s *recoveredShard) producer() shard.Producer {
	return shard.Producer{Service: s.service.name, Shard: s.index}
}

func openRecovery(cfg config.Config, opts Options, others []string) (*recoveryRun, error) {
	if opts.FS == nil {
		opts.FS = vfs.Default
	}
	if opts.Now == nil {
		opts.Now = time.Now
	}

	self, err := openStopped(cfg, opts)
	if err != nil {
		return nil, err
	}
	r := &recoveryRun{stoppedNode: self}
	if err := r.openOthers(others); err != nil {
		return nil, errors.Join(err, r.close())
	}
	return r, nil
}

func (r *recoveryRun) close() error { return errors.Join(r.closeOthers(), r.n.store.Close()) }

// run performs the recovery: it gathers the replicas, applies their remaining log entries, rewrites the shards' records
// and the map, and restarts each Raft group with a single voter.
func (r *recoveryRun) run(ctx context.Context, s *Survivor, how Recovery) error {
	if err := r.begin(s); err != nil {
		return err
	}
	if r.record.Recovery.Copying {
		if err := r.copyFromOthers(ctx, how.Progress); err != nil {
			return err
		}
	}
	if err := r.applyAll(ctx, s.Number); err != nil {
		return err
	}
	renewal := &shard.Renewal{Epoch: s.Number, Logs: map[shard.Producer]shard.Meta{}}
	for i := range r.shards {
		one := &r.shards[i]
		if !one.found() {
			continue
		}
		m, err := shard.ReadMeta(r.n.store.State(one.service.name), one.id)
		if err != nil {
			return err
		}
		renewal.Logs[one.producer()] = m
	}
	if err := r.clearReadModels(); err != nil {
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
		epoch, err := r.epoch()
		if err != nil {
			return err
		}
		own, _ := control.ReadMap(r.n.storedControl())
		newest, _ := r.n.members.Current()
		number := max(uint64(max(r.n.opts.Now().Unix(), 1)), epoch+1, own.Next, newest.Next)
		r.record.Recovery = &recovery{Number: number}
	}
	if len(r.others) > 0 {
		r.record.Recovery.With = r.otherNames()
		r.record.Recovery.Copying = true
	}
	s.Number = r.record.Recovery.Number
	return writeCluster(r.n.opts.FS, r.n.cfg.Data, r.record)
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
		if r.shards[i].found() {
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

// clearReadModels deletes the read models, which may contain lost events. The node rebuilds its own when it starts.
func (r *recoveryRun) clearReadModels() error {
	if err := r.n.deleteOtherQueries(); err != nil {
		return err
	}
	if err := query.Clear(r.n.store.State(queryFolder())); err != nil {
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
	if !one.found() {
		if err := replica.Destroy(r.n.store, one.service.name, one.id); err != nil { // the remains of a removal
			return g, err
		}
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
	changes, err := control.Survive(r.n.storedControl(), control.Survivor{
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
