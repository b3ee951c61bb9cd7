package query

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// A searchPlan holds the index lookups for one search, and the criteria that each candidate is checked against.
type searchPlan struct {
	domain.SearchFilter
	query   *words.Query
	authors []domain.ID    // users whose names contain all words of the query
	lookups [][]words.Term // a candidate must have all terms of at least one list

	spaces map[string]domain.SpaceAccess
	weight int       // the cost of matching a text, relative to that of a short query
	depth  int       // the factor for the limits on the work of a page
	stopAt time.Time // when the page ends early; zero is never

	unlisted place // of the last candidate that was left out as part of a page
}

const (
	// searchBytes is the amount of text after which a page of a short query ends early, at depth 1.
	searchBytes = maxWindows * windowBytes
	// wordsPerWeight is the number of words in a query that add 1 to its weight.
	wordsPerWeight = 16
	// searchDepth lets a page check about 50,000 candidates. The index has neither positions nor categories, so a
	// phrase of common words or a filter can reject thousands of them for each match.
	searchDepth = 50
)

// Search searches published content, newest first.
func (p *Projection) Search(ctx context.Context, text string, pg domain.Page) (domain.SearchPage, error) {
	return p.Find(ctx, domain.Viewer{}, domain.SearchFilter{Text: text}, pg)
}

// Find implements domain.QueryService.
func (p *Projection) Find(ctx context.Context, v domain.Viewer, f domain.SearchFilter,
	pg domain.Page) (domain.SearchPage, error) {
	space := domain.SpaceAccess{Slug: f.Space, Moderates: v.Moderates, Pages: pg.Pages}
	return p.FindAcross(ctx, domain.Scope{Viewer: v.ID, Spaces: []domain.SpaceAccess{space}}, f, pg)
}

// FindAcross implements domain.ForumQuery.
func (p *Projection) FindAcross(ctx context.Context, s domain.Scope, f domain.SearchFilter,
	pg domain.Page) (domain.SearchPage, error) {
	page, err := p.find(ctx, s, f, pg)
	return page, domain.Wrap("query.Find", err)
}

func (p *Projection) find(ctx context.Context, s domain.Scope, f domain.SearchFilter,
	pg domain.Page) (domain.SearchPage, error) {
	page := domain.SearchPage{Hits: []domain.SearchHit{}}
	h, err := p.planSearch(s, f)
	if err != nil {
		return page, err
	}
	if deadline, ok := ctx.Deadline(); ok { // a page that ends early is better than a timeout
		h.stopAt = time.Now().Add(time.Until(deadline) / 2)
	}
	if f.Order != domain.SearchNewest && !h.query.Empty() {
		return p.findRanked(ctx, h, pg)
	}

	before, err := h.upperBound(pg)
	if err != nil {
		return page, err
	}

	g := p.pager(pg)
	g.scan *= h.depth
	budget := h.depth * searchBytes / h.weight
	// Batches grow, so that a small page does not repeat the index lookups for every few candidates that it skips.
	for batch := g.limit + 1 + g.limit/4; len(h.lookups) > 0; batch = min(4*batch, 2*windowDocs) {
		docs, all, err := p.candidates(h.lookups, before, batch)
		if err != nil {
			return page, err
		}
		for _, d := range docs {
			if d.at.ms < f.Since.UnixMilli() && !f.Since.IsZero() {
				return page, nil
			}
			if budget <= 0 {
				page.Next = formatAfter(listSearch, g.at.concealing(g.unlisted))
				return page, nil
			}

			hit, ok, err := p.hit(h, d)
			if err != nil {
				return page, err
			}
			if ok {
				budget -= textSize(hit)
				ok = h.matches(contentOf(hit))
			}
			g.leaveOut(d.at, d.at == h.unlisted)
			taken, end := g.take(d.at, ok)
			if end {
				page.Next = g.next(listSearch)
				return page, nil
			}
			if taken {
				page.Hits = append(page.Hits, hit)
			}
		}
		if all {
			break
		}
		if ctx.Err() != nil {
			return page, &domain.Error{Kind: domain.Unavailable, Err: ctx.Err()}
		}
		if h.isLate() {
			budget = 0
		}
		before = &docs[len(docs)-1].at
	}
	return page, nil
}

