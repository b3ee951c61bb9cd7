package comments

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Moving a thread rewrites no comments. A stored comment has the space in which it was last written, and is read with
// the space of its post.

// getComment reads a comment with its current space.
func getComment(v *shard.View, id domain.ID, c *domain.Comment) bool {
	if !v.Get(key(id), c) {
		return false
	}
	var post domain.PostRef
	if v.Get(postKey(c.Post), &post) {
		c.Space = post.Space
	}
	return true
}

// announceMove tells moderation about each comment of a moved thread. It includes deleted comments, whose decisions and
// tickets remain.
func announceMove(tx *shard.Tx, id domain.ID) {
	var post domain.PostRef
	tx.Get(postKey(id), &post) // a command may have brought a later move already
	tx.Scan(shard.KeyAt(tableComment, id.Slot()), func(_ shard.Key, decode func(any)) bool {
		var c domain.Comment
		decode(&c)
		if c.Post == id {
			tx.Emit(&domain.ItemMoved{Subject: c.ID, Author: c.Author.ID, Space: post.Space})
		}
		return true
	})
}
