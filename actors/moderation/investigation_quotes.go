package moderation

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
	"ticketing/internal/text/words"
)

// Evidence lacks the verified quotes that readers see, so investigations take them from the node's read model.

// A CommentLookup returns a comment as it is stored, or the zero value if it is unknown. It must not call a service.
type CommentLookup func(post, id domain.ID) domain.Comment

// An Option configures a shard.
type Option func(*service)

// WithComments lets investigations find quotes.
func WithComments(l CommentLookup) Option { return func(s *service) { s.comments = l } }

// IncludeQuotes makes the index cover quotes. Call it before the first [SearchIndex.Step].
func (x *SearchIndex) IncludeQuotes(l CommentLookup) { x.comments = l }

// withQuotes returns the whole text of a revision if it may have quotes, and otherwise "". known is false if the read
// model does not have the revision.
func (l CommentLookup) withQuotes(p *evidencePeek) (text string, known bool) {
	if l == nil || p.post.IsZero() || !p.mayQuote() {
		return "", true
	}

	c, known := atRevision(l(p.post, p.id), p.rev)
	if !known || !markdown.MayQuote(c.Format, c.Text) {
		return "", known
	}
	return wholeText(c), true
}

func wholeText(c domain.Comment) string { return commentItem(&c, c.CreatedAt).Text }

// atRevision returns a comment with the fields of its newest or its published revision. It returns false for any other.
func atRevision(c domain.Comment, rev uint32) (domain.Comment, bool) {
	if c.Rev != rev {
		c, _ = c.Public()
	}
	return c, c.Rev == rev
}

// AddQuotes gives a candidate the text that readers see of its comment. It reports whether that has the search's words.
func (s *Scan) AddQuotes(c *Candidate, resolved domain.Comment) bool {
	shown, ok := atRevision(resolved, c.Item.Rev)
	if !ok {
		return false
	}

	c.Item.Text = wholeText(shown)
	return s.hasWords(c.Item.Text)
}

// OmitQuotes treats some quotes of a candidate's stored comment as verified, although the evidence has them.
func (s *Scan) OmitQuotes(c *Candidate, stored *domain.Comment, quotes domain.QuoteSet) {
	if quotes == 0 {
		return
	}

	omitQuotes(&c.Item, stored, quotes, 0)
	c.HasQuotes = true
	c.NeedsQuotes = !s.hasWords(c.Item.Text)
}

func (s *Scan) hasWords(text string) bool {
	if s.words == nil {
		s.words = words.NewWordQuery(s.filter.Search.Words)
	}
	return s.words.In(text)
}

// MarkQuoted records that a match needed the quotes that [Scan.AddQuotes] gave its candidate.
func (c *Candidate) MarkQuoted(m *domain.InvestigationMatch) {
	m.Quoted = true
	m.Text = c.Item.Excerpt(matchTextBytes)
}

// EvaluatedText returns the text that the rules got of a revision, without alt texts, and when it was written. The text
// is empty if it is not stored. The error is NotFound if the revision has no decision.
func (c Client) EvaluatedText(ctx context.Context, author, item domain.ID, rev uint32) (string, time.Time, error) {
	all, err := c.Decisions(ctx, author, item)
	if err != nil {
		return "", time.Time{}, err
	}

	own := itemHistory(all).of(rev)
	if len(own) == 0 {
		return "", time.Time{}, domain.Errorf(domain.NotFound, "Decision not found.")
	}

	seen, err := c.Seen(ctx, own[0].ID)
	if domain.KindOf(err) == domain.NotFound {
		return "", own[0].At, nil
	}
	return seen.PublicFields().Text, seen.At, err
}
