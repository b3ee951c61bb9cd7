package users

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A deleted account records which of its content is still to be deleted. A background job learns that from the read
// model, deletes the content, and clears the record.

type erasureCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	User        domain.ID             `cbor:"2,keyasint"`
	Content     domain.ContentErasure `cbor:"3,keyasint"`
}

// widenErasure adds a selection to an erasure, which starts now if it selected nothing before.
func widenErasure(tx *shard.Tx, e, also domain.ContentErasure) domain.ContentErasure {
	if !e.Pending() && also.Pending() {
		e.StartedAt = tx.At()
	}
	e.Comments = e.Comments || also.Comments
	e.Posts = e.Posts || also.Posts
	return e
}

func startErasure(tx *shard.Tx, c *erasureCommand) (none struct{}, err error) {
	a, err := find(&tx.View, c.User)
	if err != nil {
		return none, err
	}
	if !a.User.Removed {
		return none, domain.Errorf(domain.Conflict, "Delete the account before its content.")
	}

	setErasure(tx, &a, widenErasure(tx, a.User.Erasure, c.Content))
	return none, nil
}

// finishErasure clears only what the job has deleted, because an operator may have selected more in the meantime.
func finishErasure(tx *shard.Tx, c *erasureCommand) (none struct{}, err error) {
	a, err := find(&tx.View, c.User)
	if err != nil {
		return none, err
	}

	left := a.User.Erasure
	left.Comments = left.Comments && !c.Content.Comments
	left.Posts = left.Posts && !c.Content.Posts
	if !left.Pending() {
		left = domain.ContentErasure{}
	}
	setErasure(tx, &a, left)
	return none, nil
}

func setErasure(tx *shard.Tx, a *account, e domain.ContentErasure) {
	if e != a.User.Erasure {
		a.User.Erasure = e
		save(tx, a)
	}
}

// StartErasure adds content to a deleted account's [domain.User.Erasure]. It is Conflict if the account exists.
func (c Client) StartErasure(ctx context.Context, user domain.ID, content domain.ContentErasure) error {
	return c.changeErasure(ctx, opStartErasure, user, content)
}

// FinishErasure removes content from an account's [domain.User.Erasure].
func (c Client) FinishErasure(ctx context.Context, user domain.ID, content domain.ContentErasure) error {
	return c.changeErasure(ctx, opFinishErasure, user, content)
}

func (c Client) changeErasure(ctx context.Context, op uint16, user domain.ID, content domain.ContentErasure) error {
	cmd := &erasureCommand{Meta: domain.Meta{At: c.commandTime()}, User: user, Content: content}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, user.Slot(), op, cmd)
	return err
}
