package query

import (
	"context"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// A like is orphaned when its user, comment or post has been deleted. An account's likes are spread over all shards,
// and a thread may have more than fit into one Raft entry, so no producer removes them along with the deletion. The
// read model lists them instead, and the node removes them one by one. The list depends only on the producers' state,
// so it survives crashes, rebuilds and restores.

// orphanStoredLikes lists the stored likes of the accounts and items that this change deletes.
func (c *change) orphanStoredLikes(b *pebble.Batch) error {
	var prefixes [][]byte
	for id, s := range c.users {
		if s.now != nil && s.now.Removed {
			prefixes = append(prefixes, likeKey(tableUserLikes, id))
		}
	}

	for id, s := range c.posts {
		if s.dirty && s.now.Deleted {
			prefixes = append(prefixes, c.deletedPostLikes(id))
		}
	}

	for id, s := range c.comments {
		if s.dirty && s.now.Deleted && s.before.present {
			prefixes = append(prefixes, likeKey(tableItemLikes, s.now.Post, id))
		}
	}

	for _, prefix := range prefixes {
		if err := c.p.scanLikes(prefix, func(l domain.Like) error { return c.orphan(b, l) }); err != nil {
			return err
		}
	}
	return nil
}

// deletedPostLikes returns the prefix of the likes that are deleted with a post. The comments of a merged post keep
// theirs. The stored merge decides, because its target may be missing during a rebuild.
func (c *change) deletedPostLikes(post domain.ID) []byte {
	if c.mergeOf(post).into.IsZero() {
		return likeKey(tableItemLikes, post)
	}
	return likeKey(tableItemLikes, post, post)
}

// orphanPostLikes lists the stored likes of a deleted post whose merge has changed.
func (c *change) orphanPostLikes(b *pebble.Batch, post domain.ID) error {
	return c.p.scanLikes(c.deletedPostLikes(post), func(l domain.Like) error { return c.orphan(b, l) })
}

// orphanNewLike lists a like that arrives after the deletion of its user, comment or post.
func (c *change) orphanNewLike(b *pebble.Batch, l domain.Like) error {
	var user domain.User
	if _, err := c.p.read(idKey(kindUser, l.User), &user); err != nil {
		return err
	}
	post, err := c.post(l.Post)
	if err != nil {
		return err
	}
	withPost := post.now != nil && post.now.Deleted && (l.OfPost() || c.mergeOf(l.Post).into.IsZero())
	if user.Removed || withPost || (!l.OfPost() && c.comments[l.Item].now.Deleted) {
		return c.orphan(b, l)
	}
	return nil
}

func (c *change) orphan(b *pebble.Batch, l domain.Like) error {
	select {
	case c.p.orphaned <- struct{}{}:
	default:
	}
	return b.Set(likeKey(tableOrphanedLikes, l.Post, l.Item, l.User), appendMS(nil, l.At.UnixMilli()), nil)
}

// LikesOrphaned returns a channel that receives a value after likes were orphaned. It is for one receiver.
func (p *Projection) LikesOrphaned() <-chan struct{} { return p.orphaned }

// OrphanedLikes lists the likes whose user, comment or post has been deleted.
func (p *Projection) OrphanedLikes(_ context.Context, pg domain.Page) (domain.LikePage, error) {
	p.write.Lock() // the channel is signaled before the commit
	defer p.write.Unlock()
	page, err := p.likePage(likeKey(tableOrphanedLikes), pg)
	return page, domain.Wrap("query.OrphanedLikes", err)
}
