package node

import (
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/node/backup"
	"ticketing/node/images"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// backups implements gateway.Backups, and serves shard snapshots to backups that other nodes coordinate.
type backups struct {
	n       *Node
	mu      sync.Mutex
	stopped bool               // guarded by mu
	open    sync.WaitGroup     // counts the users of snapshots
	life    context.Context    // canceled when all snapshots must be closed
	end     context.CancelFunc // cancels life
}

var _ gateway.Backups = (*backups)(nil)

func newBackups(n *Node) *backups {
	b := &backups{n: n}
	b.life, b.end = context.WithCancel(context.Background())
	return b
}

// enter registers a user of snapshots, who must call leave. It returns false if the node is stopping.
func (b *backups) enter() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.stopped {
		b.open.Add(1)
	}
	return !b.stopped
}

func (b *backups) leave() { b.open.Done() }

// stop aborts the running backups and waits until their snapshots are closed. Letting them finish could take an hour.
func (b *backups) stop() {
	b.mu.Lock()
	b.stopped = true
	b.mu.Unlock()
	b.end()
	b.open.Wait()
}

var errStopping error = &domain.Error{Kind: domain.Unavailable, Msg: "This node is stopping.", RetryAfter: time.Second}

// BeginBackup implements gateway.Backups.
func (b *backups) BeginBackup(ctx context.Context, recipient string) (gateway.Backup, error) {
	r, err := b.begin(ctx, recipient)
	if err != nil {
		return nil, err
	}
	return r, nil
}

// beginPatience is how long a scheduled backup waits for the shards to have leaders, and for another backup to begin.
const beginPatience = time.Minute

// write makes a scheduled backup, and closes the archive.
func (b *backups) write(ctx context.Context, recipient string, to backup.Archive) (backup.Manifest, error) {
	deadline := time.Now().Add(beginPatience)
	r, err := b.begin(ctx, recipient)
	for domain.KindOf(err) == domain.Unavailable && ctx.Err() == nil && time.Now().Before(deadline) {
		b.n.pause(ctx, time.Second)
		r, err = b.begin(ctx, recipient)
	}
	if err != nil {
		return backup.Manifest{}, err
	}

	defer r.Close()
	return r.r.Write(to, nil)
}

// begin opens the snapshots of a backup. The caller must close it.
func (b *backups) begin(ctx context.Context, recipient string) (*runningBackup, error) {
	if !b.enter() {
		return nil, errStopping
	}
	release, err := b.n.images.HoldFiles(b.life)
	if err != nil {
		b.leave()
		return nil, domain.Wrap("node.BeginBackup", err)
	}
	r, err := backup.Begin(b.life, clusterSource{b, ctx}, backup.Options{
		Version:   b.n.opts.Version,
		Cluster:   b.n.record.Cluster,
		Shards:    b.n.cfg.Shards,
		Recipient: recipient,
		Now:       b.n.opts.Now,
		ReadImage: func(f images.File, digest domain.Digest) ([]byte, error) {
			return b.n.images.ReadForBackup(b.life, f, digest)
		},
	})
	if err != nil {
		release()
		b.leave()
		return nil, domain.Wrap("node.BeginBackup", err)
	}
	return &runningBackup{b, r, release}, nil
}

// runningBackup implements gateway.Backup.
type runningBackup struct {
	b             *backups
	r             *backup.Running
	releaseImages func()
}

// WriteTar implements gateway.Backup.
func (r *runningBackup) WriteTar(w io.Writer) error {
	m, err := r.r.Write(backup.NewTar(w), nil)
	if err == nil {
		r.b.n.log.Info("backup created", "bytes", m.Bytes(), "shards", len(m.Cuts), "imageFiles", m.Images.Files)
	}
	return domain.Wrap("node.WriteTar", err)
}

// Context implements gateway.Backup.
func (r *runningBackup) Context() context.Context { return r.b.life }

// Close implements gateway.Backup.
func (r *runningBackup) Close() {
	if err := r.r.Close(); err != nil {
		r.b.n.log.Warn("failed to close backup", "error", err)
	}
	r.releaseImages()
	r.b.leave()
}

// clusterSource implements backup.Source by routing each call to the node that leads the shard.
type clusterSource struct {
	b   *backups
	ctx context.Context // of the request for the backup
}

var _ backup.Source = clusterSource{}

// Shards implements backup.Source.
func (e clusterSource) Shards() []backup.Shard { return e.b.n.everyShard() }

