package words

import "slices"

// maxTransitions limits the table of an automaton, whose entries have four bytes.
const maxTransitions = 1 << 18

// endsWord marks a transition to a state in which a word ends.
const endsWord = 1 << 31

// An automaton is a deterministic Aho-Corasick automaton for the words of an index. It needs one table lookup per byte
// of text. A state is the offset of its row in the table.
type automaton struct {
	class   [256]uint8 // byte classes; letter case is ignored, and all white space is one class
	classes uint32
	next    []uint32 // the transition table, indexed by state + class
	longest []int32  // for each row, the longest word that ends in its state, or noWord
}

// newAutomaton returns the automaton for an index, or nil if it would need more than maxTransitions.
func newAutomaton(x *Index) *automaton {
	a := &automaton{}
	a.classify(x.text)
	if !a.buildTrie(x) {
		return nil
	}

	a.complete()
	for i, to := range a.next {
		if a.longest[to/a.classes] != noWord {
			a.next[i] |= endsWord
		}
	}
	return a
}

// blockStates has the state after each byte of a block of text, including the flag endsWord.
type blockStates [256]uint32

// step returns the state after a byte. Both states may have the flag endsWord.
func (a *automaton) step(state uint32, c byte) uint32 {
	return a.next[state&^endsWord+uint32(a.class[c])]
}

// advance computes the states for a block that follows a state, and returns the last one.
//
// Each lookup needs the result of the previous one, and a large table does not stay in the CPU's cache. advance
// therefore reads the four quarters of the block side by side, so that their cache misses overlap. It starts the later
// quarters in the initial state, and then corrects each until the states agree, which usually takes a few bytes.
func advance[T string | []byte](a *automaton, state uint32, block T, states *blockStates) uint32 {
	quarter := len(block) / 4
	first, second, third, fourth := state, uint32(0), uint32(0), uint32(0)
	for i := range quarter {
		first = a.step(first, block[i])
		second = a.step(second, block[quarter+i])
		third = a.step(third, block[2*quarter+i])
		fourth = a.step(fourth, block[3*quarter+i])
		states[i] = first
		states[quarter+i] = second
		states[2*quarter+i] = third
		states[3*quarter+i] = fourth
	}

	state = first
	for start := quarter; start < 4*quarter; start += quarter {
		for i := start; i < start+quarter; i++ {
			state = a.step(state, block[i])
			if state == states[i] {
				break
			}
			states[i] = state
		}
		state = states[start+quarter-1]
	}

	for i := 4 * quarter; i < len(block); i++ {
		state = a.step(state, block[i])
		states[i] = state
	}
	return state
}

// classify gives every byte that occurs in the words a class of its own. Class 0 is for all others.
func (a *automaton) classify(text []byte) {
	a.classes = 1
	for _, c := range text {
		if a.class[c] == 0 {
			a.class[c] = uint8(a.classes)
			a.classes++
		}
	}

	for c := 'A'; c <= 'Z'; c++ {
		a.class[c] = a.class[c+'a'-'A']
	}
	for _, c := range "\t\n\v\f\r" {
		a.class[c] = a.class[' ']
	}
}

// buildTrie adds a state for each prefix of a word, and reports whether they fit. Missing transitions are left at 0.
func (a *automaton) buildTrie(x *Index) bool {
	classes := int(a.classes)
	maxRows := maxTransitions / classes
	if len(x.text) > 16*maxRows {
		return false // real words never share enough of their text to fit
	}

	next := make([]uint32, min(len(x.text)+1, maxRows)*classes)
	a.longest = []int32{noWord}
	for n := range x.words {
		state := uint32(0)
		for _, c := range slices.Backward(x.reversed(&x.words[n])) {
			to := &next[state+uint32(a.class[c])]
			if *to == 0 {
				if len(a.longest) == maxRows {
					return false
				}
				*to = uint32(len(a.longest) * classes)
				a.longest = append(a.longest, noWord)
			}
			state = *to
		}
		a.longest[state/a.classes] = int32(n) // the last of equal words links to the others
	}

	a.next = slices.Clone(next[:len(a.longest)*classes])
	return true
}

// complete turns the trie into the automaton, breadth first. A state takes its missing transitions from the state of
// its longest proper suffix, which is already complete.
func (a *automaton) complete() {
	type queued struct {
		state, suffix uint32
		afterSpace    bool
	}

	space := a.class[' ']
	queue := make([]queued, 1, len(a.longest))
	for i := 0; i < len(queue); i++ {
		at := queue[i]
		if longest := &a.longest[at.state/a.classes]; *longest == noWord {
			*longest = a.longest[at.suffix/a.classes]
		}

		row := a.next[at.state:][:a.classes]
		for class, child := range row {
			inherited := uint32(0)
			if at.state != 0 {
				inherited = a.next[at.suffix+uint32(class)]
			}

			if child == 0 {
				row[class] = inherited
			} else {
				queue = append(queue, queued{child, inherited, class == int(space)})
			}
		}
		if at.afterSpace { // a run of white space counts as one space
			row[space] = at.state
		}
	}
}
