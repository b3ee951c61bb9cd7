package content

import (
	"cmp"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/markdown"
)

// earlierQuotes are the quotes of a stored revision, with what the rules have skipped of them.
type earlierQuotes struct {
	quotes  []markdown.Quote
	omitted markdown.Omissions
}

// exemptions reports whether the rules have skipped a quote's passage and its attribution before.
func (e earlierQuotes) exemptions(q markdown.Quote) (passage, attribution bool) {
	for i, old := range e.quotes {
		if old.Link != q.Link {
			continue
		}

		skipped := e.omitted.Quotes.Has(i)
		passage = passage || (skipped && old.SamePassage(q))
		attribution = attribution || (old.Author == q.Author && (skipped || e.omitted.Attributions.Has(i)))
	}
	return passage, attribution
}

// quotesOf reads the evidence of a comment's revision. If known is false, the result exempts nothing.
func (g *Handlers) quotesOf(m *domain.Comment) (e earlierQuotes, known bool) {
	e.quotes = markdown.Quotes(m.Text)
	if len(e.quotes) == 0 {
		return e, true
	}

	evaluated, known := g.Services.Quotes.EvaluatedText(m.Author.ID, m.ID, m.Rev)
	e.omitted = markdown.Omitted(m.Text, evaluated)
	return e, known
}

// verifyQuotes selects what the rules skip in a comment's new text. A verified quote repeats the own words that another
// user has published in the thread. A quote without a link is compared with what the comment replies to. Any other
// quote counts as the author's own words, except for a correct attribution.
func (g *Handlers) verifyQuotes(c *edge.Call, m *domain.Comment, text string,
	earlier earlierQuotes) (verified, attributions domain.QuoteSet) {
	if m.Format != domain.Markdown {
		return 0, 0
	}

	for i, q := range markdown.Quotes(text) {
		id := cmp.Or(m.Parent, m.Post)
		if q.Link != "" { // which ends with the ID
			id, _ = domain.ParseID(q.Link[strings.LastIndexAny(q.Link, "/-")+1:])
		}

		genuine, attributed := earlier.exemptions(q)
		if s, err := g.quoteSource(c, id); err == nil {
			attributed = attributed || (q.Link == s.link && q.Names(s.author.Name))
			genuine = genuine || (s.author.ID != m.Author.ID && g.ThreadOf(m.Post).Has(s.post) &&
				q.IsFrom(markdown.OwnWords(s.format, s.text)))
		}

		switch {
		case genuine && (attributed || q.Link == ""):
			verified |= 1 << i
		case attributed && q.Link != "":
			attributions |= 1 << i
		}
	}
	return verified, attributions
}

// verifyEditedQuotes restores the hidden quotes in an edit of a resolved comment, and verifies all its quotes. A
// verified quote of the published revision stays verified, whatever has happened to its source.
func (g *Handlers) verifyEditedQuotes(c *edge.Call, m *domain.Comment, cmd *domain.EditComment) error {
	if !markdown.MayQuote(m.Format, m.Text) {
		cmd.Quotes, cmd.Attributions = g.verifyQuotes(c, m, cmd.Text, earlierQuotes{})
		return nil
	}

	stored, err := g.storedComments.Comment(c.Context(), m.ID)
	if err != nil {
		return err
	}

	public, _ := stored.Public() // it has no text unless it is published
	published, known := g.quotesOf(&public)
	original := stored.Text
	if markdown.HasHiddenQuote(cmd.Text) && m.Text != stored.Text {
		if !known { // the edit would lose the quotes
			return domain.Errorf(domain.Unavailable, "")
		}
		original = g.restorableText(&stored, m.Text, published)
	}

	text := markdown.RestoreQuotes(original, m.Text, cmd.Text)
	if stored.Rev == m.Rev && domain.CheckComment(text) == nil { // the quotes may not fit
		cmd.Text = text
	}

	cmd.Quotes, cmd.Attributions = g.verifyQuotes(c, m, cmd.Text, published)
	return nil
}

// restorableText returns a comment's text without the hidden quotes that an edit must not restore. An unverified quote
// without a link would become visible, and a quote that loses its exemption would count against the author.
func (g *Handlers) restorableText(stored *domain.Comment, shown string, published earlierQuotes) string {
	newest := published
	if stored.Rev != stored.ShownRev {
		newest, _ = g.quotesOf(stored) // a pending revision has no evidence
	}

	var exempt domain.QuoteSet
	for i, q := range newest.quotes {
		if passage, _ := published.exemptions(q); passage {
			exempt |= 1 << i
		}
	}
	return markdown.DropHiddenQuotes(stored.Text, shown, func(b *markdown.Block) bool {
		return !b.In(exempt) && (b.Link == "" || b.In(newest.omitted.Quotes))
	})
}
