package hashlist

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"ticketing/domain"
)

// Hashes are sorted values without duplicates, by [domain.HashType].
type Hashes [2][]value

// NewHashes sorts hashes by type and value.
func NewHashes(list []domain.ImageHash) (h Hashes) {
	for _, one := range list {
		h[one.Type&1] = append(h[one.Type&1], one.Value)
	}
	return Hashes{sorted(h[0]), sorted(h[1])}
}

// Distinct sorts hashes in place, and removes the duplicates.
func Distinct(list []domain.ImageHash) []domain.ImageHash {
	slices.SortFunc(list, Compare)
	return slices.Compact(list)
}

// Compare orders hashes as [Hashes.List] does.
func Compare(a, b domain.ImageHash) int {
	return cmp.Or(cmp.Compare(a.Type, b.Type), bytes.Compare(a.Value[:], b.Value[:]))
}

// Len returns the number of hashes.
func (h Hashes) Len() int { return len(h[0]) + len(h[1]) }

// Without returns the hashes that other does not have.
func (h Hashes) Without(other Hashes) Hashes {
	return Hashes{minus(h[0], other[0]), minus(h[1], other[1])}
}

// List reverses [NewHashes].
func (h Hashes) List() []domain.ImageHash {
	list := make([]domain.ImageHash, 0, h.Len())
	for t, values := range h {
		for _, v := range values {
			list = append(list, domain.ImageHash{Type: domain.HashType(t), Value: v})
		}
	}
	return list
}

// A Change is one step of a list's log. Its parts apply in the order of the fields.
type Change struct {
	Unblock domain.ID            // the action whose block ends
	Remove  Hashes               // also from every block
	Add     Hashes               // by an import or an edit
	Blocks  map[domain.ID]Hashes // by action
}

// Size returns the number of hashes and actions in the change. It is 0 if the change has no effect.
func (c *Change) Size() int {
	n := c.Remove.Len() + c.Add.Len()
	for _, h := range c.Blocks {
		n += 1 + h.Len()
	}
	if !c.Unblock.IsZero() {
		n++
	}
	return n
}

// A List is the content of a hash list at one version. A hash is in it while an import or any block has it. The zero
// value is empty. Only Apply and BuildIndex modify a List; the other methods may run concurrently.
type List struct {
	all    [2]set
	blocks map[domain.ID]Hashes      // by action; one without hashes stays, so that repeating it changes nothing
	holds  map[domain.ImageHash]hold // of the hashes in blocks
}

// A hold says what keeps a blocked hash in the list.
type hold struct {
	blocks   int
	imported bool
}

// Len returns the number of hashes.
func (l *List) Len() int { return l.all[0].len() + l.all[1].len() }

// Hashes returns all hashes.
func (l *List) Hashes() Hashes { return Hashes{l.all[0].all(), l.all[1].all()} }

func (l *List) has(h domain.ImageHash) bool { return l.all[h.Type].has(h.Value) }

// onlyBlocked reports whether a hash is in the list, but no import has it.
func (l *List) onlyBlocked(t int, v value) bool {
	h, blocked := l.holds[domain.ImageHash{Type: domain.HashType(t), Value: v}]
	return blocked && !h.imported
}

// Edit returns the smallest change that adds or removes hashes, or that replaces the list's content with them.
func (l *List) Edit(mode domain.HashMode, h Hashes) (c Change) {
	for t := range h {
		switch mode {
		case domain.RemoveHashes:
			c.Remove[t] = filter(h[t], l.all[t].has)
			continue
		case domain.ReplaceHashes:
			c.Remove[t] = minus(l.all[t].all(), h[t])
		}
		c.Add[t] = filter(h[t], func(v value) bool { return !l.all[t].has(v) || l.onlyBlocked(t, v) })
	}
	return c
}

// Block returns the change that adds hashes under an action, unless the action was applied or taken back before.
func (l *List) Block(action domain.ID, h Hashes) (c Change) {
	if _, known := l.blocks[action]; !known {
		c.Blocks = map[domain.ID]Hashes{action: h}
	}
	return c
}

