package words

// A queuedState is a state whose transitions are not computed yet, with the state of its longest proper suffix.
type queuedState struct {
	node   int32
	suffix uint32
	ending int // words that end in the suffix
}

// link turns the trie into the automaton, breadth first. A state takes its missing transitions from its longest proper
// suffix, which is already complete. link returns the maximum number of words that end at one position, and stops early
// if that exceeds most.
func (f *Finder) link(t *trie, most int) (ending int) {
	rows := uint32(0)
	thins := uint32(0)
	for i := range t.nodes {
		if v := &t.nodes[i]; v.state == thinState {
			v.state |= thins
			thins++
		} else {
			v.state = rows * f.classes
			rows++
		}
	}
	queue := []queuedState{{}}
	for len(queue) > 0 && ending <= most {
		at := queue[0]
		queue = queue[1:]
		v := &t.nodes[at.node]
		e := f.endOf(v.state)
		*e = end{word: v.word}
		if s := f.endOf(at.suffix); at.node != 0 && s.word >= 0 {
			e.shorter = at.suffix
		} else if at.node != 0 {
			e.shorter = s.shorter
		}
		here := at.ending + f.countSameSpelling(v.word)
		ending = max(ending, here)
		f.writeTransitions(t, at)
		for c := v.child; c != 0; c = t.nodes[c].sibling {
			next := queuedState{node: c}
			if at.node != 0 {
				next.suffix = f.step(at.suffix, t.nodes[c].class)
				next.ending = f.endingAt(next.suffix)
			}
			queue = append(queue, next)
		}
	}
	f.mark()
	return ending
}

// writeTransitions fills in the transitions of a state.
func (f *Finder) writeTransitions(t *trie, at queuedState) {
	v := &t.nodes[at.node]
	space := f.class[' ']
	loops := at.node != 0 && space != 0 && v.class == space
	if v.state&thinState != 0 {
		s := &f.thin[v.state&^thinState]
		s.others = at.suffix
		s.space = loops
		if v.child != 0 {
			s.class = t.nodes[v.child].class
			s.next = t.nodes[v.child].state
		}
		return
	}
	row := f.next[v.state:][:f.classes]
	if at.node != 0 {
		for c := range row {
			row[c] = f.step(at.suffix, uint8(c))
		}
	}
	for c := v.child; c != 0; c = t.nodes[c].sibling {
		row[t.nodes[c].class] = t.nodes[c].state
	}
	if loops {
		row[space] = v.state
	}
}

// mark sets the found flag on every transition to a state in which words end.
func (f *Finder) mark() {
	flag := func(to uint32) uint32 {
		if e := f.endOf(to); e.word >= 0 || e.shorter != 0 {
			return to | found
		}
		return to
	}
	for i, to := range f.next {
		f.next[i] = flag(to)
	}
	for i := range f.thin {
		if f.thin[i].class != 0 {
			f.thin[i].next = flag(f.thin[i].next)
		}
	}
}

// endOf returns the record of the words that end in a state.
func (f *Finder) endOf(state uint32) *end {
	if state&thinState != 0 {
		return &f.thin[state&^thinState].end
	}
	return &f.ends[state/f.classes]
}

// step returns the next state for a byte of the given class.
func (f *Finder) step(state uint32, class uint8) uint32 {
	for state&thinState != 0 {
		s := &f.thin[state&^thinState]
		switch {
		case class == 0:
			return 0
		case class == s.class:
			return s.next
		case s.space && class == f.class[' ']:
			return state
		}
		state = s.others
	}
	return f.next[state+uint32(class)]
}

// countSameSpelling returns the number of words in the chain of equal spellings that starts at first.
func (f *Finder) countSameSpelling(first int32) (n int) {
	for i := first; i >= 0; i = f.words[i].same {
		n++
	}
	return n
}

// endingAt returns how many words end in a state.
func (f *Finder) endingAt(state uint32) (n int) {
	for state != 0 {
		e := f.endOf(state)
		n += f.countSameSpelling(e.word)
		state = e.shorter
	}
	return n
}
