package moderation

import (
	"cmp"
	"context"
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// RoutesVersion orders the copies of the routing settings. A recovery starts a new epoch, and can set Version back.
type RoutesVersion struct {
	Epoch   uint64 `cbor:"1,keyasint,omitempty"`
	Version uint64 `cbor:"2,keyasint,omitempty"`
}

// Before reports whether a shard with this version needs the routes of a configuration.
func (r RoutesVersion) Before(c *ModelConfig) bool {
	return cmp.Or(cmp.Compare(r.Epoch, c.Epoch), cmp.Compare(r.Version, c.Version)) < 0
}

func modelRoutesKey() shard.Key { return shard.KeyAt(tableModelRoutes, 0) }

// modelRoutes is a shard's copy of the enabled endpoints, without what only the call needs.
type modelRoutes struct {
	RoutesVersion `cbor:"1,keyasint"`
	Routes        []modelRoute `cbor:"2,keyasint,omitempty"`
}

type modelRoute struct {
	Name                 string `cbor:"1,keyasint"`
	domain.ModelSettings `cbor:"2,keyasint"`
}

// cachedRoutes are the routes as one batch has read them.
type cachedRoutes struct {
	batch  uint64
	routes []modelRoute
}

// modelRoutes returns the shard's routes. It reads them once per batch.
func (s *service) modelRoutes(v *shard.View) []modelRoute {
	if s.routes.batch != v.Batch() {
		var stored modelRoutes
		v.Get(modelRoutesKey(), &stored)
		s.routes = cachedRoutes{v.Batch(), stored.Routes}
	}
	return s.routes.routes
}

// routesFor returns the routes in the order in which they are tried. Content with images goes first to the models that
// take images.
func (s *service) routesFor(v *shard.View, item *domain.Item) []modelRoute {
	routes := s.modelRoutes(v)
	if !hasViewableImage(item) {
		return routes
	}
	var takeImages, others []modelRoute
	for _, r := range routes {
		if r.SendImages {
			takeImages = append(takeImages, r)
		} else {
			others = append(others, r)
		}
	}
	return append(takeImages, others...)
}

func hasViewableImage(item *domain.Item) bool {
	return slices.ContainsFunc(item.Images(), func(im domain.Image) bool { return im.Viewable() })
}

// seesImages reports whether the model would receive all of an item's images, which a release requires.
func (r *modelRoute) seesImages(item *domain.Item) bool {
	return !slices.ContainsFunc(item.Images(), func(im domain.Image) bool { return !r.SendImages || !im.Viewable() })
}

// seesNothing reports whether an item is an event, or consists only of images that the model would not receive.
func (r *modelRoute) seesNothing(item *domain.Item) bool {
	if item.Event {
		return true
	}
	return len(item.Images()) > 0 && item.Title == "" && item.Text == "" && !(r.SendImages && hasViewableImage(item))
}

type routesCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Routes      modelRoutes `cbor:"2,keyasint"`
}

// takeModelRoutes stores the routes if they are newer than the shard's copy.
func (s *service) takeModelRoutes(tx *shard.Tx, c *routesCommand) (struct{}, error) {
	var have modelRoutes
	tx.Get(modelRoutesKey(), &have)
	if have.Before(&ModelConfig{Epoch: c.Routes.Epoch, Version: c.Routes.Version}) {
		tx.Put(modelRoutesKey(), &c.Routes)
		s.routes = cachedRoutes{}
	}
	return struct{}{}, nil
}

// TakeModelRoutes gives a shard the routing settings of a configuration, unless it has newer ones.
func (c Client) TakeModelRoutes(ctx context.Context, index int, config *ModelConfig) error {
	cmd := &routesCommand{Routes: modelRoutes{RoutesVersion: RoutesVersion{config.Epoch, config.Version}}}
	for i := range config.Endpoints {
		if e := &config.Endpoints[i]; e.Enabled {
			route := modelRoute{e.Name, e.ModelSettings}
			route.URL = ""
			route.Policy = ""
			route.Categories = nil
			cmd.Routes.Routes = append(cmd.Routes.Routes, route)
		}
	}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, c.firstSlot(index), opTakeModelRoutes, cmd)
	return err
}

// routeReport queues a request for a published revision that has been reported, unless one is queued or no model could
// add to an earlier answer. The request uses the last reporter's share of the queue, and is dropped if it does not fit.
// A failure never holds such content, or a single report could take anything down while the endpoint is unavailable.
func (s *service) routeReport(tx *shard.Tx, d *domain.Decision, item *domain.Item, reporters []domain.ID) {
	routes := s.routesFor(&tx.View, item)
	earlier := item.ModelAnswer()
	reports := len(reporters)
	i := slices.IndexFunc(routes, func(r modelRoute) bool {
		return r.Covers(d.Space) && r.wantsReports(reports) && r.supersedes(earlier) && !r.seesNothing(item) &&
			!r.defersToRules(d)
	})
	if i >= 0 && !tx.Has(modelRequestKey(d.ID)) {
		s.enqueue(tx, &routes[i], routes[i].request(tx, d, domain.ModelTriggerReport, reporters[reports-1]))
	}
}

