package hooks

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// sanctionChanged reports that a sanction was created or lifted, and follows its erasure.
func (s *service) sanctionChanged(tx *shard.Tx, ev *domain.Event, c *domain.SanctionChanged) error {
	sanction := &c.Sanction
	e := domain.WebhookEvent{
		At:           ev.At,
		Author:       sanction.Author,
		Space:        sanction.Space,
		Reason:       sanction.Reason,
		Until:        sanction.Until,
		Human:        !sanction.Automatic,
		Sanction:     sanction.ID,
		SanctionKind: sanction.Kind,
		ServerWide:   sanction.ServerWide,
	}
	switch c.Change {
	case domain.SanctionCreated:
		e.Type = domain.HookSanctionCreated
		e.Statement = sanction.Statement()
	case domain.SanctionLifted:
		e.Type = domain.HookSanctionLifted
	default:
		if sanction.Erased {
			eachEventAbout(tx, sanction.ID, eraseEvent)
		} else if sanction.Reason == "" { // a ban or mute outlasts its account, without the reason
			eachEventAbout(tx, sanction.ID, removeReason)
		}
		return nil
	}

	if sanction.External {
		e.Outside = &domain.OutsideText{Space: sanction.Space, Writer: sanction.ExternalID}
	}
	e.ID = eventID(ev, e.Type)
	s.publish(tx, &e)
	return nil
}
