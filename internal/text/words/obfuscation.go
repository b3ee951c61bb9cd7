package words

import "unicode/utf8"

// A Disguise shows through the ways in which people hide a word from a list: digits and signs in the place of letters
// (b4dword), letters of other alphabets that look the same, accents, and letters that stand alone (b a d w o r d). It
// is scratch memory; the zero value is ready.
type Disguise struct {
	Version Version // set before the first use
	letters map[rune]rune
	at      []int32 // for each byte of what Reveal made, where it comes from
	gaps    []Place // between letters that stand alone, in what Reveal made
	alone   int     // how many such letters are in a row
}

// joinFrom is how many letters that stand alone are a word: "I'm in B, a friend" has two.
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
	d.at, d.gaps, d.alone = d.at[:0], d.gaps[:0], 0
	put := func(r rune, at int) {
		b = utf8.AppendRune(b, r)
		for len(d.at) < len(b)-from {
			d.at = append(d.at, int32(at))
		}
	}
	begin, between := 0, 0 // of the gap since the last word, and the characters in it
	for i := 0; i < len(folded); {
		end, letters, others := wordAt(folded, i)
		if end == i {
			r, n := utf8.DecodeRune(folded[i:])
			put(r, i)
			i = i + n
			between = between + 1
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

// close ends a row of letters that stand alone: if it is a word, the gaps go.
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

// wordAt returns where the word ends that begins at an offset, and how many letters and others it has; signs count
// within.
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

// signs are what stands for a letter within a word.
var signs = map[rune]rune{'@': 'a', '$': 's', '!': 'i', '|': 'i', '€': 'e'}

// digits are the letters that they stand for.
const digits = "oizeastbg9"

// arabicDigits are the same for the Arabic digits, of which 1, 5 and 7 look like l, o and v.
const arabicDigits = "olzeaobvg9"

// letter returns what a character of a word with letters stands for.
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
		if d.letters == nil || len(d.letters) == mostClusters {
			d.letters = map[rune]rune{}
		}
		to = plainLook(d.Version, r)
		d.letters[r] = to
	}
	return to
}

// plainLook returns the letter of the Latin alphabet that a character looks like, or the character.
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

// Word returns a listed word as it is found in what Reveal makes.
func (d *Disguise) Word(f *Folder, spelled string) string {
	f.Fold(&f.scratch, spelled)
	return string(d.append(nil, &f.scratch))
}

// Origin returns where in the folded text the character begins that a byte of what Reveal made comes from.
func (d *Disguise) Origin(at int32) int32 { return d.at[at] }
