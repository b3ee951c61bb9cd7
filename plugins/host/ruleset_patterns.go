package host

import (
	"bytes"
	"errors"
	"regexp/syntax"
	"slices"
	"unicode"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/words"
)

// A patternGroup is the regular expressions of one leaf.
type patternGroup struct {
	nfa *bitNFA
	// required lists strings of which every match contains one, in caseless form; nil if there is no such list. Most
	// texts contain none, and searching for them is much faster than running the expressions.
	required [][]byte
}

// maxGroupProgram is enough instructions for the largest valid leaf.
const maxGroupProgram = conditions.MaxPatternSize

// patternSearch compiles a leaf with regular expressions. From words.V4 on they run on the result of
// [conditions.NormalizeSpace], unless they test an identifier or look only for what normalization removes. If a leaf
// reads the body, its expressions without anchors still run on the whole text. Expressions that need different texts
// get a search each, and each search becomes the alternative of the next.
func (c *ruleCompiler) patternSearch(n *conditions.Node, of subject) (s search, err error) {
	const normalized, body = 1, 2 // bits of an index into groups
	var groups [4][]string
	for _, p := range n.Strings() {
		i := 0
		if c.version >= words.V4 && !conditions.IsIdentifier(n.Field) && !conditions.NeedsVerbatimText(p) {
			i |= normalized
		}
		if of.body && conditions.HasAnchor(p) {
			i |= body
		}
		groups[i] = append(groups[i], p)
	}

	for i, patterns := range groups {
		of.normalized = i&normalized != 0
		of.body = i&body != 0
		if len(patterns) == 0 {
			continue
		}
		next := search{kind: searchPatterns, subjects: c.subjectsOf(n, of)}
		if s.patterns != nil {
			next.alternative = new(s)
		}
		if next.patterns, err = compilePatterns(patterns); err != nil {
			return s, err
		}
		s = next
	}
	return s, nil
}

// compilePatterns compiles patterns that package conditions has validated.
func compilePatterns(patterns []string) (*patternGroup, error) {
	all := &syntax.Regexp{Op: syntax.OpAlternate}
	for _, p := range patterns {
		parsed, err := conditions.ParseUnicodePattern(p)
		if err != nil {
			return nil, err
		}
		all.Sub = append(all.Sub, parsed)
	}

	prog, err := syntax.Compile(all.Simplify())
	if err != nil {
		return nil, err
	}
	if len(prog.Inst) > maxGroupProgram {
		return nil, errors.New("the regular expressions are too large")
	}
	return &patternGroup{newBitNFA(prog), requiredStrings(all)}, nil
}

// maxRequired bounds the strings that are searched for before a leaf's expressions run.
const maxRequired = 32

// requiredStrings returns at most maxRequired strings, in the form of appendCaseless, of which every match of re
// contains one. It returns nil if it finds no such list.
func requiredStrings(re *syntax.Regexp) (best [][]byte) {
	switch re.Op {
	case syntax.OpLiteral:
		return [][]byte{appendCaseless(nil, string(re.Rune))}
	case syntax.OpCharClass:
		for i := 0; i < len(re.Rune); i += 2 {
			for r := re.Rune[i]; r <= re.Rune[i+1]; r++ {
				// Letters are too common to filter by.
				if len(best) == maxRequired || unicode.IsLetter(r) {
					return nil
				}
				best = append(best, appendCaseless(nil, string(r)))
			}
		}
	case syntax.OpCapture, syntax.OpPlus, syntax.OpRepeat:
		if re.Op != syntax.OpRepeat || re.Min > 0 {
			return requiredStrings(re.Sub[0])
		}
	case syntax.OpConcat:
		for _, sub := range re.Sub {
			if some := requiredStrings(sub); selectivity(some) > selectivity(best) {
				best = some
			}
		}
	case syntax.OpAlternate:
		for _, sub := range re.Sub {
			some := requiredStrings(sub)
			if best = append(best, some...); some == nil || len(best) > maxRequired {
				return nil
			}
		}
	}
	return best
}

// selectivity is higher for required strings that fewer texts are likely to contain.
func selectivity(required [][]byte) int {
	if required == nil {
		return 0
	}
	shortest := slices.MinFunc(required, func(a, b []byte) int { return len(a) - len(b) })
	if r, n := utf8.DecodeRune(shortest); n == len(shortest) && (unicode.IsLetter(r) || unicode.IsSpace(r)) {
		return 1
	}
	return 1 + len(shortest)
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

// mayMatch reports whether a subject contains one of g.required, or g requires nothing. If not, the expressions cannot
// match. It fills state.caseless on first use.
func (g *patternGroup) mayMatch(state *subjectState) bool {
	if g.required == nil {
		return true
	}
	if len(state.caseless) == 0 {
		for _, s := range state.strings {
			state.caseless = appendCaseless(state.caseless, s)
		}
	}
	return slices.ContainsFunc(g.required, func(s []byte) bool { return bytes.Contains(state.caseless, s) })
}

// matchPatterns reports whether an expression matches a string of a subject. It reads at most domain.MaxBody characters
// in total. It charges fuel for them even if mayMatch is false, so that a later release can improve that filter without
// changing the fuel.
func (c *call) matchPatterns(g *patternGroup, state *subjectState) bool {
	if state.chars == 0 {
		for _, s := range state.strings {
			state.chars += countChars(s) + 1
		}
	}

	c.charge(min(state.chars, domain.MaxBody+1) * (costRegex + len(g.nfa.prog.Inst)/instructionsPerUnit))
	if !g.mayMatch(state) {
		return false
	}
	if len(state.positions) == 0 {
		for _, s := range state.strings {
			if room := domain.MaxBody - len(state.positions); room > 0 {
				state.positions = appendPositions(state.positions, s, room)
			}
		}
	}
	return g.nfa.matches(state.positions)
}
