package posts

import (
	"context"

	"ticketing"
	"ticketing/internal/markdown"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

const opListHiddenText = 20

func mayHaveHiddenText(p *ticketing.Post) bool {
	return p.Format == ticketing.Markdown &&
		(markdown.MayHaveHiddenText(p.Body) || markdown.MayHaveHiddenText(p.ShownBody))
}

// ListHiddenText returns a page of the posts that may need to be re-evaluated, from the shard that has the slot.
func (c Client) ListHiddenText(ctx context.Context, slot ticketing.Slot,
	from shard.Key) (shard.ListingPage[ticketing.Post], error) {
	q := &shard.ListingQuery{From: from}
	return system.Query[shard.ListingPage[ticketing.Post]](ctx, c.sys, Name, slot, opListHiddenText, q)
}
