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
	eachCandidate(f, x.Text, t, func(c candidate, end int) bool {
		budget--
		if budget < 0 {
			return false
		}
		if start, ok := hitsAt(f, c, x.Text, end, t); ok {
			report(Match{c.set(), c.number(), int32(start), int32(end)})
		}
		return true
	})
	return budget
}
