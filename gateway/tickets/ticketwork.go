package tickets

import (
	"cmp"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// answerTicket responds with a changed ticket, or returns err wrapped with op.
func (g *Handlers) answerTicket(c *edge.Call, op string, t domain.TicketChange, err error) error {
	if err != nil {
		return domain.Wrap(op, err)
	}
	return g.sendTicket(c, 200, t)
}

func (g *Handlers) ClaimTicket(c *edge.Call) error {
	id, meta, err := c.Command(nil)
	if err != nil {
		return err
	}
	t, err := g.Services.Tickets.ClaimTicket(c.Context(), domain.ClaimTicket{
		Meta: meta,
		By:   c.Caller.Principal(),
		ID:   id,
	})
	return g.answerTicket(c, "gateway.claimTicket", t, err)
}

func (g *Handlers) ReleaseTicket(c *edge.Call) error {
	id, meta, err := c.Command(nil)
	if err != nil {
		return err
	}
	t, err := g.Services.Tickets.ReleaseTicket(c.Context(), domain.ReleaseTicket{
		Meta: meta,
		By:   c.Caller.Principal(),
		ID:   id,
	})
	return g.answerTicket(c, "gateway.releaseTicket", t, err)
}

func (g *Handlers) UndoTicket(c *edge.Call) error {
	id, meta, err := c.Command(nil)
	if err != nil {
		return err
	}
	t, err := g.undo(c, meta, id)
	return g.answerTicket(c, "gateway.undoTicket", t, err)
}

// undo reverts the caller's decision on a ticket. It returns Conflict if the item has since been edited or deleted.
func (g *Handlers) undo(c *edge.Call, meta domain.Meta, id domain.ID) (none domain.TicketChange, err error) {
	t, err := g.Services.Tickets.Ticket(c.Context(), id)
	if err != nil {
		return none, err
	}
	who, err := c.In(t.Space)
	if err != nil {
		return none, err
	}
	if by := who.Principal(); t.Undoable(by, c.At) && !t.Subject.IsZero() {
		stands, err := g.decisionIsCurrent(c, &t)
		if err != nil {
			return none, err
		}
		if !stands {
			return none, domain.Errorf(domain.Conflict,
				"The %s has since been edited or deleted, so this decision cannot be undone.", t.Item)
		}
	}
	if t.Undoable(who.Principal(), c.At) && t.Outcome == domain.OutcomeReject && t.Kind != domain.TicketAppeal {
		if err := g.checkNoticesSeen(c, &t); err != nil {
			return none, err
		}
	}

	ctx := c.AuditItem("ticket", id.String())
	undone, err := g.Services.Tickets.UndoTicket(ctx, domain.UndoTicket{Meta: meta, By: who.Principal(), ID: id})
	if err != nil {
		return none, err
	}

	g.syncPageTitle(c, &undone.Ticket)
	return undone, g.withdrawRaidTexts(domain.WithoutAudit(ctx), meta, who.Principal(), &t)
}

// decisionIsCurrent reports whether a closed ticket's decision still applies to its item's current revision. A report
// that did not end in a rejection left the item unchanged, so later edits do not matter.
func (g *Handlers) decisionIsCurrent(c *edge.Call, t *domain.Ticket) (bool, error) {
	_, content, err := g.itemOf(c, t)
	switch {
	case err != nil, content.Deleted:
		return false, err
	case content.Rev == t.Rev, t.Kind == domain.TicketReport && t.Outcome != domain.OutcomeReject,
		t.Kind == domain.TicketReport && !content.Visible(): // an undo restores the published revision
		return true, nil
	}
	decided, err := g.Services.Moderation.Decisions(c.Context(), t.Author, t.Subject)
	return slices.ContainsFunc(decided, func(d domain.Decision) bool { return d.Ticket == t.ID && d.Rev == content.Rev }), err
}

// NoteTicket adds an internal note to a ticket. If "visible" is set, or the caller is the opener, it adds a message
// instead.
func (g *Handlers) NoteTicket(c *edge.Call) error {
	var in struct {
		Text    string `json:"text"`
		Visible bool   `json:"visible"`
	}
	id, meta, err := c.Command(&in)
	if err != nil {
		return err
	}
	if err := domain.CheckTicketText("text", in.Text); err != nil {
		return err
	}
	t, err := g.Services.Tickets.NoteTicket(c.Context(), domain.NoteTicket{
		Meta:    meta,
		By:      c.Caller.Principal(),
		ID:      id,
		Text:    in.Text,
		Visible: in.Visible,
	})
	return g.answerTicket(c, "gateway.noteTicket", t, err)
}

// readTicketText parses and validates a ticket command whose body has only a text.
func readTicketText(c *edge.Call) (id domain.ID, meta domain.Meta, text string, err error) {
	var in struct {
		Text string `json:"text"`
	}
	if id, meta, err = c.Command(&in); err == nil {
		err = domain.CheckTicketText("text", in.Text)
	}
	return id, meta, in.Text, err
}

func (g *Handlers) EscalateTicket(c *edge.Call) error {
	id, meta, text, err := readTicketText(c)
	if err != nil {
		return err
	}
	t, err := g.Services.Tickets.EscalateTicket(c.Context(), domain.EscalateTicket{
		Meta: meta,
		By:   c.Caller.Principal(),
		ID:   id,
		Text: text,
	})
	return g.answerTicket(c, "gateway.escalateTicket", t, err)
}

// appealItem appeals the decision on an item, which need not have a ticket.
func (g *Handlers) appealItem(c *edge.Call, in *ticketInput, meta domain.Meta) error {
	if in.Subject.IsZero() {
		return domain.InvalidField("postId", "Provide postId for a post, or commentId for a comment.")
	}
	if !in.SubjectKind.Judged() {
		return domain.InvalidField("subjectKind", "The kind must be post or comment.")
	}
	cmd := domain.OpenTicket{Meta: meta, Item: in.SubjectKind, Subject: in.Subject, Text: in.Text}
	if cmd.Item == domain.KindComment {
		cmd.Post = in.PostID
	}
	return g.appeal(c, cmd)
}

// appeal opens an appeal, and responds with its ticket.
func (g *Handlers) appeal(c *edge.Call, cmd domain.OpenTicket) error {
	made, err := g.openAppeal(c, cmd)
	if err != nil {
		return err
	}
	c.SetLocation("/api/tickets/", made.Ticket.ID)
	return g.sendTicket(c, 201, made)
}

// openAppeal opens an appeal against the last decision about the caller's own item. It goes to the moderators of the
// item's current space, even if the caller cannot read that space.
func (g *Handlers) openAppeal(c *edge.Call, cmd domain.OpenTicket) (none domain.TicketChange, err error) {
	const op = "gateway.openAppeal"
	hit, content, err := g.existingItem(c, cmd.Item, cmd.Subject)
	if err != nil {
		return none, domain.Wrap(op, err)
	}
	if hit.Comment != nil {
		if !cmd.Post.IsZero() && cmd.Post != hit.Comment.Post {
			return none, edge.NotFound()
		}
		cmd.Post = hit.Comment.Post
	}
	cmd.Author = authorOf(hit)
	cmd.Space = content.Space
	viewer, err := c.ViewerIn(cmd.Space)
	switch own := cmd.Author == c.Caller.User; {
	case err != nil && !(own && c.OutOfReach(cmp.Or(cmd.Post, cmd.Subject), cmd.Space, err)):
		return none, err
	case !own && !viewer.Sees(cmd.Author) && !content.Visible():
		return none, edge.NotFound()
	case !own:
		return none, domain.CodeNotAuthor.Errorf("Only the author can appeal.")
	case content.Status != domain.Rejected:
		return none, domain.CodeNothingToAppeal.Errorf("You can only appeal content that was rejected or removed.")
	}
	decided, err := g.Services.Moderation.Decisions(c.Context(), cmd.Author, cmd.Subject)
	if err != nil {
		return none, domain.Wrap(op, err)
	}
	if n := len(decided); n > 0 {
		cmd.Origin = decided[n-1].Ticket
		cmd.OriginBy = decided[n-1].By
	}
	cmd.Kind = domain.TicketAppeal
	cmd.Rev = content.Rev
	cmd.By = c.Caller.Principal()
	cmd.ID = c.NewID(cmd.Author.Slot(), cmd.Meta)
	made, err := g.Services.Tickets.OpenTicket(c.Context(), cmd)
	return made, domain.Wrap(op, err)
}
