package openapi

import (
	"html/template"
	"regexp"
	"strings"
)

var (
	inCode = regexp.MustCompile("`([^`]+)`")
	inLink = regexp.MustCompile(`\[([^\]]+)\]\((/[a-z/]*(?:#[A-Za-z]+)?)\)`) // links within this site only
	inBold = regexp.MustCompile(`\*\*([^*]+)\*\*`)
)

// prose renders the Markdown subset that descriptions use: paragraphs, second-level headings, lists, code, bold and
// local links. Everything else is escaped as text.
func prose(text string) template.HTML {
	var b strings.Builder
	for block := range strings.SplitSeq(strings.TrimSpace(text), "\n\n") {
		lines := strings.Split(block, "\n")
		if title, ok := strings.CutPrefix(lines[0], "## "); ok {
			b.WriteString("<h2>" + inline(title) + "</h2>")
			lines = lines[1:]
		}
		writeBlock(&b, lines)
	}
	return template.HTML(b.String()) // inline has escaped every part of it
}

// writeBlock writes a paragraph, or a list whose items may go over several lines.
func writeBlock(b *strings.Builder, lines []string) {
	rest := strings.Join(lines, "\n")
	if strings.TrimSpace(rest) == "" {
		return
	}
	items := strings.Split("\n"+rest, "\n* ")
	if p := strings.TrimSpace(items[0]); p != "" {
		b.WriteString("<p>" + inline(p) + "</p>")
	}
	if len(items) == 1 {
		return
	}
	b.WriteString("<ul>")
	for _, item := range items[1:] {
		b.WriteString("<li>" + inline(strings.Join(strings.Fields(item), " ")) + "</li>")
	}
	b.WriteString("</ul>")
}

func inline(s string) string {
	s = template.HTMLEscapeString(s)
	s = inLink.ReplaceAllString(s, `<a href="$2">$1</a>`)
	s = inCode.ReplaceAllString(s, "<code>$1</code>")
	return inBold.ReplaceAllString(s, "<strong>$1</strong>")
}
