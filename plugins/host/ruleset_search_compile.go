package host

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/rulefield"
	"ticketing/plugins/abi"
)

// maxListBytes bounds the entries of all word sets of one rule set.
const maxListBytes = 2 * domain.MaxList

// searchedFields are the fields that the host evaluates, with what a manifest must declare for each. Those without a
// field of the ABI need the capability outcomes.
var searchedFields = map[string]abi.Fields{
	conditions.FieldContent:     1<<abi.FieldTitle | 1<<abi.FieldText,
	conditions.FieldText:        1 << abi.FieldText,
	conditions.FieldTitle:       1 << abi.FieldTitle,
	conditions.FieldTags:        1 << abi.FieldText, // which ends with them
	conditions.FieldLinkDomain:  1<<abi.FieldTitle | 1<<abi.FieldText,
	conditions.FieldLinkURL:     1<<abi.FieldTitle | 1<<abi.FieldText,
	conditions.FieldLinkCount:   1<<abi.FieldTitle | 1<<abi.FieldText,
	conditions.FieldLanguage:    1 << abi.FieldLanguage,
	conditions.FieldEmailDomain: 1 << abi.FieldEmailDomain,
	conditions.FieldName:        1 << abi.FieldAuthorName,
	conditions.FieldHandle:      1 << abi.FieldAuthorHandle,
	conditions.FieldAuthorID:    1 << abi.FieldAuthorID,
	conditions.FieldAttribute:   1 << abi.FieldAttributes,
	conditions.FieldOrigin:      1 << abi.FieldKind,
	conditions.FieldLabels:      0,
	conditions.FieldScore:       0,
	conditions.FieldLabelScore:  0,

	conditions.FieldImageCount:      abi.ImageFields,
	conditions.FieldImageLists:      abi.ImageFields,
	conditions.FieldImageExactLists: abi.ImageFields,
	conditions.FieldImageDistance:   abi.ImageFields,
	conditions.FieldImageSide:       abi.ImageFields,
	conditions.FieldImageAnimated:   abi.ImageFields,

	conditions.FieldMailboxBanned:      newcomerFields,
	conditions.FieldNetworkBanned:      newcomerFields,
	conditions.FieldKeyBanned:          newcomerFields,
	conditions.FieldNetworkNewcomers:   newcomerFields,
	conditions.FieldNetworkEstablished: newcomerFields,
	conditions.FieldChallengePassed:    newcomerFields,

	conditions.FieldModelVerdict:    0,
	conditions.FieldModelScore:      0,
	conditions.FieldModelLabelScore: 0,
}

// neededFields returns what a manifest must declare for a field of the catalog, and whether the host evaluates it. The
// guest learns only whether a search matched, so the fields of package rulefield need no declaration of their own.
func neededFields(field string) (need abi.Fields, searched bool) {
	if rulefield.ByCondition(field) != nil {
		return 1 << abi.FieldText, true
	}
	need, searched = searchedFields[field]
	return need, searched
}

// readsBodyFor reports whether a leaf of the current rule reads the body in place of the text.
func (c *ruleCompiler) readsBodyFor(n *conditions.Node) bool { return c.readsBody && n.DependsOnBody() }

// newcomerFields stands for the facts about newcomers, which have no field of their own in the ABI.
const newcomerFields abi.Fields = 1 << abi.FieldAccountAge

// A subject is a field whose strings are searched. All its searches share one scan.
type subject struct {
	field, param string
	normalized   bool // by [conditions.NormalizeSpace]
	body         bool // the field text stands for the body
}

// A search is a leaf that the host evaluates.
type search struct {
	kind     searchKind
	subjects []int // one match in any of them is enough
	set      int   // of wordSets
	patterns *patternGroup
	// alternative is tried if the patterns do not match.
	alternative *search

	entries       []string // languages, labels, verdicts, origins, hash lists or sorted identifiers
	field         string   // of an identifier, of images or about a newcomer
	plugin, label string   // of a score
	op            string
	number        float64
}

type searchKind uint8

const (
	searchWords   searchKind = iota
	searchOutside            // a string has no match
	searchPatterns
	searchNumber // in an attribute
	searchLinkCount
	searchLanguage
	searchLabels
	searchScore
	searchModelVerdict
	searchIdentifier
	searchImages
	searchNewcomer
	searchOrigin
	searchBodyLength
	searchIncludes // a string of the subject equals an entry
	searchNotEvent
)

