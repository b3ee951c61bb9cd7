package comments

import (
	"ticketing"
	"ticketing/runtime/shard"
)

// learn keeps what an event says of a post, unless something newer is known already (a command may have brought it).
func learn(tx *shard.Tx, r ticketing.PostRef) error {
	var have ticketing.PostRef
	if !tx.Get(postKey(r.ID), &have) || have.Moved < r.Moved {
		tx.Put(postKey(r.ID), r)
	}
	return nil
}

func (s *service) postCreated(tx *shard.Tx, _ *ticketing.Event, e *ticketing.PostCreated) error {
	return learn(tx, e.Post.Ref())
}

func (s *service) postEdited(tx *shard.Tx, _ *ticketing.Event, e *ticketing.PostEdited) error {
	return learn(tx, e.Post.Ref())
}

// mostGone bounds of how many comments one event says that they are gone with their post.
const mostGone = 5_000

// postDeleted says of the post's comments that they are gone, so that nobody has to decide about them any
// more. They stay as they are, and their authors' own: the events tell no more than who wrote them, and are
// older than what anybody knows.
func (s *service) postDeleted(tx *shard.Tx, _ *ticketing.Event, e *ticketing.PostDeleted) error {
	left := mostGone
	tx.Scan(shard.KeyAt(tableComment, e.Post.ID.Slot()), func(_ shard.Key, decode func(any)) bool {
		var c ticketing.Comment
		if decode(&c); c.Post == e.Post.ID && !c.Deleted {
			left--
			tx.Emit(&ticketing.CommentDeleted{Comment: ticketing.Comment{ID: c.ID, Post: c.Post,
				Author: ticketing.Author{ID: c.Author.ID}, Content: ticketing.Content{CreatedAt: c.CreatedAt,
					Deleted: true, Space: c.Space}}})
		}
		return left > 0
	})
	return learn(tx, e.Post.Ref())
}

func (s *service) postModerated(tx *shard.Tx, _ *ticketing.Event, e *ticketing.PostModerated) error {
	return learn(tx, e.Ref)
}
