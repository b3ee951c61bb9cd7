package query

import (
	"ticketing/domain"
	"ticketing/internal/outsider"
	"ticketing/internal/text/markdown"
)

// ConfirmCommentQuotes restores the quotes that were hidden only for lack of evidence, in a resolved comment as its
// author sees it. It returns Unavailable if the evidence still cannot be read, or if the comment has just changed.
func (p *Projection) ConfirmCommentQuotes(c *domain.Comment) error {
	inAmendment := c.Amendment != nil && markdown.HasHiddenQuote(c.Amendment.Text)
	if !inAmendment && !markdown.HasHiddenQuote(c.Text) && !markdown.HasHiddenQuote(c.ShownText) {
		return nil
	}

	stored, err := p.quoteSource(c.Post, c.ID)
	if err != nil {
		return domain.Wrap("query.confirmQuotes", err)
	}
	if stored == nil || stored.Deleted || stored.Rev != c.Rev || stored.ShownRev != c.ShownRev {
		return quotesUnavailable(nil)
	}

	r := quoteResolver{p: p, exact: true}
	exact, err := r.resolveItem(stored.Comment)
	if err != nil {
		return err
	}
	if c.Inaccessible {
		exact = outsider.Comment(exact)
	}

	c.Text = exact.Text
	c.ShownText = exact.ShownText
	if inAmendment && exact.Amendment != nil {
		c.Amendment = new(*c.Amendment)
		c.Amendment.Text = exact.Amendment.Text
	}
	return nil
}

// ConfirmPostQuotes is [Projection.ConfirmCommentQuotes] for a post.
func (p *Projection) ConfirmPostQuotes(post *domain.Post) error {
	c := postAsComment(post)
	err := p.ConfirmCommentQuotes(&c)
	setPostTexts(post, &c)
	return err
}

// ConfirmCommentQuotes calls [Projection.ConfirmCommentQuotes].
func (r *Relay) ConfirmCommentQuotes(c *domain.Comment) error {
	defer r.mu.RUnlock()
	return r.acquire().ConfirmCommentQuotes(c)
}

// ConfirmPostQuotes calls [Projection.ConfirmPostQuotes].
func (r *Relay) ConfirmPostQuotes(post *domain.Post) error {
	defer r.mu.RUnlock()
	return r.acquire().ConfirmPostQuotes(post)
}
