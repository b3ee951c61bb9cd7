package markdown

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// enclosure says which emphasis delimiters are open where a URL starts. The closing delimiter is not part of the URL.
type enclosure struct{ star, underscore bool }

// address returns the part of a URL that follows "://", given the text from there on, or "" if there is no host.
func address(after string, in enclosure) string {
	end := hostEnd(after)
	if end == 0 {
		return ""
	}
	if end == len(after) || !strings.ContainsRune("/?#", rune(after[end])) {
		return strings.TrimRight(after[:end], ".:-_@%")
	}
	trailing := ".,;:!?'*~|(["
	if in.underscore {
		trailing += "_"
	}
	return strings.TrimRight(after[:end+pathEnd(after[end:], in)], trailing)
}

// hostEnd returns the length of the authority (user, host and port) that s starts with.
func hostEnd(s string) int {
	end := 0
	if strings.HasPrefix(s, "[") { // an IPv6 address
		end = len(s) - len(strings.TrimLeft(s[1:], "0123456789abcdefABCDEF:."))
		if end == 1 || !strings.HasPrefix(s[end:], "]") {
			return 0
		}
		end++
	} else if first, _ := utf8.DecodeRuneInString(s); !unicode.IsLetter(first) && !unicode.IsDigit(first) {
		return 0
	}
	for end < len(s) {
		r, size := utf8.DecodeRuneInString(s[end:])
		if !isWordRune(r) && !strings.ContainsRune(".:-_@%", r) {
			break
		}
		end += size
	}
	// A top-level domain is written in one script. Languages without spaces continue the sentence right after it.
	label := strings.LastIndexByte(strings.TrimRight(s[:end], "."), '.') + 1
	return label + sameScript(s[label:end])
}

// sameScript returns the length of the prefix of s whose letters are in the script of its first character.
func sameScript(s string) int {
	script := unicode.Latin
	if first, _ := utf8.DecodeRuneInString(s); first >= utf8.RuneSelf {
		for _, table := range unicode.Scripts {
			if unicode.Is(table, first) {
				script = table
				break
			}
		}
	}
	for i, r := range s {
		if unicode.IsLetter(r) && !unicode.In(r, script, unicode.Common) {
			return i
		}
	}
	return len(s)
}

// pathEnd returns the length of the path, query and fragment that s starts with.
func pathEnd(s string, in enclosure) int {
	parens := 0
	brackets := 0
	query := false
	for i, r := range s {
		ends := false
		switch r {
		case '(':
			parens++
		case '[':
			brackets++
		case ')':
			parens--
		case ']':
			brackets--
		case '?', '#':
			query = true
		case '|': // in a path, it more likely separates the cells of a table
			ends = !query
		case '*':
			ends = in.star
		case '<', '>', '"', '`', '{', '}', '\\', '^':
			ends = true
		default:
			ends = (r <= ' ' || r > '~') && !isWordRune(r) && !joinsLetters(s, i, r)
		}
		if ends || parens < 0 || brackets < 0 {
			return i
		}
	}
	return len(s)
}

// isWordRune reports whether r is a letter, a digit or a combining mark. The marks that make emoji do not count.
func isWordRune(r rune) bool {
	if r < utf8.RuneSelf {
		return isASCIIWord(r)
	}
	return unicode.In(r, unicode.L, unicode.Nd, unicode.Nl, unicode.Mn, unicode.Mc) &&
		!unicode.Is(unicode.Variation_Selector, r)
}

// joinsLetters reports whether r, at s[i], is part of a word's spelling, like the Persian zero-width non-joiner or the
// Catalan middle dot.
func joinsLetters(s string, i int, r rune) bool {
	if !unicode.In(r, unicode.Join_Control, unicode.Other_ID_Continue) {
		return false
	}
	before, _ := utf8.DecodeLastRuneInString(s[:i])
	after, _ := utf8.DecodeRuneInString(s[i+utf8.RuneLen(r):])
	return isWordRune(before) && unicode.IsLetter(after)
}
