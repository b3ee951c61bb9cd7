package rollout

import (
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

// judged returns statistics from the numbers of items, failures and catches, and the fuel per call.
func judged(n, failed, caught, fuel uint64) domain.VersionStats {
	s := domain.VersionStats{Judged: n, Failed: failed, Fuel: n * fuel}
	s.Actions[domain.ActionReject], s.Actions[domain.ActionNone] = caught, n-caught
	return s
}

func TestWeigh(t *testing.T) {
	active := judged(10_000, 0, 1_000, 100)
	untouched := domain.VersionStats{}
	quick := domain.Candidate{MinJudged: 50, MinSeconds: 1}
	for _, tc := range []struct {
		name           string
		c              domain.Candidate
		age            time.Duration
		canary, active domain.VersionStats
		want           canaryVerdict
		why            string
	}{
		{"too few items", domain.Candidate{}, time.Hour, judged(499, 0, 50, 100), active, canaryWaits, ""},
		{"too early", domain.Candidate{}, 10*time.Minute - 1, judged(500, 0, 50, 100), active, canaryWaits, ""},
		{"well", domain.Candidate{}, 10 * time.Minute, judged(500, 0, 50, 100), active, canaryPromoted, "500 items"},
		{"well, in less", quick, time.Second, judged(50, 0, 5, 100), active, canaryPromoted, "50 items"},
		{"four failures", domain.Candidate{}, time.Second, judged(10, 4, 1, 100), active, canaryWaits, ""},
		{"five failures at once", domain.Candidate{}, time.Second, judged(10, 5, 1, 100), active, canaryGivenUp, "failed on 5 of 10"},
		{"1 % failures", domain.Candidate{}, time.Hour, judged(1_000, 10, 100, 100), active, canaryPromoted, ""},
		{"over 1 % failures", domain.Candidate{}, time.Hour, judged(999, 10, 100, 100), active, canaryGivenUp, "failed on 10 of 999"},
		{"few failures of few", quick, time.Hour, judged(60, 1, 6, 100), active, canaryRolledBack, "fails too often"},
		{"twice the cost", domain.Candidate{}, time.Hour, judged(500, 0, 50, 200), active, canaryPromoted, "2.0 times"},
		{"over twice", domain.Candidate{}, time.Second, judged(500, 0, 50, 201), active, canaryRolledBack, "costs too much"},
		{"5 points more", domain.Candidate{}, time.Hour, judged(1_000, 0, 149, 100), active, canaryPromoted, "+4.9 points"},
		{"over 5 points more", domain.Candidate{}, time.Second, judged(1_000, 0, 151, 100), active, canaryRolledBack, "too differently"},
		{"over 5 points less", domain.Candidate{}, time.Second, judged(1_000, 0, 49, 100), active, canaryRolledBack, "too differently"},
		{"nothing to compare with, ever", domain.Candidate{Share: domain.CanaryShares}, time.Hour, judged(500, 0, 300, 100), untouched, canaryPromoted, ""},
		{"nothing to compare with yet", domain.Candidate{Share: 1_000}, time.Hour, judged(500, 0, 300, 100), untouched, canaryWaits, ""},
		{"little to compare with", domain.Candidate{Share: 1_000}, time.Hour, judged(500, 0, 300, 100), judged(499, 0, 49, 100), canaryWaits, ""},
		{"enough to compare with", domain.Candidate{Share: 1_000}, time.Hour, judged(500, 0, 300, 100), judged(500, 0, 50, 100), canaryRolledBack, "too differently"},
		{"as much as its share leaves", domain.Candidate{Share: 9_000}, time.Hour, judged(500, 0, 300, 100), judged(55, 0, 5, 100), canaryRolledBack, "too differently"},
	} {
		if got, why := weigh(&tc.c, tc.age, tc.canary, tc.active); got != tc.want || !strings.Contains(why, tc.why) {
			t.Errorf("%s: %d %q, want %d …%s…", tc.name, got, why, tc.want, tc.why)
		}
	}
}

// Without fuel the time is compared.
func TestCostByTime(t *testing.T) {
	canary, active := domain.VersionStats{Judged: 10, Micros: 90}, domain.VersionStats{Judged: 100, Micros: 300, Fuel: 5}
	if got := costRatio(&canary, &active); got != 3 {
		t.Error(got)
	}
}

// Statistics from before a canary's time do not count for it.
func TestCanaryBaseline(t *testing.T) {
	began := time.Unix(1_700_000_000, 0)
	fresh, old := judged(7, 0, 1, 1), judged(7, 0, 1, 1)
	fresh.Since, old.Since = began.Add(time.Second), began.Add(-time.Hour)
	b := baseline{candidate: domain.Candidate{Since: began}, since: began}
	now := began.Add(time.Minute)
	if b.canary = fresh; b.begin(now).canary.Judged != 0 || !b.begin(now).since.Equal(began) {
		t.Errorf("%+v", b.begin(now))
	}
	if b.canary = old; b.begin(now).canary.Judged != 7 || !b.begin(now).since.Equal(now) {
		t.Errorf("%+v", b.begin(now))
	}
	b.canary = old
	r := domain.Rule{Canary: &b.candidate}
	if b = b.begin(now); !b.stands(&r, &old) || b.stands(&r, &fresh) {
		t.Error("a baseline from before does not end when the shards have forgotten it")
	}
	b.canary = fresh
	if b = b.begin(now); !b.stands(&r, &fresh) {
		t.Error("a baseline without anything from before ends")
	}
	if d := minus(judged(9, 3, 2, 1), judged(7, 4, 1, 1)); d.Judged != 2 || d.Failed != 0 || d.Actions[domain.ActionReject] != 1 {
		t.Errorf("%+v", d)
	}
}

// A failing canary is quarantined, whether its statistics or a circuit breaker detect that first.
func TestCanaryIsGivenUp(t *testing.T) {
	c := OpenController(t)
	for _, module := range [][]byte{hosttest.ApproveAll, hosttest.Boom} {
		if _, _, err := c.Upload(t.Context(), domain.UploadPlugin{By: System, Name: "links", Module: module}); err != nil {
			t.Fatal(err)
		}
	}
	canary := domain.DigestOf(hosttest.Boom)
	if _, err := c.SetRule(t.Context(), domain.SetRule{By: System, Name: "links", Active: domain.DigestOf(hosttest.ApproveAll), IfMatch: domain.AnyMatch,
		Canary: &domain.Candidate{Digest: canary, Share: 1}}); err != nil {
		t.Fatal(err)
	}
	links := func() domain.Rule {
		set, err := c.RuleSet(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return set.Rules[slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == "links" })]
	}
	r := links()
	if err := c.endCanary(t.Context(), &r, canaryGivenUp, "it failed on 5 of 10 items"); err != nil {
		t.Fatal(err)
	}
	versions, err := c.Plugins(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	v := versions[slices.IndexFunc(versions, func(v domain.PluginVersion) bool { return v.Digest == canary })]
	if v.State != domain.VersionQuarantined || v.Reason != "it failed on 5 of 10 items" || links().Canary != nil {
		t.Errorf("%+v", v)
	}
}
