package importer

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"ticketing/internal/text/hypertext"
	"ticketing/internal/text/markdown"
	"ticketing/internal/textfile"
)

// commentSystem is the product whose database table a CSV file holds. It decides what the column names leave open.
type commentSystem int

const (
	unknownSystem commentSystem = iota
	wordPressTable
	twikooTable
	walineTable
	issoTable
)

// detectSystem recognizes a table by columns that other products do not combine.
func detectSystem(h *textfile.Header) commentSystem {
	hasAny := func(names ...string) bool { return h.Column(names...) >= 0 }

	switch {
	case hasAny("comment_post_id"), hasAny("comment_content") && hasAny("comment_approved"):
		return wordPressTable
	case hasAny("nick") && hasAny("inserted_at", "object_id"):
		return walineTable
	case hasAny("nick") && hasAny("pid", "rid") && hasAny("is_spam", "mail_md5", "href"):
		return twikooTable
	case hasAny("mode") && hasAny("tid", "uri", "voters"):
		return issoTable
	}
	return unknownSystem
}

// textFormats are the values of the format field.
var textFormats = []string{"text", "html", "markdown"}

// detectFormat returns the format of the rows that do not name one. It returns "" for plain text.
func (c *columns) detectFormat(sample []textfile.Row) string {
	switch c.system {
	case wordPressTable, twikooTable:
		return "html"
	case walineTable, issoTable:
		return "markdown"
	}

	texts := countValues(sample, c.text, func(text string) bool { return text != "" })
	if texts > 0 && countValues(sample, c.text, htmlBlocks.MatchString)*10 >= texts*9 {
		return "html"
	}
	return ""
}

var (
	// htmlBlocks matches the output of a Markdown renderer, which starts and ends with a block element.
	htmlBlocks = regexp.MustCompile(`(?is)^\s*<(p|h\d|pre|blockquote|[ou]l|table)[\s>].*` +
		`</(p|h\d|pre|blockquote|[ou]l|table)>\s*$`)

	walineReplyPrefix = regexp.MustCompile(`^\[@.*?\]\(#\w+\): `)
	walineEmoji       = regexp.MustCompile(`<img class="(?:wl-emoji|vemoji)"[^<>]* alt="([^"<>]*)"[^<>]*>`)
	embeddedImage     = regexp.MustCompile(`!(\[[^\[\]\n]*\])\(data:[^()\s]*\)`)
)

// walineText returns a comment's text and format. Waline stores Markdown, but its older rows have HTML. The Markdown
// loses what only Waline displays: the link to the parent, emoji images, and uploads that are embedded as data URLs.
func walineText(stored string) (text, format string) {
	if htmlBlocks.MatchString(stored) {
		return stored, "html"
	}

	text = walineReplyPrefix.ReplaceAllString(stored, "")
	text = walineEmoji.ReplaceAllString(text, ":${1}:")
	return convertMarkdown(embeddedImage.ReplaceAllString(text, "${1}")), "markdown"
}

// issoText is walineText for Isso, whose importers store the HTML of Disqus and WordPress.
func issoText(stored string) (text, format string) {
	if htmlBlocks.MatchString(stored) {
		return stored, "html"
	}
	return convertMarkdown(stored), "markdown"
}

// convertMarkdown rewrites Markdown that can contain HTML in our dialect. A text that needs no change stays as typed,
// and so does one that would become empty, because an empty comment could not be imported.
func convertMarkdown(source string) string {
	rendered, ok := markdown.RenderForeign(source)
	if !ok {
		return source
	}
	return cmp.Or(hypertext.ConvertRendered(rendered), source)
}

// issoModes maps the values of Isso's mode column (isso/db/comments.py).
var issoModes = map[string]string{"1": approved, "2": held, "4": deleted}

// hasIssoModes reports whether the mode column holds Isso's statuses. The values decide, because an export that joins
// Isso's tables may rename or omit its other columns.
func hasIssoModes(h *textfile.Header, sample []textfile.Row) bool {
	column := h.Column("mode")
	known := countValues(sample, column, func(value string) bool { return issoModes[textfile.Key(value)] != "" })
	zeros := countValues(sample, column, func(value string) bool { return textfile.Key(value) == "0" })

	return known*2 > len(sample) && (zeros == 0 || detectSystem(h) == issoTable)
}

func readIssoMode(value string) (string, error) {
	if status := issoModes[textfile.Key(value)]; status != "" {
		return status, nil
	}
	return "", fmt.Errorf("the mode %.40q is not 1 (public), 2 (waiting) or 4 (deleted)", value)
}

// countValues counts the rows whose trimmed value in a column matches.
func countValues(rows []textfile.Row, column int, matches func(string) bool) (n int) {
	for _, r := range rows {
		if matches(strings.TrimSpace(r.Value(column))) {
			n++
		}
	}
	return n
}
