package query

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/internal/outsider"
)

// A followed thread has one notification, about its newest comment that is news to the user. These are computed when
// they are read, so publishing a comment costs the same however many followers its thread has.
const (
	maxThreadNotices = 100 // the most recently active threads
	maxThreadScan    = 20  // comments looked at in each
)

// noticeRef is a notification whose subject has not been loaded.
type noticeRef struct {
	at    place
	class byte
	post  domain.ID
	read  bool // the user has read the subject in its thread
}

// inbox reads one user's notifications.
type inbox struct {
	p       *Projection
	user    domain.ID
	read    int64 // the read marker, in ms
	mutes   domain.Mutes
	canRead func(space string) bool
	bans    []*domain.Sanction // that removed or restored content; set by refs
	heldIn  []string           // see [domain.WithReviewedSpaces]
	reader  domain.SpaceReader // nil if nothing is left out
}

func (p *Projection) inbox(user domain.ID, canRead func(space string) bool) (in inbox, err error) {
	in = inbox{p: p, user: user, canRead: canRead}
	if in.read, err = p.mark(user); err == nil {
		in.mutes, err = p.mutes(user)
	}
	return in, err
}

func anySpace(string) bool { return true }

// Notices lists a user's notifications since the given time, newest first.
func (p *Projection) Notices(ctx context.Context, user domain.ID, since time.Time,
	pg domain.Page) (domain.NoticePage, error) {
	return p.ReadableNotices(ctx, user, since, pg, anySpace)
}

// ReadableNotices implements domain.QueryService.
func (p *Projection) ReadableNotices(ctx context.Context, user domain.ID, since time.Time, pg domain.Page,
	canRead func(space string) bool) (domain.NoticePage, error) {
	in, err := p.inbox(user, canRead)
	if err != nil {
		return domain.NoticePage{}, domain.Wrap("query.Notices", err)
	}
	in.heldIn = domain.ReviewedSpaces(ctx)
	in.reader = domain.SpaceReaderOf(ctx)
	page, err := in.page(since.UnixMilli(), pg)
	return page, domain.Wrap("query.Notices", err)
}

func (in *inbox) page(since int64, pg domain.Page) (domain.NoticePage, error) {
	page := domain.NoticePage{Notices: []domain.Notice{}}
	before, continued, err := parseAfter(listNotices, pg.After)
	if err != nil {
		return page, err
	}

	refs, err := in.refs(since)
	if err != nil {
		return page, err
	}

	g := in.p.pager(pg)
	full := false
	for _, ref := range refs {
		unread := ref.at.ms > in.read && !ref.read
		wanted := !full && (!continued || before.newer(ref.at))
		if !unread && !wanted {
			continue
		}
		notice, seen, err := in.resolve(ref)
		if err != nil {
			return page, err
		}
		if seen && unread {
			page.Unread++
		}
		if wanted {
			if wanted, full = g.take(ref.at, seen); wanted {
				notice.Read = !unread
				page.Notices = append(page.Notices, notice)
			}
		}
	}

	page.Next = g.next(listNotices)
	return page, nil
}

// Unread counts a user's unread notifications since a time. Every page calls it, so it loads only the unread
// notifications that may turn out to be hidden.
func (p *Projection) Unread(_ context.Context, user domain.ID, since time.Time) (n int, err error) {
	const op = "query.Unread"
	in, err := p.inbox(user, anySpace)
	if err != nil {
		return 0, domain.Wrap(op, err)
	}

	refs, err := in.refs(max(in.read+1, since.UnixMilli()))
	for _, ref := range refs {
		if ref.read {
			continue
		}
		seen := true
		reviewed := ref.at.ms != ref.at.id.Time().UnixMilli()
		if ref.class == classMention || ref.class == classThread || ref.class == classSpace || ref.class == classMerge ||
			ref.class == classLike || (ref.class == classReply && (reviewed || len(in.mutes) > 0)) ||
			(ref.ownItem() && len(in.bans) > 0) {
			if _, seen, err = in.resolve(ref); err != nil {
				break
			}
		}
		if seen {
			n++
		}
	}
	return n, domain.Wrap(op, err)
}

