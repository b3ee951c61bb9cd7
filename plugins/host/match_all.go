package host

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/tetratelabs/wazero/api"

	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// importMatchAll implements match_all(set, field, ptr, limit). It returns the number of hits, up to abi.MaxHits, and
// writes as many pairs of word index and offset as fit in the buffer. Unlike match, it charges for the search every
// time, and finds disguised words only with the flag abi.MatchDisguised.
func importMatchAll(c *call, memory api.Memory, stack []uint64) {
	disguised := c.view != nil && c.view.version >= words.V6 && stack[0]&abi.MatchDisguised != 0
	if disguised {
		stack[0] &^= abi.MatchDisguised
	}

	set := int32(stack[0])
	ptr := stack[2]
	limit := int32(stack[3])
	f, e := c.searchArgs(stack, c.wordSetCount())
	if e == 0 && limit < 0 {
		e = abi.BadArgument
	}
	if e != 0 {
		stack[0] = errorResult(e)
		return
	}

	c.charge(c.loaded.config.scanCost(len(f.Text)))
	room := c.guestBytes(memory, ptr, uint64(limit))
	hits := 0
	report := func(number, offset int32) {
		if len(room) >= 8 {
			binary.LittleEndian.PutUint32(room, uint32(number))
			binary.LittleEndian.PutUint32(room[4:], uint32(offset))
			room = room[8:]
		}
		hits++
	}

	switch {
	case disguised:
		for _, m := range c.matchesInAllForms(f, set) {
			report(m.Number, m.Start)
		}
	case !c.view.rulesOut(c.scanner, c.firstSet+set, f):
		c.view.scanAll(c.loaded.config.words, f, set, func(number, start, _ int32) bool {
			if len(room) >= 8 {
				start = c.view.originalOffset(f, start)
			}
			report(number, start)
			return hits < abi.MaxHits
		})
	}
	stack[0] = api.EncodeI32(int32(hits))
}

// matchesInAllForms returns the matches of a word set in every form of a field that match searches, in the order of
// match_all. A match that several forms have counts once. Offsets refer to f.
func (c *call) matchesInAllForms(f *abi.Field, set int32) []words.Match {
	all := c.matchesIn(c.view, f, set)
	if written := c.view.asWritten(f); written != nil {
		c.charge(c.loaded.config.scanCost(len(written.Text)))
		origins := c.view.original.letterOrigins(written)
		for _, m := range c.matchesIn(c.view.original, written, set) {
			start, _ := slices.BinarySearch(origins, m.Start)
			end, _ := slices.BinarySearch(origins, m.End)
			all = append(all, words.Match{Number: m.Number, Start: int32(start), End: int32(end)})
		}
	}

	slices.SortStableFunc(all, func(a, b words.Match) int {
		return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(a.Number, b.Number))
	})
	all = slices.CompactFunc(all, func(a, b words.Match) bool { return a.Start == b.Start && a.Number == b.Number })
	slices.SortStableFunc(all, func(a, b words.Match) int { return cmp.Compare(a.End, b.End) })
	return all[:min(len(all), abi.MaxHits)]
}

// matchesIn returns the plain matches of a word set in a field of a view, and then the disguised ones, up to
// abi.MaxHits of each. Offsets refer to f.
func (c *call) matchesIn(v *itemView, f *abi.Field, set int32) (all []words.Match) {
	left := abi.MaxHits
	add := func(number, start, end int32) bool {
		all = append(all, words.Match{Number: number, Start: v.originalOffset(f, start), End: v.originalOffset(f, end)})
		left--
		return left > 0
	}
	if !v.rulesOut(c.scanner, c.firstSet+set, f) {
		v.scanAll(c.loaded.config.words, f, set, add)
	}

	finder := c.loaded.config.disguised
	i := slices.Index(wordFields[:], f.ID)
	if finder == nil || v.disguisedHits(finder, i, f)[set] == words.NoHit {
		return all
	}

	left = abi.MaxHits
	revealed := &v.disguised[i]
	revealed.text.All(finder, set, &v.trail, func(number, start, end int32) bool {
		return add(number, revealed.disguise.Origin(start), revealed.disguise.Origin(end))
	})
	return all
}
