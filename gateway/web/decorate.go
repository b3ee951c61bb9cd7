package web

import (
	"cmp"
	"html"
	"regexp"
	"strings"
	"sync"
	"time"

	"ticketing/internal/text/highlight"
)

// highlighter is shared by the whole process, because its limit is a share of the CPU.
var highlighter = sync.OnceValue(func() *highlight.Highlighter { return highlight.New(time.Now) })

// Decorate adds highlighting and checkboxes to HTML from package markdown. It works on the sanitized HTML, in which every
// "<" starts a tag, so neither feature can change what the rules read.
func Decorate(sanitized string) string { return withCheckboxes(withHighlighting(sanitized)) }

func withHighlighting(rest string) string {
	const start, end = "<code>", "</code></pre>"
	var b strings.Builder
	for {
		before, after, found := strings.Cut(rest, end)
		if !found {
			return b.String() + rest
		}
		at := strings.LastIndex(before, start)
		head := before[:at]
		code := before[at+len(start):]
		if caption, ok := strings.CutSuffix(head, "</small>\n"); ok {
			language, _, _ := strings.Cut(caption[strings.LastIndexByte(caption, '>')+1:], " ")
			if colored, ok := highlighter().HTML(language, html.UnescapeString(code)); ok {
				code = colored
			}
		}
		b.WriteString(head + `<code tabindex="0">` + code + end) // it can scroll
		rest = after
	}
}

// taskItem matches the start of a list item with "[ ]" or "[x]", and the text that follows.
var taskItem = regexp.MustCompile(`<li([^>]*>(?:\n<p[^>]*>)?)\[([ xX])\] ([^<"\n]*)`)

func withCheckboxes(sanitized string) string {
	if !strings.Contains(sanitized, "] ") {
		return sanitized
	}
	return taskItem.ReplaceAllStringFunc(sanitized, func(item string) string {
		m := taskItem.FindStringSubmatch(item)
		checked := " checked"
		if m[2] == " " {
			checked = ""
		}
		return `<li class="task"` + m[1] + `<input type="checkbox" disabled` + checked + ` aria-label="` +
			cmp.Or(m[3], "…") + `"> ` + m[3]
	})
}