// refs lists the newest notifications since a time in ms, newest first.
func (in *inbox) refs(since int64) ([]noticeRef, error) {
	follows, err := in.p.follows(in.user)
	if err != nil {
		return nil, err
	}

	refs, err := in.threadRefs(follows, since)
	if err == nil {
		refs, err = in.appendSpaceRefs(refs, follows, since)
	}
	if err != nil {
		return nil, err
	}

	prefix := idKey(kindNotice, in.user)
	it, err := in.p.db.NewIter(&pebble.IterOptions{
		LowerBound: appendNoticeKey(nil, in.user, place{ms: since}),
		UpperBound: prefixEnd(prefix),
	})
	if err != nil {
		return nil, err
	}
	defer it.Close()

	for n, ok := 0, it.Last(); ok && n < domain.MaxNotices; n, ok = n+1, it.Prev() {
		v := it.Value()
		if len(v) != 17 {
			return nil, errFormat
		}
		refs = append(refs, noticeRef{at: lastPlace(it.Key()), class: v[0], post: domain.ID(v[1:])})
	}

	slices.SortFunc(refs, func(a, b noticeRef) int { return b.at.compare(a.at) })
	refs = refs[:min(len(refs), domain.MaxNotices)]
	if err := it.Error(); err != nil {
		return refs, err
	}
	if err := in.loadBans(refs); err != nil {
		return refs, err
	}
	return refs, in.applyReadMarkers(refs)
}

// applyReadMarkers sets read on the notifications about posts and comments that the user has read in their thread.
func (in *inbox) applyReadMarkers(refs []noticeRef) error {
	if len(refs) == 0 || refs[0].at.ms <= in.read {
		return nil
	}

	u, err := in.p.newUnreadCounter(in.user)
	if err != nil {
		return err
	}

	markers := map[domain.ID]marker{} // by post
	for i, ref := range refs {
		switch ref.class {
		case classReply, classMention, classThread, classSpace:
			post := cmp.Or(ref.post, ref.at.id)
			m, known := markers[post]
			if !known {
				m = u.marker(post)
				markers[post] = m
			}
			refs[i].read = ref.at.ms <= u.all || (m.stored && m.covers(ref.at))
		}
	}
	return u.close()
}

func (in *inbox) threadRefs(follows []place, since int64) (refs []noticeRef, err error) {
	type activeThread struct {
		root         domain.ID
		from, latest int64
	}
	var active []activeThread
	visited := make(map[domain.ID]bool, len(follows))
	for _, f := range follows { // oldest first, so the first follow of a merged thread counts
		t := in.p.ThreadOf(f.id)
		if visited[t.Root] {
			continue
		}
		visited[t.Root] = true
		n, err := in.p.countsOfAll(t.Posts())
		if err != nil {
			return nil, err
		}
		if from := max(since, f.ms); n.visible > 0 && n.answered >= from {
			active = append(active, activeThread{t.Root, from, n.answered})
		}
	}

	slices.SortStableFunc(active, func(a, b activeThread) int { return cmp.Compare(b.latest, a.latest) })
	for _, t := range active[:min(len(active), maxThreadNotices)] {
		if refs, err = in.appendComments(refs, classThread, t.root, t.from); err != nil {
			return nil, err
		}
	}
	return refs, nil
}

// appendComments adds a thread's comments since a time that the user neither wrote, nor muted, nor was notified of in
// another way. For classThread it adds only the newest.
func (in *inbox) appendComments(refs []noticeRef, class byte, root domain.ID, since int64) ([]noticeRef, error) {
	published, err := in.p.threadList(kindAnswered, root, domain.NewestFirst, nil)
	defer published.close()
	if err != nil {
		return nil, err
	}

	scanned := 0
	for key := range published.all {
		ref := noticeRef{at: lastPlace(key), class: class, post: postOfKey(key)}
		scanned++
		if scanned > maxThreadScan || ref.at.ms < since {
			break
		}
		m, exists, err := in.p.comment(ref.post, ref.at.id)
		if err != nil {
			return nil, err
		}
		if !exists || m.Answers == in.user || !in.isNews(m.ID, m.Author.ID, &m.Content) {
			continue
		}
		if class == classThread {
			return append(refs, ref), nil
		}
		if !ref.at.id.Timeless() { // imported
			refs = append(refs, ref)
		}
	}
	return refs, published.err()
}

// isNews reports whether content is by another user who is not muted, does not mention the user, and was not
// approved by the user.
func (in *inbox) isNews(item, author domain.ID, c *domain.Content) bool {
	return author != in.user && !in.mutes.Has(author) && summarizeItem(c).mentioned(in.user) == 0 &&
		!in.approvedByUser(item, author, c)
}

