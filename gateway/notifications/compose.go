package notifications

import (
	"slices"
	"strings"
	"unicode"

	"ticketing/domain"
	"ticketing/gateway/translation"
	"ticketing/internal/delivery/mailhtml"
)

// Characters of a post or comment that an email quotes.
const (
	maxQuote       = 1500
	maxDigestQuote = 300
)

// composer writes the text and the HTML of one email.
type composer struct {
	language                *translation.Language
	home, site, unsubscribe string
	tag                     string // before the subject; may be empty
	guest                   bool   // the recipient cannot sign in to this server's pages
	body                    strings.Builder
	html                    *mailhtml.Document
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
	c.footerLink("Unsubscribe", c.unsubscribe)
	if !c.guest {
		c.footerLink("Notification settings", c.home+settingsPath)
	}
	out.Text = c.body.String()
	c.html.AddTo(&out)
	return out
}

func (c *composer) footerLink(label, url string) {
	label = c.language.Say(label)
	c.body.WriteString(label + ": " + url + "\n")
	c.html.FooterLink(label, url)
}

func (c *composer) digest(entries []*entry, truncated bool) {
	for _, e := range entries {
		c.entry(e, maxDigestQuote)
		c.body.WriteString("\n")
	}
	if truncated && !c.guest {
		more := c.language.Say("There is more than fits in this email:")
		c.write(more + " " + c.home + noticesPath)
		c.html.Paragraphs(more)
		c.html.Link(c.language.Say("Notifications"), c.home+noticesPath)
	}
}

func (c *composer) entry(e *entry, limit int) {
	heading := line(c.language.Say(e.headline), e.author, e.title, e.space)
	c.write(heading)
	c.html.Heading(heading)
	if e.text != "" {
		c.quote(e.text, limit)
	}
	if e.text != "" && e.reason != "" { // tells the two quotes apart
		c.body.WriteString(c.language.Say("Reason") + ":\n")
		c.html.Paragraphs(c.language.Say("Reason") + ":")
	}
	if e.reason != "" {
		c.quote(c.language.Reason(e.reason), limit)
	}

	if strings.HasPrefix(e.path, "/") {
		c.action(e.button(), c.home+e.path)
	} else {
		c.action(e.button(), e.path)
	}
	if e.page != "" {
		c.write(c.language.Say("Page") + ": " + plain(strings.TrimSpace(e.pagePath+" "+e.page)))
		c.html.Link(c.language.Say("View on the page"), e.page)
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
	c.write(c.language.Say("Statement of reasons") + ": " + e.statement.URL)
	c.html.Link(c.language.Say("Statement of reasons"), e.statement.URL)
}

// button returns the label of the entry's link.
func (e *entry) button() string {
	if e.thread.IsZero() {
		return "View details"
	}
	return "View and reply"
}

// write adds a paragraph to the text part only.
func (c *composer) write(text string) { c.body.WriteString(text + "\n\n") }

func (c *composer) paragraph(text string) {
	c.write(text)
	c.html.Paragraphs(text)
}

// action adds the link that the email is about. The label is in English.
func (c *composer) action(label, url string) {
	c.write(url)
	c.html.Action(c.language.Say(label), url)
}

// quote marks every line of a user's text, so that no part of it can pass for the site's own words.
func (c *composer) quote(text string, limit int) {
	lines := excerptLines(text, limit)
	c.html.Quote(strings.Join(lines, "\n"))
	for i, line := range lines {
		lines[i] = strings.TrimRight("> "+line, " ")
	}
	c.write(strings.Join(lines, "\n"))
}

// line joins the parts that are not empty.
func line(parts ...string) string {
	return plain(strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " · "))
}

// excerptLines returns the lines of a text's first characters.
func excerptLines(text string, limit int) []string {
	text = strings.TrimSpace(text)
	if runes := []rune(text); len(runes) > limit {
		text = string(runes[:limit]) + "…"
	}
	lines := strings.Split(strings.ReplaceAll(text, "\r\n", "\n"), "\n")
	for i, line := range lines {
		lines[i] = plain(line)
	}
	return lines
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
