package ruleconfig

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"ticketing/internal/rules/conditions"
)

// Limits of what a [Change] shows.
const (
	maxShownValues = 20
	maxShownLength = 400 // characters of one value
	maxShownName   = 120 // characters of one element of a path, which every change below it repeats
)

// A Change is one difference between two configurations.
type Change struct {
	Path           []string // names of rules and settings, from the outside in
	Removed, Added []string
	Omitted        int  // further values that were removed or added
	Reordered      bool // the values are the same
}

// Diff compares two configurations for people. Rules and lists are matched by name, a list shows only the entries that
// differ, and conditions read as sentences, whose words translate translates. Pinned list versions are left out.
func Diff(before, after []byte, translate func(string) string) []Change {
	d := differ{say: translate}
	d.compareObjects(nil, decodeConfig(before), decodeConfig(after))
	// Changes without a path come first, or they would seem to belong to the path before them.
	slices.SortStableFunc(d.changes, func(a, b Change) int { return min(len(a.Path), 1) - min(len(b.Path), 1) })
	return d.changes
}

func decodeConfig(config []byte) map[string]any {
	object := map[string]any{}
	_ = json.Unmarshal(config, &object) // a rule that has no configuration compares as empty
	delete(object, pinsMember)
	return object
}

type differ struct {
	say     func(string) string
	changes []Change
}

func (d *differ) compare(path []string, a, b any) {
	objectA, isObjectA := a.(map[string]any)
	objectB, isObjectB := b.(map[string]any)
	listA, isListA := a.([]any)
	listB, isListB := b.([]any)
	switch {
	case isObjectA && isObjectB && shape(objectA) == shape(objectB):
		d.compareObjects(path, objectA, objectB)
	case (isListA || a == nil) && (isListB || b == nil):
		d.compareLists(path, listA, listB)
	case canonical(a) != canonical(b):
		d.add(path, present(a), present(b))
	}
}

func present(v any) []any {
	if v == nil {
		return nil
	}
	return []any{v}
}

// structural are members of conditions that only nest, and therefore add nothing to a path.
var structural = []string{"rules", "when", "all", "any", "value"}

func (d *differ) compareObjects(path []string, a, b map[string]any) {
	if leaf := asCondition(b); leaf != nil && leaf.IsLeaf() {
		path = append(slices.Clip(path), truncate(d.subject(leaf), maxShownName))
	}
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		at := path
		if !slices.Contains(structural, key) {
			at = append(slices.Clip(path), truncate(d.say(key), maxShownName))
		}
		d.compare(at, a[key], b[key])
	}
}

// compareLists drops the elements that both lists have, and pairs the remaining objects by their identity.
func (d *differ) compareLists(path []string, a, b []any) {
	removed := without(a, b)
	added := without(b, a)
	if len(removed)+len(added) == 0 {
		if len(a) > 0 && canonical(a) != canonical(b) {
			d.changes = append(d.changes, Change{Path: path, Reordered: true})
		}
		return
	}
	unpaired := map[string][]int{} // indexes in removed
	for i, v := range removed {
		if id, _ := identity(v); id != "" {
			unpaired[id] = append(unpaired[id], i)
		}
	}
	added = slices.DeleteFunc(added, func(v any) bool {
		id, name := identity(v)
		if len(unpaired[id]) == 0 {
			return false
		}
		i := unpaired[id][0]
		d.compare(append(slices.Clip(path), name...), removed[i], v)
		unpaired[id], removed[i] = unpaired[id][1:], nil
		return true
	})
	d.add(path, slices.DeleteFunc(removed, func(v any) bool { return v == nil }), added)
}

// without returns the elements of a that b does not have, counting duplicates.
func without(a, b []any) (rest []any) {
	count := make(map[string]int, len(b))
	for _, v := range b {
		count[canonical(v)]++
	}
	for _, v := range a {
		key := canonical(v)
		count[key]--
		if count[key] < 0 {
			rest = append(rest, v)
		}
	}
	return rest
}

