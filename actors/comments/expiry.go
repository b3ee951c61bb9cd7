package comments

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

func expire(tx *shard.Tx, c *domain.ExpireItem) (done struct{}, _ error) {
	var comment domain.Comment
	if !getComment(&tx.View, c.ID, &comment) {
		return done, domain.Errorf(domain.NotFound, "Comment not found.")
	}
	if err := c.Check(&comment.Content); err != nil {
		return done, err
	}

	erase(tx, &comment)
	return done, nil
}

// Expire deletes a comment that is expired spam.
func (c Client) Expire(ctx context.Context, cmd domain.ExpireItem) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.ID.Slot(), opExpire, &cmd)
	return err
}
