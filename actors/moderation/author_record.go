package moderation

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// maxSubjects limits the number of items in one author record.
const maxSubjects = 100

type byAuthor struct {
	Author   domain.ID   `cbor:"1,keyasint"`
	Subjects []domain.ID `cbor:"2,keyasint"`
	Space    string      `cbor:"3,keyasint,omitempty"`
}

// authorRecord returns an author's counts, and the last decision about each of the subjects.
func (s *service) authorRecord(v *shard.View, q *byAuthor) (domain.AuthorRecord, error) {
	r := domain.AuthorRecord{Decisions: []domain.Decision{}}
	if q.Space != domain.FirstSpace {
		v.Get(countsKey(q.Space, q.Author), &r.Counts)
	} else { // the first space's moderators moderate every space, so they see the sum
		v.Scan(countsKey(q.Space, q.Author), func(_ shard.Key, decode func(any)) bool {
			var c domain.Counts
			decode(&c)
			sum := &r.Counts
			sum.Approved += c.Approved
			sum.Held += c.Held
			sum.Rejected += c.Rejected
			sum.Reports += c.Reports
			return true
		})
	}

	for _, subject := range q.Subjects[:min(len(q.Subjects), maxSubjects)] {
		ds, err := s.decisions(v, &bySubject{q.Author, subject})
		if err != nil {
			return r, err
		}
		if len(ds) > 0 {
			r.Decisions = append(r.Decisions, ds[len(ds)-1])
		}
	}
	return r, nil
}

// Record implements domain.ModerationService.
func (c Client) Record(ctx context.Context, author domain.ID,
	subjects []domain.ID) (domain.AuthorRecord, error) {
	return c.RecordIn(ctx, domain.FirstSpace, author, subjects)
}

// RecordIn implements domain.ModerationService.
func (c Client) RecordIn(ctx context.Context, space string, author domain.ID,
	subjects []domain.ID) (domain.AuthorRecord, error) {
	q := &byAuthor{author, subjects, space}
	return system.Query[domain.AuthorRecord](ctx, c.sys, Name, author.Slot(), opRecord, q)
}
