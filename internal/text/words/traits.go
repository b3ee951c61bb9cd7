package words

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/internal/text/unicode15"
)

// A trait records what folding removed from a character, where that decides whether a listed word matches. The
// automaton finds candidates in the folded text, and only those are checked against the traits.
type trait = byte

const (
	dotless     trait = 1 << iota // an i that was the Turkish ı
	capitalI                      // an i that was I, the capital of both i and ı
	marked                        // an s that was part of ß, or a Greek vowel that had an accent
	flagEnd                       // the second half of a flag
	arabicDigit                   // some of them look like Latin letters, see [Disguise]

	notFullWidth = flagEnd // only in the traits of an entry, which have no other use for this bit
)

// Styles of characters that fold into letters or digits but do not read as part of an ordinary word. A word may start
// or end wherever the style changes: grumble™ and ⓖⓡⓤⓜⓑⓛⓔ contain "grumble", but ⓖⓡⓤⓜⓑⓛⓔⓡ does not.
const (
	styleRaised   trait = (iota + 1) << 5 // superscript and subscript letters
	styleEnclosed                         // circled, squared and outlined letters
	styleNumber                           // ², ①, ½, Ⅳ
	styleSymbol                           // ™, ℹ, №, keycaps

	// Since V6, punctuation that folds into other punctuation has a style too. These styles end no word.
	styleWidth       // ！ and ｡, and since V7 full-width letters
	styleTypographic // ’, –, … and ‼

	styles trait = 7 << 5
)

// traits has a trait for each byte of a folded text. It ends after the last byte that has one, so it is usually empty.
type traits []trait

func (t traits) at(i int) trait {
	if uint(i) < uint(len(t)) {
		return t[i]
	}
	return 0
}

// set gives a trait to the bytes from one offset to another. No later byte may have a trait yet.
func (t *traits) set(from, to int, value trait) {
	*t = append(*t, make(traits, to-len(*t))...)
	for i := from; i < to; i++ {
		(*t)[i] = value
	}
}

// styleChanges reports whether the characters before and after an offset have different styles, apart from those of
// punctuation.
func (t traits) styleChanges(at int) bool { return t.letterStyle(at-1) != t.letterStyle(at) }

func (t traits) letterStyle(i int) trait {
	if style := t.at(i) & styles; style < styleWidth {
		return style
	}
	return 0
}

func styleOf(r rune) trait {
	switch {
	case r == 'ℹ': // an emoji, although its category is "letter"
		return styleSymbol
	case unstyled(r) != r:
		return styleEnclosed
	case r < 'ª' || unicode15.In(r, unicode.Lu, unicode.Ll, unicode.Nd):
		return 0
	}
	plain := unicode15.NFKC.String(string(r))
	switch {
	case plain == string(r) || !strings.ContainsFunc(plain, IsLetter):
		return 0
	case unicode15.IsNumber(r):
		return styleNumber
	case unicode15.IsSymbol(r) && utf8.RuneCountInString(plain) == 1:
		return styleEnclosed
	case unicode15.IsSymbol(r):
		return styleSymbol
	case r == 'ª', r == 'º', unicode15.Is(unicode.Lm, r) && writingOf(firstRune(plain, 0)) == spaced:
		return styleRaised
	}
	return 0
}

// distinctionsOf returns the traits of a cluster, other than its style.
func distinctionsOf(cluster string) trait {
	s := unicode15.NFKD.String(cluster)
	switch first := firstRune(s, 0); {
	case first == 'ı' && !strings.ContainsFunc(s, isAccentAbove): // an accent hides the dot of an i, too
		return dotless
	case strings.Contains(s, "I") && !strings.ContainsRune(s, dotAbove):
		return capitalI
	case first == 'ß', first == 'ẞ',
		unicode15.Is(unicode.Greek, first) && strings.ContainsAny(s, string([]rune{acute, grave, perispomeni})):
		return marked
	case unicode15.IsDigit(first) && unicode15.Is(unicode.Arabic, first):
		return arabicDigit
	}
	return 0
}

func isAccentAbove(r rune) bool { return r >= grave && r <= 0x314 }

// maxCompared is how many bytes of a listed entry are compared by their traits. It bounds the cost of a candidate.
const maxCompared = 64

// entryTraits returns the traits that a text is compared with: one for each byte of the folded entry, without white
// space. Here, marked means that the text may have the mark. If anyMark is set, it may have every mark. A
// style means that the text must have that style.
func entryTraits(v Version, spelled string, entry *Folded, anyMark bool) (out traits) {
	compared := dotless | capitalI | marked
	if keepsForm(v, entry) {
		compared |= styles
	}

	accented := false // an entry without accents, such as one in capitals, matches words with any accents
	for i, r := range string(entry.Text) {
		accented = accented || (r != 's' && entry.traits.at(i)&marked != 0)
	}
	n := 0
	for i, r := range string(entry.Text) {
		if unicode.IsSpace(r) || n >= maxCompared {
			continue
		}
		t := entry.traits.at(i) & compared
		if (r == 's' && (anyMark || followsDiphthong(entry.Text, i))) ||
			((anyMark || !accented) && unicode15.Is(unicode.Greek, r)) {
			t |= marked
		}
		n += utf8.RuneLen(r)
		if t != 0 {
			out.set(n-utf8.RuneLen(r), n, t)
		}
	}

	if keepsWidths(v, spelled) {
		return requireWidths(out, entry)
	}
	return out
}

// followsDiphthong reports whether an s, or the pair that it ends, follows a German diphthong. In that position ss can
// only be a spelling of ß, so "scheisse" matches "Scheiße". After a single vowel the two are different words.
func followsDiphthong(text []byte, at int) bool {
	before := strings.TrimSuffix(string(text[max(0, at-4):at]), "s")
	for _, diphthong := range [...]string{"ei", "ai", "au", "eu", "äu", "ie"} {
		if strings.HasSuffix(before, diphthong) {
			return true
		}
	}
	return false
}

// agrees reports whether text[start:end], which folds like a listed entry, is also the same word. The text is folded,
// or ASCII in its original case.
func agrees[T string | []byte](entry traits, text T, of traits, start, end int) bool {
	if of.at(start)&flagEnd != 0 || of.at(end)&flagEnd != 0 || isTag(firstRune(text, end)) {
		return false
	}
	if len(entry) == 0 && start >= len(of) {
		return true
	}
	for i, n := start, 0; i < end && n < maxCompared; i++ {
		if isSpace(text[i]) {
			continue
		}
		want := entry.at(n)
		got := of.at(i)
		if got&^want&marked != 0 || ((want^got)&dotless != 0 && (want|got)&capitalI == 0 && text[i] != 'I') {
			return false
		}
		if want&styles != 0 && want&styles != got&styles {
			return false
		}
		if want&notFullWidth != 0 && got&styles == styleWidth {
			return false
		}
		n++
	}
	return true
}
