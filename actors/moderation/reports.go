package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/runtime/shard"
)

// storedReports describes an item's latest report ticket.
type storedReports struct {
	Count uint32 `cbor:"1,keyasint"` // of distinct reporters
	Open  bool   `cbor:"2,keyasint,omitempty"`
	// Notice reports that the ticket is open and has a legal notice.
	Notice bool `cbor:"3,keyasint,omitempty"`
}

func reportsKey(author, subject domain.ID) shard.Key {
	return shard.KeyOf(tableReports, author, subject[:])
}

// handleReport handles one more report in a ticket. Reports count against the author once per ticket. They act on the
// item's newest revision, whichever one was reported, and only if it is published and no moderator has reviewed or
// written it. It is hidden if enough trusted members have reported the item. Otherwise it may go to a model, and the
// rules run again with the report count. A rule can also raise the ticket's priority, even if a moderator has approved
// the revision. Reports do not act on content in a trial.
func (s *service) handleReport(tx *shard.Tx, t *domain.Ticket) error {
	if len(t.Reporters) <= 1 {
		changeCounts(tx, t.Space, t.Author, func(c *domain.Counts) { c.Reports++ })
	}
	if t.Subject.IsZero() {
		return nil
	}

	all := standingDecisions(tx, t.Author, t.Subject)
	if len(all) == 0 {
		return nil
	}

	last := &all[len(all)-1]
	unreviewed := last.Status == domain.Approved && !last.ByPerson() && last.Editor == nil && !last.InTrial()
	e, ok := storedInput(&tx.View, last.ID)
	if ok { // else a moderator decided, the item was deleted, or it is older than evidence
		storeReports(tx, t)
	}
	if unreviewed && t.Tally.Hide && !e.Gone {
		hideReported(tx, t, last, &e)
		return nil
	}
	if !unreviewed {
		return domain.Wrap("moderation.reported", s.prioritizeReviewed(tx, t, last))
	}
	if !ok {
		return nil
	}

	s.routeReport(tx, last, &e.Item, t.Reporters) // a hold because of the reports cancels it again
	run, err := s.runOnReport(tx, t, last, &e.Item)
	if err != nil {
		return domain.Wrap("moderation.reported", err)
	}

	run.prioritize(tx, t)
	s.evaluateReports(tx, &e, last.Kind, &run)
	return nil
}

// hideReported holds a published revision that enough trusted members have reported. It overwrites the automatic
// decision, whose rule outcomes stay, so the decision still replays. It also updates the author's counts and announces
// the hold.
func hideReported(tx *shard.Tx, t *domain.Ticket, published *domain.Decision, e *storedEvidence) {
	dropModelRequest(tx, published.ID) // the answer must not publish it again
	d := *published
	hold(&d, domain.ReasonHiddenByReports, t.Post)
	d.Reports = uint32(len(t.Reporters))
	d.Policy = t.Policy
	d.Basis.Locale = e.Item.Locale

	history := copyHistory{automatic: *published, key: keyOf(published)}
	history.replace(tx, d, e.externalSummary())
}

// storeReports stores the state of an item's report ticket, and flags the author as having been reported.
func storeReports(tx *shard.Tx, t *domain.Ticket) {
	open := t.State == domain.TicketOpen
	tx.Put(reportsKey(t.Author, t.Subject), &storedReports{uint32(len(t.Reporters)), open, open && t.Notices > 0})

	var author storedNames
	tx.Get(namesKey(t.Author), &author)
	if !author.Reported {
		author.Reported = true
		tx.Put(namesKey(t.Author), &author)
	}
}

// trackReports updates an item's storedReports when its report ticket is closed or reopened, or receives a legal
// notice. While the ticket is open, rules see its report count on edits, and a rejection cites the notice or the
// reports as its source.
func trackReports(tx *shard.Tx, t *domain.Ticket) {
	var r storedReports
	if t.Kind != domain.TicketReport || t.Subject.IsZero() || (len(t.Reporters) == 0 && t.Notices == 0) {
		return
	}

	known := tx.Get(reportsKey(t.Author, t.Subject), &r)
	open := t.State == domain.TicketOpen
	if (known && r.Open != open) || (open && t.Notices > 0 && !r.Notice) {
		storeReports(tx, t)
	}
}

// addReports sets the report count of an item from the evidence to that of its latest report ticket, open or closed.
// The evidence usually predates the reports. n must belong to the item's author.
func (n *storedNames) addReports(v *shard.View, item *domain.Item) {
	var r storedReports
	if n.Reported && v.Get(reportsKey(item.Author.ID, item.ID), &r) {
		item.EnsureSignals().Reports = r.Count
	}
}

// A reportRun is the result of the rules with and without an item's report count. Only their difference takes effect,
// so that a single report cannot expose old content to rules that were added after it. A rule that fails in either run
// is ignored, so a used-up quota takes nothing down.
type reportRun struct {
	with, without domain.Judgement
	reports       uint32
	generation    uint64
}

