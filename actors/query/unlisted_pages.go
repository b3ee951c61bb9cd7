package query

import "ticketing/domain"

// leavesOut reports whether a post stands for a page that a viewer's lists must not include. root is the root of a
// thread.
func (p *Projection) leavesOut(in domain.SpaceAccess, root domain.ID) bool {
	return !in.ListsPages() && p.IsPage(root, in.Pages.Purpose())
}

// pagesOnly caches the result of [Projection.HasOnlyPages] until a post of the space changes.
type pagesOnly struct {
	postChanges uint64
	listing     domain.PageListing
	only        bool
}

// HasOnlyPages implements domain.ForumQuery. It spares each list of a large blog a scan of its pages.
func (p *Projection) HasOnlyPages(in domain.SpaceAccess) bool {
	if in.ListsPages() {
		return false
	}

	p.mu.RLock()
	t := p.topics[in.Slug]
	check := pagesOnly{listing: in.Pages}
	if t != nil {
		check.postChanges = t.postChanges
	}
	p.mu.RUnlock()
	if t == nil {
		return false
	}
	if known := t.pagesOnly.Load(); known != nil && known.postChanges == check.postChanges && known.listing == in.Pages {
		return known.only
	}

	err := p.eachPost(in.Slug, &p.window, nil, func(e *feedEntry) bool {
		check.only = p.leavesOut(in, e.at.id)
		return check.only
	})
	if err != nil { // the list itself reports the error
		return false
	}
	t.pagesOnly.Store(new(check))
	return check.only
}

// leaveOut notes the place of an item if it is part of an unlisted page, and returns unlisted.
func (g *pager) leaveOut(at place, unlisted bool) bool {
	if unlisted {
		g.unlisted = at
	}
	return unlisted
}

// concealedBytes is how much of a page's ID a cursor omits.
const concealedBytes = 6

// concealing returns the place for the cursor of a list that is newest first. Anyone can decode a cursor, and a page's
// ID is enough to read its comments. If the list ends at an unlisted item, the result therefore has only the start of
// its ID, which still sorts between the item and the next one.
func (p place) concealing(unlisted place) place {
	if p == unlisted {
		clear(p.id[len(p.id)-concealedBytes:])
	}
	return p
}
