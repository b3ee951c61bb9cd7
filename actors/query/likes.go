package query

import (
	"errors"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// kindLike is the kind of all keys about likes, pins and locks. The second byte selects a table; see doc.go.
const kindLike = '%'

const (
	tablePostExtras = iota
	tableItemLikes
	tableUserLikes
	tableOrphanedLikes
	tableLatestLikes
)

// likeKey returns a key of one of the tables, or a prefix of its keys.
func likeKey(table byte, ids ...domain.ID) []byte {
	k := append(make([]byte, 0, 2+3*len(domain.ID{})), kindLike, table)
	for _, id := range ids {
		k = append(k, id[:]...)
	}
	return k
}

// postExtras is what the comments service knows about a post. It has its own record, because it may arrive before the
// post does. The post's record holds a copy for readers.
type postExtras struct {
	Likes uint32             `cbor:"1,keyasint,omitempty"`
	State domain.ThreadState `cbor:"2,keyasint"`
}

type likeID struct{ post, item, user domain.ID }

// likeChanges is the part of a change that is about likes, pins and locks.
type likeChanges struct {
	likes  map[likeID]domain.LikeChanged
	extras map[domain.ID]*postExtras
	// counted has the items whose like count has changed. Its value is the item's version if nothing else had changed
	// before, and otherwise 0.
	counted  map[domain.ID]uint64
	notified []domain.ID // the authors whose like notifications have changed
}

// reset empties the changes.
func (l *likeChanges) reset() {
	if l.likes == nil {
		*l = likeChanges{map[likeID]domain.LikeChanged{}, map[domain.ID]*postExtras{}, map[domain.ID]uint64{}, nil}
	}
	l.notified = l.notified[:0]
	clear(l.likes)
	clear(l.extras)
	clear(l.counted)
}

// onlyCounted reports whether the like count is all that has changed about an item, which is now at a version.
func (l *likeChanges) onlyCounted(item domain.ID, version uint64) bool {
	return version != 0 && l.counted[item] == version
}

func (c *change) putLike(e *domain.LikeChanged) error {
	c.likes.likes[likeID{e.Like.Post, e.Like.Item, e.Like.User}] = *e
	return c.setLikeCount(e.Like.Post, e.Like.Item, e.Likes)
}

// resetLikes discards an item's likes before a snapshot supplies them again.
func (c *change) resetLikes(e *domain.LikesReset) error {
	err := c.p.scanLikes(likeKey(tableItemLikes, e.Post, e.Item), func(l domain.Like) error {
		c.likes.likes[likeID{l.Post, l.Item, l.User}] = domain.LikeChanged{Like: l}
		return nil
	})
	if err != nil {
		return err
	}
	return c.setLikeCount(e.Post, e.Item, 0)
}

// setLikeCount takes the count from the producer instead of adding to it, so replaying events is harmless.
func (c *change) setLikeCount(post, item domain.ID, likes uint32) error {
	if item == post {
		extras, err := c.postExtras(post)
		extras.Likes = likes
		return err
	}
	s, err := c.knownComment(post, item)
	if err != nil {
		return err
	}
	c.likes.noteCount(item, s.now.Moved, s.dirty)
	s.now.Likes = likes
	s.dirty = true
	return nil
}

func (l *likeChanges) noteCount(item domain.ID, version uint64, dirty bool) {
	if _, noted := l.counted[item]; noted {
		return
	}
	if dirty {
		version = 0
	}
	l.counted[item] = version
}

func (c *change) putThreadState(e *domain.ThreadChanged) error {
	extras, err := c.postExtras(e.Post)
	extras.State = e.State
	return err
}

// postExtras returns a post's extras for changing. The result is never nil.
func (c *change) postExtras(post domain.ID) (extras *postExtras, err error) {
	if extras = c.likes.extras[post]; extras == nil {
		extras = new(postExtras)
		c.likes.extras[post] = extras
		_, err = c.p.read(likeKey(tablePostExtras, post), extras)
	}
	return extras, err
}

// writePostExtras stores the changed extras, and copies the extras into all changed posts.
func (c *change) writePostExtras(b *pebble.Batch) error {
	for id, extras := range c.likes.extras {
		s, err := c.post(id)
		if err != nil {
			return err
		}
		if err := b.Set(likeKey(tablePostExtras, id), wire.Marshal(extras), nil); err != nil {
			return err
		}
		if s.now == nil {
			continue
		}
		sameState := s.now.Lock == extras.State.Lock && s.now.PinnedAt.Equal(extras.State.PinnedAt)
		if s.now.Likes != extras.Likes {
			c.likes.noteCount(id, s.now.Moved, s.dirty || !sameState)
		}
		s.dirty = s.dirty || !sameState || s.now.Likes != extras.Likes
	}

	for id, s := range c.posts {
		if s.now == nil || (!s.dirty && !s.now.Deleted) {
			continue
		}
		if err := c.copyExtras(b, id, s); err != nil {
			return err
		}
	}
	return nil
}

// copyExtras copies a post's extras into the post. A deleted post loses them.
func (c *change) copyExtras(b *pebble.Batch, id domain.ID, s *postState) error {
	extras, err := c.postExtras(id)
	if err == nil && s.now.Deleted {
		*extras = postExtras{}
		err = b.Delete(likeKey(tablePostExtras, id), nil)
	}
	post := *s.now
	post.Likes = extras.Likes
	post.PinnedAt = extras.State.PinnedAt
	post.Lock = extras.State.Lock
	s.now = &post
	return err
}

// writeLikes writes likes, pins and locks. It completes the changed posts, so it must run before they are written.
func (c *change) writeLikes(b *pebble.Batch) error {
	if err := c.orphanStoredLikes(b); err != nil {
		return err
	}

	for id, e := range c.likes.likes {
		at := appendMS(nil, e.Like.At.UnixMilli())
		if e.Like.Notifies {
			at = append(at, 1)
		}
		err := errors.Join(setOrDelete(b, likeKey(tableItemLikes, id.post, id.item, id.user), at, e.Liked),
			setOrDelete(b, likeKey(tableUserLikes, id.user, id.post, id.item), at, e.Liked))
		if err != nil {
			return err
		}
		if e.Liked {
			err = c.orphanNewLike(b, e.Like)
		} else {
			err = b.Delete(likeKey(tableOrphanedLikes, id.post, id.item, id.user), nil)
		}
		if err != nil {
			return err
		}
	}

	if err := c.writePostExtras(b); err != nil {
		return err
	}
	return c.noticeLikes(b)
}

// likeHints adds one hint for each published item whose like count has changed.
func (c *change) likeHints(add func(hint)) {
	for _, author := range c.likes.notified {
		add(noticeHint(author))
	}

	for id := range c.likes.counted {
		h := domain.Hint{Kind: domain.HintLike, ID: id, Post: id}
		root := id
		var item *domain.Content
		if s := c.comments[id]; s != nil {
			item = &s.now.Content
			h.Post = s.now.Post
			root = c.p.MergedInto(s.now.Post)
		} else {
			item = &c.posts[id].now.Content
		}
		if post, err := c.p.post(root); err == nil && post != nil && post.Visible() && item.Visible() {
			h.Space = item.Space
			h.Likes = item.Likes
			add(hint{Hint: h})
		}
	}
}

// scanLikes calls do for each like whose key has the prefix.
func (p *Projection) scanLikes(prefix []byte, do func(domain.Like) error) error {
	return p.scan(prefix, func(k, v []byte) error {
		l, err := readLike(k, v)
		if err != nil {
			return err
		}
		return do(l)
	})
}
