package conditions

import "slices"

// A solver decides whether conditions can have given values, with a tableau over their atoms. It ignores unknown
// values: a condition that cannot be true when all fields are known cannot be true when some are not. The problem is
// NP-complete, so the solver has a budget, and answers yes when that is used up.
type solver struct {
	budget  int
	assumed []literal
	atoms   map[*Node][]atom
}

// solverBudget is the number of steps for one rule.
const solverBudget = 300_000

func newSolver() *solver { return &solver{budget: solverBudget, atoms: map[*Node][]atom{}} }

// A literal says that an atom is true or false.
type literal struct {
	*atom
	holds bool
}

// A formula is a literal, or else requires all or one of its parts.
type formula struct {
	literal
	parts  []formula
	either bool
}

// formulaOf returns what it takes for a node to have a value.
func (s *solver) formulaOf(n *Node, value bool) (f formula) {
	if n.Not != nil {
		return s.formulaOf(n.Not, !value)
	}
	if inside := complementOf(n); inside != nil {
		return s.formulaOf(inside, !value)
	}
	f.either = (n.All == nil) == value
	if !n.IsLeaf() {
		for _, child := range n.children("") {
			f.parts = append(f.parts, s.formulaOf(child, value))
		}
		return f
	}
	if s.atoms[n] == nil {
		s.atoms[n] = atomsOf(n)
	}
	for i := range s.atoms[n] {
		f.parts = append(f.parts, formula{literal: literal{&s.atoms[n][i], value}})
	}
	s.budget -= len(f.parts)
	if value && needsLink(n) {
		return formula{parts: []formula{f, s.formulaOf(&Node{Field: FieldLinkCount, Op: OpAtLeast, Value: 1}, true)}}
	}
	return f
}

// canAllBe reports whether some content gives all nodes the value.
func (s *solver) canAllBe(value bool, nodes ...*Node) bool {
	var goals []formula
	for i := 0; i < len(nodes) && s.budget > 0; i++ {
		goals = append(goals, s.formulaOf(nodes[i], value))
	}
	return s.satisfiable(goals)
}

// conflicting reduces nodes that cannot all have a value to those that cause the conflict.
func (s *solver) conflicting(value bool, nodes []*Node) []*Node {
	for i := len(nodes) - 1; i >= 0; i-- {
		if rest := slices.Delete(slices.Clone(nodes), i, i+1); !s.canAllBe(value, rest...) {
			nodes = rest
		}
	}
	return nodes
}

// satisfiable reports whether all goals can hold together with the assumed literals.
func (s *solver) satisfiable(goals []formula) bool {
	defer func(n int) { s.assumed = s.assumed[:n] }(len(s.assumed))
	var choices []formula
	for ; len(goals) > 0; goals = goals[1:] {
		switch g := goals[0]; {
		case s.budget <= 0:
			return true
		case g.atom != nil:
			if !s.assume(g.literal) {
				return false
			}
		case g.either && len(g.parts) > 1:
			choices = append(choices, g)
		default:
			goals = append(goals, g.parts...)
		}
		s.budget--
	}
	// A choice that fails by itself must not be tried with every combination of the others.
	if len(choices) > 1 && slices.ContainsFunc(choices, func(c formula) bool { return !s.satisfiable([]formula{c}) }) {
		return false
	}
	slices.SortStableFunc(choices, func(a, b formula) int { return len(a.parts) - len(b.parts) })
	return len(choices) == 0 || slices.ContainsFunc(choices[0].parts, func(option formula) bool {
		return s.satisfiable(append([]formula{option}, choices[1:]...))
	})
}

// assume adds a literal, and reports whether it is consistent with the others.
func (s *solver) assume(l literal) bool {
	s.assumed = append(s.assumed, l)
	s.budget -= len(s.assumed) / 16 // most are skipped after one comparison
	var numbers []literal
	for _, o := range s.assumed {
		switch {
		case !l.numeric && !l.holds && !o.holds, o.numeric != l.numeric, o.field != l.field:
		case l.numeric:
			numbers = append(numbers, o)
		default:
			s.budget--
			if l.conflicts(o) {
				return false
			}
		}
	}
	s.budget -= len(numbers) * len(numbers)
	return !l.numeric || someNumberFits(numbers)
}
