// Package tickets is the service that owns cases for human review: held content, user reports and support requests. A
// ticket about an item is stored in the slot of the item's author, like the decisions that it may overturn.
package tickets

import (
	"encoding/binary"

	"ticketing/actors/totals"
	"ticketing/domain"
	"ticketing/internal/raid"
	"ticketing/runtime/shard"
)

// Name is the service's name.
const Name = "tickets"

// New returns the specification of the tickets service. raids is the node's raid detector.
func New(raids *raid.Detector) shard.Spec {
	s := &service{raids: raids}
	return shard.Spec{
		Service: Name,
		Handlers: append(s.noticeHandlers(),
			shard.Command(opOpen, s.open),
			shard.Command(opDecide, s.decide),
			shard.Query(opTicket, s.ticket),
			shard.Command(opClaim, s.claim),
			shard.Command(opRelease, s.release),
			shard.Command(opNote, s.note),
			shard.Command(opEscalate, s.escalate),
			shard.Query(opCase, s.timeline),
			shard.Command(opUndo, s.undo),
			shard.Command(opSeparateCopy, s.separateCopy),
			shard.Query(opSpaceTickets, s.spaceTickets),
			shard.Command(opEraseTickets, s.eraseTickets),
			shard.Command(opEraseAccount, eraseAccount),
			shard.Command(opEraseReasons, eraseOldReasons),
			shard.Query(opSpares, spares),
			shard.Command(opExpire, expire),
			shard.Command(opLeaveQueue, leaveQueue),
			shard.Command(opSyncBio, syncBio),
			shard.Command(opRecordProfileRemoval, recordProfileRemoval),
			shard.Command(opOpenSignUp, openSignUp),
			shard.Command(opRestoreSignUp, restoreSignUp),
			shard.Command(opRecordLinks, recordLinks),
			shard.Query(opAuthorLinks, authorLinks),
			shard.Command(opMarkDistinct, markDistinct),
			shard.Command(opEraseAuthor, eraseExternalAuthor),
			shard.Command(opChangeAuthorNote, changeAuthorNote),
			shard.Query(opAuthorNotes, authorNotes),
			shard.Query(opExternalTickets, s.externalTickets),
			shard.BackfillHandler(),
			totals.Handler(),
		),
		Subscriptions: []shard.Subscription{{
			Producer: "moderation", Route: shard.ByAuthor,
			On: map[domain.EventType]shard.EventHandler{
				domain.EvModerated:   shard.On(s.moderated),
				domain.EvPostDecided: shard.On(s.moderated),
				domain.EvItemMoved:   shard.On(itemMoved),
				domain.EvRuleSurge:   shard.On(s.ruleSurged),
				domain.EvWithdrawn:   shard.On(s.contentWithdrawn),

				domain.EvOriginalErased:    shard.On(originalErased),
				domain.EvSanctionChanged:   shard.On(s.sanctionChanged),
				domain.EvReportPrioritized: shard.On(s.reportPrioritized),

				domain.EvRaidCandidate: shard.On(s.raidCandidate),
				domain.EvRaidCopyLeft:  shard.On(s.raidCopyLeft),

				domain.EvErasureBarrier: shard.PassBarrier,
			},
		}, {
			// These events have no author, so they go to slot 0.
			Producer: domain.ServiceControl, Shards: 1, Route: shard.ByAuthor,
			On: map[domain.EventType]shard.EventHandler{
				domain.EvPluginChanged:   shard.On(s.pluginChanged),
				domain.EvLearningChanged: shard.On(learningChanged),
				domain.EvTrialStarted:    shard.On(trialStarted),
			},
		}},
		Tidy: s.cleanup,

		HasDeletedData: hasDeletedData,
		Export:         export,
		Eraser:         eraser(),
	}
}

// The service's tables.
const (
	tableTicket  = 't' // ticket id → Ticket
	tableOpen    = 'o' // slot, ticket kind(1), subject id → id of the open or expired ticket about the subject
	tableEntry   = 'e' // ticket id, number(4) → TicketEntry
	tableAppeal  = 'a' // author id, subject id, revision(4), and after the first appeal its id → id of the appeal
	tableOutside = 'x' // author id, subject id, revision(4), ticket id → id of a ticket with external content
)

func key(id domain.ID) shard.Key { return shard.KeyOf(tableTicket, id) }

func openKey(author domain.ID, kind domain.TicketKind, subject domain.ID) shard.Key {
	return shard.KeyAt(tableOpen, author.Slot(), []byte{byte(kind)}, subject[:])
}

// subjectKey is openKey, but indexes a report about a profile, which has no subject, by its user. Before format 9, all
// profiles in a slot shared one key. A ticket that is open under that key keeps it.
func subjectKey(tx *shard.Tx, author domain.ID, kind domain.TicketKind, subject domain.ID) shard.Key {
	k := openKey(author, kind, subject)
	if kind != domain.TicketReport || !subject.IsZero() {
		return k
	}

	var id domain.ID
	var t domain.Ticket
	if tx.Get(k, &id) && tx.Get(key(id), &t) && t.Author == author {
		return k
	}
	return openKey(author, kind, author)
}

// aboutKey returns the key that indexes an open ticket by its subject, or nil if it has no such entry.
func aboutKey(tx *shard.Tx, t *domain.Ticket) shard.Key {
	switch {
	case t.Kind == domain.TicketSupport, t.Raid != nil, !t.Sanction.IsZero(), t.Unattached:
		return nil
	case t.Item.OfAccount(): // it has no subject, but a ban must find it
		return openKey(t.Author, t.Kind, t.ID)
	case t.Kind == domain.TicketRule:
		return openKey(domain.ID{}, t.Kind, ruleSubject(t.Rule))
	}
	return subjectKey(tx, t.Author, t.Kind, t.Subject)
}

func entryKey(ticket domain.ID, n uint32) shard.Key {
	return binary.BigEndian.AppendUint32(shard.KeyOf(tableEntry, ticket), n)
}

func appealKey(author, subject domain.ID, rev uint32) shard.Key {
	return binary.BigEndian.AppendUint32(shard.KeyOf(tableAppeal, author, subject[:]), rev)
}

// export emits all tickets, sanctions and author links, to bootstrap a read model.
func export(v *shard.View, emit func(domain.EventData) error) (err error) {
	v.Scan(nil, func(k shard.Key, decode func(any)) bool {
		if k.Table() == tableSanction {
			err = exportSanction(decode, emit)
			return err == nil
		}
		if k.Table() == tableLinks {
			var s storedLinks
			decode(&s)
			err = emit(linksEvent(s.AuthorLinks))
			return err == nil
		}
		if k.Table() != tableTicket {
			return true
		}
		var t domain.Ticket
		decode(&t)
		err = emit(&domain.TicketOpened{Ticket: t})
		return err == nil
	})
	return err
}
