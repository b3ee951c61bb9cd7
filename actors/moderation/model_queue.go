package moderation

import (
	"cmp"
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// modelPollLimit is how many requests of each endpoint a poll returns.
const modelPollLimit = 2 * domain.MaxModelConcurrency

// A ModelRequest is a queued call to an external model. It holds no content, which stays in the decision's evidence. It
// has its own copy of the settings that decide its outcome, so that it can finish after its endpoint was deleted.
type ModelRequest struct {
	Decision domain.ID `cbor:"1,keyasint"`
	Endpoint string    `cbor:"2,keyasint"`
	Space    string    `cbor:"3,keyasint,omitempty"`
	Trigger  string    `cbor:"4,keyasint"`
	At       time.Time `cbor:"5,keyasint"`
	// Told is that of the decision. It differs once a raid or a removal has overwritten the decision.
	Told time.Time `cbor:"6,keyasint,omitzero"`
	// Waiting means that the decision was announced as pending, so the content is unpublished and has no ticket.
	Waiting       bool     `cbor:"7,keyasint,omitempty"`
	Hold          bool     `cbor:"8,keyasint,omitempty"`
	HoldOnFailure bool     `cbor:"9,keyasint,omitempty"`
	Release       []string `cbor:"10,keyasint,omitempty"` // the rules whose holds a clean answer lifts

	HoldOnRefusal bool      `cbor:"11,keyasint,omitempty"`
	Sender        domain.ID `cbor:"12,keyasint,omitzero"` // the author, or the user whose report caused the request

	LimitedScore uint16 `cbor:"16,keyasint,omitempty"` // see [LimitedScore]

	Embed bool `cbor:"13,keyasint,omitempty"` // a learned model needs the embedding

	AllowSwearing bool `cbor:"15,keyasint,omitempty"` // the rules allow swearing
	Crisis        bool `cbor:"14,keyasint,omitempty"` // see [domain.Decision.Crisis]
}

// Account identifies whose share of the queue, the calls and the budget a request uses. Requests without a Sender share
// one account with the others in their slot.
func (r *ModelRequest) Account() domain.ID {
	return cmp.Or(r.Sender, domain.NewID(r.Decision.Slot(), time.Time{}, 0))
}

// Urgent reports whether the end of the request decides if readers see the content, even if no answer comes. Other
// requests can outlast an outage.
func (r *ModelRequest) Urgent() bool { return r.Waiting || r.HoldOnFailure }

func modelRequestKey(decision domain.ID) shard.Key { return shard.KeyOf(tableModelQueue, decision) }

// modelIndex is the leader's in-memory index of a shard's queue. The stored requests are in their authors' slots, where
// they survive resharding but take a seek per slot to list. The index may have requests that no longer exist.
type modelIndex struct {
	queues   map[string][]ModelRequest // by endpoint, oldest first; nil until it is first needed
	overflow map[string]uint64         // requests that did not fit since the last poll, by endpoint
	// changes is also stored with each change. If the stored count differs, a change was not committed.
	changes uint64
}

func modelChangesKey() shard.Key { return shard.KeyAt(tableModelChanges, 0) }

func (x *modelIndex) changed(tx *shard.Tx) {
	x.changes++
	tx.Put(modelChangesKey(), x.changes)
}

// modelQueues returns the index of the shard that has a slot.
func (s *service) modelQueues(v *shard.View, in domain.Slot) map[string][]ModelRequest {
	x := &s.modelIndex
	changes := uint64(0)
	v.Get(modelChangesKey(), &changes)
	if x.queues != nil && x.changes == changes {
		return x.queues
	}

	queues := map[string][]ModelRequest{}
	index := in.Shard(s.shards)
	keys := v.Scanner(nil)
	defer keys.Close()
	for slot := slotOf(index, s.shards); slot < slotOf(index+1, s.shards); slot++ {
		keys.Scan(shard.KeyAt(tableModelQueue, slot), nil, func(k shard.Key, _ []byte) bool {
			var r ModelRequest
			v.Get(slices.Clone(k), &r)
			queues[r.Endpoint] = append(queues[r.Endpoint], r)
			return true
		})
	}

	for _, queue := range queues {
		slices.SortStableFunc(queue, func(a, b ModelRequest) int { return a.At.Compare(b.At) })
	}

	x.queues = queues
	x.changes = changes
	return queues
}

// enqueue stores a request, and reports whether the shard's share of the endpoint's queue had room. An account may not
// have more requests than there are free places, so it can never fill the queue for others.
func (s *service) enqueue(tx *shard.Tx, route *modelRoute, r *ModelRequest) bool {
	queues := s.modelQueues(&tx.View, r.Decision.Slot())
	queue := queues[route.Name]
	account := r.Account()
	own := 0
	for i := range queue {
		if queue[i].Account() == account {
			own++
		}
	}

	if (len(queue)+own)*s.shards >= route.QueueLimit {
		if s.modelIndex.overflow == nil {
			s.modelIndex.overflow = map[string]uint64{}
		}
		s.modelIndex.overflow[route.Name]++
		return false
	}

	tx.Put(modelRequestKey(r.Decision), r)
	queues[route.Name] = append(queues[route.Name], *r)
	s.modelIndex.changed(tx)
	return true
}

// unindex removes a request from the index, and reports whether it was there.
func (s *service) unindex(tx *shard.Tx, endpoint string, decision domain.ID) bool {
	queues := s.modelQueues(&tx.View, decision.Slot())
	i := slices.IndexFunc(queues[endpoint], func(r ModelRequest) bool { return r.Decision == decision })
	if i < 0 {
		return false
	}
	if queues[endpoint] = slices.Delete(queues[endpoint], i, i+1); len(queues[endpoint]) == 0 {
		delete(queues, endpoint)
	}
	s.modelIndex.changed(tx)
	return true
}

// dropModelRequest deletes a decision's stored request, if any, and does not update the index. A superseded request
// must be deleted, or undoing the later decision would make it valid again while the content has a ticket.
func dropModelRequest(tx *shard.Tx, decision domain.ID) {
	if key := modelRequestKey(decision); tx.Has(key) {
		tx.Delete(key)
	}
}

// A ModelQueue is the head of one endpoint's queue in one shard.
type ModelQueue struct {
	Oldest   []ModelRequest `cbor:"1,keyasint,omitempty"`
	Length   int            `cbor:"2,keyasint,omitempty"`
	Overflow uint64         `cbor:"3,keyasint,omitempty"` // requests that did not fit since the last poll
}

// ModelQueues is a shard's response to a poll.
type ModelQueues struct {
	Routes RoutesVersion         `cbor:"1,keyasint"`
	Queues map[string]ModelQueue `cbor:"2,keyasint,omitempty"` // by endpoint
}

func (s *service) pollModelQueue(v *shard.View, in *domain.Slot) (ModelQueues, error) {
	var routes modelRoutes
	v.Get(modelRoutesKey(), &routes)
	out := ModelQueues{routes.RoutesVersion, map[string]ModelQueue{}}
	for name, n := range s.modelIndex.overflow {
		out.Queues[name] = ModelQueue{Overflow: n}
	}
	for name, queue := range s.modelQueues(v, *in) {
		out.Queues[name] = ModelQueue{queueHead(queue), len(queue), s.modelIndex.overflow[name]}
	}
	s.modelIndex.overflow = nil
	return out, nil
}

// queueHead returns the next urgent requests and the next other ones, so that the backlog of an outage keeps no content
// waiting.
func queueHead(queue []ModelRequest) []ModelRequest {
	if len(queue) <= modelPollLimit {
		return slices.Clone(queue)
	}
	return append(inTurns(queue, (*ModelRequest).Urgent), inTurns(queue, func(r *ModelRequest) bool {
		return !r.Urgent()
	})...)
}

// inTurns returns the oldest selected requests of each account in turn, so that one account's backlog hides nobody
// else's.
func inTurns(queue []ModelRequest, selected func(*ModelRequest) bool) (head []ModelRequest) {
	var rounds [modelPollLimit][]int // round n has the index of each account's nth request
	seen := map[domain.ID]int{}
	for i := 0; i < len(queue) && len(rounds[0]) < modelPollLimit; i++ {
		if !selected(&queue[i]) {
			continue
		}
		account := queue[i].Account()
		if n := seen[account]; n < modelPollLimit {
			rounds[n] = append(rounds[n], i)
			seen[account] = n + 1
		}
	}

	order := slices.Concat(rounds[:]...)
	for _, i := range order[:min(len(order), modelPollLimit)] {
		head = append(head, queue[i])
	}
	return head
}

// A pendingRequest is a request that still matters, with its decision and that decision's input.
type pendingRequest struct {
	ModelRequest
	decision domain.Decision
	evidence storedEvidence
	reports  uint32 // that still await a moderator
	edited   bool   // a newer revision exists, but readers still see this one
}

// pendingRequest loads a request that still needs an answer. It returns nil if the request is finished, or if its
// content was deleted, decided or replaced since. A replaced revision that readers still see keeps its request: see
// [shownBehindEdit]. A request caused by reports also ends when their ticket closes, unless the content is waiting.
func (s *service) pendingRequest(v *shard.View, decision domain.ID) *pendingRequest {
	p := new(pendingRequest)
	ok := false
	if v.Get(modelRequestKey(decision), &p.ModelRequest) {
		p.decision, p.evidence, ok = s.standingInput(v, decision)
		p.edited = !ok && p.decision.ID == decision && shownBehindEdit(v, &p.decision)
	}
	if (!ok && !p.edited) || !p.decision.Told.Equal(p.Told) {
		return nil
	}

	var reports storedReports
	v.Get(reportsKey(p.decision.Author, p.decision.Subject), &reports)
	if reports.Open {
		p.reports = reports.Count
	} else if p.Trigger == domain.ModelTriggerReport && !p.Waiting { // a moderator has closed the ticket
		return nil
	}
	return p
}

// shownBehindEdit reports whether an overtaken decision published a revision that readers still see, because the rules
// have stopped every edit since. Without this case, an author could evade the model by editing right after posting.
func shownBehindEdit(v *shard.View, d *domain.Decision) bool {
	shown := d.Status == domain.Approved && d.Kind != domain.KindText
	v.ScanFrom(shard.KeyOf(tableDecision, d.Author, d.Subject[:]), keyOf(d), func(_ shard.Key, decode func(any)) bool {
		var later domain.Decision
		decode(&later)
		if later.ID != d.ID {
			shown = shown && later.Rev > d.Rev && later.Status != domain.Approved && !later.ByPerson()
		}
		return shown
	})
	return shown
}

func (s *service) modelInput(v *shard.View, q *byID) (domain.Item, error) {
	p := s.pendingRequest(v, q.ID)
	if p == nil {
		return domain.Item{}, domain.Errorf(domain.NotFound, "The request is no longer needed.")
	}
	item := &p.evidence.Item
	input := domain.Item{Title: item.Title, Text: item.Text, Source: item.Source, Locale: item.Locale}
	if images := item.Images(); len(images) > 0 {
		input.Kind = item.Kind
		input.Space = item.Space
		input.EnsureSignals().Images = images
	}
	if reports := cmp.Or(p.reports, item.EnsureSignals().Reports); reports > 0 {
		input.EnsureSignals().Reports = reports
	}
	return input, nil
}

// Shards returns the service's number of shards.
func (c Client) Shards() int { return len(c.sys.Shards(Name)) }

// PollModelQueues returns the oldest requests of a shard. They stay queued until they are finished.
func (c Client) PollModelQueues(ctx context.Context, index int) (ModelQueues, error) {
	slot := c.firstSlot(index)
	return system.Query[ModelQueues](ctx, c.sys, Name, slot, opPollModelQueue, &slot)
}

// ModelInput returns the content and locale for a request. It is NotFound if the request is no longer needed.
func (c Client) ModelInput(ctx context.Context, r *ModelRequest) (domain.Item, error) {
	return system.Query[domain.Item](ctx, c.sys, Name, r.Decision.Slot(), opModelInput, &byID{r.Decision})
}