// Unblock returns the change that takes an action back, even if its Block is still on the way.
func (l *List) Unblock(action domain.ID) (c Change) {
	if h, known := l.blocks[action]; !known || h.Len() > 0 {
		c.Unblock = action
	}
	return c
}

// Snapshot returns the change that builds the list from an empty one.
func (l *List) Snapshot() Change {
	c := Change{Blocks: maps.Clone(l.blocks)}
	for t := range l.all {
		c.Add[t] = filter(l.all[t].all(), func(v value) bool { return !l.onlyBlocked(t, v) })
	}
	return c
}

// Effect returns by how many hashes a result of Edit, Block or Unblock makes the list grow and shrink.
func (l *List) Effect(c *Change) (added, removed int) {
	for _, h := range append(slices.Collect(maps.Values(c.Blocks)), c.Add) {
		for t := range h {
			for _, v := range h[t] {
				if !l.all[t].has(v) {
					added++
				}
			}
		}
	}
	for _, h := range l.blocks[c.Unblock].List() {
		if l.holds[h] == (hold{blocks: 1}) {
			removed++
		}
	}
	return added, removed + c.Remove.Len()
}

// Apply makes a change. The list keeps references to the change's slices.
func (l *List) Apply(c *Change) {
	if l.blocks == nil {
		l.blocks = map[domain.ID]Hashes{}
		l.holds = map[domain.ImageHash]hold{}
	}
	if !c.Unblock.IsZero() {
		l.unblock(c.Unblock)
	}
	if c.Remove.Len() > 0 {
		l.removeFromBlocks(c.Remove)
	}
	if c.Add.Len() > 0 {
		for hash, h := range l.holds {
			if !h.imported && contains(c.Add[hash.Type], hash.Value) {
				l.holds[hash] = hold{h.blocks, true}
			}
		}
	}
	l.update(c.Remove, c.Add)
	var blocked []domain.ImageHash
	for action, hashes := range c.Blocks {
		l.blocks[action] = hashes
		for _, hash := range hashes.List() {
			h, held := l.holds[hash]
			l.holds[hash] = hold{h.blocks + 1, h.imported || (!held && l.has(hash))}
			blocked = append(blocked, hash)
		}
	}
	l.update(Hashes{}, NewHashes(blocked))
}

func (l *List) update(remove, add Hashes) {
	for t := range l.all {
		l.all[t].update(remove[t], add[t])
	}
}

func (l *List) unblock(action domain.ID) {
	var released []domain.ImageHash
	for _, hash := range l.blocks[action].List() {
		h := l.holds[hash]
		h.blocks--
		if h.blocks > 0 {
			l.holds[hash] = h
			continue
		}
		delete(l.holds, hash)
		if !h.imported {
			released = append(released, hash)
		}
	}
	l.blocks[action] = Hashes{}
	l.update(NewHashes(released), Hashes{})
}

func (l *List) removeFromBlocks(gone Hashes) {
	for action, h := range l.blocks {
		for t := range h {
			h[t] = filter(h[t], func(v value) bool { return !contains(gone[t], v) })
		}
		l.blocks[action] = h
	}
	maps.DeleteFunc(l.holds, func(h domain.ImageHash, _ hold) bool { return contains(gone[h.Type], h.Value) })
}

// BuildIndex makes Match fast after changes. It does nothing if they were few.
func (l *List) BuildIndex() { l.all[domain.HashPDQ].buildIndex() }

// Match looks an image up. The result has Exact and Distance set, and nothing that describes the list.
func (l *List) Match(img *domain.Image) (m domain.ImageMatch, found bool) {
	for _, d := range [...]domain.Digest{img.SHA256, img.CopySHA256} {
		if !d.IsZero() && l.all[domain.HashSHA256].has(d) {
			return domain.ImageMatch{Exact: true}, true
		}
	}
	if l.all[domain.HashPDQ].len() == 0 {
		return m, false
	}
	best := noMatch
	for _, hash := range Orientations(img) {
		best = min(best, l.all[domain.HashPDQ].nearest((*value)(&hash)))
	}
	if best == noMatch {
		return m, false
	}
	return domain.ImageMatch{Distance: uint8(best)}, true
}
