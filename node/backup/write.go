package backup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/node/images"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
)

const controlName = control.Name

// Opening the snapshots is fast. The freeze expires after freezeFor, so a coordinator that crashes pauses event
// delivery for at most that long.
const (
	freezeFor   = time.Minute
	thawTimeout = 10 * time.Second
)

// A Source is a running cluster.
type Source interface {
	// Shards returns all shards.
	Shards() []Shard
	// Freeze and Thaw call the actor of the shard's leader. After Unavailable, they may or may not have taken effect.
	Freeze(ctx context.Context, s Shard, id string, until time.Time) error
	Thaw(ctx context.Context, s Shard, id string) error
	// Snapshot opens a snapshot of a replica that has applied the freeze with the given ID. The snapshot's contents are
	// fixed when Snapshot returns. It stays readable until the context of [Begin] ends, and the caller must close it.
	Snapshot(ctx context.Context, s Shard, id string) (io.ReadCloser, error)
	// Secrets returns the cluster's keys, in the encoding that [control.RestoreValue] takes.
	Secrets(ctx context.Context) ([]byte, error)
	// Format returns the cluster's current format.
	Format(ctx context.Context) (int, error)
}

// Options configure a backup.
type Options struct {
	Version   string // of the binary
	Cluster   string // the cluster's ID
	Shards    int    // per sharded service
	Recipient string // age public key to encrypt the cluster's keys to; empty omits them
	Now       func() time.Time
	// ReadImage returns an image file, or NotFound if it is lost or has another digest. The caller keeps files from
	// being deleted, from before [Begin] until the backup is written.
	ReadImage func(images.File, domain.Digest) ([]byte, error)
}

// A Running backup holds an open snapshot of every shard. The caller of [Begin] must close it.
type Running struct {
	manifest Manifest
	keys     []byte
	shards   []Shard
	cuts     []io.ReadCloser // one snapshot for each element of shards

	readImage func(images.File, domain.Digest) ([]byte, error)
}

// Begin takes a consistent snapshot of the cluster: it freezes all shards, opens a snapshot of each, and thaws them.
// Even after an error, no shard stays frozen for more than a minute. An Unavailable error can be retried.
func Begin(ctx context.Context, src Source, o Options) (r *Running, err error) {
	const op = "backup.Begin"
	r = &Running{shards: src.Shards(), readImage: o.ReadImage}
	defer func() {
		if err != nil {
			_ = r.Close()
		}
	}()
	r.manifest = Manifest{
		Version: o.Version,
		Cluster: o.Cluster,
		Created: o.Now().UTC().Truncate(time.Millisecond),
		Shards:  o.Shards,
	}
	if r.keys, err = sealedKeys(ctx, src, o.Recipient); err != nil {
		return r, domain.Wrap(op, err)
	}
	// Services in descending order, shards in ascending order. The package comment explains why.
	slices.SortFunc(r.shards, func(a, b Shard) int { return cmp.Or(b.Number-a.Number, a.Index-b.Index) })
	id := rand.Text()
	defer r.thaw(ctx, src, id)
	until := o.Now().Add(freezeFor)
	err = each(r.shards, func(s Shard) error { return src.Freeze(ctx, s, id, until) })
	if err != nil {
		return r, domain.Wrap(op, err)
	}
	for _, s := range r.shards {
		c, err := src.Snapshot(ctx, s, id)
		if err != nil {
			return r, domain.Wrap(op, err)
		}
		r.cuts = append(r.cuts, c)
	}

	// After the snapshots, so that an upgrade in between cannot make the number too low.
	r.manifest.ClusterFormat, err = src.Format(ctx)
	r.manifest.Format = layoutFor(r.manifest.ClusterFormat)
	return r, domain.Wrap(op, err)
}

// thaw unfreezes all shards. If that fails, the freeze expires by itself.
func (r *Running) thaw(ctx context.Context, src Source, id string) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), thawTimeout)
	defer cancel()
	_ = each(r.shards, func(s Shard) error { return src.Thaw(ctx, s, id) })
}

// each calls fn for all shards concurrently, and returns the first error in shard order.
func each(shards []Shard, fn func(Shard) error) error {
	errs := make([]error, len(shards))
	var wg sync.WaitGroup
	for i, s := range shards {
		wg.Go(func() { errs[i] = fn(s) })
	}
	wg.Wait()
	for i, err := range errs {
		if err != nil {
			return fmt.Errorf("%v: %w", shards[i], err)
		}
	}
	return nil
}

