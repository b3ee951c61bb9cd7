package query

import (
	"context"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// maxHeldNotices is how many held posts and comments of one space have a notification. The queue lists them all.
const maxHeldNotices = 30

// appendSpaceRefs adds the posts and comments of followed spaces since a time in ms. Like the notifications about
// followed threads, they are computed when read. refs has those about threads, which are not repeated.
func (in *inbox) appendSpaceRefs(refs []noticeRef, follows []place, since int64) ([]noticeRef, error) {
	var found []noticeRef
	for _, f := range follows {
		if !(domain.Follow{Post: f.id}).OfSpace() {
			continue
		}
		slug, err := in.p.followedSlug(f.id)
		space := slug
		if isCategoryKey(slug) {
			space = domain.FirstSpace
		}
		if err == nil && in.canRead(space) {
			found, err = in.appendSpace(found, slug, in.accessTo(space), max(since, f.ms))
		}
		if err == nil && slices.Contains(in.heldIn, slug) {
			found, err = in.appendHeld(found, slug, max(since, f.ms))
		}
		if err != nil {
			return nil, err
		}
	}

	// An item can be in a followed thread, a followed category and the followed main forum at once.
	listed := make(map[domain.ID]bool, len(refs))
	for _, ref := range refs {
		listed[ref.at.id] = true
	}
	for _, ref := range found {
		if !listed[ref.at.id] {
			listed[ref.at.id] = true
			refs = append(refs, ref)
		}
	}
	return refs, nil
}

func (in *inbox) accessTo(space string) domain.SpaceAccess {
	if in.reader == nil {
		return domain.SpaceAccess{Slug: space, Pages: domain.PagesListed}
	}
	access, _ := in.reader(space)
	return access
}

// appendSpace adds the news in the most recently active threads of a space, or of a [domain.CategoryKey].
func (in *inbox) appendSpace(refs []noticeRef, slug string, access domain.SpaceAccess,
	since int64) ([]noticeRef, error) {
	it, err := in.p.db.NewIter(&pebble.IterOptions{
		LowerBound: keyInSpace(slug, postsKey(kindActive, place{ms: since})),
		UpperBound: prefixEnd(keyInSpace(slug, []byte{kindActive})),
	})
	if err != nil {
		return nil, err
	}
	defer it.Close()

	visited := map[domain.ID]bool{}
	for n, ok := 0, it.Last(); ok && n < maxThreadNotices; n, ok = n+1, it.Prev() {
		root := in.p.ThreadOf(lastPlace(it.Key()).id).Root
		if visited[root] {
			continue
		}
		visited[root] = true
		post, err := in.p.post(root)
		if err != nil {
			return nil, err
		}
		if post == nil || !post.Visible() || in.p.leavesOut(access, root) {
			continue
		}
		category, inCategory := domain.ParseCategoryKey(slug)
		if inCategory && post.Category != category { // the listed post was merged into a topic of another category
			continue
		}
		from := since
		if post.Relocated || inCategory { // content that appeared before a move is not new here
			from = max(since, post.Relocation.At.UnixMilli())
		}
		if at := placeOf(post.AppearedAt(), root); at.ms >= from && !root.Timeless() && !post.Embedded &&
			in.isNews(root, post.Author.ID, &post.Content) {
			refs = append(refs, noticeRef{at: at, class: classSpace})
		}
		if refs, err = in.appendComments(refs, classSpace, root, from); err != nil {
			return nil, err
		}
	}
	return refs, it.Error()
}

// appendHeld adds the newest open tickets for held content, except those for imports and the user's own content.
func (in *inbox) appendHeld(refs []noticeRef, slug string, since int64) ([]noticeRef, error) {
	page, err := in.p.Tickets(context.Background(),
		domain.TicketFilter{State: domain.TicketOpen, Kind: domain.TicketHeld, Spaces: []string{slug}},
		domain.Page{Limit: maxHeldNotices})
	for _, t := range page.Tickets {
		local := !t.Subject.Timeless() || t.Item.OfAccount()
		if at := placeOf(t.CreatedAt, t.ID); at.ms >= since && t.Author != in.user && local {
			refs = append(refs, noticeRef{at: at, class: classReview})
		}
	}
	return refs, err
}