// supersedes reports whether the model could add anything to an earlier answer, which may be nil.
func (r *modelRoute) supersedes(a *domain.ModelAnswer) bool {
	return a == nil || a.Trigger == domain.ModelTriggerLearning ||
		(r.Format == domain.ModelFormatLocal && a.Endpoint == r.Name && AllowsEstimate(a.Trigger))
}

// AllowsEstimate reports whether a trigger selects content without any sign of a violation. Only such content may get
// estimated scores from the local model, so an estimate never lifts a hold.
func AllowsEstimate(trigger string) bool {
	return trigger == domain.ModelTriggerNewcomer || trigger == domain.ModelTriggerLanguage ||
		trigger == domain.ModelTriggerSample
}

// trigger returns the first of the route's conditions that sends a decision's content to the model, or "". Held content
// qualifies only if [modelRoute.heldByScore] finds its rules and the model would receive all of its images. Otherwise
// no answer could release it, so its ticket should not wait.
func (r *modelRoute) trigger(d *domain.Decision, item *domain.Item) string {
	if !r.Covers(d.Space) || r.seesNothing(item) || r.defersToRules(d) {
		return ""
	}
	if d.Status == domain.Held && (r.heldByScore(d) == nil || !r.seesImages(item)) {
		return ""
	}

	sample := domain.Hash64([]byte(r.Name), item.ID[:], binary.BigEndian.AppendUint32(nil, item.Rev)) % 100
	switch {
	case slices.ContainsFunc(d.Rules, r.inBand):
		return domain.ModelTriggerScore
	case r.WithImages && hasViewableImage(item):
		return domain.ModelTriggerImage
	case r.UnsupportedLanguage && slices.ContainsFunc(d.Rules, needsModelForLanguage):
		return domain.ModelTriggerLanguage
	case r.Newcomers && (item.RuleCounts().Approved < domain.ModelNewcomerItems || anonymous(d.Space, d.Author)):
		return domain.ModelTriggerNewcomer
	case int(sample) < r.SamplePercent:
		return domain.ModelTriggerSample
	case item.Signals != nil && r.wantsReports(int(item.Signals.Reports)): // an edit of reported content
		return domain.ModelTriggerReport
	}
	return ""
}

// labelThreatPhrase is the toxicity rule's label for a text that matches one of its patterns for threats.
const labelThreatPhrase = "threat_phrase"

// defersToRules reports whether the model is kept out of a decision. The local model would release plain threats that
// it does not recognize. No model is asked about a crisis that is held, because its urgent ticket must not wait, and a
// release would exempt the outcome that reports it.
func (r *modelRoute) defersToRules(d *domain.Decision) bool {
	if d.Crisis() {
		return d.Status == domain.Held
	}

	return r.Format == domain.ModelFormatLocal && slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool {
		return o.Crisis() || (o.Catches() && slices.Contains(o.Labels, labelThreatPhrase))
	})
}

// wantsReports reports whether n reports are enough to send content to the model.
func (r *modelRoute) wantsReports(n int) bool { return r.MinReports > 0 && n >= r.MinReports }

// inBand reports whether an outcome counts, and has a score in one of the ranges for which the model is consulted.
func (r *modelRoute) inBand(o domain.RuleOutcome) bool {
	if o.Abstain || o.Exempt || o.Failure != "" {
		return false
	}
	name, _ := nameIn("", &o)
	return slices.ContainsFunc(r.ScoreBands, func(b domain.ScoreBand) bool {
		return b.Plugin == name && b.Contains(o.Score)
	})
}

// heldByScore returns the rules that hold a decision, if each has a score in one of the route's score bands. It returns
// nil if any rule rejects or holds outside a band, and also if no rule holds, as when only an override does.
func (r *modelRoute) heldByScore(d *domain.Decision) (rules []string) {
	for _, o := range d.Rules {
		if !o.Catches() {
			continue
		}
		if o.Action != domain.ActionHold || !r.inBand(o) {
			return nil
		}
		rules = append(rules, o.Rule)
	}
	return rules
}

// request builds the request for a decision, without queuing it. sender is the account whose share of the queue it
// uses.
func (r *modelRoute) request(tx *shard.Tx, d *domain.Decision, trigger string, sender domain.ID) *ModelRequest {
	request := &ModelRequest{
		Decision:      d.ID,
		Endpoint:      r.Name,
		Space:         d.Space,
		Trigger:       trigger,
		At:            tx.Now(),
		Told:          d.Told,
		Hold:          r.Hold,
		Embed:         wantsEmbedding(d),
		Crisis:        d.Crisis(),
		HoldOnFailure: r.OnFailure == domain.ModelFailureHold && trigger != domain.ModelTriggerReport,
	}
	request.AllowSwearing = slices.ContainsFunc(d.Rules, allowsSwearing)
	if r.Release {
		request.Release = r.heldByScore(d)
	}
	request.HoldOnRefusal = r.Hold && !r.KeepRefused && trigger != domain.ModelTriggerReport
	request.Sender = sender
	if anonymous(d.Space, sender) {
		request.Sender = d.ID
	}
	request.LimitedScore = limitedScoreOf(d)
	return request
}

// anonymous reports whether an ID is that of external content without an author, which comes from many people.
func anonymous(space string, author domain.ID) bool {
	return author == (&domain.OutsideText{Space: space}).Author().ID
}
