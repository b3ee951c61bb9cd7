package moderation

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A recall evaluates stopped content again, and the labels of that content follow the new decisions. Stateless checks
// and published content get no new decision, so the recall withdraws their grants directly, and its undo restores them.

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
	if err := domain.NeedsFormat(tx.Format(), domain.Format9); err != nil {
		return nil, err
	}
	if c.Undo == nil && tx.Has(recallKey(s.firstSlot(slotOfKey(c.From)), rowFence, c.Recall[:])) {
		return nil, nil
	}

	keys, next := keysFrom(&tx.View, c.From, c.End)
	for _, k := range keys {
		_, space := authorAndSpace(k)
		row := loadLabels(&tx.View, k, tx.Now())
		changed := false
		for i := range row.Grants {
			changed = c.apply(&row.Grants[i], space) || changed
		}
		if changed {
			saveLabels(tx, k, &row)
		}
	}
	return next, nil
}

// apply reports whether it has changed a grant, which is in a space.
func (c *recallLabelsCommand) apply(g *labelGrant, space string) bool {
	i := slices.Index(g.Recalls, c.Recall)
	switch {
	case c.Undo == nil && i < 0 && g.recalledBy(&c.Filter):
		g.Recalls = append(g.Recalls, c.Recall)
		return true
	case c.Undo != nil && i >= 0 && (len(c.Undo.Spaces) == 0 || slices.Contains(c.Undo.Spaces, space)):
		g.Recalls = slices.Delete(g.Recalls, i, i+1)
		return true
	}
	return false
}

// recalledBy reports whether a filter selects a grant whose decision a recall cannot replace.
func (g *labelGrant) recalledBy(f *domain.RecallFilter) bool {
	inRange := !g.CreatedAt.Before(f.From) && g.CreatedAt.Before(f.To)
	return !g.Stopped && inRange && g.Rule == domain.SpaceRuleName(f.Space, f.Rule) && anyOr(f.Digest, g.Digest) &&
		anyOr(f.Config, g.Config) && anyOr(f.Name, g.Match)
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
