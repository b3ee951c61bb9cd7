package moderation

import (
	"time"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

func postItem(p *domain.Post, at time.Time) *domain.Item {
	return newItem(&domain.Item{Kind: domain.KindPost, ID: p.ID, Author: p.Author, At: at}, &p.Content, p.PublicFields())
}

func commentItem(c *domain.Comment, at time.Time) *domain.Item {
	item := &domain.Item{Kind: domain.KindComment, ID: c.ID, Post: c.Post, Parent: c.Parent, Author: c.Author, At: at}
	return newItem(item, &c.Content, c.PublicFields())
}

// newItem completes an item with a revision. Rules get its text as people read it, along with where links lead, so
// markup neither hides a word nor adds one.
func newItem(item *domain.Item, c *domain.Content, f domain.PublicFields) *domain.Item {
	item.Rev = c.Rev
	item.Locale = c.Locale
	item.Roles = c.Roles
	item.Space = c.Space
	item.AuthorAge, item.Markdown = accountAge(item.Author.ID, item.At), markdownSource(c.Format, f.Text)
	f.Text = markdown.ForRules(c.Format, f.Text)
	item.SetPublicFields(f)
	return item
}

// omitQuotes removes a comment's verified quotes from the text that rules get.
func omitQuotes(item *domain.Item, c *domain.Comment, quotes domain.QuoteSet) {
	f := c.PublicFields()
	if quotes != 0 {
		f.Text = markdown.ForRulesWithout(c.Format, f.Text, quotes)
		item.SetPublicFields(f)
	}
}

func markdownSource(f domain.TextFormat, text string) string {
	if f != domain.Markdown {
		return ""
	}
	return text
}

// accountAge is how long the author's account existed at a time, in milliseconds: an account's ID carries when it was made.
// Imported items may be older than their author's account; then it is 0.
func accountAge(author domain.ID, at time.Time) int64 {
	return max(at.Sub(author.Time()).Milliseconds(), 0)
}

// writtenAt is the time of an edited item's text. What an import has corrected keeps the time of the item.
func writtenAt(c *domain.Content) time.Time {
	if c.EditedAt.IsZero() {
		return c.CreatedAt
	}
	return c.EditedAt
}
