package users

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableReadMarkers maps a user ID and a post ID to a readMarker. The zero post ID holds the marker for all threads.
const tableReadMarkers = 'r'

// evictedMarkers is how many markers are evicted at once, so that few commands pay for a scan.
const evictedMarkers = domain.MaxReadMarkers / 10

type readMarker struct {
	UpTo time.Time `cbor:"1,keyasint,omitzero"`
	// Threads counts the user's other markers. It is set only in the marker for all threads.
	Threads int `cbor:"2,keyasint,omitempty"`
	// Seen is as in [domain.ThreadRead]. The marker for all threads has none.
	Seen *domain.SeenComments `cbor:"3,keyasint,omitempty"`
}

// advance returns the marker after its user has read up to a time, and some later comments.
func (m readMarker) advance(upTo time.Time, seen []domain.SeenComment) readMarker {
	all := slices.Concat(m.Seen.All(), seen)
	slices.SortFunc(all, func(a, b domain.SeenComment) int {
		return cmp.Or(a.PublishedAt.Compare(b.PublishedAt), bytes.Compare(a.ID[:], b.ID[:]))
	})
	all = slices.CompactFunc(all, func(a, b domain.SeenComment) bool { return a.ID == b.ID })
	ms := max(m.UpTo.UnixMilli(), upTo.UnixMilli())
	if excess := len(all) - domain.MaxSeenComments; excess > 0 {
		ms = max(ms, all[excess-1].PublishedAt.UnixMilli())
	}
	all = slices.DeleteFunc(all, func(c domain.SeenComment) bool { return c.PublishedAt.UnixMilli() <= ms })
	next := readMarker{UpTo: time.UnixMilli(ms).UTC()}
	if len(all) > 0 {
		next.Seen = new(domain.SeenComments(all))
	}
	return next
}

func readMarkerKey(user, post domain.ID) shard.Key {
	return shard.KeyOf(tableReadMarkers, user, post[:])
}

// markRead moves a read marker forward.
func (s *service) markRead(tx *shard.Tx, c *domain.MarkRead) (struct{}, error) {
	if _, err := activeAccount(&tx.View, c.User); err != nil {
		return struct{}{}, err
	}

	upTo := time.UnixMilli(min(c.UpTo.UnixMilli(), tx.At().UnixMilli())).UTC()
	var all, have readMarker
	tx.Get(readMarkerKey(c.User, domain.ID{}), &all)
	known := tx.Get(readMarkerKey(c.User, c.Post), &have)
	var seen []domain.SeenComment
	if !c.Post.IsZero() {
		seen = c.Seen.All()
	}
	if len(seen) == 0 && (!upTo.After(all.UpTo) || !upTo.After(have.UpTo)) {
		return struct{}{}, nil
	}
	if c.Post.IsZero() {
		markAllRead(tx, c.User, upTo)
		return struct{}{}, nil
	}

	next := have.advance(time.UnixMilli(max(upTo.UnixMilli(), all.UpTo.UnixMilli()+1)), seen)
	tx.Put(readMarkerKey(c.User, c.Post), next)
	tx.Emit(&domain.ThreadRead{User: c.User, Post: c.Post, UpTo: next.UpTo, Seen: next.Seen})
	all.Threads++
	if known {
		return struct{}{}, nil
	}

	tx.Put(readMarkerKey(c.User, domain.ID{}), all)
	if all.Threads > domain.MaxReadMarkers {
		markAllRead(tx, c.User, threadMarkers(tx, c.User)[evictedMarkers].UpTo)
	}
	return struct{}{}, nil
}

// markAllRead moves the marker for all threads, and deletes the markers that it replaces.
func markAllRead(tx *shard.Tx, user domain.ID, upTo time.Time) {
	all := readMarker{UpTo: upTo}
	for _, m := range threadMarkers(tx, user) {
		if m.UpTo.After(upTo) {
			all.Threads++
		} else {
			tx.Delete(readMarkerKey(user, m.Post))
		}
	}
	tx.Put(readMarkerKey(user, domain.ID{}), all)
	tx.Emit(&domain.ThreadRead{User: user, UpTo: upTo})
}

// threadMarkers lists a user's markers for single threads, oldest first.
func threadMarkers(tx *shard.Tx, user domain.ID) (markers []domain.ThreadRead) {
	tx.Scan(shard.KeyOf(tableReadMarkers, user), func(k shard.Key, decode func(any)) bool {
		if m := decodeReadMarker(k, decode); !m.Post.IsZero() {
			markers = append(markers, m)
		}
		return true
	})
	slices.SortFunc(markers, func(a, b domain.ThreadRead) int { return a.UpTo.Compare(b.UpTo) })
	return markers
}

func decodeReadMarker(k shard.Key, decode func(any)) domain.ThreadRead {
	var m readMarker
	decode(&m)
	return domain.ThreadRead{User: domain.ID(k[3:19]), Post: domain.ID(k[19:]), UpTo: m.UpTo, Seen: m.Seen}
}

func deleteReadMarkers(tx *shard.Tx, user domain.ID) {
	for _, m := range threadMarkers(tx, user) {
		tx.Delete(readMarkerKey(user, m.Post))
	}
	tx.Delete(readMarkerKey(user, domain.ID{}))
}

// exportReadMarker emits a stored marker for a read model that is being rebuilt.
func exportReadMarker(k shard.Key, decode func(any), emit func(domain.EventData) error) error {
	if m := decodeReadMarker(k, decode); !m.UpTo.IsZero() {
		return emit(&m)
	}
	return nil
}

// MarkRead implements domain.ReadMarkerService.
func (c Client) MarkRead(ctx context.Context, cmd domain.MarkRead) (domain.Position, error) {
	_, pos, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opMarkRead, &cmd)
	return pos, err
}
