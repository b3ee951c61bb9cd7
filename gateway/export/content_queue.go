package export

import (
	"context"

	"ticketing/api"
	"ticketing/domain"
)

// Decisions are stored by author, and an export is in the order of threads. Records therefore wait in a queue, so that
// the decisions of thousands of items are read in one pass.
const (
	maxQueuedRecords = 16_384
	maxQueuedText    = 8 << 20 // bytes
)

// A contentQueue has the records of threads that are not written yet, in order.
type contentQueue struct {
	records []*api.Record
	text    int                // their size in bytes, roughly
	users   map[domain.ID]bool // to which they refer
}

// enqueue adds a record of a thread. The caller ends with flushQueue, before it writes a record directly.
func (e *exporter) enqueue(r *api.Record) error {
	q := &e.queue
	q.records = append(q.records, r)
	q.text += len(r.Title) + len(r.Text)
	if r.Published != nil {
		q.text += len(r.Published.Text)
	}
	if r.ModeratorEdit != nil {
		q.text += len(r.ModeratorEdit.Text)
	}

	if q.users == nil {
		q.users = map[domain.ID]bool{}
	}
	for _, user := range r.UserRefs() {
		q.users[*user] = true
	}

	if len(q.records) < maxQueuedRecords && q.text < maxQueuedText {
		return nil
	}
	return e.flushQueue()
}

func (e *exporter) flushQueue() error {
	records := e.queue.records
	e.queue = contentQueue{}
	if err := e.addDecisions(records); err != nil {
		return err
	}

	for i, r := range records {
		if err := e.write(r); err != nil {
			return err
		}
		records[i] = nil
	}
	return nil
}

// addDecisions adds the decisions to the posts and comments among records.
func (e *exporter) addDecisions(records []*api.Record) error {
	var decided []*api.Record
	var items []domain.AuthoredItem
	for _, r := range records {
		if (r.Type == api.RecordPost || r.Type == api.RecordComment) && r.Status != statusDeleted {
			decided = append(decided, r)
			items = append(items, domain.AuthoredItem{Author: r.Author, ID: r.ID})
		}
	}

	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()
	return e.g.Services.Moderation.EachDecisions(ctx, items, func(index int, all []domain.Decision) {
		r := decided[index]
		for i, d := range all {
			if d.Rev <= r.Revision { // unless it was edited just now
				d.Basis.Strike = d.Basis.Strike && !d.Overturned(all[i+1:]) // which takes tickets to see
				r.Decisions = append(r.Decisions, decisionRecord(&d))
			}
		}
	})
}
