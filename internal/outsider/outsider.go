// Package outsider prepares posts and comments for an author who can no longer read their space. It extends
// [domain.Post.ForOutsider] to the attributions of quotes, which would show the current names of other members.
package outsider

import (
	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

// Post returns what an outsider sees of their own post.
func Post(p domain.Post) domain.Post {
	p = p.ForOutsider()
	p.Body = hideQuotedNames(&p.Content, p.Body)
	return p
}

// Comment returns what an outsider sees of their own comment.
func Comment(c domain.Comment) domain.Comment {
	c = c.ForOutsider()
	c.Text = hideQuotedNames(&c.Content, c.Text)
	return c
}

// hideQuotedNames returns the author's own text without the names, and replaces its copy in the content's amendment.
func hideQuotedNames(c *domain.Content, text string) string {
	if !markdown.MayQuote(c.Format, text) {
		return text
	}

	text = markdown.NewOutline(c.Format, text).Rewrite(func(*markdown.Block) markdown.QuoteChange {
		return markdown.QuoteChange{Author: "…"}
	})
	if c.Amendment != nil {
		c.Amendment = new(*c.Amendment) // caches share the original
		c.Amendment.Text = text
	}
	return text
}