func (n *Node) everyShard() (all []backup.Shard) {
	for _, s := range n.existing() {
		for i := range s.shards {
			all = append(all, backup.Shard{Service: s.name, Number: s.number, Index: i})
		}
	}
	return all
}

type freezeShard struct {
	Service string    `cbor:"1,keyasint"`
	Index   int       `cbor:"2,keyasint"`
	ID      string    `cbor:"3,keyasint"`
	Until   time.Time `cbor:"4,keyasint,omitzero"` // zero unfreezes the shard
}

// Freeze implements backup.Source.
func (e clusterSource) Freeze(ctx context.Context, s backup.Shard, id string, until time.Time) error {
	return e.order(ctx, freezeShard{s.Service, s.Index, id, until})
}

// Thaw implements backup.Source.
func (e clusterSource) Thaw(ctx context.Context, s backup.Shard, id string) error {
	return e.order(ctx, freezeShard{Service: s.Service, Index: s.Index, ID: id})
}

const (
	orderAgain = 50 * time.Millisecond // between attempts to reach a shard's leader
	orderWait  = 5 * time.Second       // for a shard to elect a leader
)

// order sends a freeze or thaw to a shard's leader, and retries for up to orderWait while it is unavailable.
func (e clusterSource) order(ctx context.Context, q freezeShard) error {
	n := e.b.n
	ctx, cancel := context.WithTimeout(ctx, orderWait)
	defer cancel()
	for {
		leader := n.sys.Shard(q.Service, q.Index).Leader()
		err := error(&domain.Error{
			Kind:       domain.Unavailable,
			Msg:        "Shard " + system.Name(q.Service, q.Index) + " has no leader.",
			RetryAfter: time.Second,
		})
		if leader == n.name || !n.cfg.Clustered() {
			_, err = e.b.freeze(ctx, n.name, q)
		} else if leader != "" {
			_, err = call[nothing](ctx, n, leader, callFreeze, q)
		}
		if domain.KindOf(err) != domain.Unavailable {
			return err
		}
		n.pause(ctx, orderAgain)
		if ctx.Err() != nil || e.ctx.Err() != nil {
			return err
		}
	}
}

// freeze freezes or thaws a shard that this node leads.
func (b *backups) freeze(ctx context.Context, _ string, q freezeShard) (nothing, error) {
	a, err := b.actor(q.Service, q.Index)
	if err != nil {
		return nothing{}, err
	}
	if q.Until.IsZero() {
		return nothing{}, a.Thaw(ctx, q.ID)
	}
	return nothing{}, a.Freeze(ctx, q.ID, q.Until)
}

func (b *backups) actor(service string, index int) (*shard.Actor, error) {
	if a := b.n.sys.Shard(service, index).Local(); a != nil {
		return a, nil
	}
	return nil, domain.Errorf(domain.Unavailable, "This node has no replica of %s.", system.Name(service, index))
}

// Snapshot implements backup.Source.
func (e clusterSource) Snapshot(ctx context.Context, s backup.Shard, id string) (io.ReadCloser, error) {
	n := e.b.n
	if sh := n.sys.Shard(s.Service, s.Index); sh.Leader() == n.name || !n.cfg.Clustered() {
		return e.b.cut(s.Service, s.Index, id)
	}
	return e.b.fetch(ctx, s, id)
}

// cut opens a snapshot of a local replica.
func (b *backups) cut(service string, index int, id string) (io.ReadCloser, error) {
	a, err := b.actor(service, index)
	if err != nil {
		return nil, err
	}
	c, err := a.Snapshot(id)
	if err != nil {
		return nil, err
	}
	return b.stream(c), nil
}

// snapshotStream is the reading end of a shard snapshot.
type snapshotStream struct {
	*io.PipeReader
	done chan error // receives the result of closing the snapshot
}

// stream pipes a snapshot to the returned reader, until the reader is closed or the node stops. It takes ownership of
// c.
func (b *backups) stream(c *shard.Snapshot) *snapshotStream {
	r, w := io.Pipe()
	s := &snapshotStream{r, make(chan error, 1)}
	stop := context.AfterFunc(b.life, func() { _ = r.CloseWithError(errStopping) })
	go func() {
		_, err := c.WriteTo(w)
		_ = w.CloseWithError(err) // never fails
		stop()
		s.done <- c.Close()
	}()
	return s
}

// Close returns once the snapshot no longer uses the database.
func (s *snapshotStream) Close() error {
	_ = s.PipeReader.Close() // never fails
	return <-s.done
}

