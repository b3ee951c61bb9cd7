package conditions

import (
	"fmt"
	"regexp/syntax"
	"slices"
	"unicode"
	"unicode/utf8"
)

// The functions in this file decide whether a regular expression matches no string or every string of an alphabet.
// When in doubt, they say that it does neither.

// A charKind is what assertions such as ^ and \b can tell about a character.
type charKind uint8

const (
	edge charKind = iota // the start or the end of the string
	newline
	space
	wordChar
	otherChar
	nonASCII // whether a word boundary is next to it depends on more than its kind
	charKinds
)

// examples has a character of each kind.
var examples = [charKinds]rune{-1, '\n', ' ', 'a', '.', 'é'}

func kindOf(r rune) charKind {
	switch {
	case r == '\n':
		return newline
	case unicode.IsSpace(r):
		return space
	case r >= utf8.RuneSelf:
		return nonASCII
	case syntax.IsWordChar(r):
		return wordChar
	}
	return otherChar
}

// A gap is a position in a string, with the assertions that hold there.
type gap struct {
	before, after charKind
	holds         syntax.EmptyOp
}

const wordAssertions = syntax.EmptyWordBoundary | syntax.EmptyNoWordBoundary

// gapOf returns a gap with the assertions that are certain to hold.
func gapOf(before, after charKind) gap {
	g := gap{before, after, syntax.EmptyOpContext(examples[before], examples[after])}
	if before == nonASCII || after == nonASCII {
		g.holds &^= wordAssertions
	}
	return g
}

// has reports whether two kinds of characters can follow each other.
func (a alphabet) has(before, after charKind) bool {
	if before == edge && after == edge {
		return a.mayBeEmpty
	}
	isBlank := before == newline || before == space || after == newline || after == space
	allowed := func(k charKind) bool { return k == edge || a.allows(examples[k]) }
	return allowed(before) && allowed(after) && !(a.trimmed && isBlank && (before == edge || after == edge))
}

// gapsAfter returns the gaps that can follow a kind of character.
func (a alphabet) gapsAfter(before charKind) (all []gap) {
	for after := range charKinds {
		switch g := gapOf(before, after); {
		case !a.has(before, after):
		case g.holds&wordAssertions != 0:
			all = append(all, g)
		default:
			all = append(all, gap{before, after, g.holds | syntax.EmptyWordBoundary},
				gap{before, after, g.holds | syntax.EmptyNoWordBoundary})
		}
	}
	return all
}

// accepted returns the kinds of the allowed characters that an instruction consumes, as a bit set.
func (a alphabet) accepted(inst *syntax.Inst) (kinds uint8) {
	try := func(r rune) {
		if inst.MatchRune(r) && a.allows(r) {
			kinds |= 1 << kindOf(r)
		}
	}
	first := inst.Rune[0]
	if len(inst.Rune) == 1 { // a literal, which may ignore case
		for r := unicode.SimpleFold(first); r != first; r = unicode.SimpleFold(r) {
			try(r)
		}
		try(first)
	}
	for i := 0; i+1 < len(inst.Rune); i += 2 {
		for r := inst.Rune[i]; r <= inst.Rune[i+1] && kinds&(1<<nonASCII) == 0; r++ {
			try(r)
		}
	}
	return kinds
}

// successors returns the instructions that follow one without consuming a character.
func successors(inst *syntax.Inst, g gap) []uint32 {
	switch inst.Op {
	case syntax.InstAlt, syntax.InstAltMatch:
		return []uint32{inst.Out, inst.Arg}
	case syntax.InstNop, syntax.InstCapture:
		return []uint32{inst.Out}
	case syntax.InstEmptyWidth:
		if syntax.EmptyOp(inst.Arg)&^g.holds == 0 {
			return []uint32{inst.Out}
		}
	}
	return nil
}

