package moderation

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

const matchTextBytes = 1_000

// An itemHistory is the decisions about an item, by revision and oldest first.
type itemHistory []domain.Decision

func (h itemHistory) of(rev uint32) itemHistory {
	return slices.DeleteFunc(slices.Clone(h), func(d domain.Decision) bool { return d.Rev != rev })
}

// current reports whether a revision is the newest one, or the one that was published last. Readers see the latter
// while an edit is held or rejected.
func (h itemHistory) current(rev uint32) bool {
	for i := len(h) - 1; i >= 0 && h[i].Rev >= rev; i-- {
		if h[i].Status == domain.Approved || (h[i].Rev == rev && i == len(h)-1) {
			return h[i].Rev == rev
		}
	}
	return false
}

// matchOf describes the revision of a first decision. ok is false if it was replaced, or is erased or being erased.
func matchOf(v *shard.View, id domain.ID, e *storedEvidence, h itemHistory) (m domain.InvestigationMatch, ok bool) {
	item := &e.Item
	own := h.of(e.Item.Rev)
	if len(own) == 0 || own[0].ID != id || !h.current(item.Rev) || staysUnpublished(v, &own[len(own)-1]) ||
		(e.Outside != nil && beingErased(v, item.Author.ID, e.Outside.ItemIDOf(item.Author.ID))) {
		return m, false
	}

	last := &own[len(own)-1]
	m = domain.InvestigationMatch{
		Decision:   id,
		Kind:       last.Kind,
		ID:         item.ID.String(),
		AuthorID:   item.AuthorID(),
		AuthorName: item.Author.Name,
		Subject:    item.ID,
		Rev:        item.Rev,
		Post:       item.Post,
		Space:      item.Space,
		At:         item.At,
		Text:       item.Excerpt(matchTextBytes),
		Status:     last.Status,
		Rules:      objectingRules(own),
		Trial:      own[0].InTrial(),
		Sanctioned: last.AboutAuthor(),
		Images:     item.Images(),
	}
	imported := len(own) == 1 && last.Status == domain.Approved // then By is the importer, who has not read it
	m.Reviewed = (!last.Automated() && !imported) || last.Editor != nil
	if e.Outside != nil {
		m.ID = e.Outside.Key
		m.Link = e.Outside.Link
		m.Type = item.Type
	}
	return m, true
}

func objectingRules(decisions itemHistory) (names []string) {
	for i := range decisions {
		for k := range decisions[i].Rules {
			o := &decisions[i].Rules[k]
			if o.Effect() < domain.ActionFlag {
				continue
			}
			if len(o.Matches) == 0 {
				names = append(names, o.Rule)
			}
			for _, match := range o.Matches {
				names = append(names, match.Name)
			}
		}
	}

	slices.Sort(names)
	return slices.Compact(names)
}

func loadMatches(v *shard.View, decisions *[]domain.ID) (found []domain.InvestigationMatch, err error) {
	r := pageReader{view: v, decisions: v.Scanner(nil)}
	defer r.decisions.Close()
	for _, id := range *decisions {
		e, ok := storedInput(v, id)
		if !ok {
			continue
		}
		var h itemHistory
		item := shard.KeyOf(tableDecision, e.Item.Author.ID, e.Item.ID[:])
		r.decisions.Scan(item, item, func(k shard.Key, val []byte) bool {
			h = append(h, domain.Decision{})
			d := &h[len(h)-1]
			return !r.failed(k, wire.Unmarshal(val, d)) && !r.failed(k, r.restoreVersions(d.Versions, d.Rules))
		})
		if m, ok := matchOf(v, id, &e, h); ok {
			found = append(found, m)
		}
	}
	return found, r.err
}

func scanBase(v *shard.View, _ *struct{}) (uint64, error) { return v.Base() }

// A Scan reads the pages of one investigation, and is for one goroutine. It sees every write and every erasure that was
// acknowledged before it began. Where this node has a replica that is current enough, it reads snapshots, which do not
// delay the shard's commands.
type Scan struct {
	client Client
	index  *SearchIndex
	filter ScanFilter
	bases  map[int]uint64   // of the leaders, by shard
	words  *words.WordQuery // nil until AddQuotes needs it

	authors  *AuthorFilter     // may be nil
	narrowed [ScanBuckets]bool // authors was applied to the bucket
}

// NewScan begins a scan.
func (x *SearchIndex) NewScan(f ScanFilter) *Scan {
	f.Search.When = nil // remote pages need not carry it
	return &Scan{client: x.client, index: x, filter: f, bases: map[int]uint64{}}
}

// replica returns this node's replica of a slot's shard, or nil if it has none or is behind.
func (s *Scan) replica(ctx context.Context, slot domain.Slot) (_ *shard.Actor, err error) {
	sys := s.client.sys
	index := slot.Shard(len(sys.Shards(Name)))
	a := sys.Shard(Name, index).Local()
	if a == nil || ctx.Err() != nil {
		return nil, ctx.Err()
	}

	base, known := s.bases[index]
	if !known {
		if base, err = system.Query[uint64](ctx, sys, Name, slot, opScanBase, &struct{}{}); err != nil {
			return nil, err
		}
		s.bases[index] = base
	}
	if have, err := a.Stale(opScanBase, &struct{}{}); err != nil || have.(uint64) < base {
		return nil, nil
	}
	return a, nil
}

// Next examines up to a number of rows of an unfinished bucket.
func (s *Scan) Next(ctx context.Context, heads ScanHeads, rows int) (ScanPage, error) {
	slot := heads.Newest().Slot()
	q := &scanQuery{Filter: s.filter, Heads: heads, Rows: min(rows, MaxScanRows)}
	a, err := s.replica(ctx, slot)
	if err != nil {
		return ScanPage{}, err
	}
	if a == nil {
		q.Rows = min(rows, remoteScanRows)
		return system.Query[ScanPage](ctx, s.client.sys, Name, slot, opScanCandidates, q)
	}
	q.index = s.index
	if bucket := slot / jobSlots; !s.narrowed[bucket] {
		q.authors = s.authors
		s.narrowed[bucket] = true
	}
	v, err := a.Stale(opScanCandidates, q)
	page, _ := v.(ScanPage)
	return page, err
}

// Matches describes the candidates of one page that are still current, in the same order.
func (s *Scan) Matches(ctx context.Context, decisions []domain.ID) (all []domain.InvestigationMatch, err error) {
	if len(decisions) == 0 {
		return nil, nil
	}

	slot := decisions[0].Slot()
	a, err := s.replica(ctx, slot)
	if a != nil {
		v, err := a.Stale(opMatches, &decisions)
		all, _ = v.([]domain.InvestigationMatch)
		return all, err
	}

	for batch := range slices.Chunk(decisions, bulkBatch) {
		var some []domain.InvestigationMatch
		if err == nil {
			some, err = system.Query[[]domain.InvestigationMatch](ctx, s.client.sys, Name, slot, opMatches, &batch)
		}
		all = append(all, some...)
	}
	return all, err
}
