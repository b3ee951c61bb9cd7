package conditionform

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

// The modes of a group.
const (
	ModeAll    = "all"
	ModeAny    = "any"
	ModeNone   = "none"   // not any
	ModeNotAll = "notAll" // not all
)

// negated is the prefix of an operator's name in the form, for a leaf that is wrapped in "not".
const negated = "not:"

// negations maps an operator's label to that of its negation. Other leaves are negated with a group.
var negations = map[string]string{
	"contains the word":              "does not contain the word",
	"contains":                       "does not contain",
	"starts with":                    "does not start with",
	"ends with":                      "does not end with",
	"is exactly":                     "is not exactly",
	"matches the regular expression": "does not match the regular expression",
	"contains a word from the list":  "contains no word from the list",
	"is in the list":                 "is not in the list",
	"is":                             "is not",
	"include":                        "do not include",
}

// hoursPer gives the units in which an account's age can be entered.
var hoursPer = map[string]float64{"minutes": 1.0 / 60, "hours": 1, "days": 24}

// A Condition is a group or a leaf in the editor. Unlike a [conditions.Node], it holds its values as they were typed.
type Condition struct {
	Key      int    // identifies the condition's form fields; it stays the same when others are added or removed
	Mode     string // of a group; empty for a leaf
	Children []*Condition
	Depth    int // 0 for the root

	Field  conditions.Field
	Param  string
	Op     conditions.Operator // from Operators, so its name may have the prefix negated
	Text   string              // entries or patterns
	Picked []string            // choices or names of lists
	Number string
	Unit   string // of the account's age
	No     bool   // the value of a Boolean field is false
	Except string

	categories domain.Categories // see [Condition.WithCategories]
}

// Operators returns the operators that the editor offers for the leaf's field, each followed by its negation.
func (c *Condition) Operators() (all []conditions.Operator) {
	// "A link's domain is not x" would read as if one other link were enough.
	ambiguous := slices.Contains([]string{conditions.FieldLinkDomain, conditions.FieldLinkURL, conditions.FieldTags},
		c.Field.Name)
	for _, op := range c.Field.Operators {
		all = append(all, op)
		if label := negations[op.Label]; label != "" && !ambiguous && op.Value != conditions.Boolean {
			op.Name = negated + op.Name
			op.Label = label
			all = append(all, op)
		}
	}
	return all
}

// choose sets the leaf's field and operator. It reports false, and chooses a default, if the field lacks the operator.
func (c *Condition) choose(field, op string) bool {
	var known bool
	if c.Field, c.Param, known = conditions.FieldOf(field); !known {
		c.Field = conditions.Fields()[0]
	}
	all := c.Operators()
	i := slices.IndexFunc(all, func(o conditions.Operator) bool { return o.Name == op })
	found := i >= 0
	if !found && c.Field.Name == conditions.FieldLinkDomain { // "is" would miss royal-casino.example for "casino"
		i = slices.IndexFunc(all, func(o conditions.Operator) bool { return o.Name == conditions.OpContains })
	}
	c.Op = all[max(i, 0)]
	return found
}

// Input names the kind of form control that the leaf's value needs.
func (c *Condition) Input() string {
	switch c.Op.Value {
	case conditions.Number, conditions.Boolean:
		return string(c.Op.Value)
	case conditions.Choice, conditions.WordList, conditions.DomainList, conditions.Categories:
		return "pick"
	}
	return "text"
}

// HasUnits reports whether the leaf's number can be entered in several units.
func (c *Condition) HasUnits() bool { return c.Field.Unit == "hours" }

// entries returns the value of a leaf that takes strings.
func (c *Condition) entries() []string {
	switch {
	case c.Input() == "pick":
		return c.Picked
	case c.Op.Value == conditions.Patterns:
		return splitLines(c.Text)
	}

	entries := c.syntax().Split(c.Text)
	if c.Op.Value == conditions.TopicIDs {
		for i, entry := range entries {
			entries[i] = conditions.TopicIDOf(entry)
		}
	}
	return entries
}

// Blank reports whether a condition has no value yet.
func (c *Condition) Blank() bool {
	switch {
	case c.Mode != "":
		return !slices.ContainsFunc(c.Children, func(child *Condition) bool { return !child.Blank() })
	case c.Op.Value == conditions.Number:
		return c.Number == ""
	}
	return c.Op.Value != conditions.Boolean && len(c.entries()) == 0
}

// Walk calls visit for the condition and then for all conditions below it.
func (c *Condition) Walk(visit func(*Condition)) {
	visit(c)
	for _, child := range c.Children {
		child.Depth = c.Depth + 1
		child.Walk(visit)
	}
}

