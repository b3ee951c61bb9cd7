package node

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"ticketing/actors/comments"
	"ticketing/actors/moderation"
	"ticketing/actors/posts"
	"ticketing/domain"
	"ticketing/internal/text/markdown"
	"ticketing/runtime/shard"
)

// Markdown that was stored under cluster format 5 may have been approved without parts of its text. As soon as all
// members run this release, a scan of all posts and comments has those revisions re-evaluated. Until the node's read
// model has the results, its pages leave those parts out.
//
// From format 6 on, control's leader scans and stores its cursor after each page, so the scan runs once per cluster and
// survives the loss of a node. Before format 6, a node can go back to the earlier release and approve more hidden text,
// so each node scans after each start. Moderation re-evaluates a revision only once either way.

const (
	reevaluationRetry    = 250 * time.Millisecond
	reevaluationPatience = 2 * time.Second // how long a starting node waits for the scan before it serves
)

// The phases of the scan.
const (
	scanPosts byte = iota
	scanComments
	scanDone
)

// A scanCursor is a phase, followed by the next key to look at. Later cursors sort after earlier ones.
type scanCursor []byte

func startOf(phase byte, slot domain.Slot) scanCursor {
	return binary.BigEndian.AppendUint16(scanCursor{phase}, uint16(slot))
}

func (c scanCursor) phase() byte       { return c[0] }
func (c scanCursor) key() shard.Key    { return shard.Key(c[1:]) }
func (c scanCursor) slot() domain.Slot { return domain.Slot(binary.BigEndian.Uint16(c[1:])) }

// advance returns the cursor at the next key, or at the next shard if there is no next key.
func (c scanCursor) advance(next shard.Key, shards int) scanCursor {
	if len(next) > 0 {
		return append(scanCursor{c.phase()}, next...)
	}
	for slot := c.slot(); slot < domain.Slots; slot++ {
		if slot.Shard(shards) != c.slot().Shard(shards) {
			return startOf(c.phase(), slot)
		}
	}
	return startOf(c.phase()+1, 0)
}

// errNotYet says that the scan waits for another node or service.
var errNotYet = domain.Errorf(domain.Unavailable, "the re-evaluation is waiting")

// reevaluation is a node's part in the scan.
type reevaluation struct {
	done   atomic.Bool // the read model has the results
	cursor scanCursor  // used by runReevaluation only
}

// Reevaluating reports whether pages must still leave out the text that an earlier release did not evaluate.
func (n *Node) Reevaluating() bool { return !n.reevaluation.done.Load() || !n.allUpgraded() }

// allUpgraded reports whether every member evaluates Markdown in full.
func (n *Node) allUpgraded() bool {
	m, ok := n.members.Current()
	if ok && len(m.Members) == 1 { // a single node does not announce its release
		return n.formats().Newest >= domain.Format6
	}
	return ok && m.Common() >= domain.Format6
}

// startReevaluation starts the scan. The returned channel is closed when the scan is done or has to wait.
func (n *Node) startReevaluation(running context.Context) <-chan struct{} {
	settled, settle := context.WithCancel(running)
	n.running.Go(func() { n.runReevaluation(running, settle) })
	return settled.Done()
}

func (n *Node) runReevaluation(running context.Context, settle func()) {
	defer settle()
	n.reevaluation.cursor = startOf(scanPosts, 0)
	var logged string
	for running.Err() == nil {
		durable := n.Format() >= domain.Format6
		err := n.reevaluationStep(running, durable)
		done := err == nil && n.reevaluation.done.Load()
		switch {
		case done && durable:
			return
		case err == nil && !done:
			continue
		case err != nil && domain.KindOf(err) != domain.Unavailable && running.Err() == nil && err.Error() != logged:
			logged = err.Error()
			n.log.Warn("failed to re-evaluate stored Markdown; retrying", "error", err)
		}
		settle()
		n.pause(running, reevaluationRetry)
	}
}

