package jobs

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

const reevaluationRetry = 250 * time.Millisecond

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

// reevaluation is a node's part in the scan.
type reevaluation struct {
	done   atomic.Bool // the read model has the results
	cursor scanCursor  // used by runReevaluation only
}

// Reevaluating reports whether pages must still leave out the text that an earlier release did not evaluate.
func (r *Runner) Reevaluating() bool { return !r.reevaluation.done.Load() || !r.AllUpgraded() }

// StartReevaluation starts the scan. The returned channel is closed when the scan is done or has to wait.
func (r *Runner) StartReevaluation(running context.Context) <-chan struct{} {
	settled, settle := context.WithCancel(running)
	r.Go(func() { r.runReevaluation(running, settle) })
	return settled.Done()
}

func (r *Runner) runReevaluation(running context.Context, settle func()) {
	defer settle()
	r.reevaluation.cursor = startOf(scanPosts, 0)
	failures := failureLog{log: r.Log, job: "Markdown re-evaluation"}
	for running.Err() == nil {
		durable := r.Format() >= domain.Format6
		err := r.reevaluationStep(running, durable)
		done := err == nil && r.reevaluation.done.Load()
		switch {
		case done && durable:
			return
		case err == nil && !done:
			continue
		}
		failures.record(running, err)
		settle()
		pause(running, reevaluationRetry)
	}
}

// reevaluationStep scans one page, or finishes the scan. durable says that the cursor is stored in the cluster.
func (r *Runner) reevaluationStep(ctx context.Context, durable bool) (err error) {
	scan := &r.reevaluation
	if !r.AllUpgraded() {
		scan.cursor = startOf(scanPosts, 0)
		scan.done.Store(false)
		return errNotYet
	}
	if durable {
		if err := r.syncCursor(ctx); err != nil {
			return err
		}
	}
	switch {
	case scan.cursor.phase() == scanDone:
		return r.finishReevaluation(ctx)
	case durable && !r.LeadsControl():
		return errNotYet
	}
	revisions, next, err := r.listHiddenText(ctx, scan.cursor)
	if err == nil && len(revisions) > 0 {
		job := domain.Job{
			ID:    "reevaluation-markdown",
			Name:  "The re-evaluation of stored Markdown",
			Stage: fmt.Sprintf("%x", scan.cursor),
		}
		err = r.Guard.RunJob(ctx, job, func(func(uint64)) error { return r.reevaluateAll(ctx, revisions) }, nil)
	}
	if err == nil {
		scan.cursor = scan.cursor.advance(next, r.Shards)
	}
	return err
}

// syncCursor moves the node's cursor and the stored one to whichever is further.
func (r *Runner) syncCursor(ctx context.Context) error {
	mayBeStale, _ := domain.AllowStale(ctx) // the stored cursor only moves forward
	stored, err := r.Moderation.ReevaluationCursor(mayBeStale)
	switch scan := &r.reevaluation; {
	case err != nil:
		return err
	case bytes.Compare(stored, scan.cursor) >= 0:
		scan.cursor = stored
	case !bytes.Equal(scan.cursor, startOf(scanPosts, 0)):
		return r.Moderation.AdvanceReevaluation(ctx, scan.cursor)
	}
	return nil
}

// finishReevaluation waits until the read model has what the scan has caused.
func (r *Runner) finishReevaluation(ctx context.Context) error {
	if r.reevaluation.done.Load() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, r.Patience)
	defer cancel()
	if err := r.CaughtUp(ctx); err != nil {
		return errors.Join(errNotYet, err)
	}
	r.reevaluation.done.Store(true)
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
func (r *Runner) listHiddenText(ctx context.Context, at scanCursor) (found []storedRevision, next shard.Key, err error) {
	if at.phase() == scanPosts {
		page, err := posts.NewClient(r.System).ListHiddenText(ctx, at.slot(), at.key())
		for _, p := range page.Items {
			found = append(found, revisionsOf(p.Author.ID, p.ID, &p.Content, p.Body, p.ShownBody)...)
		}
		return found, page.Next, err
	}
	page, err := comments.NewClient(r.System).ListHiddenText(ctx, at.slot(), at.key())
	for _, c := range page.Items {
		found = append(found, revisionsOf(c.Author.ID, c.ID, &c.Content, c.Text, c.ShownText)...)
	}
	return found, page.Next, err
}

// reevaluateAll re-evaluates the revisions that have hidden text. It returns errNotYet while a stopped revision is
// still live, so the cursor passes a page only after the owner has taken down everything on it that must go.
func (r *Runner) reevaluateAll(ctx context.Context, revisions []storedRevision) (waiting error) {
	for _, rev := range revisions {
		if !markdown.HasHiddenText(rev.Source) {
			continue
		}
		stopped, err := r.Moderation.Reevaluate(ctx, rev.MarkdownRevision)
		if err != nil {
			return err
		}
		if stopped && rev.live {
			r.Log.Info("removing content after re-evaluating its hidden text", "id", rev.Subject, "revision", rev.Rev)
			waiting = errNotYet
		}
	}
	return waiting
}
