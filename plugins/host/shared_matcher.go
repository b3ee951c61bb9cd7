package host

import (
	"slices"
	"weak"

	"ticketing/internal/rules/rulefield"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// sharedMatcher combines the word lists of several rules in one automaton, so that one pass over a field serves them
// all. It is immutable, and shared by all judges of a rule set.
type sharedMatcher struct {
	rules    []*loadedRule // the distinct rules that have words, in order
	firstSet []int32       // for each rule, the index of its first set in words
	words    *words.Finder // nil if there are no words, or too many for one automaton
}

// rulesWithWords returns the distinct rules that can share a matcher. Rules with large lists are searched separately.
func rulesWithWords(versions []ruleVersions) (rules []*loadedRule) {
	for i := range versions {
		for _, l := range versions[i].all() {
			if l != nil && l.config.words != nil && !l.config.words.Large() && !slices.Contains(rules, l) {
				rules = append(rules, l)
			}
		}
	}
	return rules
}

// newSharedMatcher combines the word sets of the rules, and numbers them consecutively.
func newSharedMatcher(rules []*loadedRule) *sharedMatcher {
	m := &sharedMatcher{rules: rules}
	finders := make([]*words.Finder, len(rules))
	sets := 0
	for i, l := range rules {
		finders[i] = l.config.words
		m.firstSet = append(m.firstSet, int32(sets))
		sets += finders[i].Sets()
	}

	switch {
	case len(rules) == 1:
		m.words = finders[0]
	case len(rules) > 1:
		m.words = words.Join(finders) // if nil, each rule uses its own finder
	}
	return m
}

// matcherFor returns the matcher for a rule set. It builds one unless the latest matcher with the same first rule has
// the same rules, and is still in use.
func (h *Host) matcherFor(versions []ruleVersions) *sharedMatcher {
	rules := rulesWithWords(versions)
	if len(rules) < 2 {
		return newSharedMatcher(rules) // which costs nothing
	}

	h.matching.Lock()
	defer h.matching.Unlock()
	m := rules[0].matcher.Value()
	if m == nil || !slices.Equal(m.rules, rules) {
		m = newSharedMatcher(rules)
		rules[0].matcher = weak.Make(m)
	}
	return m
}

// A scanner caches the results of one finder for the current item. Its arrays are indexed like wordFields.
type scanner struct {
	words   *words.Finder
	hits    [len(wordFields)][]words.Hit // the first hit of every set
	setsHit [len(wordFields)]int         // the number of sets with a hit
	done    [len(wordFields)]bool        // whether the field has been searched
}

// wordFields lists the fields that can be searched for words.
var wordFields = [...]abi.FieldID{abi.FieldText, abi.FieldTitle, abi.FieldAuthorName, abi.FieldLocale,
	abi.FieldEmailDomain, abi.FieldAuthorHandle, abi.FieldAuthorID,
	abi.FieldID(rulefield.Source), abi.FieldID(rulefield.Body), abi.FieldID(rulefield.PreviousSource),
	abi.FieldID(rulefield.AddedLines), abi.FieldID(rulefield.Type)}

// registerScanner adds a scanner for a rule's words to the view if necessary, and prefers the shared matcher. It
// returns the scanner's index, or -1 if the rule has no words, and the index of the rule's first set in that scanner.
// It runs once per runner, and the results are valid for all items.
func (v *itemView) registerScanner(l *loadedRule) (scanner int, base int32) {
	if v.matcher != nil && v.matcher.words != nil {
		if i := slices.Index(v.matcher.rules, l); i >= 0 {
			return v.addScanner(v.matcher.words), v.matcher.firstSet[i]
		}
	}
	return v.addScanner(l.config.words), 0
}

// addScanner returns the index of the scanner for w, and adds one if necessary. It returns -1 if w is nil.
func (v *itemView) addScanner(w *words.Finder) int {
	if w == nil {
		return -1
	}
	i := slices.IndexFunc(v.scanners, func(s scanner) bool { return s.words == w })
	if i < 0 {
		s := scanner{words: w}
		for k := range s.hits {
			s.hits[k] = make([]words.Hit, w.Sets())
		}
		i = len(v.scanners)
		v.scanners = append(v.scanners, s)
	}
	return i
}

// firstHits returns the first hit of each of the scanner's sets in f, which is wordFields[i]. It searches once per
// item.
func (v *itemView) firstHits(scanner, i int, f *abi.Field) []words.Hit {
	s := &v.scanners[scanner]
	if !s.done[i] {
		s.done[i] = true
		v.searches++
		s.setsHit[i] = v.scan(s.words, f, s.hits[i])
	}
	return s.hits[i]
}

// rulesOut reports whether the scanner has already searched f, and found no word of a set.
func (v *itemView) rulesOut(scanner int, set int32, f *abi.Field) bool {
	s := &v.scanners[scanner]
	i := slices.Index(wordFields[:], f.ID)
	return s.done[i] && s.hits[i][set] == words.NoHit
}
