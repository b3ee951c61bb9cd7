package host

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"regexp/syntax"
	"strings"

	"ticketing/internal/text/words"
)

// Limits on the parts of a configuration that the host compiles.
const (
	maxSets     = 64       // sets in each of match, regex and lists
	maxPatterns = 256      // regular expressions per configuration
	maxPattern  = 1 << 10  // bytes per regular expression
	maxProgram  = 2_000    // regular expression instructions per set
	maxPrograms = 20_000   // regular expression instructions per configuration
	maxSearched = 64 << 10 // bytes of a field that regular expressions search
)

// A compiledConfig holds the parts of a rule's configuration that the host compiles, and the rest for the guest.
type compiledConfig struct {
	words *words.Finder // nil if there are none
	// disguised finds the words that must also match when they are obfuscated. It is nil if there are none.
	disguised *words.Finder
	// sharedLists keeps the long lists of all finders in memory; see listCache.
	sharedLists []*sharedList
	regexSets   []regexSet
	lists       []words.Set
	guest       []byte   // the JSON passed to tk_init
	rules       *ruleSet // nil without the capability conditions
	idle        bool     // the rule evaluates conditions, but has none that could match

	foldLetters bool // see foldsLetters
}

// scanCost returns the fuel for searching n bytes for the configuration's words.
func (s *compiledConfig) scanCost(n int) int {
	if s.words == nil {
		return costScan * n
	}
	cost := costScan * n * max(s.words.Ending(), 1)
	if s.disguised != nil {
		cost += costNorm*n + costScan*n*max(s.disguised.Ending(), 1)
	}
	return cost
}

// compileConfig compiles the members match, regex and lists of a rule's configuration for a version of text matching.
// References to stored lists in match must be resolved first (see withLists). Errors are worded for the rule's author.
func compileConfig(v words.Version, config []byte) (*compiledConfig, error) {
	s, err := compileConfigWithin(v, words.MaxEnding, config)
	if err != nil && v > words.V2 {
		// V3 merges more letters, so more words can be endings of each other. Lists that V2 accepted must still load.
		if _, before := compileConfigWithin(words.V2, words.MaxEnding, config); before == nil {
			return compileConfigWithin(v, len(config), config)
		}
	}
	return s, err
}

// compileConfigWithin is compileConfig with a limit on how many words may end at the same position of a text.
func compileConfigWithin(v words.Version, maxEnding int, config []byte) (*compiledConfig, error) {
	members := map[string]json.RawMessage{}
	if len(config) > 0 {
		if err := json.Unmarshal(config, &members); err != nil || members == nil {
			return nil, errors.New("the configuration is not a JSON object")
		}
	}

	s := &compiledConfig{}
	if err := s.parseMatch(v, maxEnding, members); err != nil {
		return nil, err
	}
	if err := s.parseRegex(v, members); err != nil {
		return nil, err
	}
	if err := s.parseLists(v, members); err != nil {
		return nil, err
	}

	guest, err := marshal(members)
	s.guest = guest
	return s, err
}

// marshal encodes JSON for guests: compact, and without HTML escaping.
func marshal(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), err
}

// A patternSet is one element of match, regex or lists. The host compiles its lists, and the guest gets the rest.
type patternSet struct {
	lists map[string][]string
	rest  map[string]json.RawMessage
}

// extractSets parses the pattern sets in members[name], or returns nil if that member is absent. It rewrites the member
// without the named lists, which leaves the guest's part. A set that is a plain array is shorthand for lists[0].
func extractSets(members map[string]json.RawMessage, name string, lists ...string) ([]patternSet, error) {
	var raw []json.RawMessage
	if m, ok := members[name]; !ok {
		return nil, nil
	} else if err := json.Unmarshal(m, &raw); err != nil || len(raw) > maxSets {
		return nil, fmt.Errorf("%s must be a list of at most %d sets", name, maxSets)
	}

	out := make([]patternSet, len(raw))
	rest := make([]map[string]json.RawMessage, len(raw))
	for i, r := range raw {
		set := patternSet{lists: map[string][]string{}, rest: map[string]json.RawMessage{}}
		var plain []string
		if json.Unmarshal(r, &plain) == nil {
			set.lists[lists[0]] = plain
		} else if err := json.Unmarshal(r, &set.rest); err != nil {
			return nil, fmt.Errorf("%s[%d] must be a list of strings or an object", name, i)
		}
		for _, l := range lists {
			if m, ok := set.rest[l]; !ok {
				continue
			} else if bytes.HasPrefix(m, []byte("{")) && name == "match" {
				return nil, fmt.Errorf("%s[%d].%s must be a list of strings, or name a list of the server; "+
					"without a server, use a config that has the entries", name, i, l)
			} else if err := json.Unmarshal(m, &plain); err != nil {
				return nil, fmt.Errorf("%s[%d].%s must be a list of strings", name, i, l)
			}
			set.lists[l] = plain
			plain = nil
			delete(set.rest, l)
		}
		out[i] = set
		rest[i] = set.rest
	}

	left, err := marshal(rest)
	members[name] = left
	return out, err
}

