package host

import (
	"regexp/syntax"
	"slices"
	"unicode"
	"unicode/utf8"
)

// These limits keep the literals of an expression few and short.
const (
	maxClassLiterals = 32 // characters of a class
	maxCombinations  = 32 // of the literals of consecutive parts
	maxLiteral       = 16 // bytes
)

// maxUsefulFrequency is the estimated frequency above which most comments would pass the filter anyway.
const maxUsefulFrequency = 0.05

// requiredLiterals returns strings, in the form of appendCaseless, of which every match of re contains one. It returns
// nil if it finds no such strings that are rare enough to be worth a search.
func requiredLiterals(re *syntax.Regexp) []string {
	found := literalsOf(re)
	if found.frequency() > maxUsefulFrequency {
		return nil
	}

	for i, s := range found.strings {
		found.strings[i] = s[:min(len(s), maxLiteral)]
	}
	return found.strings
}

// literals describes the matches of an expression: each contains one of the strings, which may be empty.
type literals struct {
	strings []string
	exact   bool // each match is one of the strings
}

func unknownLiterals() literals { return literals{strings: []string{""}} }

func literalsOf(re *syntax.Regexp) literals {
	switch re.Op {
	case syntax.OpEmptyMatch, syntax.OpBeginLine, syntax.OpEndLine, syntax.OpBeginText, syntax.OpEndText,
		syntax.OpWordBoundary, syntax.OpNoWordBoundary:
		return literals{[]string{""}, true}
	case syntax.OpLiteral:
		return literals{[]string{string(appendCaseless(nil, string(re.Rune)))}, true}
	case syntax.OpCharClass:
		return classLiterals(re.Rune)
	case syntax.OpQuest:
		sub := literalsOf(re.Sub[0])
		return literals{append(sub.strings, ""), sub.exact}
	case syntax.OpPlus, syntax.OpRepeat:
		if repeatsAtLeastOnce(re) {
			return literals{strings: literalsOf(re.Sub[0]).strings}
		}
	case syntax.OpConcat:
		return concatLiterals(re.Sub)
	case syntax.OpAlternate:
		all := literals{exact: true}
		for _, sub := range re.Sub {
			some := literalsOf(sub)
			all.strings = append(all.strings, some.strings...)
			all.exact = all.exact && some.exact
		}
		return all
	}
	return unknownLiterals()
}

func repeatsAtLeastOnce(re *syntax.Regexp) bool {
	return re.Op == syntax.OpPlus || (re.Op == syntax.OpRepeat && re.Min > 0)
}

// classLiterals returns the characters of a class, which is given as pairs of bounds.
func classLiterals(ranges []rune) literals {
	var chars []string
	for bounds := range slices.Chunk(ranges, 2) {
		if len(chars)+int(bounds[1]-bounds[0]) >= maxClassLiterals {
			return unknownLiterals()
		}
		for r := bounds[0]; r <= bounds[1]; r++ {
			chars = append(chars, string(appendCaseless(nil, string(r))))
		}
	}
	if len(chars) == 0 {
		return unknownLiterals()
	}

	slices.Sort(chars)
	return literals{slices.Compact(chars), true}
}

// concatLiterals combines the literals of consecutive parts for as long as they are exact, and returns the rarest of
// these runs.
func concatLiterals(parts []*syntax.Regexp) literals {
	best := unknownLiterals()
	run := literals{[]string{""}, true}
	whole := true // the run covers all parts so far
	consider := func(l literals) {
		whole = false
		if l.frequency() < best.frequency() {
			best = literals{strings: l.strings}
		}
	}

	for _, part := range parts {
		// A repeated part ends one run with its first repetition, and starts the next with its last.
		repeated := repeatsAtLeastOnce(part)
		if repeated {
			part = part.Sub[0]
		}

		next := literalsOf(part)
		combined, ok := run.followedBy(next)
		switch {
		case ok && !repeated:
			run = combined
			continue
		case ok:
			consider(combined)
		default:
			consider(run)
		}

		run = next
		if !next.exact {
			consider(next)
			run = literals{[]string{""}, true}
		}
	}

	if whole {
		return run
	}
	consider(run)
	return best
}

// followedBy returns each string of l followed by each of next. It fails unless next is exact and the result is small.
func (l literals) followedBy(next literals) (_ literals, ok bool) {
	n := len(l.strings) * len(next.strings)
	if !next.exact || n > max(maxCombinations, len(l.strings), len(next.strings)) || len(l.strings[0]) >= maxLiteral {
		return literals{}, false
	}

	combined := make([]string, 0, n)
	for _, a := range l.strings {
		for _, b := range next.strings {
			combined = append(combined, a+b)
		}
	}
	return literals{combined, true}, true
}

// frequency estimates how likely one of the strings starts at a given position of a comment.
func (l literals) frequency() (sum float64) {
	for _, s := range l.strings {
		p := 1.0
		for _, r := range s {
			switch {
			case unicode.IsSpace(r):
				p /= 6
			case unicode.IsLetter(r):
				p /= 16
			default:
				p /= 500
			}
		}
		sum += p
	}
	return sum
}

// appendCaseless appends s with each character replaced by the lowest one that (?i) treats as equal.
func appendCaseless(b []byte, s string) []byte {
	for _, r := range s {
		if r < utf8.RuneSelf {
			if 'a' <= r && r <= 'z' {
				r -= 'a' - 'A'
			}
			b = append(b, byte(r))
			continue
		}
		lowest := r
		for other := unicode.SimpleFold(r); other != r; other = unicode.SimpleFold(other) {
			lowest = min(lowest, other)
		}
		b = utf8.AppendRune(b, lowest)
	}
	return b
}
