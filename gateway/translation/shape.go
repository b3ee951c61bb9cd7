package translation

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// place is how the n-th place of a sentence is written.
func place(n int) string { return "{" + strconv.Itoa(n) + "}" }

var places = regexp.MustCompile(`\{\d+\}`)

// A shape finds a sentence again after its places were filled: the program makes whole English sentences, and knows no
// language.
type shape struct {
	message Message
	fixed   []string // what stands before, between and behind the places, which are in their order
	letters int      // of fixed
}

// phrases are sentences by their English words, and those with places also by their shapes.
type phrases struct {
	said   map[string]Message
	shapes []shape
}

// phrasesOf sorts the shapes so that the one that says most comes first: what fits "A title can have at most {1}
// characters" fits "A {1} can have at most {2} characters", too.
func phrasesOf(said map[string]Message) phrases {
	p := phrases{said: said}
	for english, m := range said {
		if places.MatchString(english) {
			s := shape{message: m, fixed: places.Split(english, -1)}
			s.letters = len(strings.Join(s.fixed, ""))
			p.shapes = append(p.shapes, s)
		}
	}
	slices.SortFunc(p.shapes, func(a, b shape) int {
		return cmp.Or(b.letters-a.letters, slices.Compare(a.fixed, b.fixed))
	})
	return p
}

// match returns what stands at the places of a sentence.
func (s *shape) match(sentence string) (found []string, ok bool) {
	last := len(s.fixed) - 1
	rest, ok := strings.CutPrefix(sentence, s.fixed[0])
	if !ok || len(rest) < len(s.fixed[last]) || !strings.HasSuffix(rest, s.fixed[last]) {
		return nil, false
	}
	rest = rest[:len(rest)-len(s.fixed[last])]
	for _, fixed := range s.fixed[1:last] {
		text, after, ok := strings.Cut(rest, fixed)
		if !ok {
			return nil, false
		}
		found = append(found, text)
		rest = after
	}
	return append(found, rest), true
}
