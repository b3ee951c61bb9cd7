package query

import (
	"time"

	"ticketing/domain"
	"ticketing/internal/text/markdown"
)

// evidencePause is how long pages do without the moderation service after it has failed.
const evidencePause = 10 * time.Second

// Evidence returns the text that the rules got of a comment's revision, and when the revision was written. It reads
// from the moderation service, within a bounded time, and returns NotFound if the revision has no decision.
//
// Every query that resolves quotes may call it, so actors and the projection's writer must not use such queries.
type Evidence func(author, comment domain.ID, rev uint32) (text string, written time.Time, err error)

// WithEvidence lets the projection find out which quotes were verified. By default, none were.
func WithEvidence(e Evidence) Option { return func(l *limits) { l.evidence = e } }

// A quotingRevision is what the evidence says about a comment's revision.
type quotingRevision struct {
	verified domain.QuoteSet
	written  time.Time // zero if it is unknown
}

// predates is false if either time is unknown.
func (q quotingRevision) predates(t time.Time) bool {
	return !q.written.IsZero() && q.written.Before(t)
}

// revision reads the evidence of a text. known is false if the text is pending, or if moderation is unavailable.
func (r *quoteResolver) revision(t quotingText) (found quotingRevision, known bool) {
	q := r.p.quotes
	key := q.key(string(t.item.ID[:])+t.text, uint64(t.rev))
	found, known, _ = q.revisions.get(key)
	if known || r.p.limits.evidence == nil {
		return found, true
	}

	if r.moderationPaused() {
		return found, false
	}

	evaluated, written, err := r.p.limits.evidence(t.item.Author.ID, t.item.ID, t.rev)
	switch {
	case err == nil:
		found = quotingRevision{markdown.Omitted(t.text, evaluated).Quotes, written}
		q.revisions.put(key, found, 1)
		return found, true
	case domain.KindOf(err) != domain.NotFound:
		r.pauseModeration()
	case t.rev != t.item.Rev || t.item.Status != domain.Pending: // an import can leave a revision without a decision
		return found, true
	}

	if r.exact {
		r.err = quotesUnavailable(err)
	}
	return found, false
}

// moderationPaused reports whether the resolver must do without the moderation service after a failure.
func (r *quoteResolver) moderationPaused() bool {
	return r.err != nil || (!r.exact && r.p.limits.now().UnixMilli() < r.p.quotes.pausedUntil.Load())
}

func (r *quoteResolver) pauseModeration() {
	r.p.quotes.pausedUntil.Store(r.p.limits.now().Add(evidencePause).UnixMilli())
}

func quotesUnavailable(cause error) error {
	return &domain.Error{Kind: domain.Unavailable, Op: "query.confirmQuotes", Err: cause, RetryAfter: time.Second}
}

// EvaluatedText implements domain.QuoteQuery.
func (p *Projection) EvaluatedText(author, comment domain.ID, rev uint32) (text string, known bool) {
	if p.limits.evidence == nil {
		return "", true
	}

	text, _, err := p.limits.evidence(author, comment, rev)
	return text, err == nil
}

// EvaluatedText implements domain.QuoteQuery.
func (r *Relay) EvaluatedText(author, comment domain.ID, rev uint32) (text string, known bool) {
	return r.current().EvaluatedText(author, comment, rev)
}
