package control

import (
	"context"
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// Tables of rule history.
const (
	tableRevision      = 'H' // space, 0, rule, 0, generation(8) → RuleRevision
	tableRevisionIndex = 'I' // space, 0, rule, 0 → []keptRevision, oldest first
)

type keptRevision struct {
	Generation uint64 `cbor:"1,keyasint"`
	Size       int    `cbor:"2,keyasint,omitempty"` // bytes of configuration
}

// scopedName identifies a rule or a named list.
type scopedName struct {
	Space string `cbor:"1,keyasint,omitempty"`
	Name  string `cbor:"2,keyasint"`
}

func (n scopedName) key(table byte) shard.Key {
	return at(table, []byte(n.Space), []byte{0}, []byte(n.Name), []byte{0})
}

func (n scopedName) revisionKey(generation uint64) shard.Key {
	return binary.BigEndian.AppendUint64(n.key(tableRevision), generation)
}

// revisionOf describes a rule as a set has it. The author and the time are known if the set's last change was to it.
func revisionOf(set *domain.RuleSet, r *domain.Rule) domain.RuleRevision {
	rev := domain.RuleRevision{
		Generation: r.Changed,
		Digest:     r.Active,
		Version:    r.Version,
		Config:     r.Config,
		OnFailure:  r.OnFailure,
		Scope:      r.Scope,
		Shadow:     r.Shadow,
		Canary:     r.Canary,

		BeforeSending: r.BeforeSending,
	}
	if r.Changed == set.Generation {
		rev.At = set.At
		rev.By = set.By
	}
	return rev
}

// configsOf returns the active configuration of a rule, followed by those of its shadow and its canary.
func configsOf(active []byte, candidates ...*domain.Candidate) [][]byte {
	all := [][]byte{active}
	for _, c := range candidates {
		if c != nil {
			all = append(all, c.Config)
		}
	}
	return all
}

// recordRevision adds a change to a rule's history. A rule that is older than its history first gets a revision for
// its state before the change. The rule's lists are retained, because its decisions outlast its history.
func recordRevision(tx *shard.Tx, rule scopedName, before, after *domain.RuleSet, why string) {
	r := findRule(after, rule.Name)
	retainListsOf(tx, configsOf(r.Config, r.Shadow, r.Canary))

	var kept []keptRevision
	add := func(rev domain.RuleRevision) {
		tx.Put(rule.revisionKey(rev.Generation), &rev)
		kept = append(kept, keptRevision{rev.Generation, totalSize(configsOf(rev.Config, rev.Shadow, rev.Canary))})
	}
	if old := findRule(before, rule.Name); !tx.Get(rule.key(tableRevisionIndex), &kept) && old != nil {
		add(revisionOf(before, old))
	}
	rev := revisionOf(after, r)
	rev.Why = why
	add(rev)
	size := 0
	for _, k := range kept {
		size += k.Size
	}

	for ; len(kept) > domain.MaxRuleRevisions || (len(kept) > 2 && size > domain.MaxRuleHistory); kept = kept[1:] {
		var old domain.RuleRevision // an earlier release may have recorded it without retaining its lists
		tx.Get(rule.revisionKey(kept[0].Generation), &old)
		retainListsOf(tx, configsOf(old.Config, old.Shadow, old.Canary))
		tx.Delete(rule.revisionKey(kept[0].Generation))
		size -= kept[0].Size
	}

	tx.Put(rule.key(tableRevisionIndex), kept)
}

func totalSize(configs [][]byte) (n int) {
	for _, c := range configs {
		n += len(c)
	}
	return n
}

func (s *service) revisions(v *shard.View, q *scopedName) (all []domain.RuleRevision, err error) {
	v.Scan(q.key(tableRevision), func(_ shard.Key, decode func(any)) bool {
		all = append(all, domain.RuleRevision{})
		decode(&all[len(all)-1])
		return true
	})
	if len(all) == 0 {
		set := rulesIn(v, q.Space)
		return CurrentRevision(&set, q.Name), nil
	}
	slices.Reverse(all)
	return all, nil
}

// CurrentRevision returns the history of a rule for which none is stored: its present state, if it exists.
func CurrentRevision(set *domain.RuleSet, name string) []domain.RuleRevision {
	if r := findRule(set, name); r != nil {
		return []domain.RuleRevision{revisionOf(set, r)}
	}
	return nil
}

// Revisions returns the history of a rule, newest first.
func (c Client) Revisions(ctx context.Context, space, rule string) ([]domain.RuleRevision, error) {
	return system.Query[[]domain.RuleRevision](ctx, c.sys, Name, 0, opRevisions, &scopedName{space, rule})
}
