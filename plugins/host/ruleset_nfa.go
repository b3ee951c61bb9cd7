package host

import (
	"math/bits"
	"regexp/syntax"
	"slices"
	"unicode/utf8"
)

// A bitNFA reports whether a text matches a program, with Unicode word boundaries. It is immutable.
//
// It keeps the live instructions in a bit set. An instruction fires if it has consumed the previous character, or if it
// consumes nothing and its assertion holds. Its successors then become live. A run of characters advances with a shift,
// and the paths within each word of the set are precomputed, so only the edges between words are followed one by one.
type bitNFA struct {
	// starts divides the characters into ranges that no instruction tells apart. accepts has one bit set for each
	// range: the instructions that consume its characters. A last, empty set stands for the end of a string.
	starts   []rune
	ascii    [utf8.RuneSelf]int32 // the ranges of the first characters
	accepts  []uint64
	canBegin []bool // by range: a match can begin before one of its characters

	linear []uint64    // instructions that consume a character and lead to the next one, which does so too
	exits  [][]nfaExit // by word
	match  nfaBit      // zero if the program cannot match

	assertions syntax.EmptyOp        // those that the program tests
	closures   [contexts]*nfaClosure // by the subset of assertions that holds
}

// contexts is the number of combinations of assertions.
const contexts = syntax.EmptyNoWordBoundary << 1

// An nfaBit is the place of an instruction in a bit set.
type nfaBit struct {
	word int
	mask uint64
}

// An nfaExit holds the edges from one word to another.
type nfaExit struct {
	from  uint64 // of all edges
	word  int    // to which they lead
	edges []nfaEdge
}

// An nfaEdge leads from some instructions to their common successor.
type nfaEdge struct{ from, to uint64 }

// An nfaClosure holds the paths that consume no character, for one combination of assertions.
type nfaClosure struct {
	passes []uint64     // instructions that fire as soon as they are live
	reach  [][64]uint64 // by word and bit: what becomes live in the same word when an instruction fires
	start  []uint64     // what the program's start makes live, since a match can begin at every position
}

// nfaScratch is the working memory of a search, which grows as needed.
type nfaScratch struct {
	ranges []int32 // by symbol of the text
	live   []uint64
	fired  []uint64 // instructions whose successors are not live yet
	queue  []int    // the words of fired that are not zero
}

// reset empties the bit sets, and gives them a number of words.
func (s *nfaScratch) reset(width int) {
	s.live = append(s.live[:0], make([]uint64, width)...)
	s.fired = append(s.fired[:0], make([]uint64, width)...)
}

// matches reports whether the program matches anywhere in one of the strings of a text. It calls between at regular
// intervals, so that the caller can abort at a deadline.
func (m *bitNFA) matches(text *nfaText, s *nfaScratch, between func()) bool {
	const checkInterval = 256 // positions
	s.ranges = m.appendRanges(s.ranges[:0], text)
	s.reset(len(m.linear))

	search := m.search
	if len(m.linear) == 1 {
		search = m.searchOneWord
	}
	for positions := range slices.Chunk(text.positions, checkInterval) {
		if search(positions, s) {
			return true
		}
		if len(positions) == checkInterval {
			between()
		}
	}
	return false
}

// appendRanges appends the range of each symbol of a text.
func (m *bitNFA) appendRanges(ranges []int32, text *nfaText) []int32 {
	ranges = append(ranges, m.ascii[:]...)
	ranges = append(ranges, int32(len(m.starts))) // for endSymbol

	current := 0
	for _, r := range text.nonASCII {
		if current+1 < len(m.starts) && r >= m.starts[current+1] {
			current = m.rangeOf(r)
		}
		ranges = append(ranges, int32(current))
	}
	return ranges
}

// rangeOf returns the index of the range in m.starts that contains r.
func (m *bitNFA) rangeOf(r rune) int {
	i, exact := slices.BinarySearch(m.starts, r)
	if exact {
		return i
	}
	return i - 1
}

// search continues a search, and reports whether a match ends at one of the positions. Between two positions, s.live
// has only the instructions that have consumed the last character.
func (m *bitNFA) search(positions []position, s *nfaScratch) bool {
	live := s.live
	running := true // live may not be empty
	for _, p := range positions {
		current := int(s.ranges[p.symbol])
		if !running && !m.canBegin[current] {
			continue
		}

		m.advance(m.closures[p.context&m.assertions], s)
		if live[m.match.word]&m.match.mask != 0 {
			return true
		}

		var consumed uint64
		for word, accepts := range m.accepts[current*len(live):][:len(live)] {
			live[word] &= accepts
			consumed |= live[word]
		}
		running = consumed != 0
	}
	return false
}

// searchOneWord is search for up to 64 instructions, as most programs have. It is several times faster.
func (m *bitNFA) searchOneWord(positions []position, s *nfaScratch) bool {
	live := s.live[0]
	linear := m.linear[0]
	for _, p := range positions {
		c := m.closures[p.context&m.assertions]
		live = c.start[0] | (live&linear)<<1 | c.reachedBy(0, live&^linear)
		if live&m.match.mask != 0 {
			return true
		}
		live &= m.accepts[s.ranges[p.symbol]]
	}

	s.live[0] = live
	return false
}

// advance replaces the instructions of s.live with all that they and the start lead to.
func (m *bitNFA) advance(c *nfaClosure, s *nfaScratch) {
	var carry uint64
	for word, consumed := range s.live {
		linear := consumed & m.linear[word]
		s.live[word] = c.start[word] | linear<<1 | carry
		carry = linear >> 63
		if consumed != linear {
			s.fire(word, consumed&^linear)
		}
	}
	m.propagate(c, s)
}

// propagate makes everything live that the fired instructions lead to, and leaves s.fired empty.
func (m *bitNFA) propagate(c *nfaClosure, s *nfaScratch) {
	for i := 0; i < len(s.queue); i++ {
		word := s.queue[i]
		fired := s.fired[word]
		s.fired[word] = 0

		reached := c.reachedBy(word, fired) &^ s.live[word]
		s.live[word] |= reached
		fired |= reached & c.passes[word]

		for _, exit := range m.exits[word] {
			if fired&exit.from != 0 {
				s.enter(c, exit.word, followEdges(exit.edges, fired))
			}
		}
	}
	s.queue = s.queue[:0]
}

// reachedBy returns what becomes live in a word when some of its instructions fire.
func (c *nfaClosure) reachedBy(word int, fired uint64) (reached uint64) {
	reach := &c.reach[word]
	for ; fired != 0; fired &= fired - 1 {
		reached |= reach[bits.TrailingZeros64(fired)]
	}
	return reached
}

// followEdges returns the successors of the fired instructions.
func followEdges(edges []nfaEdge, fired uint64) (reached uint64) {
	for _, edge := range edges {
		if fired&edge.from != 0 {
			reached |= edge.to
		}
	}
	return reached
}

// enter makes instructions live, and fires those that pass and were not live before.
func (s *nfaScratch) enter(c *nfaClosure, word int, mask uint64) {
	if passing := mask & c.passes[word] &^ s.live[word]; passing != 0 {
		s.fire(word, passing)
	}
	s.live[word] |= mask
}

// fire queues instructions for propagate.
func (s *nfaScratch) fire(word int, mask uint64) {
	if s.fired[word] == 0 {
		s.queue = append(s.queue, word)
	}
	s.fired[word] |= mask
}
