package query

import (
	"context"
	"math"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

func markerKey(user, post domain.ID) []byte { return append(idKey(kindMarker, user), post[:]...) }

func encodeMarker(m *domain.ThreadRead) []byte {
	v := appendMS(nil, m.UpTo.UnixMilli())
	for _, c := range m.Seen.All() {
		v = placeOf(c.PublishedAt, c.ID).append(v)
	}
	return v
}

func seenAt(published place) domain.SeenComment {
	return domain.SeenComment{ID: published.id, PublishedAt: time.UnixMilli(published.ms).UTC()}
}

// putReadMarker merges a marker. The markers of a user come from one log, so the latest is the highest.
func (c *change) putReadMarker(m *domain.ThreadRead) error {
	if c.markers[m.User] == nil {
		c.markers[m.User] = map[domain.ID]*domain.ThreadRead{}
	}
	c.markers[m.User][m.Post] = m
	return nil
}

// writeReadMarkers stores the changed markers. It deletes those that a marker for all threads replaces, and those of
// deleted accounts.
func (c *change) writeReadMarkers(b *pebble.Batch) error {
	for user, s := range c.users {
		if s.now.Removed {
			delete(c.markers, user)
			if err := c.deleteReadMarkers(b, user, math.MaxInt64); err != nil {
				return err
			}
		}
	}

	for user, markers := range c.markers {
		all, replaces := markers[domain.ID{}]
		if replaces {
			if err := c.deleteReadMarkers(b, user, all.UpTo.UnixMilli()); err != nil {
				return err
			}
		}
		for post, m := range markers {
			keep := !replaces || m.UpTo.After(all.UpTo) || post.IsZero()
			if err := setOrDelete(b, markerKey(user, post), encodeMarker(m), keep); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *change) deleteReadMarkers(b *pebble.Batch, user domain.ID, upTo int64) error {
	return c.p.scan(idKey(kindMarker, user), func(k, v []byte) error {
		if len(v) >= 8 && readMS(v) > upTo {
			return nil
		}
		return b.Delete(k, nil)
	})
}

// ReadMarkers implements domain.ForumQuery.
func (p *Projection) ReadMarkers(_ context.Context, user domain.ID) ([]domain.ThreadRead, error) {
	markers := []domain.ThreadRead{}
	err := p.scan(idKey(kindMarker, user), func(k, v []byte) error {
		if len(v)%placeLen != 8 {
			return errFormat
		}
		m := domain.ThreadRead{User: user, Post: domain.ID(k[17:]), UpTo: time.UnixMilli(readMS(v)).UTC()}
		var seen domain.SeenComments
		for stored := range slices.Chunk(v[8:], placeLen) {
			seen = append(seen, seenAt(readPlace(stored)))
			m.Seen = &seen
		}
		markers = append(markers, m)
		return nil
	})
	return markers, domain.Wrap("query.ReadMarkers", err)
}
