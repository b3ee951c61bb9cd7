package conditions

import (
	"regexp/syntax"
	"slices"
)

// The server appends link targets, tags, alt texts and the author's website to the text that rules read, so that word
// lists find them. Conditions about the text's length, start or end would then misjudge it, so [Rule.BodyOnly] makes
// them read the body. Rules that were saved without it keep their meaning.

// ReadsBody reports whether the rule's conditions about length, equality and anchors refer to the body.
func (r *Rule) ReadsBody() bool { return r.BodyOnly != nil && *r.BodyOnly }

// DependsOnBody reports whether [Rule.BodyOnly] changes the meaning of the rule.
func (r *Rule) DependsOnBody() bool {
	for _, leaf := range r.When.Leaves("") {
		if leaf.DependsOnBody() {
			return true
		}
	}
	return false
}

// DependsOnBody reports whether [Rule.BodyOnly] changes the meaning of a leaf.
func (n *Node) DependsOnBody() bool {
	if n.Field != FieldText && n.Field != FieldContent {
		return n.Field == FieldLength
	}
	if n.Op == OpMatches {
		return slices.ContainsFunc(n.Strings(), HasAnchor)
	}
	return n.Op == OpStartsWith || n.Op == OpEndsWith || n.Op == OpEquals
}

// HasAnchor reports whether a regular expression tests the start or the end of the text or of a line.
func HasAnchor(pattern string) bool {
	parsed, err := ParseUnicodePattern(pattern)
	return err == nil && hasAnchor(parsed)
}

func hasAnchor(re *syntax.Regexp) bool {
	switch re.Op {
	case syntax.OpBeginText, syntax.OpEndText, syntax.OpBeginLine, syntax.OpEndLine:
		return true
	}
	return slices.ContainsFunc(re.Sub, hasAnchor)
}

// SetBodyDefaults decides [Rule.BodyOnly] for the rules that depend on it and do not have it, and reports whether it
// has changed any. A rule takes the value of the rule with its name in current, or else of one with its condition in
// current or in earlier. Any other rule is new, and reads the body.
func (c *Config) SetBodyDefaults(current *Config, earlier ...*Config) (changed bool) {
	for i := range c.Rules {
		r := &c.Rules[i]
		if r.BodyOnly != nil || !r.DependsOnBody() {
			continue
		}

		r.BodyOnly = new(true)
		if saved := savedAs(r, current, earlier); saved != nil {
			r.BodyOnly = saved.BodyOnly
		}
		changed = changed || r.BodyOnly != nil
	}
	return changed
}

// savedAs returns the saved rule that r continues, or nil. It ignores rules that do not depend on the body.
func savedAs(r *Rule, current *Config, earlier []*Config) *Rule {
	for i := range current.Rules {
		if saved := &current.Rules[i]; saved.Name == r.Name && saved.DependsOnBody() {
			return saved
		}
	}

	key := r.When.key()
	for _, config := range slices.Concat([]*Config{current}, earlier) {
		upgraded := *config
		upgraded.Upgrade() // as the rule builder does before it saves
		for i := range upgraded.Rules {
			if saved := &upgraded.Rules[i]; saved.When.key() == key {
				return saved
			}
		}
	}
	return nil
}
