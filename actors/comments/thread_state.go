package comments

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

var _ domain.ThreadStateService = Client{}

func threadKey(post domain.ID) shard.Key { return shard.KeyOf(tableThread, post) }

// checkLock returns an error if the thread is locked.
func checkLock(tx *shard.Tx, post domain.ID, autoLockAt time.Time) error {
	var state domain.ThreadState
	tx.Get(threadKey(post), &state)
	return state.Lock.At(tx.At(), autoLockAt).Err()
}

// changeThread locks, unlocks, pins or unpins a thread.
func (s *service) changeThread(tx *shard.Tx, c *domain.ChangeThread) (struct{}, error) {
	post, _ := s.post(tx, c.Post.ID, &c.Post)
	switch {
	case !c.By.Moderates(post.Space):
		return struct{}{}, domain.Errorf(domain.Forbidden, "Only a moderator can pin or lock a topic.")
	case post.Deleted:
		return struct{}{}, domain.Errorf(domain.NotFound, "Post not found.")
	}

	var before domain.ThreadState
	tx.Get(threadKey(post.ID), &before)
	if state := before.Apply(c.Action, tx.At()); state != before {
		tx.Put(threadKey(post.ID), &state)
		tx.Emit(&domain.ThreadChanged{
			Post:     post.ID,
			State:    state,
			Action:   c.Action,
			Author:   post.Author,
			Space:    post.Space,
			Rev:      post.Rev,
			Imported: c.Imported,
		})
	}
	return struct{}{}, nil
}

func (s *service) itemState(v *shard.View, q *domain.Like) (state domain.ItemState, err error) {
	moderated := v.Get(threadKey(q.Post), &state.Thread)
	state.Touched = v.Get(likeCountKey(q.Post, q.Item), &state.Likes) || (moderated && q.OfPost())
	if state.Likes > 0 {
		_, state.Liked = findLike(v, *q)
	}
	return state, nil
}

// exportThread converts a record of tableThread to an event.
func exportThread(k shard.Key, decode func(any)) domain.EventData {
	e := &domain.ThreadChanged{Post: domain.ID(k[len(k)-len(domain.ID{}):])}
	decode(&e.State)
	return e
}

// ChangeThread implements domain.ThreadStateService.
func (c Client) ChangeThread(ctx context.Context, cmd domain.ChangeThread) (domain.Position, error) {
	_, pos, err := system.Command[struct{}](ctx, c.sys, Name, cmd.Post.ID.Slot(), opChangeThread, &cmd)
	return pos, err
}

// ItemState implements domain.ThreadStateService.
func (c Client) ItemState(ctx context.Context, post, item, user domain.ID) (domain.ItemState, error) {
	q := &domain.Like{Post: post, Item: item, User: user}
	return system.Query[domain.ItemState](ctx, c.sys, Name, post.Slot(), opItemState, q)
}
