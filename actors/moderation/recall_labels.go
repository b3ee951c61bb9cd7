package moderation

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A recall withdraws the grants that its rule should not have made, and its undo restores them. recall_label_review.go
// decides which those are, and recall_dependents.go finds the content that they have stopped.

type recallLabelsCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Recall      domain.ID           `cbor:"2,keyasint"`
	Filter      domain.RecallFilter `cbor:"3,keyasint"`
	From        shard.Key           `cbor:"4,keyasint"`
	End         domain.Slot         `cbor:"5,keyasint"` // exclusive, and at most the end of From's shard
	Undo        *undoScope          `cbor:"6,keyasint,omitempty"`
}

// recallLabels withdraws or restores the grants in some rows. It returns the key at which to continue, or nil.
func (s *service) recallLabels(tx *shard.Tx, c *recallLabelsCommand) (next shard.Key, err error) {
	if c.Undo == nil && tx.Has(recallKey(s.firstSlot(slotOfKey(c.From)), rowFence, c.Recall[:])) {
		return nil, nil
	}

	review := s.newLabelReview(tx, &c.Filter)
	keys, next := keysFrom(&tx.View, c.From, c.End)
	for _, k := range keys {
		if review.micros >= maxCommandMicros {
			return k, nil
		}

		labels := review.author(authorAndSpace(k))
		changed := false
		for i := range labels.row.Grants {
			changed = c.apply(labels, &labels.row.Grants[i]) || changed
		}
		if review.err != nil {
			return nil, domain.Wrap("moderation.recallLabels", review.err)
		}
		if changed {
			saveLabels(tx, k, &labels.row)
		}
	}
	return next, nil
}

// apply reports whether it has changed one of an author's grants.
func (c *recallLabelsCommand) apply(labels *authorReview, g *labelGrant) bool {
	i := slices.Index(g.Recalls, c.Recall)
	switch {
	case c.Undo == nil && i < 0 && labels.row.hasGrantFrom(&c.Filter) && labels.withdraws(g):
		g.Recalls = append(g.Recalls, c.Recall)
		return true
	case c.Undo != nil && i >= 0 && (len(c.Undo.Spaces) == 0 || slices.Contains(c.Undo.Spaces, labels.space)):
		g.Recalls = slices.Delete(g.Recalls, i, i+1)
		return true
	}
	return false
}

// selectedBy reports whether a grant is from the rule and the time range of a filter.
func (g *labelGrant) selectedBy(f *domain.RecallFilter) bool {
	inRange := !g.CreatedAt.Before(f.From) && (f.To.IsZero() || g.CreatedAt.Before(f.To))
	return inRange && g.Rule == domain.SpaceRuleName(f.Space, f.Rule) && anyOr(f.Digest, g.Digest) &&
		anyOr(f.Config, g.Config) && anyOr(f.Name, g.Match)
}

func (row *storedLabels) hasGrantFrom(f *domain.RecallFilter) bool {
	return slices.ContainsFunc(row.Grants, func(g labelGrant) bool { return g.selectedBy(f) })
}

// recallLabelsIn handles the labels in the slots that a step of a recall has finished, which are in one shard.
func (c Client) recallLabelsIn(ctx context.Context, stored *storedRecall, first, end domain.Slot) (err error) {
	if !stored.Labels || first >= end {
		return nil
	}

	r := &stored.Recall
	for from := shard.KeyAt(tableLabels, first); len(from) > 0 && err == nil; {
		cmd := &recallLabelsCommand{Recall: r.ID, Filter: r.Filter, From: from, End: end}
		if r.State == domain.RecallUndoing {
			cmd.Undo = &stored.Undo
		}
		from, _, err = system.Command[shard.Key](ctx, c.sys, Name, first, opRecallLabels, cmd)
	}
	return err
}
