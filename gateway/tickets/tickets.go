package tickets

import (
	"cmp"
	"context"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// TicketOf converts a ticket that was filtered for its reader (see [edge.Call.Tickets]) to JSON.
func TicketOf(t *domain.Ticket, at time.Time) api.Ticket {
	out := api.Ticket{
		ID:            t.ID,
		Kind:          t.Kind,
		State:         t.State,
		SubjectKind:   t.Item.String(),
		Subject:       t.Subject,
		Revision:      int(t.Rev),
		Author:        t.Author,
		CreatedAt:     t.CreatedAt.UTC(),
		Outcome:       t.Outcome,
		Note:          t.Note,
		PostID:        t.Post,
		Rule:          t.Rule,
		Space:         t.Space,
		Text:          t.Text,
		Policy:        t.Policy,
		DecidedPolicy: t.DecidedPolicy,
		Opener:        t.Opener,
		Reporters:     t.Reporters,
		DecidedBy:     t.DecidedBy,
		Origin:        t.Origin,
		Notes:         int(t.Notes),
		Result:        t.Result,
	}
	if !t.ClosedAt.IsZero() {
		out.ClosedAt = t.ClosedAt.UTC()
	}
	if o := t.Outside; o != nil {
		out.Outside = &api.Outside{
			Space:  o.Space,
			ID:     o.Key,
			Title:  o.Title,
			Text:   o.Text,
			Link:   o.Link,
			Type:   o.Type,
			Author: api.Writer{ID: o.Writer, Name: o.Name, URL: o.WriterURL},
			Parent: api.Answered{ID: o.ParentKey, Text: o.ParentText},
			Images: api.ItemImagesOf(o.Images),
		}
	}
	if r := t.Raid; r != nil {
		out.Raid = &api.Raid{Copies: int(r.Copies), Domain: r.Domain}
	}
	if t.Claimed(at) {
		out.ClaimedBy = &t.ClaimedBy
		out.ClaimedUntil = t.ClaimedUntil.UTC()
	}
	if !t.EscalatedAt.IsZero() {
		out.EscalatedAt = t.EscalatedAt.UTC()
	}
	return out
}

type ticketInput struct {
	Kind        string          `json:"kind"`
	SubjectKind domain.ItemKind `json:"subjectKind"`
	Subject     domain.ID       `json:"subject"`
	PostID      domain.ID       `json:"postId"`    // the post in question, or optionally the post of a comment
	CommentID   domain.ID       `json:"commentId"` // the item
	Text        string          `json:"text"`
	Space       string          `json:"space"`  // the space whose moderators receive a support request
	Policy      string          `json:"policy"` // that a report cites
}

// normalizeSubject lets reports and appeals name their item in the same ways: by subjectKind and subject, by commentId,
// or by postId alone. Afterward subjectKind and subject name it.
func (in *ticketInput) normalizeSubject() {
	switch {
	case in.Kind == "support" || !in.Subject.IsZero():
	case !in.CommentID.IsZero():
		in.SubjectKind = domain.KindComment
		in.Subject = in.CommentID
		if in.Kind == "appeal" { // released clients may send any postId with it
			in.PostID = domain.ID{}
		}
	case in.SubjectKind == 0:
		in.SubjectKind = domain.KindPost
		in.Subject = in.PostID
	}
}

func (g *Handlers) OpenTicket(c *edge.Call) error {
	var in ticketInput
	if err := c.JSON(&in); err != nil {
		return err
	}
	in.normalizeSubject()
	if err := c.Caller.CheckTicketKind(in.Kind); err != nil {
		return err
	}
	paused := c.CheckUnpaused()
	if paused != nil && in.Kind != "report" {
		return paused
	}
	if in.Policy != "" && in.Kind != "report" {
		return domain.InvalidField("policy", "Only a report can cite a policy.")
	}
	if err := domain.CheckTicketText("text", cmp.Or(in.Text, in.Policy)); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	cmd := domain.OpenTicket{Meta: meta, By: c.Caller.Principal(), Text: in.Text}
	slot := c.Caller.User.Slot()
	switch in.Kind {
	case "appeal":
		return g.appealItem(c, &in, meta)
	case "support":
		if !in.Subject.IsZero() || in.SubjectKind != 0 {
			return domain.InvalidField("subject", "A support ticket must not have a subject.")
		}
		if err := c.SelectSpace(in.Space); err != nil {
			return err
		}
		cmd.Kind = domain.TicketSupport
		cmd.Space = c.Slug()
	case "report":
		cmd.Kind = domain.TicketReport
		cmd.Item = in.SubjectKind
		cmd.Subject = in.Subject
		if err := c.CheckApproval(); err != nil {
			return err
		}
		if err := g.fillReportedItem(c, &cmd, in.PostID); err != nil {
			return err
		}
		if cmd.Policy, err = c.Cite(cmd.Space, in.Policy, &cmd.Text); err != nil {
			return err
		}
		if cmd.Policy.IsZero() {
			cmd.Policy = g.TranslatedPolicy(cmd.Space, cmd.Text)
		}
		slot = cmd.Author.Slot()
	default:
		return domain.InvalidField("kind", "The kind must be report, appeal or support.")
	}
	cmd.ID = c.NewID(slot, meta)
	made, err := g.Services.Tickets.OpenTicket(c.Context(), cmd)
	if err != nil {
		return domain.Wrap("gateway.openTicket", err)
	}
	c.SetLocation("/api/tickets/", made.Ticket.ID)
	if paused != nil { // the ticket may have the text, and other people's reports
		made.Ticket = receiptOf(&made.Ticket)
	}
	return g.sendTicket(c, 201, made)
}

// fillReportedItem adds the reported item's author, revision and location to cmd. It fails if the caller cannot see the
// item.
func (g *Handlers) fillReportedItem(c *edge.Call, cmd *domain.OpenTicket, post domain.ID) error {
	if cmd.Subject.IsZero() {
		return domain.InvalidField("subject", "Provide the ID of the post or comment.")
	}
	if !cmd.Item.Judged() {
		return domain.InvalidField("subjectKind", "The kind must be post or comment.")
	}
	item, err := g.loadNewSubject(c, cmd.Kind, cmd.Item, cmd.Subject)
	if err != nil {
		return err
	}
	if cmd.Item == domain.KindComment && !post.IsZero() && item.Post != post {
		return edge.NotFound()
	}
	cmd.Author = item.Author.ID
	cmd.Rev = item.Content.Rev
	cmd.Post = item.Post
	cmd.Space = item.Content.Space
	cmd.Reported = item.AsReported(cmd.Rev)
	return nil
}

func (g *Handlers) sendTicket(c *edge.Call, status int, t domain.TicketChange) error {
	c.SetPosition(t.Position)
	c.SetETag(t.Ticket.Moved)
	seen := c.FilterTicket(t.Ticket, c.Caller.Principal())
	g.refreshExternalReport(c, &seen)
	out := TicketOf(&seen, c.At)
	out.TicketDue = g.dueFor(c, &seen)
	nameTicket(&out, g.NameLookup(c))
	return c.Reply(status, &out)
}

// receiptOf returns only what the sender of a report already knows about its ticket.
func receiptOf(t *domain.Ticket) domain.Ticket {
	return domain.Ticket{
		ID:        t.ID,
		Kind:      t.Kind,
		State:     t.State,
		Outcome:   t.Outcome,
		Item:      t.Item,
		Subject:   t.Subject,
		Space:     t.Space,
		CreatedAt: t.CreatedAt,
		Moved:     t.Moved,
	}
}

// checkDecision returns Invalid for an unknown outcome or an invalid note.
func checkDecision(outcome, note string) error {
	switch outcome {
	case domain.OutcomeApprove, domain.OutcomeReject, domain.OutcomeAnswered:
	default:
		return domain.InvalidField("outcome", "The outcome must be approve, reject or answered.")
	}
	if note == "" {
		return nil
	}
	return domain.CheckTicketText("note", note)
}

// decide decides a ticket in the request's space.
func (g *Handlers) decide(c *edge.Call, cmd domain.DecideTicket) (domain.TicketChange, error) {
	t, err := g.Services.Tickets.Ticket(c.Context(), cmd.ID)
	if err == nil {
		err = g.checkOutcome(c, &t, cmd.By, cmd.Outcome)
	}
	if err == nil {
		err = citeNoticeGround(c, &t, &cmd)
	}
	if err != nil {
		return domain.TicketChange{}, err
	}

	cmd.OnlyOperator, err = c.DecidesOwnAppeal(&t)
	if err != nil {
		return domain.TicketChange{}, err
	}
	return g.storeDecision(c.Context(), c, cmd)
}

// storeDecision sends a decision that has passed all checks. ctx selects its entry in the audit log.
func (g *Handlers) storeDecision(ctx context.Context, c *edge.Call,
	cmd domain.DecideTicket) (domain.TicketChange, error) {
	decided, err := g.Services.Tickets.DecideTicket(ctx, cmd)
	if err == nil {
		g.syncPageTitle(c, &decided.Ticket)
	}
	return decided, err
}

// checkOutcome makes the checks of a decision for which the tickets service lacks the data.
func (g *Handlers) checkOutcome(c *edge.Call, t *domain.Ticket, by domain.Principal, outcome string) error {
	err := c.CheckAppealRank(by.Roles, t)
	if err != nil || outcome != domain.OutcomeApprove || !t.HandledBy(by) {
		return err
	}
	if t.State == domain.TicketOpen { // a resubmitted form must get its original response
		err = g.checkNoticesSeen(c, t)
	}
	if err != nil || t.Subject.IsZero() {
		return err
	}
	if t.Outside != nil {
		if !t.Outside.HasContent() { // the revision that was reported first has expired
			g.refreshExternalReport(c, t)
		}
		return c.CheckApprovable(t.Space, t.Outside.Images)
	} else if !t.Item.Judged() { // external content that was erased
		return nil
	}
	_, content, err := g.item(c, t.Item, t.Subject)
	switch {
	case err == nil && content.Rev == t.Rev:
		return c.CheckApprovable(t.Space, content.Images)
	case domain.KindOf(err) == domain.NotFound:
		return nil
	}
	return err
}

// DecideTicket decides a ticket. If-Match is optional, because a second decision is a conflict anyway.
func (g *Handlers) DecideTicket(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	var in struct {
		Outcome  string  `json:"outcome"`
		Note     string  `json:"note"`
		Policy   string  `json:"policy"`
		Revision *uint32 `json:"revision"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	if err := checkDecision(in.Outcome, in.Note); err != nil {
		return err
	}
	match, err := c.IfMatchOrAny()
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	cmd := domain.DecideTicket{
		Meta:    meta,
		By:      c.Caller.Principal(),
		ID:      id,
		Outcome: in.Outcome,
		Note:    in.Note,
		IfMatch: match,
	}
	if err := citeDecision(c, c.Slug(), in.Policy, &cmd); err != nil {
		return err
	}
	if err := g.checkRevisionSeen(c, revisionField(in.Revision), id); err != nil {
		return err
	}

	changed, err := g.decide(c, cmd)
	if err != nil {
		return domain.Wrap("gateway.decideTicket", err)
	}
	return g.sendTicket(c, 200, changed)
}
