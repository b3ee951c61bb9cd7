package migrate

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"ticketing/actors/comments"
	"ticketing/actors/moderation"
	"ticketing/actors/posts"
	"ticketing/domain"
	"ticketing/internal/text/markdown"
	"ticketing/runtime/shard"
)

// Release 916abab may have approved Markdown without parts of its text. A scan of all posts and comments has those
// revisions re-evaluated. Until the node's read model has the results, its pages leave those parts out.
//
// Control's leader scans and stores its cursor after each page, so the scan runs once per cluster and survives the loss
// of a node.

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

// Reevaluating reports whether pages must still leave out the text that an earlier release did not evaluate.
func (j *Jobs) Reevaluating() bool { return !j.reevaluated.Load() }

// StartReevaluation starts the scan. The returned channel is closed when the scan is done or has to wait.
func (j *Jobs) StartReevaluation(running context.Context) <-chan struct{} {
	cursor := startOf(scanPosts, 0)
	return j.start(running, "Markdown re-evaluation", func(ctx context.Context) (more bool, err error) {
		if cursor, err = j.syncCursor(ctx, cursor); err != nil {
			return false, err
		}
		if cursor.phase() == scanDone {
			return false, j.finishReevaluation(ctx)
		}
		if !j.LeadsControl() {
			return false, errWaiting
		}

		cursor, err = j.scanPage(ctx, cursor)
		return true, err
	})
}

// scanPage re-evaluates the page at a cursor, and returns the cursor at which to continue.
func (j *Jobs) scanPage(ctx context.Context, at scanCursor) (scanCursor, error) {
	revisions, next, err := j.listHiddenText(ctx, at)
	if err == nil && len(revisions) > 0 {
		job := domain.Job{
			ID:    "reevaluation-markdown",
			Name:  "The re-evaluation of stored Markdown",
			Stage: fmt.Sprintf("%x", at),
		}
		err = j.Guard.RunJob(ctx, job, func(func(uint64)) error { return j.reevaluateAll(ctx, revisions) }, nil)
	}
	if err != nil {
		return at, err
	}
	return at.advance(next, j.Shards), nil
}

// syncCursor stores the node's cursor, or returns the stored one if that is further.
func (j *Jobs) syncCursor(ctx context.Context, own scanCursor) (scanCursor, error) {
	mayBeStale, _ := domain.AllowStale(ctx) // the stored cursor only moves forward
	stored, err := j.Moderation.ReevaluationCursor(mayBeStale)
	switch {
	case err != nil:
		return own, err
	case bytes.Compare(stored, own) >= 0:
		return stored, nil
	case !bytes.Equal(own, startOf(scanPosts, 0)):
		return own, j.Moderation.AdvanceReevaluation(ctx, own)
	}
	return own, nil
}

// finishReevaluation waits until the read model has what the scan has caused.
func (j *Jobs) finishReevaluation(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, j.Patience)
	defer cancel()
	if err := j.CaughtUp(ctx); err != nil {
		return errors.Join(errWaiting, err)
	}
	j.reevaluated.Store(true)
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
func (j *Jobs) listHiddenText(ctx context.Context, at scanCursor) (found []storedRevision, next shard.Key, err error) {
	if at.phase() == scanPosts {
		page, err := posts.NewClient(j.System).ListHiddenText(ctx, at.slot(), at.key())
		for _, p := range page.Items {
			found = append(found, revisionsOf(p.Author.ID, p.ID, &p.Content, p.Body, p.ShownBody)...)
		}
		return found, page.Next, err
	}
	page, err := comments.NewClient(j.System).ListHiddenText(ctx, at.slot(), at.key())
	for _, c := range page.Items {
		found = append(found, revisionsOf(c.Author.ID, c.ID, &c.Content, c.Text, c.ShownText)...)
	}
	return found, page.Next, err
}

// reevaluateAll re-evaluates the revisions that have hidden text. It returns errWaiting while a stopped revision is
// still live, so the cursor passes a page only after the owner has taken down everything on it that must go.
func (j *Jobs) reevaluateAll(ctx context.Context, revisions []storedRevision) (waiting error) {
	for _, rev := range revisions {
		if !markdown.HasHiddenText(rev.Source) {
			continue
		}
		stopped, err := j.Moderation.Reevaluate(ctx, rev.MarkdownRevision)
		if err != nil {
			return err
		}
		if stopped && rev.live {
			j.Log.Info("removing content after re-evaluating its hidden text", "id", rev.Subject, "revision", rev.Rev)
			waiting = errWaiting
		}
	}
	return waiting
}
