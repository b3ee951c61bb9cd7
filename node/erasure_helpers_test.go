package node

import (
	"context"
	"encoding/binary"
	"testing"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// reportExternal stores external content, and returns the ticket of a report about it.
func reportExternal(n *Node, text domain.OutsideText, retry func(string, func(context.Context) error)) domain.Ticket {
	now, author := time.Now().UTC().Truncate(time.Millisecond), text.Author().ID
	retry("the item", func(ctx context.Context) error {
		return n.moderation.StorePublished(ctx, domain.Meta{}, domain.JudgeText{Text: text, Rev: 1})
	})
	var opened domain.TicketChange
	retry("the report", func(ctx context.Context) (err error) {
		opened, err = n.Services().Tickets.OpenTicket(ctx, domain.OpenTicket{ID: domain.NewID(author.Slot(), now, 1),
			By: domain.Principal{ID: domain.NewID(1, now, 2)}, Kind: domain.TicketReport, Text: "They spit.", Rev: 1,
			Item: domain.KindText, Subject: domain.ScopedItemID(text.ItemID(), author), Author: author, Outside: &text,
			Space: text.Space})
		return err
	})
	return opened.Ticket
}

func ticketsIn(n *Node, space string) int {
	page, err := n.query.Tickets(context.Background(), domain.TicketFilter{Spaces: []string{space}}, domain.Page{})
	if err != nil {
		return -1
	}
	return len(page.Tickets)
}

// succeeds calls a service with a timeout. NotFound means that an earlier attempt has succeeded.
func succeeds(ctx context.Context, call func(context.Context) error) bool {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	err := call(ctx)
	return err == nil || domain.KindOf(err) == domain.NotFound
}

// parkTicketEvent puts the event that opened a ticket into the dead letters of the first moderation shard.
func parkTicketEvent(t *testing.T, nodes []*Node, ticket domain.Ticket) {
	letter := wire.Marshal(map[int]any{1: "tickets", 2: 0, 3: 9000, 4: domain.EvTicketOpened, 5: ticket.ID,
		6: wire.Marshal(&domain.TicketOpened{Ticket: ticket}), 7: "failed", 8: ticket.CreatedAt})
	key := binary.BigEndian.AppendUint64([]byte("tickets/\x00\x00"), 9000)
	eventually(t, "the dead letter", func() bool {
		for _, n := range nodes {
			m, err := shard.ReadMeta(n.store.State(moderation.Name), store.NewShardID(4, 0))
			if g := n.replicaOf(shardKey{moderation.Name, 0}); err == nil && g != nil && g.actor.Leading() {
				entry := wire.AppendEntryHeader(nil, wire.EntryHeader{Base: m.Base, Time: m.Time, Head: m.Head})
				_, _, _ = g.replica.Propose(wire.AppendSet(entry, byte(store.KindDead), key, letter))
			}
		}
		letters, err := nodes[0].DeadLetters(t.Context(), 10)
		return err == nil && len(letters) == 1
	})
}