// A wordSet is one set of the rule set's finder.
type wordSet struct {
	anchor  anchor
	entries []string
	// excepts is the set whose matches do not count inside this set's matches, or -1.
	excepts int32
}

// An anchor says where in a string a match must be.
type anchor uint8

const (
	atStart anchor = 1 << iota
	atEnd
	atHostEnd // the match includes the end of the host name that the string starts with
)

func usesLists(n *conditions.Node) bool {
	return n.Op == conditions.OpInList || n.Op == conditions.OpOutsideList
}

// isAllowlist reports whether a leaf matches the domains that are not among its entries.
func isAllowlist(n *conditions.Node) bool {
	return n.Op == conditions.OpOutsideDomains || n.Op == conditions.OpOutsideList
}

// anchorOf returns where a leaf's entries must match, or 0 for anywhere, and whether they are domains. For an allowlist
// or an email domain, the match must include the end of the host name. Other link domains are searched for anywhere in
// the text and the title.
func anchorOf(n *conditions.Node) (a anchor, domains bool) {
	op, _ := n.Operator()
	domains = op.Value == conditions.Domains || op.Value == conditions.DomainList
	if domains && (isAllowlist(n) || n.Field == conditions.FieldEmailDomain) {
		return atHostEnd, true
	}
	return map[string]anchor{
		conditions.OpStartsWith: atStart,
		conditions.OpEndsWith:   atEnd,
		conditions.OpEquals:     atStart | atEnd,
	}[n.Op], domains
}

// wordSetKey is equal for leaves that can share a word set.
func wordSetKey(n *conditions.Node) string {
	a, domains := anchorOf(n)
	if conditions.IsIdentifier(n.Field) { // which has a search of its own instead
		return fmt.Sprintf("%s %s %q", n.Field, n.Op, n.Strings())
	}
	return fmt.Sprintf("%d %t %s %q %q", a, domains, n.Op, n.Strings(), n.Except)
}

// compileSearch compiles a leaf and returns its index in c.searches, which equal leaves share. It fails if the manifest
// lacks a field or capability that the leaf needs, and sets c.readsOutcomes if the leaf reads outcomes.
func (c *ruleCompiler) compileSearch(path string, n *conditions.Node) (int, error) {
	body := c.readsBodyFor(n)
	key := fmt.Sprintf("%q %s %#v %q %t", n.Field, n.Op, n.Value, n.Except, body)
	if number, ok := c.searchOf[key]; ok {
		return number, nil
	}

	f, param, _ := conditions.FieldOf(n.Field)
	need, _ := neededFields(f.Name)
	if f.Name == conditions.FieldLength {
		need = 1 << abi.FieldLength
	}
	if missing := need &^ c.module.fields; missing != 0 {
		return 0, conditionError(path+".field",
			"the plugin does not declare the field %q; activate a version that does",
			missing.Words()[0])
	}
	if need == 0 {
		c.readsOutcomes = true
	}
	if c.readsOutcomes && !c.module.can.Has(abi.CanReadOutcomes) {
		return 0, conditionError(path+".field", `the plugin does not declare the capability "outcomes"`)
	}

	s, err := c.newSearch(path, n, subject{field: f.Name, param: param, body: body})
	c.searchOf[key] = len(c.searches)
	c.searches = append(c.searches, s)
	return len(c.searches) - 1, err
}

