package content

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/markdown"
)

// A quoteSource is the published revision of a post or comment.
type quoteSource struct {
	post   domain.ID
	author domain.Author
	format domain.TextFormat
	text   string
	link   string
}

// quoteSource reads an item that the caller may see. It is NotFound unless it is published.
func (g *Handlers) quoteSource(c *edge.Call, id domain.ID) (s quoteSource, err error) {
	hit, err := g.item(c, id)
	if err != nil {
		return s, err
	}
	var published bool
	if hit.Post != nil {
		var p domain.Post
		p, published = hit.Post.Public()
		s = quoteSource{id, p.Author, p.Format, p.Body, domain.ItemPath(domain.KindPost, id, id)}
	} else {
		var m domain.Comment
		m, published = hit.Comment.Public()
		s = quoteSource{m.Post, m.Author, m.Format, m.Text, domain.ItemPath(domain.KindComment, id, m.Post)}
	}
	s.link = g.Home() + s.link
	if !published {
		return quoteSource{}, edge.NotFound()
	}
	return s, nil
}

// quote returns the Markdown that quotes a selection of an item, or its whole text if the selection is empty.
func (g *Handlers) quote(c *edge.Call, id domain.ID, selection string) (string, error) {
	s, err := g.quoteSource(c, id)
	if err != nil {
		return "", err
	}
	if strings.TrimSpace(selection) != "" {
		s.format, s.text = domain.Markdown, markdown.Selection(s.format, s.text, strings.TrimRight(selection, " \r\n"))
	}
	return markdown.FormatQuote(s.format, s.text, s.author.Name, s.link), nil
}

// QuoteForm responds with the Markdown that a composer inserts for a quote.
func (g *Handlers) QuoteForm(c *edge.Call, f *edge.Form) error {
	id, err := domain.ParseID(f.Get("id"))
	if err != nil {
		return edge.NotFound()
	}
	if utf8.RuneCountInString(f.Get("text")) > domain.MaxBody {
		return domain.Errorf(domain.TooLarge, "")
	}
	quote, err := g.quote(c, id, f.Get("text"))
	c.SetContentType("text/plain; charset=utf-8")
	c.SetBodyString(quote)
	return err
}

// verifiedQuotes returns the quotes in a comment's new text that repeat what another user has published in its thread.
// A quote without a link is compared with what the comment replies to. Any other quote counts as the author's own words.
func (g *Handlers) verifiedQuotes(c *edge.Call, m *domain.Comment, text string) (verified domain.QuoteSet) {
	if m.Format != domain.Markdown || !g.Knows(domain.Format8) {
		return 0
	}
	for i, q := range markdown.Quotes(text) {
		id := cmp.Or(m.Parent, m.Post)
		if q.Link != "" { // which ends with the ID
			id, _ = domain.ParseID(q.Link[strings.LastIndexAny(q.Link, "/-")+1:])
		}
		s, err := g.quoteSource(c, id)
		attributed := q.Link == "" || (q.Link == s.link && q.Author == strings.Join(strings.Fields(s.author.Name), " "))
		if err == nil && attributed && s.author.ID != m.Author.ID && g.ThreadOf(m.Post).Has(s.post) &&
			q.IsFrom(markdown.PassageOf(s.format, s.text)) {
			verified |= 1 << i
		}
	}
	return verified
}
