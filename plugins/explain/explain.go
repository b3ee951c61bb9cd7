// Package explain finds out why rules stopped an item, without any help from the rules. It replays variants of the item
// from which words and links are removed, or in which facts about the author differ, and reports the smallest change
// that it finds with which the item passes.
//
// The search is a form of delta debugging. It ranks the words by how much their removal lowers the rules' scores,
// removes more and more of them until the item passes, and then puts back whatever it can. Rules need not be monotonic:
// a set of changes is reported only if exactly that set was replayed and passed.
package explain

import (
	"cmp"
	"slices"

	"ticketing/domain"
)

// A Subject is a stopped item with the rules that stopped it.
type Subject struct {
	Item *domain.Item
	// Evaluate returns what the rules conclude about a variant.
	Evaluate func(*domain.Variant) *domain.Decision
	// Continue is called before each replay, and ends the search if it returns false.
	Continue func() bool
}

// An edit is a change, and the means to make it. It either removes tokens or sets a fact.
type edit struct {
	domain.Change
	phrase []int // the terms that it removes wherever they follow each other
	// keepFirst and keepLast count the terms at the ends of phrase that have to be there, but stay.
	keepFirst, keepLast int
	set                 func(*domain.Variant)
}

// A result is the outcome of one replay.
type result struct {
	passes   bool
	stopping []string
	weight   int // how strongly the rules that stopped the original object
}

type search struct {
	Subject
	text      *document
	review    bool           // the original was published and queued, so a request for review counts as stopping
	original  []string       // the rules that stopped it
	ignored   []string       // the rules whose verdicts do not count
	stops     map[string]int // by rule: in how many replays it stopped the item
	replays   int
	truncated bool
}

// Explain searches for the causes of a decision, in at most [domain.MaxExplanationReplays] replays.
func Explain(subject Subject) domain.Explanation {
	d := subject.Evaluate(&domain.Variant{Item: *subject.Item})
	s := &search{Subject: subject, review: d.Review, stops: map[string]int{}, replays: 1}
	e := domain.Explanation{Replays: 1}
	for i := range d.Rules {
		if o := &d.Rules[i]; s.stopsWith(o) {
			s.original, s.stops[o.Rule] = append(s.original, o.Rule), 1
			e.Rules = append(e.Rules, domain.StoppingRule{
				Rule:    o.Rule,
				Action:  o.Effect(),
				Matches: o.Matches,
				Failure: o.Failure,
			})
		}
	}
	if len(e.Rules) == 0 {
		return e
	}
	s.text = newDocument(subject.Item)
	if e.Causes, e.Alternatives = s.run(); e.Causes == nil {
		s.ignored = slices.DeleteFunc(slices.Clone(s.original), func(r string) bool { return s.stops[r] < s.replays })
		if 0 < len(s.ignored) && len(s.ignored) < len(s.original) {
			e.Causes, e.Alternatives = s.run()
		}
	}
	for i := range e.Rules {
		e.Rules[i].Unexplained = slices.Contains(s.ignored, e.Rules[i].Rule)
	}
	e.Replays = s.replays
	e.Truncated = s.truncated
	return e
}

func (s *search) stopsWith(o *domain.RuleOutcome) bool {
	return o.Catches() || (s.review && o.Review && !o.Abstain && !o.Exempt)
}

// run prefers a cause in the content, then a single fact, and then a combination of both.
func (s *search) run() (causes, alternatives []domain.Change) {
	facts := factsOf(s.Item)
	var singles []edit
	for _, f := range facts {
		if s.try(f).passes {
			singles = append(singles, s.least(f, nil))
		}
	}
	terms := s.text.edits()
	if len(singles) > 0 && singles[0].Kind == domain.ChangeHistory {
		// A rule that compares with earlier texts passes any text that differs enough, so no word is the cause.
		terms = slices.DeleteFunc(terms, func(e edit) bool { return e.Kind != domain.ChangeLink })
	}
	terms, enough := s.rank(terms)
	found := s.removal(terms, nil)
	if found == nil && len(enough) > 0 { // the search was truncated
		found = enough[:1]
	}
	if found == nil && len(singles) > 0 {
		found = singles[:1]
		singles = singles[1:]
	} else if found == nil {
		found = s.combination(terms, facts)
	}
	if found == nil {
		return nil, nil
	}
	found = s.widen(found)
	return s.describe(found), s.alternatives(found, singles, enough)
}

// alternatives returns the single changes that pass in place of the found ones: another target for a link, the facts,
// and the terms that are no part of the found ones.
func (s *search) alternatives(found, singles, enough []edit) (all []domain.Change) {
	if len(found) == 1 && found[0].Kind == domain.ChangeLink {
		if other := s.text.relink(found[0]); s.try(other).passes {
			singles = slices.Insert(singles, 0, other)
		}
	}
	covered := s.text.covered(found)
	for _, e := range enough {
		t := &s.text.terms[e.phrase[0]]
		if !slices.ContainsFunc(t.tokens, func(i int) bool { return covered[i] != 0 }) {
			e.Text = t.text
			e.Domain = t.domain
			singles = append(singles, e)
		}
	}
	for _, e := range singles {
		e.Rules = s.explained()
		all = append(all, e.Change)
	}
	return all
}

// explained returns the rules that the search is about.
func (s *search) explained() []string {
	return slices.DeleteFunc(slices.Clone(s.original), func(r string) bool { return slices.Contains(s.ignored, r) })
}

