package moderation

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A bulk action is a job like a recall, and shares its table. A node drives it (node/investigations): it scans
// for matches, and has each shard change them in small batches (bulk_items.go). Every step is idempotent, so any node
// can continue from the stored cursor.

// More kinds of rows in tableRecall. A bulk action also has rows of the kinds rowItem, rowFence and rowSkipped.
const (
	rowBulk       = 'b' // slot 0, action id → BulkJob
	rowBulkSpace  = 'S' // slot 0, space, 0, action id → true
	rowBulkActive = 'A' // slot 0, action id → its space
	rowBulkCounts = 'C' // first slot of the bucket, action id → BulkCounts of the bucket
)

const (
	maxBulksListed = 100
	maxActiveBulks = 5 // in one space
)

// A BulkJob is a bulk action with what it needs to continue.
type BulkJob struct {
	Action domain.BulkAction `cbor:"1,keyasint"`
	Rule   domain.Rule       `cbor:"2,keyasint"` // dropped when the scan is over
	Cursor BulkCursor        `cbor:"3,keyasint"`
	// UndoSpaces limits the current undo to some spaces, unless it is empty.
	UndoSpaces []string `cbor:"4,keyasint,omitempty"`
}

// A BulkCursor is where a phase of a bulk action continues. Bucket is [ScanBuckets] at the end.
type BulkCursor struct {
	Bucket int       `cbor:"1,keyasint,omitempty"`
	Heads  ScanHeads `cbor:"2,keyasint"` // zero at the start of a bucket, and in the undo
	// Repeat counts the earlier undos. Each further one handles what the previous one has skipped.
	Repeat uint32 `cbor:"3,keyasint,omitempty"`
}

func (s *service) investigationHandlers() []shard.Handler {
	return []shard.Handler{
		shard.Query(opScanBase, scanBase),
		shard.Query(opScanCandidates, s.scanCandidatesOf),
		shard.Query(opNewest, newestInBucket),
		shard.Query(opMatches, loadMatches),
		shard.Command(opStartBulk, startBulk),
		shard.Command(opUndoBulk, undoBulk),
		shard.Command(opAdvanceBulk, advanceBulk),
		shard.Query(opBulk, findBulk),
		shard.Query(opBulks, listBulks),
		shard.Query(opActiveBulks, activeBulks),
		shard.Command(opApplyBulk, applyBulk),
		shard.Command(opRevertBulk, s.revertBulk),
		shard.Query(opBulkCounts, s.bulkCounts),
	}
}

func putBulk(tx *shard.Tx, j *BulkJob) {
	if j.Action.State != domain.RecallRunning {
		j.Rule = domain.Rule{}
		j.Action.Search.SparedItems = nil
		j.Action.Search.SparedAuthors = nil
	}
	id := j.Action.ID[:]
	tx.Put(recallKey(0, rowBulk, id), j)
	if j.Action.State.Active() {
		tx.Put(recallKey(0, rowBulkActive, id), j.Action.Search.Space)
	} else {
		tx.Delete(recallKey(0, rowBulkActive, id))
	}
}

func startBulk(tx *shard.Tx, c *domain.StartBulkAction) (none domain.BulkAction, err error) {
	j := BulkJob{Action: c.Action, Rule: c.Rule}
	a := &j.Action
	active := 0
	if err := a.Authorize(c.By); err != nil {
		return none, err
	}

	tx.Scan(recallKey(0, rowBulkActive), func(_ shard.Key, decode func(any)) bool {
		var space string
		decode(&space)
		if space == a.Search.Space {
			active++
		}
		return true
	})
	if active >= maxActiveBulks {
		return none, domain.Errorf(domain.Conflict, "Too many bulk actions are running. Try again when one has finished.")
	}

	a.State = domain.RecallRunning
	a.By = c.By.ID
	a.At = tx.Now()
	putBulk(tx, &j)
	tx.Put(recallKey(0, rowBulkSpace, []byte(a.Search.Space), []byte{0}, a.ID[:]), true)
	return *a, nil
}

func undoBulk(tx *shard.Tx, c *domain.UndoBulkAction) (none domain.BulkAction, err error) {
	j, err := findBulk(&tx.View, &byID{c.ID})
	if err != nil {
		return none, err
	}

	a := &j.Action
	if err := a.Authorize(c.By); err != nil {
		return none, err
	}
	if !a.CanUndo() {
		return *a, nil
	}
	if !a.UndoneAt.IsZero() {
		j.Cursor.Repeat++
	}
	j.Cursor = BulkCursor{Repeat: j.Cursor.Repeat}
	j.UndoSpaces = nil
	if c.Spaces != nil {
		j.UndoSpaces = *c.Spaces
	}
	a.State = domain.RecallUndoing
	a.Progress = 0
	a.UndoneBy = c.By.ID
	a.UndoneAt = tx.At()
	putBulk(tx, &j)
	return *a, nil
}

