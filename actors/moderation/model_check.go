package moderation

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A stateless check stores no content, so it cannot wait in a shard's queue. The shard only says that the local model
// should see it, and the node that has the request applies the answer. External endpoints never get such a text.

// modelCheck returns the request to the local model for a stateless check, or nil if no route selects it. If a clean
// answer would release the content, the request includes the verdict for that case.
func (s *service) modelCheck(tx *shard.Tx, d *domain.Decision, item *domain.Item,
	sanction *domain.Sanction) *domain.ModelCheck {
	routes := s.modelRoutes(&tx.View)
	for i := range routes {
		route := &routes[i]
		if route.Format != domain.ModelFormatLocal || !routable(d, item) {
			continue
		}
		check := &domain.ModelCheck{Endpoint: route.Name, Trigger: route.trigger(d, item)}
		if check.Trigger == "" {
			continue
		}
		if held := route.heldByScore(d); route.Release && held != nil {
			outcomes := slices.Clone(d.Rules)
			for i := range outcomes {
				outcomes[i].Exempt = outcomes[i].Exempt || slices.Contains(held, outcomes[i].Rule)
			}
			released := conclude(item, outcomes)
			released.ID = d.ID
			released.Kind = d.Kind
			s.holdUntrustedAuthor(released, item, sanction)
			if released.Status == domain.Approved {
				released.SetApplied(requestedMessages(released), nil)
				check.Released = new(released.Verdict())
			}
		}
		return check
	}
	return nil
}

// ApplyModelAnswer returns the verdict of a stateless check after the local model's answer or failure. The answer has
// the same effects as on stored content, except that no rule reads it. v.ModelCheck must not be nil. If the status
// changes, the caller corrects the author's counts with [Client.RecountCheck].
func ApplyModelAnswer(v domain.Verdict, s *domain.ModelSettings, a *domain.ModelAnswer) domain.Verdict {
	r := ModelRequest{Hold: s.Hold, HoldOnFailure: s.OnFailure == domain.ModelFailureHold}
	o := modelOutcome(&r, a)
	switch {
	case v.ModelCheck.Released != nil && releases(a):
		v = *v.ModelCheck.Released
	case o.Action == domain.ActionHold && v.Action < domain.ActionHold:
		v.Action = domain.ActionHold
		v.Messages = nil
		_, v.Reason = outcomeReason(&o, "")
		if v.MentionsSelfHarm() {
			v.Reason = neutralHoldMessage
		}
	}
	v.AddLabels(a.Labels)
	v.ModelCheck = nil
	v.ModelResult = a.Result()
	return v
}

type recountCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Space       string        `cbor:"2,keyasint,omitempty"`
	Author      domain.ID     `cbor:"3,keyasint"`
	From        domain.Status `cbor:"4,keyasint"`
	To          domain.Status `cbor:"5,keyasint"`
}

// recountCheck moves one stateless check from one status to another in its author's counts.
func recountCheck(tx *shard.Tx, c *recountCommand) (struct{}, error) {
	if tx.Has(countsKey(c.Space, c.Author)) { // else the author or the space was erased in the meantime
		recount(tx, &domain.Decision{Space: c.Space, Author: c.Author, Status: c.To}, c.From)
	}
	return struct{}{}, nil
}

// RecountCheck corrects an author's counts after the model has held or released a stateless check. Without it, content
// that the model holds would make its author an established one.
func (c Client) RecountCheck(ctx context.Context, text *domain.OutsideText, from, to domain.Status) error {
	cmd := &recountCommand{Space: text.Space, Author: text.Author().ID, From: from, To: to}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.Author.Slot(), opRecountCheck, cmd)
	return err
}
