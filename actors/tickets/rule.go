package tickets

import (
	"encoding/binary"
	"fmt"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// ruleTickets is the slot in which the tickets about rules live: control has no slots, and events of it are routed to
// the first.
const ruleTickets domain.Slot = 0

// aboutRule stands for a rule where other tickets have their subject.
func aboutRule(rule string) domain.ID {
	return domain.NewID(ruleTickets, domain.ID{}.Time(), domain.Hash64([]byte("rule"), []byte(rule)))
}

// pluginChanged opens a ticket for operators when a version is put into quarantine, or given up with one configuration.
// While one about the rule is open, it joins that.
func (s *service) pluginChanged(tx *shard.Tx, ev *domain.Event, e *domain.PluginChanged) error {
	c := &e.Change
	var text string
	switch {
	case c.To == domain.VersionQuarantined:
		text = fmt.Sprintf("The version %s of the rule %s was %s and is in quarantine until %s: %s.", c.Version, c.Name, c.From, c.Until.UTC().Format("15:04:05 UTC"), c.Why)
	case c.GivenUp != "":
		text = fmt.Sprintf("The version %s of the rule %s goes on %s.", c.Version, c.Name, c.Why)
	default:
		return nil
	}
	if t, ok := openAbout(tx, domain.ID{}, domain.TicketRule, aboutRule(c.Name)); ok {
		if t.Notes >= domain.MaxTicketNotes {
			return nil
		}
		t.Notes++
		record(tx, &t, domain.TicketEntry{Kind: domain.EntryNote, Text: text})
		changed(tx, &t)
		return nil
	}
	t := domain.Ticket{ID: domain.NewID(ruleTickets, tx.At(), domain.Hash64([]byte("quarantine"), []byte(c.Name), binary.BigEndian.AppendUint64(nil, ev.Seq))),
		Kind: domain.TicketRule, State: domain.TicketOpen, Rule: c.Name, Text: text, CreatedAt: tx.At()}
	tx.Put(openKey(domain.ID{}, t.Kind, aboutRule(c.Name)), t.ID)
	record(tx, &t, domain.TicketEntry{Kind: domain.EntryOpened, Text: text})
	put(tx, &t)
	tx.Emit(&domain.TicketOpened{Ticket: t})
	return nil
}
