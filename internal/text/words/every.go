package words

// A Match is one occurrence of a listed word in a folded text.
type Match struct {
	Set, Number int32
	Start, End  int32
}

// Every reports all matches of all sets in one pass, ordered by their ends and then longest first. It examines at
// most budget candidates, and returns what is left of the budget; a negative result means that it stopped early.
func (x *Folded) Every(f *Finder, t *Trail, budget int, report func(Match)) (left int) {
	t.reset(x.traits)
	state := uint32(0)
	text := x.Text
	for i, b := range text {
		c := f.class[b]
		if state < thinState {
			state = f.next[state+uint32(c)]
		} else {
			state = f.step(state, c)
		}
		if state < found {
			continue
		}
		state &^= found
		for at := state; at != 0; at = f.endOf(at).shorter {
			for n := f.endOf(at).word; n >= 0; n = f.words[n].same {
				budget--
				if budget < 0 {
					return budget
				}
				w := &f.words[n]
				if start, ok := hitsAt(f, w, text, i+1, t); ok {
					report(Match{w.set, w.number, int32(start), int32(i + 1)})
				}
			}
		}
	}
	return budget
}
