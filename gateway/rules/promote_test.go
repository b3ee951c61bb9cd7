package rules

import (
	"testing"

	"ticketing/api"
	"ticketing/domain"
)

// A promotion to an older version needs a word of its own: that the version was let in as a shadow says nothing.
func TestPromotionAsksForOlder(t *testing.T) {
	r := &domain.Rule{Name: "links", Active: domain.Digest{2}, Version: "v2", Shadow: &domain.Candidate{Digest: domain.Digest{1}, Version: "v1"}}
	for _, to := range []string{"canary", "active"} {
		for _, older := range []bool{false, true} {
			c, err := promotionCommand(r, &api.Promotion{To: to, AllowOlder: older})
			if err != nil || c.Older != older {
				t.Errorf("to %s, asked %v: %v, %v", to, older, c.Older, err)
			}
		}
	}
}

// A promotion leaves the limits as they are, or sets all of them.
func TestPromotionSetsLimits(t *testing.T) {
	had, none := domain.RuleLimits{Fuel: 7, HostCalls: 8}, domain.RuleLimits{}
	r := &domain.Rule{Name: "links", Active: domain.Digest{2}, Version: "v2", Limits: had, Shadow: &domain.Candidate{Digest: domain.Digest{1}, Version: "v1"}}
	for _, tc := range []struct {
		asked *domain.RuleLimits
		want  domain.RuleLimits
	}{{nil, had}, {&none, none}, {&domain.RuleLimits{Fuel: 9}, domain.RuleLimits{Fuel: 9}}} {
		if c, err := promotionCommand(r, &api.Promotion{Limits: tc.asked}); err != nil || c.Limits != tc.want {
			t.Errorf("asked %+v: %+v, %v", tc.asked, c.Limits, err)
		}
	}
}

func TestPromotionEndsOnlyTheShadowOfThePromotedVersion(t *testing.T) {
	for shadow, stays := range map[domain.Digest]bool{{2}: false, {3}: true} {
		r := &domain.Rule{Active: domain.Digest{1}, Canary: &domain.Candidate{Digest: domain.Digest{2}},
			Shadow: &domain.Candidate{Digest: shadow}}
		if c, err := promotionCommand(r, &api.Promotion{}); err != nil || (c.Shadow != nil) != stays {
			t.Errorf("shadow %v: %+v, %v", shadow, c.Shadow, err)
		}
	}
}