func (h *searchPlan) isLate() bool { return !h.stopAt.IsZero() && time.Now().After(h.stopAt) }

// planSearch validates and authorizes a search, and translates it into index terms.
func (p *Projection) planSearch(s domain.Scope, f domain.SearchFilter) (h *searchPlan, err error) {
	spaces := make(map[string]domain.SpaceAccess, len(s.Spaces))
	for _, space := range s.Spaces {
		seesAll := viewerIn(s, space).Sees(f.Author)
		if seesAll { // authors find their own comments
			space.Pages = domain.PagesListed
		}
		if seesAll || (f.Status <= domain.Approved && !p.HasOnlyPages(space)) {
			spaces[space.Slug] = space
		}
	}

	switch {
	case len(f.Text) > domain.MaxSearch:
		return nil, domain.InvalidField("q", "The search query must be at most %d bytes.", domain.MaxSearch)
	case f.Status == domain.Pending:
		return nil, domain.InvalidField("status", "The status must be approved, held or rejected.")
	case f.Status > domain.Approved && len(spaces) == 0:
		return nil, domain.Errorf(domain.Forbidden,
			"Only moderators can search unpublished content. To search your own content, set yourself as the author.")
	}

	h = &searchPlan{SearchFilter: f, query: words.NewQuery(termsVersion, f.Text), spaces: spaces}
	h.depth = p.limits.searchDepth
	if f.Order == domain.SearchSimilar {
		h.depth = 1 // these are suggestions, which are requested while a member types
		h.query = words.Keywords(termsVersion, f.Text, f.Language, maxKeywords)
	} else if f.Author.IsZero() && !h.query.Empty() {
		if h.authors, err = p.authorsMatching(h.query); err != nil {
			return nil, err
		}
	}
	if f.Order != domain.SearchNewest {
		h.query = h.query.WithForms(f.Language)
	}
	h.query = h.query.WithScratch()
	h.weight = 1 + h.countWords(termsVersion)/wordsPerWeight
	h.lookups = h.lookupsOf("", h.query)
	for _, id := range h.authors {
		h.lookups = append(h.lookups, h.inSpaces("", []words.Term{{Text: authorTerm(id)}})...)
	}
	return h, nil
}

// countWords estimates how many words of the query are compared with each word of a text. A repeated word is compared
// once, unless it is part of a phrase.
func (h *searchPlan) countWords(v words.Version) (n int) {
	if h.Order == domain.SearchSimilar {
		return maxKeywords
	}

	terms := words.NewTerms(v)
	distinct := map[string]bool{}
	for word := range terms.All(h.Text) {
		distinct[string(word)] = true
		n++
	}

	if h.query.In(slices.Collect(maps.Keys(distinct))...) { // separate texts match no phrase
		return len(distinct)
	}
	return n
}

// lookupsOf is inSpaces for each spelling of a query, together with any further terms.
func (h *searchPlan) lookupsOf(field string, q *words.Query, more ...words.Term) (lookups [][]words.Term) {
	for _, terms := range q.Spellings() {
		lookups = append(lookups, h.inSpaces(field, slices.Concat(more, terms))...)
	}
	return lookups
}

// inSpaces returns, for each searched space, the index terms of the items that have all the given ones. The field is
// markTitle, or empty for all text.
func (h *searchPlan) inSpaces(field string, wanted []words.Term) (lookups [][]words.Term) {
	for space := range h.spaces {
		terms := slices.Clone(wanted)
		mark := spaceMark(space)
		if h.Status > domain.Approved {
			mark += markStopped
		}
		for i := range terms {
			terms[i].Text = mark + field + terms[i].Text
		}
		if !h.Author.IsZero() {
			terms = append(terms, words.Term{Text: mark + authorTerm(h.Author)})
		}
		if len(terms) > 0 {
			lookups = append(lookups, terms)
		}
	}
	return lookups
}

