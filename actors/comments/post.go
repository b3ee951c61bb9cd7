package comments

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// learn keeps what an event says of a post, unless something newer is known already (a command may have brought it).
func learn(tx *shard.Tx, r domain.PostRef) error {
	var have domain.PostRef
	if !tx.Get(postKey(r.ID), &have) || have.Moved < r.Moved {
		tx.Put(postKey(r.ID), r)
	}
	return nil
}

// post returns what the shard knows about a post. If a command brings something newer, it stores that first.
func (s *service) post(tx *shard.Tx, id domain.ID, brought *domain.PostRef) (post domain.PostRef, known bool) {
	known = s.posts.Get(tx, postKey(id), &post)
	if brought != nil && brought.ID == id && (!known || brought.Moved > post.Moved) {
		post, known = *brought, true
		tx.Put(postKey(id), post)
	}
	return post, known
}

func (s *service) postCreated(tx *shard.Tx, _ *domain.Event, e *domain.PostCreated) error {
	return learn(tx, e.Post.Ref())
}

func (s *service) postEdited(tx *shard.Tx, _ *domain.Event, e *domain.PostEdited) error {
	err := learn(tx, e.Post.Ref())
	if e.SpaceChanged {
		announceMove(tx, e.Post.ID)
	}
	return err
}

// mostGone bounds of how many comments one event says that they are gone with their post.
const mostGone = 5_000

func (s *service) postDeleted(tx *shard.Tx, _ *domain.Event, e *domain.PostDeleted) error {
	if !e.Merged {
		withdrawComments(tx, e.Post.ID)
	}
	if tx.Has(threadKey(e.Post.ID)) {
		tx.Delete(threadKey(e.Post.ID))
	}
	return learn(tx, e.Post.Ref())
}

// withdrawComments tells moderation that the comments of a deleted post need no decision. The comments stay stored, and
// their authors keep them: the events have version 0, so the read model ignores them.
func withdrawComments(tx *shard.Tx, post domain.ID) {
	left := mostGone
	tx.Scan(shard.KeyAt(tableComment, post.Slot()), func(_ shard.Key, decode func(any)) bool {
		var c domain.Comment
		if decode(&c); c.Post == post && !c.Deleted {
			left--
			tx.Emit(&domain.CommentDeleted{Comment: domain.Comment{ID: c.ID, Post: c.Post,
				Author: domain.Author{ID: c.Author.ID}, Content: domain.Content{CreatedAt: c.CreatedAt,
					Deleted: true, Space: c.Space}}})
		}
		return left > 0
	})
}

func (s *service) postModerated(tx *shard.Tx, _ *domain.Event, e *domain.PostModerated) error {
	return learn(tx, e.Ref)
}