// bulkProgress moves an action's cursor. It is ignored unless the action is still where the step began.
type bulkProgress struct {
	domain.Meta `cbor:"1,keyasint"`
	Action      domain.ID          `cbor:"2,keyasint"`
	State       domain.RecallState `cbor:"3,keyasint"`
	From        BulkCursor         `cbor:"4,keyasint"`
	To          BulkCursor         `cbor:"5,keyasint"`
	Counts      domain.BulkCounts  `cbor:"6,keyasint"`
	ListFailure string             `cbor:"260,keyasint,omitempty"`
}

func advanceBulk(tx *shard.Tx, c *bulkProgress) (struct{}, error) {
	j, err := findBulk(&tx.View, &byID{c.Action})
	a := &j.Action
	if err != nil || a.State != c.State || j.Cursor != c.From {
		return struct{}{}, err
	}

	j.Cursor = c.To
	a.Progress = c.To.Bucket * 100 / ScanBuckets
	a.Counts = c.Counts
	a.ListFailure = c.ListFailure
	switch {
	case c.To.Bucket < ScanBuckets:
	case a.State == domain.RecallRunning:
		a.State = domain.RecallDone
	default:
		a.State = domain.RecallUndone
	}

	putBulk(tx, &j)
	return struct{}{}, nil
}

func findBulk(v *shard.View, q *byID) (j BulkJob, err error) {
	if !v.Get(recallKey(0, rowBulk, q.ID[:]), &j) {
		err = domain.Errorf(domain.NotFound, "Bulk action not found.")
	}
	return j, err
}

func idsUnder(v *shard.View, prefix shard.Key) (ids []domain.ID) {
	v.Scan(prefix, func(k shard.Key, _ func(any)) bool {
		ids = append(ids, domain.ID(k[len(prefix):]))
		return true
	})
	return ids
}

// listBulks leaves out the conditions and the selection, which can be large.
func listBulks(v *shard.View, space *string) (all []domain.BulkAction, err error) {
	ids := idsUnder(v, recallKey(0, rowBulkSpace, []byte(*space), []byte{0}))
	for _, id := range slices.Backward(ids[max(len(ids)-maxBulksListed, 0):]) {
		if j, err := findBulk(v, &byID{id}); err == nil {
			q := &j.Action.Search
			q.When = nil
			q.Words = ""
			q.Only = nil
			q.Except = nil
			all = append(all, j.Action)
		}
	}
	return all, nil
}

func activeBulks(v *shard.View, _ *struct{}) ([]domain.ID, error) {
	return idsUnder(v, recallKey(0, rowBulkActive)), nil
}

// StartBulkAction stores a bulk action, which [Client.ActiveBulkActions] then lists.
func (c Client) StartBulkAction(ctx context.Context, cmd domain.StartBulkAction) (domain.BulkAction, error) {
	a, _, err := system.Command[domain.BulkAction](ctx, c.sys, Name, 0, opStartBulk, &cmd)
	return a, err
}

// UndoBulkAction switches a bulk action to its undo.
func (c Client) UndoBulkAction(ctx context.Context, cmd domain.UndoBulkAction) (domain.BulkAction, error) {
	a, _, err := system.Command[domain.BulkAction](ctx, c.sys, Name, 0, opUndoBulk, &cmd)
	return a, err
}

// BulkJob returns a bulk action with its cursor, or NotFound.
func (c Client) BulkJob(ctx context.Context, id domain.ID) (BulkJob, error) {
	return system.Query[BulkJob](ctx, c.sys, Name, 0, opBulk, &byID{id})
}

// BulkActions lists the latest bulk actions of a space, newest first.
func (c Client) BulkActions(ctx context.Context, space string) ([]domain.BulkAction, error) {
	return system.Query[[]domain.BulkAction](ctx, c.sys, Name, 0, opBulks, &space)
}

// ActiveBulkActions lists the bulk actions that are running or being undone.
func (c Client) ActiveBulkActions(ctx context.Context) ([]domain.ID, error) {
	return queryConcurrently[[]domain.ID](ctx, c, 0, opActiveBulks, &struct{}{})
}

// HeadsAt returns the position of a running action's scan at a cursor.
func (j *BulkJob) HeadsAt(c BulkCursor) ScanHeads {
	if c.Heads != (ScanHeads{}) {
		return c.Heads
	}
	return NewScanHeads(c.Bucket, domain.NewID(0, j.Action.At.Add(time.Millisecond), 0))
}

// AdvanceBulkAction moves the cursor of a job that was read before the step, and updates its counts and its
// ListFailure.
func (c Client) AdvanceBulkAction(ctx context.Context, j *BulkJob, to BulkCursor) error {
	step := &bulkProgress{
		Action:      j.Action.ID,
		State:       j.Action.State,
		From:        j.Cursor,
		To:          to,
		ListFailure: j.Action.ListFailure,
	}
	for i := range c.sys.Shards(Name) {
		q := &bulkBuckets{Action: j.Action.ID, First: c.firstSlot(i)}
		n, err := system.Query[domain.BulkCounts](ctx, c.sys, Name, q.First, opBulkCounts, q)
		if err != nil {
			return err
		}
		addBulkCounts(&step.Counts, n)
	}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opAdvanceBulk, step)
	return err
}
