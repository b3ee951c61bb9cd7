package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// consultModels is the models stage. It queues a request if a model should see the revision. [service.applyAnswer]
// handles the answer.
func (s *service) consultModels(tx *shard.Tx, e *evaluation) {
	if e.hasChatHold() {
		return
	}

	switch e.source {
	case forumContent, storedExternal:
		e.awaitsModel = s.routeToModel(tx, e.decision, e.item)
	case supersededExternal:
		// An answer about an outdated revision would be dropped.
	case statelessCheck:
		// A queued request needs stored content. The verdict asks for the local model instead: see service.verdictOf.
	}
}

// routeToModel queues a request to the first endpoint whose conditions select a new decision. It may hold d, until the
// answer arrives or because the queue is full. If no endpoint selects d, it may request an embedding instead. If it
// reports true, d is held and must be announced as pending.
func (s *service) routeToModel(tx *shard.Tx, d *domain.Decision, item *domain.Item) (waiting bool) {
	routes := s.routesFor(&tx.View, item)
	if len(routes) == 0 || !routable(d, item) {
		return false
	}

	for i := range routes {
		route := &routes[i]
		trigger := route.trigger(d, item)
		if trigger == "" {
			continue
		}
		r := route.request(tx, d, trigger, d.Author)
		if r.Crisis && route.HideWhileWaiting {
			// Waiting would delay the urgent ticket, and publishing would let any author skip the wait.
			hold(d, domain.ReasonOther, item.Post)
			d.SetReason(domain.ReasonOther, neutralHoldMessage)
			return false
		}

		r.Waiting = d.Status == domain.Held || route.HideWhileWaiting
		if !s.enqueue(tx, route, r) {
			applyQueueFull(d, item, r)
			return false
		}
		if r.Waiting && d.Status == domain.Approved {
			hold(d, domain.ReasonModelWait, item.Post)
		}
		return r.Waiting
	}
	return s.requestEmbedding(tx, d, routes)
}

// routable reports whether a first decision may go to a model. Rejections, copies of a raid, imports, events and
// content that staff wrote never do.
func routable(d *domain.Decision, item *domain.Item) bool {
	imported := d.Kind != domain.KindText && item.ID.Timeless()
	return d.Status != domain.Rejected && !d.Raid && d.Editor == nil && !imported && !item.Event &&
		!item.Roles.Moderates()
}

// requestEmbedding queues a request to the local model for the embedding that a learned model (a rule trained on a
// space's own decisions) needs, if that could still change the decision. The answer acts only through the rules, which
// run again, and without one the decision stands. It reports whether held content now waits for the answer.
func (s *service) requestEmbedding(tx *shard.Tx, d *domain.Decision, routes []modelRoute) (waiting bool) {
	i := slices.IndexFunc(routes, func(r modelRoute) bool {
		return r.Format == domain.ModelFormatLocal && r.Covers(d.Space)
	})
	if i < 0 || !wantsEmbedding(d) || (d.Crisis() && routes[i].defersToRules(d)) {
		return false
	}

	unreleasable := func(o domain.RuleOutcome) bool { return o.Catches() && !o.Learned() && !o.Releasable() }
	if d.Status == domain.Held && (!d.StoppedByRules() || slices.ContainsFunc(d.Rules, unreleasable)) {
		return false
	}

	r := routes[i].request(tx, d, domain.ModelTriggerLearning, d.Author)
	r.Hold = false
	r.HoldOnFailure = false
	r.HoldOnRefusal = false
	r.Release = nil
	r.Waiting = d.Status == domain.Held
	return s.enqueue(tx, &routes[i], r) && r.Waiting
}

// wantsEmbedding reports whether a learned model among the rules has asked for the text's embedding.
func wantsEmbedding(d *domain.Decision) bool {
	return slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool {
		return o.Code == domain.CodeWantsEmbedding && o.Learned() && !o.Exempt
	})
}

// applyQueueFull adds a failed model outcome to a first decision whose request did not fit into the queue. That holds
// the content if the endpoint is set to hold on failure.
func applyQueueFull(d *domain.Decision, item *domain.Item, r *ModelRequest) {
	d.Model = &domain.ModelAnswer{
		Endpoint: r.Endpoint,
		Trigger:  r.Trigger,
		Verdict:  domain.ModelUnknown,
		Failure:  domain.ModelFailedQueueFull,
	}
	c := conclude(item, append(d.Rules, modelOutcome(r, d.Model)))
	d.Rules = c.Rules
	d.Status = c.Status
	d.Post = c.Post
	d.Review = c.Review
	d.SetReason(c.ReasonCode(), c.Reason)
}
