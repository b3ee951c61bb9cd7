package query

import (
	"bytes"
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// pendingGrace is how long a comment that awaits the rules keeps read markers from passing it. Such a comment is
// published with its creation time, so it would count as read if a later comment had moved the marker.
const pendingGrace = time.Minute

func markerKey(user, post domain.ID) []byte { return append(idKey(kindMarker, user), post[:]...) }

// putReadMarker merges a marker. The markers of a user come from one log, so the latest is the highest.
func (c *change) putReadMarker(m *domain.ThreadRead) error {
	if c.markers[m.User] == nil {
		c.markers[m.User] = map[domain.ID]int64{}
	}
	c.markers[m.User][m.Post] = m.UpTo.UnixMilli()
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
			if err := c.deleteReadMarkers(b, user, all); err != nil {
				return err
			}
		}
		for post, ms := range markers {
			keep := !replaces || ms > all || post.IsZero()
			if err := setOrDelete(b, markerKey(user, post), appendMS(nil, ms), keep); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *change) deleteReadMarkers(b *pebble.Batch, user domain.ID, upTo int64) error {
	return c.p.scan(idKey(kindMarker, user), func(k, v []byte) error {
		if len(v) == 8 && readMS(v) > upTo {
			return nil
		}
		return b.Delete(k, nil)
	})
}

// ReadMarkers implements domain.ForumQuery.
func (p *Projection) ReadMarkers(_ context.Context, user domain.ID) ([]domain.ThreadRead, error) {
	markers := []domain.ThreadRead{}
	err := p.scan(idKey(kindMarker, user), func(k, v []byte) error {
		if len(v) != 8 {
			return errFormat
		}
		markers = append(markers, domain.ThreadRead{User: user, Post: domain.ID(k[17:]),
			UpTo: time.UnixMilli(readMS(v)).UTC()})
		return nil
	})
	return markers, domain.Wrap("query.ReadMarkers", err)
}

// readState is what a user has read of a thread.
type readState struct {
	domain.UnreadState
	upTo int64 // content published until then counts as read, in ms
}

// nextMarker returns how far the marker can move when the thread is shown, in ms.
func (r *readState) nextMarker(post *domain.FeedPost, o *outline, now time.Time) int64 {
	if r.UnreadState == (domain.UnreadState{}) {
		return r.upTo
	}
	upTo, oldest := post.ActiveAt.UnixMilli(), max(r.upTo, now.Add(-pendingGrace).UnixMilli())
	for _, n := range slices.Backward(o.all) {
		if n.at.ms <= oldest {
			break
		}
		if n.pending {
			upTo = min(upTo, n.at.ms-1)
		}
	}
	return upTo
}

// An unreadCounter computes one user's read state for any number of threads.
type unreadCounter struct {
	user      domain.ID
	all       int64 // the marker for all threads
	unopened  int64 // the marker for threads that have none
	markers   *pebble.Iterator
	published *pebble.Iterator
}

// newUnreadCounter returns a counter that must be closed. For the zero user, everything counts as read.
func (p *Projection) newUnreadCounter(user domain.ID) (u *unreadCounter, err error) {
	u = &unreadCounter{user: user, all: never}
	if user.IsZero() {
		return u, nil
	}
	var account domain.User
	if _, err = p.read(idKey(kindUser, user), &account); err != nil {
		return nil, err
	}
	if u.markers, err = p.iterate(idKey(kindMarker, user)); err != nil {
		return nil, err
	}
	if u.published, err = p.iterate([]byte{kindAnswered}); err != nil {
		return nil, errors.Join(err, u.markers.Close())
	}
	u.all = u.marker(domain.ID{})
	u.unopened = max(u.all, account.CreatedAt.UnixMilli(), p.limits.now().Add(-domain.UnreadWindow).UnixMilli())
	return u, nil
}

func (u *unreadCounter) marker(post domain.ID) int64 {
	key := markerKey(u.user, post)
	if u.markers.SeekGE(key) && bytes.Equal(u.markers.Key(), key) && len(u.markers.Value()) == 8 {
		return readMS(u.markers.Value())
	}
	return never
}

func (u *unreadCounter) stateOf(post *domain.FeedPost) readState {
	if u.user.IsZero() {
		return readState{upTo: math.MaxInt64}
	}
	id := post.Post.ID
	r := readState{upTo: u.marker(id)}
	if r.upTo <= u.all {
		r.upTo = u.unopened
		r.New = post.Post.Visible() && post.Post.Author.ID != u.user && post.Post.AppearedAt().UnixMilli() > r.upTo
	}
	if post.Comments == 0 || post.ActiveAt.UnixMilli() <= r.upTo {
		return r
	}
	it := u.published
	it.SetBounds(answeredKey(id, place{ms: r.upTo + 1}), after(idKey(kindAnswered, id)))
	for ok := it.First(); ok && r.Comments < domain.MaxUnread; ok = it.Next() {
		if readID(it.Value()) == u.user {
			continue
		}
		if r.Comments++; r.Comments == 1 {
			r.First = lastPlace(it.Key()).id
		}
	}
	return r
}

func (u *unreadCounter) close() error {
	if u.user.IsZero() {
		return nil
	}
	return errors.Join(u.markers.Close(), u.published.Close())
}

func (p *Projection) readStateOf(user domain.ID, post *domain.FeedPost) (readState, error) {
	u, err := p.newUnreadCounter(user)
	if err != nil {
		return readState{}, err
	}
	state := u.stateOf(post)
	return state, u.close()
}
