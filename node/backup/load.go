package backup

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/actors/hooks"
	"ticketing/actors/moderation"
	"ticketing/actors/users"
	"ticketing/node/images"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

// batchSize is the size in bytes at which a write batch is committed.
const batchSize = 1 << 20

// A Place is the destination of a restore: the empty databases of a new cluster's first node.
type Place struct {
	Store   *store.Node
	Numbers map[string]int // service numbers known to this version, by name
	Later   []string       // services that a backup of an earlier release may lack
	Node    string         // the node's name, which is also the ID of its replicas
	Epoch   uint64         // of all event logs; greater than every earlier epoch
	Secrets []byte         // the keys from [Backup.Keys]; nil generates new ones
	// LostTOTP, if not nil, counts the accounts whose authenticator app stops working because Secrets is nil.
	LostTOTP *int
	// PutImage, if not nil, stores the image files.
	PutImage func(f images.File, data []byte) error
}

// MaxEpoch is the highest epoch of the backup's event logs.
func (b *Backup) MaxEpoch() (epoch uint64) {
	for _, c := range b.cuts {
		epoch = max(epoch, c.Epoch)
	}
	return epoch
}

// Load durably writes the backup's shards into empty databases, keeping the shard count. Each shard becomes a Raft
// group with a single voter. After an error, the databases must not be used. progress may be nil.
func (b *Backup) Load(ctx context.Context, p Place, progress func(Progress)) error {
	if err := b.fits(p); err != nil {
		return fmt.Errorf("%s: %w", b.path, err)
	}
	again := &Backup{path: b.path, open: b.open, cuts: b.cuts}
	w := &writer{
		place:    p,
		at:       time.Now().UTC().Truncate(time.Millisecond),
		services: map[store.ShardID]string{},
		renewal:  shard.Renewal{Epoch: p.Epoch, Logs: map[shard.Producer]shard.Meta{}},
	}
	for i := range b.Manifest.Cuts {
		c := &b.Manifest.Cuts[i]
		w.services[c.shard().ID()] = c.Service
		w.renewal.Logs[c.shard().producer()] = b.cuts[c.shard().producer()].Meta
	}
	defer w.close()
	if err := again.scan(ctx, progress, w.pair, p.PutImage); err != nil {
		return fmt.Errorf("%s: %w", b.path, err)
	}
	if err := w.flush(); err != nil {
		return fmt.Errorf("%s: %w", b.path, err)
	}
	groups := map[string][]replica.Sole{}
	for i := range b.Manifest.Cuts {
		c := &b.Manifest.Cuts[i]
		db := p.Store.State(c.Service)
		id := c.shard().ID()
		if err := putUint64(db, store.AppliedKey(id), c.Applied); err != nil {
			return err
		}
		groups[c.Service] = append(groups[c.Service], replica.Sole{
			Shard: id,
			ID:    p.Node,
			Node:  p.Node,
			Index: max(c.Applied, 2),
			Term:  1,
		})
	}
	return seed(p.Store, groups)
}

// fits checks that this version knows every service in the backup, and that the backup has every required service.
func (b *Backup) fits(p Place) error {
	have := map[string]bool{}
	for i := range b.Manifest.Cuts {
		c := &b.Manifest.Cuts[i]
		if n, ok := p.Numbers[c.Service]; !ok || n != c.Number {
			return fmt.Errorf("service %s is unknown to this version", c.Service)
		}
		have[c.Service] = true
	}
	for name := range p.Numbers {
		if !have[name] && !slices.Contains(p.Later, name) {
			return fmt.Errorf("the backup has no service %s", name)
		}
	}
	return nil
}

func seed(s *store.Node, groups map[string][]replica.Sole) error {
	for service, all := range groups {
		if err := replica.Seed(s, service, all); err != nil {
			return err
		}
	}
	return nil
}

func putUint64(db *pebble.DB, key []byte, v uint64) error {
	return db.Set(key, beUint64(v), pebble.NoSync)
}

// writer converts a snapshot's key-value pairs for the new cluster, and writes them in batches.
type writer struct {
	place    Place
	at       time.Time // when the restore started
	services map[store.ShardID]string
	renewal  shard.Renewal
	batch    *pebble.Batch
	service  string // the service whose database the batch writes to
	key      []byte
}

func (w *writer) pair(id store.ShardID, kind store.Kind, key, value []byte) error {
	service, ok := w.services[id]
	if !ok {
		return fmt.Errorf("shard %v does not exist", id)
	}
	value, keep, err := w.renewal.Pair(kind, key, value)
	if err == nil && kind == store.KindState {
		if len(key) < 3 {
			return fmt.Errorf("key %x has an unknown format", key)
		}
		if service == controlName {
			value, keep, err = rewriteControl(key, value, w.place)
		}
		if service == users.Name && users.Mailed(key) { // queued email has been sent since the backup
			keep = false
		}
		if service == users.Name && w.place.Secrets == nil {
			keep = keep && !users.IsInvitation(key)
			value, err = w.loseTOTP(key, value)
		}
		if service == moderation.Name {
			value, keep, err = moderation.RestoreValue(key, value, w.place.Secrets)
		}
		if service == hooks.Name {
			value, err = hooks.RestoreValue(key, value, w.at)
		}
		if service == hooks.Name && err == nil && w.place.Secrets == nil {
			value, err = hooks.LoseSecret(key, value)
		}
	}
	if err != nil || !keep {
		return err
	}
	return w.put(service, id, kind, key, value)
}

func (w *writer) loseTOTP(key shard.Key, value []byte) ([]byte, error) {
	value, lost, err := users.LoseTOTP(key, value)
	if lost && w.place.LostTOTP != nil {
		*w.place.LostTOTP++
	}
	return value, err
}

func (w *writer) put(service string, id store.ShardID, kind store.Kind, key, value []byte) error {
	if w.batch != nil && (w.service != service || w.batch.Len() >= batchSize) {
		if err := w.flush(); err != nil {
			return err
		}
	}
	if w.batch == nil {
		w.batch = w.place.Store.State(service).NewBatch()
		w.service = service
	}
	w.key = store.AppendStateKey(w.key[:0], id, kind, key)
	return w.batch.Set(w.key, value, nil)
}

func (w *writer) flush() error {
	if w.batch == nil {
		return nil
	}
	err := w.batch.Commit(pebble.NoSync)
	w.close()
	return err
}

func (w *writer) close() {
	if w.batch != nil {
		_ = w.batch.Close() // only frees memory
		w.batch = nil
	}
}