// newSearch builds the kind of search that a leaf's field and operator call for.
func (c *ruleCompiler) newSearch(path string, n *conditions.Node, of subject) (s search, err error) {
	if searchedFields[of.field] == abi.ImageFields {
		return numberSearch(searchImages, n, of), nil
	}
	if conditions.IsAboutNewcomer(of.field) {
		return numberSearch(searchNewcomer, n, of), nil
	}

	number, isNumber := n.Number()
	switch of.field {
	case conditions.FieldLinkCount:
		return search{kind: searchLinkCount, op: n.Op, number: number}, nil
	case conditions.FieldLength: // the guest compares the length of the whole text
		return search{kind: searchBodyLength, op: n.Op, number: number}, nil
	case conditions.FieldLanguage:
		return search{kind: searchLanguage, entries: n.Strings()}, nil
	case conditions.FieldOrigin:
		return search{kind: searchOrigin, entries: n.Strings()}, nil
	case conditions.FieldLabels:
		return search{kind: searchLabels, entries: n.Strings()}, nil
	case conditions.FieldScore:
		return search{kind: searchScore, plugin: of.param, op: n.Op, number: number}, nil
	case conditions.FieldLabelScore:
		return search{kind: searchScore, label: of.param, op: n.Op, number: number}, nil
	case conditions.FieldModelVerdict:
		return search{kind: searchModelVerdict, entries: n.Strings()}, nil
	case conditions.FieldModelScore, conditions.FieldModelLabelScore:
		return search{kind: searchScore, plugin: domain.ModelRule, label: of.param, op: n.Op, number: number}, nil
	}

	if n.Op == conditions.OpMatches {
		if s, err = c.patternSearch(n, of); err != nil {
			err = conditionError(path+".value", "%v", err)
		}
		return s, err
	}

	s.subjects = c.subjectsOf(n, of)
	switch yes, isBool := n.Bool(); {
	case isNumber:
		s.kind = searchNumber
		s.op = n.Op
		s.number = number
	case isBool:
		s.kind = searchIncludes
		s.entries = []string{strconv.FormatBool(yes)}
	case n.Op == conditions.OpIncludes, of.field == conditions.FieldCategory, of.field == conditions.FieldTopicID:
		s.kind = searchIncludes
		s.entries = n.Strings()
	case conditions.IsIdentifier(n.Field):
		return c.identifierSearch(path, n, s)
	default:
		if isAllowlist(n) {
			s.kind = searchOutside
		}
		s.set, err = c.wordSet(path, n)
	}
	return s, err
}

// subjectsOf returns the indices in c.subjects of the subjects that a leaf searches, and adds those that are missing.
// of is the field that the leaf names, which is not always the one that is searched.
func (c *ruleCompiler) subjectsOf(n *conditions.Node, of subject) (numbers []int) {
	list := []subject{of}
	_, domains := anchorOf(n)
	switch link := of.field == conditions.FieldLinkDomain; {
	case link && isAllowlist(n): // a listed domain may have a path
		list = []subject{{field: conditions.FieldLinkURL}}
	case link && domains, of.field == conditions.FieldContent: // a listed domain counts however it is written
		list = []subject{{field: conditions.FieldText}, {field: conditions.FieldTitle}}
	}

	for _, s := range list {
		s.normalized = of.normalized
		s.body = of.body && s.field == conditions.FieldText
		if !slices.Contains(c.subjects, s) {
			c.subjects = append(c.subjects, s)
		}
		numbers = append(numbers, slices.Index(c.subjects, s))
	}
	return numbers
}

// wordSet adds a leaf's entries and exceptions to the finder, and returns the number of the entries' set.
func (c *ruleCompiler) wordSet(path string, n *conditions.Node) (int, error) {
	key := wordSetKey(n)
	if set, ok := c.wordSetOf[key]; ok {
		return set, nil
	}

	entries, err := c.entriesOf(path, n)
	if err != nil {
		return 0, err
	}

	set := len(c.wordSets)
	a, domains := anchorOf(n)
	c.wordSetOf[key] = set

	// Validation has rejected inline entries without anything to match. Those in a stored list are skipped.
	if domains || n.Op == conditions.OpContainsWord || usesLists(n) {
		entries, _ = c.finder.add(set, 0, wordList{entries, domains})
	} else {
		anywhere := make([]string, len(entries))
		for i, entry := range entries {
			anywhere[i] = "*" + strings.Trim(entry, "*") + "*"
		}
		c.finder.add(set, 0, wordList{entries: anywhere})
	}
	c.wordSets = append(c.wordSets, wordSet{a, entries, -1})

	if len(n.Except) > 0 {
		c.wordSets = append(c.wordSets, wordSet{excepts: int32(set)})
		c.finder.add(set+1, 0, wordList{entries: n.Except})
	}
	return set, nil
}

// entriesOf returns a leaf's inline entries, or the entries of the stored lists that it names. Every read of a list
// counts toward maxListBytes, even if another leaf has read the same list.
func (c *ruleCompiler) entriesOf(path string, n *conditions.Node) (entries []string, _ error) {
	if !usesLists(n) {
		return n.Strings(), nil
	}

	for _, name := range n.Strings() {
		text, err := c.fetch(c.config.NamedLists[name].Digest)
		if domain.KindOf(err) == domain.NotFound {
			return nil, conditionError(path+".value", "this version of the list %q is not stored on the server", name)
		} else if err != nil {
			return nil, err
		}
		c.listBytes += len(text)
		if c.listBytes > maxListBytes {
			return nil, conditionError(path+".value", "the rules use more than %d MiB of lists in total",
				maxListBytes>>20)
		}
		entries = append(entries, domain.ListEntries(text)...)
	}
	return entries, nil
}