// reevaluationStep scans one page, or finishes the scan. durable says that the cursor is stored in the cluster.
func (n *Node) reevaluationStep(ctx context.Context, durable bool) (err error) {
	r := &n.reevaluation
	if !n.allUpgraded() {
		r.cursor = startOf(scanPosts, 0)
		r.done.Store(false)
		return errNotYet
	}
	if durable {
		if err := n.syncCursor(ctx); err != nil {
			return err
		}
	}
	switch {
	case r.cursor.phase() == scanDone:
		return n.finishReevaluation(ctx)
	case durable && !n.leadsControl():
		return errNotYet
	}
	revisions, next, err := n.listHiddenText(ctx, r.cursor)
	if err == nil && len(revisions) > 0 {
		job := domain.Job{ID: "reevaluation-markdown", Name: "The re-evaluation of stored Markdown",
			Stage: fmt.Sprintf("%x", r.cursor)}
		err = n.jobs.RunJob(ctx, job, func(func(uint64)) error { return n.reevaluateAll(ctx, revisions) }, nil)
	}
	if err == nil {
		r.cursor = r.cursor.advance(next, n.cfg.Shards)
	}
	return err
}

// syncCursor moves the node's cursor and the stored one to whichever is further.
func (n *Node) syncCursor(ctx context.Context) error {
	mayBeStale, _ := domain.AllowStale(ctx) // the stored cursor only moves forward
	stored, err := n.moderation.ReevaluationCursor(mayBeStale)
	switch r := &n.reevaluation; {
	case err != nil:
		return err
	case bytes.Compare(stored, r.cursor) >= 0:
		r.cursor = stored
	case !bytes.Equal(r.cursor, startOf(scanPosts, 0)):
		return n.moderation.AdvanceReevaluation(ctx, r.cursor)
	}
	return nil
}

// finishReevaluation waits until the read model has what the scan has caused.
func (n *Node) finishReevaluation(ctx context.Context) error {
	if n.reevaluation.done.Load() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, n.opts.patience)
	defer cancel()
	if err := n.caughtUp(ctx); err != nil {
		return errors.Join(errNotYet, err)
	}
	n.reevaluation.done.Store(true)
	return nil
}

// A storedRevision is a revision as the service that owns it has it.
type storedRevision struct {
	moderation.MarkdownRevision
	live bool // readers see it, or may be about to
}

// revisionsOf returns the current revision of an item, and the older one that readers see in its place.
func revisionsOf(author, id domain.ID, c *domain.Content, text, shown string) []storedRevision {
	current := moderation.MarkdownRevision{Author: author, Subject: id, Rev: c.Rev, Source: text}
	all := []storedRevision{{current, c.ShownRev == c.Rev || c.Status == domain.Pending}}
	if c.ShownRev != 0 && c.ShownRev != c.Rev {
		older := moderation.MarkdownRevision{Author: author, Subject: id, Rev: c.ShownRev, Source: shown}
		all = append(all, storedRevision{older, true})
	}
	return all
}

// listHiddenText reads the page at the cursor.
func (n *Node) listHiddenText(ctx context.Context, at scanCursor) (found []storedRevision, next shard.Key, err error) {
	if at.phase() == scanPosts {
		page, err := posts.NewClient(n.sys).ListHiddenText(ctx, at.slot(), at.key())
		for _, p := range page.Items {
			found = append(found, revisionsOf(p.Author.ID, p.ID, &p.Content, p.Body, p.ShownBody)...)
		}
		return found, page.Next, err
	}
	page, err := comments.NewClient(n.sys).ListHiddenText(ctx, at.slot(), at.key())
	for _, c := range page.Items {
		found = append(found, revisionsOf(c.Author.ID, c.ID, &c.Content, c.Text, c.ShownText)...)
	}
	return found, page.Next, err
}

// reevaluateAll re-evaluates the revisions that have hidden text. It returns errNotYet while a stopped revision is
// still live, so the cursor passes a page only after the owner has taken down everything on it that must go.
func (n *Node) reevaluateAll(ctx context.Context, revisions []storedRevision) (waiting error) {
	for _, r := range revisions {
		if !markdown.HasHiddenText(r.Source) {
			continue
		}
		stopped, err := n.moderation.Reevaluate(ctx, r.MarkdownRevision)
		if err != nil {
			return err
		}
		if stopped && r.live {
			n.log.Info("removing content after re-evaluating its hidden text", "id", r.Subject, "revision", r.Rev)
			waiting = errNotYet
		}
	}
	return waiting
}
