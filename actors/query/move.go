package query

import (
	"ticketing/domain"
)

// A comment's event has the space that the comments service knew, and may arrive before or after the event that moves
// its post. The post therefore decides: moveComments corrects the comments that came first, and spaceOfComment the
// rest.

// moveComments puts all stored comments of a post into a space.
func (c *change) moveComments(post domain.ID, space string) error {
	return c.p.scan(idKey(kindComment, post), func(k, _ []byte) (err error) {
		at := lastPlace(k)
		s := c.comments[at.id]
		if s == nil {
			if s, err = c.readComment(post, at); err != nil {
				return err
			}
		}
		if s.now.Space != space {
			s.now.Space = space
			s.dirty = true
			c.comments[at.id] = s
		}
		return nil
	})
}

// spaceOfComment returns the space that a comment from an event is in now.
func (c *change) spaceOfComment(m *domain.Comment) (string, error) {
	post, err := c.p.post(m.Post)
	if s := c.posts[m.Post]; s != nil {
		post = s.now
	}
	if post == nil || !post.Relocated {
		return m.Space, err
	}
	return post.Space, err
}

// leaves reports whether a change takes an item out of the space that it was listed in.
func (s itemSummary) leaves(now string) bool { return s.present && s.space != now }

// moveNotice returns the time in ms of the notification that a post's author has about its last move, or 0.
func moveNotice(p *domain.Post) int64 {
	if p.Deleted || !p.Relocation.Notify {
		return 0
	}
	return p.Relocation.At.UnixMilli()
}
