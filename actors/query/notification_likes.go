package query

import (
	"bytes"
	"cmp"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// An item has one notification for all its likes, at the time of the latest that is not its author's.

// latestLike is that like. The zero value means that there is none.
type latestLike struct {
	At     int64     `cbor:"1,keyasint"` // in ms
	User   domain.ID `cbor:"2,keyasint"`
	Author domain.ID `cbor:"3,keyasint"` // of the item
}

func (l *latestLike) consider(like domain.Like, author domain.ID) {
	at := like.At.UnixMilli()
	if like.Notifies && like.User != author &&
		cmp.Or(cmp.Compare(at, l.At), bytes.Compare(like.User[:], l.User[:])) > 0 {
		*l = latestLike{at, like.User, author}
	}
}

// likeSubject converts between an item's ID and the subject of its like notification. They differ so that the key is
// not
// that of the item's other notification from the same millisecond.
func likeSubject(id domain.ID) domain.ID {
	id[len(id)-1] ^= 1
	return id
}

// noticeLikes updates the notifications of the items whose likes have changed, and of the posts that arrive after
// their likes. It must run after writePostExtras.
func (c *change) noticeLikes(b *pebble.Batch) error {
	changed := map[likeID][]domain.LikeChanged{} // the keys have no user
	for id, e := range c.likes.likes {
		item := likeID{post: id.post, item: id.item}
		changed[item] = append(changed[item], e)
	}

	for id, s := range c.posts {
		if item := (likeID{post: id, item: id}); s.dirty && !s.before.present && s.now.Likes > 0 && changed[item] == nil {
			changed[item] = nil
		}
	}

	for item, changes := range changed {
		if err := c.noticeLike(b, item, changes); err != nil {
			return err
		}
	}
	return nil
}

func (c *change) noticeLike(b *pebble.Batch, id likeID, changes []domain.LikeChanged) error {
	var author domain.ID
	if id.item != id.post {
		author = c.comments[id.item].now.Author.ID
	} else if post := c.posts[id.post].now; post != nil {
		author = post.Author.ID
	} else {
		return nil
	}

	var before latestLike
	key := likeKey(tableLatestLikes, id.post, id.item)
	_, err := c.p.read(key, &before)
	now := before
	// The stored likes are read only if the latest one is not known, or has changed.
	if _, changed := c.likes.likes[likeID{id.post, id.item, before.User}]; err == nil && (changed || before.At == 0) {
		now = latestLike{}
		err = c.p.scanLikes(likeKey(tableItemLikes, id.post, id.item), func(l domain.Like) error {
			if _, changed := c.likes.likes[likeID{l.Post, l.Item, l.User}]; !changed {
				now.consider(l, author)
			}
			return nil
		})
	}

	for _, e := range changes {
		if e.Liked {
			now.consider(e.Like, author)
		}
	}

	if err != nil || now == before {
		return err
	}

	n := note{user: cmp.Or(before.Author, author), class: classLike, subject: likeSubject(id.item), post: id.post}
	c.likes.notified = append(c.likes.notified, n.user)
	if err := setOrDelete(b, key, wire.Marshal(&now), now.At != 0); err != nil {
		return err
	}
	return c.updateNotice(b, n, before.At, now.At)
}

// liked loads the user's own published post or comment, with who likes it.
func (in *inbox) liked(ref noticeRef) (n domain.Notice, err error) {
	item := likeSubject(ref.at.id)
	post := ref.post
	var latest latestLike
	if found, err := in.p.read(likeKey(tableLatestLikes, post, item), &latest); !found || in.mutes.Has(latest.User) {
		return n, err
	}

	ref.at.id = item
	if item == post {
		ref.post = domain.ID{}
	}
	if n, err = in.published(ref, domain.NoticeLike); err != nil || n.Kind == 0 {
		return n, err
	}

	n.Liker.ID = latest.User
	if n.Post != nil {
		n.Likes = int(n.Post.Likes)
	} else {
		n.Likes = int(n.Comment.Likes)
	}

	_, ownLike, err := in.p.get(likeKey(tableItemLikes, post, item, in.user))
	if err != nil {
		return n, err
	}
	if ownLike {
		n.Likes--
	}

	err = in.p.name(&n.Liker)
	return n, err
}
