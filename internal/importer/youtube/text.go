package youtube

import (
	"html"
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/domain"
)

// NoName is the name of an author whose name is empty.
const NoName = "(no name)"

// Name converts a raw author name to a valid account name. It decodes entities, drops byte order marks and control
// characters, and collapses spaces. Names longer than [domain.MaxUserName] characters are truncated with an ellipsis.
// The result is never empty.
func Name(s string) string {
	s = strings.Join(strings.Fields(plain(html.UnescapeString(s), false)), " ")
	if s == "" {
		return NoName
	}
	if utf8.RuneCountInString(s) > domain.MaxUserName {
		r := []rune(s)
		s = strings.TrimRight(string(r[:domain.MaxUserName-1]), " ") + "…"
	}
	return s
}

// Text converts a comment's HTML to plain text. It turns <br> into a line break, strips other tags, then decodes
// entities, and drops byte order marks and control characters. A link becomes its text, followed by its URL unless the
// text contains it.
func Text(s string) string {
	var b strings.Builder
	var href string
	var from int // the offset of the link's text in b
	for s != "" {
		i := strings.IndexByte(s, '<')
		if i < 0 {
			i = len(s)
		}
		b.WriteString(html.UnescapeString(s[:i]))
		s = s[i:]
		tag, rest, ok := cutTag(s)
		if !ok {
			if s != "" { // a lone "<", as in "<3"
				b.WriteByte('<')
				s = s[1:]
			}
			continue
		}
		s = rest
		switch tagName(tag) {
		case "br":
			b.WriteByte('\n')
		case "a":
			href = attribute(tag, "href")
			from = b.Len()
		case "/a":
			if href != "" && !strings.Contains(b.String()[from:], href) {
				b.WriteString(" " + href)
			}
			href = ""
		}
	}
	return strings.TrimSpace(plain(b.String(), true))
}

// cutTag splits a leading HTML tag off s. ok is false if s does not start with a plausible tag.
func cutTag(s string) (tag, rest string, ok bool) {
	if len(s) < 3 || s[0] != '<' {
		return "", s, false
	}
	if c := s[1] | 0x20; s[1] != '/' && (c < 'a' || c > 'z') {
		return "", s, false
	}
	end := strings.IndexByte(s, '>')
	if end < 0 || strings.IndexByte(s[1:end], '<') >= 0 {
		return "", s, false
	}
	return s[1:end], s[end+1:], true
}

func tagName(tag string) string {
	name, _, _ := strings.Cut(strings.TrimRight(tag, "/ "), " ")
	return strings.ToLower(name)
}

// attribute returns the decoded value of a tag's double-quoted attribute, or "" if there is none.
func attribute(tag, name string) string {
	_, after, ok := strings.Cut(tag, " "+name+`="`)
	if !ok {
		return ""
	}
	value, _, ok := strings.Cut(after, `"`)
	if !ok {
		return ""
	}
	return html.UnescapeString(value)
}

// plain drops byte order marks and control characters. It keeps line breaks and tabs if lines is set, and otherwise
// replaces them with spaces.
func plain(s string, lines bool) string {
	s = strings.ReplaceAll(s, "\r\n", "\n")
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\ufeff':
			return -1
		case r == '\n' || r == '\t' || r == '\r':
			if lines && r != '\r' {
				return r
			}
			return ' '
		case unicode.IsControl(r):
			return -1
		}
		return r
	}, s)
}
