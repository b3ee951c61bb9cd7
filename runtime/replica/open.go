package replica

import (
	"errors"
	"fmt"
	"log/slog"
	"math"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"ticketing/runtime/store"
)

// Open starts a replica. The log is replayed in the background, and Lead waits for that. Open fails if the log and the
// state are inconsistent with each other.
func Open(c Config) (*Replica, error) {
	if err := c.setDefaults(); err != nil {
		return nil, err
	}

	r := &Replica{cfg: c, db: c.Store.State(c.Service), pulse: make(chan struct{}, 1), done: make(chan struct{})}
	if err := r.open(); err != nil {
		if r.transport != nil {
			r.transport.discard()
		}
		return nil, fmt.Errorf("replica %s: %w", c.Name, err)
	}

	r.observe()
	go r.watch()
	if n, ok := r.transport.Transport.(*netTransport); ok {
		go r.watchLeaderExit(n.layer.ended)
		go r.runPruning(n)
	}
	if c.Single && r.onlyVoter() {
		r.transport.elect(raft.ServerID(c.ID))
	}
	return r, nil
}

func (c *Config) setDefaults() error {
	if c.Node == "" || c.Store == nil || c.Machine == nil {
		return errors.New("replica: node, store and machine are required")
	}
	if c.Bootstrap && c.Join {
		return errors.New("replica: a group cannot be both created and joined")
	}

	c.ID = cmpOr(c.ID, c.Node)
	if c.Name == "" {
		c.Name = c.Shard.String()
	}
	if c.Fatal == nil {
		c.Fatal = c.Store.Fatal
	}
	if c.Logger == nil {
		c.Logger = slog.Default()
	}
	if c.hooks == nil {
		c.hooks = &hooks{}
	}
	c.Heartbeat = cmpOr(c.Heartbeat, 2*time.Second)
	c.CommitTimeout = cmpOr(c.CommitTimeout, 250*time.Millisecond)
	c.SnapshotBytes = cmpOr(c.SnapshotBytes, 64<<20)
	if c.SnapshotThreshold == 0 {
		c.SnapshotThreshold = 8192 + uint64(c.Shard)*2654435761%2048 // staggers a database's shards
	}
	return nil
}

func cmpOr[T comparable](v, otherwise T) T {
	var zero T
	if v == zero {
		return otherwise
	}
	return v
}

// open recovers and validates the stores, and then starts Raft. The order matters, because Raft trusts what it reads.
func (r *Replica) open() (err error) {
	c := &r.cfg
	if r.log, err = openLogStore(c.Store.Log(), c.Shard, r.fatal, c.hooks); err != nil {
		return err
	}
	if c.Single {
		r.log.recent = nil // a sole member applies from the proposal; see enableFollowers
	}
	r.trailing.Store(cmpOr(c.TrailingLogs, r.defaultTrailing()))
	if r.snaps, err = openSnapStore(r); err != nil {
		return err
	}
	if err := r.checkOwner(); err != nil {
		return err
	}

	r.log.placeholder = r.snaps.placeholder
	if r.fsm, err = openFSM(r); err != nil {
		return err
	}
	if err := r.finishInstall(); err != nil {
		return err
	}
	if err := r.check(); err != nil {
		return err
	}
	if r.transport, err = newTransport(c, r.snaps.placeholder); err != nil {
		return err
	}

	r.transport.pinLog = r.pinLog
	r.transport.hasEntry = r.log.hasEntry
	r.transport.syncWAL = r.log.syncWAL
	r.transport.silenced = r.silenced

	conf := r.raftConfig()
	if err := r.bootstrap(conf); err != nil {
		return err
	}

	r.compactor.init(r)
	if r.raft, err = raft.NewRaft(conf, r.fsm, r.log, r.log, r.snaps, r.transport); err != nil {
		return err
	}

	r.transport.Transport.SetHeartbeatHandler(r.receiveHeartbeat)
	if len(r.raft.GetConfiguration().Configuration().Servers) != 1 {
		r.enableFollowers()
	}
	return nil
}

// Default numbers of entries that compaction retains for followers.
const (
	trailingAlone  = 128
	trailingShared = 1024
)

