package host

import (
	"bytes"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/tetratelabs/wazero/api"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/rulefield"
	"ticketing/internal/text/letters"
	"ticketing/internal/text/links"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// A searcher holds what one call has found out for a rule set's searches. Its memory is reused for the next call.
type searcher struct {
	results     []searchResult // by search
	subjects    []subjectState
	links       []links.Link
	hasLinks    bool
	language    string
	hasLanguage bool

	// Scratch for scanning one string.
	folded  words.Folded
	pending []pendingMatch // by word set
	touched []int32        // the sets whose pending match is not zero
	budget  int            // candidates left
	nfa     nfaScratch
}

type searchResult struct {
	done  bool
	truth truth
	entry string
}

// A subjectState is a subject of the present item.
type subjectState struct {
	loaded, known, scanned bool
	overflow               bool // the scan exceeded maxCandidates
	strings                []string
	found                  []setResult // by word set

	// The strings in the forms that regular expressions need; zero until they do.
	chars    int
	caseless []byte // scratch
	literals []bool // which of the rule set's literals occur
	text     nfaText
}

type setResult struct {
	strings int32 // how many of the subject's strings have a match
	entry   int32 // that matched first
}

// A pendingMatch is the state of a word set while one string is scanned.
type pendingMatch struct {
	found        bool
	entry, start int32 // of the match that starts first, among those that no exception has covered
	// The exception that ended last. A match with the same end is reported after it.
	exceptStart, exceptEnd int32
}

// reset invalidates the results of the previous call, and keeps the buffers.
func (s *searcher) reset() {
	clear(s.results)
	for i := range s.subjects {
		s.subjects[i].loaded = false
	}
	s.hasLinks = false
	s.hasLanguage = false
}

// A truth is the result of a search, as the import condition returns it.
type truth int32

const (
	isUnknown = truth(abi.NoEntry)
	isFalse   = truth(0)
	isTrue    = truth(1)
)

func truthOf(b bool) truth {
	if b {
		return isTrue
	}
	return isFalse
}

// ruleArgs checks the arguments (index, ptr, limit) of condition and rule_text. It returns Denied during startup,
// BadArgument if index is not below count or limit is negative, and otherwise 0.
func (c *call) ruleArgs(stack []uint64, count int) abi.ErrorCode {
	switch {
	case c.view == nil:
		return abi.Denied
	case uint64(uint32(stack[0])) >= uint64(count) || int32(stack[2]) < 0:
		return abi.BadArgument
	}
	return 0
}

// importRuleText implements rule_text(index, ptr, limit). It returns the length of one of the rule set's texts, and
// copies the text to the guest if it fits.
func importRuleText(c *call, memory api.Memory, stack []uint64) {
	texts := c.ruleSet().texts
	if e := c.ruleArgs(stack, len(texts)); e != 0 {
		stack[0] = errorResult(e)
		return
	}
	stack[0] = c.copyToGuest(memory, stack[1], int32(stack[2]), []byte(texts[uint32(stack[0])]))
}

// importCondition implements condition(search, ptr, limit). It runs a search at most once per call, and returns its
// truth. If the search returns an entry, the entry's length is added to the result, and the entry is copied to the
// guest if it fits.
func importCondition(c *call, memory api.Memory, stack []uint64) {
	searches := c.ruleSet().searches
	if e := c.ruleArgs(stack, len(searches)); e != 0 {
		stack[0] = errorResult(e)
		return
	}
	if c.searcher.results == nil {
		c.searcher.results = make([]searchResult, len(searches))
	}
	r := &c.searcher.results[uint32(stack[0])]
	if !r.done {
		r.truth, r.entry = c.runSearch(&searches[uint32(stack[0])])
		r.done = true
	}
	result := r.truth
	if r.entry != "" {
		result += truth(c.copyToGuest(memory, stack[1], int32(stack[2]), []byte(r.entry)))
	}
	stack[0] = api.EncodeI32(int32(result))
}

// ruleSet returns the compiled rule set, or an empty one if the instance was started without a configuration.
func (c *call) ruleSet() *ruleSet {
	if r := c.loaded.config.rules; r != nil {
		return r
	}
	return &ruleSet{}
}

// runSearch evaluates a search and charges its fuel. Reads of the language and of other rules' outcomes are recorded
// for replay. The result is isUnknown if the item lacks the value. Only a search for words or domains returns the entry
// that matched.
func (c *call) runSearch(s *search) (result truth, entry string) {
	switch s.kind {
	case searchLinkCount:
		return s.compare(float64(len(c.links()))), ""
	case searchBodyLength:
		body := strings.TrimSpace(c.view.item.Body())
		c.charge(len(body) / 16)
		return s.compare(float64(countChars(body))), ""
	case searchNotEvent:
		return truthOf(!c.view.item.Event), ""
	case searchLanguage:
		if c.language() == "" {
			return isUnknown, ""
		}
		return truthOf(slices.Contains(s.entries, c.language())), ""
	case searchLabels:
		c.charge(costState * len(s.entries))
		n := c.recordedInput(func() int64 { return c.view.findLabel(s.entries) })
		return truth(min(n, 1)), ""
	case searchImages: // no entry is returned, because a rule's message could show it to the author
		return c.searchImages(s), ""
	case searchNewcomer:
		if value := conditions.NewcomerValue(s.field, c.view.item.Signals); value >= 0 {
			return s.compare(float64(value)), ""
		}
		return isUnknown, ""
	case searchOrigin: // recorded, because moving a topic changes the space in its evidence
		c.charge(costState)
		found := truthOf(slices.Contains(s.entries, conditions.OriginOf(c.view.item)))
		return truth(c.recordedInput(func() int64 { return int64(found) })), ""
	case searchModelVerdict:
		c.charge(costState)
		return truth(c.recordedInput(func() int64 { return int64(c.view.hasModelVerdict(s.entries)) })), ""
	case searchScore:
		c.charge(costState)
		if score := c.recordedInput(func() int64 { return c.view.score(s.plugin, s.label) }); score >= 0 {
			return s.compare(float64(score) / 100), ""
		}
		return isUnknown, ""
	}

	result = isUnknown
	for _, n := range s.subjects {
		if state := c.subject(n); state.known {
			found, entry := c.searchSubject(s, n, state)
			if result = max(result, found); result == isTrue {
				return result, entry
			}
		}
	}

	if s.alternative != nil {
		return c.runSearch(s.alternative)
	}
	return result, ""
}

// searchSubject evaluates a search on the n-th subject, which the item must have. Only searchWords returns the entry
// that matched. The result is isUnknown for an invalid number, and if the scan exceeded maxCandidates.
func (c *call) searchSubject(s *search, n int, state *subjectState) (result truth, entry string) {
	switch s.kind {
	case searchNumber:
		value, err := strconv.ParseFloat(state.strings[0], 64)
		if err != nil || math.IsNaN(value) || math.IsInf(value, 0) {
			return isUnknown, ""
		}
		return s.compare(value), ""
	case searchIdentifier: // the entry is not returned, because decisions keep it after the author is erased
		return truthOf(c.matchIdentifier(s, state.strings[0])), ""
	case searchIncludes: // the entry is not returned, because a rule's message could show a label to the author
		c.charge(costState * len(s.entries))
		return truthOf(slices.ContainsFunc(state.strings, func(have string) bool {
			return slices.Contains(s.entries, have)
		})), ""
	case searchPatterns:
		return truthOf(c.matchPatterns(s.patterns, state)), ""
	}

	if !state.scanned {
		c.scanSubject(n, state)
	}
	if state.overflow {
		return isUnknown, ""
	}

	found := state.found[s.set]
	if s.kind == searchOutside {
		return truthOf(int(found.strings) < len(state.strings)), ""
	}
	if found.strings == 0 {
		return isFalse, ""
	}
	return isTrue, strings.Trim(c.loaded.config.rules.wordSets[s.set].entries[found.entry], "*")
}

func (s *search) compare(value float64) truth {
	return truthOf(conditions.Compare(value, s.op, s.number))
}

// subject returns the state of the rule set's n-th subject, with its strings loaded.
func (c *call) subject(n int) *subjectState {
	all := c.loaded.config.rules.subjects
	if c.searcher.subjects == nil {
		c.searcher.subjects = make([]subjectState, len(all))
	}
	s := &c.searcher.subjects[n]
	if !s.loaded {
		s.scanned = false
		s.chars = 0
		s.literals = s.literals[:0]
		s.text.positions = s.text.positions[:0]
		s.strings, s.known = c.stringsOf(all[n], s.strings[:0])
		for i := 0; all[n].normalized && i < len(s.strings); i++ {
			s.strings[i] = conditions.NormalizeSpace(s.strings[i])
		}
		s.loaded = true
	}
	return s
}

// stringsOf appends the strings of a subject, and reports whether the item has it. Link subjects are always known, even
// without links, and finding the links costs fuel.
func (c *call) stringsOf(s subject, to []string) (_ []string, known bool) {
	item := c.view.item
	if s.field == conditions.FieldAddedLines {
		c.charge(costNorm * comparedBytes(item))
	}
	if declared := rulefield.ByCondition(s.field); declared != nil {
		return declared.Strings(to, item, s.param)
	}
	if s.body {
		return append(to, item.Body()), true
	}

	switch s.field {
	case conditions.FieldText:
		return append(to, item.Text), true
	case conditions.FieldTitle:
		return append(to, item.Title), item.Kind == domain.KindPost || item.Title != ""
	case conditions.FieldTags:
		return rulefield.ByID(rulefield.Tags).Strings(to, item, "")
	case conditions.FieldName:
		return append(to, item.Author.Name), item.Author.Name != ""
	case conditions.FieldHandle:
		handle := signalsOf(item).Handle
		return append(to, handle), handle != ""
	case conditions.FieldAuthorID:
		id := item.AuthorID()
		return append(to, id), id != ""
	case conditions.FieldEmailDomain:
		name := signalsOf(item).EmailDomain
		return append(to, name), name != ""
	case conditions.FieldAttribute:
		value, ok := signalsOf(item).Attributes[s.param]
		return append(to, value), ok
	}

	for _, l := range c.links() {
		if s.field == conditions.FieldLinkDomain {
			to = append(to, l.Host())
		} else {
			to = append(to, l.Address)
		}
	}
	return to, true
}

// links returns the links in the item's title and text. It finds them, and charges for that, once per call.
func (c *call) links() []links.Link {
	s := &c.searcher
	if s.hasLinks {
		return s.links
	}

	s.links = s.links[:0]
	for _, id := range [...]abi.FieldID{abi.FieldTitle, abi.FieldText} {
		if f := c.view.field(uint32(id)); f != nil {
			c.charge(costNorm * len(f.Text))
			n := len(s.links)
			text := c.view.matchText(f).Text
			s.links = links.Append(s.links, text)
			if c.view.version >= words.V4 {
				s.links = s.links[:n+len(links.Refine(s.links[n:], text))]
			}
		}
	}

	s.hasLinks = true
	return s.links
}

// maxCandidates bounds the time that scanning a subject takes. A text can exceed it only if folding makes it several
// times longer, and if many conditions list its single letters.
const maxCandidates = conditions.MaxSameEnding * (domain.MaxBody + domain.MaxTitle)

// scanSubject looks for all word sets in each string of the n-th subject, charges fuel for each string, and stores the
// results in state. They are incomplete if it sets state.overflow.
func (c *call) scanSubject(n int, state *subjectState) {
	rules := c.loaded.config.rules
	if state.found == nil {
		state.found = make([]setResult, len(rules.wordSets))
		c.searcher.pending = make([]pendingMatch, len(rules.wordSets))
	}
	clear(state.found)
	c.searcher.budget = maxCandidates
	of := rules.subjects[n]
	for _, s := range state.strings {
		text := &c.searcher.folded
		if f := c.view.field(uint32(abi.FieldText)); f != nil && of.field == conditions.FieldText && !of.body {
			text = c.view.matchText(f) // other rules and the links need it too
		} else {
			c.view.folder.Fold(text, s)
		}
		c.charge(costImport + max(len(s), len(text.Text))*costScan*max(rules.words.Ending(), 1))
		c.searcher.scan(rules, text, &c.view.trail, state.found)
	}

	state.scanned = true
	state.overflow = c.searcher.budget < 0
	if c.loaded.config.foldLetters && !state.overflow {
		c.scanPlainLetters(of, state)
	}
}

// scanPlainLetters adds the matches that a title, a text or a name has only after letter folding. It uses what is left
// of the budget.
func (c *call) scanPlainLetters(of subject, state *subjectState) {
	var plain string
	switch {
	case of.field == conditions.FieldText && !of.body:
		plain = c.view.inPlainLetters().item.Text
	case of.body, of.field == conditions.FieldTitle, of.field == conditions.FieldName:
		plain = letters.Fold(state.strings[0])
	default:
		return
	}
	if plain == state.strings[0] {
		return
	}

	rules := c.loaded.config.rules
	text := &c.searcher.folded
	c.view.folder.Fold(text, plain)
	c.charge(costImport + len(text.Text)*costScan*max(rules.words.Ending(), 1))
	c.searcher.scan(rules, text, &c.view.trail, state.found)
}

// scan counts one string in found for each word set that matches it. A match must satisfy the set's anchor, ignoring
// surrounding whitespace, and must not lie inside an exception. The scan spends s.budget, and stops when that runs out.
func (s *searcher) scan(rules *ruleSet, text *words.Folded, trail *words.Trail, found []setResult) {
	start := int32(len(text.Text) - len(bytes.TrimLeft(text.Text, spaces)))
	end := int32(len(bytes.TrimRight(text.Text, spaces)))
	hostEnd := end
	if i := bytes.IndexAny(text.Text[:min(len(text.Text), links.MaxHost)], "/?#"); i >= 0 {
		hostEnd = int32(i)
	}
	s.budget = text.Every(rules.words, trail, s.budget, func(m words.Match) {
		switch set := &rules.wordSets[m.Set]; {
		case set.excepts >= 0:
			s.touch(set.excepts).except(m)
		case set.anchor&atStart != 0 && m.Start != start, set.anchor&atEnd != 0 && m.End != end,
			set.anchor == atHostEnd && (m.Start >= hostEnd || m.End < hostEnd):
		default:
			s.touch(m.Set).add(m)
		}
	})
	for _, set := range s.touched {
		if p := s.pending[set]; p.found {
			found[set].strings++
			if found[set].strings == 1 {
				found[set].entry = p.entry
			}
		}
		s.pending[set] = pendingMatch{}
	}

	s.touched = s.touched[:0]
}

const spaces = " \t\n\v\f\r"

// touch returns a set's pending match, and lists the set in s.touched on first use. The caller must then call add or
// except on it, or the set could be listed twice.
func (s *searcher) touch(set int32) *pendingMatch {
	p := &s.pending[set]
	if !p.found && p.exceptEnd == 0 {
		s.touched = append(s.touched, set)
	}
	return p
}

// add keeps m if it starts before the match so far, and the latest exception does not cover it.
func (p *pendingMatch) add(m words.Match) {
	covered := m.End == p.exceptEnd && m.Start >= p.exceptStart
	if !covered && (!p.found || m.Start < p.start) {
		p.found = true
		p.entry = m.Number
		p.start = m.Start
	}
}

// except handles a match m of an exception. It discards the pending match if m covers it, and remembers m for add.
// Matches arrive in the order of their ends, so if m covers the one that starts first, it covers all so far.
func (p *pendingMatch) except(m words.Match) {
	if p.found && p.start >= m.Start {
		p.found = false
	}
	if m.End != p.exceptEnd {
		p.exceptStart = m.Start
		p.exceptEnd = m.End
	}
}
