package words

import (
	"strings"
	"unicode/utf8"
)

// An entry such as "bｅ", which mixes full-width and ASCII letters, lists a disguise, and its folded form is ordinary
// text. Since V7, such an entry matches only letters of the same widths if it contains widthMark. Entries get the mark
// when they are added to a list, so the older ones keep their meaning.

// widthMark is a deprecated format character, which no keyboard produces. It is invisible, and folding removes it, so
// earlier versions read a marked entry like any other.
const widthMark = "\u206f"

func isFullWidthLetter(r rune) bool { return (r >= 'ａ' && r <= 'ｚ') || (r >= 'Ａ' && r <= 'Ｚ') }

func isASCIILetter(r rune) bool { return (r >= 'a' && r <= 'z') || (r >= 'A' && r <= 'Z') }

// NeedsWidthMark reports whether an entry mixes full-width and ASCII letters, and does not yet match as typed.
func NeedsWidthMark(entry string) bool {
	return mixesWidths(entry) && !strings.Contains(entry, widthMark)
}

func mixesWidths(entry string) bool {
	return strings.ContainsFunc(entry, isFullWidthLetter) && strings.ContainsFunc(entry, isASCIILetter)
}

// WithWidthMark returns the form in which a new entry is stored. It changes only those that need the mark.
func WithWidthMark(entry string) string {
	if !NeedsWidthMark(entry) {
		return entry
	}
	end := strings.IndexFunc(entry, isFullWidthLetter) + utf8.RuneLen('ａ')
	return entry[:end] + widthMark + entry[end:]
}

// WithoutWidthMarks returns an entry, or a text with entries, as it was typed. It keeps the character where it does not
// follow a full-width letter, as in a regular expression for invisible characters.
func WithoutWidthMarks(text string) string {
	if !strings.Contains(text, widthMark) {
		return text
	}

	var b strings.Builder
	for part := range strings.SplitAfterSeq(text, widthMark) {
		typed := strings.TrimSuffix(part, widthMark)
		if last, _ := utf8.DecodeLastRuneInString(typed); isFullWidthLetter(last) {
			part = typed
		}
		b.WriteString(part)
	}
	return b.String()
}

// keepsWidths reports whether an entry matches only letters of the widths that it has.
func keepsWidths(v Version, entry string) bool {
	return !v.before(V7) && strings.Contains(entry, widthMark) && mixesWidths(entry)
}

// requireWidths adds the widths of a folded entry's letters to the result of entryTraits.
func requireWidths(want traits, entry *Folded) traits {
	want = append(want, make(traits, len(entry.Text))...)
	n := 0
	for i, c := range entry.Text {
		switch {
		case isSpace(c):
			continue
		case !isASCIILetter(rune(c)):
		case entry.traits.at(i)&styles == styleWidth:
			want[n] |= styleWidth
		default:
			want[n] |= notFullWidth
		}
		n++
	}
	return want[:min(n, maxCompared)]
}