func (r *Replica) defaultTrailing() uint64 {
	if r.cfg.Single {
		return trailingAlone
	}
	return trailingShared
}

// enableFollowers starts retaining and caching entries for other members. A group of one calls it when it adds a
// member.
func (r *Replica) enableFollowers() {
	r.trailing.Store(cmpOr(r.cfg.TrailingLogs, trailingShared))
	r.log.enableCache()
}

// finishInstall completes a snapshot restore that a crash interrupted, and removes unreferenced spool files.
func (r *Replica) finishInstall() error {
	m := r.snaps.current()
	if m != nil && m.pending != "" && r.cfg.hooks.noSpool {
		_ = r.snaps.restored()
	} else if m != nil && m.pending != "" {
		r.cfg.Logger.Warn("resuming restore of received snapshot", "group", r.cfg.Name, "index", m.Index)
		if m.tables == 0 {
			if err := r.snaps.convert(); err != nil {
				return fmt.Errorf("received snapshot: %w", err)
			}
		}
		if err := r.fsm.Restore(nil); err != nil {
			return fmt.Errorf("restoring the received snapshot: %w", err)
		}
		r.cfg.hooks.at("install finished at start")
	}
	return r.snaps.sweep()
}

// check verifies that the log, the snapshot and the state are consistent. Raft would silently lose entries otherwise.
func (r *Replica) check() error {
	if r.cfg.hooks.noCheck {
		return nil
	}
	e := extent{applied: r.fsm.applied.Load(), floor: r.fsm.floor, snapshot: r.snaps.current()}
	e.first, e.last = r.log.bounds()
	return e.check(r.cfg.Store, r.cfg.Service)
}

// An extent says which entries a replica has in its log, its snapshot and its state.
type extent struct {
	first, last    uint64
	snapshot       *meta // nil if there is none
	applied, floor uint64
}

func (e extent) check(s *store.Node, service string) error {
	var index, content uint64
	if e.snapshot != nil {
		index = e.snapshot.Index
		content = e.snapshot.content
	}
	switch {
	case max(e.floor, e.applied) < index:
		return fmt.Errorf("the state is at entry %d, but the log was compacted up to entry %d: %w",
			max(e.floor, e.applied), index, s.DamagedState(service))
	case e.first > index+1:
		return fmt.Errorf("the log begins at entry %d, but the snapshot ends at entry %d: %w",
			e.first, index, s.DamagedLog())
	case e.applied > max(e.last, index, content):
		return fmt.Errorf("the state is at entry %d, but the log ends at entry %d: %w",
			e.applied, max(e.last, index), s.DamagedLog())
	}
	return nil
}

// bootstrap creates the group if it has no state and Config.Bootstrap is set.
func (r *Replica) bootstrap(conf *raft.Config) error {
	has, err := raft.HasExistingState(r.log, r.log, r.snaps)
	if err != nil {
		return err
	}
	if !has && !r.cfg.Join && !r.cfg.Bootstrap {
		return fmt.Errorf("%w: %w", ErrNoState, r.cfg.Store.DamagedLog())
	}
	if err := r.claim(); err != nil || has || r.cfg.Join {
		return err
	}

	// The term and the first entry are written atomically, or a crash could leave a group with state but no members.
	staged := &stagedStore{logStore: r.log, batch: r.log.db.NewBatch()}
	defer staged.batch.Close()
	servers := []raft.Server{{ID: raft.ServerID(r.cfg.ID), Address: r.transport.LocalAddr()}}
	if len(r.cfg.Founders) > 0 {
		servers = nil
	}
	for _, m := range r.cfg.Founders {
		servers = append(servers, raft.Server{ID: raft.ServerID(m.ID), Address: raft.ServerAddress(m.Node)})
	}
	return raft.BootstrapCluster(conf, staged, staged, r.snaps, r.transport, raft.Configuration{Servers: servers})
}

