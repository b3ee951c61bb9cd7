package hooks

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// ticketAlert queues the events for a ticket that has opened or become urgent. A ticket that opens as urgent has both.
func (s *service) ticketAlert(tx *shard.Tx, ev *domain.Event, alert *domain.TicketAlert) error {
	publish := func(event string) {
		s.publish(tx, &domain.WebhookEvent{
			ID:     eventID(ev, event),
			Type:   event,
			At:     ev.At,
			Space:  alert.Space,
			Ticket: alert,
		})
	}

	if alert.Opened {
		publish(domain.HookTicketOpened)
	}
	if alert.Urgent() {
		publish(domain.HookTicketUrgent)
	}
	return nil
}
