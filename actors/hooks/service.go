// Package hooks is the service that owns webhooks. It subscribes to other services' events and keeps a bounded queue of
// pending events for each webhook, so an unreachable endpoint never prevents an event log from being trimmed. It sends
// nothing itself: package webhook, on the leader's node, reads the queues and reports the results.
//
// The service has one shard, which gives the events of an item a total order. All events about content and tickets come
// from the moderation service, whose log has decisions, reports and appeals in causal order.
package hooks

import (
	"encoding/binary"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Name is the service's name.
const Name = "hooks"

// Shards is the service's number of shards.
const Shards = 1

// New returns the specification of the hooks service. news is called when there may be events to send, possibly before
// they are committed. It must not block.
func New(producers int, news func()) shard.Spec {
	s := &service{news}
	return shard.Spec{
		Service: Name,
		Handlers: []shard.Handler{
			shard.Command(opSet, s.set),
			shard.Command(opRotate, s.rotate),
			shard.Command(opChangeCredential, s.changeCredential),
			shard.Command(opDelete, s.delete),
			shard.Command(opTest, s.test),
			shard.Command(opReplay, s.replay),
			shard.Query(opList, s.list),
			shard.Query(opEvents, s.events),
			shard.Query(opSpooled, s.spooledEvents),
			shard.Command(opReport, s.report),
			shard.Essential(shard.Command(opAnnounce, s.announceProblem)), // the problem may be a full disk
			shard.Query(opSpaceEvents, spaceEvents),
			shard.Command(opEraseEvents, eraseEvents),
			shard.BackfillHandler(),
		},
		Subscriptions: []shard.Subscription{{
			Producer: "moderation", Shards: producers, Route: toOnlyShard,
			On: map[domain.EventType]shard.EventHandler{
				domain.EvModerated:   shard.On(s.moderated),
				domain.EvPostDecided: shard.On(s.moderated),
				domain.EvDisputed:    shard.On(s.disputed),
				domain.EvWithdrawn:   shard.On(s.withdrawn),

				domain.EvNoticeDecided: shard.On(s.noticeDecided),
				domain.EvThreadChanged: shard.On(s.threadChanged),
				domain.EvThreadMoved:   shard.On(s.threadMoved),
				domain.EvTicketAlert:   shard.On(s.ticketAlert),

				domain.EvExternalErased:  shard.On(s.externalErased),
				domain.EvOriginalErased:  shard.On(originalErased),
				domain.EvErasureBarrier:  shard.PassBarrier,
				domain.EvSanctionChanged: shard.On(s.sanctionChanged),
			},
		}, {
			Producer: "users", Shards: producers, Route: toOnlyShard,
			On: map[domain.EventType]shard.EventHandler{domain.EvUserChanged: shard.On(s.userChanged)},
		}, {
			Producer: domain.ServiceControl, Shards: 1, Route: toOnlyShard,
			On: map[domain.EventType]shard.EventHandler{domain.EvPluginChanged: shard.On(s.pluginChanged)},
		}},
		Tidy:   s.cleanup,
		Eraser: eraser(),
	}
}

// toOnlyShard routes every event to the service's only shard.
func toOnlyShard(*domain.Event) domain.Slot { return 0 }

type service struct{ wakeSender func() }

// The service's tables. All keys are in slot 0.
const (
	tableWebhook   = 'w' // id → Webhook, without its spool
	tableSpool     = 's' // id → WebhookSpool
	tableEvent     = 'e' // id, number(8) → WebhookEvent
	tableDelivery  = 'd' // id, number(8) → Delivery; absent before the first attempt
	tableNumbering = 'n' // id → numbering; absent before a restore or a recovery
	tableInterests = 'i' // space slug, or empty for all spaces → []interest, the webhooks' subscriptions
	tableAbout     = 'a' // id of an item, sanction or account, webhook id, number(8) → true; see deletion.go
	tableSuspended = 'u' // user id → end of the suspension that was last reported
	tableUnreached = 'p' // name of a health check → time of its last announcement, if that reached no chat
)

func at(table byte, rest ...[]byte) shard.Key { return shard.KeyAt(table, 0, rest...) }

func interestsKey(space string) shard.Key { return at(tableInterests, []byte(space)) }

func webhookKey(id domain.ID) shard.Key { return at(tableWebhook, id[:]) }

func spoolKey(id domain.ID) shard.Key { return at(tableSpool, id[:]) }

func eventKey(id domain.ID, n uint64) shard.Key {
	return binary.BigEndian.AppendUint64(at(tableEvent, id[:]), n)
}

func deliveryKey(id domain.ID, n uint64) shard.Key {
	return binary.BigEndian.AppendUint64(at(tableDelivery, id[:]), n)
}