func (r *Replica) raftConfig() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(r.cfg.ID)
	c.HeartbeatTimeout = r.cfg.Heartbeat
	c.ElectionTimeout = r.cfg.Heartbeat
	c.LeaderLeaseTimeout = r.cfg.Heartbeat // tolerates a busy machine; safety rests on Verify and fencing
	c.CommitTimeout = r.cfg.CommitTimeout
	c.MaxAppendEntries = 64
	c.BatchApplyCh = true
	c.NoSnapshotRestoreOnStart = true // the state stores its own applied index, and resumes from it
	c.NoLegacyTelemetry = true
	c.ShutdownOnRemove = false // futures would hang if Raft shut itself down
	c.TrailingLogs = r.trailing.Load()
	c.SnapshotInterval = 24 * time.Hour // compactor triggers snapshots instead
	c.SnapshotThreshold = math.MaxUint64
	c.Logger = newLogger(r.cfg.Logger, r.cfg.Name, nil)
	return c
}

func (r *Replica) onlyVoter() bool {
	voters := 0
	self := false
	for _, s := range r.raft.GetConfiguration().Configuration().Servers {
		if s.Suffrage == raft.Voter {
			voters++
			self = self || string(s.ID) == r.cfg.ID
		}
	}
	return voters == 1 && self
}

// otherVoters reports whether the group has a voter besides this replica.
func (r *Replica) otherVoters() bool {
	for _, s := range r.raft.GetConfiguration().Configuration().Servers {
		if s.Suffrage == raft.Voter && string(s.ID) != r.cfg.ID {
			return true
		}
	}
	return false
}

// Timeouts for the steps of Close.
const (
	compactTimeout = 10 * time.Second
	stopTimeout    = 10 * time.Second
)

// closeCompaction is the number of uncompacted entries at which Close compacts, so that the next start need not replay
// them.
const closeCompaction = 256

// Close transfers leadership if there is another voter, compacts a long log, and stops Raft. Every step has a timeout.
// If Close fails, parts of the replica may still be running, and the store must not be closed.
func (r *Replica) Close() error {
	r.closed.Do(func() {
		if r.raft.State() == raft.Leader && r.otherVoters() {
			if err := r.Transfer(""); err != nil {
				r.cfg.Logger.Warn("leadership transfer failed", "group", r.cfg.Name, "error", err)
			}
		}
		r.closing.Store(true)
		if r.sinceCompaction() >= closeCompaction && !r.broken.Load() {
			_ = within(compactTimeout, r.compact) // only speeds up the next start
		}
		r.closeErr = r.stop()
	})
	return r.closeErr
}

// stop shuts Raft down without a transfer or a compaction, as a crash would, and waits for it.
func (r *Replica) stop() error {
	r.closing.Store(true)
	err := within(stopTimeout, func() error {
		// Stop inbound requests first, because Raft keeps running briefly after Shutdown. An interrupted snapshot
		// install leaves its applied index below the start of its log, and the next request would make it panic.
		r.transport.stop()
		stopped := r.raft.Shutdown()
		r.transport.sever() // Raft waits for its in-flight requests, which may be blocked on peers
		err := stopped.Error()
		r.streams.Wait()
		return err
	})
	r.raft.DeregisterObserver(r.observer)
	close(r.done)
	if err != nil {
		return fmt.Errorf("replica %s: stopping: %w", r.cfg.Name, err)
	}
	return nil
}

// within runs fn and waits for it for at most d. It counts ticks instead of reading the clock, so time during which the
// machine is suspended or frozen does not count.
func within(d time.Duration, fn func() error) error {
	done := make(chan error, 1)
	go func() { done <- fn() }()
	tick := time.NewTicker(d / 100)
	defer tick.Stop()
	for range 100 {
		select {
		case err := <-done:
			return err
		case <-tick.C:
		}
	}
	return fmt.Errorf("timed out after %v", d)
}

// spoolPrefix returns the name prefix of a shard's files in the spool directory.
func spoolPrefix(shard store.ShardID) string { return fmt.Sprintf("%04x-", uint16(shard)) }

func isSpool(name string, shard store.ShardID) bool {
	return strings.HasPrefix(name, spoolPrefix(shard)) && (strings.HasSuffix(name, ".snapshot") || strings.HasSuffix(name, ".sst"))
}
