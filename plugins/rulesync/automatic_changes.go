package rulesync

import (
	"context"
	"slices"

	"ticketing/client"
	"ticketing/domain"
)

// testsRemoved is the reason in the history for the write of [Plan.planOutdatedTests].
const testsRemoved = "outdated tests removed before a deployment"

// beforeAutomaticChange returns the fingerprint that an object had before a change that nobody chose, and that must not
// block a deployment. If the last change was of another kind, it returns the current fingerprint.
func (s *server) beforeAutomaticChange(ctx context.Context, key Key) (string, error) {
	value := s.objects[key]
	var err error
	switch {
	case key.Kind == Condition:
		value, err = s.beforeTestRemoval(ctx, key)
	case key.Kind == Rule && key != conditionsKey():
		value, err = s.beforeFallback(ctx, key)
	}
	return fingerprint(value), err
}

// beforeTestRemoval looks past the first write of a deployment that was interrupted before it could record that write.
func (s *server) beforeTestRemoval(ctx context.Context, key Key) (any, error) {
	revisions, err := s.api.RuleRevisions(ctx, domain.ConditionsRule)
	if len(revisions) < 2 || revisions[0].Why != testsRemoved {
		return s.objects[key], err
	}

	earlier := server{objects: objects{}}
	earlier.splitConditions(revisions[1].Config)
	return earlier.objects[key], nil
}

// beforeFallback looks past the server's replacement of a quarantined version or configuration. The promotion of a
// canary is also automatic, but a person has started it.
func (s *server) beforeFallback(ctx context.Context, key Key) (any, error) {
	revisions, err := s.api.RuleRevisions(ctx, key.Name)
	i := slices.IndexFunc(revisions, func(r client.RuleRevision) bool { return !r.By.IsZero() })
	if i <= 0 || revisions[i].Canary != nil {
		return s.objects[key], err
	}

	r := s.rules[key.Name]
	r.Active = revisions[i].Active.String()
	r.Config = revisions[i].Config
	r.Trusted = false
	return settingsOf(&r)
}