// runOnReport runs the rules on the input of the automatic decision d, with the current tags and labels. It leaves the
// report count in the item. Both runs are charged to the space's fuel quota.
func (s *service) runOnReport(tx *shard.Tx, t *domain.Ticket, d *domain.Decision,
	item *domain.Item) (run reportRun, err error) {
	addCurrentTags(tx, item, d.Rules)
	addAuthorLabels(tx, item)

	signals := item.EnsureSignals()
	signals.Reports = 0
	if run.without, _, err = s.rerunRulesOnReport(tx, item); err != nil {
		return run, err
	}

	run.reports = uint32(len(t.Reporters))
	signals.Reports = run.reports
	run.with, run.generation, err = s.rerunRulesOnReport(tx, item)
	return run, err
}

// baseOf returns the outcome of o's rule without the report count, or nil if the rule failed in either run.
func (run *reportRun) baseOf(o *domain.RuleOutcome) *domain.RuleOutcome {
	k := slices.IndexFunc(run.without.Outcomes, func(base domain.RuleOutcome) bool { return base.Rule == o.Rule })
	if o.Failure != "" || k < 0 || run.without.Outcomes[k].Failure != "" {
		return nil
	}
	return &run.without.Outcomes[k]
}

// addedMatches returns the builder rules that match in o but not in base.
func addedMatches(v *shard.View, o, base *domain.RuleOutcome) (added []*conditions.Rule) {
	matches := slices.DeleteFunc(slices.Clone(o.Matches), func(m domain.RuleMatch) bool {
		return slices.ContainsFunc(base.Matches, func(other domain.RuleMatch) bool { return other.Name == m.Name })
	})
	if len(matches) == 0 {
		return nil
	}

	rules := builderRules(v, o)
	for _, m := range matches {
		if r := rules[m.Name]; r != nil {
			added = append(added, r)
		}
	}
	return added
}

// evaluateReports holds or rejects a published revision if a rule does so because of the reports.
func (s *service) evaluateReports(tx *shard.Tx, e *storedEvidence, kind domain.ItemKind, run *reportRun) {
	caused, stricter := run.causedByReports(&tx.View)
	if len(caused.Outcomes) == 0 {
		return
	}

	s.applyFallbacks(tx, &e.Item, caused.Outcomes)
	d := conclude(&e.Item, caused.Outcomes)
	d.Kind = kind
	d.Generation = run.generation
	d.Reports = run.reports
	if !stricter {
		hold(d, domain.ReasonReported, d.Post) // the rule's own message is about something else
	}

	s.recordReevaluation(tx, d, e, caused.Reads)
	labelAfterReevaluation(tx, d, &e.Item, run.without.Outcomes)
	recount(tx, d, domain.Approved)
	tx.Emit(&domain.Moderated{Decision: *d, Text: e.externalSummary()})
}

// causedByReports returns the outcomes that hold or reject because of the report count. stricter is false if those
// plugins would stop the item anyway, and the count only made another of their named rules match.
func (run *reportRun) causedByReports(v *shard.View) (caused domain.Judgement, stricter bool) {
	for i, o := range run.with.Outcomes {
		base := run.baseOf(&o)
		if !o.Catches() || base == nil {
			continue
		}
		if o.Effect() > base.Effect() {
			stricter = true
		} else if len(o.Matches) <= len(base.Matches) || allPublish(addedMatches(v, &o, base)) {
			continue
		}
		caused.Outcomes = append(caused.Outcomes, o)
		caused.Reads = append(caused.Reads, readsOf(run.with.Reads, i))
	}
	return caused, stricter
}

// allPublish reports whether there are rules, and all of them only label or queue content.
func allPublish(rules []*conditions.Rule) bool {
	stops := func(r *conditions.Rule) bool { return r.Action != conditions.Flag && r.Action != conditions.Review }
	return len(rules) > 0 && !slices.ContainsFunc(rules, stops)
}

// requeueUndecided announces a hold again, so that it gets a ticket of its own, if t is a report ticket that was closed
// without a decision about the held revision. A report ticket is the only ticket of a hold that reports caused, and of
// one that an undo has restored.
func requeueUndecided(tx *shard.Tx, t *domain.Ticket) {
	if t.Kind != domain.TicketReport || t.Outcome != domain.OutcomeAnswered {
		return
	}
	if d := lastDecision(&tx.View, t.Author, t.Subject, t.Rev); d.Status == domain.Held && d.Late() && !d.Raid &&
		!hasLaterDecision(&tx.View, d.Author, d.Subject, keyOf(&d)) {
		e, _ := storedInput(&tx.View, d.ID)
		announce(tx, domain.Moderated{Decision: d, Text: e.externalSummary()})
	}
}
