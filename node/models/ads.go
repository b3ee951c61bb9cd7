package models

import (
	"context"
	"slices"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

// allowsAds reports whether a space's own spam rule allows ads, as the classifieds preset has it. If the rules cannot
// be read, it reports false, so that a moderator sees the content.
func (s *Service) allowsAds(ctx context.Context, space string) bool {
	if space == domain.FirstSpace {
		return false
	}

	ctx, cancel := context.WithTimeout(ctx, settingsLifetime)
	defer cancel()
	set, err := s.SpaceRules(ctx, space)
	return err == nil && slices.ContainsFunc(set.Rules, moderation.AllowsAds)
}
