package lists

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// isComment reports whether a trimmed line is a comment. Without the space, it is a hashtag.
func isComment(line string) bool {
	rest, ok := strings.CutPrefix(line, "#")
	next, _ := utf8.DecodeRuneInString(rest)
	return ok && (rest == "" || isBlank(next))
}

// isBlank reports whether r is a tab or any kind of space. Text from web pages often has no-break spaces.
func isBlank(r rune) bool { return r == '\t' || unicode.Is(unicode.Zs, r) }

// startsComment reports whether the rest of a line after a word or phrase is a comment. That takes a tab or two spaces
// before the #. After one space it belongs to the phrase, because cutting "we are # 1" would block "we are".
func startsComment(rest string) bool {
	comment := strings.TrimLeftFunc(rest, isBlank)
	gap := rest[:len(rest)-len(comment)]
	return (gap == "\t" || utf8.RuneCountInString(gap) > 1) && isComment(comment)
}

// withoutComment removes the comment from a trimmed line of a word list.
func withoutComment(line string) string {
	if !strings.Contains(line, "#") {
		return line
	}

	previous := ' '
	for i, r := range line {
		if !unicode.IsSpace(previous) && startsComment(line[i:]) {
			return line[:i]
		}
		previous = r
	}
	return line
}
