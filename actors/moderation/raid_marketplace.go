package moderation

import (
	"encoding/json"
	"path"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// isMarketplace reports whether raid detection expects buyers' questions in a space. A preset is not stored, so the
// setting by which the classifieds preset allows ads stands for it.
func (s *service) isMarketplace(tx *shard.Tx, slug string) bool {
	if slug == domain.FirstSpace {
		return false
	}

	var space storedSpace
	tx.Get(spaceKey(slug), &space)
	return space.Fuel > 0 && s.spaceRuleSetOf(&tx.View, slug, space.Changed).allowsAds
}

// AllowsAds reports whether a rule is an active spam rule with the setting allow_ads.
func AllowsAds(r domain.Rule) bool {
	if path.Base(r.Name) != "spam" || r.Active.IsZero() {
		return false
	}

	var config struct {
		AllowAds bool `json:"allow_ads"`
	}
	return json.Unmarshal(r.Config, &config) == nil && config.AllowAds
}
