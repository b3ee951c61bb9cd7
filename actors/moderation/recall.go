package moderation

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A recall is a job whose record is in slot 0. The node that leads the control service drives it (recall_runner.go):
// it looks up matching decisions (recall_index.go, or recall_scan.go until the index is ready), and has each shard
// change them in small batches (recall_items.go). Every step is idempotent, so another node can continue from the
// stored cursor.

// Kinds of rows in tableRecall, which follow the table in the key.
const (
	rowRecall = 'r' // slot 0, recall id → storedRecall
	rowSpace  = 's' // slot 0, space, 0, recall id → true
	rowActive = 'a' // slot 0, recall id → its space
	rowItem   = 'i' // slot, recall id, id of a decision that it made → true
	rowCounts = 'c' // slot, recall id → RecallCounts of the slot
	rowFence  = 'f' // first slot of the shard, recall id → true: the undo has begun here
	// slot, recall id, the undo that may take it back(4), decision id → true
	rowSkipped = 'K'
)

const maxRecallsListed = 100

func recallKey(slot domain.Slot, row byte, rest ...[]byte) shard.Key {
	return append(shard.KeyAt(tableRecall, slot, []byte{row}), slices.Concat(rest...)...)
}

type storedRecall struct {
	Recall domain.Recall `cbor:"1,keyasint"`
	Cursor scanCursor    `cbor:"2,keyasint"` // where the current phase continues
	Undo   undoScope     `cbor:"3,keyasint,omitzero"`
	// Labels says that the recall also covers author labels. One from before format 9 does not.
	Labels bool `cbor:"710,keyasint,omitempty"`
}

// An undoScope selects the content that one undo of a recall handles.
type undoScope struct {
	Spaces []string `cbor:"1,keyasint,omitempty"` // empty means all
	// Repeat counts the earlier undos. Each further one handles what the previous one has skipped.
	Repeat uint32 `cbor:"2,keyasint,omitempty"`
}

func (s *service) recallHandlers() []shard.Handler {
	return []shard.Handler{
		shard.Command(opStartRecall, startRecall),
		shard.Command(opUndoRecall, undoRecall),
		shard.Command(opAdvanceRecall, advanceRecall),
		shard.Query(opRecall, findRecall),
		shard.Query(opRecalls, listRecalls),
		shard.Query(opActiveRecalls, activeRecalls),
		shard.Query(opScanStopped, s.scanStopped),
		shard.Command(opRecallItems, s.recallItems),
		shard.Command(opRevertItems, s.revertItems),
		shard.Query(opRecallCounts, recallCounts),
	}
}

func putRecall(tx *shard.Tx, r *storedRecall) {
	id := r.Recall.ID[:]
	tx.Put(recallKey(0, rowRecall, id), r)
	if r.Recall.State.Active() {
		tx.Put(recallKey(0, rowActive, id), r.Recall.Filter.Space)
	} else {
		tx.Delete(recallKey(0, rowActive, id))
	}
}

func startRecall(tx *shard.Tx, c *domain.StartRecall) (none domain.Recall, err error) {
	f := c.Filter
	if f.To.IsZero() {
		f.To = tx.At().Add(time.Millisecond)
	}
	if err := f.Validate(); err != nil {
		return none, err
	}
	if err := f.Authorize(c.By); err != nil {
		return none, err
	}

	active, _ := activeRecalls(&tx.View, nil)
	if slices.ContainsFunc(active, func(r storedRecall) bool { return r.Recall.Filter.Space == f.Space }) {
		return none, domain.Errorf(domain.Conflict, "Another restore is in progress. Try again when it has finished.")
	}

	r := storedRecall{Recall: domain.Recall{ID: c.ID, Filter: f, State: domain.RecallRunning, By: c.By.ID, At: tx.At()}}
	r.Labels = true // a recall from before format 9 leaves labels alone
	putRecall(tx, &r)
	tx.Put(recallKey(0, rowSpace, []byte(f.Space), []byte{0}, c.ID[:]), true)
	return r.Recall, nil
}

