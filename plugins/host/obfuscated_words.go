package host

import (
	"encoding/json"
	"fmt"
	"slices"

	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// parseDisguised makes the finder of the words that are also looked for where people hide them: those of sets with the
// member "disguised".
func (s *sets) parseDisguised(v words.Version, maxEnding int, found []patternSet) error {
	l := words.NewList(v)
	f := words.NewFolder(v)
	d := words.Disguise{Version: v}
	some := false
	for i, set := range found {
		wanted := false
		if m, ok := set.rest["disguised"]; ok && json.Unmarshal(m, &wanted) != nil {
			return fmt.Errorf("match[%d].disguised must be true or false", i)
		}
		for n, w := range set.lists["words"] {
			if !wanted {
				break
			}
			some = true
			if err := l.Add(i, n, d.Word(&f, w), false); err != nil {
				return fmt.Errorf("match[%d].words[%d]: %w", i, n, err)
			}
		}
	}

	if !some {
		return nil
	}

	var err error
	s.disguised, err = l.Build(len(found), maxEnding)
	return err
}

// unveiled is what a field says without disguises, with the first hit of every set of one finder.
type unveiled struct {
	disguise words.Disguise
	finder   *words.Finder // nil: nobody has looked at the present item yet
	text     words.Folded
	hits     []words.Hit
}

// unveil looks through the disguises of a field, the i-th of searched, and returns the first hit of every set.
func (v *view) unveil(w *words.Finder, i int, f *abi.Field) []words.Hit {
	u := &v.unveiled[i]
	if u.finder == w {
		return u.hits
	}
	u.finder = w
	u.disguise.Reveal(&u.text, v.matchText(f))
	u.hits = slices.Grow(u.hits[:0], w.Sets())[:w.Sets()]
	u.text.First(w, u.hits, &v.trail)
	for n, h := range u.hits {
		if h != words.NoHit {
			u.hits[n] = h>>32<<32 | words.Hit(u.disguise.Origin(int32(h)))
		}
	}
	return u.hits
}

// hides reports whether a word of the rule is hidden in a field, the i-th of searched.
func (v *view) hides(s *sets, i int, f *abi.Field) bool {
	return s.disguised != nil && slices.ContainsFunc(v.unveil(s.disguised, i, f),
		func(h words.Hit) bool { return h != words.NoHit })
}
