// Package conditions defines the rule sets that moderators write for the built-in plugin conditions: their JSON form,
// their validation, the catalog of fields and operators, and a sentence for each condition. The plugin host compiles
// them, and the rule builder edits them. docs/reference/conditions.md is the reference for users.
package conditions

import (
	"bytes"
	"encoding/json"
	"iter"
	"slices"
	"strconv"
	"time"

	"ticketing/domain"
)

// Plugin is the name of the built-in plugin whose configuration is a [Config].
const Plugin = "conditions"

// Limits of one configuration. Lengths are in characters, unless noted. The totals count the enabled rules. The
// disabled rules have the same totals to themselves.
const (
	MaxRules       = 300
	MaxDepth       = 8     // levels of a rule's tree; a single leaf has one
	MaxLeaves      = 1_200 // in all rules
	MaxGroups      = 1_200 // all, any and not, in all rules
	MaxEntries     = 1_000
	MaxSameEnding  = 32 // entries of all rules that are equal, or endings of each other
	MaxEntry       = 200
	MaxPatterns    = 640    // regular expressions in all rules
	MaxPattern     = 4_096  // bytes
	MaxPatternSize = 30_000 // of all regular expressions together; see [PatternSize]
	MaxName        = 80
	MaxNote        = 500
	MaxMessage     = 1_024 // bytes
	MaxLabel       = 48    // bytes
	MaxExempt      = 16    // names in one rule
	MaxPriority    = 1_000
	MaxTests       = 600 // in all rules
)

// ordinaryTotals returns the size above which a rule set is large, and runs with higher limits. Replays depend on it.
func ordinaryTotals() totals {
	return totals{rules: 100, leaves: 400, groups: 400, patterns: 128, patternSize: 6_000, tests: 200}
}

// A Config is the configuration of the plugin.
type Config struct {
	Rules []Rule `json:"rules,omitzero"`
	// NamedLists pins the version of each named list that a leaf uses.
	NamedLists map[string]NamedList `json:"namedLists,omitempty"`
	// JudgeStaff applies the rules to moderators and operators too.
	JudgeStaff bool `json:"judge_staff,omitzero"`
	// FoldLetters also looks for words in the title, the text and the name after their disguises are removed.
	FoldLetters bool `json:"fold_letters,omitzero"`

	// The conditions of version 1 of the plugin, as they were written. See [Config.Upgrade].
	Match json.RawMessage `json:"match,omitempty"`
	Regex json.RawMessage `json:"regex,omitempty"`
	Any   json.RawMessage `json:"any,omitempty"`
}

// A NamedList is one stored version of a list of words or domains.
type NamedList struct {
	Digest domain.Digest `json:"digest"`
}

// An Action is what a rule does with content that matches it.
type Action string

// The actions. A rule without one holds.
const (
	Flag   Action = "flag"   // publish and label
	Review Action = "review" // publish and queue for review
	Hold   Action = "hold"
	Reject Action = "reject"
	Allow  Action = "allow" // exempt from other rules
	// Premoderate holds content without objecting to it: see [PremoderationLabel].
	Premoderate Action = "premoderate"
	// Notify publishes content, and sends the rule's message to its author.
	Notify Action = "notify"
)

// Actions returns all actions.
func Actions() []Action { return []Action{Flag, Review, Hold, Reject, Allow, Premoderate, Notify} }

// OpensTicket reports whether the action sends content to the review queue.
func (a Action) OpensTicket() bool { return a == "" || a == Hold || a == Review }

// A Rule takes an action when its condition is true.
type Rule struct {
	Name     string    `json:"name"`
	Action   Action    `json:"action,omitzero"`
	Priority int       `json:"priority,omitzero"` // higher first
	Expires  time.Time `json:"expires,omitzero"`  // content written from then on does not match
	Disabled bool      `json:"disabled,omitzero"`
	Note     string    `json:"note,omitzero"`    // for moderators
	Message  string    `json:"message,omitzero"` // for the author; see [Placeholders]
	Label    string    `json:"label,omitzero"`
	// QueuePriority is the priority band of the ticket that [Hold] or [Review] opens: urgent, normal or low.
	QueuePriority string `json:"queuePriority,omitzero"`
	// Exempt names the rules of this configuration, or else the plugins, from which [Allow] exempts. Without names it
	// exempts from all rules of this configuration that do not have a higher priority.
	Exempt []string `json:"exempt,omitempty"`
	// LabelAuthor gives the author of matching content a label.
	LabelAuthor *domain.LabelRequest `json:"labelAuthor,omitzero"`
	// BodyOnly makes conditions about the text's length, equality and anchors ignore what is appended to the body. It
	// is nil in rules that earlier releases saved; see [Config.SetBodyDefaults].
	BodyOnly *bool `json:"bodyOnly,omitzero"`
	// BeforeSending shows the message to the author of a draft that matches.
	BeforeSending bool `json:"beforeSending,omitzero"`

	When  Node   `json:"when"`
	Tests []Test `json:"tests,omitempty"`
}

