package query

import (
	"context"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// recentItems is the number of items that an author's history shows in full.
const recentItems = 10

func appendOwnKey(b []byte, author domain.ID, item domain.ItemKind, at place) []byte {
	b = append(append(b, kindOwn), author[:]...)
	return at.append(append(b, byte(item)))
}

func appendStoppedKey(b []byte, author domain.ID, item domain.ItemKind, s domain.Status, at place) []byte {
	b = append(append(b, kindStopped), author[:]...)
	return at.append(append(b, byte(item), byte(s)))
}

// heldOrRejected reports whether the item is held or rejected. Such items have separate lists, because they are rare
// and are looked up by status.
func (s itemSummary) heldOrRejected() bool {
	return s.present && (s.status == domain.Rejected || s.status == domain.Held)
}

// An authorEntry describes an item for the update of its author's lists.
type authorEntry struct {
	author      domain.ID
	item        domain.ItemKind
	at          place
	post        []byte // the post's ID, if the item is a comment
	before, now itemSummary
}

// indexByAuthor updates an item's entries in its author's lists. Status changes do not rewrite the list of all items.
func (c *change) indexByAuthor(b *pebble.Batch, o authorEntry) error {
	if o.now.present != o.before.present {
		c.key = appendOwnKey(c.key[:0], o.author, o.item, o.at)
		if err := setOrDelete(b, c.key, o.post, o.now.present); err != nil {
			return err
		}
	}

	was := o.before.heldOrRejected()
	is := o.now.heldOrRejected()
	if was && (!is || o.now.status != o.before.status) {
		c.key = appendStoppedKey(c.key[:0], o.author, o.item, o.before.status, o.at)
		if err := b.Delete(c.key, nil); err != nil {
			return err
		}
	}
	if is && (!was || o.now.status != o.before.status) {
		c.key = appendStoppedKey(c.key[:0], o.author, o.item, o.now.status, o.at)
		return b.Set(c.key, o.post, nil)
	}
	return nil
}

func setOrDelete(b *pebble.Batch, key, value []byte, set bool) error {
	if set {
		return b.Set(key, value, nil)
	}
	return b.Delete(key, nil)
}

// listPost updates the lists and notifications of a post's author. A disowned post leaves those of its former author.
func (c *change) listPost(b *pebble.Batch, s *postState, now itemSummary) error {
	if err := listItemArrival(b, domain.KindPost, s.now.ID, &s.now.Content, s.before.heldOrRejected()); err != nil {
		return err
	}
	if !s.lostAuthor() {
		return c.listPostOf(b, s.now.Author.ID, s, s.before, now)
	}

	if err := c.listPostOf(b, s.authorBefore, s, s.before, itemSummary{}); err != nil {
		return err
	}
	return c.listPostOf(b, s.now.Author.ID, s, itemSummary{}, now)
}

func (c *change) listPostOf(b *pebble.Batch, author domain.ID, s *postState, before, now itemSummary) error {
	at := placeOf(s.now.CreatedAt, s.now.ID)
	if err := c.indexByAuthor(b, authorEntry{author, domain.KindPost, at, nil, before, now}); err != nil {
		return err
	}
	mention := note{class: classMention, subject: s.now.ID}
	if err := c.noticeMentions(b, mention, before, now, author); err != nil {
		return err
	}
	moved := note{user: author, class: classMove, subject: s.now.ID}
	if err := c.updateNotice(b, moved, s.moveBefore, moveNotice(s.now)); err != nil {
		return err
	}
	return c.noticeItem(b, note{author, classPost, s.now.ID, domain.ID{}}, before, now)
}

func (c *change) listComment(b *pebble.Batch, s *commentState, now itemSummary) error {
	m := &s.now
	entry := authorEntry{m.Author.ID, domain.KindComment, s.at, m.Post[:], s.before, now}
	if err := c.indexByAuthor(b, entry); err != nil {
		return err
	}
	if err := listItemArrival(b, domain.KindComment, m.ID, &m.Content, s.before.heldOrRejected()); err != nil {
		return err
	}
	if err := c.noticeItem(b, note{m.Author.ID, classComment, m.ID, m.Post}, s.before, now); err != nil {
		return err
	}

	mention := note{class: classMention, subject: m.ID, post: m.Post}
	if err := c.noticeMentions(b, mention, s.before, now, m.Author.ID, m.Answers); err != nil {
		return err
	}
	if m.Answers.IsZero() {
		return nil
	}
	return c.noticeReply(b, note{m.Answers, classReply, m.ID, m.Post}, s.at.ms, s.before, now)
}

// ownRange returns the key prefix of an author's items of one kind. For held and rejected items, it returns the prefix
// of their separate list. The caller has to filter by any other status.
func ownRange(author domain.ID, item domain.ItemKind, only domain.Status) []byte {
	if only == domain.Rejected || only == domain.Held {
		k := appendStoppedKey(nil, author, item, only, place{})
		return k[:len(k)-placeLen]
	}
	k := appendOwnKey(nil, author, item, place{})
	return k[:len(k)-placeLen]
}

// readID decodes the ID in a list entry's value. An empty value yields the zero ID.
func readID(v []byte) (id domain.ID) {
	copy(id[:], v)
	return id
}

// scanAuthorItems calls take for an author's items, newest first. It starts at the page's cursor and stops when take
// returns false.
func (p *Projection) scanAuthorItems(prefix []byte, list byte, pg domain.Page,
	take func(at place, post []byte) (bool, error)) error {
	before, ok, err := parseAfter(list, pg.After)
	if err != nil {
		return err
	}

	upper := prefixEnd(prefix)
	if ok {
		upper = before.append(slices.Clone(prefix))
	}
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: upper})
	if err != nil {
		return err
	}
	defer it.Close()

	for ok := it.Last(); ok; ok = it.Prev() {
		more, err := take(lastPlace(it.Key()), it.Value())
		if err != nil || !more {
			return err
		}
	}
	return it.Error()
}