// Progress reports the progress of a backup or restore.
type Progress struct {
	Shards, Total int   // shards done, and in total; Total is 0 while unknown
	Bytes         int64 // of snapshots and images
}

// Write copies the snapshots and images into an archive, checks that the snapshots are consistent with each other, and
// closes the archive. progress may be nil.
func (r *Running) Write(to Archive, progress func(Progress)) (Manifest, error) {
	cuts := map[shard.Producer]shard.CutInfo{}
	done := Progress{Total: len(r.shards)}
	wrote := func(n int) {
		done.Bytes += int64(n)
		if progress != nil {
			progress(done)
		}
	}
	referenced := imageDigests{}
	buffer := make([]byte, 0, smallPartSize)
	for i, s := range r.shards {
		p := &parts{to: to, shard: s, wrote: wrote, buf: buffer}
		info, err := shard.ReadCut(io.TeeReader(r.cuts[i], p), s.ID(), func(kind store.Kind, key, value []byte) error {
			return referenced.collect(s.Service, kind, key, value)
		})
		if err != nil {
			return r.manifest, fmt.Errorf("%v: %w", s, err)
		}
		if err := p.flush(); err != nil {
			return r.manifest, fmt.Errorf("%v: %w", s, err)
		}
		cuts[s.producer()] = info
		r.manifest.Cuts = append(r.manifest.Cuts, Cut{
			Service: s.Service,
			Number:  s.Number,
			Shard:   s.Index,
			Applied: info.Applied,
			Epoch:   info.Epoch,
			First:   info.First,
			Head:    info.Head,
			Parts:   p.files,
		})
		done.Shards++
	}
	if err := shard.CheckCuts(cuts); err != nil {
		return r.manifest, fmt.Errorf("the shard snapshots are inconsistent: %w", err)
	}
	wrote(0)
	// Open snapshots keep the databases from freeing space, and copying images can take long.
	if err := r.Close(); err != nil {
		return r.manifest, err
	}
	if err := r.writeImages(to, referenced, wrote); err != nil {
		return r.manifest, err
	}
	return r.manifest, finish(to, &r.manifest, r.keys)
}

// finish writes the keys, the manifest and its checksum, and closes the archive.
func finish(to Archive, m *Manifest, keys []byte) error {
	m.Keys = nil
	if keys != nil {
		f := fileOf(keysName, keys)
		m.Keys = &f
		if err := to.Put(keysName, keys); err != nil {
			return err
		}
	}
	manifest, sum, err := m.encode()
	if err != nil {
		return err
	}
	if err := to.Put(manifestName, manifest); err != nil {
		return err
	}
	if err := to.Put(sumName, sum); err != nil {
		return err
	}
	return to.Close()
}

// Close releases the snapshots.
func (r *Running) Close() error {
	var errs []error
	for _, c := range r.cuts {
		errs = append(errs, c.Close())
	}
	r.cuts = nil
	return errors.Join(errs...)
}

// A part is held in memory, so a shard's first parts are small. The later ones have partSize, which keeps the manifest
// of a large site short.
const (
	smallParts    = 128
	smallPartSize = 1 << 20
)

// parts splits a stream into files.
type parts struct {
	to    Archive
	shard Shard
	wrote func(n int)
	buf   []byte
	files []File
}

func (p *parts) Write(b []byte) (int, error) {
	for rest := b; len(rest) > 0; {
		size := partSize
		if len(p.files) < smallParts {
			size = smallPartSize
		}

		p.buf = slices.Grow(p.buf, size-len(p.buf))
		n := min(len(rest), size-len(p.buf))
		p.buf = append(p.buf, rest[:n]...)
		rest = rest[n:]
		if len(p.buf) == size {
			if err := p.flush(); err != nil {
				return 0, err
			}
		}
	}
	return len(b), nil
}

func (p *parts) flush() error {
	if len(p.buf) == 0 {
		return nil
	}
	f := fileOf(partName(p.shard, len(p.files)), p.buf)
	if err := p.to.Put(f.Name, p.buf); err != nil {
		return err
	}
	p.files = append(p.files, f)
	p.wrote(len(p.buf))
	p.buf = p.buf[:0]
	return nil
}
