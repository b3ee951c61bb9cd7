package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"math"
	"path/filepath"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/actors/hooks"
	"ticketing/actors/moderation"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/node/backup"
	"ticketing/node/clusterconfig"
	"ticketing/node/ownership"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

// Restoration holds the options of a restore.
type Restoration struct {
	Shards     int    // per sharded service, a power of two; 0 keeps the backup's count
	Passphrase string // of the backup's keys; empty generates new keys, which signs all users out
	// Identity decrypts a scheduled backup and the keys in it. It may be nil.
	Identity *backup.Identity
	// Progress, if set, receives the progress of each step: "verifying", "restoring", "delivering" and "distributing".
	Progress func(step string, p backup.Progress)
}

// Restored is the result of a restore.
type Restored struct {
	Backup  backup.Manifest
	From    string // the backup's path or URL
	Cluster string // the new cluster's ID
	Node    string
	Shards  int
	Epoch   uint64 // the new epoch of all event logs
	Events  uint64 // in the backup's logs
	Keys    bool   // the backup's keys were restored
	// LostTOTP is the number of accounts whose authenticator app no longer works, because the keys were not restored.
	LostTOTP int
}

// oldShards is the subdirectory of the data directory into which a backup is restored before it is resharded.
const oldShards = "old-shards"

// Restore creates the data directory of a new cluster's first node from a backup. The directory must be empty, or left
// by [InitCluster] or an interrupted restore. After an interruption, [Open] refuses the directory until a restore into
// it completes.
func Restore(ctx context.Context, cfg config.Config, path string, r Restoration, opts Options) (out Restored, err error) {
	if opts.FS == nil {
		opts.FS = vfs.Default
	}
	if opts.Now == nil {
		opts.Now = time.Now
	}
	if r.Progress == nil {
		r.Progress = func(string, backup.Progress) {}
	}
	if cfg.Data, err = filepath.Abs(cfg.Data); err != nil {
		return out, err
	}
	t := &restore{Restoration: r, n: &Node{cfg: cfg, opts: opts, log: opts.Log}}
	if err := t.read(ctx, path); err != nil {
		return out, err
	}
	err = t.begin()
	switch {
	case err != nil:
	case t.out.Shards == t.out.Backup.Shards:
		err = t.load(ctx, t.n.store)
	default:
		err = t.reshard(ctx)
	}
	if t.n.store != nil {
		err = errors.Join(err, t.n.store.Close())
	}
	if err == nil {
		err = t.n.imageDirectory().Sync()
	}
	if err == nil && t.record.Cluster == t.out.Backup.Cluster { // the config has the original's certificate
		err = ownership.MarkRestored(dataFile{t.n, ownerFile})
	}
	if err != nil {
		return out, err
	}
	t.record.Restoring = false
	return t.out, writeCluster(opts.FS, t.n.cfg.Data, t.record)
}

// restore is the state of a running restore.
type restore struct {
	Restoration
	n       *Node // not open; provides the config, options and service list
	backup  *backup.Backup
	secrets []byte
	record  clusterRecord
	out     Restored
}

// read verifies the backup before anything is written.
func (t *restore) read(ctx context.Context, path string) (err error) {
	in := backup.Input{Location: path, Config: t.n.cfg, Identity: t.Identity}
	t.backup, err = in.Verify(ctx, func(p backup.Progress) { t.Progress("verifying", p) })
	if err != nil {
		return err
	}

	switch {
	case t.Passphrase != "":
		t.secrets, err = t.backup.Keys(t.Passphrase)
	case t.Identity != nil:
		t.secrets, err = t.backup.KeysFor(t.Identity)
	}
	if err != nil {
		return err
	}

	t.out = Restored{
		Backup: t.backup.Manifest,
		From:   t.backup.Location(),
		Shards: t.Shards,
		Events: t.backup.Events(),
		Keys:   t.secrets != nil,
		// At least the Unix time, so that two restores of one backup get different epochs.
		Epoch: max(t.backup.MaxEpoch()+1, uint64(max(t.n.opts.Now().Unix(), 0))),
	}
	if t.out.Epoch >= math.MaxUint64-1 {
		return errors.New("the backup's event logs have reached the maximum epoch")
	}
	if t.out.Shards == 0 {
		t.out.Shards = t.backup.Manifest.Shards
	}
	if n := t.out.Shards; n < 1 || n > 64 || n&(n-1) != 0 {
		return fmt.Errorf("shards: %d is not a power of two from 1 to 64", n)
	}
	return nil
}

