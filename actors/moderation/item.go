package moderation

import (
	"time"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
	"ticketing/internal/text/markdown"
)

// postItem returns a post's current revision as rules see it. at is when the revision was written. If topic is nil,
// the post is its own topic.
func postItem(p *domain.Post, at time.Time, topic *domain.TopicFacts) *domain.Item {
	if topic == nil {
		topic = &domain.TopicFacts{Category: p.Category}
	}
	if topic != nil && topic.ID.IsZero() {
		topic = topic.Dated(p)
	}

	item := newItem(&domain.Item{
		Kind:   domain.KindPost,
		ID:     p.ID,
		Author: p.Author,
		At:     at,
	}, &p.Content, p.PublicFields())
	return withTopic(item, topic)
}

// commentItem returns a comment's current revision as rules see it. at is when the revision was written.
func commentItem(c *domain.Comment, at time.Time) *domain.Item {
	item := &domain.Item{Kind: domain.KindComment, ID: c.ID, Post: c.Post, Parent: c.Parent, Author: c.Author, At: at}
	return newItem(item, &c.Content, c.PublicFields())
}

// withTopic adds the facts about an item's topic, unless they are nil, and returns the item.
func withTopic(item *domain.Item, topic *domain.TopicFacts) *domain.Item {
	if topic != nil {
		item.EnsureSignals().Topic = topic
	}
	return item
}

// newItem fills in the fields that posts and comments share, and returns item.
func newItem(item *domain.Item, c *domain.Content, f domain.PublicFields) *domain.Item {
	item.Rev = c.Rev
	item.Locale = c.Locale
	item.Roles = c.Roles
	item.Space = c.Space
	item.AuthorAge = accountAge(item.Author.ID, item.At)
	item.Markdown = markdownSource(c.Format, f.Text)
	ruleitem.SetFields(item, c.Format, f, markdown.Omissions{})
	return item
}

// omitQuotes removes the selected block quotes from the text that rules get. They repeat what another user has
// published in the thread, so they must not count against the comment's author. Neither must the attributions of other
// quotes, which the server wrote.
func omitQuotes(item *domain.Item, c *domain.Comment, quotes, attributions domain.QuoteSet) {
	if quotes != 0 || attributions != 0 {
		omit := markdown.Omissions{Quotes: quotes, Attributions: attributions}
		ruleitem.SetFields(item, c.Format, c.PublicFields(), omit)
	}
}

// markdownSource returns text if it is Markdown, and otherwise "".
func markdownSource(f domain.TextFormat, text string) string {
	if f != domain.Markdown {
		return ""
	}
	return text
}

// accountAge returns the age of an account at a time, in milliseconds. An account's ID contains its creation time. The
// result is 0 for an imported item that is older than the account.
func accountAge(author domain.ID, at time.Time) int64 {
	return max(at.Sub(author.Time()).Milliseconds(), 0)
}

// writtenAt returns when an edited item's text was written. A correction by an import keeps the item's creation time.
func writtenAt(c *domain.Content) time.Time {
	if c.EditedAt.IsZero() {
		return c.CreatedAt
	}
	return c.EditedAt
}
