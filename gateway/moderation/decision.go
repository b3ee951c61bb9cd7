package moderation

import (
	"cmp"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// DecideItem records what a moderator of the caller's own system decided about a stored item.
func (g *Handlers) DecideItem(c *edge.Call) error {
	var in api.ExternalDecision
	if err := c.LenientJSON(&in); err != nil {
		return err
	}
	cmd, err := decisionOf(c, &in)
	if err != nil {
		return err
	}
	if err := c.ChargeSpace(1); err != nil {
		return err
	}
	if cmd.Status == domain.Approved {
		item, err := g.Services.External.ExternalItem(c.Context(), cmd.IDs, cmd.Rev)
		if err != nil {
			return domain.Wrap("moderation.DecideItem", err)
		}
		if err := c.CheckApprovable(c.Slug(), item.Text.Images); err != nil {
			return domain.Wrap("moderation.DecideItem", err)
		}
	}
	c.AuditDetail("outcome", in.Decision)
	decided, err := g.Services.Moderation.RecordCallerDecision(c.Context(), cmd)
	if err != nil {
		return domain.Wrap("moderation.DecideItem", err)
	}
	out := g.verdict(&decided, &domain.JudgeText{})
	out.ID = in.ID
	return c.Reply(http.StatusOK, &out)
}

// decisionOf validates a decision, and returns its command.
func decisionOf(c *edge.Call, in *api.ExternalDecision) (cmd domain.RecordCallerDecision, err error) {
	cmd = domain.RecordCallerDecision{
		By:  c.Caller.Principal(),
		Rev: in.Revision,
		IDs: domain.OutsideText{Space: c.Slug(), Key: in.ID, Writer: in.Author.ID},
	}
	var f domain.Fields
	domain.ValidateExternalID(&f, "id", in.ID)
	if in.Author.ID != "" {
		domain.ValidateExternalID(&f, "author.id", in.Author.ID)
	}
	switch in.Decision {
	case domain.OutcomeApprove:
		cmd.Status = domain.Approved
	case domain.OutcomeReject:
		cmd.Status = domain.Rejected
		cmd.Reason = in.Reason
	default:
		f.Add("decision", "The decision must be approve or reject.")
	}
	if cmd.Status == domain.Rejected && in.Policy != "" {
		cmd.Policy, err = c.Cite(c.Slug(), in.Policy, &cmd.Reason)
	}
	if err = cmp.Or(f.Err(), err, domain.CheckReason(cmp.Or(cmd.Reason, in.Reason))); err == nil {
		cmd.Meta, err = c.Meta()
	}
	return cmd, err
}
