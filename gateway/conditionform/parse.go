package conditionform

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

const (
	maxConditions = conditions.MaxLeaves + conditions.MaxGroups + 1
	// maxGroupDepth is the deepest level at which the editor offers to add a group. Every level may need a "not" as
	// well, and the result must stay within [conditions.MaxDepth].
	maxGroupDepth = 1
)

// ErrBadForm is the error for a form that no page could have produced.
var ErrBadForm = domain.Errorf(domain.BadRequest, "The form could not be read.")

// Name returns the name of one of the condition's form fields.
func (c *Condition) Name(part string) string { return "c" + strconv.Itoa(c.Key) + "-" + part }

// CanNest reports whether the editor offers to add a group to this group.
func (c *Condition) CanNest() bool { return c.Depth <= maxGroupDepth }

// Parse reads the tree of conditions. The root has the key 0, and each group lists the keys of its children.
func Parse(form url.Values) (*Condition, error) {
	p := conditionParser{form: form, seen: map[int]bool{}}
	root, err := p.parse("0", 0)
	if err == nil && root.Mode == "" {
		err = ErrBadForm
	}
	return root, err
}

type conditionParser struct {
	form url.Values
	seen map[int]bool
}

func (p *conditionParser) parse(key string, depth int) (*Condition, error) {
	n, err := strconv.ParseUint(key, 10, 30)
	if err != nil || p.seen[int(n)] || len(p.seen) == maxConditions || depth > conditions.MaxDepth {
		return nil, ErrBadForm
	}
	p.seen[int(n)] = true
	c := &Condition{Key: int(n), Depth: depth}
	c.Mode = p.form.Get(c.Name("mode"))
	switch c.Mode {
	case "":
		c.parseLeaf(p.form)
		return c, nil
	case ModeAll, ModeAny, ModeNone, ModeNotAll:
	default:
		return nil, ErrBadForm
	}
	for _, key := range p.form[c.Name("child")] {
		child, err := p.parse(key, depth+1)
		if err != nil {
			return nil, err
		}
		c.Children = append(c.Children, child)
	}
	return c, nil
}

// parseLeaf reads a leaf. Each kind of value has its own form field, so a value survives a change of the field or the
// operator only if it still fits.
func (c *Condition) parseLeaf(form url.Values) {
	get := func(part string) string { return form.Get(c.Name(part)) }
	c.choose(get("field"), get("op"))
	c.Param = ""
	if c.Field.Param != "" {
		c.Param = strings.TrimSpace(get("param"))
	}
	c.Text, c.Except, c.Number = get("text"), get("except"), strings.TrimSpace(get("number"))
	c.No, c.Picked = get("boolean") == "no", form[c.Name(string(c.Op.Value))]
	if c.Op.Value == conditions.Choice {
		unknown := func(s string) bool { return !slices.Contains(c.Field.Choices, s) }
		c.Picked = slices.DeleteFunc(slices.Clone(c.Picked), unknown)
	}
	if c.Unit = get("unit"); hoursPer[c.Unit] == 0 {
		c.Unit = "days"
	}
}

// Edit applies a button of the editor, such as "add:3", to the tree. It returns the form field that gets the focus.
func (c *Condition) Edit(action string) (focus string) {
	verb, key, _ := strings.Cut(action, ":")
	next := 0
	count := 0
	var target, parent *Condition
	c.Walk(func(one *Condition) {
		next = max(next, one.Key+1)
		count++
		if strconv.Itoa(one.Key) == key {
			target = one
		}
	})
	c.Walk(func(one *Condition) {
		if slices.Contains(one.Children, target) {
			parent = one
		}
	})
	switch {
	case verb == "remove" && parent != nil:
		parent.Children = slices.DeleteFunc(parent.Children, func(one *Condition) bool { return one == target })
		return parent.Name("add")
	case target == nil || target.Mode == "" || count+2 > maxConditions:
	case verb == "add":
		return target.addLeaf(next)
	case verb == "group" && target.CanNest():
		group := &Condition{Key: next, Mode: ModeAny, Depth: target.Depth + 1}
		if target.Mode == ModeAny {
			group.Mode = ModeAll
		}
		target.Children = append(target.Children, group)
		group.addLeaf(next + 1)
		return group.Name("mode")
	}
	return ""
}

func (c *Condition) addLeaf(key int) (focus string) {
	leaf := &Condition{Key: key, Depth: c.Depth + 1, Unit: "days"}
	leaf.choose("", "")
	c.Children = append(c.Children, leaf)
	return leaf.Name("field")
}
