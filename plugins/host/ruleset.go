package host

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// A ruleSet is the compiled property "rules" of a configuration. The host runs its searches. The guest evaluates the
// trees, compares numbers and chooses the verdict. It is immutable.
type ruleSet struct {
	source  []conditions.Rule
	guest   []guestRule                // for each of source, enabled or not
	members map[string]json.RawMessage // the rest of the guest's configuration
	texts   []string                   // for rule_text

	searches      []search
	subjects      []subject
	wordSets      []wordSet
	words         *words.Finder     // of all wordSets; nil if there are none
	literals      *words.Substrings // that the regular expressions require; nil if there are none
	patternRate   int               // the sum of the rates of all pattern groups
	large         bool              // see largeRuleSetHostCalls
	readsOutcomes bool
	testsType     bool // an enabled rule tests the item's type, so the set runs on events
	hasEffects    bool // see addRuleSetEffects
}

// A guestRule is a rule in the form that package abi documents.
type guestRule struct {
	Number        int               `json:"number"`
	Name          *int              `json:"name"`
	Action        conditions.Action `json:"action"`
	Priority      int               `json:"priority"`
	Expires       int64             `json:"expires,omitzero"`
	Note          *int              `json:"note,omitzero"`
	Message       *int              `json:"message,omitzero"`
	Label         *int              `json:"label,omitzero"`
	PriorityLabel *int              `json:"priorityLabel,omitzero"`
	Exempt        []int             `json:"exempt,omitzero"`
	ExemptPlugins []*int            `json:"exemptPlugins,omitzero"`
	When          guestNode         `json:"when"`
}

type guestNode struct {
	All     []guestNode `json:"all,omitzero"`
	Any     []guestNode `json:"any,omitzero"`
	Not     *guestNode  `json:"not,omitzero"`
	Search  *int        `json:"search,omitzero"`
	Several bool        `json:"several,omitzero"`
	Field   string      `json:"field,omitzero"`
	Op      string      `json:"op,omitzero"`
	Value   *int64      `json:"value,omitzero"`
	Text    *int        `json:"text,omitzero"`
}

// A listSource reads a stored list.
type listSource func(domain.Digest) ([]byte, error)

// A ruleCompiler builds a ruleSet.
type ruleCompiler struct {
	*ruleSet
	module  *admittedModule
	version words.Version
	config  *conditions.Config
	fetch   listSource

	finder    *finderBuilder
	groups    []*patternGroup
	listBytes int
	readsBody bool // of the rule that is being compiled
	// The numbers of what has been compiled already.
	textOf, searchOf, wordSetOf map[string]int
}

// DecodeRules reads the properties of a configuration that belong to a rule set. A configuration that is not a JSON
// object gives an empty rule set, and no error.
func DecodeRules(config []byte) (*conditions.Config, error) {
	var members map[string]json.RawMessage
	if len(config) == 0 || json.Unmarshal(config, &members) != nil || members == nil {
		return &conditions.Config{}, nil // compileConfig reports it
	}
	maps.DeleteFunc(members, func(name string, _ json.RawMessage) bool {
		return name != "rules" && name != "namedLists" && name != "regex"
	})
	ours, err := marshal(members)
	if err != nil {
		return nil, err
	}
	return conditions.Decode(ours)
}

// namedLists returns the stored lists that a rule set loads, each as often as it is compiled. It returns nil if config
// cannot be decoded.
func namedLists(config []byte) (all []domain.Digest) {
	if !bytes.Contains(config, []byte(listRefPrefix)) {
		return nil
	}

	c, err := DecodeRules(config)
	if err != nil {
		return nil
	}

	seen := map[string]bool{}
	for _, leaf := range c.Leaves() {
		if key := wordSetKey(leaf); usesLists(leaf) && !seen[key] {
			seen[key] = true
			for _, name := range leaf.Strings() {
				if list, ok := c.NamedLists[name]; ok {
					all = append(all, list.Digest)
				}
			}
		}
	}
	return all
}

