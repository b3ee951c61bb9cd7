package query

import (
	"bytes"
	"errors"
	"iter"
	"math"
	"slices"
	"time"

	"ticketing/domain"
)

// pendingGrace is how long a comment that awaits the rules keeps read markers from passing it. Such a comment is
// published with its creation time, so it would count as read if a later comment had moved the marker.
const pendingGrace = time.Minute

// A marker is what a user has read of one post's comments. The posts of a merged thread keep their own markers, so
// neither a merge nor its undo changes what is unread.
type marker struct {
	upTo   int64              // in ms
	seen   map[domain.ID]bool // later comments
	stored bool               // the user has opened the post
}

func (m marker) covers(published place) bool { return published.ms <= m.upTo || m.seen[published.id] }

// readState is what a user has read of a thread.
type readState struct {
	domain.UnreadState
	upTo   int64                // every comment up to then is read, in ms
	unread map[domain.ID]marker // the posts that have unread comments
}

// isUnread reports whether the user has yet to read another author's published comment on a post.
func (r *readState) isUnread(post domain.ID, published place) bool {
	if published.ms <= r.upTo {
		return false
	}
	m, hasUnread := r.unread[post]
	return hasUnread && !m.covers(published)
}

// An unreadCounter computes one user's read state for any number of threads.
type unreadCounter struct {
	p         *Projection
	user      domain.ID
	all       int64 // the marker for all threads
	unopened  int64 // the marker for threads that have none
	markers   iterator
	published iterator
}

// newUnreadCounter returns a counter that must be closed. For the zero user, everything counts as read.
func (p *Projection) newUnreadCounter(user domain.ID) (u *unreadCounter, err error) {
	u = &unreadCounter{p: p, user: user, all: never, unopened: never}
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

	u.all = u.marker(domain.ID{}).upTo
	u.unopened = max(u.all, account.CreatedAt.UnixMilli(), p.limits.now().Add(-domain.UnreadWindow).UnixMilli())
	return u, nil
}

func (u *unreadCounter) marker(post domain.ID) marker {
	key := markerKey(u.user, post)
	if !u.markers.SeekGE(key) || !bytes.Equal(u.markers.Key(), key) {
		return marker{upTo: u.unopened}
	}

	v := u.markers.Value()
	if len(v)%placeLen != 8 || readMS(v) <= u.all {
		return marker{upTo: u.unopened}
	}

	m := marker{upTo: readMS(v), stored: true}
	if len(v) > 8 {
		m.seen = make(map[domain.ID]bool, len(v)/placeLen)
	}
	for stored := range slices.Chunk(v[8:], placeLen) {
		m.seen[readPlace(stored).id] = true
	}
	return m
}

// unreadOn yields the unread comments of one post, by publication time.
func (u *unreadCounter) unreadOn(post domain.ID, m marker) iter.Seq[place] {
	return func(yield func(place) bool) {
		it := u.published
		it.SetBounds(answeredKey(post, place{ms: m.upTo + 1}), prefixEnd(idKey(kindAnswered, post)))
		for ok := it.First(); ok; ok = it.Next() {
			if at := lastPlace(it.Key()); readID(it.Value()) != u.user && !m.covers(at) && !yield(at) {
				return
			}
		}
	}
}

// stateOf returns the read state of a thread. A merged post has nothing unread: its comments count for its root.
func (u *unreadCounter) stateOf(post *domain.FeedPost) readState {
	r := readState{upTo: math.MaxInt64}
	if u.user.IsZero() || !post.MergedInto.IsZero() {
		return r
	}

	first := place{ms: math.MaxInt64}
	for i, id := range u.p.postsUnder(post.Post.ID) {
		m := u.marker(id)
		counted := 0
		r.upTo = min(r.upTo, m.upTo)
		if i == 0 && !m.stored {
			r.New = post.Post.Visible() && post.Post.Author.ID != u.user && post.Post.AppearedAt().UnixMilli() > m.upTo
		}
		if post.Comments == 0 || post.ActiveAt.UnixMilli() <= m.upTo {
			continue
		}
		for at := range u.unreadOn(id, m) {
			counted++
			if first.newer(at) {
				first = at
			}
			if r.Comments+counted >= domain.MaxUnread {
				break
			}
		}
		if counted > 0 {
			if r.unread == nil {
				r.unread = map[domain.ID]marker{}
			}
			r.unread[id] = m
			r.Comments = min(r.Comments+counted, domain.MaxUnread)
		}
	}

	r.First = first.id
	return r
}

func (u *unreadCounter) close() error {
	if u.user.IsZero() {
		return nil
	}
	return errors.Join(u.markers.Close(), u.published.Close())
}

// markerLimit returns how far a marker may move in a thread without passing a pending comment, in ms.
func (r *readState) markerLimit(post *domain.FeedPost, o *outline, now time.Time) int64 {
	upTo := post.ActiveAt.UnixMilli()
	oldest := max(r.upTo, now.Add(-pendingGrace).UnixMilli())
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

// markPage highlights the unread comments of a page that were published after a time, and works out what reading the
// page marks as read. limit is the result of markerLimit.
func (u *unreadCounter) markPage(page *domain.TreePage, r readState, highlightAfter, limit int64) {
	page.Unread = r.UnreadState
	if r.New || r.Comments > 0 {
		page.ReadUpTo = time.UnixMilli(limit).UTC()
	}
	shown := map[place]bool{}
	for i := range page.Rows {
		row := &page.Rows[i]
		c := &row.Comment
		if at := placeOf(c.AppearedAt(), c.ID); c.Visible() && c.Author.ID != u.user && r.isUnread(c.Post, at) {
			row.Unread = at.ms > highlightAfter
			shown[at] = true
		}
	}

	for post, m := range r.unread {
		page.UnreadPosts = append(page.UnreadPosts, post)
		for at := range u.unreadOn(post, m) {
			if !shown[at] {
				limit = min(limit, at.ms-1)
				break
			}
		}
	}

	if r.New || len(shown) > 0 {
		page.PageReadUpTo = time.UnixMilli(limit).UTC()
	}
	for at := range shown {
		if at.ms > limit {
			page.Seen = append(page.Seen, seenAt(at))
		}
	}
}
