package lists

import (
	"strings"
	"unicode"
)

// isComment reports whether a trimmed line is a comment. Without the space, it is a hashtag.
func isComment(line string) bool {
	rest, ok := strings.CutPrefix(line, "#")
	return ok && (rest == "" || rest[0] == ' ' || rest[0] == '\t')
}

// startsComment reports whether the rest of a line after a word or phrase is a comment. That takes a tab or two spaces
// before the #. After one space it belongs to the phrase, because cutting "we are # 1" would block "we are".
func startsComment(rest string) bool {
	comment := strings.TrimLeft(rest, " \t")
	gap := rest[:len(rest)-len(comment)]
	return gap != "" && gap != " " && isComment(comment)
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
