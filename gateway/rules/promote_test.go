package rules

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// A chart has steps as short as fit, also for times in which nothing was decided.
func TestChart(t *testing.T) {
	at := func(d time.Duration, s domain.Status) domain.Decision {
		return domain.Decision{At: time.Unix(0, 0).Add(d), Status: s}
	}
	for _, tc := range []struct {
		name   string
		recent []domain.Decision
		want   string
	}{
		{"nothing", nil, ""},
		{"one second", []domain.Decision{at(0, domain.Approved), at(time.Second-1, domain.Held)}, ""},
		{"a gap", []domain.Decision{at(2*time.Second, domain.Rejected), at(time.Millisecond, domain.Held), at(0, domain.Held)},
			"[[0,1,2,3],[0,0,0,0],[2,0,0,0],[0,0,1,1],[0,0,0,0]]"},
		{"ten minutes", []domain.Decision{at(10*time.Minute, domain.Held), at(0, domain.Approved)},
			"[[" + steps(11, 60) + "],[1" + strings.Repeat(",0", 11) + "],[0" + strings.Repeat(",0", 9) + ",1,1],[0" + strings.Repeat(",0", 11) + "],[0" + strings.Repeat(",0", 11) + "]]"},
		{"failures", []domain.Decision{{At: time.Unix(1, 0), Status: domain.Held, Rules: []domain.RuleOutcome{{Failure: "trap"}, {}}}, at(0, domain.Held)},
			"[[0,1,2],[0,0,0],[1,1,1],[0,0,0],[0,1,1]]"},
		{"two days", []domain.Decision{at(40*time.Hour, domain.Approved), at(0, domain.Approved)},
			"[[" + steps(41, 3600) + "],[1" + strings.Repeat(",0", 39) + ",1,1],[0" + strings.Repeat(",0", 41) + "],[0" + strings.Repeat(",0", 41) + "],[0" + strings.Repeat(",0", 41) + "]]"},
	} {
		if got, err := chartOf(tc.recent); err != nil || got != tc.want {
			t.Errorf("%s: %s, %v, want %s", tc.name, got, err, tc.want)
		}
	}
	long := []domain.Decision{at(100_000*time.Hour, domain.Approved), at(0, domain.Approved)}
	if got, err := chartOf(long); err != nil || strings.Count(got, ",") > 5*(maxSteps+2) {
		t.Errorf("%d numbers, %v", strings.Count(got, ","), err)
	}
}

func steps(last, step int) string {
	out := "0"
	for i := 1; i <= last; i++ {
		out += "," + strconv.Itoa(i*step)
	}
	return out
}

// A promotion to an older version needs a word of its own: that the version was let in as a shadow says nothing.
func TestPromotionAsksForOlder(t *testing.T) {
	r := &domain.Rule{Name: "links", Active: domain.Digest{2}, Version: "v2", Shadow: &domain.Candidate{Digest: domain.Digest{1}, Version: "v1"}}
	for _, to := range []string{"canary", "active"} {
		for _, older := range []bool{false, true} {
			c, err := promoted(r, &api.Promotion{To: to, AllowOlder: older})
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
		if c, err := promoted(r, &api.Promotion{Limits: tc.asked}); err != nil || c.Limits != tc.want {
			t.Errorf("asked %+v: %+v, %v", tc.asked, c.Limits, err)
		}
	}
}
