package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// An erasure of external content is a job in the author's shard, which the node that leads the shard runs (see
// node/jobs/external_eraser.go). While the job exists, its content cannot be read or stored, so every step can be
// repeated.

const (
	tableErasure = 'X' // also has the rows of bucket_markers.go

	rowErasureJob    = 'j' // jobSlot, author id, item id or zeros → erasureJob
	rowErasedSubject = 's' // author's slot, author id, subject id → true, until the author's job is finished
)

const (
	// jobSlots is the distance between the slots that hold jobs. No shard is smaller, so a job is always in its
	// author's shard, and listing all jobs takes few seeks.
	jobSlots = domain.Slots / 64
	// erasureChunk is how many decisions one step erases.
	erasureChunk = 64
	// subjectsChunk is how many rows of rowErasedSubject one step reads or deletes.
	subjectsChunk = 4_096
)

type erasureJob struct {
	Erasure domain.Erasure `cbor:"1,keyasint"`
	// Event is emitted after the last decision is erased, and is nil from then on.
	Event *domain.ExternalErased `cbor:"2,keyasint,omitempty"`
	Next  shard.Key              `cbor:"3,keyasint,omitempty"` // the decision at which the next step starts
	Found bool                   `cbor:"4,keyasint,omitempty"` // there was a revision that was not deleted before
}

func jobKey(author, item domain.ID) shard.Key {
	return shard.KeyAt(tableErasure, author.Slot()/jobSlots*jobSlots, []byte{rowErasureJob}, author[:], item[:])
}

func erasedSubjectsKey(author domain.ID) shard.Key {
	return shard.KeyAt(tableErasure, author.Slot(), []byte{rowErasedSubject}, author[:])
}

// beingErased reports whether an item or its author has an unfinished erasure. item is a domain.OutsideText.ItemID.
func beingErased(v *shard.View, author, item domain.ID) bool {
	return !v.Has(markerKey(rowNoErasures, author)) && (v.Has(jobKey(author, domain.ID{})) || v.Has(jobKey(author, item)))
}

// eraser finds only quotes in the evidence, because an author's own evidence is found through the decisions.
func eraser() *shard.Eraser {
	return &shard.Eraser{
		Tables:     string([]byte{tableEvidence, tableStats}),
		QuotesOnly: string([]byte{tableEvidence}),
		Match:      matchRow,
		Erase:      eraseRow,
		Reply:      redactVerdicts,
	}
}

func (s *service) erasureHandlers() []shard.Handler {
	return []shard.Handler{shard.Command(opBeginErasure, beginErasure),
		shard.Command(opErasureStep, s.erasureStep), shard.Command(opFinishErasure, finishErasure),
		shard.Query(opErasurePending, erasurePending), shard.Query(opPendingErasures, pendingErasures),
		shard.Query(opErasedSubjects, erasedSubjects), shard.Query(opExternalItem, externalItem),
		shard.Query(opExternalHistory, externalHistory), shard.Command(opStorePublished, s.storePublished)}
}

type beginErasureCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	IDs         domain.OutsideText `cbor:"2,keyasint"`
}

func beginErasure(tx *shard.Tx, c *beginErasureCommand) (struct{}, error) {
	e := c.IDs.Erasure()
	if key := jobKey(e.Author, e.Item); !tx.Has(key) {
		event := &domain.ExternalErased{Author: e.Author, Text: c.IDs}
		if !e.Item.IsZero() {
			event.Subject = storedSubject(&tx.View, e.Author, e.Item)
		}
		tx.Put(key, &erasureJob{Erasure: e, Event: event})
		tx.Delete(markerKey(rowNoErasures, e.Author))
	}
	return struct{}{}, nil
}

type erasureCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Erasure     domain.Erasure `cbor:"2,keyasint"`
}

// erasureStep erases the job's next decisions, and reports whether there are more.
func (s *service) erasureStep(tx *shard.Tx, c *erasureCommand) (more bool, err error) {
	s.stats.beginBatch(&tx.View)
	var job erasureJob
	e := &c.Erasure
	key := jobKey(e.Author, e.Item)
	if !tx.Get(key, &job) || job.Event == nil {
		return false, nil
	}

	s.profiles.changed()
	eraseRuleState(tx, e, job.Event.Text.Writer, job.eraseDecisions(tx))
	if more = job.Next != nil; !more {
		s.stats.eraseSamples(domain.Erasures{*e})
		if e.Item.IsZero() {
			eraseAuthor(tx, e)
		} else {
			discardImages(tx, erasedImages(&tx.View, e))
		}
		if job.Found || e.Item.IsZero() {
			tx.Emit(job.Event)
		}
		job.Event = nil
	}

	tx.Put(key, &job)
	return more, nil
}

