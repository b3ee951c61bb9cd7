package comments

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// likeCountKey is the key of an item's like count, and the prefix of its likes. A count stays when it falls to zero,
// so that a snapshot tells consumers to discard the likes that they still have.
func likeCountKey(post, item domain.ID) shard.Key { return shard.KeyOf(tableLike, post, item[:]) }

// likeKey ends with an additional byte if the like notifies the item's author.
func likeKey(l domain.Like) shard.Key {
	if l.Notifies {
		return shard.KeyOf(tableLike, l.Post, l.Item[:], l.User[:], []byte{1})
	}
	return shard.KeyOf(tableLike, l.Post, l.Item[:], l.User[:])
}

// findLike reports whether a like is stored, and returns it with its value of Notifies.
func findLike(v *shard.View, l domain.Like) (_ domain.Like, found bool) {
	l.Notifies = true
	if v.Has(likeKey(l)) {
		return l, true
	}
	l.Notifies = false
	return l, v.Has(likeKey(l))
}

// setLike adds or removes a like. It leaves the item's record alone, so its version stays and no rule runs.
func (s *service) setLike(tx *shard.Tx, c *domain.SetLike) (domain.LikeResult, error) {
	exists, published := s.likeTarget(tx, c)
	like, had := findLike(&tx.View, c.Like)
	if !had {
		like.Notifies = !c.Import
	}
	likeable := published || (exists && c.Import)
	if !likeable && (c.Liked || !had) {
		if like.OfPost() {
			return domain.LikeResult{}, domain.Errorf(domain.NotFound, "Post not found.")
		}
		return domain.LikeResult{}, domain.Errorf(domain.NotFound, "Comment not found.")
	}

	result := domain.LikeResult{Changed: had != c.Liked}
	var count uint32
	tx.Get(likeCountKey(like.Post, like.Item), &count)
	if result.Changed {
		if like.At.IsZero() {
			like.At = tx.At()
		}
		if c.Liked {
			count++
			tx.Put(likeKey(like), &like.At)
		} else {
			count--
			tx.Delete(likeKey(like))
		}
		tx.Put(likeCountKey(like.Post, like.Item), count)
		tx.Emit(&domain.LikeChanged{Like: like, Liked: c.Liked, Likes: count})
	}
	if published {
		result.Likes = count
	}
	return result, nil
}

// likeTarget reports whether the item exists in its thread, and whether both it and its post are published.
func (s *service) likeTarget(tx *shard.Tx, c *domain.SetLike) (exists, published bool) {
	post, known := s.post(tx, c.Like.Post, c.Known)
	if c.Merged && !c.Like.OfPost() {
		post.Deleted = false
		post.Shown = true // as the root of its thread is
	}
	if !known || post.Deleted {
		return false, false
	}
	if c.Like.OfPost() {
		return true, post.Shown
	}

	var comment domain.Comment
	if !s.comments.Get(tx, key(c.Like.Item), &comment) || comment.Post != post.ID || comment.Deleted {
		return false, false
	}
	return true, post.Shown && comment.Visible()
}

// likeExporter converts the records of tableLike to events. It relies on key order: a count precedes its likes.
type likeExporter struct{ count uint32 }

func (e *likeExporter) event(k shard.Key, decode func(any)) domain.EventData {
	ids := k[len(shard.KeyAt(tableLike, 0)):]
	like := domain.Like{Post: domain.ID(ids), Item: domain.ID(ids[16:])}
	if len(ids) == 32 {
		decode(&e.count)
		return &domain.LikesReset{Post: like.Post, Item: like.Item}
	}
	like.User = domain.ID(ids[32:])
	like.Notifies = len(ids) > 48
	decode(&like.At)
	return &domain.LikeChanged{Like: like, Liked: true, Likes: e.count}
}

// SetLike implements domain.ThreadStateService.
func (c Client) SetLike(ctx context.Context, cmd domain.SetLike) (domain.LikeResult, error) {
	r, pos, err := system.Command[domain.LikeResult](ctx, c.sys, Name, cmd.Like.Post.Slot(), opSetLike, &cmd)
	r.Position = pos
	return r, err
}