// OwnPosts lists an author's posts, newest first.
func (p *Projection) OwnPosts(ctx context.Context, author domain.ID, only domain.Status,
	pg domain.Page) (domain.FeedPage, error) {
	pg.Author = author
	page, err := p.postsOf(domain.Viewer{ID: author}, pg, listPosts, only)
	return page, domain.Wrap("query.OwnPosts", err)
}

// postsOf lists the posts by pg.Author that the viewer can see, newest first.
func (p *Projection) postsOf(v domain.Viewer, pg domain.Page, list byte,
	only domain.Status) (domain.FeedPage, error) {
	page := domain.FeedPage{Posts: []domain.FeedPost{}}
	g := p.pager(pg)
	err := p.scanAuthorItems(ownRange(pg.Author, domain.KindPost, only), list, pg, func(at place, _ []byte) (bool, error) {
		post, ok, err := p.feedPost(v, at.id)
		if err != nil {
			return false, err
		}
		if ok && list == listFeed && post.Post.Space != pg.Space { // a feed and its cursors cover only one space
			return true, nil
		}
		if ok && list == listFeed && !v.Sees(pg.Author) {
			ok = !g.leaveOut(at, p.leavesOut(accessOf(v, pg), at.id))
		}
		taken, end := g.take(at, ok && (only == 0 || post.Post.Status == only))
		if taken {
			page.Posts = append(page.Posts, post)
		}
		return !end, nil
	})
	page.Next = g.next(list)
	return page, err
}

// OwnComments lists an author's comments, newest first.
func (p *Projection) OwnComments(ctx context.Context, author domain.ID, only domain.Status,
	pg domain.Page) (domain.CommentPage, error) {
	page := domain.CommentPage{Comments: []domain.Comment{}}
	g := p.pager(pg)
	err := p.scanAuthorItems(ownRange(author, domain.KindComment, only), listReplies, pg,
		func(at place, post []byte) (bool, error) {
			m, ok, err := p.commentAt(readID(post), at)
			if err != nil {
				return false, err
			}
			taken, end := g.take(at, ok && !m.Deleted && (only == 0 || m.Status == only))
			if taken {
				err = p.presentComment(&m)
				page.Comments = append(page.Comments, m)
				return true, err
			}
			return !end, nil
		})
	page.Next = g.next(listReplies)
	return page, domain.Wrap("query.OwnComments", err)
}

