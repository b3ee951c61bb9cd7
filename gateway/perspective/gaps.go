package perspective

import (
	"context"
	"strings"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/langdetect"
)

const (
	maxGapsPerHour  = 128 // that one node reports
	storeGapTimeout = 10 * time.Second
)

// noteGap notes that something could not be scored. Clients choose both names, so only well-formed ones are kept.
func (a *analysis) noteGap(attribute, language string) {
	const letters = "abcdefghijklmnopqrstuvwxyz"
	const nameCharacters = letters + "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

	if len(attribute) > 40 || strings.Trim(attribute, nameCharacters) != "" || (attribute == "" && language == "") {
		attribute = "INVALID_NAME"
	}
	if len(language) > 3 || strings.Trim(language, letters) != "" {
		language = langdetect.Undetermined
	}
	a.gaps = append(a.gaps, domain.PerspectiveGap{Attribute: attribute, Language: language})
}

// gapLimiter lets each gap pass once an hour.
type gapLimiter struct {
	mu    sync.Mutex
	since time.Time                      // held: mu
	seen  map[domain.PerspectiveGap]bool // held: mu
}

// admit returns the gaps that are due to be reported.
func (l *gapLimiter) admit(gaps []domain.PerspectiveGap, now time.Time) (due []domain.PerspectiveGap) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if now.Sub(l.since).Abs() >= time.Hour {
		l.since = now
		l.seen = make(map[domain.PerspectiveGap]bool)
	}

	for _, gap := range gaps {
		if l.seen[gap] || len(l.seen) == maxGapsPerHour {
			continue
		}

		gap.Attribute = strings.Clone(gap.Attribute) // both may be parts of much longer strings
		gap.Language = strings.Clone(gap.Language)
		l.seen[gap] = true
		due = append(due, gap)
	}
	return due
}

// reportGaps logs what a request did not get, and stores it for the admin pages. Many clients treat a missing score as
// a harmless comment, so the operator would not notice otherwise.
func (g *Handlers) reportGaps(c *edge.Call, a *analysis) {
	if len(a.gaps) == 0 {
		return
	}

	due := g.reported.admit(a.gaps, c.At)
	for _, gap := range due {
		g.Log.Warn("the Perspective API could not score an attribute or a language", "attribute", gap.Attribute,
			"language", gap.Language, "remedy", a.remedy(gap))
	}

	if len(due) > 0 {
		go g.storeGaps(c.FreshMeta(), due) // scoring must not wait for a quorum
	}
}

func (g *Handlers) storeGaps(meta domain.Meta, gaps []domain.PerspectiveGap) {
	ctx, cancel := context.WithTimeout(context.Background(), storeGapTimeout)
	defer cancel()

	cmd := domain.ChangeSite{
		Meta:        meta,
		By:          domain.Principal{Name: "system", Roles: domain.RoleOperator},
		IfMatch:     domain.AnyMatch,
		Perspective: domain.PerspectiveChange{Gaps: &gaps},
	}
	if _, err := g.Services.Site.ChangeSite(ctx, cmd); err != nil {
		g.Log.Warn("failed to store what the Perspective API could not score", "error", err.Error())
	}
}

func (a *analysis) remedy(gap domain.PerspectiveGap) string {
	switch {
	case gap.Language != "" && a.model != nil:
		return "have the client send unscored comments to human review"
	case gap.Language != "":
		return "turn on the local model for more languages, or have the client send unscored comments to human review"
	case gap.Attribute == spamAttribute:
		return "turn on the local model"
	case !a.dropIn:
		return "remove the attribute from the client's request, or turn on drop-in mode on the API keys page"
	default:
		return "remove the attribute from the client's request"
	}
}