// eraseDecisions erases one chunk, advances Next, and returns the items that were in the evidence.
func (j *erasureJob) eraseDecisions(tx *shard.Tx) (items []domain.Item) {
	e := &j.Erasure
	prefix := shard.KeyOf(tableDecision, e.Author)
	from := j.Next
	n := 0
	j.Next = nil
	if !e.Item.IsZero() {
		prefix = append(prefix, j.Event.Subject[:]...)
	}
	tx.ScanFrom(prefix, from, func(k shard.Key, decode func(any)) bool {
		n++
		if n > erasureChunk {
			j.Next = k
			return false
		}
		var d domain.Decision
		var evidence storedEvidence
		decode(&d)
		if tx.Get(evidenceKey(d.ID), &evidence) && !evidence.Deleted {
			items = append(items, evidence.Item)
			j.Found = true
		}
		leaveRaids(tx, []domain.Decision{d}, d.Rev+1)
		tx.Delete(keptKey(d.Space, d.ID))
		if e.Item.IsZero() {
			eraseDecision(tx, k)
			tx.Delete(k)
			noteErasedSubject(tx, &d, evidence.unscopedID())
		} else {
			j.Event.Rev = d.Rev
			scrubDecision(tx, e, k, &d)
		}
		return true
	})
	return items
}

// noteErasedSubject records an erased author's item, so that its quotes are erased too. The erasure index can find them
// only if both the unscoped and the scoped ID are recorded. unscoped is zero if it is not known.
func noteErasedSubject(tx *shard.Tx, d *domain.Decision, unscoped domain.ID) {
	ids := []domain.ID{d.Subject}
	if scoped := domain.ScopedItemID(unscoped, d.Author); d.Subject == unscoped || d.Subject == scoped {
		ids = []domain.ID{unscoped, scoped}
	}
	for _, id := range ids {
		tx.Put(append(erasedSubjectsKey(d.Author), id[:]...), true)
	}
}

// scrubDecision removes the content from a decision about a deleted item. The decision itself stays, so that an author
// cannot get rid of a strike by deleting the item.
func scrubDecision(tx *shard.Tx, e *domain.Erasure, k shard.Key, d *domain.Decision) {
	d.Redact(domain.Erasures{*e})
	tx.Put(k, d)
	eraseEvidence(tx, d.ID)
	if evidence := new(storedEvidence); tx.Get(evidenceKey(d.ID), evidence) {
		evidence.Deleted = true
		tx.Put(evidenceKey(d.ID), evidence)
	}
	dropModelRequest(tx, d.ID)
	tx.Delete(reportsKey(d.Author, d.Subject))
	tx.Delete(unaskedKey(d.Author, d.Subject))
}

// eraseAuthor erases the rows that are keyed by an author. Every such table needs a line here.
func eraseAuthor(tx *shard.Tx, e *domain.Erasure) {
	tx.Delete(countsKey(e.Space, e.Author))
	tx.Delete(namesKey(e.Author))
	tx.Delete(removedKey(e.Author))
	eraseStrikes(tx, e.Author)
	eraseEffects(tx, e.Author)
	eraseOwnerImages(tx, e.Author)
	scrubSanctions(tx, e.Author, func(*domain.Sanction) bool { return true })
}

// finishErasure deletes a job in chunks, and reports whether there are more.
func finishErasure(tx *shard.Tx, c *erasureCommand) (more bool, err error) {
	var job erasureJob
	e := &c.Erasure
	key := jobKey(e.Author, e.Item)
	if !tx.Get(key, &job) || job.Event != nil { // another node has finished it, and this may be a new job
		return false, nil
	}
	if e.Item.IsZero() {
		subjects, _ := erasedSubjects(&tx.View, &bySubject{Author: e.Author})
		for _, subject := range subjects {
			tx.Delete(append(erasedSubjectsKey(e.Author), subject[:]...))
		}
		more = len(subjects) == subjectsChunk
	}
	if !more {
		tx.Delete(key)
	}
	return more, nil
}

// erasedSubjects returns the next of an author's erased items after q.Subject.
func erasedSubjects(v *shard.View, q *bySubject) (subjects []domain.ID, err error) {
	prefix := erasedSubjectsKey(q.Author)
	v.ScanFrom(prefix, slices.Concat(prefix, q.Subject[:], []byte{0}), func(k shard.Key, _ func(any)) bool {
		subjects = append(subjects, domain.ID(k[len(prefix):]))
		return len(subjects) < subjectsChunk
	})
	return subjects, nil
}

// erasurePending includes the image files. The job itself does not wait for them, so that an unavailable bucket delays
// no other erasure.
func erasurePending(v *shard.View, e *domain.Erasure) (bool, error) {
	return v.Has(jobKey(e.Author, e.Item)) || deletingImages(v, erasedImages(v, e)), nil
}

type slotRange struct {
	First domain.Slot `cbor:"1,keyasint"`
	End   domain.Slot `cbor:"2,keyasint"` // exclusive
}

// pendingErasures returns up to erasureChunk jobs.
func pendingErasures(v *shard.View, q *slotRange) (es domain.Erasures, err error) {
	rows := v.Scanner(nil)
	defer rows.Close()
	for slot := q.First; slot < q.End && len(es) < erasureChunk; slot += jobSlots {
		rows.Scan(shard.KeyAt(tableErasure, slot, []byte{rowErasureJob}), nil, func(k shard.Key, _ []byte) bool {
			var job erasureJob
			v.Get(slices.Clone(k), &job)
			es = append(es, job.Erasure)
			return len(es) < erasureChunk
		})
	}
	return es, nil
}
