package models

import (
	"context"
	"net/url"
	"slices"
	"strconv"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// The second opinion is a card on the Rules page. It stores nothing of its own: it shows and changes the chat endpoint
// with this name, which the editor, the API and the CLI treat like any other.
const opinionName = "second-opinion"

// OpinionPath receives the card's forms, and OpinionTrialPath the steps of its trial.
const (
	OpinionPath      = "/moderation/rules/second-opinion"
	OpinionTrialPath = OpinionPath + "/trial"
)

// opinionReadTime is how long the Rules page waits for the endpoints.
const opinionReadTime = 2 * time.Second

// Opinion is the data of the template "second opinion".
type Opinion struct {
	trialPanel
	Unavailable bool                  // the endpoints could not be read
	Saved       *domain.ModelEndpoint // nil until a provider is entered
	Host        string                // that receives the content
	Form        form
	Editing     bool // the provider's fields are shown without a click

	Sites   []opinionSite          // empty if the owner has nothing to choose
	Ahead   []domain.ModelEndpoint // enabled, and tried before this one
	Behind  []domain.ModelEndpoint // enabled, and tried after it
	Counted *callEstimate          // nil while the second opinion is on, and if the history cannot be read

	HasGuidelines bool
	OwnPolicy     bool // an operator has rewritten the policy
	Outdated      bool // the guidelines have changed since the policy was made from them
	Shortened     bool // the guidelines are too long for a policy
}

// An opinionSite is the main forum or a space, and whether the saved endpoint covers it.
type opinionSite struct {
	domain.Space
	Covered bool
}

// opinionDefaults returns the settings of a new second opinion, which is off.
func (g *Handlers) opinionDefaults(c *edge.Call) domain.ModelSettings {
	s := domain.DefaultModelSettings()
	s.Format = domain.ModelFormatChat
	s.Policy, _ = policyFor(g.Site().Rules)
	s.Newcomers = true
	s.DailyBudget = leastBudget
	if only := g.OnlySite(c); only != "" {
		s.Spaces = []string{only}
	}

	// The band ends below the spam rule's hold threshold, so a text cannot talk its way out of that rule's hold.
	s.ScoreBands = append(s.ScoreBands, domain.ScoreBand{Plugin: "spam", Min: 12, Max: 29})

	// A model on the owner's own CPU needs seconds for each post.
	s.TimeoutSeconds = 30
	s.MaxWaitSeconds = 120
	s.Concurrency = 2
	return s
}

// Opinion reads the card. It returns nil on a space's Rules page.
func (g *Handlers) Opinion(c *edge.Call) (*Opinion, error) {
	if c.Space != nil {
		return nil, nil
	}

	ctx, cancel := context.WithTimeout(c.Context(), opinionReadTime)
	defer cancel()
	all, err := g.Services.Models.ModelEndpoints(ctx)
	if err != nil { // the operator must still be able to change the other rules
		return &Opinion{Unavailable: true}, nil
	}

	o := &Opinion{trialPanel: trialPanel{TrialURL: OpinionTrialPath}}
	o.sortEndpoints(all)
	shown := &domain.ModelEndpoint{ModelSettings: g.opinionDefaults(c)}
	if o.Saved != nil {
		shown = o.Saved
		o.Host = hostOf(shown.URL)
	}
	o.Form = formOf(shown)
	o.comparePolicy(shown.Policy, g.Site().Rules)
	if o.Sites, err = g.opinionSites(c, &shown.ModelSettings); err != nil {
		return nil, err
	}

	trialOnly := c.Request.Header.Peek("HX-Request") != nil // the script discards the rest of the page
	if o.Saved != nil && !o.Saved.Enabled && !trialOnly {
		o.Counted = g.estimate(c, o.Ahead, o.Saved)
	}
	if o.Counted != nil && shown.DailyBudget == leastBudget {
		o.Form.Set("dailyBudget", strconv.Itoa(o.Counted.budget()))
	}
	o.Editing = shown.NeedsSecret
	o.keepSentFields(c)
	return o, nil
}

// Unanswered counts the content that the rules decided alone because the model failed or gave no usable answer. The
// card reports the content beyond the budget separately.
func (o *Opinion) Unanswered() (n uint64) {
	for result, count := range o.Saved.Status.Results {
		switch result {
		case domain.ModelViolation, domain.ModelClean, domain.ModelDropped, domain.ModelFailedBudget:
		default:
			n += count
		}
	}
	return n
}

// sortEndpoints finds the card's endpoint, and the enabled ones that compete with it for content.
func (o *Opinion) sortEndpoints(all []domain.ModelEndpoint) {
	for _, e := range all {
		switch {
		case e.Name == opinionName:
			o.Saved = &e
		case !e.Enabled:
		case e.Name < opinionName && e.Format != domain.ModelFormatLocal:
			o.Ahead = append(o.Ahead, e)
		default:
			o.Behind = append(o.Behind, e)
		}
	}
}

func (o *Opinion) comparePolicy(policy, guidelines string) {
	supplied, shortened := policyFor(guidelines)
	o.HasGuidelines = supplied != opinionPolicy
	o.OwnPolicy = !isSuppliedPolicy(policy)
	o.Outdated = !o.OwnPolicy && policy != supplied
	o.Shortened = shortened
}

// keepSentFields shows a form of the card again as it was sent. The version stays the current one.
func (o *Opinion) keepSentFields(c *edge.Call) {
	if c.Sent == nil || (c.Route.Pattern != OpinionPath && c.Route.Pattern != OpinionTrialPath) {
		return
	}

	fields := []string{"dailyBudget", "size"}
	if c.Sent.Get("do") == "provider" {
		o.Editing = true
		fields = []string{"url", "model", "secret", "removeSecret"}
	}
	if c.Sent.Values.Has("sites") {
		o.Form.Del("defaultSpace")
		o.Form.Del("spaces")
		fields = append(fields, "defaultSpace", "spaces")
	}
	for _, name := range fields {
		if c.Sent.Values.Has(name) {
			o.Form.Values[name] = c.Sent.Values[name]
		}
	}
}

// opinionSites lists the sites that the owner can choose. A server with one site offers no choice.
func (g *Handlers) opinionSites(c *edge.Call, s *domain.ModelSettings) ([]opinionSite, error) {
	spaces, err := c.Spaces()
	if err != nil {
		return nil, err
	}

	only := g.OnlySite(c)
	if s.AllSpaces || (s.DefaultSpace && (len(spaces) == 0 || (only != "" && s.Covers(only)))) {
		return nil, nil
	}

	var sites []opinionSite
	for _, space := range slices.Concat([]domain.Space{{Name: "Main forum", Public: true}}, spaces) {
		sites = append(sites, opinionSite{space, s.Covers(space.Slug)})
	}
	return sites, nil
}

// hostOf returns the host and port of a valid endpoint's URL.
func hostOf(endpoint string) string {
	u, err := url.Parse(endpoint)
	if err != nil {
		return endpoint
	}
	return u.Host
}
