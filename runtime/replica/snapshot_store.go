package replica

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"

	"ticketing/runtime/pairs"
	"ticketing/runtime/store"
)

// errSuperseded rejects a snapshot that is not newer than the current one.
var errSuperseded = errors.New("a newer snapshot exists")

// meta is the stored metadata of a snapshot. It is immutable once published.
type meta struct {
	raft.SnapshotMeta
	// pending is the name prefix of the spooled tables that await a restore. It is empty for a local or restored
	// snapshot.
	pending string
	tables  int    // number of pending tables; if 0, pending is the path of an older release's stream
	content uint64 // applied index of the snapshot's state, which may exceed Index
}

// snapStore implements raft.SnapshotStore. It stores only metadata, and reads the content from the state database when
// a follower needs it. A received snapshot stays in the spool directory as SSTables until it is restored.
type snapStore struct {
	r *Replica

	putMu sync.Mutex // serializes metadata updates
	mu    sync.Mutex
	cur   *meta
	gen   uint64 // counts received snapshots; fences off local snapshots that began before one
	seq   int    // makes snapshot IDs unique
}

func openSnapStore(r *Replica) (*snapStore, error) {
	m, err := readMeta(r.log.db, r.cfg.Shard)
	return &snapStore{r: r, cur: m}, err
}

// readMeta returns the newest snapshot's metadata, or nil if there is none.
func readMeta(db pebble.Reader, shard store.ShardID) (*meta, error) {
	v, c, err := db.Get(store.SnapshotKey(shard))
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the snapshot's metadata: %w", err)
	}
	defer c.Close()
	return decodeMeta(v)
}

// current returns the newest snapshot's metadata, or nil if there is none.
func (s *snapStore) current() *meta {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.cur
}

func (s *snapStore) generation() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.gen
}

func (s *snapStore) placeholder() (index, term uint64) {
	if m := s.current(); m != nil && !s.r.cfg.hooks.noPlaceholder {
		return m.Index, m.Term
	}
	return 0, 0
}

// Create implements raft.SnapshotStore for both local and received snapshots. Persist marks a sink as local.
func (s *snapStore) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, confIndex uint64,
	_ raft.Transport) (raft.SnapshotSink, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.seq++
	id := fmt.Sprintf("%d-%d-%d", term, index, s.seq)
	return &sink{
		s: s,
		meta: meta{SnapshotMeta: raft.SnapshotMeta{
			Version:            v,
			ID:                 id,
			Index:              index,
			Term:               term,
			Configuration:      c.Clone(),
			ConfigurationIndex: confIndex,
		}},
	}, nil
}

// List implements raft.SnapshotStore. It returns at most one snapshot.
func (s *snapStore) List() ([]*raft.SnapshotMeta, error) {
	m := s.current()
	if m == nil {
		return nil, nil
	}
	c := m.SnapshotMeta
	return []*raft.SnapshotMeta{&c}, nil
}

// put stores metadata, unless it is older than the current snapshot. For a received snapshot, the same batch deletes
// the log up to its index, because the local entries may conflict with those in the snapshot.
func (s *snapStore) put(m *meta, received bool, gen uint64) error {
	s.putMu.Lock()
	defer s.putMu.Unlock()
	if err := s.regression(m, received, gen); err != nil {
		return err
	}

	b := s.r.log.db.NewBatch()
	defer b.Close()
	err := b.Set(store.SnapshotKey(s.r.cfg.Shard), encodeMeta(m), nil)
	purge := received && !s.r.cfg.hooks.noPurge
	if purge {
		lo, hi := store.LogRange(s.r.cfg.Shard, 0, m.Index)
		err = errors.Join(err, b.DeleteRange(lo, hi, nil))
	}
	if err = errors.Join(err, s.r.log.commit(b)); err != nil {
		s.r.fatal(fmt.Errorf("writing the snapshot's metadata: %w", err))
		return err
	}

	s.mu.Lock()
	s.cur = m
	if received {
		s.gen++
	}
	s.mu.Unlock()
	if purge {
		return s.r.log.deleted(0, m.Index)
	}
	return nil
}

// regression returns errSuperseded if m must not replace the current metadata. s.putMu must be held.
func (s *snapStore) regression(m *meta, received bool, gen uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case !received && s.gen != gen: // a received snapshot has replaced the state since m was taken
		return errSuperseded
	case s.cur == nil || m.ID == s.cur.ID:
		return nil
	case m.Index < s.cur.Index, m.Index == s.cur.Index && s.cur.pending != "":
		return errSuperseded
	}
	return nil
}

// restored records that the received snapshot is durably in the state, and removes its files.
func (s *snapStore) restored() error {
	was := s.current()
	m := *was
	m.pending = ""
	m.tables = 0
	if err := s.put(&m, false, s.generation()); err != nil {
		return err
	}
	for _, file := range s.files(was) {
		if err := s.r.cfg.Store.FS().Remove(file); err != nil {
			return err
		}
	}
	return nil
}

// files returns the paths of the files that await a restore.
func (s *snapStore) files(m *meta) (paths []string) {
	switch {
	case m == nil || m.pending == "":
		return nil
	case m.tables == 0:
		return []string{m.pending}
	}
	for i := range m.tables {
		paths = append(paths, s.r.cfg.Store.TablePath(m.pending, i))
	}
	return paths
}

