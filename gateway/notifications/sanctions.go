package notifications

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// sanctionVersion tells the notifications about a sanction's beginning and its lifting apart.
func sanctionVersion(s *domain.Sanction) int64 {
	return max(s.CreatedAt.UnixMilli(), s.LiftedAt.UnixMilli())
}

// sanction notifies an account that it was sanctioned, or that the sanction was lifted. A suspension that was set
// directly has an account email of its own. The notification has no Kind.
func (d *dispatcher) sanction(e *domain.SanctionChanged) error {
	s := &e.Sanction
	if e.Change == 0 || s.External || (s.FromSuspension && s.LiftedAt.IsZero()) {
		return nil
	}
	return d.notify(s.Author, domain.EmailNotification{
		Categories: domain.EmailDecisions,
		Subject:    s.ID,
		Version:    sanctionVersion(s),
	}, s.Space)
}

// byBan reports whether a change of an item is part of a ban's removal of content or of its undo. The author gets one
// email about the ban, and none for each item.
func (d *dispatcher) byBan(ev *domain.Event, space string) (bool, error) {
	all, err := d.Services.Sanctions.SanctionsOf(d.ctx, ev.Author)
	return slices.ContainsFunc(all, func(s domain.Sanction) bool {
		return s.Removal.State != 0 && s.Covers(space) && (fresh(s.CreatedAt, ev) || fresh(s.LiftedAt, ev))
	}), err
}

func (g *Handlers) sanctionEntry(ctx context.Context, u *domain.User, n *domain.EmailNotification) (*entry, error) {
	s, err := g.Services.Sanctions.Sanction(ctx, n.Subject)
	if err != nil || sanctionVersion(&s) != n.Version {
		return nil, err
	}
	e := &entry{
		headline: web.NoticeText(domain.Notice{Kind: domain.NoticeSanction, Sanction: &s}),
		path:     domain.SanctionPath(s.ID),
	}
	if s.LiftedAt.IsZero() {
		e.reason, e.statement = s.Reason, g.StatementIn(s.Statement(), u.Emails.Language)
	}
	return e, nil
}
