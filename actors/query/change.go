package query

import (
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// A change is what a batch of events does: items are read once, changed in memory by all events, and
// written once. held: write
type change struct {
	p        *Projection
	comments map[domain.ID]*commentState
	posts    map[domain.ID]*postState
	users    map[domain.ID]*userState
	tickets  map[domain.ID]*ticketState
	counts   map[domain.ID]*countsState
	likes    likeChanges
	marks    map[domain.ID]int64 // up to when users have read their notices, in ms
	trimmed  map[domain.ID]bool  // users whose notices this change has trimmed
	follows  map[domain.ID]*followState
	days     map[ledgerDay]*domain.Figures
	totals   totals
	spaces   map[string]*totals
	shows    bool // something changes that Feed shows
	docs     []document
	moves    []move
	mutes    []*domain.MutesChanged
	buf, key []byte
	writes   []batchWrite

	markers map[domain.ID]map[domain.ID]*domain.ThreadRead // by user and post

	sanctions map[domain.ID]*sanctionState
	bookmarks []*domain.BookmarksChanged

	authorLinks  map[domain.ID]*domain.AuthorLinks
	changedLinks []domain.ID // their hashes

	links  map[domain.ID]*domain.PageLink // by page
	merges mergeChanges
}

type commentState struct {
	before standing
	now    domain.Comment
	at     place
	known  bool
	dirty  bool
}

type postState struct {
	before     standing
	tagsBefore domain.Tags  // the published ones
	moveBefore int64        // see moveNotice
	retagged   bool         // the tags of a revision have changed in place, so search has to index it again
	now        *domain.Post // nil: unknown; replaced, not modified
	dirty      bool
}

type userState struct {
	before, now *domain.User
}

type ticketState struct {
	before, now *domain.Ticket
}

type countsState struct {
	now   counts
	was   int64 // now.answered before
	came  int64 // when the latest comment appeared that is visible only now
	lost  bool  // one from when the latest one appeared is not visible any more
	dirty bool
	shown bool   // the number of visible comments changes
	space string // of the post, if it does
}

func newChange(p *Projection) *change {
	return &change{p: p, comments: map[domain.ID]*commentState{}, posts: map[domain.ID]*postState{},
		users: map[domain.ID]*userState{}, tickets: map[domain.ID]*ticketState{},
		counts: map[domain.ID]*countsState{}, markers: map[domain.ID]map[domain.ID]*domain.ThreadRead{},
		days:  map[ledgerDay]*domain.Figures{},
		marks: map[domain.ID]int64{}, trimmed: map[domain.ID]bool{}, spaces: map[string]*totals{}}
}

func (c *change) reset() {
	clear(c.comments)
	clear(c.posts)
	clear(c.users)
	c.mutes = nil
	c.bookmarks = nil
	c.authorLinks = nil
	c.changedLinks = nil
	clear(c.sanctions)
	c.links = nil
	c.merges = mergeChanges{}
	clear(c.tickets)
	clear(c.counts)
	clear(c.markers)
	c.likes.reset()
	clear(c.days)
	clear(c.spaces)
	clear(c.marks)
	clear(c.trimmed)
	clear(c.follows)
	if len(c.p.threads) > frontierPosts {
		clear(c.p.threads)
	}
	c.totals, c.shows, c.docs, c.moves = c.p.totals, false, c.docs[:0], c.moves[:0]
}

// Apply applies a batch of events of one source, in order, and moves its cursor to to, all or nothing. Events up
// to the cursor are skipped. If the cursor is not from (the zero Cursor for a source never seen), nothing changes
// and ErrCursor is wrapped.
func (p *Projection) Apply(s Source, from Cursor, events []domain.Event, to Cursor) error {
	p.write.Lock()
	defer p.write.Unlock()
	if err := p.alive(); err != nil {
		return err
	}
	if have, _ := p.Cursor(s); have != from {
		return fmt.Errorf("%w: %s/%d is at %v, expected %v", ErrCursor, s.Service, s.Shard, have, from)
	}
	if to.Seq < from.Seq || (to.Epoch != from.Epoch && from.Seq != 0) {
		return fmt.Errorf("%w: %s/%d cannot advance from %v to %v", ErrCursor, s.Service, s.Shard, from, to)
	}

	c := p.change
	c.reset()
	for i := range events {
		ev := &events[i]
		if ev.Seq <= from.Seq {
			continue
		}
		if ev.Seq > to.Seq {
			return fmt.Errorf("%w: event %d is past %v", ErrCursor, ev.Seq, to)
		}
		if err := c.event(ev); err != nil {
			return fmt.Errorf("query: %s/%d event %d (%v): %w", s.Service, s.Shard, ev.Seq, ev.Type, err)
		}
	}

	err := c.commit(func(b *pebble.Batch) error { return setCursor(b, s, to) }, func() { p.moved(s, to) })
	if err == nil && p.hub.recording() {
		p.hub.publish(s, to, c)
	}
	return err
}

// Load takes a part of a consistent view of a producer's state, as events that carry whole items. Items that are not
// later than what is known change nothing. The cursor stays: Loaded moves it.
func (p *Projection) Load(s Source, events []domain.Event) error {
	p.write.Lock()
	defer p.write.Unlock()
	if err := p.alive(); err != nil {
		return err
	}
	c := p.change
	c.reset()
	for i := range events {
		if err := c.event(&events[i]); err != nil {
			return fmt.Errorf("query: loading %s/%d (%v): %w", s.Service, s.Shard, events[i].Type, err)
		}
	}
	return c.commit(nil, nil)
}

// Loaded ends a bootstrap: what was loaded is the source's state at the cursor to.
func (p *Projection) Loaded(s Source, to Cursor) error {
	p.write.Lock()
	defer p.write.Unlock()
	if err := p.alive(); err != nil {
		return err
	}
	p.change.reset()
	err := p.change.commit(func(b *pebble.Batch) error { return setCursor(b, s, to) }, func() { p.moved(s, to) })
	if err == nil {
		p.hub.restart(p)
	}
	return err
}

// moved publishes a committed cursor. held: write, mu
func (p *Projection) moved(s Source, to Cursor) {
	f := p.feedOf(s)
	f.cursor = to
	f.known = true
	f.wake()
}

var errData = errors.New("unknown event data format")

// event merges one event.
func (c *change) event(ev *domain.Event) error {
	switch d := ev.Data.(type) {
	case *domain.CommentCreated:
		return c.putComment(&d.Comment)
	case *domain.CommentModerated:
		return c.moderateComment(d)
	case *domain.CommentEdited:
		return c.putComment(&d.Comment)
	case *domain.CommentDeleted:
		return c.putComment(&d.Comment)
	case *domain.LikeChanged:
		return c.putLike(d)
	case *domain.LikesReset:
		return c.resetLikes(d)
	case *domain.ThreadChanged:
		return c.putThreadState(d)
	case *domain.PostCreated:
		return c.putPost(&d.Post)
	case *domain.PostModerated:
		return c.moderatePost(d)
	case *domain.PostEdited:
		return c.putPost(&d.Post)
	case *domain.PostDeleted:
		return c.putPost(&d.Post)
	case *domain.PageLinked:
		return c.putPageLink(d)
	case *domain.ThreadMerged:
		return c.putMerge(d)
	case *domain.UserSignedUp:
		return c.putUser(&d.User)
	case *domain.SanctionChanged:
		return c.putSanction(&d.Sanction)
	case *domain.AuthorLinksChanged:
		return c.putAuthorLinks(&d.Links)
	case *domain.MutesChanged:
		c.mutes = append(c.mutes, d)
		return nil
	case *domain.BookmarksChanged:
		c.bookmarks = append(c.bookmarks, d)
		return nil
	case *domain.UserChanged:
		return c.putUser(&d.User)
	case *domain.FollowsChanged:
		return c.putFollows(d)
	case *domain.TicketOpened:
		return c.putTicket(&d.Ticket)
	case *domain.TicketChanged:
		return c.putTicket(&d.Ticket)
	case *domain.TicketDecided:
		return c.putTicket(&d.Ticket)
	case *domain.AuditRecorded, *domain.ItemMoved, *domain.ThreadMoved, *domain.LegalNoticeDecided:
		return nil
	case *domain.ThreadRead:
		return c.putReadMarker(d)
	case *domain.NoticesRead:
		return c.putMark(d)
	}

	switch ev.Type {
	case domain.EvSessionEnded, domain.EvModerated, domain.EvWithdrawn, domain.EvPostDecided,
		domain.EvPluginUploaded, domain.EvRuleSetChanged, domain.EvRaidChanged, domain.EvErasureBarrier:
		return nil // not ours
	}
	return errData
}
