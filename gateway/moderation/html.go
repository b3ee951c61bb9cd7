package moderation

import (
	"strings"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
)

const formatHTML = "html"

// readFormat replaces an item's texts by the plain text that they have in a format. It adds every fault to f.
func readFormat(f *domain.Fields, format string, t *domain.JudgeText) {
	switch format {
	case "", domain.PlainText.String():
	case formatHTML:
		t.Source = firstChars(t.Text.Text, domain.MaxBody)
		text, body := readHTML(f, "text", t.Text.Text)
		t.Text.Text = text
		t.BodySize = uint32(len(body))
		t.Text.ParentText, _ = readHTML(f, "parent.text", t.Text.ParentText)
	default:
		f.Add("format", "The format must be text or html.")
	}
}

// firstChars returns up to n characters from the start of a text.
func firstChars(text string, n int) string {
	for at := range text {
		if n == 0 {
			return text[:at]
		}
		n--
	}
	return text
}

// readHTML returns the text for rules, and its start that a browser shows. It refuses HTML that rules cannot read in
// full, because a shortened text would hide the rest from them.
func readHTML(f *domain.Fields, field, source string) (text, body string) {
	if len(source) > ruleitem.MaxHTML {
		f.Say(domain.CodeTooLong, field, "HTML must be at most %d bytes.", ruleitem.MaxHTML)
		return "", ""
	}
	text, body, err := ruleitem.FromHTML(source)
	if err != nil {
		f.Add(field, "The HTML has too many nested or unclosed elements.")
	} else if utf8.RuneCountInString(text) > domain.MaxBody {
		f.Say(domain.CodeTooLong, field, "The text and link targets of the HTML must be at most %d characters.",
			domain.MaxBody)
	}
	return text, body
}

// authorURL returns an author's website on one line.
func authorURL(sent string) string { return strings.Join(strings.Fields(withoutControls(sent)), " ") }
