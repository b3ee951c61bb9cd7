package posts

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

func expire(tx *shard.Tx, c *domain.ExpireItem) (done struct{}, _ error) {
	var post domain.Post
	if !tx.Get(key(c.ID), &post) {
		return done, domain.Errorf(domain.NotFound, "Post not found.")
	}
	unusedPage := c.Page && post.Embedded && post.Moved == c.Moved
	if err := c.Check(&post.Content); err != nil && !unusedPage {
		return done, err
	}

	erase(tx, &post, domain.RemainsIfAnswered)
	return done, nil
}

// Expire deletes a post that is expired spam.
func (c Client) Expire(ctx context.Context, cmd domain.ExpireItem) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.ID.Slot(), opExpire, &cmd)
	return err
}