// parseMatch compiles the words and domains of the member "match" into s.words and s.disguised, and removes them from
// members. Within a set, domains are numbered after words.
func (s *compiledConfig) parseMatch(v words.Version, maxEnding int, members map[string]json.RawMessage) error {
	found, err := extractSets(members, "match", "words", "domains")
	if err != nil || found == nil {
		return err
	}

	b := newFinderBuilder(v)
	for i, set := range found {
		list := set.lists["words"]
		if _, skipped := b.add(i, 0, wordList{entries: list}); skipped != nil {
			return fmt.Errorf("match[%d].words[%d]: %w", i, skipped.index, skipped.err)
		}
		if _, skipped := b.add(i, len(list), wordList{entries: set.lists["domains"], domains: true}); skipped != nil {
			return fmt.Errorf("match[%d].domains[%d]: %w", i, skipped.index, skipped.err)
		}
	}

	s.sharedLists = b.shared
	if s.words, err = b.Build(len(found), maxEnding); err != nil {
		return err
	}
	return s.parseDisguised(v, maxEnding, found)
}

// parseLists compiles the entries of the member "lists" into sets for list_has, and removes them from members.
func (s *compiledConfig) parseLists(v words.Version, members map[string]json.RawMessage) error {
	found, err := extractSets(members, "lists", "entries")
	if err != nil {
		return err
	}

	f := words.NewFolder(v)
	for i, set := range found {
		list := words.Set{}
		for n, entry := range set.lists["entries"] {
			if !list.Add(&f, entry) {
				return fmt.Errorf("lists[%d].entries[%d]: %q has no characters to match", i, n, entry)
			}
		}
		s.lists = append(s.lists, list)
	}
	return nil
}

// A regexSet is one set of regular expressions.
type regexSet struct {
	any  *regexp.Regexp // the alternation of all, to rule out a match in one pass; nil if the set is empty
	each []*regexp.Regexp
	size int // total number of instructions
	// unicode replaces any and each for texts that are not ASCII; nil if the result would be the same
	unicode *unicodeRegexSet
}

// cost returns the fuel for searching n bytes. It assumes the worst case, in which each byte visits every instruction.
func (x *regexSet) cost(n int) int {
	return min(n, maxSearched) * (costRegex + x.size/instructionsPerUnit)
}

// parseRegex compiles the patterns of the member "regex", and removes them from members. It enforces the limits on
// their number and size.
func (s *compiledConfig) parseRegex(v words.Version, members map[string]json.RawMessage) error {
	found, err := extractSets(members, "regex", "patterns")
	if err != nil {
		return err
	}

	patterns := 0
	program := 0
	for i, set := range found {
		var x regexSet
		list := set.lists["patterns"]
		patterns += len(list)
		if patterns > maxPatterns {
			return fmt.Errorf("there are more than %d regular expressions", maxPatterns)
		}
		forms := make([]string, len(list))
		for n, p := range list {
			re, size, err := compileRegex(p)
			if err != nil {
				return fmt.Errorf("regex[%d].patterns[%d]: %w", i, n, err)
			}
			x.size += size
			program += size
			if x.size > maxProgram || program > maxPrograms {
				return errors.New("the regular expressions are too large in total")
			}
			x.each = append(x.each, re)
			if forms[n], err = canonicalRegex(p); err != nil {
				return fmt.Errorf("regex[%d].patterns[%d]: %w", i, n, err)
			}
		}
		if x.any, err = compileAlternation(forms); err == nil && v >= words.V3 {
			x.unicode, err = compileUnicode(list)
		}
		if err != nil {
			return fmt.Errorf("regex[%d]: %w", i, err)
		}
		s.regexSets = append(s.regexSets, x)
	}
	return nil
}

// compileRegex compiles a regular expression, and returns its size in instructions.
func compileRegex(pattern string) (re *regexp.Regexp, size int, err error) {
	if len(pattern) > maxPattern {
		return nil, 0, fmt.Errorf("a regular expression can have at most %d bytes", maxPattern)
	}
	parsed, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return nil, 0, fmt.Errorf("invalid regular expression: %w", err)
	}
	prog, err := syntax.Compile(parsed.Simplify())
	if err != nil {
		return nil, 0, err
	}
	re, err = regexp.Compile(pattern)
	return re, len(prog.Inst), err
}

// canonicalRegex rewrites a pattern so that it can be joined with others. An unterminated \Q, for example, would
// otherwise quote the patterns after it.
func canonicalRegex(pattern string) (string, error) {
	parsed, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return "", err
	}
	return parsed.String(), nil
}

// compileAlternation returns an expression that matches any of the patterns, or nil if there are none.
func compileAlternation(patterns []string) (*regexp.Regexp, error) {
	if len(patterns) == 0 {
		return nil, nil
	}
	return regexp.Compile("(?:" + strings.Join(patterns, ")|(?:") + ")")
}

// find searches the first maxSearched bytes of text. It returns the lowest index of a matching expression in the high
// 32 bits and the offset of its match in the low ones, or words.NoHit. It calls between before it tries each
// expression, so that the caller can abort at a deadline.
func (x *regexSet) find(text string, between func()) words.Hit {
	if len(text) > maxSearched {
		text = text[:maxSearched]
	}
	if x.unicode != nil && !words.IsASCII(text) {
		return x.unicode.find(text, between)
	}
	if x.any == nil || !x.any.MatchString(text) {
		return words.NoHit
	}

	for n, re := range x.each {
		between()
		if at := re.FindStringIndex(text); at != nil {
			return words.Hit(n)<<32 | words.Hit(at[0])
		}
	}
	return words.NoHit
}