// convert builds tables from a stream that an older release spooled but did not restore.
func (s *snapStore) convert() error {
	was := s.current()
	f, err := s.r.cfg.Store.FS().Open(was.pending)
	if err != nil {
		return err
	}
	defer f.Close()

	k := &sink{s: s, meta: *was}
	k.meta.Size = 0
	if _, err := io.Copy(k, f); err != nil {
		return errors.Join(err, k.Cancel())
	}
	if err := k.finish(); err != nil {
		return err
	}
	return s.put(&k.meta, false, s.generation()) // sweep removes the stream
}

// Open implements raft.SnapshotStore. It streams the current state, which may be newer than the metadata. Raft then
// sends the entries in between, and the follower skips them. For a received snapshot that awaits its restore, the
// reader is empty, because Restore finds the tables itself.
func (s *snapStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	m := s.current()
	if m == nil || m.ID != id {
		return nil, nil, fmt.Errorf("snapshot %s not found", id)
	}
	c := m.SnapshotMeta
	if m.pending != "" {
		return &c, io.NopCloser(strings.NewReader("")), nil
	}
	gen := s.generation()
	view := s.r.db.NewSnapshot()
	if now := s.current(); now.pending != "" || s.generation() != gen || now.ID != id {
		return nil, nil, errors.Join(errSuperseded, view.Close()) // the view may show a partly replaced state
	}
	return s.stream(&c, view)
}

// stream returns a reader that encodes the view on demand.
func (s *snapStore) stream(m *raft.SnapshotMeta, view *pebble.Snapshot) (*raft.SnapshotMeta, io.ReadCloser, error) {
	m.Size = unsized
	s.r.streams.Add(1)
	stop := make(chan struct{})
	return m, &outgoing{
		writerStream: writerStream{write: func(dst io.Writer) error {
			return s.r.cfg.Pace.Copy(dst, stop, 1, func(dst io.Writer) error { return s.r.writeTables(dst, view) })
		}},
		stop: stop,
		view: view,
		over: s.r.streams.Done,
	}, nil
}

// outgoing is a snapshot that is being sent. It holds a database snapshot until Close.
type outgoing struct {
	writerStream
	stop chan struct{} // closed by Close
	view *pebble.Snapshot
	over func()
	once sync.Once
}

// Close implements io.Closer.
func (o *outgoing) Close() (err error) {
	o.once.Do(func() {
		defer o.over()
		close(o.stop)
		err = errors.Join(o.writerStream.Close(), o.view.Close())
	})
	return err
}

// tablesFollow is the first byte of a stream of tables. A stream of key-value pairs never starts with it.
const tablesFollow = 2

// writeTables writes a view of the state as SSTables. The framing is that of [WriteCut], but each pair is a table
// chunk.
func (r *Replica) writeTables(dst io.Writer, view pebble.Reader) error {
	applied, err := store.Uint64(view, store.AppliedKey(r.cfg.Shard))
	if err != nil {
		return err
	}
	if _, err := dst.Write([]byte{tablesFollow}); err != nil {
		return err
	}
	lo, hi := store.ShardRange(r.cfg.Shard)
	w := pairs.NewWriter(dst, uint16(r.cfg.Shard))
	if err := r.cfg.Store.SendTables(r.cfg.Service, view, lo, hi, store.AppliedKey(r.cfg.Shard), w.Pair); err != nil {
		return err
	}
	return w.Finish(applied)
}

// sweep removes this shard's spool files that the metadata does not refer to, which interrupted installs leave behind.
func (s *snapStore) sweep() error {
	fs := s.r.cfg.Store.FS()
	dir := s.r.cfg.Store.Spool()
	names, err := fs.List(dir)
	if err != nil {
		return err
	}

	pending := s.files(s.current())
	for _, name := range names {
		file := fs.PathJoin(dir, name)
		if !isSpool(name, s.r.cfg.Shard) || slices.Contains(pending, file) {
			continue
		}
		if err := fs.Remove(file); err != nil {
			return err
		}
	}
	return nil
}

// Metadata versions. The second adds the number of tables.
const (
	metaVersion = 1 + iota
	metaTables
)

func encodeMeta(m *meta) []byte {
	b := append(make([]byte, 0, 256), metaVersion)
	if m.tables > 0 {
		b[0] = metaTables
	}
	for _, n := range [...]uint64{uint64(m.Version), m.Index, m.Term, m.ConfigurationIndex, uint64(m.Size), m.content} {
		b = binary.AppendUvarint(b, n)
	}
	if m.tables > 0 {
		b = binary.AppendUvarint(b, uint64(m.tables))
	}
	for _, p := range [...][]byte{[]byte(m.ID), []byte(m.pending), raft.EncodeConfiguration(m.Configuration)} {
		b = append(binary.AppendUvarint(b, uint64(len(p))), p...)
	}
	return b
}

func decodeMeta(b []byte) (m *meta, err error) {
	bad := errors.New("the snapshot metadata has an unknown format")
	defer func() {
		if recover() != nil { // a slice was out of range, or the configuration's decoder panicked
			m = nil
			err = bad
		}
	}()
	version := b[0]
	if version != metaVersion && version != metaTables {
		return nil, bad
	}

	b = b[1:]
	num := func() uint64 {
		v, n := binary.Uvarint(b)
		b = b[n:]
		return v
	}
	part := func() []byte {
		n := num()
		p := b[:n]
		b = b[n:]
		return p
	}
	m = &meta{}
	m.Version = raft.SnapshotVersion(num())
	m.Index, m.Term, m.ConfigurationIndex = num(), num(), num()
	m.Size, m.content = int64(num()), num()
	if version == metaTables {
		m.tables = int(num())
	}
	m.ID, m.pending = string(part()), string(part())
	m.Configuration = raft.DecodeConfiguration(part())
	return m, nil
}
