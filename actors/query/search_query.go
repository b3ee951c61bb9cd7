package query

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// A hunt is one search: what the index is asked for, and what decides about an item that it names.
type hunt struct {
	domain.SearchFilter
	query *words.Query
	named []domain.ID    // whose names have all the words
	asks  [][]words.Term // an item has all terms of one of these

	spaces map[string]bool
}

// Search finds what everybody sees, newest first.
func (p *Projection) Search(ctx context.Context, text string, pg domain.Page) (domain.SearchPage, error) {
	return p.Find(ctx, domain.Viewer{}, domain.SearchFilter{Text: text}, pg)
}

// Find implements domain.QueryService.
func (p *Projection) Find(ctx context.Context, v domain.Viewer, f domain.SearchFilter,
	pg domain.Page) (domain.SearchPage, error) {
	scope := domain.Scope{Viewer: v.ID, Spaces: []domain.SpaceAccess{{Slug: f.Space, Moderates: v.Moderates}}}
	return p.FindAcross(ctx, scope, f, pg)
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
	h, err := p.hunt(s, f)
	if err == nil && p.wholeWords && h.spaces[domain.FirstSpace] {
		err = h.askWholeWords()
	}
	if err != nil {
		return page, err
	}
	if f.Order != domain.SearchNewest && !h.query.Empty() {
		return p.findRanked(ctx, h, pg)
	}

	before, err := h.begin(pg)
	if err != nil {
		return page, err
	}

	g := p.pager(pg)
	for len(h.asks) > 0 {
		docs, all, err := p.candidates(h.asks, before, g.limit+1+g.limit/4)
		if err != nil {
			return page, err
		}
		for _, d := range docs {
			if d.at.ms < f.Since.UnixMilli() && !f.Since.IsZero() {
				return page, nil
			}
			hit, ok, err := p.hit(h, d)
			if err != nil {
				return page, err
			}
			if ok {
				ok = h.wants(contentOf(hit))
			}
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
		before = &docs[len(docs)-1].at
	}
	return page, nil
}

// hunt checks what is looked for, and says how the index has it.
func (p *Projection) hunt(s domain.Scope, f domain.SearchFilter) (h *hunt, err error) {
	spaces := make(map[string]bool, len(s.Spaces))
	for _, space := range s.Spaces {
		if f.Status <= domain.Approved || viewerIn(s, space).Sees(f.Author) {
			spaces[space.Slug] = true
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

	h = &hunt{SearchFilter: f, query: words.NewQuery(p.limits.words, f.Text), spaces: spaces}
	if f.Order == domain.SearchSimilar {
		h.query = words.Keywords(p.limits.words, f.Text, f.Language, maxKeywords)
	} else if f.Author.IsZero() && !h.query.Empty() {
		if h.named, err = p.named(h.query); err != nil {
			return nil, err
		}
	}
	if f.Order != domain.SearchNewest {
		h.query = h.query.WithForms(f.Language)
	}
	h.asks = h.inSpaces("", h.query.Terms())
	for _, id := range h.named {
		h.asks = append(h.asks, h.inSpaces("", []words.Term{{Text: authorTerm(id)}})...)
	}
	return h, nil
}

// inSpaces returns, for each searched space, the index terms of the items that have all the given ones. The field is
// markTitle, or empty for all text.
func (h *hunt) inSpaces(field string, wanted []words.Term) (asks [][]words.Term) {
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
			asks = append(asks, terms)
		}
	}
	return asks
}

// begin returns the place before which the page begins, nil for the newest item.
func (h *hunt) begin(pg domain.Page) (*place, error) {
	at, ok, err := parseAfter(listSearch, pg.After)
	if until := (place{ms: h.Until.UnixMilli()}); !h.Until.IsZero() && (!ok || at.newer(until)) {
		return &until, err
	}
	if !ok {
		return nil, err
	}
	return &at, err
}

// candidates returns the newest n documents that have all terms of one of the lists and are older than before; all says
// that there are no others.
func (p *Projection) candidates(asks [][]words.Term, before *place, n int) (docs []document, all bool, err error) {
	found := top{max: n}
	p.mu.RLock()
	p.indexing.RLock()
	for _, terms := range asks {
		p.index.top(terms, before, &found)
	}
	p.indexing.RUnlock()

	cutting := p.cutting
	segments := p.segments
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: []byte{kindWords}, UpperBound: []byte{kindDocument + 1}})
	p.mu.RUnlock()
	if err != nil {
		return nil, false, err
	}

	for _, terms := range asks {
		if cutting != nil {
			cutting.top(terms, before, &found)
		}
	}

	for _, s := range segments {
		if !found.wants(s.newest) {
			break // nor any document of the segments that follow
		}
		for _, terms := range asks {
			if err = s.top(it, terms, before, &found); err != nil {
				return nil, false, errors.Join(fmt.Errorf("query: search segment %d: %w", s.id, err), it.Close())
			}
		}
	}
	return found.docs, !found.full(), it.Close()
}

// hit reads a document's current item. It returns false if the search does not cover that item, whatever its text.
func (p *Projection) hit(h *hunt, d document) (hit domain.SearchHit, ok bool, err error) {
	post := d.at.id
	if !d.post.IsZero() {
		post = p.MergedInto(d.post)
	}
	have, err := p.post(post)
	if err != nil || have == nil || have.Deleted || !h.spaces[have.Space] {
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
		err = p.byline(&shown.Author, &shown.Content)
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

	err = p.byline(&c.Author, &c.Content)
	return domain.SearchHit{Comment: &c}, true, err
}

// contentOf returns a hit's author and its searchable texts.
func contentOf(hit domain.SearchHit) (domain.ID, []string) {
	if p := hit.Post; p != nil {
		return p.Author.ID, searchTexts(p.Format, p.PublicFields())
	}
	return hit.Comment.Author.ID, searchTexts(hit.Comment.Format, hit.Comment.PublicFields())
}

// wants reports whether an author and what they wrote are what is looked for.
func (h *hunt) wants(author domain.ID, texts []string) bool {
	if !h.Author.IsZero() {
		return author == h.Author && (h.query.Empty() || h.query.In(texts...))
	}
	return slices.Contains(h.named, author) || h.query.In(texts...)
}