// cutPurpose identifies the peer streams that carry a shard snapshot. The argument is a freezeShard. The sender writes
// the byte 1 when the snapshot is open, then the snapshot, and then closes the stream.
const cutPurpose = "cut"

// fetch opens a snapshot on the shard's leader, or else on any replica that has applied the freeze.
func (b *backups) fetch(ctx context.Context, s backup.Shard, id string) (io.ReadCloser, error) {
	n := b.n
	nodes := n.members.Holders(s.Service, s.Index)
	if leader := n.sys.Shard(s.Service, s.Index).Leader(); leader != "" {
		nodes = append([]string{leader}, nodes...)
	}
	var errs []error
	for _, node := range nodes {
		if node == n.name {
			c, err := b.cut(s.Service, s.Index, id)
			if err == nil {
				return c, nil
			}
			errs = append(errs, err)
			continue
		}
		conn, err := n.peers.Open(ctx, node, cutPurpose, wire.Marshal(freezeShard{
			Service: s.Service,
			Index:   s.Index,
			ID:      id,
		}))
		if err == nil {
			if err = awaitSnapshot(conn); err == nil {
				return &fetched{conn, context.AfterFunc(ctx, func() { conn.Close() })}, nil
			}
			conn.Close()
		}
		errs = append(errs, err)
	}
	return nil, &domain.Error{
		Kind:       domain.Unavailable,
		Msg:        "No replica of " + system.Name(s.Service, s.Index) + " is currently available for a snapshot.",
		RetryAfter: time.Second,
		Err:        errors.Join(errs...),
	}
}

// awaitSnapshot waits until the remote node has opened its snapshot.
func awaitSnapshot(conn net.Conn) error {
	_ = conn.SetReadDeadline(time.Now().Add(frameTimeout)) // the read reports a broken connection
	var b [1]byte
	if _, err := io.ReadFull(conn, b[:]); err != nil {
		return errors.New("the remote node could not open a snapshot of the shard")
	}
	return nil
}

// fetched is a snapshot that is streamed from another node.
type fetched struct {
	net.Conn
	stop func() bool
}

// cutPatience is how long a snapshot's sender waits for the receiver. It is long because a backup opens all snapshots
// at once, but reads them one at a time.
const cutPatience = time.Hour

// Read implements io.Reader.
func (f *fetched) Read(b []byte) (int, error) {
	_ = f.SetReadDeadline(time.Now().Add(frameTimeout)) // the read reports a broken connection
	return f.Conn.Read(b)
}

// Close implements io.Closer.
func (f *fetched) Close() error {
	f.stop()
	return f.Conn.Close()
}

// sendCut serves another node's fetch.
func (b *backups) sendCut(conn net.Conn, _ string, arg []byte) {
	defer conn.Close()
	var q freezeShard
	if wire.Unmarshal(arg, &q) != nil || !b.enter() {
		return
	}
	defer b.leave()
	c, err := b.cut(q.Service, q.Index, q.ID)
	if err != nil {
		b.n.log.Debug("backup snapshot request refused", "shard", system.Name(q.Service, q.Index), "error", err)
		return
	}
	defer c.Close()
	defer context.AfterFunc(b.life, func() { _ = conn.Close() })() // interrupts a blocked write
	_ = conn.SetWriteDeadline(time.Now().Add(cutPatience))         // the write reports a broken connection
	if _, err = conn.Write([]byte{1}); err == nil {
		_, err = io.Copy(&deadlineWriter{conn}, c)
	}
	if err != nil {
		b.n.log.Debug("backup snapshot transfer incomplete", "shard", system.Name(q.Service, q.Index), "error", err)
	}
}

// deadlineWriter renews the write deadline before every write.
type deadlineWriter struct{ conn net.Conn }

func (p *deadlineWriter) Write(b []byte) (int, error) {
	_ = p.conn.SetWriteDeadline(time.Now().Add(cutPatience)) // the write reports a broken connection
	return p.conn.Write(b)
}

// Secrets implements backup.Source.
func (e clusterSource) Secrets(ctx context.Context) ([]byte, error) {
	return e.b.n.control.Secrets(ctx)
}

// Format implements backup.Source. It asks the leader, because this node's map may be stale.
func (e clusterSource) Format(ctx context.Context) (int, error) {
	m, err := e.b.n.control.Map(ctx)
	return m.Format, err
}

// answerBackups registers the handlers with which other nodes back up this node's shards.
func (n *Node) answerBackups() {
	answer(n, callFreeze, n.backups.freeze)
	n.peers.Handle(cutPurpose, n.backups.sendCut)
}
