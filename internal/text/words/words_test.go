package words

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

// slowly finds what scan should, by looking at every end of every word: the first hit that ends
// first, then the longest.
func slowly(l *List, sets int, x *Folded) []Hit {
	text := string(x.Text)
	f := &Finder{version: l.version}
	hits := make([]Hit, sets)
	for i := range hits {
		hits[i] = NoHit
	}
	for end := 1; end <= len(text); end++ {
		if isSpace(text[end-1]) && end > 1 && isSpace(text[end-2]) {
			continue
		}
		best := make([]int, sets)
		for _, w := range l.own.words {
			spelled := slices.Clone(l.own.reversed(&w))
			slices.Reverse(spelled)
			start, ok := endsHere(text[:end], string(spelled))
			if !ok || hits[w.set] != NoHit && best[w.set] == 0 || int(w.size) <= best[w.set] ||
				!tailFits(f, &w, text, end) && !x.traits.styleChanges(end) ||
				!headFits(f, &w, text, start) && !x.traits.styleChanges(start) ||
				l.version >= V3 && !agrees(l.own.traits[w.traits], text, x.traits, start, end) {
				continue
			}
			best[w.set] = int(w.size)
			hits[w.set] = Hit(w.number)<<32 | Hit(start)
		}
	}
	return hits
}

// endsHere reports where a word begins that ends with the text, in which runs of white space count as one.
func endsHere(text, word string) (start int, ok bool) {
	i := len(text)
	for k := len(word) - 1; k >= 0; k-- {
		if i--; i < 0 {
			return 0, false
		}
		if c := text[i]; isSpace(c) != (word[k] == ' ') || !isSpace(c) && c != word[k] {
			return 0, false
		}
		for isSpace(text[i]) && i > 0 && isSpace(text[i-1]) {
			i--
		}
	}
	return i, true
}

func FuzzWords(f *testing.F) {
	f.Add("she|he hers|his* *er", "ushers  share his HERS")
	f.Add("check out|out*|a b c|b", "please check \t out outside a  b  c")
	f.Add("naïve|é|ß", "naïve NAÏVE é\u200bé")
	f.Add("a|a*|*a|*a*", "baab a")
	f.Add("plea*", "please, naïve")
	f.Add("a_b|b_a_b|a_b_a_b*", "a  b a \t b \n\n a b")
	f.Add("sık|sik*|maßen|🇦🇺|tm", "SIK sıkıcı™ Massen 🇨🇦🇺🇸🇦🇺")
	f.Add("sık_ıs|sik", "sik is SIK  IS")
	f.Fuzz(func(t *testing.T, list, text string) {
		if len(list) > 200 || !utf8.ValidString(list) || !utf8.ValidString(text) {
			return
		}
		for _, v := range []Version{Oldest, V2, V3} {
			for _, compact := range []bool{false, true} {
				compare(t, v, compact, list, text)
			}
		}
	})
}

// compare holds a finder to what looking everywhere finds. compact searches without an automaton.
func compare(t *testing.T, v Version, compact bool, list, text string) {
	t.Helper()
	l := NewList(v)
	l.compact = compact
	sets := strings.Split(list, "|")
	for i, set := range sets {
		seen := map[string]bool{}
		for n, w := range strings.Split(set, " ") {
			if folded := string(l.folder.Append(nil, strings.Trim(w, "*"))); !seen[folded] {
				_ = l.Add(i, n, strings.ReplaceAll(w, "_", " "), false) // what has nothing to look for is left out
				seen[folded] = true
			}
		}
	}
	folded := new(Folded)
	l.folder.Fold(folded, text)
	var t0 Trail
	got, want := make([]Hit, len(sets)), slowly(l, len(sets), folded)
	w, err := l.Build(len(sets), MaxEnding)
	if err != nil {
		return
	}
	folded.First(w, got, &t0)
	for i := range got {
		if got[i] != want[i] {
			t.Errorf("set %d of %q in %q: %x, want %x", i, list, folded.Text, int64(got[i]), int64(want[i]))
		}
	}
	if IsASCII(text) {
		count := First(w, text, got, &t0)
		if n := len(slices.DeleteFunc(slices.Clone(got), func(h Hit) bool { return h == NoHit })); n != count {
			t.Errorf("%d sets have hits, not %d", n, count)
		}
		for i := range got {
			if got[i] != want[i] {
				t.Errorf("unfolded, set %d of %q in %q: %x, want %x", i, list, text, int64(got[i]), int64(want[i]))
			}
		}
	}
}

// However many hits are looked at, no byte of a text is looked back at twice.
func TestBeginningsAreFoundInOneWalk(t *testing.T) {
	phrase := strings.TrimSpace(strings.Repeat("a ", 5_000))
	text := strings.ReplaceAll(phrase, " ", "  ")
	var once Trail
	for end := 1; end <= len(text); end++ {
		if isSpace(text[end-1]) {
			continue
		}
		before := once.seen
		if follow(&once, text, end); before > end || once.seen != end {
			t.Fatalf("at %d: from %d to %d", end, before, once.seen)
		}
	}
	if got := once.begin(len(phrase)); got != 0 {
		t.Errorf("the whole begins at %d", got)
	}
	if got, want := once.begin(3), len(text)-4; got != want {
		t.Errorf("the end begins at %d, want %d", got, want)
	}
}
