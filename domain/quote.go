package domain

// QuoteQuery makes quotes follow their sources. A stored text has its quotes as they were written. Resolving it hides
// those whose source was withdrawn, and updates the authors' names. The results of [QueryService] are already resolved.
type QuoteQuery interface {
	// ResolvePost resolves all texts of a post in place.
	ResolvePost(p *Post) error
	// ResolveComment resolves all texts of a comment in place.
	ResolveComment(c *Comment) error
	// EvaluatedText returns what the rules got of a comment's revision, which lacks its verified quotes. The text is
	// empty if none is stored. known is false if the revision is pending, or if moderation is unavailable.
	EvaluatedText(author, comment ID, rev uint32) (text string, known bool)

	// ConfirmPostQuotes and ConfirmCommentQuotes complete resolved items for an export. Pages hide a quote while its
	// evidence cannot be read, which in an export would lose it for good. They restore such quotes, or are Unavailable.
	ConfirmPostQuotes(p *Post) error
	ConfirmCommentQuotes(c *Comment) error
}
