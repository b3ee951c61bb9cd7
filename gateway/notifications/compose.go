package notifications

import (
	"slices"
	"strings"
	"unicode"

	"ticketing/domain"
	"ticketing/gateway/translation"
)

// Characters of a post or comment that an email quotes.
const (
	maxQuote       = 1500
	maxDigestQuote = 300
)

// composer writes the plain text of one email.
type composer struct {
	language                *translation.Language
	home, site, unsubscribe string
	tag                     string // before the subject; may be empty
	guest                   bool   // the recipient cannot sign in to this server's pages
	body                    strings.Builder
}

func (c *composer) compose(m *domain.Mail, entries []*entry) domain.EmailMessage {
	var out domain.EmailMessage
	switch first := entries[0]; {
	case m.Kind == domain.DigestMail:
		out.Subject = c.language.Say("Your daily digest")
		c.digest(entries, m.Truncated)
	case first.thread.IsZero():
		out.Subject = line(c.language.Say(first.headline), first.title)
		c.entry(first, maxQuote)
	default: // some mail clients group only emails that have the same subject
		out.Subject = "Re: " + plain(first.title)
		out.Thread = first.thread
		c.entry(first, maxQuote)
	}
	return c.finish(out)
}

// finish adds the subject's tag, and the body with its footer.
func (c *composer) finish(out domain.EmailMessage) domain.EmailMessage {
	out.Unsubscribe = c.unsubscribe
	if c.tag != "" {
		out.Subject = "[" + plain(c.tag) + "] " + out.Subject
	}
	c.body.WriteString("-- \n" + c.site + "\n")
	c.body.WriteString(c.language.Say("Unsubscribe") + ": " + c.unsubscribe + "\n")
	if !c.guest {
		c.body.WriteString(c.language.Say("Notification settings") + ": " + c.home + settingsPath + "\n")
	}
	out.Text = c.body.String()
	return out
}

func (c *composer) digest(entries []*entry, truncated bool) {
	for _, e := range entries {
		c.entry(e, maxDigestQuote)
		c.body.WriteString("\n")
	}
	if truncated && !c.guest {
		c.paragraph(c.language.Say("There is more than fits in this email:") + " " + c.home + noticesPath)
	}
}

func (c *composer) entry(e *entry, limit int) {
	c.paragraph(line(c.language.Say(e.headline), e.author, e.title, e.space))
	if e.text != "" {
		c.paragraph(quote(e.text, limit))
	}
	if e.text != "" && e.reason != "" { // tells the two quotes apart
		c.body.WriteString(c.language.Say("Reason") + ":\n")
	}
	if e.reason != "" {
		c.paragraph(quote(c.language.Reason(e.reason), limit))
	}
	if strings.HasPrefix(e.path, "/") {
		c.paragraph(c.home + e.path)
	} else {
		c.paragraph(e.path)
	}
	if e.page != "" {
		c.paragraph(c.language.Say("Page") + ": " + plain(e.page))
	}
	if e.statement == nil {
		return
	}
	t := &e.statement.Text
	if limit == maxQuote { // a digest only links to it
		for _, text := range []string{t.Restriction, t.Facts + " " + t.Ground, t.Automation, t.Redress} {
			c.paragraph(plain(text))
		}
	}
	c.paragraph(c.language.Say("Statement of reasons") + ": " + e.statement.URL)
}

func (c *composer) paragraph(text string) { c.body.WriteString(text + "\n\n") }

// line joins the parts that are not empty.
func line(parts ...string) string {
	return plain(strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " · "))
}

// quote prefixes every line of a user's text, so that no part of it can pass for the site's own words.
func quote(text string, limit int) string {
	text = strings.TrimSpace(text)
	if runes := []rune(text); len(runes) > limit {
		text = string(runes[:limit]) + "…"
	}
	lines := strings.Split(strings.ReplaceAll(text, "\r\n", "\n"), "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRight("> "+plain(line), " ")
	}
	return strings.Join(lines, "\n")
}

// plain removes the characters that could start a new line or reverse the text that follows.
func plain(line string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.Is(unicode.Bidi_Control, r):
			return -1
		case unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp):
			return ' '
		}
		return r
	}, line)
}
