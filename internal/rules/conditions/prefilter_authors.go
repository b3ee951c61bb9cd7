package conditions

import "slices"

// AboutAuthor returns a condition that tests only the author's ID, name and handle, and that is true whenever the valid
// condition n is. ok is false if there is none.
func (n *Node) AboutAuthor() (about Node, ok bool) {
	switch {
	case n.testsOnlyAuthor():
		return *n, true
	case n.All != nil:
		for i := range n.All {
			if child, ok := n.All[i].AboutAuthor(); ok {
				about.All = append(about.All, child)
			}
		}
		return about, about.All != nil
	case n.Any != nil:
		for i := range n.Any {
			child, ok := n.Any[i].AboutAuthor()
			if !ok {
				return Node{}, false
			}
			about.Any = append(about.Any, child)
		}
	}
	return about, about.Any != nil
}

func (n *Node) testsOnlyAuthor() (only bool) {
	for _, leaf := range n.Leaves("") {
		if leaf.Field != FieldName && !IsIdentifier(leaf.Field) {
			return false
		}
		only = true
	}
	return only
}

// AuthorIDs returns IDs of which the author must have one for a valid condition to be true, or nil if it names none.
func (n *Node) AuthorIDs() (ids []string) {
	if n.Field == FieldAuthorID && n.Op == OpEquals {
		return n.Strings()
	}

	for i := range n.All {
		if ids := n.All[i].AuthorIDs(); ids != nil {
			return ids
		}
	}
	for i := range n.Any {
		child := n.Any[i].AuthorIDs()
		if child == nil {
			return nil
		}
		ids = slices.Concat(ids, child)
	}
	return ids
}

// LooksForName reports whether a valid condition tests the author's name or handle, and negates no such test.
func (n *Node) LooksForName() bool { return n.testsName() && !n.negatesName() }

func (n *Node) testsName() bool {
	for _, leaf := range n.Leaves("") {
		if leaf.Field == FieldName || leaf.Field == FieldHandle {
			return true
		}
	}
	return false
}

func (n *Node) negatesName() bool {
	if n.Not != nil {
		return n.Not.testsName()
	}
	return slices.ContainsFunc(slices.Concat(n.All, n.Any), func(child Node) bool { return child.negatesName() })
}
