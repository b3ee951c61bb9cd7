package query

import (
	"container/heap"
	"context"
	"errors"
	"slices"

	"ticketing/domain"
)

// participantScan is how many of a thread's latest comments are searched for participants.
const participantScan = 32

// Topics implements domain.ForumQuery.
func (p *Projection) Topics(_ context.Context, s domain.Scope, pg domain.Page) (domain.TopicPage, error) {
	list := p.listTopics
	if pg.Unread && pg.Active && pg.Tag == "" {
		list = p.listUnreadTopics
	}
	page, err := list(s, pg)
	return page, domain.Wrap("query.Topics", err)
}

func (p *Projection) listTopics(s domain.Scope, pg domain.Page) (domain.TopicPage, error) {
	found, err := p.findTopics(s, pg)
	if err != nil {
		return domain.TopicPage{}, err
	}
	topics, err := p.readTopics(s.Viewer, found.places, found.viewers)
	return domain.TopicPage{Topics: topics, Next: found.next}, err
}

// foundTopics is a page of a topic list before its posts are read.
type foundTopics struct {
	places  []place
	viewers map[domain.ID]domain.Viewer // see topicMerge
	next    string
}

func (p *Projection) findTopics(s domain.Scope, pg domain.Page) (page foundTopics, err error) {
	limit := p.pager(pg).limit
	m := topicMerge{
		p:       p,
		scope:   s,
		window:  &p.window,
		found:   newestPlaces{most: limit + 1},
		horizon: place{ms: never},
		viewers: map[domain.ID]domain.Viewer{},
		pinned:  map[domain.ID]bool{},
		tag:     pg.Tag,
	}
	if pg.Tag == "" {
		m.category = pg.Category
	}
	list := byte(listTopics)
	if pg.Active && pg.Tag == "" {
		list = listActiveTopics
		m.window = &p.active
	}
	if before, ok, err := parseAfter(list, pg.After); err != nil {
		return page, err
	} else if ok {
		m.before = &before
	}
	if err := m.run(); err != nil {
		return page, err
	}

	places := slices.DeleteFunc(m.found.places, m.horizon.newer)
	if len(places) > limit {
		places = places[:limit]
		page.next = formatAfter(list, places[limit-1])
	} else if m.horizon.ms != never {
		page.next = formatAfter(list, m.horizon.concealing(m.unlisted))
	}

	page.places = places
	page.viewers = m.viewers
	return page, nil
}

// A topicMerge finds the newest posts of many spaces. It visits the spaces in the order of their latest post or
// activity, and stops at the first that cannot reach the page. A first page therefore reads about as many spaces as it
// has posts, at most.
type topicMerge struct {
	p        *Projection
	scope    domain.Scope
	window   *window // selects the order
	before   *place  // the cursor
	tag      string  // selects the lists of a tag, which no pins lead
	category string  // selects the lists of a category of the default space

	found   newestPlaces
	viewers map[domain.ID]domain.Viewer // for each post found: who the viewer is in its space
	pinned  map[domain.ID]bool          // posts that lead the list, and are left out of its remainder
	// horizon is where the scan of a space gave up after too many hidden posts. The page must end there.
	horizon  place
	unlisted place // the horizon, if that is a page which the list leaves out
}

func (m *topicMerge) run() (err error) {
	spaces, pins := m.candidates()
	if m.category != "" {
		if pins, err = m.p.pinsInCategory(pins, m.category); err != nil {
			return err
		}
	}

	for _, pin := range pins {
		if m.pinned[pin.at.id] { // by another post of its thread
			continue
		}
		m.pinned[pin.at.id] = true
		if (m.before == nil || m.before.newer(pin.at)) && m.found.takes(pin.at) {
			m.add(pin.at, viewerIn(m.scope, pin.space))
		}
	}

	for heap.Init(&spaces); len(spaces) > 0 && m.mayReach(spaces[0].latest); heap.Pop(&spaces) {
		if err := m.scan(m.scope.Spaces[spaces[0].index]); err != nil {
			return err
		}
	}
	return nil
}

type visiblePin struct {
	at    place
	space domain.SpaceAccess
}

// candidates returns the spaces that have posts, and the pins that lead the list, latest first.
func (m *topicMerge) candidates() (spaces spaceHeap, pins []visiblePin) {
	spaces = make(spaceHeap, 0, len(m.scope.Spaces))
	m.p.mu.RLock()
	for i, space := range m.scope.Spaces {
		t := m.p.topics[space.Slug]
		if t == nil || (m.category != "" && space.Slug != domain.FirstSpace) {
			continue
		}
		latest := t.newest
		if m.window == &m.p.active {
			latest = t.active
		}
		spaces = append(spaces, spaceHead{latest, i})
		if m.tag != "" {
			continue
		}
		for _, pin := range t.pins {
			if thread := m.p.ThreadOf(pin.at.id); thread.Root != pin.at.id { // the pin holds for the whole thread
				pin.at.id = thread.Root
				pin.visible = !thread.Removed
			}
			if pin.visibleTo(viewerIn(m.scope, space)) {
				pins = append(pins, visiblePin{pin.at, space})
			}
		}
	}
	m.p.mu.RUnlock()

	pins = slices.DeleteFunc(pins, func(pin visiblePin) bool { return m.p.leavesOut(pin.space, pin.at.id) })
	slices.SortFunc(pins, func(a, b visiblePin) int { return b.at.compare(a.at) })
	if len(m.scope.Spaces) > 1 && m.category == "" {
		pins = pins[:min(len(pins), domain.MaxPinnedAcrossSpaces)]
	}
	return spaces, pins
}