// resolve loads the subject of a notification; ok is false if there is nothing to show to the user.
func (in *inbox) resolve(ref noticeRef) (n domain.Notice, ok bool, err error) {
	switch ref.class {
	case classPost, classComment:
		if n, err = in.own(ref); in.followsFromBan(&n) {
			n.Kind = 0
		}
		in.restrict(&n)
	case classMove:
		if n, err = in.own(ref); n.Post != nil {
			n.Kind = domain.NoticeMoved
		}
		in.restrict(&n)
	case classReply:
		n, err = in.published(ref, domain.NoticeReply)
	case classMention:
		n, err = in.published(ref, domain.NoticeMention)
	case classThread:
		n, err = in.published(ref, domain.NoticeThread)
	case classSpace:
		n, err = in.published(ref, domain.NoticeSpace)
	case classLike:
		n, err = in.liked(ref)
	case classMessage:
		n, err = in.messaged(ref)
	case classMerge:
		n, err = in.merged(ref)
	case className, classBio, classPicture:
		n, err = in.profileRemoval(profileParts[ref.class])
	case classPromotion:
		var u domain.User
		_, err = in.p.read(idKey(kindUser, in.user), &u)
		n = domain.Notice{Kind: domain.NoticePromoted, User: in.user, Space: u.Promotion.Space}
	case classSanction:
		if n.Sanction, err = in.p.sanction(ref.at.id); n.Sanction != nil {
			n.Kind = domain.NoticeSanction
		}
	case classReview:
		n.Ticket = new(domain.Ticket)
		if ok, err = in.p.read(idKey(kindTicket, ref.at.id), n.Ticket); ok && n.Ticket.State == domain.TicketOpen {
			n.Kind = domain.NoticeReview
		}
	case classTicket:
		n.Ticket = new(domain.Ticket)
		if ok, err = in.p.read(idKey(kindTicket, ref.at.id), n.Ticket); ok {
			n.Kind, _ = n.Ticket.Notice()
		}
	default:
		err = errFormat
	}

	n.At = time.UnixMilli(ref.at.ms).UTC()
	return n, n.Kind != 0, err
}

// restrict reduces the user's own post or comment to what they may know of it, if they cannot read its space.
func (in *inbox) restrict(n *domain.Notice) {
	switch {
	case n.Post != nil && !in.canRead(n.Post.Space):
		*n.Post = outsider.Post(*n.Post)
	case n.Comment != nil && !in.canRead(n.Comment.Space):
		*n.Comment = outsider.Comment(*n.Comment)
	}
}

// own loads the user's own post or comment, with the outcome of its moderation.
func (in *inbox) own(ref noticeRef) (n domain.Notice, err error) {
	if ref.class != classComment {
		have, err := in.p.post(ref.at.id)
		if err != nil || have == nil {
			return n, err
		}
		n.Post = new(*have)
		n.Kind = have.Outcome()
		return n, in.p.presentPost(n.Post)
	}
	m, ok, err := in.p.comment(ref.post, ref.at.id)
	if err != nil || !ok {
		return n, err
	}
	n.Comment = &m
	n.Kind = m.Outcome()
	return n, in.p.presentComment(&m)
}

// merged loads the user's own topic, while it is merged into a thread that they can read.
func (in *inbox) merged(ref noticeRef) (n domain.Notice, err error) {
	own, found, err := in.p.feedPost(domain.Viewer{ID: in.user}, ref.at.id)
	if err != nil || !found || own.Post.Disowned() || own.MergedInto.IsZero() || !in.canRead(own.Post.Space) {
		return n, err
	}
	root, found, err := in.p.feedPost(domain.Viewer{}, own.MergedInto)
	if found {
		n = domain.Notice{Kind: domain.NoticeMerged, Post: &own.Post, Title: root.Post.Title}
	}
	return n, err
}

// published loads another user's post or comment as the public sees it.
func (in *inbox) published(ref noticeRef, kind domain.NoticeKind) (n domain.Notice, err error) {
	stored, err := in.p.post(cmp.Or(in.p.MergedInto(ref.post), ref.at.id))
	if err != nil {
		return n, err
	}

	var post domain.Post
	var visible bool
	if stored != nil {
		post, visible = stored.Public()
	}
	author := &post.Author
	content := &post.Content
	if ref.post.IsZero() {
		n.Post = &post
		visible = visible && !post.Disowned() // it is no news, and its likes are nobody's
	} else {
		m, exists, err := in.p.comment(ref.post, ref.at.id)
		if err != nil || !exists || !m.Visible() {
			return n, err
		}
		m, _ = m.Public()
		n.Comment = &m
		n.Title = post.Title
		author = &m.Author
		content = &m.Content
	}
	if in.approvedByUser(ref.at.id, author.ID, content) {
		return domain.Notice{}, nil
	}
	// The recipient of a reply already takes part in the thread, which may be their own unpublished post.
	if (!visible && kind != domain.NoticeReply) || in.mutes.Has(author.ID) || !in.canRead(content.Space) {
		return n, nil
	}

	n.Kind = kind
	if n.Comment != nil {
		return n, in.p.presentComment(n.Comment)
	}
	return n, in.p.presentPost(n.Post)
}
