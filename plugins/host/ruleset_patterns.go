package host

import (
	"regexp/syntax"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/words"
)

// A patternGroup is the regular expressions of one leaf.
type patternGroup struct {
	nfa          *bitNFA
	instructions int // of its program, including unreachable ones
	// required lists strings of which every match contains one; nil if there is no such list. Most texts contain none,
	// and one search for the strings of all groups is much faster than running the expressions.
	required []string
	numbers  []int32 // of required, in the rule set's literals
}

// rate returns the fuel per character that the group costs by itself.
func (g *patternGroup) rate() int { return costRegex + g.instructions/instructionsPerUnit }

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
		c.groups = append(c.groups, next.patterns)
		c.patternRate += next.patterns.rate()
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
	return &patternGroup{nfa: newBitNFA(prog), instructions: len(prog.Inst), required: requiredLiterals(all)}, nil
}

// compileLiterals builds one search for the required strings of all groups.
func (c *ruleCompiler) compileLiterals() {
	var all []string
	for _, g := range c.groups {
		all = append(all, g.required...)
	}
	if len(all) == 0 {
		return
	}

	var numbers []int32
	c.literals, numbers = words.NewSubstrings(all)
	for _, g := range c.groups {
		g.numbers = numbers[:len(g.required)]
		numbers = numbers[len(g.required):]
	}
}

// mayMatch reports whether a subject contains one of g.required, or g requires nothing. If not, the expressions cannot
// match. The first call for a subject searches it for the literals of the whole rule set.
func (g *patternGroup) mayMatch(literals *words.Substrings, state *subjectState, trail *words.Trail) bool {
	if g.required == nil {
		return true
	}

	if len(state.literals) == 0 {
		state.literals = append(state.literals, make([]bool, literals.Len())...)
		for _, s := range state.strings {
			state.caseless = appendCaseless(state.caseless[:0], s)
			literals.Find(state.caseless, state.literals, trail)
		}
	}
	return slices.ContainsFunc(g.numbers, func(n int32) bool { return state.literals[n] })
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

	rules := c.loaded.config.rules
	c.charge(rules.patternFuel(g, min(state.chars, domain.MaxBody+1)))
	if !g.mayMatch(rules.literals, state, &c.view.trail) {
		return false
	}
	if len(state.text.positions) == 0 {
		state.text.set(state.strings, domain.MaxBody)
	}
	return g.nfa.matches(&state.text, &c.searcher.nfa, c.checkDeadline)
}
