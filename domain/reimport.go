package domain

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// An export can be imported more than once, as in a trial move that a final move follows. Each import is a three-way
// merge of the file, this server, and a baseline that records what the previous import brought.

// RestoreOutcome says what an import did with a record.
type RestoreOutcome uint8

const (
	RestoreUnchanged RestoreOutcome = iota
	RestoreCreated
	RestoreUpdated
	RestoreKept // the file has another value, but the one on this server stays
)

// MergeImported decides about one value. The file's value applies if only the file has changed since the baseline.
func MergeImported[T comparable](baseline, here, file T) RestoreOutcome {
	switch {
	case file == baseline || file == here:
		return RestoreUnchanged
	case here == baseline:
		return RestoreUpdated
	}
	return RestoreKept
}

// ImportBaseline is the value that the last import brought for a setting, such as a role or a thread's lock. The
// setting is identified by Owner and Name.
type ImportBaseline struct {
	Owner      ID        `cbor:"1,keyasint"`
	Name       string    `cbor:"2,keyasint"`
	Value      string    `cbor:"3,keyasint,omitempty"`
	ExportedAt time.Time `cbor:"4,keyasint,omitzero"`
}

// ImportBaselineService stores baselines. Those of an account are erased with it.
type ImportBaselineService interface {
	// ImportBaseline returns a baseline without a value and a time if none is stored.
	ImportBaseline(ctx context.Context, owner ID, name string) (ImportBaseline, error)
	SaveImportBaseline(ctx context.Context, m Meta, b ImportBaseline) error
}

// ContentState is what identifies the text of a post or comment, and who can see it.
type ContentState struct {
	Rev      uint32 `cbor:"1,keyasint"`
	ShownRev uint32 `cbor:"2,keyasint,omitempty"`
	Status   Status `cbor:"3,keyasint"`
}

// ContentBaseline is what the last import brought for a post or comment. It is never modified.
type ContentBaseline struct {
	State      ContentState `cbor:"1,keyasint"`
	Digest     uint64       `cbor:"2,keyasint,omitempty"` // see [Restored]
	ExportedAt time.Time    `cbor:"3,keyasint"`
	Moved      uint64       `cbor:"4,keyasint"` // of the content, after the import
}

func (c *Content) state() ContentState { return ContentState{c.Rev, c.ShownRev, c.Status} }

// LastChangedByImport reports whether the latest change of the content came from an export.
func (c *Content) LastChangedByImport() bool { return c.Baseline != nil && c.Baseline.Moved == c.Moved }

// FromImport reports whether the content came from an export, or came from any import and has not changed since. Only
// an import stores a first version that is already decided.
func (c *Content) FromImport() bool {
	return c.Baseline != nil || (c.Moved == 1 && c.Status != Pending)
}

// Reimport decides what an export does to content that exists already.
func (c *Content) Reimport(s *Standing) RestoreOutcome {
	r := s.Restored
	base := cmp.Or(c.Baseline, &ContentBaseline{})
	switch {
	case r == nil || r.ExportedAt.IsZero() || r.ExportedAt.Before(base.ExportedAt) || c.Deleted:
		return RestoreUnchanged
	case s.Deleted && c.Roles != 0 && (c.Amendment == nil || c.Baseline == nil): // the author wrote this text here
		return RestoreKept
	case s.Deleted: // no moderator's decision keeps an author from deleting
		return RestoreUpdated
	}

	file := r.state(s.Status)
	if changedHere := !c.FromImport() || c.Moved > max(base.Moved, 1); changedHere {
		bothEdited := base.State.Rev != 0 && min(c.Rev, file.Rev) > base.State.Rev
		if file != base.State && (file != c.state() || bothEdited) {
			return RestoreKept
		}
		return RestoreUnchanged
	}

	newHistory := r.Digest != 0 && r.Digest != base.Digest && (base.Digest != 0 || r.hasDetails())
	if file.Rev >= c.Rev && (file != c.state() || newHistory) {
		return RestoreUpdated
	}
	return RestoreUnchanged
}

// ReimportPost is [Content.Reimport] for a post. authorDeleted says that the export has it as [Post.Disowned].
func (p *Post) ReimportPost(s *Standing, authorDeleted bool) RestoreOutcome {
	switch {
	case p.Disowned() && !authorDeleted: // the file still has the deleted words, or repeats the deletion
		return RestoreUnchanged
	case authorDeleted && !p.Disowned():
		return p.Reimport(&Standing{Deleted: true, Restored: s.Restored})
	}
	return p.Reimport(s)
}

// Update applies an export for which [Content.Reimport] has returned [RestoreUpdated]. The caller replaces the texts,
// or deletes the item.
func (c *Content) Update(s *Standing) {
	if s.Deleted {
		c.Baseline = &ContentBaseline{ExportedAt: s.Restored.ExportedAt, Moved: c.Moved + 1} // the deletion's version
		return
	}
	c.Moved++
	if c.Rev != s.Restored.Rev {
		c.Written = c.Moved
		c.Amendment = nil
	}
	c.Keep(s)
}

// hasDetails reports whether the history has moderators' edits, mentions or the grounds of a decision.
func (r *Restored) hasDetails() bool {
	hasGrounds := func(d Decision) bool {
		return d.Editor != nil || !d.Policy.IsZero() || !d.Sanction.IsZero() || d.Basis != DecisionBasis{}
	}
	return r.Amendment != nil || r.ShownAmended || r.Mentions != nil || slices.ContainsFunc(r.Decisions, hasGrounds)
}
