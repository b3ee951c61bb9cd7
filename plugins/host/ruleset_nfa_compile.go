package host

import (
	"maps"
	"regexp/syntax"
	"slices"
	"unicode"
)

// An nfaInstruction is an instruction of a program, numbered as in the bit sets.
type nfaInstruction struct {
	*syntax.Inst
	next []int // its successors
}

// consumes reports whether the instruction consumes a character.
func (in nfaInstruction) consumes() bool { return len(in.Rune) > 0 }

// passes reports whether the instruction leads on without a character, where the given assertions hold.
func (in nfaInstruction) passes(context syntax.EmptyOp) bool {
	switch in.Op {
	case syntax.InstAlt, syntax.InstAltMatch, syntax.InstNop, syntax.InstCapture:
		return true
	case syntax.InstEmptyWidth:
		return syntax.EmptyOp(in.Arg)&^context == 0
	}
	return false
}

func bitOf(instruction int) nfaBit { return nfaBit{instruction / 64, 1 << (instruction % 64)} }

// newBitNFA precomputes the character ranges and bit sets of a program.
func newBitNFA(prog *syntax.Prog) *bitNFA {
	program := inFlowOrder(prog)
	width := (len(program) + 63) / 64
	m := &bitNFA{starts: rangeStarts(prog), linear: make([]uint64, width), exits: make([][]nfaExit, width)}
	for i, in := range program {
		m.addEdges(program, i)
		switch in.Op {
		case syntax.InstMatch:
			m.match = bitOf(i)
		case syntax.InstEmptyWidth:
			m.assertions |= syntax.EmptyOp(in.Arg)
		}
	}

	for _, context := range possibleContexts() {
		if m.closures[context&m.assertions] == nil {
			m.closures[context&m.assertions] = m.newClosure(program, context)
		}
	}

	m.findAccepted(program)
	m.findBeginnings(m.newClosure(program, m.assertions)) // more assertions only open more paths
	return m
}

// inFlowOrder returns the reachable instructions in reverse postorder, with the start first. Most instructions are then
// close to their successors, whereas package syntax puts a branch after all of its alternatives.
func inFlowOrder(prog *syntax.Prog) []nfaInstruction {
	var program []nfaInstruction
	visited := make([]bool, len(prog.Inst))
	postorder := make([]int, len(prog.Inst))
	var visit func(pc int)
	visit = func(pc int) {
		visited[pc] = true
		in := nfaInstruction{&prog.Inst[pc], successors(&prog.Inst[pc])}
		for _, next := range in.next {
			if !visited[next] {
				visit(next)
			}
		}
		postorder[pc] = len(program)
		program = append(program, in)
	}
	visit(prog.Start)

	slices.Reverse(program)
	for _, in := range program {
		for i, pc := range in.next {
			in.next[i] = len(program) - 1 - postorder[pc]
		}
	}
	return program
}

// successors returns the instructions that can follow inst. The higher one comes first, which usually leaves a loop, so
// that inFlowOrder keeps the loop's body beside its branch.
func successors(inst *syntax.Inst) []int {
	switch inst.Op {
	case syntax.InstMatch, syntax.InstFail:
		return nil
	case syntax.InstAlt, syntax.InstAltMatch:
		return []int{int(max(inst.Out, inst.Arg)), int(min(inst.Out, inst.Arg))}
	}
	return []int{int(inst.Out)}
}

// addEdges records the i-th instruction in m.linear and m.exits.
func (m *bitNFA) addEdges(program []nfaInstruction, i int) {
	from := bitOf(i)
	for _, next := range program[i].next {
		switch to := bitOf(next); {
		case next == i+1 && program[i].consumes() && program[next].consumes():
			m.linear[from.word] |= from.mask
		case to.word != from.word:
			m.exit(from.word, to.word).add(from.mask, to.mask)
		}
	}
}

// exit returns the exit from one word to another, which it adds if necessary.
func (m *bitNFA) exit(from, to int) *nfaExit {
	i := slices.IndexFunc(m.exits[from], func(e nfaExit) bool { return e.word == to })
	if i < 0 {
		i = len(m.exits[from])
		m.exits[from] = append(m.exits[from], nfaExit{word: to})
	}
	return &m.exits[from][i]
}

func (e *nfaExit) add(from, to uint64) {
	e.from |= from
	if i := slices.IndexFunc(e.edges, func(edge nfaEdge) bool { return edge.to == to }); i >= 0 {
		e.edges[i].from |= from
		return
	}
	e.edges = append(e.edges, nfaEdge{from, to})
}

// newClosure finds the paths that are open where the given assertions hold. It needs m.exits.
func (m *bitNFA) newClosure(program []nfaInstruction, context syntax.EmptyOp) *nfaClosure {
	width := len(m.linear)
	c := &nfaClosure{passes: make([]uint64, width), reach: make([][64]uint64, width)}
	for i, in := range program {
		b := bitOf(i)
		c.reach[b.word][i%64] = reachInWord(program, i, context, 0)
		if in.passes(context) {
			c.passes[b.word] |= b.mask
		}
	}

	var s nfaScratch
	s.reset(width)
	s.enter(c, 0, bitOf(0).mask)
	m.propagate(c, &s)
	c.start = s.live
	return c
}

// reachInWord adds to reached what the i-th instruction leads to, without leaving its word or consuming a character.
func reachInWord(program []nfaInstruction, i int, context syntax.EmptyOp, reached uint64) uint64 {
	for _, next := range program[i].next {
		b := bitOf(next)
		if b.word != bitOf(i).word || reached&b.mask != 0 {
			continue
		}

		reached |= b.mask
		if program[next].passes(context) {
			reached = reachInWord(program, next, context, reached)
		}
	}
	return reached
}

// findAccepted sets m.ascii and m.accepts.
func (m *bitNFA) findAccepted(program []nfaInstruction) {
	for r := range m.ascii {
		m.ascii[r] = int32(m.rangeOf(rune(r)))
	}

	width := len(m.linear)
	m.accepts = make([]uint64, width*(len(m.starts)+1))
	for i, in := range program {
		if !in.consumes() {
			continue
		}
		b := bitOf(i)
		for n, r := range m.starts {
			if in.MatchRune(r) {
				m.accepts[n*width+b.word] |= b.mask
			}
		}
	}
}

// findBeginnings sets m.canBegin from the closure in which all assertions hold.
func (m *bitNFA) findBeginnings(widest *nfaClosure) {
	for accepts := range slices.Chunk(m.accepts, len(m.linear)) {
		first := widest.start[m.match.word] & m.match.mask // an empty match needs no character
		for word := range accepts {
			first |= accepts[word] & widest.start[word]
		}
		m.canBegin = append(m.canBegin, first != 0)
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
