package host

import (
	"maps"
	"math/bits"
	"regexp/syntax"
	"slices"
	"unicode"
	"unicode/utf8"

	"ticketing/internal/text/words"
)

// A bitNFA reports whether a text matches a program, with Unicode word boundaries. It keeps the live instructions in a
// bit set, and advances a run of consecutive ones with a shift. Its worst case is several times faster than that of
// package regexp, and does not depend on the size of character classes. It is immutable.
type bitNFA struct {
	prog *syntax.Prog
	// starts divides the characters into ranges that no instruction tells apart. accepts has one bit set for each
	// range: the instructions that consume its characters.
	starts  []rune
	ascii   [utf8.RuneSelf]uint8 // the ranges of the first characters
	accepts []uint64
	linear  []uint64 // instructions that consume a character and continue with the next instruction
	silent  []uint64 // instructions that consume nothing

	// A match can begin at every position. What the start leads to depends only on the assertions that hold there.
	assertions syntax.EmptyOp       // those that the program tests
	beginnings [contexts]*beginning // by the subset of assertions that holds
	canBegin   []bool               // by range: a match can begin before one of its characters
}

// contexts is the number of combinations of assertions.
const contexts = syntax.EmptyNoWordBoundary << 1

// A beginning is the instructions that the start of a program reaches without consuming a character.
type beginning struct {
	live    []uint64
	matches bool
}

// consumes reports whether an instruction consumes a character.
func consumes(inst *syntax.Inst) bool { return len(inst.Rune) > 0 }

// newBitNFA precomputes the character ranges and bit sets of a program, which it takes over.
func newBitNFA(prog *syntax.Prog) *bitNFA {
	width := (len(prog.Inst) + 63) / 64
	m := &bitNFA{prog: prog, starts: rangeStarts(prog), linear: make([]uint64, width), silent: make([]uint64, width)}
	m.accepts = make([]uint64, width*len(m.starts))
	for pc := range prog.Inst {
		inst := &prog.Inst[pc]
		word := pc / 64
		bit := uint64(1) << (pc % 64)
		if !consumes(inst) {
			m.silent[word] |= bit
			continue
		}
		if int(inst.Out) == pc+1 {
			m.linear[word] |= bit
		}
		for i, r := range m.starts {
			if inst.MatchRune(r) {
				m.accepts[i*width+word] |= bit
			}
		}
		inst.Rune = nil // accepts replaces it, and a Unicode class has several kilobytes
	}

	for r := range m.ascii {
		m.ascii[r] = uint8(m.rangeOf(rune(r)))
	}
	m.findBeginnings()
	return m
}

// findBeginnings sets the members assertions, beginnings and canBegin.
func (m *bitNFA) findBeginnings() {
	for _, inst := range m.prog.Inst {
		if inst.Op == syntax.InstEmptyWidth {
			m.assertions |= syntax.EmptyOp(inst.Arg)
		}
	}

	width := len(m.linear)
	for context := range contexts {
		if context&^m.assertions == 0 {
			b := &beginning{live: make([]uint64, width)}
			b.matches = m.follow(b.live, uint32(m.prog.Start), context)
			m.beginnings[context] = b
		}
	}

	widest := m.beginnings[m.assertions] // more assertions only open more paths
	m.canBegin = make([]bool, len(m.starts))
	for class := range m.canBegin {
		m.canBegin[class] = widest.matches
		for i, accepted := range m.accepts[class*width:][:width] {
			m.canBegin[class] = m.canBegin[class] || accepted&widest.live[i] != 0
		}
	}
}

// rangeStarts returns the sorted characters at which the result of some instruction can change.
func rangeStarts(prog *syntax.Prog) []rune {
	starts := map[rune]bool{0: true}
	for _, inst := range prog.Inst {
		for i := 0; i+1 < len(inst.Rune); i += 2 {
			starts[inst.Rune[i]] = true
			starts[inst.Rune[i+1]+1] = true
		}
		if len(inst.Rune) == 1 { // a literal, which may ignore case
			for r := unicode.SimpleFold(inst.Rune[0]); ; r = unicode.SimpleFold(r) {
				starts[r] = true
				starts[r+1] = true
				if r == inst.Rune[0] {
					break
				}
			}
		}
	}
	return slices.Sorted(maps.Keys(starts))
}

