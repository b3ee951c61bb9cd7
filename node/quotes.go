package node

import (
	"context"
	"strings"
	"time"

	"ticketing/domain"
)

// evidenceTimeout limits how long a read of the read model waits for the moderation service.
const evidenceTimeout = 2 * time.Second

// evaluatedText is the read model's query.Evidence.
func (n *Node) evaluatedText(author, comment domain.ID, rev uint32) (string, time.Time, error) {
	ctx, cancel := context.WithTimeout(n.life, evidenceTimeout)
	defer cancel()
	return n.moderation.EvaluatedText(ctx, author, comment, rev)
}

// decisionsAbout is the read model's query.Decisions.
func (n *Node) decisionsAbout(author, item domain.ID) ([]domain.Decision, error) {
	ctx, cancel := context.WithTimeout(n.life, evidenceTimeout)
	defer cancel()
	return n.moderation.Decisions(ctx, author, item)
}

// storedComment is a moderation.CommentLookup. Shards start before the read model, and find no comments until then.
func (n *Node) storedComment(post, id domain.ID) domain.Comment {
	if !n.readModelOpen.Load() {
		return domain.Comment{}
	}

	c, _ := n.readModel.AnyComment(n.life, post, id) // zero after an error
	return c
}

// hasQuoteSource asks the read model, which opens after the shards have started.
func (n *Node) hasQuoteSource(post, id domain.ID) (bool, error) {
	if !n.readModelOpen.Load() {
		return false, domain.Errorf(domain.Unavailable, "The read model is not open yet.")
	}
	return n.readModel.HasQuoteSource(post, id)
}

// resolvedComment is storedComment with the quotes that readers see.
func (n *Node) resolvedComment(post, id domain.ID) (domain.Comment, error) {
	c := n.storedComment(post, id)
	err := n.readModel.ResolveComment(&c)
	return c, err
}

// borrowedQuotes returns a stored comment at a revision, with those of its quotes that are another user's words. The
// comment may be the zero value if there are none.
func (n *Node) borrowedQuotes(item *domain.Item) (domain.Comment, domain.QuoteSet, error) {
	if source, known := item.TypedSource(); known && !strings.Contains(source, ">") {
		return domain.Comment{}, 0, nil
	}

	c := n.storedComment(item.Post, item.ID)
	if c.Rev != item.Rev {
		c, _ = c.Public()
	}
	if c.Rev != item.Rev {
		return c, 0, nil
	}

	quotes, err := n.readModel.BorrowedQuotes(&c)
	return c, quotes, err
}
