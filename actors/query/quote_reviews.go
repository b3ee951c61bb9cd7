package query

import (
	"fmt"

	"ticketing/domain"
)

// Decisions returns all decisions about an item. It has the same limits as [Evidence].
type Decisions func(author, item domain.ID) ([]domain.Decision, error)

// WithDecisions lets the projection tell pre-moderation from other reviews. By default, every review is an objection.
func WithDecisions(d Decisions) Option { return func(l *limits) { l.decisions = d } }

// objectedTo reports whether a source was ever rejected, edited by a moderator, or held for more than pre-moderation.
// It assumes so for every reviewed source while moderation is unavailable.
func (r *quoteResolver) objectedTo(s *quoteSource) bool {
	if s.ReviewedAt.IsZero() {
		return false
	}
	if r.p.limits.decisions == nil || s.Amendment != nil || s.ShownAmended {
		return true
	}

	q := r.p.quotes
	key := q.key(fmt.Sprint(s.ID, s.Rev, s.Status), uint64(s.ReviewedAt.UnixNano()))
	if objected, known, _ := q.objections.get(key); known {
		return objected
	}
	if r.moderationPaused() {
		return true
	}

	all, err := r.p.limits.decisions(s.Author.ID, s.ID)
	if err != nil {
		r.pauseModeration()
		if r.exact {
			r.fail(quotesUnavailable(err))
		}
		return true
	}

	objected := !domain.OnlyWaited(all)
	q.objections.put(key, objected, 1)
	return objected
}
