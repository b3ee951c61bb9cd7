package words

import "unicode/utf8"

// A Disguise undoes common obfuscations of words: digits and symbols for letters (b4dword), look-alike letters from
// other alphabets, accents, and spaced-out letters (b a d w o r d). It holds only scratch memory, and the zero value is
// ready to use.
type Disguise struct {
	Version Version // set before the first use
	letters map[rune]rune
	at      []int32 // the source offset of each byte of Reveal's output
	gaps    []Place // the gaps between single letters in Reveal's output
	alone   int     // the length of the current run of single letters
}

// joinFrom is the minimum number of consecutive single letters that are joined into a word. Ordinary text can have two,
// as in "I'm in B, a friend".
const joinFrom = 3

// Reveal overwrites plain with what a folded text says without disguises. Only the traits that say where words and
// flags end are kept, so that ı and ß match i and ss.
func (d *Disguise) Reveal(plain, x *Folded) {
	plain.reset()
	plain.Text = d.append(plain.Text, x)
	for i := 0; i < len(plain.Text) && int(d.at[i]) < len(x.traits); i++ {
		plain.traits = append(plain.traits, x.traits[d.at[i]]&(styles|flagEnd))
	}
}

func (d *Disguise) append(b []byte, x *Folded) []byte {
	from := len(b)
	folded := x.Text
	d.at = d.at[:0]
	d.gaps = d.gaps[:0]
	d.alone = 0
	put := func(r rune, at int) {
		b = utf8.AppendRune(b, r)
		for len(d.at) < len(b)-from {
			d.at = append(d.at, int32(at))
		}
	}
	// The start of the gap after the last word, and its length in characters.
	begin := 0
	between := 0
	for i := 0; i < len(folded); {
		end, letters, others := wordAt(folded, i)
		if end == i {
			r, n := utf8.DecodeRune(folded[i:])
			put(r, i)
			i += n
			between++
			continue
		}
		if letters == 1 && others == 0 {
			if d.alone > 0 && between == 1 {
				d.gaps = append(d.gaps, Place{begin, len(b)})
			} else {
				b = d.close(b, from)
			}
			d.alone++
		} else {
			b = d.close(b, from)
		}
		for i < end {
			r, n := utf8.DecodeRune(folded[i:])
			if letters > 0 {
				r = d.letter(x, i, r)
			}
			put(r, i)
			i += n
		}
		begin = len(b)
		between = 0
	}
	b = d.close(b, from)
	d.at = append(d.at, int32(len(folded)))
	return b
}

// close ends a run of single letters, and removes its gaps if it is long enough to be a word.
func (d *Disguise) close(b []byte, from int) []byte {
	if d.alone >= joinFrom {
		for i := len(d.gaps) - 1; i >= 0; i-- {
			g := d.gaps[i]
			b = append(b[:g.From], b[g.To:]...)
			d.at = append(d.at[:g.From-from], d.at[g.To-from:]...)
		}
	}
	d.gaps = d.gaps[:0]
	d.alone = 0
	return b
}

// wordAt returns the end of the word that starts at an offset, and its counts of letters and other characters. Symbols
// that stand for letters are part of the word.
func wordAt(text []byte, at int) (end, letters, others int) {
	for end = at; end < len(text); {
		r, n := utf8.DecodeRune(text[end:])
		switch {
		case r >= '0' && r <= '9':
			others++
		case IsLetter(r):
			letters++
		case signs[r] != 0 && ((r != '!' && r != '|') || IsLetter(firstRune(text, end+n))):
			others++
		default:
			return end, letters, others
		}
		end += n
	}
	return end, letters, others
}

// signs maps symbols to the letters that they stand for within a word.
var signs = map[rune]rune{'@': 'a', '$': 's', '!': 'i', '|': 'i', '€': 'e'}

// digits holds the letter that each digit stands for.
const digits = "oizeastbg9"

// arabicDigits are the same for the Arabic digits, of which 1, 5 and 7 look like l, o and v.
const arabicDigits = "olzeaobvg9"

// letter returns the letter that a character stands for, in a word that contains letters.
func (d *Disguise) letter(x *Folded, at int, r rune) rune {
	switch text := x.Text; {
	case r >= '0' && r <= '9' && x.traits.at(at)&arabicDigit != 0:
		return rune(arabicDigits[r-'0'])
	case r == '1' && (lastRune(text, at) == '1' || firstRune(text, at+1) == '1'):
		return 'l'
	case r >= '0' && r <= '9':
		return rune(digits[r-'0'])
	case r < utf8.RuneSelf && signs[r] == 0:
		return r
	case signs[r] != 0:
		return signs[r]
	}
	to, known := d.letters[r]
	if !known {
		if d.letters == nil || len(d.letters) == maxClusters {
			d.letters = map[rune]rune{}
		}
		to = plainLook(d.Version, r)
		d.letters[r] = to
	}
	return to
}

// plainLook returns the Latin letter that r resembles, or r if there is none.
func plainLook(v Version, r rune) rune {
	base, _ := utf8.DecodeRune(appendBase(nil, r))
	if base != utf8.RuneError && base < utf8.RuneSelf {
		return base
	}
	alike := confusablesOf(v).skeleton(string(r))
	if len(alike) == 1 && IsLetter(rune(alike[0])) {
		return rune(appendLower(nil, alike)[0])
	}
	return r
}

// Word returns a listed word in the form that Reveal produces.
func (d *Disguise) Word(f *Folder, spelled string) string {
	f.Fold(&f.scratch, spelled)
	if keepsForm(f.version, &f.scratch) || keepsWidths(f.version, spelled) {
		return spelled
	}
	return string(d.append(nil, &f.scratch))
}

// Origin maps a byte of Reveal's output to the offset of its source character in the folded text.
func (d *Disguise) Origin(at int32) int32 { return d.at[at] }
