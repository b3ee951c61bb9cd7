package host

import (
	"slices"
	"strings"

	"github.com/tetratelabs/wazero/api"

	"ticketing/internal/text/unicode15"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// searchArgs checks the arguments (set, field) that all search functions start with, and returns the text field. The
// set's index must be below sets.
func (c *call) searchArgs(stack []uint64, sets int) (*abi.Field, abi.ErrorCode) {
	if c.view != nil && uint64(uint32(stack[0])) >= uint64(sets) {
		return nil, abi.BadArgument
	}
	return c.textField(uint32(stack[1]))
}

func (c *call) wordSetCount() int {
	if w := c.loaded.config.words; w != nil {
		return w.Sets()
	}
	return 0
}

// importMatch implements match(set, field). It returns the first hit of a word set, with the word's index in the high
// 32 bits and its offset in the original text in the low ones. Disguised words are tried only if there is no plain hit.
func importMatch(c *call, _ api.Memory, stack []uint64) {
	set := uint32(stack[0])
	f, e := c.searchArgs(stack, c.wordSetCount())
	if e != 0 {
		stack[0] = errorResult64(e)
		return
	}

	c.chargeScan(f)
	h := c.firstHit(c.view, f, set)
	if h == words.NoHit && c.view.original != nil {
		h = c.hitAsWritten(f, set)
	}
	stack[0] = uint64(h)
}

// firstHit returns the first hit of one of the rule's word sets in a field of a view, with its offset in that field.
// Other rules may share the scanner, so the rule's own sets start at c.firstSet.
func (c *call) firstHit(v *itemView, f *abi.Field, set uint32) words.Hit {
	i := slices.Index(wordFields[:], f.ID)
	h := v.firstHits(c.scanner, i, f)[c.firstSet+int32(set)]
	if s := c.loaded.config; h == words.NoHit && s.disguised != nil {
		h = v.disguisedHits(s.disguised, i, f)[set]
	}
	if h != words.NoHit {
		h = h>>32<<32 | words.Hit(v.originalOffset(f, int32(h)))
	}
	return h
}

// chargeScan charges a call once for each field that it searches, even if the result is cached, so that its fuel does
// not depend on other rules.
func (c *call) chargeScan(f *abi.Field) {
	i := slices.Index(wordFields[:], f.ID)
	if !c.scanPaid[i] {
		c.charge(c.loaded.config.scanCost(len(f.Text)))
		c.scanPaid[i] = true
	}
}

// importRegex implements regex(set, field). It returns the first matching expression and the offset of its match.
func importRegex(c *call, _ api.Memory, stack []uint64) {
	set := uint32(stack[0])
	f, e := c.searchArgs(stack, len(c.loaded.config.regexSets))
	if e != 0 {
		stack[0] = errorResult64(e)
		return
	}
	x := &c.loaded.config.regexSets[set]
	c.charge(x.cost(len(f.Text)))
	stack[0] = uint64(x.find(f.Text, c.checkDeadline))
}

// importNorm implements norm(form, field, ptr, limit), which copies a normalized form of a text to the guest.
func importNorm(c *call, memory api.Memory, stack []uint64) {
	form := uint32(stack[0])
	ptr := stack[2]
	limit := int32(stack[3])
	f, e := c.textField(uint32(stack[1]))
	if e == 0 && (limit < 0 || form < abi.NormLower || form > abi.NormSkeleton) {
		e = abi.BadArgument
	}
	if e != 0 {
		stack[0] = errorResult(e)
		return
	}

	c.charge(costNorm * len(f.Text))
	var value []byte
	switch form {
	case abi.NormLower:
		value = []byte(strings.Map(unicode15.ToLower, f.Text))
	case abi.NormFolded:
		value = c.view.foldedText(f)
	case abi.NormSkeleton:
		value = c.view.skeletons.Append(nil, f.Text)
	}

	stack[0] = c.copyToGuest(memory, ptr, limit, value)
}

// importHash implements hash(kind, field). It returns an exact hash or a SimHash of the folded text.
func importHash(c *call, _ api.Memory, stack []uint64) {
	kind := uint32(stack[0])
	f, e := c.textField(uint32(stack[1]))
	if e == 0 && kind != abi.HashText && kind != abi.HashSimilar {
		e = abi.BadArgument
	}
	if e != 0 {
		stack[0] = errorResult64(e)
		return
	}
	if kind == abi.HashText {
		c.charge(costNorm * len(f.Text))
		stack[0] = hashText(c.view.foldedText(f))
		return
	}

	c.charge(costSimilar * len(f.Text))
	stack[0] = simHash(c.view.foldedText(f))
}

// importListHas implements list_has(list, field). It returns 1 if the whole folded text is in the list, and otherwise
// 0.
func importListHas(c *call, _ api.Memory, stack []uint64) {
	list := uint32(stack[0])
	f, e := c.searchArgs(stack, len(c.loaded.config.lists))
	if e != 0 {
		stack[0] = errorResult(e)
		return
	}
	c.charge(costScan * len(f.Text))
	stack[0] = 0
	if c.loaded.config.lists[list].Has(c.view.matchText(f)) {
		stack[0] = 1
	}
}