// A Node is a condition. It has exactly one of All, Any, Not and Field; a node with Field is a leaf.
type Node struct {
	All []Node `json:"all,omitzero"`
	Any []Node `json:"any,omitzero"`
	Not *Node  `json:"not,omitzero"`

	Field string `json:"field,omitzero"`
	Op    string `json:"op,omitzero"`
	// Value is a string, a list of strings, a float64 or a bool, as the operator requires. Read it with
	// [Node.Strings], [Node.Number] or [Node.Bool].
	Value any `json:"value,omitzero"`
	// Except lists words and phrases inside which a match does not count.
	Except []string `json:"except,omitempty"`
}

// IsLeaf reports whether the node compares a field.
func (n *Node) IsLeaf() bool { return n.All == nil && n.Any == nil && n.Not == nil }

// Strings returns a value that is a string or a list of strings, and nil for any other.
func (n *Node) Strings() []string {
	switch v := n.Value.(type) {
	case string:
		return []string{v}
	case []string:
		return v
	case []any:
		all := make([]string, len(v))
		for i := range v {
			var ok bool
			if all[i], ok = v[i].(string); !ok {
				return nil
			}
		}
		return all
	}
	return nil
}

// Number returns a value that is a number.
func (n *Node) Number() (value float64, ok bool) {
	if whole, ok := n.Value.(int); ok {
		return float64(whole), true
	}
	value, ok = n.Value.(float64)
	return value, ok
}

// Bool returns a value that is true or false.
func (n *Node) Bool() (value, ok bool) {
	value, ok = n.Value.(bool)
	return value, ok
}

// Leaves yields the leaves of a tree in order, with their paths. path is that of n.
func (n *Node) Leaves(path string) iter.Seq2[string, *Node] {
	return func(yield func(string, *Node) bool) { n.walk(path, yield) }
}

func (n *Node) walk(path string, yield func(string, *Node) bool) bool {
	if n.IsLeaf() {
		return yield(path, n)
	}
	for at, child := range n.children(path) {
		if !child.walk(at, yield) {
			return false
		}
	}
	return true
}

func (n *Node) children(path string) iter.Seq2[string, *Node] {
	return func(yield func(string, *Node) bool) {
		if n.Not != nil {
			yield(path+".not", n.Not)
			return
		}
		name := ".all"
		list := n.All
		if n.All == nil {
			name = ".any"
			list = n.Any
		}
		for i := range list {
			if !yield(index(path+name, i), &list[i]) {
				return
			}
		}
	}
}

func index(path string, i int) string { return path + "[" + strconv.Itoa(i) + "]" }

// Leaves yields the leaves of all rules, with their paths.
func (c *Config) Leaves() iter.Seq2[string, *Node] {
	return func(yield func(string, *Node) bool) {
		for i := range c.Rules {
			if !c.Rules[i].When.walk(index("rules", i)+".when", yield) {
				return
			}
		}
	}
}

// Uses reports whether a leaf of the rule reads a field of the catalog.
func (r *Rule) Uses(field string) bool {
	for _, leaf := range r.When.Leaves("") {
		if f, _, _ := FieldOf(leaf.Field); f.Name == field {
			return true
		}
	}
	return false
}

// Uses reports whether an enabled rule reads a field of the catalog.
func (c *Config) Uses(field string) bool {
	return slices.ContainsFunc(c.Rules, func(r Rule) bool { return !r.Disabled && r.Uses(field) })
}

// Values returns what a rule compares a field with.
func (r *Rule) Values(field string) (values []string) {
	for _, leaf := range r.When.Leaves("") {
		if leaf.Field == field {
			values = append(values, leaf.Strings()...)
		}
	}
	return values
}

// A ListUse is a reference to a named list.
type ListUse struct {
	Path    string // of the leaf's value
	Name    string
	Domains bool // the leaf needs a list of domains, not of words
}

// ListUses returns the references to named lists.
func (c *Config) ListUses() (all []ListUse) {
	for path, leaf := range c.Leaves() {
		if op, _ := leaf.Operator(); op.Value == WordList || op.Value == DomainList {
			for _, name := range leaf.Strings() {
				all = append(all, ListUse{path + ".value", name, op.Value == DomainList})
			}
		}
	}
	return all
}

// Marshal returns the configuration as compact JSON, without escapes for HTML.
func (c *Config) Marshal() ([]byte, error) { return marshal(c) }

func marshal(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), err
}