// begin opens the store, sets the Restoring marker, and deletes the remains of an earlier attempt.
func (t *restore) begin() (err error) {
	n := t.n
	cluster, err := clusterconfig.ClusterOf(n.cfg)
	if err != nil {
		return err
	}
	was, found, err := readCluster(n.opts.FS, n.cfg.Data)
	if err == nil && found && !was.Restoring && !was.Creating {
		err = fmt.Errorf("%s already contains a cluster; stop the server and move this directory away, or specify "+
			"an empty one", n.cfg.Data)
	}
	if err != nil {
		return err
	}
	if n.store, err = store.Open(n.storeOptions(n.cfg)); err != nil {
		return err
	}
	if !found {
		used, err := n.logHasData()
		if err != nil {
			return err
		}
		if used {
			return fmt.Errorf("%s contains data, but no %s; specify an empty directory", n.cfg.Data, clusterFile)
		}
	}
	fresh := n.cfg
	fresh.Shards = t.out.Shards
	if fresh.NodeID == "" && found {
		fresh.NodeID = was.Node
	}
	if cluster == "" && found {
		cluster = was.Cluster
	}
	left := n.imageDirectory()
	if was.Restoring {
		if err := left.Walk(left.Delete); err != nil {
			return err
		}
	}
	t.record = newCluster(fresh, cluster)
	t.record.Creating = false
	t.record.Restoring = true
	t.out.Cluster = t.record.Cluster
	t.out.Node = t.record.Node
	if err := writeCluster(n.opts.FS, n.cfg.Data, t.record); err != nil {
		return err
	}
	return n.wipe()
}

// logHasData reports whether any shard has a Raft log. In a directory without a cluster record, that means that the
// record was lost.
func (n *Node) logHasData() (bool, error) {
	it, err := n.store.Log().NewIter(shardBounds())
	if err != nil {
		return false, err
	}
	found := it.First()
	return found, it.Close()
}

// shardBounds returns the key range of all shards, in both the log and the state databases.
func shardBounds() *pebble.IterOptions {
	lo, _ := store.ShardRange(0)
	_, hi := store.ShardRange(0xfffe)
	return &pebble.IterOptions{LowerBound: lo, UpperBound: hi}
}

// wipe deletes all shard data, and the oldShards directory of an interrupted restore.
func (n *Node) wipe() error {
	all := shardBounds()
	if err := n.store.Log().DeleteRange(all.LowerBound, all.UpperBound, pebble.Sync); err != nil {
		return err
	}
	for _, s := range n.services() {
		db := n.store.State(s.name)
		if err := db.DeleteRange(all.LowerBound, all.UpperBound, pebble.NoSync); err != nil {
			return err
		}
		for i := range 256 {
			if err := db.Delete(store.FloorKey(store.NewShardID(s.number, i)), pebble.NoSync); err != nil {
				return err
			}
		}
	}
	return errors.Join(n.store.Flush(), n.removeOld())
}

// removeOld deletes the oldShards directory.
func (n *Node) removeOld() error {
	err := n.opts.FS.RemoveAll(n.opts.FS.PathJoin(n.cfg.Data, oldShards))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return errors.Join(err, store.SyncDir(n.opts.FS, n.cfg.Data))
}

// place returns the destination of the restore in a store.
func (t *restore) place(s *store.Node, epoch uint64) backup.Place {
	p := backup.Place{
		Store:    s,
		Numbers:  map[string]int{},
		Node:     t.record.Node,
		Epoch:    epoch,
		Secrets:  t.secrets,
		LostTOTP: &t.out.LostTOTP,
		PutImage: t.n.imageDirectory().Write,
	}
	for _, svc := range t.n.services() {
		p.Numbers[svc.name] = svc.number
		if svc.guaranteedFrom != 0 {
			p.Later = append(p.Later, svc.name)
		}
	}
	return p
}

