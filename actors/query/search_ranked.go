package query

import (
	"cmp"
	"context"
	"math"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// A ranked search sorts its matches in windows: the newest matches by score, then the next older ones, and so on. The
// cost of a page therefore does not depend on the number of matches. If the matching titles need several windows, they
// are first divided into classes, so that age does not outrank a better match (search_titles.go).
const (
	windowDocs  = 200
	windowBytes = 128 << 10 // of text, after which a window ends early
	maxWindows  = 10        // that one page reads at depth 1, in full windows

	titleBoost  = 2 // for the query's words in the title of a post that needs its text to match
	maxKeywords = 6 // of a new title
)

// A tier is a class of results. All of its results come before those of the next tier.
type tier struct {
	lookups func() [][]words.Term
	score   func(domain.SearchHit) (score float64, matches bool)
	next    byte
	divided byte // if not 0, the first of the tiers that replace this one when it needs several windows
}

// The numbers of the tiers, which are part of cursors. A search starts at tier 0.
const (
	restTier       = 1 // the matches whose titles lack a word of the query
	firstClassTier = 2
	noTier         = math.MaxUint8
)

// A rankCursor is a position in a ranked search.
type rankCursor struct {
	tier   byte
	before place // where the window begins
	skip   byte  // results of the window that earlier pages had
}

func (c rankCursor) String() string {
	return afterText.EncodeToString(c.before.append([]byte{listRanked, c.tier, c.skip}))
}

func parseRankCursor(text string) (rankCursor, error) {
	b, err := afterText.DecodeString(text)
	if err != nil || len(b) != 3+placeLen || b[0] != listRanked {
		return rankCursor{}, errInvalidCursor()
	}
	return rankCursor{b[1], readPlace(b[3:]), b[2]}, nil
}

func (p *Projection) findRanked(ctx context.Context, h *searchPlan,
	pg domain.Page) (page domain.SearchPage, err error) {
	page.Hits = []domain.SearchHit{}
	start := place{ms: math.MaxInt64}
	if !h.Until.IsZero() {
		start.ms = h.Until.UnixMilli()
	}
	at := rankCursor{before: start}
	tiers := p.tiers(h)
	limit := p.pager(pg).limit
	if pg.After != "" {
		if at, err = parseRankCursor(pg.After); err != nil {
			return page, err
		}
	}

	for budget := h.depth * maxWindows * windowDocs / h.weight; budget > 0 && int(at.tier) < len(tiers); {
		if ctx.Err() != nil {
			return page, &domain.Error{Kind: domain.Unavailable, Err: ctx.Err()}
		}

		t := tiers[at.tier]
		w, err := p.rankWindow(h, t, at.before)
		if err != nil {
			return page, err
		}

		budget -= w.cost
		if t.divided != 0 && !w.last && pg.After == "" {
			at.tier = t.divided
			continue
		}

		rest := w.hits[min(int(at.skip), len(w.hits)):]
		taken := min(len(rest), limit-len(page.Hits))
		for _, r := range rest[:taken] {
			page.Hits = append(page.Hits, r.hit)
		}
		if taken < len(rest) {
			// The next page must rank the same window, also if newer matches have arrived.
			at.before = w.start
			at.skip += byte(taken)
			break
		}
		at = (rankCursor{tier: at.tier, before: w.end})
		if w.last {
			at = rankCursor{tier: t.next, before: start}
		}
		if h.isLate() {
			break
		}
	}

	if int(at.tier) < len(tiers) {
		page.Next = at.String()
	}
	return page, nil
}

type rankedHit struct {
	hit   domain.SearchHit
	score float64
}

// A rankedWindow has the matches between two places, best first. Equal scores are newest first.
type rankedWindow struct {
	hits       []rankedHit
	start, end place
	last       bool // the tier has no older matches
	cost       int  // windowDocs for a full window
}

func (p *Projection) rankWindow(h *searchPlan, t tier, before place) (w rankedWindow, err error) {
	docs, all, err := p.candidates(t.lookups(), &before, windowDocs)
	w.start = before
	w.last = all
	if len(docs) > 0 && docs[0].at.ms+1 < before.ms {
		w.start = place{ms: docs[0].at.ms + 1}
	}
	size := 0
	for _, d := range docs {
		if tooOld := !h.Since.IsZero() && d.at.ms < h.Since.UnixMilli(); tooOld || size > windowBytes {
			w.last = tooOld
			break
		}
		hit, ok, err := p.hit(h, d)
		if err != nil {
			return w, err
		}
		w.end = d.at.concealing(h.unlisted)
		if !ok {
			continue
		}
		size += textSize(hit)
		if score, ok := t.score(hit); ok {
			w.hits = append(w.hits, rankedHit{hit, score})
		}
	}

	w.cost = min(max(len(docs), size*windowDocs/windowBytes), windowDocs)
	slices.SortStableFunc(w.hits, func(a, b rankedHit) int { return cmp.Compare(b.score, a.score) })
	return w, err
}

// tiers returns the tiers of a search, by number.
func (p *Projection) tiers(h *searchPlan) []tier {
	field := markTitle
	if h.Status > domain.Approved {
		field = "" // the index has no title terms, so the titles of all matches are checked
	}

	all := h.textTier()
	if h.Order == domain.SearchSimilar {
		all = h.similarTier(field)
	}
	if field != markTitle || h.Kind == domain.KindComment {
		return []tier{all}
	}

	titles := h.titleTier()
	rest := all
	rest.score = func(hit domain.SearchHit) (float64, bool) {
		if _, listed := titles.score(hit); listed {
			return 0, false
		}
		return all.score(hit)
	}

	titles.divided = firstClassTier
	return append([]tier{titles, rest}, h.classTiers(termsVersion, titles)...)
}

// textTier has the items that match in any field, or by their author's name.
func (h *searchPlan) textTier() tier {
	needed := len(h.query.Parts())
	return tier{
		next:    noTier,
		lookups: func() [][]words.Term { return h.lookups },
		score: func(hit domain.SearchHit) (float64, bool) {
			title := titleOf(hit)
			author, texts := contentOf(hit)
			if i := slices.Index(texts, title); i >= 0 {
				texts = slices.Delete(texts, i, i+1)
			}

			titleScore, _ := h.query.Relevance(title)
			score, matched := h.query.Relevance(title, texts...)
			return score + titleBoost*titleScore, matched == needed || slices.Contains(h.authors, author)
		},
	}
}

// similarTier has the posts whose titles share enough keywords with the query.
func (h *searchPlan) similarTier(field string) tier {
	lookups, needed := h.similarLookups(field, h.query.Parts())
	return tier{
		next:    noTier,
		lookups: func() [][]words.Term { return lookups },
		score: func(hit domain.SearchHit) (float64, bool) {
			score, matched := h.query.Relevance(titleOf(hit))
			return float64(2*matched) + score, matched >= needed
		},
	}
}

// similarLookups returns the index terms of similar titles, and how many keywords those share: one of up to three, and
// otherwise two.
func (h *searchPlan) similarLookups(field string, keywords []*words.Query) (lookups [][]words.Term, needed int) {
	if len(keywords) <= 3 {
		for _, k := range keywords {
			lookups = append(lookups, h.inSpaces(field, k.Terms())...)
		}
		return lookups, 1
	}
	for i, a := range keywords {
		for _, b := range keywords[i+1:] {
			lookups = append(lookups, h.inSpaces(field, append(a.Terms(), b.Terms()...))...)
		}
	}
	return lookups, 2
}
