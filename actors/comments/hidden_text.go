package comments

import (
	"context"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

func mayHaveHiddenText(c *domain.Comment) bool {
	return c.Format == domain.Markdown &&
		(markdown.MayHaveHiddenText(c.Text) || markdown.MayHaveHiddenText(c.ShownText))
}

// ListHiddenText returns a page of the comments that may need to be re-evaluated, from the shard that has the slot.
func (c Client) ListHiddenText(ctx context.Context, slot domain.Slot,
	from shard.Key) (shard.ListingPage[domain.Comment], error) {
	q := &shard.ListingQuery{From: from}
	return system.Query[shard.ListingPage[domain.Comment]](ctx, c.sys, Name, slot, opListHiddenText, q)
}
