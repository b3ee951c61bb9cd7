package moderation

import (
	"bytes"
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// spaceKeys finds the next keys that belong to a deleted space.
func (s *service) spaceKeys(v *shard.View, q *shard.SpaceScan) (shard.FoundKeys, error) {
	return v.FindKeys(q.From, func(k shard.Key, decode func(any)) bool { return inSpace(q.Space, k, decode) }), nil
}

// inSpace reports whether a row belongs to a space. Rows that hang on a decision or a recall are erased with it.
func inSpace(slug string, k shard.Key, decode func(any)) bool {
	rest := k[3:]
	switch k.Table() {
	case tableDecision:
		var d domain.Decision
		decode(&d)
		return d.Space == slug
	case tableCounts, tableLabels, tableMessageCounts:
		return string(rest[len(domain.ID{}):]) == slug
	case tableCounter, tableValue, tableUsed, tableStats:
		return bytes.HasPrefix(rest, []byte(domain.SpaceRuleName(slug, "")))
	case tableStrikeIndex, tableStrikeSanctions:
		return strikeSpace(k) == slug
	case tableKept, tableItemIndex:
		return bytes.HasPrefix(rest, []byte(slug+"\x00"))
	case tableQuality:
		return rest[0] == rowTrial && bytes.HasPrefix(rest[1:], []byte(slug+"\x00"))
	case tableSpace, tableSpaceRules, tableScripts:
		return string(rest) == slug
	case tableSanction:
		return sanctionInSpace(slug, k, decode)
	case tableImages:
		return imageRowInSpace(slug, k, decode)
	case tableSurge:
		return rest[0] == rowBaseline && string(rest[1:]) == slug
	case tableRecall:
		return (rest[0] == rowSpace || rest[0] == rowBulkSpace) && bytes.HasPrefix(rest[1:], []byte(slug+"\x00"))
	}
	return false
}

// eraseKeys deletes what spaceKeys has found.
func (s *service) eraseKeys(tx *shard.Tx, c *shard.EraseKeys) (struct{}, error) {
	s.stats.beginBatch(&tx.View)
	s.profiles.changed()
	for _, k := range c.Keys {
		switch k.Table() {
		case tableDecision:
			eraseDecision(tx, k)
		case tableImages:
			eraseImageRow(tx, k)
			continue
		case tableSanction:
			eraseSanction(tx, k)
		case tableStats:
			rule, rest, _ := bytes.Cut(k[3:], []byte{0})
			id := statsID{rule: string(rule)}
			id.role = string(rest[copy(id.digest[:], rest):])
			s.stats.deleteRow(tx, c.Shard, id)
		case tableRecall:
			id := slices.Clone(k[len(k)-len(domain.ID{}):])
			for _, row := range []byte{rowRecall, rowActive, rowBulk, rowBulkActive} {
				tx.Delete(recallKey(0, row, id))
			}
		case tableSpaceRules:
			s.closeSpaceRules(func(*spaceRuleSet) bool { return true })
		}
		tx.Delete(k)
	}
	return struct{}{}, nil
}

// eraseDecision deletes the rows that refer to the decision under a key.
func eraseDecision(tx *shard.Tx, k shard.Key) {
	var d domain.Decision
	if !tx.Get(k, &d) {
		return
	}
	if e := new(storedEvidence); d.Kind == domain.KindText && tx.Get(evidenceKey(d.ID), e) {
		unindexItem(tx, e)
	}
	evidenceChanged(tx, d.ID)
	deleteFingerprints(tx, d.Author, d.Subject)
	deleteSample(tx, d.Space, sampleID(d.Author, d.Subject, d.Rev))
	for _, row := range []shard.Key{evidenceKey(d.ID), humanDecisionKey(d.ID), modelRequestKey(d.ID),
		reportsKey(d.Author, d.Subject), unaskedKey(d.Author, d.Subject), reevaluatedKey(d.Author, d.Subject, d.Rev)} {
		if tx.Has(row) {
			tx.Delete(row)
		}
	}
}

// EraseSpace deletes a deleted space's decisions, evidence, rules and rule state. It returns the number of rows found.
func (c Client) EraseSpace(ctx context.Context, slug string) (int, error) {
	return system.EraseSpace(ctx, c.sys, Name, slug, system.EraseOps{Find: opSpaceKeys, Erase: opEraseKeys})
}