func viewerIn(s domain.Scope, space domain.SpaceAccess) domain.Viewer {
	return domain.Viewer{ID: s.Viewer, Moderates: space.Moderates}
}

func (m *topicMerge) mayReach(ms int64) bool {
	return len(m.found.places) < m.found.most || ms >= m.found.places[m.found.most-1].ms
}

func (m *topicMerge) add(at place, v domain.Viewer) {
	m.found.add(at)
	m.viewers[at.id] = v
}

func (m *topicMerge) scan(space domain.SpaceAccess) error {
	if m.p.HasOnlyPages(space) {
		return nil
	}

	v := viewerIn(m.scope, space)
	skipped := 0
	visit := func(e *feedEntry) bool {
		switch {
		case !m.found.takes(e.at) || m.horizon.newer(e.at):
			return false
		case m.pinned[e.at.id]:
		case e.visibleTo(v) && !m.p.leavesOut(space, e.at.id):
			m.add(e.at, v)
		case skipped == m.p.limits.scan:
			m.horizon = e.at
			if m.p.leavesOut(space, e.at.id) {
				m.unlisted = e.at
			}
			return false
		default:
			skipped++
		}
		return true
	}
	if m.tag != "" {
		return m.p.eachStoredPost(taggedPrefix(m.tag, space.Slug), m.before, visit)
	}
	if m.category != "" {
		return m.p.eachStoredPost(categoryList(m.category, m.window.list), m.before, visit)
	}
	return m.p.eachPost(space.Slug, m.window, m.before, visit)
}

type spaceHead struct {
	latest int64
	index  int // in the scope
}

// spaceHeap is a max-heap. Pop returns nothing: the caller reads the top before.
type spaceHeap []spaceHead

func (h spaceHeap) Len() int           { return len(h) }
func (h spaceHeap) Less(i, j int) bool { return h[i].latest > h[j].latest }
func (h spaceHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *spaceHeap) Push(x any)        { *h = append(*h, x.(spaceHead)) }
func (h *spaceHeap) Pop() any          { *h = (*h)[:len(*h)-1]; return nil }

func (p *Projection) readTopics(user domain.ID, places []place,
	viewers map[domain.ID]domain.Viewer) (topics []domain.Topic, err error) {
	unread, err := p.newUnreadCounter(user)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, unread.close()) }()

	topics = make([]domain.Topic, 0, len(places))
	for _, at := range places {
		post, ok, err := p.feedPost(viewers[at.id], at.id)
		if err != nil {
			return nil, err
		}
		if !ok || (post.Unlisted() && !viewers[at.id].Moderates) { // not ok: it was hidden just now
			continue
		}
		topic := domain.Topic{FeedPost: post, Unread: unread.stateOf(&post).UnreadState}
		if topic.Participants, err = p.participantsOf(&post); err != nil {
			return nil, err
		}
		topics = append(topics, topic)
	}
	return topics, nil
}

// recentAuthors caches the authors of a thread's latest published comments. A new comment invalidates it by changing
// the count, at no cost to the writer. When a comment is hidden, the writer replaces it with the zero value.
type recentAuthors struct {
	comments uint32
	authors  []domain.Author
}

func (p *Projection) participantsOf(post *domain.FeedPost) (participants []domain.Author, err error) {
	recent, _, since := p.participants.get(post.Post.ID)
	if recent.comments != post.Comments {
		recent = recentAuthors{comments: post.Comments}
		if recent.authors, err = p.readRecentAuthors(&post.Post); err != nil {
			return nil, err
		}
		p.participants.fill(post.Post.ID, recent, 1, since)
	}
	participants = slices.Concat([]domain.Author{post.Post.Author}, recent.authors)
	for i := 1; i < len(participants) && err == nil; i++ {
		err = p.byline(&participants[i], &domain.Content{Space: post.Post.Space})
	}
	return participants, err
}

func (p *Projection) readRecentAuthors(post *domain.Post) (authors []domain.Author, err error) {
	published, err := p.threadList(kindAnswered, post.ID, domain.NewestFirst, nil)
	defer published.close()
	if err != nil {
		return nil, err
	}

	scanned := 0
	for key, value := range published.all {
		scanned++
		if scanned > participantScan || len(authors) == domain.MaxParticipants-1 {
			break
		}
		author := domain.Author{ID: readID(value)}
		if author.ID.IsZero() || author.ID == post.Author.ID ||
			slices.ContainsFunc(authors, func(a domain.Author) bool { return a.ID == author.ID }) {
			continue
		}
		if err := p.nameFromComment(&author, postOfKey(key), lastPlace(key).id); err != nil {
			return nil, err
		}
		authors = append(authors, author)
	}
	return authors, published.err()
}

// nameFromComment sets an author's name. It reads their comment only if the read model has no account for them.
func (p *Projection) nameFromComment(a *domain.Author, post, comment domain.ID) error {
	if err := p.name(a); err != nil || a.Name != "" {
		return err
	}
	c, _, err := p.comment(post, comment)
	a.Name = c.Author.Name
	return err
}
