package web

import (
	"cmp"
	"html/template"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/translation"
	"ticketing/internal/text/markdown"
)

// Written is user content prepared for display, as either HTML or plain text.
type Written struct {
	HTML template.HTML
	Text string // plain text, whose URLs become links

	renames Renames
	titles  TopicTitles
}

// Parts divides plain text into its links, its mentions and the rest.
func (w Written) Parts() []markdown.Part {
	return markdown.PartsWithMentions(w.Text, w.renames.ProfilePath)
}

// Titled returns the content with titles in place of the URLs of topics.
func (w Written) Titled(titles TopicTitles) Written {
	w.HTML = template.HTML(titles.replaceIn(string(w.HTML)))
	w.titles = titles
	return w
}

// NewWritten renders a text in its format. Stored content passes its renames, so that its mentions stay current.
func NewWritten(f domain.TextFormat, text string, renames ...Renames) Written {
	r := cmp.Or(renames...)
	if f == domain.Markdown {
		return Written{HTML: template.HTML(Decorate(markdown.HTMLWithMentions(text, r.ProfilePath)))}
	}
	return Written{Text: text, renames: r}
}

// Written is [NewWritten] for stored content. During a re-evaluation, it leaves out the same text as [legacyFuncs].
func (r *Renderer) Written(f domain.TextFormat, text string, renames ...Renames) Written {
	if r.legacy && f == domain.Markdown {
		return Written{HTML: template.HTML(markdown.LegacyHTML(text))}
	}
	return NewWritten(f, text, renames...)
}

// TranslateHiddenQuotes translates the placeholders of hidden quotes in rendered Markdown.
func TranslateHiddenQuotes(l *translation.Language, html string) string {
	const label = "[quote removed]"
	if !strings.Contains(html, label) {
		return html
	}
	return strings.ReplaceAll(html, "<em>"+label+"</em>", "<em>"+template.HTMLEscapeString(l.Say(label))+"</em>")
}

// legacyFuncs replace the template functions that show stored content while the cluster re-evaluates it. They leave out
// the text that an earlier release did not evaluate. A moderator's ticket does not use them, and shows everything.
func legacyFuncs() template.FuncMap {
	plain := func(f domain.TextFormat, text string) string {
		if f == domain.Markdown {
			return markdown.LegacyText(text)
		}
		return text
	}
	summary := func(f domain.TextFormat, text string) string {
		if f == domain.Markdown {
			return markdown.LegacyWords(text)
		}
		return text
	}
	return template.FuncMap{"plain": plain, "summary": summary, "answer": summary}
}

// formattingHelp returns the syntax hint below a Markdown field, or "" for plain text.
func formattingHelp(f domain.TextFormat) string {
	if f != domain.Markdown {
		return ""
	}
	return "Formatting: **bold**, *italic*, `code`, [link](https://…). Start a line with > to quote or - for a list."
}
