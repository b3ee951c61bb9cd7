package hypertext

import (
	"regexp"
	"strings"
)

var (
	// special matches what Markdown could read as inline markup, and text that only looks like it: an underscore inside
	// a word, and an ampersand before a space.
	special = regexp.MustCompile("[\\pL\\pN](?:_[\\pL\\pN])+|& |[\\\\`*_\\[\\]<&]")
	bareURL = regexp.MustCompile(`(?i)https?://[\pL\pN][!-;=?-~\pL\pN]*`)
	// lineStart matches up to the character that would make a line a heading, quote, list item or code fence.
	lineStart = regexp.MustCompile(`^(?:[#>+-]|~(?:~~)|\d+[.)](?:\s|$))`)
)

// escape makes text literal. A URL cannot contain escapes, so it is delimited instead.
func (c *converter) escape(text string) string {
	switch {
	case !c.markdown:
		return text
	case c.inLink:
		return escapeInline(text)
	}
	var b strings.Builder
	done := 0
	for _, m := range bareURL.FindAllStringIndex(text, -1) {
		if url := text[m[0]:m[1]]; escapeInline(url) != url {
			url = trimURL(url)
			b.WriteString(escapeInline(text[done:m[0]]) + "<" + url + ">")
			done = m[0] + len(url)
		}
	}
	return b.String() + escapeInline(text[done:])
}

// trimURL removes the punctuation of the sentence around a URL.
func trimURL(url string) string {
	const punctuation = ".,;:!?'\"*`"
	url = strings.TrimRight(url, punctuation)
	if strings.Count(url, ")")+strings.Count(url, "]") > strings.Count(url, "(")+strings.Count(url, "[") {
		url = strings.TrimRight(url, punctuation+")]")
	}
	return url
}

func escapeInline(text string) string {
	return special.ReplaceAllStringFunc(text, func(s string) string {
		if len(s) > 1 {
			return s
		}
		return `\` + s
	})
}

func escapeLineStart(line string) string {
	if !lineStart.MatchString(line) {
		return line
	}
	i := len(line) - len(strings.TrimLeft(line, "0123456789"))
	return line[:i] + `\` + line[i:]
}

var backticks = regexp.MustCompile("`+")

func longestBackticks(code string) (n int) {
	for _, run := range backticks.FindAllString(code, -1) {
		n = max(n, len(run))
	}
	return n
}
