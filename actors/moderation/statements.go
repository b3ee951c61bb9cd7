package moderation

import (
	"cmp"
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// policies returns the set that is in force in a space, as this node knows it.
func (s *service) policies(space string) *domain.PolicySet {
	if s.raids == nil {
		return new(domain.Site).Policies(space)
	}
	return s.raids.Site().Policies(space)
}

// citePolicy records the grounds of an automatic hold or rejection: the policy that the deciding rule enforces, and the
// author's language.
func (s *service) citePolicy(d *domain.Decision, item *domain.Item) {
	if d.Status == domain.Approved {
		return
	}
	if o := d.Deciding(); o != nil && o.Catches() {
		d.Policy = s.policies(d.Space).ForOutcome(o)
	}
	d.Basis.Locale = item.Locale
}

// citePolicyAndStrike is [service.citePolicy] for the first decision about a revision. It also records a strike, if the
// space counts rejections by rules. Rejections after reports or other re-evaluations are never strikes, because other
// users or a rule change could trigger them in bulk.
func (s *service) citePolicyAndStrike(tx *shard.Tx, d *domain.Decision, item *domain.Item) {
	s.citePolicy(d, item)
	if d.Status == domain.Rejected && d.Policy.Weight > 0 && d.Editor == nil && !d.Crisis() {
		d.Basis.Strike = s.policies(d.Space).Strikes.CountRules
		indexStrike(tx, d)
	}
}

// citeRejection records the grounds of a moderator's rejection by a ticket. Without a policy or a message, it keeps the
// policy along with the reason of the hold that it confirms. A denied appeal keeps the policy, and adds no strike.
// standing is the result of standingReason. It changes only d, and stores nothing.
func citeRejection(tx *shard.Tx, d *domain.Decision, t *domain.Ticket, standing string) {
	last := lastDecision(&tx.View, d.Author, d.Subject, d.Rev)
	d.Policy = t.DecidedPolicy
	d.Basis = basisAfter(&last)
	if t.Kind == domain.TicketAppeal {
		d.Policy = cmp.Or(last.Policy, d.Policy)
		d.Basis.Strike = last.Basis.Strike
	} else {
		if d.Policy.IsZero() && t.Note == "" && standing != "" && !last.AppealDenied() {
			d.Policy = last.Policy
		}
		d.Basis.Strike = d.Policy.Weight > 0 && !excusedByCrisis(tx, d, &last, t)
	}

	var reports storedReports // a removal or a held ticket may settle a report as well
	tx.Get(reportsKey(d.Author, d.Subject), &reports)
	if t.Notices > 0 || (reports.Notice && t.Kind != domain.TicketAppeal) {
		d.Basis.Source = domain.SourceNotice
	} else if (t.Kind == domain.TicketReport && len(t.Reporters) > 0) || (reports.Open && t.Kind != domain.TicketAppeal) {
		d.Basis.Source = domain.SourceReport
	}

	e, _ := firstEvidence(&tx.View, d)
	d.Basis.Locale = e.Item.Locale
}

// firstEvidence returns the evidence of the first decision about the same revision as d.
func firstEvidence(v *shard.View, d *domain.Decision) (e storedEvidence, ok bool) {
	var first domain.Decision
	ok = v.Get(decisionKey(d.Author, d.Subject, d.Rev, 0), &first) && v.Get(evidenceKey(first.ID), &e)
	return e, ok
}

// authorLocale returns the language that came with one of an author's items, or "".
func authorLocale(v *shard.View, author domain.ID) (locale string) {
	const maxItems = 20
	n := 0
	v.Scan(shard.KeyOf(tableDecision, author), func(_ shard.Key, decode func(any)) bool {
		var d domain.Decision
		var e storedEvidence
		decode(&d)
		v.Get(evidenceKey(d.ID), &e)
		locale = e.Item.Locale
		n++
		return locale == "" && n < maxItems
	})
	return locale
}

// basisAfter returns the facts that a moderator's rejection takes over from the decision before it.
func basisAfter(last *domain.Decision) domain.DecisionBasis {
	b := domain.DecisionBasis{
		Source:   cmp.Or(last.Basis.Source, domain.SourceOwnInitiative),
		Detected: last.Basis.Detected,
	}
	if last.Reports > 0 {
		b.Source = domain.SourceReport
	} else if o := last.Deciding(); last.Raid || last.Review || (o != nil && o.Catches() && o.Failure == "") {
		b.Detected = true
	}
	return b
}

// notePublished records in a hold or a rejection whether it takes down what the decision before it had published.
func notePublished(d, before *domain.Decision) {
	d.Basis.Published = d.Status != domain.Approved && before.WasPublished()
}

// Statement implements domain.StrikeService.
func (c Client) Statement(ctx context.Context, decision domain.ID) (domain.Statement, error) {
	const op = "moderation.Statement"
	r, err := system.Query[Record](ctx, c.sys, Name, decision.Slot(), opDecision, &byID{decision})
	if err != nil {
		return domain.Statement{}, domain.Wrap(op, err)
	}

	all, err := c.Decisions(ctx, r.Decision.Author, r.Decision.Subject)
	if err != nil {
		return domain.Statement{}, domain.Wrap(op, err)
	}

	all = slices.DeleteFunc(all, func(d domain.Decision) bool { return d.Rev != r.Decision.Rev })
	i := slices.IndexFunc(all, func(d domain.Decision) bool { return d.ID == decision })
	if i < 0 || all[i].Statement() == nil {
		return domain.Statement{}, domain.Errorf(domain.NotFound, "Decision not found.")
	}

	d := all[i]
	if i > 0 && all[i-1].WasPublished() { // decisions from before format 6 did not record this
		d.Basis.Published = true
	}
	st := d.Statement()
	for _, later := range all[i:] { // a rejection after an approval is a new restriction, with its own statement
		st.Reversed = later.Status == domain.Approved
		st.AppealDenied = later.AppealDenied()
		if st.Reversed {
			break
		}
	}
	return *st, nil
}
