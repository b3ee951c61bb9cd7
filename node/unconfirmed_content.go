package node

import (
	"errors"
	"io/fs"
	"sync"
	"sync/atomic"

	"ticketing/runtime/shard"
)

// unconfirmedFile exists while the node has content that may be newer than its settings. It keeps that content hidden
// after a restart without a majority.
const unconfirmedFile = "unconfirmed"

// unconfirmedContent records that content arrived while the settings lease was expired.
type unconfirmedContent struct {
	mu      sync.Mutex // serializes changes of present and of the file
	present atomic.Bool
}

func (n *Node) unconfirmedPath() string { return n.opts.FS.PathJoin(n.cfg.Data, unconfirmedFile) }

func (n *Node) loadUnconfirmed() {
	_, err := n.opts.FS.Stat(n.unconfirmedPath())
	n.site.unconfirmed.present.Store(!errors.Is(err, fs.ErrNotExist))
}

// contentArriving runs before the read model applies a log up to a cursor. An isolated node may still be working
// through its own replica's log, which is not new content.
func (n *Node) contentArriving(producer string, index int, to shard.Cursor) {
	if n.site.valid() {
		return
	}

	local := n.sys.Shard(producer, index).Local()
	if !n.isolated() || local == nil || local.Feed().Head().Seq < to.Seq {
		n.markUnconfirmed()
	}
}

func (n *Node) markUnconfirmed() {
	u := &n.site.unconfirmed
	u.mu.Lock()
	defer u.mu.Unlock()
	if n.site.valid() || u.present.Swap(true) {
		return
	}

	if err := writeFile(n.opts.FS, n.cfg.Data, unconfirmedFile, nil); err != nil {
		n.log.Warn("failed to record that the site settings are unconfirmed", "error", err)
	}
}

// clearUnconfirmed runs after each renewal of the lease.
func (n *Node) clearUnconfirmed() {
	u := &n.site.unconfirmed
	u.mu.Lock()
	defer u.mu.Unlock()
	if !u.present.Swap(false) {
		return
	}

	if err := n.opts.FS.Remove(n.unconfirmedPath()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		n.log.Warn("failed to record that the site settings are confirmed", "error", err)
	}
}
