package comments

import (
	"bytes"
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// The comments of a deleted thread are withdrawn from moderation, which closes their tickets. They stay stored, and
// their authors keep them: the events have version 0, so the read model ignores them.

// withdrawalBatch limits the comments that one Raft entry withdraws.
const withdrawalBatch = 5_000

// withdrawComments withdraws a batch of a post's comments after a key, or from the start if that is nil. When
// moderation confirms the last comment of a full batch, the next batch follows.
func withdrawComments(tx *shard.Tx, post domain.ID, after shard.Key) {
	left := withdrawalBatch
	all := shard.KeyAt(tableComment, post.Slot())
	if after == nil {
		after = all
	}
	tx.ScanFrom(all, after, func(k shard.Key, decode func(any)) bool {
		var c domain.Comment
		decode(&c)
		if c.Post != post || c.Deleted || bytes.Equal(k, after) {
			return true
		}
		tx.Emit(&domain.CommentDeleted{Comment: domain.Comment{
			ID:      c.ID,
			Post:    c.Post,
			Author:  domain.Author{ID: c.Author.ID},
			Content: domain.Content{CreatedAt: c.CreatedAt, Deleted: true, Space: c.Space},
		}})
		left--
		if left == 0 {
			tx.Put(shard.KeyOf(tableBatchEnd, c.ID), post)
		}
		return left > 0
	})
}

// continueWithdrawal withdraws the next batch, if a comment was the last of a full one.
func continueWithdrawal(tx *shard.Tx, _ *domain.Event, e *domain.Withdrawn) error {
	var post domain.ID
	if end := shard.KeyOf(tableBatchEnd, e.Subject); tx.Get(end, &post) {
		tx.Delete(end)
		withdrawComments(tx, post, key(e.Subject))
	}
	return nil
}

type withdrawMergedCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Post        domain.ID `cbor:"2,keyasint"`
}

func withdrawMerged(tx *shard.Tx, c *withdrawMergedCommand) (done struct{}, err error) {
	if err = nil; err == nil && !isAbandoned(tx, c.Post) {
		tx.Put(shard.KeyOf(tableAbandoned, c.Post), true)
		withdrawComments(tx, c.Post, nil)
	}
	return done, err
}

// isAbandoned reports whether withdrawMerged has run for a post. A gateway that lags may still take it for merged.
func isAbandoned(tx *shard.Tx, post domain.ID) bool { return tx.Has(shard.KeyOf(tableAbandoned, post)) }

// WithdrawMerged withdraws the comments of a deleted post that no merge keeps in a thread any longer. It can be
// repeated.
func (c Client) WithdrawMerged(ctx context.Context, post domain.ID) error {
	cmd := &withdrawMergedCommand{Post: post}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, post.Slot(), opWithdrawMerged, cmd)
	return err
}