func undoRecall(tx *shard.Tx, c *domain.UndoRecall) (none domain.Recall, err error) {
	stored, err := findRecall(&tx.View, &byID{c.ID})
	if err != nil {
		return none, err
	}

	r := &stored.Recall
	if err := r.Filter.Authorize(c.By); err != nil {
		return none, err
	}
	if !r.CanUndo() {
		return *r, nil
	}
	if !r.UndoneAt.IsZero() {
		stored.Undo.Repeat++
	}
	stored.Cursor = scanCursor{}
	stored.Undo.Spaces = nil
	if c.Spaces != nil {
		stored.Undo.Spaces = *c.Spaces
	}
	r.State = domain.RecallUndoing
	r.Progress = 0
	r.UndoneBy = c.By.ID
	r.UndoneAt = tx.At()
	putRecall(tx, &stored)
	return *r, nil
}

// recallProgress moves a recall's cursor. It is ignored unless the recall is still where the step began.
type recallProgress struct {
	domain.Meta `cbor:"1,keyasint"`
	Recall      domain.ID           `cbor:"2,keyasint"`
	State       domain.RecallState  `cbor:"3,keyasint"`
	From        scanCursor          `cbor:"4,keyasint"`
	To          scanCursor          `cbor:"5,keyasint"`
	Counts      domain.RecallCounts `cbor:"6,keyasint"`
	Repeat      uint32              `cbor:"7,keyasint,omitempty"` // see undoScope
}

func advanceRecall(tx *shard.Tx, c *recallProgress) (struct{}, error) {
	stored, err := findRecall(&tx.View, &byID{c.Recall})
	r := &stored.Recall
	if err != nil || r.State != c.State || stored.Cursor != c.From || stored.Undo.Repeat != c.Repeat {
		return struct{}{}, err
	}

	stored.Cursor = c.To
	r.Progress = c.To.percent()
	r.Counts = c.Counts
	switch {
	case c.To.Slot < domain.Slots:
	case r.State == domain.RecallRunning:
		r.State = domain.RecallDone
	default:
		r.State = domain.RecallUndone
	}

	putRecall(tx, &stored)
	return struct{}{}, nil
}

func findRecall(v *shard.View, q *byID) (r storedRecall, err error) {
	if !v.Get(recallKey(0, rowRecall, q.ID[:]), &r) {
		err = domain.Errorf(domain.NotFound, "Restore not found.")
	}
	return r, err
}

// recallsUnder loads the recalls whose IDs end the keys under a prefix, at most the newest maxRecallsListed.
func recallsUnder(v *shard.View, prefix shard.Key) (all []storedRecall) {
	ids := idsUnder(v, prefix)
	for _, id := range ids[max(len(ids)-maxRecallsListed, 0):] {
		if r, err := findRecall(v, &byID{id}); err == nil {
			all = append(all, r)
		}
	}
	return all
}

func listRecalls(v *shard.View, space *string) (all []domain.Recall, err error) {
	for _, r := range slices.Backward(recallsUnder(v, recallKey(0, rowSpace, []byte(*space), []byte{0}))) {
		all = append(all, r.Recall)
	}
	return all, nil
}

func activeRecalls(v *shard.View, _ *struct{}) ([]storedRecall, error) {
	return recallsUnder(v, recallKey(0, rowActive)), nil
}

// StartRecall implements domain.RecallService.
func (c Client) StartRecall(ctx context.Context, cmd domain.StartRecall) (domain.Recall, error) {
	r, _, err := system.Command[domain.Recall](ctx, c.sys, Name, 0, opStartRecall, &cmd)
	return r, err
}

// UndoRecall implements domain.RecallService.
func (c Client) UndoRecall(ctx context.Context, cmd domain.UndoRecall) (domain.Recall, error) {
	r, _, err := system.Command[domain.Recall](ctx, c.sys, Name, 0, opUndoRecall, &cmd)
	return r, err
}

// Recall implements domain.RecallService.
func (c Client) Recall(ctx context.Context, id domain.ID) (domain.Recall, error) {
	r, err := system.Query[storedRecall](ctx, c.sys, Name, 0, opRecall, &byID{id})
	return r.Recall, err
}

// Recalls implements domain.RecallService.
func (c Client) Recalls(ctx context.Context, space string) ([]domain.Recall, error) {
	return system.Query[[]domain.Recall](ctx, c.sys, Name, 0, opRecalls, &space)
}