// rangeOf returns the index of the range in m.starts that contains r.
func (m *bitNFA) rangeOf(r rune) int {
	i, exact := slices.BinarySearch(m.starts, r)
	if exact {
		return i
	}
	return i - 1
}

// A position is a character of a text, prepared once for all programs.
type position struct {
	r       rune           // -1 at the end
	context syntax.EmptyOp // the assertions that hold before it
}

// appendPositions appends up to limit characters of a text, and its end.
func appendPositions(all []position, text string, limit int) []position {
	var boundaries words.Boundaries
	before := rune(-1)
	add := func(r rune) {
		context := syntax.EmptyOpContext(before, r)&^syntax.EmptyWordBoundary | syntax.EmptyNoWordBoundary
		if boundaries.Before(r) {
			context ^= syntax.EmptyWordBoundary | syntax.EmptyNoWordBoundary
		}
		all = append(all, position{r, context})
		before = r
	}
	for _, r := range text {
		limit--
		if limit < 0 {
			break
		}
		add(r)
	}

	add(-1)
	return all
}

// matches reports whether the program matches anywhere in one of the texts that appendPositions has added. A match
// never spans two texts. scratch grows as needed. It calls between at regular intervals, so that the caller can
// abort at a deadline.
func (m *bitNFA) matches(positions []position, scratch *[]uint64, between func()) bool {
	const checkInterval = 256 // positions
	width := len(m.linear)
	*scratch = append((*scratch)[:0], make([]uint64, 2*width)...)
	live := (*scratch)[:width]
	next := (*scratch)[width:]
	running := false // some instruction is live
	for i, p := range positions {
		if i%checkInterval == checkInterval-1 {
			between()
		}

		class := 0
		if p.r >= utf8.RuneSelf {
			class = m.rangeOf(p.r)
		} else if p.r >= 0 {
			class = int(m.ascii[p.r])
		}
		if !running && p.r >= 0 && !m.canBegin[class] {
			continue
		}

		begun := m.beginnings[p.context&m.assertions]
		if begun.matches || (running && m.epsilonClosure(live, next, p.context)) {
			return true
		}
		if p.r < 0 {
			clear(live)
			running = false
			continue
		}

		for n, word := range begun.live {
			live[n] |= word
		}
		running = m.step(live, next, m.accepts[class*width:][:width])
		live, next = next, live
	}
	return false
}

// epsilonClosure adds what the live instructions reach without consuming a character, and reports whether that includes
// a match. seeds is scratch.
func (m *bitNFA) epsilonClosure(live, seeds []uint64, context syntax.EmptyOp) bool {
	for i := range live {
		seeds[i] = live[i] & m.silent[i]
		live[i] &^= seeds[i]
	}
	for i, word := range seeds {
		for ; word != 0; word &= word - 1 {
			if m.follow(live, uint32(i*64+bits.TrailingZeros64(word)), context) {
				return true
			}
		}
	}
	return false
}

// follow adds pc to live, with every instruction that it reaches without consuming a character. It reports whether one
// of them is a match.
func (m *bitNFA) follow(live []uint64, pc uint32, context syntax.EmptyOp) bool {
	for live[pc/64]>>(pc%64)&1 == 0 {
		live[pc/64] |= 1 << (pc % 64)
		inst := &m.prog.Inst[pc]
		switch inst.Op {
		case syntax.InstAlt, syntax.InstAltMatch:
			if m.follow(live, inst.Arg, context) {
				return true
			}
		case syntax.InstEmptyWidth:
			if syntax.EmptyOp(inst.Arg)&^context != 0 {
				return false
			}
		case syntax.InstNop, syntax.InstCapture:
		default:
			return inst.Op == syntax.InstMatch
		}
		pc = inst.Out
	}
	return false
}

// step overwrites next with the successors of the live instructions that accept a character, and reports whether there
// are any.
func (m *bitNFA) step(live, next, accepts []uint64) bool {
	carry := uint64(0)
	accepted := uint64(0)
	for i := range live {
		accepted |= live[i] & accepts[i]
		moved := live[i] & accepts[i] & m.linear[i]
		next[i] = moved<<1 | carry
		carry = moved >> 63
	}
	if accepted == 0 {
		return false
	}

	for i := range live {
		for word := live[i] & accepts[i] &^ m.linear[i]; word != 0; word &= word - 1 {
			out := m.prog.Inst[i*64+bits.TrailingZeros64(word)].Out
			next[out/64] |= 1 << (out % 64)
		}
	}
	return true
}
