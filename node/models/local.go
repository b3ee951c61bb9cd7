package models

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/models/localmodel"
)

// localName is the name under which the server registers its local model.
const localName = "multilingual"

// settingsLifetime is how long a node uses its copy of the endpoints for requests that wait for the local model.
const settingsLifetime = time.Second

func isLocal(e moderation.StoredModelEndpoint) bool { return e.Format == domain.ModelFormatLocal }

// registerLocal adds an endpoint for this node's local model, unless there is one. An operator's changes to it stay.
func (t *term) registerLocal(ctx context.Context, config *moderation.ModelConfig) {
	if t.Service.Client.Local == nil || slices.ContainsFunc(config.Endpoints, isLocal) {
		return
	}
	name := localName
	for n := 2; config.Endpoint(name) != nil; n++ {
		name = localName + "-" + strconv.Itoa(n)
	}
	_, err := t.Service.SaveModelEndpoint(ctx, domain.SaveModelEndpoint{
		By:         t.Operator,
		New:        true,
		ModelDraft: domain.ModelDraft{Name: name, Settings: domain.DefaultLocalModelSettings()},
	})
	t.warn("registering the local model", err)
	if err == nil {
		t.Log.Info("registered the local model", "endpoint", name)
	}
}

// checkLocalDeletion refuses to delete the endpoint that registerLocal would create again.
func (s *Service) checkLocalDeletion(ctx context.Context, name string) error {
	if s.Client.Local == nil {
		return nil
	}
	config, err := s.Moderation.ModelConfig(ctx)
	if local := slices.DeleteFunc(config.Endpoints, func(e moderation.StoredModelEndpoint) bool {
		return !isLocal(e)
	}); len(local) == 1 && local[0].Name == name {
		return domain.Errorf(domain.Conflict,
			"The setting models.local turns this model on. Disable the model, or remove that setting first.")
	}
	return err
}

func checkLocalCategories(s *domain.ModelSettings) error {
	for _, name := range s.Categories {
		if s.Format == domain.ModelFormatLocal && !slices.Contains(localmodel.Labels[:], strings.ToLower(name)) {
			return domain.InvalidField("categories", "The local model has only these categories: %s.",
				strings.Join(localmodel.Labels[:], ", "))
		}
	}
	return nil
}

type cachedConfig struct {
	moderation.ModelConfig
	at time.Time
}

// localEndpoint returns the enabled local endpoint with a name, or the first one if name is "". It returns nil if there
// is none. While the settings cannot be read, the last known ones apply.
func (s *Service) localEndpoint(ctx context.Context, name string) *domain.ModelEndpoint {
	find := func(c *cachedConfig) *domain.ModelEndpoint {
		for i := range c.Endpoints {
			if e := &c.Endpoints[i]; isLocal(*e) && e.Enabled && (name == "" || e.Name == name) {
				return &e.ModelEndpoint
			}
		}
		return nil
	}
	cached := s.cached.Load()
	if cached == nil {
		cached = new(cachedConfig)
	}
	if e := find(cached); time.Since(cached.at) < settingsLifetime && (e != nil || name == "") {
		return e
	}
	s.cached.Store(&cachedConfig{cached.ModelConfig, time.Now()}) // other requests need not wait for the query
	ctx, cancel := context.WithTimeout(ctx, settingsLifetime)
	defer cancel()
	if config, err := s.Moderation.ModelConfig(ctx); err == nil {
		cached = &cachedConfig{config, time.Now()}
		s.cached.Store(cached)
	}
	return find(cached)
}

// withReserve returns a context that ends early enough to respond, and at the latest after a timeout in seconds.
func withReserve(ctx context.Context, seconds int) (context.Context, context.CancelFunc) {
	wait := time.Duration(seconds) * time.Second
	if deadline, ok := ctx.Deadline(); ok {
		wait = min(wait, time.Until(deadline)*4/5)
	}
	return context.WithTimeout(ctx, wait)
}

// CompleteChecks implements domain.ModelService.
func (s *Service) CompleteChecks(ctx context.Context, texts []domain.JudgeText, verdicts []domain.Verdict) {
	if !slices.ContainsFunc(verdicts, func(v domain.Verdict) bool { return v.ModelCheck != nil }) {
		return
	}
	limited, cancel := withReserve(ctx, domain.MaxModelTimeout)
	defer cancel()
	for i, v := range verdicts {
		if v.ModelCheck == nil {
			continue
		}
		answer := failure("", domain.ModelFailedDisabled, "")
		settings := new(domain.ModelSettings)
		if e := s.localEndpoint(limited, v.ModelCheck.Endpoint); e != nil {
			in := textInput(texts[i].Item(time.Time{}))
			in.AllowSwearing = moderation.AllowsSwearing(&v)
			in.AllowsAds = func() bool { return s.allowsAds(limited, texts[i].Text.Space) }
			in.Estimate = moderation.AllowsEstimate(v.ModelCheck.Trigger)
			in.Crisis = v.Crisis()
			in.RuleScore = float64(moderation.LimitedScore(&v)) / domain.FullScore
			answer = s.send(limited, e, "", in).answer
			settings = &e.ModelSettings
		}
		verdicts[i] = moderation.ApplyModelAnswer(v, settings, &answer)
		if from, to := statusOf(v.Action), statusOf(verdicts[i].Action); from != to && !texts[i].Anonymous {
			_ = s.Moderation.RecountCheck(ctx, &texts[i].Text, from, to) // the verdict matters more than the count
		}
	}
}

func statusOf(a domain.Action) domain.Status {
	if a == domain.ActionHold {
		return domain.Held
	}
	return domain.Approved
}

// LocalSettings implements domain.ModelService.
func (s *Service) LocalSettings(ctx context.Context) (settings *domain.ModelSettings, languages []string) {
	if s.Client.Local == nil {
		return nil, nil
	}
	if e := s.localEndpoint(ctx, ""); e != nil {
		return &e.ModelSettings, localmodel.Languages()
	}
	return nil, nil
}

// Embedder returns a function that computes an item's embedding, or nil unless the local model is on in a space.
func (s *Service) Embedder(ctx context.Context, space string) func(*domain.Item) ([]byte, error) {
	if settings, _ := s.LocalSettings(ctx); settings == nil || !settings.Covers(space) {
		return nil
	}
	return func(item *domain.Item) ([]byte, error) { return s.Client.Local.Embed(textInput(item).Text.Body) }
}

// ScoreLocally implements domain.ModelService.
func (s *Service) ScoreLocally(ctx context.Context, settings *domain.ModelSettings, language string,
	texts []string) (all []domain.RuleOutcome, failed string) {
	ctx, cancel := withReserve(ctx, settings.TimeoutSeconds)
	defer cancel()
	for _, text := range texts {
		r, err := s.Client.Local.Score(ctx, localmodel.Request{
			Text:   text,
			Locale: language,
			Exact:  true,
		}) // callers have their own thresholds
		if err != nil {
			return nil, failureOf("", err).Failure
		}
		o := domain.RuleOutcome{Rule: domain.ModelRule, Labels: localmodel.Labels[:]}
		for _, score := range r.Scores {
			o.LabelScores = append(o.LabelScores, scaled(score))
		}
		all = append(all, o)
	}
	return all, ""
}