// Of converts a rule's condition for the editor. The root is always a group.
func Of(n *conditions.Node) *Condition {
	root := convert(n)
	if root.Mode == "" {
		root = &Condition{Mode: ModeAll, Children: []*Condition{root}}
	}
	key := 0
	root.Walk(func(c *Condition) { c.Key, key = key, key+1 })
	return root
}

func convert(n *conditions.Node) *Condition {
	switch {
	case n.All != nil:
		return groupOf(ModeAll, n.All)
	case n.Any != nil:
		return groupOf(ModeAny, n.Any)
	case n.Not == nil:
		leaf, _ := leafOf(n, n.Op)
		return leaf
	case n.Not.All != nil:
		return groupOf(ModeNotAll, n.Not.All)
	case n.Not.Any != nil:
		return groupOf(ModeNone, n.Not.Any)
	}
	if leaf, ok := leafOf(n.Not, negated+n.Not.Op); ok {
		return leaf
	}
	return groupOf(ModeNone, []conditions.Node{*n.Not})
}

func groupOf(mode string, nodes []conditions.Node) *Condition {
	group := &Condition{Mode: mode}
	for i := range nodes {
		group.Children = append(group.Children, convert(&nodes[i]))
	}
	return group
}

func leafOf(n *conditions.Node, op string) (c *Condition, ok bool) {
	c = &Condition{Unit: "days"}
	ok = c.choose(n.Field, op)
	c.Except = c.syntax().Join(n.Except)
	number, isNumber := n.Number()
	yes, isBool := n.Bool()
	switch {
	case isNumber:
		if c.HasUnits() {
			number, c.Unit = inLargestUnit(number)
		}
		c.Number = strconv.FormatFloat(number, 'f', -1, 64)
	case isBool:
		c.No = !yes
	case c.Input() == "pick":
		c.Picked = n.Strings()
	case c.Op.Value == conditions.Patterns:
		c.Text = joinLines(n.Strings())
	default:
		c.Text = c.syntax().Join(n.Strings())
	}
	return c, ok
}

// inLargestUnit expresses hours in the largest unit that gives a whole number.
func inLargestUnit(hours float64) (float64, string) {
	for _, unit := range []string{"days", "hours", "minutes"} {
		if n := math.Round(hours / hoursPer[unit]); n*hoursPer[unit] == hours {
			return n, unit
		}
	}
	return hours, "hours"
}

// Node converts the condition back, without its blank parts.
func (c *Condition) Node() conditions.Node { return c.node("", nil) }

// node is Node for the part at a JSON path. It records the path of each part in paths, if not nil.
func (c *Condition) node(path string, paths map[string]*Condition) conditions.Node {
	if paths != nil {
		paths[path] = c
	}
	if c.Mode == "" {
		return c.leaf()
	}
	filled := slices.DeleteFunc(slices.Clone(c.Children), (*Condition).Blank)
	inverted := c.Mode == ModeNone || c.Mode == ModeNotAll
	either := c.Mode == ModeAny || c.Mode == ModeNone
	if inverted {
		path += ".not"
		if len(filled) == 1 {
			return not(filled[0].node(path, paths))
		}
	}
	n := conditions.Node{All: []conditions.Node{}}
	list := &n.All
	name := ModeAll
	if either {
		n = conditions.Node{Any: []conditions.Node{}}
		list = &n.Any
		name = ModeAny
	}
	for i, child := range filled {
		*list = append(*list, child.node(path+"."+name+"["+strconv.Itoa(i)+"]", paths))
	}
	if inverted {
		return not(n)
	}
	return n
}

func (c *Condition) leaf() conditions.Node {
	op, inverted := strings.CutPrefix(c.Op.Name, negated)
	n := conditions.Node{Field: c.Field.Name + c.Param, Op: op}
	switch c.Op.Value {
	case conditions.Boolean:
		n.Value = !c.No
	case conditions.Number:
		if number, err := strconv.ParseFloat(c.Number, 64); err != nil {
			n.Value = c.Number // validation reports it
		} else {
			n.Value = number
			if c.HasUnits() {
				n.Value = number * hoursPer[c.Unit]
			}
		}
	default:
		n.Value = c.entries()
	}
	if c.Op.Except {
		n.Except = c.syntax().Split(c.Except)
	}
	if inverted {
		return not(n)
	}
	return n
}

func not(n conditions.Node) conditions.Node { return conditions.Node{Not: &n} }
