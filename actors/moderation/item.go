package moderation

import (
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

// Rules get texts as people read them, and where links lead: marks neither hide a word nor add one.

func postItem(p *domain.Post, at time.Time) *domain.Item {
	text := markdown.ForRules(p.Format, p.Body) + tagLine(p.Tags)
	return withImages(p.Images, &domain.Item{Kind: domain.KindPost, ID: p.ID, Rev: p.Rev, Title: p.Title, Tags: p.Tags,
		Text: text, Author: p.Author, AuthorAge: age(p.Author.ID, at), At: at,
		Locale: p.Locale, Roles: p.Roles, Space: p.Space, Markdown: markdownSource(p.Format, p.Body)})
}

// tagLine returns what a post's tags add to its text. A tag with hyphens is repeated with spaces, to match listed phrases.
func tagLine(tags domain.Tags) string {
	if tags == "" {
		return ""
	}
	list := tags.List()
	for _, tag := range list {
		if strings.Contains(tag, "-") {
			list = append(list, strings.ReplaceAll(tag, "-", " "))
		}
	}
	return "\n\n" + strings.Join(list, ", ")
}

func commentItem(c *domain.Comment, at time.Time) *domain.Item {
	return withImages(c.Images, &domain.Item{Kind: domain.KindComment, ID: c.ID, Rev: c.Rev, Post: c.Post, Parent: c.Parent,
		Text: markdown.ForRules(c.Format, c.Text), Author: c.Author, AuthorAge: age(c.Author.ID, at), At: at,
		Locale: c.Locale, Roles: c.Roles, Space: c.Space, Markdown: markdownSource(c.Format, c.Text)})
}

// withImages adds the facts about a revision's images to its item, and their alt texts to the text that rules read.
func withImages(images *domain.Images, item *domain.Item) *domain.Item {
	if images != nil {
		item.EnsureSignals().Images = images.List
		item.Text = strings.TrimLeft(item.Text+images.AltText(), "\n")
	}
	return item
}

func markdownSource(f domain.TextFormat, text string) string {
	if f != domain.Markdown {
		return ""
	}
	return text
}

// age is how long the author's account existed at a time, in milliseconds: an account's ID carries when it was made.
// Imported items may be older than their author's account; then it is 0.
func age(author domain.ID, at time.Time) int64 {
	return max(at.Sub(author.Time()).Milliseconds(), 0)
}
