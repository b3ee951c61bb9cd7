package moderation

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// erasureStepTimeout limits one command of an erasure.
const erasureStepTimeout = 10 * time.Second

// BeginErasure stores the job that erases an item, or its author if ids.Key is empty.
func (c Client) BeginErasure(ctx context.Context, m domain.Meta, ids domain.OutsideText) error {
	cmd := &beginErasureCommand{m, ids}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, ids.Author().ID.Slot(), opBeginErasure, cmd)
	return err
}

// ErasurePending reports whether a job is unfinished.
func (c Client) ErasurePending(ctx context.Context, e domain.Erasure) (bool, error) {
	return system.Query[bool](ctx, c.sys, Name, e.Author.Slot(), opErasurePending, &e)
}

// PendingErasures returns some unfinished jobs of each shard that this node leads.
func (c Client) PendingErasures() (es domain.Erasures) {
	for i, sh := range c.sys.Shards(Name) {
		if a := sh.Local(); a != nil && a.Leading() {
			if some, err := a.Stale(opPendingErasures, &slotRange{c.firstSlot(i), c.firstSlot(i + 1)}); err == nil {
				es = append(es, some.(domain.Erasures)...)
			}
		}
	}
	return es
}

// Leads reports whether this node leads an author's shard.
func (c Client) Leads(author domain.ID) bool {
	a := c.sys.Shard(Name, author.Slot().Shard(c.Shards())).Local()
	return a != nil && a.Leading()
}

// EraseDecisions erases a job's decisions and evidence, and fills in e.Subjects.
func (c Client) EraseDecisions(ctx context.Context, e *domain.Erasure) error {
	if err := c.repeatErasure(ctx, opErasureStep, e); err != nil || !e.Item.IsZero() {
		return err
	}
	for after := (domain.ID{}); ; after = e.Subjects[len(e.Subjects)-1] {
		step, cancel := context.WithTimeout(ctx, erasureStepTimeout)
		some, err := system.Query[[]domain.ID](step, c.sys, Name, e.Author.Slot(), opErasedSubjects,
			&bySubject{e.Author, after})
		cancel()
		e.Subjects = append(e.Subjects, some...)
		if len(some) < subjectsChunk {
			return err
		}
	}
}

// FinishErasure deletes a job, so that its author or item can be stored again.
func (c Client) FinishErasure(ctx context.Context, e *domain.Erasure) error {
	return c.repeatErasure(ctx, opFinishErasure, e)
}

// repeatErasure sends a command until it reports that nothing is left.
func (c Client) repeatErasure(ctx context.Context, op uint16, e *domain.Erasure) error {
	for {
		step, cancel := context.WithTimeout(ctx, erasureStepTimeout)
		cmd := &erasureCommand{Erasure: domain.Erasure{Space: e.Space, Author: e.Author, Item: e.Item}}
		more, _, err := system.Command[bool](step, c.sys, Name, e.Author.Slot(), op, cmd)
		cancel()
		if err != nil || !more {
			return domain.Wrap("moderation.erase", err)
		}
	}
}