// compileRules sets s.rules to the compiled rule set, puts its enabled rules into the guest's configuration, and sets
// s.idle if nothing can match. It does nothing unless the module has the capability "conditions". An invalid rule set
// is Invalid, and wraps a [*conditions.Error].
func (s *compiledConfig) compileRules(module *admittedModule, v words.Version, config []byte, fetch listSource) error {
	if !module.can.Has(abi.CanUseConditions) {
		return nil
	}

	c := &ruleCompiler{
		ruleSet:   &ruleSet{},
		module:    module,
		version:   v,
		fetch:     fetch,
		finder:    newFinderBuilder(v),
		textOf:    map[string]int{},
		searchOf:  map[string]int{},
		wordSetOf: map[string]int{},
	}
	if err := c.compile(config); err != nil {
		return conditions.AsInvalid(err)
	}
	if err := json.Unmarshal(s.guest, &c.members); err != nil {
		return err
	}

	delete(c.members, "rules")
	delete(c.members, "namedLists")
	enabled := slices.DeleteFunc(slices.Clone(c.guest), func(r guestRule) bool { return c.source[r.Number-1].Disabled })
	s.rules = c.ruleSet
	s.sharedLists = append(s.sharedLists, c.finder.shared...)
	s.idle = len(enabled) == 0
	for name, value := range c.members {
		s.idle = s.idle && (name == "judge_staff" || (s.foldLetters && name == "fold_letters") ||
			string(value) == "[]")
	}

	var err error
	s.guest, err = withRules(c.members, enabled)
	return err
}

// conditionError returns an error about the part of a rule set at path.
func conditionError(path, format string, args ...any) error {
	return &conditions.Error{Path: path, Problem: fmt.Sprintf(format, args...)}
}

// withRules encodes a guest's configuration: members, plus the property "rules" if there are any.
func withRules(members map[string]json.RawMessage, rules []guestRule) (_ []byte, err error) {
	members = maps.Clone(members)
	if len(rules) > 0 {
		if members["rules"], err = marshal(rules); err != nil {
			return nil, err
		}
	}
	return marshal(members)
}

// compile decodes and validates a rule set, compiles each rule, even a disabled one, and builds one finder for all word
// sets.
func (c *ruleCompiler) compile(config []byte) (err error) {
	if c.config, err = DecodeRules(config); err != nil {
		return err
	}
	if c.large, err = c.config.ValidateStored(); err != nil {
		return err
	}
	if err := c.config.CheckLists(); err != nil {
		return err
	}

	c.source = c.config.Rules
	c.testsType = c.config.Uses(conditions.FieldType)
	for i := range c.source {
		r, err := c.compileRule(i)
		if err != nil {
			return err
		}
		c.guest = append(c.guest, r)
	}

	c.compileLiterals()
	if len(c.wordSets) == 0 {
		return nil
	}
	if c.words, err = c.finder.Build(len(c.wordSets), conditions.MaxSameEnding); err != nil {
		return conditionError("rules", "%v; combine conditions that list the same words, or shorten the lists", err)
	}
	return nil
}

