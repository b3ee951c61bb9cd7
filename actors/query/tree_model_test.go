package query

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
)

var cy = domain.Author{ID: domain.NewID(4, began, 5), Name: "Cy"}

// threadModel is a naive model of one thread. It also produces the thread's events.
type threadModel struct {
	rng      *rand.Rand
	now      time.Time
	comments []*domain.Comment
	events   []domain.EventData // not applied yet
}

// newThreadModel publishes Ann's post in p, and makes p use the model's clock.
func newThreadModel(t testing.TB, p *Projection, seed uint64) *threadModel {
	m := &threadModel{rng: rand.New(rand.NewPCG(seed, 45)), now: began}
	p.limits.now = func() time.Time { return m.now }
	push(t, p, fromPosts, &domain.PostCreated{Post: thePost("title", content(1, 1, domain.Approved, 1))})
	return m
}

func (m *threadModel) apply(t testing.TB, p *Projection) {
	t.Helper()
	push(t, p, fromComments, m.events...)
	m.events = nil
}

// add writes a comment one second after the previous change. A nil parent means the top level.
func (m *threadModel) add(parent *domain.Comment, by domain.Author, status domain.Status) *domain.Comment {
	m.now = m.now.Add(time.Second)
	return m.addAt(m.now, parent, by, status)
}

func (m *threadModel) addAt(at time.Time, parent *domain.Comment, by domain.Author,
	status domain.Status) *domain.Comment {
	c := &domain.Comment{ID: domain.NewID(postID.Slot(), at, m.rng.Uint64()), Post: postID, Author: by,
		Text: "a comment of ordinary length", Content: domain.Content{Rev: 1, Moved: 1, Status: status, CreatedAt: at}}
	if parent != nil {
		c.Parent = parent.ID
	}
	if c.ReviewedAt = c.Reviewed(status, at); status == domain.Approved {
		c.ShownRev = 1
	}
	m.comments, m.events = append(m.comments, c), append(m.events, &domain.CommentCreated{Comment: *c})
	return c
}

func (m *threadModel) decide(c *domain.Comment, status domain.Status) {
	m.now = m.now.Add(time.Second)
	c.Status, c.ReviewedAt, c.Moved = status, c.Reviewed(status, m.now), c.Moved+1
	if status == domain.Approved {
		c.Publish()
	} else if c.ShownRev != 0 {
		c.ShownRev, c.Removed = 0, true
	}
	m.events = append(m.events, &domain.CommentModerated{ID: c.ID, Post: postID, Author: c.Author.ID, Rev: 1,
		Moved: c.Moved, Status: status, ReviewedAt: c.ReviewedAt})
}

func (m *threadModel) like(c *domain.Comment, likes uint32) {
	m.events = append(m.events, &domain.LikeChanged{Like: domain.Like{Post: postID, Item: c.ID, User: ann.ID},
		Liked: likes > c.Likes, Likes: likes})
	c.Likes = likes
}

// step makes a random change. Replies prefer the first and the latest comment, which makes wide and deep branches.
func (m *threadModel) step() {
	statuses := []domain.Status{domain.Approved, domain.Approved, domain.Approved, domain.Pending, domain.Held,
		domain.Rejected}
	status, by := statuses[m.rng.IntN(len(statuses))], []domain.Author{ann, bob, cy}[m.rng.IntN(3)]
	if len(m.comments) == 0 {
		m.add(nil, by, status)
	}
	other := m.comments[m.rng.IntN(len(m.comments))]
	switch n := m.rng.IntN(100); {
	case n < 10:
		m.add(nil, by, status)
	case n < 28:
		m.add(m.comments[0], by, status)
	case n < 60:
		m.add(m.comments[len(m.comments)-1], by, status)
	case n < 65: // an import, which may be older than its parent
		m.addAt(m.now.Add(-time.Duration(m.rng.IntN(100))*time.Second), other, by, status)
	case other.Deleted:
	case n < 67 && other.Parent.IsZero() && other != m.comments[0]: // a later import supplies the parent
		other.Parent, other.Moved = m.comments[0].ID, other.Moved+1
		m.events = append(m.events, &domain.CommentEdited{Comment: *other})
	case n < 80 && status != domain.Pending:
		m.decide(other, status)
	case n < 94:
		m.like(other, uint32(m.rng.IntN(4)))
	default:
		other.Deleted, other.ShownRev, other.Moved = true, 0, other.Moved+1
		m.events = append(m.events, &domain.CommentDeleted{Comment: *other})
	}
}

// modelRow is what a fully expanded tree says about a comment.
type modelRow struct {
	id, parent  domain.ID
	placeholder bool
	replies     int
}

func seesComment(v domain.Viewer, c *domain.Comment) bool {
	return c.Visible() || !c.Deleted && v.Sees(c.Author.ID)
}

func (m *threadModel) sorted(order domain.CommentOrder, keep func(*domain.Comment) bool) []*domain.Comment {
	list := slices.DeleteFunc(slices.Clone(m.comments), func(c *domain.Comment) bool { return !keep(c) })
	slices.SortFunc(list, func(a, b *domain.Comment) int {
		return placeOf(a.CreatedAt, a.ID).compare(placeOf(b.CreatedAt, b.ID))
	})
	likes := func(c *domain.Comment) uint32 { public, _ := c.Public(); return public.Likes }
	switch order {
	case domain.NewestFirst:
		slices.Reverse(list)
	case domain.TopFirst:
		slices.SortStableFunc(list, func(a, b *domain.Comment) int { return cmp.Compare(likes(b), likes(a)) })
	}
	return list
}

// tree returns all rows below a parent, and how many of them are comments.
func (m *threadModel) tree(v domain.Viewer, parent domain.ID, order domain.CommentOrder) (rows []modelRow, seen int) {
	for _, c := range m.sorted(order, func(c *domain.Comment) bool { return c.Parent == parent }) {
		below, replies := m.tree(v, c.ID, domain.OldestFirst)
		if seesComment(v, c) {
			seen++
		} else if replies == 0 {
			continue
		}
		rows = append(append(rows, modelRow{c.ID, parent, !seesComment(v, c), replies}), below...)
		seen += replies
	}
	return rows, seen
}