// upperBound returns the exclusive upper bound of the page, or nil to start at the newest item.
func (h *searchPlan) upperBound(pg domain.Page) (*place, error) {
	at, ok, err := parseAfter(listSearch, pg.After)
	if until := (place{ms: h.Until.UnixMilli()}); !h.Until.IsZero() && (!ok || at.newer(until)) {
		return &until, err
	}
	if !ok {
		return nil, err
	}
	return &at, err
}

// candidates returns the newest n documents that are older than before and have all terms of at least one list. If all
// is true, there are no further matches.
func (p *Projection) candidates(lookups [][]words.Term, before *place, n int) (docs []document, all bool, err error) {
	found := newestDocs{max: n}
	p.mu.RLock()
	p.indexing.RLock()
	for _, terms := range lookups {
		p.index.collectNewest(terms, before, &found)
	}
	p.indexing.RUnlock()

	cutting := p.flushing
	segments := p.segments
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: []byte{kindWords}, UpperBound: []byte{kindDocument + 1}})
	p.mu.RUnlock()
	if err != nil {
		return nil, false, err
	}

	for _, terms := range lookups {
		if cutting != nil {
			cutting.collectNewest(terms, before, &found)
		}
	}

	for _, s := range segments {
		if !found.wants(s.newest) {
			break // the remaining segments are even older
		}
		for _, terms := range lookups {
			if err = s.collectNewest(it, terms, before, &found); err != nil {
				return nil, false, errors.Join(fmt.Errorf("query: search segment %d: %w", s.id, err), it.Close())
			}
		}
	}
	return found.docs, !found.full(), it.Close()
}

// hit reads a document's current item. It returns false if the search does not cover that item, whatever its text.
func (p *Projection) hit(h *searchPlan, d document) (hit domain.SearchHit, ok bool, err error) {
	post := d.at.id
	if !d.post.IsZero() {
		post = p.MergedInto(d.post)
	}
	have, err := p.post(post)
	if err != nil || have == nil || have.Deleted {
		return hit, false, err
	}
	in, searched := h.spaces[have.Space]
	if !searched {
		return hit, false, nil
	}
	if p.leavesOut(in, post) {
		h.unlisted = d.at
		return hit, false, nil
	}
	if h.Category != "" && have.Category != h.Category {
		return hit, false, nil
	}
	if hidden, err := p.hidesPlaceholder(domain.Viewer{Moderates: h.Status > domain.Approved}, have); hidden || err != nil {
		return hit, false, err
	}
	if d.post.IsZero() {
		shown := *have
		if h.Status <= domain.Approved {
			shown, ok = have.Public()
		} else {
			ok = have.Status == h.Status
		}
		if !ok || h.Kind == domain.KindComment {
			return hit, false, nil
		}
		err = p.presentPost(&shown)
		return domain.SearchHit{Post: &shown}, true, err
	}

	c, ok, err := p.commentAt(d.post, d.at)
	if err != nil || !ok {
		return hit, false, err
	}
	if h.Status <= domain.Approved {
		c, ok = c.Public()
		ok = ok && have.Visible()
	} else {
		ok = !c.Deleted && c.Status == h.Status
	}
	if !ok || h.Kind == domain.KindPost {
		return hit, false, nil
	}

	err = p.presentComment(&c)
	return domain.SearchHit{Comment: &c}, true, err
}

func textSize(hit domain.SearchHit) int {
	if hit.Post != nil {
		return len(hit.Post.Body)
	}
	return len(hit.Comment.Text)
}

// contentOf returns a hit's author and its searchable texts.
func contentOf(hit domain.SearchHit) (domain.ID, []string) {
	if p := hit.Post; p != nil {
		return p.Author.ID, searchTexts(p.Format, p.PublicFields())
	}
	return hit.Comment.Author.ID, searchTexts(hit.Comment.Format, hit.Comment.PublicFields())
}

// matches reports whether an item with this author and these texts matches the search.
func (h *searchPlan) matches(author domain.ID, texts []string) bool {
	if !h.Author.IsZero() {
		return author == h.Author && (h.query.Empty() || h.query.In(texts...))
	}
	return slices.Contains(h.authors, author) || h.query.In(texts...)
}
