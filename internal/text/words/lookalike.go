package words

import (
	"strings"
	"sync/atomic"
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// lookAlikes caches lookAlike for the first two planes of Unicode. Zero means that a character was not looked up yet.
var lookAlikes [0x20000]atomic.Int32

// FoldLookAlikes replaces every letter outside ASCII with its UTS #39 prototype, if that is one letter. Unlike
// [Disguise], it runs before case folding, so it also recognizes capitals such as the Cyrillic В and Н. The result is
// only good for comparing texts, and may change between releases.
func FoldLookAlikes(s string) string {
	if IsASCII(s) {
		return s
	}
	return strings.Map(func(r rune) rune {
		if r < utf8.RuneSelf || int(r) >= len(lookAlikes) {
			return r
		}
		to := lookAlikes[r].Load()
		if to == 0 {
			to = lookAlike(r)
			lookAlikes[r].Store(to)
		}
		return to
	}, s)
}

// lookAlike prefers an ASCII prototype of either case, so that both cases of a letter still fold to the same result.
func lookAlike(r rune) rune {
	if !unicode15.IsLetter(r) {
		return r
	}
	for _, form := range [...]rune{r, unicode15.ToLower(r), unicode15.ToUpper(r)} {
		if p := prototype(form); p < utf8.RuneSelf {
			return p
		}
	}
	return prototype(unicode15.ToLower(r))
}

// prototype returns the one letter that r looks like, or r.
func prototype(r rune) rune {
	skeleton := strings.ReplaceAll(Skeleton(string(r)), "rn", "m") // UTS #39 spells m as rn
	if p, n := utf8.DecodeRuneInString(skeleton); n == len(skeleton) && unicode15.IsLetter(p) {
		return p
	}
	return r
}
