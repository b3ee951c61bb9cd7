package gateway

import (
	"context"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// pluginPages is an operator's browser on a site with two versions of the plugin links, of which v1 is active. Tests
// set states that are hard to reach on a real server, and check how the pages show them.
type pluginPages struct {
	*browser
	op       *client
	plugins  *stubPlugins
	backtest *domain.Backtest
}

func newPluginPages(t *testing.T) *pluginPages {
	n := newNode(t)
	plugins := &stubPlugins{PluginService: n.Plugins}
	backtests := &oneBacktest{BacktestService: n.Backtests}
	n.Plugins = plugins
	n.Backtests = backtests
	n.Cluster = newThreeNodes(n)
	s := newSiteOf(t, n)
	op := s.signedIn("op", domain.RoleOperator)

	first := pluginVersion("v1", "first", op.user)
	plugins.versions = []domain.PluginVersion{first, pluginVersion("v2", "second", op.user)}
	plugins.set.Rules = []domain.Rule{
		{Name: "links", Active: first.Digest, Version: "v1", OnFailure: domain.FailHold, Changed: 1},
	}
	backtests.backtest = domain.Backtest{
		ID:         domain.NewID(0, s.clock.now(), 1),
		Rule:       "links",
		Digest:     first.Digest,
		Version:    "v1",
		State:      domain.BacktestQueued,
		By:         op.user,
		At:         s.clock.now(),
		CPU:        0.25,
		Config:     []byte(`{"max":1}`),
		ConfigFrom: domain.ConfigGiven,
	}

	b := s.browser()
	b.cookies["session"] = op.cookie
	return &pluginPages{b, op, plugins, &backtests.backtest}
}

func (c *pluginPages) rule() *domain.Rule { return web.FindRule(&c.plugins.set, "links") }

// page loads a page, and checks that it contains the parts.
func (c *pluginPages) page(path string, parts ...string) string {
	c.t.Helper()
	return c.send("GET", path, "").want(200).contains(parts...)
}

// pluginVersion returns an inactive version of the plugin links.
func pluginVersion(version, module string, uploader domain.ID) domain.PluginVersion {
	return domain.PluginVersion{
		Name:       "links",
		Version:    version,
		Digest:     domain.DigestOf([]byte(module)),
		Size:       len(module),
		State:      domain.VersionProbed,
		UploadedBy: uploader,
		Manifest: domain.Manifest{
			Name:    "links",
			Version: "1.0",
			ABI:     "ticketing/1",
			Limits:  domain.RuleLimits{Fuel: 1000},
		},
	}
}

// stubPlugins returns its fields, and fixed statistics.
type stubPlugins struct {
	domain.PluginService
	versions []domain.PluginVersion
	set      domain.RuleSet
	history  []domain.VersionChange
	lines    []domain.RuleLog
}

func (m *stubPlugins) Plugins(context.Context) ([]domain.PluginVersion, error) {
	return m.versions, nil
}

func (m *stubPlugins) RuleSet(context.Context) (domain.RuleSet, error) { return m.set, nil }

func (m *stubPlugins) History(context.Context, string, int) ([]domain.VersionChange, error) {
	return m.history, nil
}

func (m *stubPlugins) Resume(_ context.Context, c domain.ResumeVersion) (domain.RuleSet, error) {
	v := &m.versions[slices.IndexFunc(m.versions, func(v domain.PluginVersion) bool { return v.Digest == c.Digest })]
	if v.State != domain.VersionQuarantined {
		return m.set, domain.Errorf(domain.Conflict, "conflict")
	}

	v.State = domain.VersionStandby
	m.history = append(m.history, domain.VersionChange{Version: v.Version, To: v.State, By: c.By.ID, Why: c.Why})
	return m.set, nil
}

// Stats reports an active version, and a shadow that disagreed once.
func (m *stubPlugins) Stats(_ context.Context, rule string) ([]domain.VersionStats, error) {
	r := web.FindRule(&m.set, rule)
	if r == nil {
		return nil, nil
	}
	at := time.UnixMilli(1_700_000_000_000).UTC()
	active := domain.VersionStats{
		Rule:    rule,
		Digest:  r.Active,
		Role:    "active",
		Judged:  3,
		Fuel:    300,
		Micros:  9,
		MaxFuel: 200,
		Since:   at,
	}
	active.Actions[domain.ActionNone] = 3
	shadow := domain.VersionStats{
		Rule:     rule,
		Digest:   r.Active,
		Role:     "shadow",
		Judged:   3,
		Since:    at,
		Failed:   1,
		Failures: map[string]uint64{"trap": 1},
		Samples: []domain.StatsSample{{
			Kind:      domain.KindComment,
			Subject:   domain.NewID(1, at, 1),
			Author:    domain.NewID(1, at, 2),
			Shadow:    domain.ActionHold,
			Text:      "A remark.",
			At:        at,
			Post:      domain.NewID(1, at, 3),
			ShadowWhy: "It says so.",
		}},
	}
	shadow.Actions[domain.ActionNone], shadow.Actions[domain.ActionHold] = 1, 1
	shadow.Matrix[domain.ActionNone] = [5]uint64{1, 0, 0, 1, 0}
	return []domain.VersionStats{active, shadow}, nil
}

func (m *stubPlugins) Usage(context.Context) (all []domain.RuleUsage, err error) {
	for _, r := range m.set.Rules {
		all = append(all, domain.RuleUsage{
			Node:    "n1",
			Rule:    r.Name,
			Version: "v1",
			Digest:  r.Active,
			Role:    "active",
			Calls:   3,
			Fuel:    300,
			Micros:  9,
			Share:   0.01,
			Since:   time.UnixMilli(1_700_000_000_000).UTC(),
		})
	}
	return all, nil
}

func (m *stubPlugins) Logs(_ context.Context, _ string, limit int) ([]domain.RuleLog, error) {
	return m.lines[max(0, len(m.lines)-limit):], nil
}

// Preset prefers an existing config. Only built-in versions have a default.
func (m *stubPlugins) Preset(v domain.PluginVersion, present ...domain.Preset) (domain.Preset, error) {
	for _, p := range present {
		if len(p.Config) > 0 {
			return p, nil
		}
	}
	if v.Builtin {
		return domain.Preset{Config: []byte(`{"own":1}`), From: "the built-in one"}, nil
	}
	return domain.Preset{Config: []byte("{}"), From: "the defaults"}, nil
}

func (m *stubPlugins) Limits() (usual, most domain.RuleLimits) {
	const all = 100_000
	return domain.RuleLimits{Fuel: 10_000_000, MemoryPages: 256},
		domain.RuleLimits{
			Fuel:        200_000_000,
			MemoryPages: 1024,
			WallMicros:  all,
			HostCalls:   all,
			CallDepth:   all,
			KVBytes:     all,
			InitFuel:    all,
			InitMicros:  all,
			LogBytes:    all,
			OutputBytes: all,
		}
}

func (m *stubPlugins) Effective(r domain.Rule, manifest domain.Manifest) domain.RuleLimits {
	return r.Limits.Least(manifest.Limits)
}

type oneBacktest struct {
	domain.BacktestService
	backtest domain.Backtest
}

func (b *oneBacktest) Backtest(context.Context, domain.ID) (domain.Backtest, error) {
	return b.backtest, nil
}

func (b *oneBacktest) Backtests(context.Context, int) ([]domain.Backtest, error) {
	return []domain.Backtest{b.backtest}, nil
}
