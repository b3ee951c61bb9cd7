package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// suggestedSanction is the sanction of the threshold that a ticket's author has reached.
type suggestedSanction struct {
	domain.StrikeThreshold
	Reached int // the author's points
	// The sanction cites the policy of the newest strike. If that was retired, it has only a Reason.
	Policy, Reason string
}

// Days is the sanction's length if that is several whole days, and else 0.
func (s *suggestedSanction) Days() int {
	if s.Hours <= 24 || s.Hours%24 != 0 {
		return 0
	}
	return s.Hours / 24
}

// addStrikes adds the strikes of a ticket's author in its space, and the sanction that they suggest.
func (g *Handlers) addStrikes(c *edge.Call, t *domain.Ticket, out *reviewView) (err error) {
	if out.Strikes, err = g.StrikeRecords(c, t.Author, edge.SpaceSet{Spaces: []string{t.Space}}); err != nil {
		return err
	}
	out.Suggested, err = g.suggestSanction(c, t, out.Strikes)
	return err
}

// suggestSanction returns nil if no threshold calls for a sanction, or if the author has had one that is at least as
// strict since their newest strike.
func (g *Handlers) suggestSanction(c *edge.Call, t *domain.Ticket,
	records []domain.StrikeRecord) (*suggestedSanction, error) {
	var r domain.StrikeRecord
	if len(records) > 0 {
		r = records[0]
	}
	counted := slices.ContainsFunc(r.Strikes, func(s domain.Strike) bool { return s.Subject == t.Subject })
	if !counted && addsStrike(t) && t.Undoable(c.Caller.Principal(), c.At) { // the decision may still be on its way
		r.Points += t.DecidedPolicy.Weight
		r.Strikes = append([]domain.Strike{{Policy: t.DecidedPolicy, At: t.ClosedAt}}, r.Strikes...)
	}
	threshold := g.Policies(t.Space).Strikes.Reached(r.Points)
	if threshold == nil || threshold.Automatic {
		return nil, nil
	}
	var kind domain.SanctionKind
	if err := kind.UnmarshalText([]byte(threshold.Kind)); err != nil {
		return nil, err
	}
	sanctions, err := g.Services.Sanctions.SanctionsOf(c.Context(), t.Author)
	if err != nil || slices.ContainsFunc(sanctions, func(s domain.Sanction) bool {
		return s.Covers(t.Space) && s.Kind >= kind && s.LiftedAt.IsZero() && !s.CreatedAt.Before(r.Strikes[0].At)
	}) {
		return nil, err
	}
	s := &suggestedSanction{StrikeThreshold: *threshold, Reached: r.Points, Policy: r.Strikes[0].Policy.ID}
	if g.Policies(t.Space).Find(s.Policy) == nil {
		s.Policy = ""
		s.Reason = domain.StrikeSanctionReason
	}
	return s, nil
}

func addsStrike(t *domain.Ticket) bool {
	return t.DecidedPolicy.Weight > 0 && t.Kind != domain.TicketAppeal && !t.Subject.IsZero()
}

// offersSanction reports whether a decision that was just made leads to a suggestion, so that the moderator should
// stay on the ticket.
func (g *Handlers) offersSanction(c *edge.Call, t *domain.Ticket) bool {
	var v reviewView
	return addsStrike(t) && g.addStrikes(c, t, &v) == nil && v.Suggested != nil
}
