package tickets

import (
	"errors"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// replyOutcome is the value of the button "Approve and reply".
const replyOutcome = "reply"

// wantsReply reports whether a decision form has a public reply. The plain Approve button sends a typed reply too,
// because the text would otherwise be lost.
func wantsReply(f *edge.Form) bool {
	return f.Get("outcome") == replyOutcome || strings.TrimSpace(f.Get("reply")) != ""
}

func acceptsReply(t *domain.Ticket) bool {
	return t.Kind == domain.TicketHeld && !t.Subject.IsZero() &&
		(t.Item == domain.KindComment || t.Item == domain.KindPost)
}

// OffersReply reports whether the decision form has a field for a public reply.
func (v *reviewView) OffersReply() bool {
	return v.Reply != "" || (acceptsReply(&v.Ticket) && v.Item != nil && v.Item.ThreadStatus == "" && !v.Crisis())
}

// approveAndReply approves a ticket's item, and replies to it in public. The two commands go to different services. If
// the second fails, the page keeps the text, and sending it again skips the approval.
func (g *Handlers) approveAndReply(c *edge.Call, m domain.Meta, f *edge.Form,
	id domain.ID) (change domain.TicketChange, err error) {
	t, _, err := g.loadAsModerator(c, id)
	if err != nil {
		return change, err
	}
	if err := checkReply(c, &t, f); err != nil {
		return change, err
	}

	change.Ticket = t
	if t.State != domain.TicketClosed || t.Outcome != domain.OutcomeApprove {
		if change, err = g.decideByForm(c, m, f, id, domain.OutcomeApprove); err != nil {
			return change, err
		}
		c.AwaitVisible(change.Position) // readers must not get the reply first
	}

	post := t.Subject
	reply := api.NewEmbedComment{Text: f.Get("reply"), Format: domain.Markdown}
	if t.Item == domain.KindComment {
		post = g.ThreadOf(t.Post).Root
		reply.ParentID = t.Subject
	}
	_, err = g.content.Reply(c, post, &reply)
	if domain.KindOf(err) == domain.NotFound { // that error's page would lose the text
		err = domain.InvalidField("reply", "The topic was deleted.")
	}
	return change, err
}

// checkReply finds what would refuse a reply, before anything is approved.
func checkReply(c *edge.Call, t *domain.Ticket, f *edge.Form) error {
	approves := f.Get("outcome") == replyOutcome || f.Get("outcome") == domain.OutcomeApprove
	if !approves || !acceptsReply(t) {
		return domain.InvalidField("reply", "A public reply needs an approval. To reject, clear the reply first.")
	}

	err := domain.CheckComment(f.Get("reply"))
	if invalid, ok := errors.AsType[*domain.Error](err); ok && len(invalid.Fields) > 0 {
		return domain.InvalidField("reply", "%s", invalid.Fields[0].Message)
	}
	if err != nil {
		return err
	}
	return c.CheckSanction()
}