// try replays the item with some edits. Past the limits, nothing passes.
func (s *search) try(edits ...edit) (r result) {
	if s.truncated = s.truncated || s.replays >= domain.MaxExplanationReplays || !s.Continue(); s.truncated {
		return r
	}
	s.replays++
	v := &domain.Variant{Item: *s.Item}
	if v.Signals != nil {
		signals := *v.Signals
		v.Signals = &signals
	}
	s.text.remove(&v.Item, s.text.covered(edits))
	for _, e := range edits {
		if e.set != nil {
			e.set(v)
		}
	}
	d := s.Evaluate(v)
	for i := range d.Rules {
		o := &d.Rules[i]
		if s.stopsWith(o) {
			s.stops[o.Rule]++
		}
		if slices.Contains(s.ignored, o.Rule) {
			continue
		}
		if slices.Contains(s.original, o.Rule) {
			r.weight += int(o.Score)
		}
		if s.stopsWith(o) {
			r.stopping, r.weight = append(r.stopping, o.Rule), r.weight+int(o.Effect())*domain.FullScore
		}
	}
	r.passes = r.stopping == nil && d.Deciding() != nil // content on which every rule abstains is held
	return r
}

// rankedGroups is how many replays the ranking may use. A text with more terms is ranked in groups of them.
const rankedGroups = 96

// rank sorts terms by the effect of removing them, the strongest first. Links and rare terms win ties. It also
// returns the terms of which it has seen that removing just one is enough.
func (s *search) rank(terms []edit) (ranked, enough []edit) {
	weights := map[int]int{}
	for group := range slices.Chunk(terms, len(terms)/rankedGroups+1) {
		r := s.try(group...)
		for _, e := range group {
			weights[e.phrase[0]] = r.weight
		}
		if r.passes && len(group) == 1 {
			enough = append(enough, group[0])
		}
	}
	slices.SortStableFunc(terms, func(a, b edit) int {
		return cmp.Or(weights[a.phrase[0]]-weights[b.phrase[0]], s.text.compareTerms(a.phrase[0], b.phrase[0]))
	})
	return terms, enough
}

// removal returns a small set of terms without which the item passes, together with the fixed edits. It is nil if it
// finds none. It removes few terms first, because a nearly empty text may be stopped for other reasons.
func (s *search) removal(terms, fixed []edit) []edit {
	for n := 1; n < 2*len(terms); n *= 2 {
		if some := slices.Concat(terms[:min(n, len(terms))], fixed); s.try(some...).passes {
			return s.shrink(some)
		}
	}
	return nil
}

// combination searches for causes among terms and facts together.
func (s *search) combination(terms, facts []edit) (found []edit) {
	if s.try(facts...).passes {
		found = s.shrink(facts)
	} else {
		found = s.removal(terms, facts)
	}
	for i := range found {
		found[i] = s.least(found[i], without(found, i, i+1))
	}
	return found
}

// shrink takes back as many of the edits as it can, starting with the last ones. The edits must pass, and so does the
// result. Unless the search is truncated, no single edit of the result can be taken back.
func (s *search) shrink(edits []edit) []edit {
	for size := (len(edits) + 1) / 2; len(edits) > 1 && !s.truncated; size = (size + 1) / 2 {
		before := len(edits)
		for end := before; end > 0; end -= size {
			if rest := without(edits, max(end-size, 0), end); len(rest) > 0 && s.try(rest...).passes {
				edits = rest
			}
		}
		if size == 1 && len(edits) == before {
			break
		}
	}
	return edits
}

func without(edits []edit, from, to int) []edit { return slices.Concat(edits[:from], edits[to:]) }

const (
	// maxCauses is the most edits that are examined one by one. With more, the cause is the wording as a whole.
	maxCauses = 8
	maxPhrase = 12 // tokens
	// phraseMargin is how much higher the score may be if a word's neighbor is removed in its place.
	phraseMargin = domain.FullScore / 20
)

// widen extends words to phrases. A rule that looks for "free money" passes without either word, and the cause is both.
func (s *search) widen(found []edit) []edit {
	if len(found) > maxCauses {
		return found
	}
	found = slices.Clone(found)
	limit := s.try(found...).weight + phraseMargin
	for i := range found {
		others := without(found, i, i+1)
		for grown := found[i].Kind == domain.ChangeWords; grown && len(found[i].phrase) < maxPhrase; {
			grown = false
			for _, n := range s.text.neighbors(found[i].phrase) {
				swapped := s.try(append(others, n.alone)...)
				grown = swapped.passes && swapped.weight <= limit && s.try(append(others, n.joined)...).passes
				if grown {
					found[i] = n.joined
					break
				}
			}
		}
	}
	return s.shrink(found)
}

// describe turns edits into changes, each with the rules that stop the item without it, or with all rules if that is
// not known. Removed words that follow each other become one change.
func (s *search) describe(found []edit) (changes []domain.Change) {
	rules := make([][]string, len(found))
	for i := range found {
		if len(found) == 1 || len(found) > maxCauses {
			rules[i] = s.explained()
		} else if rules[i] = s.try(without(found, i, i+1)...).stopping; rules[i] == nil {
			rules[i] = s.explained()
		}
	}
	changes = s.text.changes(found, rules)
	for i, e := range found {
		if e.set != nil {
			e.Rules = rules[i]
			changes = append(changes, e.Change)
		}
	}
	return changes
}
