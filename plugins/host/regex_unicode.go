package host

import (
	"regexp/syntax"
	"slices"
	"unicode/utf8"

	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/words"
)

// Package regexp defines \b and \w for ASCII only, so `\bслово\b` never matches. From words.V3 on, patterns that use
// them run on the matcher in this file whenever the text is not ASCII. On ASCII both give the same results.

// unicodeRegexSet is a set of patterns compiled for [leftmost].
type unicodeRegexSet struct {
	any  *syntax.Prog
	each []*syntax.Prog
}

// compileUnicode compiles patterns that are already validated. It returns nil if none uses \w, \W, \b or \B.
func compileUnicode(patterns []string) (*unicodeRegexSet, error) {
	needsUnicode := func(p string) bool { _, needed := conditions.WithUnicodeClasses(p); return needed }
	if !slices.ContainsFunc(patterns, needsUnicode) {
		return nil, nil
	}

	x := &unicodeRegexSet{}
	all := &syntax.Regexp{Op: syntax.OpAlternate}
	for _, p := range patterns {
		p, _ = conditions.WithUnicodeClasses(p)
		parsed, err := syntax.Parse(p, syntax.Perl)
		if err != nil {
			return nil, err
		}
		parsed = parsed.Simplify()
		prog, err := syntax.Compile(parsed)
		if err != nil {
			return nil, err
		}
		x.each = append(x.each, prog)
		all.Sub = append(all.Sub, parsed)
	}

	var err error
	x.any, err = syntax.Compile(all)
	return x, err
}

// find is regexSet.find with Unicode words.
func (x *unicodeRegexSet) find(text string, between func()) words.Hit {
	if len(x.each) > 1 && leftmost(x.any, text) < 0 {
		return words.NoHit
	}
	for n, prog := range x.each {
		between()
		if at := leftmost(prog, text); at >= 0 {
			return words.Hit(n)<<32 | words.Hit(at)
		}
	}
	return words.NoHit
}

// A thread is an attempt to match that began at an offset and has reached an instruction.
type thread struct {
	pc    uint32
	start int32
}

// An nfa runs all threads of a program in lockstep, so that a character visits each instruction at most once.
type nfa struct {
	prog    *syntax.Prog
	visited []int32  // for each instruction, the last step that reached it
	waiting []thread // at instructions that consume a character, ordered by start
	step    int32
	context syntax.EmptyOp // the assertions that hold at this step
	match   int32          // the earliest start of a match so far, or -1
}

// leftmost returns the offset of the first match in text, or -1. It takes time linear in the text.
func leftmost(prog *syntax.Prog, text string) int {
	m := nfa{prog: prog, visited: make([]int32, len(prog.Inst)), match: -1}
	var advanced []thread
	var boundaries words.Boundaries
	at := 0
	before := rune(-1)
	for {
		r, n := utf8.DecodeRuneInString(text[at:])
		if n == 0 {
			r = -1
		}
		m.context = syntax.EmptyOpContext(before, r)&^syntax.EmptyWordBoundary | syntax.EmptyNoWordBoundary
		if boundaries.Before(r) {
			m.context ^= syntax.EmptyWordBoundary | syntax.EmptyNoWordBoundary
		}
		m.step++
		m.waiting = m.waiting[:0]
		for _, t := range advanced {
			m.follow(t.pc, t.start)
		}
		m.follow(uint32(prog.Start), int32(at))
		if n == 0 || (m.match >= 0 && len(m.waiting) == 0) {
			return int(m.match)
		}
		advanced = advanced[:0]
		for _, t := range m.waiting {
			if inst := &prog.Inst[t.pc]; inst.MatchRune(r) {
				advanced = append(advanced, thread{inst.Out, t.start})
			}
		}
		at += n
		before = r
	}
}

// follow moves a thread over the instructions that consume nothing. It then adds the thread to m.waiting, or records
// its start in m.match. A thread is dropped if it cannot give an earlier match.
func (m *nfa) follow(pc uint32, start int32) {
	for m.visited[pc] != m.step && (m.match < 0 || start < m.match) {
		m.visited[pc] = m.step
		inst := &m.prog.Inst[pc]
		switch inst.Op {
		case syntax.InstAlt, syntax.InstAltMatch:
			m.follow(inst.Arg, start)
		case syntax.InstEmptyWidth:
			if syntax.EmptyOp(inst.Arg)&^m.context != 0 {
				return
			}
		case syntax.InstNop, syntax.InstCapture:
		case syntax.InstMatch:
			m.match = start
			return
		case syntax.InstFail:
			return
		default:
			m.waiting = append(m.waiting, thread{pc, start})
			return
		}
		pc = inst.Out
	}
}