// comment reads a comment by ID, even if its creation time differs from the time in the ID.
func (p *Projection) comment(post, id domain.ID) (domain.Comment, bool, error) {
	if id.Timeless() { // an imported comment, which is almost never stored under its ID's time
		m, ok, err := p.datedComment(post, id)
		if ok || err != nil {
			return m, ok, err
		}
	}

	m, ok, err := p.commentAt(post, placeOf(id.Time(), id))
	if ok || err != nil || id.Timeless() {
		return m, ok, err
	}
	return p.datedComment(post, id)
}

// datedComment reads a comment whose creation time differs from the time in its ID.
func (p *Projection) datedComment(post, id domain.ID) (domain.Comment, bool, error) {
	v, ok, err := p.get(idKey(kindDated, id))
	if err != nil || !ok || len(v) != 8 {
		return domain.Comment{}, false, err
	}
	return p.commentAt(post, place{readMS(v), id})
}

// AuthorItems counts an author's newest items by status, and returns the most recent few in full.
func (p *Projection) AuthorItems(ctx context.Context, author domain.ID) (domain.AuthorItems, error) {
	return p.AuthorItemsIn(ctx, "", author)
}

// AuthorItemsIn is like AuthorItems, but includes only those of the author's newest items that are in the space. An
// empty space means all spaces.
func (p *Projection) AuthorItemsIn(_ context.Context, space string,
	author domain.ID) (domain.AuthorItems, error) {
	const op = "query.AuthorItems"
	a := domain.AuthorItems{Posts: map[string]int{}, Comments: map[string]int{}}
	var recent []recentItem
	for _, kind := range []domain.ItemKind{domain.KindPost, domain.KindComment} {
		n := 0
		shown := 0
		prefix := ownRange(author, kind, 0)
		err := p.scanAuthorItems(prefix, listPosts, domain.Page{}, func(at place, post []byte) (bool, error) {
			if n == domain.MaxHistory {
				a.More = true
				return false, nil
			}
			hit, status, err := p.ownItem(author, at, post)
			if err != nil || status == 0 {
				return err == nil, err
			}
			n++
			if space != "" && hit.Space() != space {
				return true, nil
			}
			shown++
			if shown <= recentItems {
				recent = append(recent, recentItem{at, hit})
			}
			counts := a.Posts
			if kind == domain.KindComment {
				counts = a.Comments
			}
			counts[status.String()]++
			return true, nil
		})
		if err != nil {
			return a, domain.Wrap(op, err)
		}
	}

	slices.SortFunc(recent, func(x, y recentItem) int { return y.at.compare(x.at) })
	for _, r := range recent[:min(len(recent), recentItems)] {
		a.Recent = append(a.Recent, r.hit)
	}
	return a, nil
}

type recentItem struct {
	at  place
	hit domain.SearchHit
}

// ownItem reads the item for an entry of an author's list. The status is 0 if the item is deleted or missing.
func (p *Projection) ownItem(author domain.ID, at place, post []byte) (domain.SearchHit,
	domain.Status, error) {
	if len(post) == 0 {
		f, ok, err := p.feedPost(domain.Viewer{ID: author}, at.id)
		if err != nil || !ok {
			return domain.SearchHit{}, 0, err
		}
		return domain.SearchHit{Post: &f.Post}, f.Post.Status, nil
	}

	m, ok, err := p.commentAt(readID(post), at)
	if err != nil {
		return domain.SearchHit{}, 0, fmt.Errorf("comment %v: %w", at.id, err)
	}
	if !ok || m.Deleted {
		return domain.SearchHit{}, 0, nil
	}
	return domain.SearchHit{Comment: &m}, m.Status, p.presentComment(&m)
}
