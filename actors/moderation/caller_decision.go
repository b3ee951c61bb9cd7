package moderation

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

type callerDecisionCommand struct {
	domain.RecordCallerDecision `cbor:"1,keyasint"`
	Author                      domain.ID `cbor:"2,keyasint"`
}

// callerDecision stores the decision of another system's moderator like that of a moderator here. About trial content,
// it is only a label: it causes no ticket, strike or event, unless a report waits for it.
func (s *service) callerDecision(tx *shard.Tx, c *callerDecisionCommand) (v domain.Verdict, err error) {
	s.profiles.changed()
	it, ok := c.load(tx)
	if !ok {
		return v, errNoItem
	}
	if err := domain.CheckApprovable(it.Text.Images.All()); err != nil && c.Status == domain.Approved {
		return v, err
	}

	d := it.Current()
	if d.Automated() || d.Status != c.Status || (!c.Policy.IsZero() && c.Policy.ID != d.Policy.ID) {
		d = s.overrule(tx, c, &it)
	}
	v = d.Verdict()
	addEarlierMessages(tx, &v, d)
	v.Superseded = it.Superseded
	return v, nil
}

// load returns the revision that the command is about, if its text is stored.
func (c *callerDecisionCommand) load(tx *shard.Tx) (it domain.ExternalItem, ok bool) {
	item := c.IDs.ItemIDOf(c.Author)
	subject := storedSubject(&tx.View, c.Author, item)
	var rev uint32
	if c.Rev != nil {
		rev = *c.Rev
	} else {
		scanDecisions(tx, c.Author, subject, func(_ shard.Key, d *domain.Decision) { rev = d.Rev })
	}
	it, ok = loadRevision(&tx.View, c.Author, subject, rev)
	return it, ok && it.Text.HasContent() && !beingErased(&tx.View, c.Author, item)
}

func (s *service) overrule(tx *shard.Tx, c *callerDecisionCommand, it *domain.ExternalItem) *domain.Decision {
	last := it.Current()
	d := &domain.Decision{
		Kind:    domain.KindText,
		Subject: last.Subject,
		Rev:     last.Rev,
		Author:  last.Author,
		Space:   last.Space,
		Status:  c.Status,
		By:      c.By.ID,
		At:      tx.Now(),
		Caller:  true,
	}
	if last.At.After(d.At) { // another node's clock is ahead
		d.At = last.At
	}
	var reports storedReports
	tx.Get(reportsKey(d.Author, d.Subject), &reports)
	if it.Decisions[0].InTrial() && !reports.Open {
		d.SetReason(domain.ReasonOther, c.Reason)
		d.Policy = c.Policy
		appendHumanDecision(tx, d)
		return d
	}

	d.Ticket = domain.NewID(d.Author.Slot(), d.At, domain.Hash64([]byte("caller"), last.ID[:]))
	if d.Status == domain.Rejected {
		reject(tx, d, &domain.Ticket{Note: c.Reason, DecidedPolicy: c.Policy}, "")
	}
	appendHumanDecision(tx, d)
	leaveRaids(tx, []domain.Decision{*last}, d.Rev+1)
	announce(tx, domain.Moderated{
		Decision: *d,
		Text:     it.Text.Brief(),
		Removal: &domain.Removal{
			By:     domain.Author{ID: c.By.ID, Name: c.By.Name},
			Ticket: d.Ticket,
			Reason: c.Reason,
			Policy: c.Policy,
		},
	})
	liftUnfoundedSanctions(tx, d.Author, d.Space)
	s.enforceStrikeThresholds(tx, d)
	s.sampleHuman(tx, d)
	holdEditsAfterRemoval(tx, d.Author, d.Subject)
	return d
}

// RecordCallerDecision implements domain.ModerationService.
func (c Client) RecordCallerDecision(ctx context.Context, r domain.RecordCallerDecision) (v domain.Verdict, err error) {
	cmd := &callerDecisionCommand{RecordCallerDecision: r}
	if cmd.Author, err = c.authorOf(ctx, &r.IDs); err == nil {
		v, _, err = system.Command[domain.Verdict](ctx, c.sys, Name, cmd.Author.Slot(), opCallerDecision, cmd)
	}
	return v, domain.Wrap("moderation.RecordCallerDecision", err)
}