// compileRule converts the i-th rule to the guest's form. An exemption names a rule of this set, or else a plugin.
func (c *ruleCompiler) compileRule(i int) (_ guestRule, err error) {
	r := &c.source[i]
	g := guestRule{
		Number:   i + 1,
		Name:     c.internText(r.Name),
		Action:   r.Action,
		Priority: r.Priority,
		Note:     c.internText(r.Note),
		Message:  c.internText(r.Message),
		Label:    c.internText(r.Label),
	}
	if g.Action == "" {
		g.Action = conditions.Hold
	}
	if r.Action == conditions.Premoderate || r.Action == conditions.Notify {
		g.Action = conditions.Allow // for the guest, an allow rule that exempts from nothing
		g.Exempt = []int{}
		g.Message = nil
		c.hasEffects = true
	}
	if r.Action == conditions.Premoderate {
		g.PriorityLabel = c.internText(conditions.PremoderationLabel)
	}
	if r.LabelAuthor != nil {
		c.hasEffects = true
	}
	if r.QueuePriority != "" {
		g.PriorityLabel = c.internText(domain.PriorityLabelPrefix + r.QueuePriority)
	}
	if !r.Expires.IsZero() {
		g.Expires = r.Expires.UnixMilli()
	}
	if len(r.Exempt) > 0 {
		g.Exempt = []int{}
	}
	for _, name := range r.Exempt {
		if n := slices.IndexFunc(c.source, func(r conditions.Rule) bool { return r.Name == name }); n >= 0 {
			g.Exempt = append(g.Exempt, n+1)
		} else {
			g.ExemptPlugins = append(g.ExemptPlugins, c.internText(name))
		}
	}

	c.readsBody = r.ReadsBody()
	g.When, err = c.compileNode(fmt.Sprintf("rules[%d].when", i), &r.When)
	if c.testsType && !r.Uses(conditions.FieldType) {
		g.When = c.exceptEvents(g.When)
	}
	return g, err
}

// exceptEvents returns a condition that is false for events, and otherwise equals n. The added leaf has no sentence, so
// explanations leave it out.
func (c *ruleCompiler) exceptEvents(n guestNode) guestNode {
	const noText = -1
	number := slices.IndexFunc(c.searches, func(s search) bool { return s.kind == searchNotEvent })
	if number < 0 {
		number = len(c.searches)
		c.searches = append(c.searches, search{kind: searchNotEvent})
	}
	return guestNode{All: []guestNode{{Search: &number, Text: new(noText)}, n}}
}

// internText adds s to the texts for rule_text unless it is there, and returns its index. It returns nil for "".
func (c *ruleCompiler) internText(s string) *int {
	if s == "" {
		return nil
	}
	n, ok := c.textOf[s]
	if !ok {
		n = len(c.texts)
		c.textOf[s] = n
		c.texts = append(c.texts, s)
	}
	return &n
}

// compileNode converts a condition tree to the guest's form. path locates n in error messages.
func (c *ruleCompiler) compileNode(path string, n *conditions.Node) (g guestNode, err error) {
	switch {
	case n.Not != nil:
		g.Not = new(guestNode)
		*g.Not, err = c.compileNode(path+".not", n.Not)
	case n.All != nil:
		g.All, err = c.compileNodes(path+".all", n.All)
	case n.Any != nil:
		g.Any, err = c.compileNodes(path+".any", n.Any)
	default:
		return c.compileLeaf(path, n)
	}
	return g, err
}

func (c *ruleCompiler) compileNodes(path string, list []conditions.Node) (all []guestNode, err error) {
	all = make([]guestNode, len(list))
	for i := 0; i < len(list) && err == nil; i++ {
		all[i], err = c.compileNode(fmt.Sprintf("%s[%d]", path, i), &list[i])
	}
	return all, err
}

// compileLeaf turns a condition into a search that the host runs, or into an integer comparison for the guest. Ages are
// converted from hours to ms. Booleans and choices become a bit mask of the accepted values.
func (c *ruleCompiler) compileLeaf(path string, n *conditions.Node) (guestNode, error) {
	f, _, _ := conditions.FieldOf(n.Field)
	g := guestNode{Text: c.internText(n.Explanation())}
	if _, searched := neededFields(f.Name); searched || c.readsBodyFor(n) {
		number, err := c.compileSearch(path, n)
		g.Search = &number
		g.Several = len(n.Strings()) > 1 || usesLists(n)
		return g, err
	}

	var value int64
	number, isNumber := n.Number()
	switch yes, isBool := n.Bool(); {
	case f.Name == conditions.FieldAge:
		value = int64(math.Round(number * 3_600_000))
	case isNumber:
		value = int64(number)
	case yes:
		value = 1 << 1
	case isBool:
		value = 1 << 0
	}

	for _, choice := range n.Strings() {
		value |= 1 << slices.Index(f.Choices, choice)
	}

	g.Field = n.Field
	g.Op = n.Op
	g.Value = &value
	return g, nil
}
