package comments

import (
	"context"

	"ticketing"
	"ticketing/internal/markdown"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

const opListHiddenText = 20

func mayHaveHiddenText(c *ticketing.Comment) bool {
	return c.Format == ticketing.Markdown &&
		(markdown.MayHaveHiddenText(c.Text) || markdown.MayHaveHiddenText(c.ShownText))
}

// ListHiddenText returns a page of the comments that may need to be re-evaluated, from the shard that has the slot.
func (c Client) ListHiddenText(ctx context.Context, slot ticketing.Slot,
	from shard.Key) (shard.ListingPage[ticketing.Comment], error) {
	q := &shard.ListingQuery{From: from}
	return system.Query[shard.ListingPage[ticketing.Comment]](ctx, c.sys, Name, slot, opListHiddenText, q)
}