// matchesSome reports whether a program can match a string. It searches for a path to the match instruction.
func (a alphabet) matchesSome(prog *syntax.Prog) bool {
	type state struct {
		pc uint32
		gap
	}
	var stack []state
	var gaps [charKinds][]gap
	seen := map[state]bool{}
	accepted := map[uint32]uint8{}
	push := func(pc uint32, gaps ...gap) {
		for _, g := range gaps {
			if s := (state{pc, g}); !seen[s] {
				seen[s], stack = true, append(stack, s)
			}
		}
	}
	for before := range charKinds {
		gaps[before] = a.gapsAfter(before)
		push(uint32(prog.Start), gaps[before]...)
	}
	for len(stack) > 0 {
		s := stack[len(stack)-1]
		inst := &prog.Inst[s.pc]
		stack = stack[:len(stack)-1]
		if inst.Op == syntax.InstMatch {
			return true
		}
		for _, pc := range successors(inst, s.gap) {
			push(pc, s.gap)
		}
		if _, known := accepted[s.pc]; !known && len(inst.Rune) > 0 {
			accepted[s.pc] = a.accepted(inst)
		}
		if accepted[s.pc]&(1<<s.after) != 0 {
			push(inst.Out, gaps[s.after]...)
		}
	}
	return false
}

// closure follows threads, and a new one from the start, to the instructions that consume a character.
func closure(prog *syntax.Prog, threads []uint32, g gap) (waiting []uint32, matched bool) {
	seen := make([]bool, len(prog.Inst))
	for stack := append(slices.Clone(threads), uint32(prog.Start)); len(stack) > 0; {
		pc := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		if seen[pc] {
			continue
		}
		inst := &prog.Inst[pc]
		seen[pc], stack = true, append(stack, successors(inst, g)...)
		matched = matched || inst.Op == syntax.InstMatch
		if len(inst.Rune) > 0 {
			waiting = append(waiting, pc)
		}
	}
	return waiting, matched
}

// matchesNoCharacters reports whether a program matches the empty string before, inside or after any word.
func matchesNoCharacters(prog *syntax.Prog) bool {
	return slices.ContainsFunc([]gap{gapOf(edge, wordChar), gapOf(wordChar, wordChar), gapOf(wordChar, edge)},
		func(g gap) bool { _, matched := closure(prog, nil, g); return matched })
}

// representatives returns a character from each range that neither the program nor an assertion divides.
func (a alphabet) representatives(prog *syntax.Prog) (all []rune) {
	for r := range rune(utf8.RuneSelf) {
		if a.allows(r) && (r != '\n' || !a.singleLine) {
			all = append(all, r)
		}
	}
	bounds := map[rune]bool{examples[nonASCII]: true}
	for i := range prog.Inst {
		for _, r := range prog.Inst[i].Rune {
			bounds[r], bounds[r+1] = true, true
		}
	}
	for r := range bounds {
		if r >= utf8.RuneSelf && r <= unicode.MaxRune && isTextChar(r) {
			all = append(all, r)
		}
	}
	slices.Sort(all)
	return all
}

// maxSubsetSteps bounds the instructions that matchesAll visits. Patterns that match everything are small.
const maxSubsetSteps = 200_000

// matchesAll reports whether a program matches every string. It builds the deterministic automaton, state by state,
// until it finds a string that ends without a match.
func (a alphabet) matchesAll(prog *syntax.Prog) bool {
	type state struct {
		threads []uint32
		before  charKind
	}
	a.mayBeEmpty = a.optional
	queue := []state{{}}
	seen := map[string]bool{}
	chars := a.representatives(prog)
	steps := 0
	for ; len(queue) > 0; queue = queue[1:] {
		s := queue[0]
		if _, matched := closure(prog, s.threads, gapOf(s.before, edge)); !matched && a.has(s.before, edge) {
			return false
		}
		for _, r := range chars {
			steps += len(prog.Inst)
			if steps > maxSubsetSteps {
				return false
			}
			next := state{before: kindOf(r)}
			waiting, matched := closure(prog, s.threads, gapOf(s.before, next.before))
			for _, pc := range waiting {
				if prog.Inst[pc].MatchRune(r) {
					next.threads = append(next.threads, prog.Inst[pc].Out)
				}
			}
			slices.Sort(next.threads)
			if key := fmt.Sprint(next); !matched && !seen[key] && a.has(s.before, next.before) {
				seen[key], queue = true, append(queue, next)
			}
		}
	}
	return true
}

// NeedsVerbatimText reports whether a valid pattern looks only for what [NormalizeSpace] removes, such as an indented
// first line. Replay depends on the result, so it must not change.
func NeedsVerbatimText(pattern string) bool {
	parsed, err := ParseUnicodePattern(pattern)
	return err == nil && !alphabetOf(FieldAttribute).normalized().matchesSome(programOf(parsed))
}

func programOf(parsed *syntax.Regexp) *syntax.Prog {
	prog, _ := syntax.Compile(parsed.Simplify()) // it has no error cases
	return prog
}
