// Package models runs external models as a second stage behind the rules. [Service] manages the endpoints for the
// gateway. [Dispatcher] takes the requests that the moderation shards have queued, calls the endpoints, and returns the
// answers to the shards.
package models

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/models/modelclient"
)

// distributeTimeout is how long a change waits for the shards to take it. It allows for a failover.
const distributeTimeout = 5 * time.Second

// Service implements domain.ModelService.
type Service struct {
	Moderation moderation.Client
	Client     *modelclient.Client
	// ClusterSecret returns the secret from which the key that encrypts API keys is derived.
	ClusterSecret func() []byte
	// Space returns a NotFound error for a space that does not exist.
	Space func(ctx context.Context, slug string) (domain.Space, error)
	// SpaceRules returns a space's own rules.
	SpaceRules func(ctx context.Context, slug string) (domain.RuleSet, error)
	// HasQuoteSource reports whether a post or comment exists, or has been deleted.
	HasQuoteSource func(post, id domain.ID) (bool, error)

	Images       domain.ImageService
	ImageMatcher domain.ImageMatcher

	cached atomic.Pointer[cachedConfig]
}

var _ domain.ModelService = (*Service)(nil)

// ModelEndpoints implements domain.ModelService.
func (s *Service) ModelEndpoints(ctx context.Context) ([]domain.ModelEndpoint, error) {
	config, err := s.Moderation.ModelConfig(ctx)
	all := make([]domain.ModelEndpoint, len(config.Endpoints))
	for i := range all {
		all[i] = config.Endpoints[i].ModelEndpoint
	}
	return all, domain.Wrap("models.ModelEndpoints", err)
}

// SaveModelEndpoint implements domain.ModelService.
func (s *Service) SaveModelEndpoint(ctx context.Context,
	c domain.SaveModelEndpoint) (e domain.ModelEndpoint, err error) {
	const op = "models.SaveModelEndpoint"
	if !domain.ValidPluginName(c.Name) {
		return e, domain.InvalidField("name",
			"The name must have 1 to 40 lowercase letters, digits or hyphens, and start with a letter.")
	}
	if c.New && c.Secret == nil {
		c.Secret = new("")
	}
	secret, old, err := s.resolve(ctx, &c.ModelDraft)
	if err == nil {
		err = s.checkSpaces(ctx, c.Settings.Spaces)
	}
	if err != nil {
		return e, domain.Wrap(op, err)
	}
	cmd := moderation.SaveModel{Meta: c.Meta, By: c.By, New: c.New, IfMatch: c.IfMatch}
	cmd.Endpoint.Name = c.Name
	cmd.Endpoint.ModelSettings = c.Settings
	cmd.Endpoint.NeedsSecret = old != nil && old.NeedsSecret && c.Secret == nil
	if cmd.Endpoint.NeedsSecret && c.Settings.Enabled {
		return e, errSecretLost
	}
	cmd.Endpoint.SealedSecret = sealSecret(s.ClusterSecret(), c.Name, secret)
	if e, err = s.Moderation.SaveModel(ctx, cmd); err == nil {
		s.distribute(ctx)
	}
	return e, domain.Wrap(op, err)
}

// DeleteModelEndpoint implements domain.ModelService.
func (s *Service) DeleteModelEndpoint(ctx context.Context, m domain.Meta, by domain.Principal, name string) error {
	err := s.checkLocalDeletion(ctx, name)
	if err == nil {
		err = s.Moderation.DeleteModel(ctx, m, by, name)
	}
	if err == nil {
		s.distribute(ctx)
	}
	return domain.Wrap("models.DeleteModelEndpoint", err)
}

// distribute gives every shard the current routes, so that a change applies to the next comment. The dispatcher
// completes what fails here.
func (s *Service) distribute(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, distributeTimeout)
	defer cancel()
	config, err := s.Moderation.ModelConfig(ctx)
	if err != nil {
		return
	}
	s.cached.Store(&cachedConfig{config, time.Now()})
	var wg sync.WaitGroup
	for i := range s.Moderation.Shards() {
		wg.Go(func() { _ = s.Moderation.TakeModelRoutes(ctx, i, &config) })
	}
	wg.Wait()
}

func (s *Service) checkSpaces(ctx context.Context, slugs []string) error {
	for _, slug := range slugs {
		if _, err := s.Space(ctx, slug); domain.KindOf(err) == domain.NotFound {
			return domain.InvalidField("spaces", "There is no space %.64q.", slug)
		} else if err != nil {
			return err
		}
	}
	return nil
}

// resolve validates a draft, and returns its API key and the saved endpoint with its name, if there is one.
func (s *Service) resolve(ctx context.Context, d *domain.ModelDraft) (secret string,
	saved *moderation.StoredModelEndpoint, err error) {
	if err := d.Settings.Validate(); err != nil {
		return "", nil, err
	}
	if err := checkLocalCategories(&d.Settings); err != nil {
		return "", nil, err
	}
	config, err := s.Moderation.ModelConfig(ctx)
	if err != nil {
		return "", nil, err
	}
	saved = config.Endpoint(d.Name)
	switch {
	case d.Settings.Format == domain.ModelFormatLocal:
	case d.Secret != nil:
		secret = strings.TrimSpace(*d.Secret)
		err = checkSecret(secret)
	case saved == nil || !saved.HasSecret:
	case !sameOrigin(saved.URL, d.Settings.URL):
		err = domain.InvalidField("secret", "Enter the API key again: the URL now leads to a different server.")
	default:
		secret, err = openSecret(s.ClusterSecret(), saved.Name, saved.SealedSecret)
	}
	return secret, saved, err
}

// ReviewedSamples implements domain.ModelService.
func (s *Service) ReviewedSamples(ctx context.Context, settings *domain.ModelSettings,
	limit int) ([]domain.ReviewedSample, error) {
	return s.Moderation.ReviewedSamples(ctx, settings, limit)
}

// AskModel implements domain.ModelService.
func (s *Service) AskModel(ctx context.Context, d domain.ModelDraft, item *domain.Item) (domain.ModelAnswer, error) {
	const op = "models.AskModel"
	secret, saved, err := s.resolve(ctx, &d)
	granted := true
	if err == nil && saved != nil {
		granted, err = s.Moderation.ReserveModelCall(ctx, &saved.ModelEndpoint, 0)
	}
	if err != nil {
		return domain.ModelAnswer{}, domain.Wrap(op, err)
	}
	if !granted {
		return failure(d.Name, domain.ModelFailedBudget, "The endpoint has used up today's budget."), nil
	}
	// The caller is waiting, so all parts of the text and the probe share one timeout.
	limited, cancel := context.WithTimeout(ctx, time.Duration(d.Settings.TimeoutSeconds)*time.Second)
	defer cancel()
	e := &domain.ModelEndpoint{Name: d.Name, ModelSettings: d.Settings}
	in, err := s.inputOf(limited, e, item)
	if err != nil {
		return imageFailure(d.Name, err), domain.Wrap(op, ctx.Err())
	}
	c := s.send(limited, e, secret, in)
	if details(c.endpointErr).Rejected() {
		s.probe(limited, e, secret, &c)
	}
	return c.answer, domain.Wrap(op, ctx.Err())
}