// load restores the backup with its original shard count.
func (t *restore) load(ctx context.Context, s *store.Node) error {
	return t.backup.Load(ctx, t.place(s, t.out.Epoch), func(p backup.Progress) { t.Progress("restoring", p) })
}

// reshard restores the backup into oldShards, runs a temporary node there until all events are delivered, and then
// redistributes the state to the new shard count.
func (t *restore) reshard(ctx context.Context) error {
	old := t.n.opts.FS.PathJoin(t.n.cfg.Data, oldShards)
	err := t.deliver(ctx, old)
	if err == nil {
		t.out.Epoch++
		err = t.distribute(old)
	}
	return errors.Join(err, t.n.removeOld())
}

// deliver restores the backup into dir, and runs a node on it until every event has been delivered.
func (t *restore) deliver(ctx context.Context, dir string) error {
	s, err := t.open(dir)
	if err != nil {
		return err
	}
	if err := errors.Join(t.load(ctx, s), s.Close()); err != nil {
		return err
	}
	cfg := config.Default()
	cfg.Data = dir
	cfg.Dev = true
	cfg.Shards = t.out.Backup.Shards
	cfg.Cache = t.n.cfg.Cache
	cfg.MemTable = t.n.cfg.MemTable
	r := newCluster(cfg, "")
	r.Node = t.record.Node
	r.Creating = false
	if err := writeCluster(t.n.opts.FS, dir, r); err != nil {
		return err
	}
	opts := t.n.opts
	opts.Log = slog.New(slog.DiscardHandler)
	opts.deliverOnly = true
	n, err := Open(ctx, cfg, opts)
	if err != nil {
		return fmt.Errorf("delivering pending events: %w", err)
	}
	if err = n.spaces.Distribute(ctx); err == nil { // all old shards need the same rules
		err = n.deliverAll(ctx, func(p backup.Progress) { t.Progress("delivering", p) })
	}
	return errors.Join(err, n.Close(ctx))
}

// open opens the databases of the old shards.
func (t *restore) open(dir string) (*store.Node, error) {
	o := t.n.storeOptions(t.n.cfg)
	o.Dir = dir
	return store.Open(o)
}

// distribute copies the state in dir into the new shards.
func (t *restore) distribute(dir string) error {
	from, err := t.open(dir)
	if err != nil {
		return err
	}
	var services []backup.Service
	for _, s := range t.n.services() {
		one := backup.Service{
			Name:   s.name,
			Number: s.number,
			From:   t.out.Backup.Shards,
			To:     t.out.Shards,
			Spec:   s.spec(),
		}
		switch s.name {
		case control.Name, hooks.Name, domain.ServiceAudit:
			one.From = s.shards
			one.To = s.shards
		case moderation.Name:
			one.PerShard = moderation.PerShard
		}
		services = append(services, one)
	}
	t.Progress("distributing", backup.Progress{Total: len(services)})
	return errors.Join(backup.Reshard(from, services, t.place(t.n.store, t.out.Epoch)), from.Close())
}

// deliverEvery is the polling interval of deliverAll.
const deliverEvery = 20 * time.Millisecond

// deliverAll waits until every event has been delivered, including the events that deliveries cause. No commands may be
// sent meanwhile.
func (n *Node) deliverAll(ctx context.Context, progress func(backup.Progress)) error {
	groups := n.replicas()
	for {
		before := heads(groups)
		done := 0
		for _, g := range groups {
			ok, err := g.actor.Delivered(ctx)
			if err != nil && ctx.Err() == nil {
				return fmt.Errorf("%s: %w", g.name, err)
			}
			if ok {
				done++
			}
		}
		progress(backup.Progress{Shards: done, Total: len(groups)})
		// A delivery may have added events to a log that was already checked, but then that log's head has moved.
		if done == len(groups) && slices.Equal(before, heads(groups)) {
			return nil
		}
		n.pause(ctx, deliverEvery)
		if ctx.Err() != nil {
			return fmt.Errorf("%d of %d shards have processed all events: %w", done, len(groups), ctx.Err())
		}
	}
}

func heads(groups []*group) (all []shard.Cursor) {
	for _, g := range groups {
		all = append(all, g.actor.Feed().Head())
	}
	return all
}
