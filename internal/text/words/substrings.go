package words

import "regexp"

// Substrings finds many strings in a text in one pass. Unlike a [Finder], it neither folds them nor looks at word
// boundaries. It ignores only the case of ASCII letters, and the kind and the amount of ASCII white space. It is
// immutable.
type Substrings struct{ finder *Finder }

var whiteSpace = regexp.MustCompile(`[\t-\r ]+`)

// NewSubstrings compiles a list of strings, none of which may be empty. It also returns the number by which
// [Substrings.Find] reports each. Strings that it cannot tell apart share a number.
func NewSubstrings(list []string) (_ *Substrings, numbers []int32) {
	l := NewList(Newest)
	numberOf := map[string]int32{}
	numbers = make([]int32, len(list))
	for i, text := range list {
		plain := appendLower(nil, whiteSpace.ReplaceAllString(text, " "))
		n, seen := numberOf[string(plain)]
		if !seen {
			n = int32(len(numberOf))
			numberOf[string(plain)] = n
			l.own.add(word{number: n}, plain)
		}
		numbers[i] = n
	}

	finder, _ := l.Build(1, len(list)) // this limit cannot be exceeded
	return &Substrings{finder}, numbers
}

// Len returns how many numbers the strings have.
func (s *Substrings) Len() int { return s.finder.Len() }

// Find sets found[n] for the number of each string that the text contains. t is scratch.
func (s *Substrings) Find(text []byte, found []bool, t *Trail) {
	eachCandidate(s.finder, text, t, func(c candidate, _ int) bool {
		found[c.number()] = true
		return true
	})
}
