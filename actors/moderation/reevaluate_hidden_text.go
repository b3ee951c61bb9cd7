package moderation

import (
	"bytes"
	"context"
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Markdown that was stored under cluster format 5 may have been approved without parts of its text; see
// [markdown.HasHiddenText]. The node finds those revisions and has each of them re-evaluated once.
//
// The original decision and its evidence never change, so they still replay. If the rules object to the full text, a
// new decision is appended. It is announced like any [domain.Decision.Late] decision.

const (
	tableReevaluated        = 'h' // author id, subject id, revision(4) → reevaluation
	tableReevaluationCursor = 'H' // slot 0 → []byte
)

// reevaluation records that a revision needs no further re-evaluation.
type reevaluation struct {
	Decision domain.ID `cbor:"1,keyasint,omitzero"` // the appended decision, if any
}

func reevaluatedKey(author, subject domain.ID, rev uint32) shard.Key {
	return binary.BigEndian.AppendUint32(shard.KeyOf(tableReevaluated, author, subject[:]), rev)
}

// evidenceLacksHiddenText reports whether the revision of d is known to have hidden text that no evidence includes.
func evidenceLacksHiddenText(tx *shard.Tx, d *domain.Decision) bool {
	var r reevaluation
	return tx.Get(reevaluatedKey(d.Author, d.Subject, d.Rev), &r) && r.Decision.IsZero()
}

// A MarkdownRevision is one revision of a post or comment, with its source.
type MarkdownRevision struct {
	Author  domain.ID `cbor:"1,keyasint"`
	Subject domain.ID `cbor:"2,keyasint"`
	Rev     uint32    `cbor:"3,keyasint"`
	Source  string    `cbor:"4,keyasint"`
}

type reevaluate struct {
	domain.Meta      `cbor:"1,keyasint"`
	MarkdownRevision `cbor:"2,keyasint"`
}

// reevaluate runs the rules on the full text of an approved revision, unless they have seen it. A held or rejected
// revision is only marked, so that no rule publishes it from its incomplete evidence. stopped reports whether the
// standing decision is a hold or rejection that this command made, now or in an earlier call.
func (s *service) reevaluate(tx *shard.Tx, c *reevaluate) (stopped bool, err error) {
	all := standingDecisions(tx, c.Author, c.Subject)
	i := slices.IndexFunc(all, func(d domain.Decision) bool { return d.Rev == c.Rev })
	if i < 0 { // it is pending, and will be evaluated in full
		return false, nil
	}

	var r reevaluation
	marker := reevaluatedKey(c.Author, c.Subject, c.Rev)
	if tx.Get(marker, &r) {
		return r.Decision == all[i].ID, nil
	}

	var first domain.Decision
	var e storedEvidence
	if !tx.Get(decisionKey(c.Author, c.Subject, c.Rev, 0), &first) || !tx.Get(evidenceKey(first.ID), &e) || e.Gone {
		return false, nil
	}

	fields := e.Item.PublicFields()
	fields.Text = markdown.ForRules(domain.Markdown, c.Source)
	text := fields.RuleText()
	if e.Item.Text == text {
		return false, nil
	}

	superseded := i < len(all)-1
	if all[i].Status == domain.Approved {
		restoreAuthorName(&tx.View, &e)
		e.Item.Text = text
		e.Item.ForgetBody()
		if r, err = s.evaluateInFull(tx, &e.Item, &all[i], superseded); err != nil {
			return false, domain.Wrap("moderation.reevaluate", err)
		}
	} else if !superseded {
		// A moderator sees the full text before approving it. The end of a quarantine would use the stored evidence.
		tx.Delete(unaskedKey(c.Author, c.Subject))
	}

	tx.Put(marker, &r)
	return !r.Decision.IsZero(), nil
}

// evaluateInFull runs the rules on an approved revision, whose full text is in item. If they object, it appends and
// announces a decision. superseded means that a newer revision exists. The run is charged to the space's fuel quota,
// and returns Unavailable if that is used up.
func (s *service) evaluateInFull(tx *shard.Tx, item *domain.Item, approval *domain.Decision,
	superseded bool) (r reevaluation, err error) {
	judged, generation, err := s.rerunRules(tx, item)
	if err != nil {
		return r, err
	}
	if outOfFuel(judged.Outcomes) {
		return r, domain.Errorf(domain.Unavailable, domain.FailedShare)
	}

	d := conclude(item, judged.Outcomes)
	d.Generation = generation
	switch {
	case d.Status == domain.Approved:
		return r, nil
	case superseded: // it is shown in place of a newer revision, and a ticket can only be about that one
		d.Status = domain.Rejected
	case approval.ByPerson(): // rules do not overrule a moderator, but this one has not seen everything
		hold(d, domain.ReasonHiddenText, d.Post)
	}

	s.recordReevaluation(tx, d, &storedEvidence{Item: *item}, judged.Reads)
	if approval.Editor == nil {
		recount(tx, d, domain.Approved)
	}
	tx.Emit(&domain.Moderated{Decision: *d})
	return reevaluation{Decision: d.ID}, nil
}

type advanceReevaluation struct {
	domain.Meta `cbor:"1,keyasint"`
	Cursor      []byte `cbor:"2,keyasint"`
}

func reevaluationCursor(v *shard.View, _ *struct{}) (cursor []byte, err error) {
	v.Get(shard.KeyAt(tableReevaluationCursor, 0), &cursor)
	return cursor, nil
}

// advanceReevaluationCursor stores the progress of the cluster-wide scan for hidden text, unless a later cursor is
// stored.
func advanceReevaluationCursor(tx *shard.Tx, c *advanceReevaluation) (struct{}, error) {
	stored, err := reevaluationCursor(&tx.View, nil)
	if bytes.Compare(c.Cursor, stored) > 0 {
		tx.Put(shard.KeyAt(tableReevaluationCursor, 0), c.Cursor)
	}
	return struct{}{}, err
}

// Reevaluate runs the rules on the full text of a revision, if it was approved without a part of it. It is idempotent.
// stopped says that the re-evaluation has held or rejected the revision, and that no moderator has decided since.
func (c Client) Reevaluate(ctx context.Context, r MarkdownRevision) (stopped bool, err error) {
	cmd := &reevaluate{MarkdownRevision: r}
	stopped, _, err = system.Command[bool](ctx, c.sys, Name, r.Author.Slot(), opReevaluate, cmd)
	return stopped, err
}

// ReevaluationCursor returns how far the cluster's re-evaluation has come. It is empty at the start.
func (c Client) ReevaluationCursor(ctx context.Context) ([]byte, error) {
	return system.Query[[]byte](ctx, c.sys, Name, 0, opReevaluationCursor, &struct{}{})
}

// AdvanceReevaluation stores a cursor that sorts after the stored one.
func (c Client) AdvanceReevaluation(ctx context.Context, cursor []byte) error {
	cmd := &advanceReevaluation{Cursor: cursor}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opAdvanceReevaluation, cmd)
	return err
}
