package host

import (
	"encoding/json"
	"fmt"
	"slices"

	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// parseDisguised builds the finder for obfuscated words, from the sets that have "disguised": true.
func (s *compiledConfig) parseDisguised(v words.Version, maxEnding int, found []patternSet) error {
	b := newFinderBuilder(v)
	f := words.NewFolder(v)
	d := words.Disguise{Version: v}
	some := false
	for i, set := range found {
		wanted := false
		if m, ok := set.rest["disguised"]; ok && json.Unmarshal(m, &wanted) != nil {
			return fmt.Errorf("match[%d].disguised must be true or false", i)
		}
		if !wanted {
			continue
		}

		revealed := make([]string, len(set.lists["words"]))
		for n, w := range set.lists["words"] {
			some = true
			revealed[n] = d.Word(&f, w)
		}
		if _, skipped := b.add(i, 0, wordList{entries: revealed}); skipped != nil {
			return fmt.Errorf("match[%d].words[%d]: %w", i, skipped.index, skipped.err)
		}
	}

	if !some {
		return nil
	}

	var err error
	s.sharedLists = append(s.sharedLists, b.shared...)
	s.disguised, err = b.Build(len(found), maxEnding)
	return err
}

// A disguisedScan caches a field's deobfuscated text, and the first hit of every set of one finder.
type disguisedScan struct {
	disguise words.Disguise
	finder   *words.Finder // the finder that produced hits; nil if the current item has not been searched
	text     words.Folded
	hits     []words.Hit
}

// disguisedHits deobfuscates f, which is wordFields[i], and returns the first hit of every set of w. Offsets refer to
// the folded text.
func (v *itemView) disguisedHits(w *words.Finder, i int, f *abi.Field) []words.Hit {
	u := &v.disguised[i]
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

// hasDisguisedHit reports whether f, which is wordFields[i], contains an obfuscated word of the configuration.
func (v *itemView) hasDisguisedHit(s *compiledConfig, i int, f *abi.Field) bool {
	return s.disguised != nil && slices.ContainsFunc(v.disguisedHits(s.disguised, i, f),
		func(h words.Hit) bool { return h != words.NoHit })
}
