package conditions

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"ticketing/domain"
)

// A flaw is a valid condition that can never be true, is always true, or does not test what it appears to. Saving
// refuses new flaws. Loading ignores them, so that stored configurations keep running.

// An Environment is what a server has that conditions refer to.
type Environment struct {
	Plugins    []string // nil: unknown
	EmptyLists []string // named lists without entries
	// Categories are those of the site whose rules are checked. They are unknown if this is nil.
	Categories *domain.Categories
	// Advisory also reports a condition that waits for an empty list to be filled, which saving allows.
	Advisory bool
}

// EnvironmentOf returns an environment with a space's named lists and unknown plugins and categories.
func EnvironmentOf(lists []domain.NamedList) (env Environment) {
	for i := range lists {
		if lists[i].Count == 0 {
			env.EmptyLists = append(env.EmptyLists, lists[i].Name)
		}
	}
	return env
}

// CatchAll returns the condition that matches all content. It is the only one that may always be true.
func CatchAll() Node { return Node{Field: FieldKind, Op: OpIs, Value: []string{"post", "comment"}} }

const catchAllHint = `to match all content, use the content type with both "post" and "comment"`

// NewFlaw returns the first flaw of a valid configuration as an [*Error], or nil. It skips the conditions that one of
// the earlier configurations has, so that they block no other change.
func (c *Config) NewFlaw(env Environment, earlier ...*Config) error {
	known, patterns := map[string][]string{}, map[string]bool{} // the names of the rules with each condition
	for _, old := range earlier {
		for _, pattern := range legacyPatterns(old.Regex) {
			patterns[pattern] = true
		}
		upgraded := *old
		upgraded.Upgrade() // as the rule builder does before it saves
		for _, r := range upgraded.Rules {
			known[r.When.key()] = append(known[r.When.key()], r.Name)
		}
	}
	for i, r := range c.Rules {
		sameOrRenamed := func(name string) bool {
			return name == r.Name || !slices.ContainsFunc(c.Rules, func(o Rule) bool { return o.Name == name })
		}
		if !slices.ContainsFunc(known[r.When.key()], sameOrRenamed) {
			if err := c.Flaw(env, i); err != nil {
				return err
			}
		}
	}
	for path, pattern := range legacyPatterns(c.Regex) {
		if problem := patternFlaw(FieldContent, pattern); problem != "" && !patterns[pattern] {
			return errorAt(path, "%s", problem)
		}
	}
	return nil
}

// key is equal for conditions that differ only in their notation.
func (n *Node) key() string {
	if n.IsLeaf() {
		value := n.Value
		if entries := n.Strings(); entries != nil {
			value = entries
		}
		text, _ := json.Marshal([]any{n.Field, n.Op, value, strings.Join(n.Except, "\n")}) // decoded from JSON
		return string(text)
	}
	var parts []string
	for _, child := range n.children("") {
		parts = append(parts, child.key())
	}
	if n.Not == nil && len(parts) == 1 {
		return parts[0]
	}
	return fmt.Sprint(n.All != nil, n.Any != nil, parts)
}

// Flaw returns the first flaw in the condition of the i-th rule as an [*Error], or nil. The rule must be valid.
func (c *Config) Flaw(env Environment, i int) error {
	path := index("rules", i) + ".when"
	when := &c.Rules[i].When
	s := newSolver()
	for at, leaf := range when.Leaves(path) {
		if err := env.leafFlaw(at, leaf); err != nil {
			return err
		}
	}
	if err := s.logicFlaw(path, when); err != nil {
		return err
	}
	if !c.JudgeStaff && !s.canAllBe(true, when, &Node{Field: FieldRole, Op: OpIs, Value: "member"}) {
		return errorAt(path, "the rule matches only moderators and operators, who are exempt from all rules; "+
			`apply the rules to them too ("judge_staff": true)`)
	}
	return nil
}

// logicFlaw finds the innermost node that has the same value for all content.
func (s *solver) logicFlaw(path string, n *Node) error {
	if n.IsLeaf() {
		return s.constantLeaf(path, n)
	}
	var children []*Node
	for at, child := range n.children(path) {
		if err := s.logicFlaw(at, child); err != nil {
			return err
		}
		children = append(children, child)
	}
	switch {
	case n.Not != nil && !s.canAllBe(true, n):
		return errorAt(path, "%s can never be true; remove it", describe(n))
	case len(n.All) > 1 && !s.canAllBe(true, children...):
		return errorAt(path, `%s can never be true together; change one of them, or require only one with "any"`,
			describeAll(s.conflicting(true, children), " and "))
	case len(n.Any) > 1 && !s.canAllBe(false, children...):
		return errorAt(path, `%s is always true; change one of them, or require all of them with "all"; %s`,
			describeAll(s.conflicting(false, children), " or "), catchAllHint)
	}
	return nil
}

func (s *solver) constantLeaf(path string, n *Node) error {
	f, _, _ := FieldOf(n.Field)
	value, isNumber := n.Number()
	repair := "remove it or one of its values"
	if isNumber {
		repair = describeRange(f) + ", so change the number or the operator"
	}
	switch hasLabel := f.Name == FieldLabelScore && n.Op == OpAtLeast && value == 0; {
	case !isNumber && f.Choices == nil:
	case !s.canAllBe(true, n):
		return errorAt(path+".value", "%s can never be true; %s", describe(n), repair)
	case !s.canAllBe(false, n) && f.Name != FieldKind && !hasLabel:
		return errorAt(path+".value", "%s is always true; %s; %s", describe(n), repair, catchAllHint)
	}
	return nil
}

// describe quotes a condition, shortened to what fits in a message.
func describe(n *Node) string {
	if n.IsLeaf() {
		return "‘" + n.Sentence() + "’"
	}
	var children []*Node
	for _, child := range n.children("") {
		children = append(children, child)
	}
	if n.Not != nil {
		return "not " + describe(n.Not)
	}
	if n.Any != nil {
		return fmt.Sprintf("(%.300s)", describeAll(children, " or "))
	}
	return fmt.Sprintf("(%.300s)", describeAll(children, " and "))
}

func describeAll(nodes []*Node, conjunction string) string {
	var parts []string
	for _, n := range nodes[:min(len(nodes), quotedEntries)] {
		parts = append(parts, describe(n))
	}
	if more := len(nodes) - len(parts); more > 0 {
		parts = append(parts, fmt.Sprintf("%d more", more))
	}
	return strings.Join(parts, conjunction)
}
