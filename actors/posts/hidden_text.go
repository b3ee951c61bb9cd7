package posts

import (
	"context"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

func mayHaveHiddenText(p *domain.Post) bool {
	return p.Format == domain.Markdown &&
		(markdown.MayHaveHiddenText(p.Body) || markdown.MayHaveHiddenText(p.ShownBody))
}

// ListHiddenText returns a page of the posts that may need to be re-evaluated, from the shard that has the slot.
func (c Client) ListHiddenText(ctx context.Context, slot domain.Slot,
	from shard.Key) (shard.ListingPage[domain.Post], error) {
	q := &shard.ListingQuery{From: from}
	return system.Query[shard.ListingPage[domain.Post]](ctx, c.sys, Name, slot, opListHiddenText, q)
}