// identity returns what stays the same when an object in a list is edited, and the object's name if it has one. The ID
// is empty for other values.
func identity(v any) (id string, name []string) {
	object, ok := v.(map[string]any)
	if !ok {
		return "", nil
	}
	for _, key := range []string{"name", "label", "signal"} {
		if text, ok := object[key].(string); ok {
			return key + "=" + text, []string{truncate(text, maxShownName)}
		}
	}
	return "shape=" + shape(object), nil
}

// shape is equal for two conditions that differ only in their operands, and empty for an object that is no condition.
func shape(object map[string]any) string {
	for _, group := range []string{"all", "any", "not"} {
		if _, ok := object[group]; ok && len(object) == 1 {
			return group
		}
	}
	if field, ok := object["field"].(string); ok {
		return field + " " + canonical(object["op"])
	}
	return ""
}

func canonical(v any) string {
	text, _ := marshal(v) // it was decoded from JSON
	return string(text)
}

func (d *differ) add(path []string, removed, added []any) {
	if len(removed)+len(added) == 0 {
		return
	}
	c := Change{Path: path}
	show := func(values []any) (shown []string) {
		for _, v := range values[:min(len(values), maxShownValues)] {
			shown = append(shown, truncate(d.describe(v), maxShownLength))
		}
		c.Omitted += len(values) - len(shown)
		return shown
	}
	c.Removed, c.Added = show(removed), show(added)
	d.changes = append(d.changes, c)
}

func truncate(text string, characters int) string {
	for i := range text {
		characters--
		if characters < 0 {
			return text[:i] + "…"
		}
	}
	return text
}

func (d *differ) describe(v any) string {
	if text, ok := v.(string); ok && text != "" {
		return text
	}
	object, _ := v.(map[string]any)
	if n := asCondition(object); n != nil {
		return d.sentence(n, false)
	}
	if n := asCondition(object["when"]); n != nil {
		name, _ := object["name"].(string)
		action, _ := object["action"].(string)
		return name + ": " + d.sentence(n, false) + " → " + d.say(cmp.Or(action, string(conditions.Hold)))
	}
	return canonical(v)
}

// asCondition returns nil for a value that is not a condition.
func asCondition(v any) *conditions.Node {
	object, _ := v.(map[string]any)
	var n conditions.Node
	if shape(object) == "" || json.Unmarshal([]byte(canonical(v)), &n) != nil {
		return nil
	}
	for _, leaf := range n.Leaves("") {
		if _, ok := leaf.Operator(); !ok {
			return nil
		}
	}
	return &n
}

func (d *differ) sentence(n *conditions.Node, nested bool) string {
	if n.IsLeaf() {
		return d.leaf(n)
	}
	if n.Not != nil {
		return d.say("not") + " (" + d.sentence(n.Not, false) + ")"
	}
	children := n.All
	word := d.say("and")
	if children == nil {
		children, word = n.Any, d.say("or")
	}
	parts := make([]string, len(children))
	for i := range children {
		parts[i] = d.sentence(&children[i], nested || len(children) > 1)
	}
	text := strings.Join(parts, " "+word+" ")
	if nested && len(parts) > 1 {
		return "(" + text + ")"
	}
	return text
}

// subject is the sentence of a leaf without its value.
func (d *differ) subject(n *conditions.Node) string {
	f, param, _ := conditions.FieldOf(n.Field)
	op, _ := n.Operator()
	return strings.Join(strings.Fields(d.say(f.Label)+" "+param+" "+d.say(op.Label)), " ")
}

func (d *differ) leaf(n *conditions.Node) string {
	f, _, _ := conditions.FieldOf(n.Field)
	if yes, ok := n.Bool(); ok && yes {
		return d.say(f.Yes)
	} else if ok {
		return d.say(f.No)
	}
	if number, ok := n.Number(); ok {
		return d.subject(n) + " " + d.say(strings.TrimSpace(strconv.FormatFloat(number, 'g', 10, 64)+" "+f.Unit))
	}
	text := d.subject(n) + " “" + strings.Join(n.Strings(), "”, “") + "”"
	if len(n.Except) > 0 {
		text += " " + d.say("except") + " “" + strings.Join(n.Except, "”, “") + "”"
	}
	return text
}
