package gateway

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

func (m *memory) History(_ context.Context, name string, limit int) (out []domain.VersionChange, err error) {
	for _, s := range slices.Backward(m.steps) {
		if s.Name == name && len(out) < limit {
			out = append(out, s)
		}
	}
	if len(out) == 0 {
		return nil, edge.NotFound()
	}
	return out, nil
}

// pluginVersion finds a version by its digest; nil: there is none.
func (m *memory) pluginVersion(name string, d domain.Digest) *domain.PluginVersion {
	i := slices.IndexFunc(m.plugins, func(v domain.PluginVersion) bool { return v.Name == name && v.Digest == d })
	if i < 0 {
		return nil
	}
	return &m.plugins[i]
}

func (m *memory) Sign(_ context.Context, c domain.SignVersion) (domain.PluginVersion, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	v := m.pluginVersion(c.Name, c.Digest)
	if v == nil {
		return domain.PluginVersion{}, edge.NotFound()
	}
	for _, k := range m.signers {
		if k.ID() == c.Signature.Key && k.Verify(c.Signature.Sig, v.Digest, v.Name, v.Manifest.Version) {
			c.Signature.Name = k.Name
			v.Signatures = append(v.Signatures, c.Signature)
			return *v, nil
		}
	}
	return domain.PluginVersion{}, domain.InvalidField("signature", "No known key made this.")
}

func (m *memory) Resume(_ context.Context, c domain.ResumeVersion) (domain.RuleSet, error) {
	return once(m, c.Meta, func() (domain.RuleSet, error) {
		v := m.pluginVersion(c.Name, c.Digest)
		switch {
		case v == nil:
			return m.set, edge.NotFound()
		case v.State != domain.VersionQuarantined:
			return m.set, domain.Errorf(domain.Conflict, "%s of %s is not in quarantine.", v.Version, v.Name)
		}
		v.State = domain.VersionStandby
		m.steps = append(m.steps, domain.VersionChange{Name: v.Name, Version: v.Version, Digest: v.Digest, To: v.State, By: c.By.ID, Why: c.Why, At: c.At})
		return m.set, nil
	})
}

func (m *memory) Signers(context.Context) ([]domain.SignerKey, error) { return m.signers, nil }

func (m *memory) SetSigner(_ context.Context, c domain.SetSigner) ([]domain.SignerKey, error) {
	return once(m, c.Meta, func() ([]domain.SignerKey, error) {
		if len(c.Key.Public) != 32 {
			return nil, domain.InvalidField("publicKey", "A key has 32 bytes.")
		}
		m.signers = slices.DeleteFunc(m.signers, func(k domain.SignerKey) bool { return k.ID() == c.Key.ID() })
		if !c.Remove {
			c.Key.AddedBy, c.Key.AddedAt = c.By.ID, c.At
			m.signers = append(m.signers, c.Key)
		}
		return m.signers, nil
	})
}

// Stats has an active version, and a shadow that disagreed once.
func (m *memory) Stats(_ context.Context, rule string) ([]domain.VersionStats, error) {
	r := web.FindRule(&m.set, rule)
	if r == nil {
		return nil, nil
	}
	at := time.UnixMilli(1_700_000_000_000).UTC()
	active := domain.VersionStats{Rule: rule, Digest: r.Active, Role: "active", Judged: 3, Fuel: 300, Micros: 9, MaxFuel: 200, Since: at}
	active.Actions[domain.ActionNone] = 3
	shadow := domain.VersionStats{Rule: rule, Digest: r.Active, Role: "shadow", Judged: 3, Since: at, Failed: 1, Failures: map[string]uint64{"trap": 1},
		Samples: []domain.StatsSample{{Kind: domain.KindComment, Subject: domain.NewID(1, at, 1), Author: domain.NewID(1, at, 2), Shadow: domain.ActionHold, Text: "A remark.", At: at,
			Post: domain.NewID(1, at, 3), ShadowWhy: "It says so."}}}
	shadow.Actions[domain.ActionNone], shadow.Actions[domain.ActionHold] = 1, 1
	shadow.Matrix[domain.ActionNone] = [5]uint64{1, 0, 0, 1, 0}
	return []domain.VersionStats{active, shadow}, nil
}

func (m *memory) Usage(context.Context) (all []domain.RuleUsage, err error) {
	for _, r := range m.set.Rules {
		all = append(all, domain.RuleUsage{Node: "n1", Rule: r.Name, Version: "v1", Digest: r.Active, Role: "active", Calls: 3, Fuel: 300, Micros: 9,
			Share: 0.01, Since: time.UnixMilli(1_700_000_000_000).UTC()})
	}
	return all, nil
}

func (m *memory) Logs(_ context.Context, rule string, limit int) ([]domain.RuleLog, error) {
	lines := m.lines
	if lines == nil {
		lines = []domain.RuleLog{{At: time.UnixMilli(1_700_000_000_000).UTC(), Node: "n1", Rule: rule, Version: "v1", Level: "info", Text: "Seen <b>."}}
	}
	return lines[max(0, len(lines)-limit):], nil
}

// Preset knows two kinds of versions: built-in rules, and others.
func (m *memory) Preset(v domain.PluginVersion, present ...domain.Preset) (domain.Preset, error) {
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

func (m *memory) Limits() (usual, most domain.RuleLimits) {
	const all = 100_000
	return domain.RuleLimits{Fuel: 10_000_000, MemoryPages: 256},
		domain.RuleLimits{Fuel: 200_000_000, MemoryPages: 1024, WallMicros: all, HostCalls: all, CallDepth: all, KVBytes: all, InitFuel: all, InitMicros: all, LogBytes: all, OutputBytes: all}
}

func (m *memory) Effective(r domain.Rule, manifest domain.Manifest) domain.RuleLimits {
	return r.Limits.Least(manifest.Limits)
}

// Try holds what says so.
func (m *memory) Try(_ context.Context, r domain.Rule, item *domain.Item) (domain.RuleOutcome, []domain.RuleLog, error) {
	o := domain.RuleOutcome{Rule: r.Name, Version: r.Version, Digest: r.Active, Fuel: 100}
	if strings.Contains(item.Text, "hold") {
		o.Action, o.Detail, o.Labels = domain.ActionHold, "It says so.", []string{"says"}
	}
	seen := fmt.Sprintf("Seen an item of %s, %d ms old, %d held.", item.Author.Name, item.AuthorAge, item.Counts.Held)
	return o, []domain.RuleLog{{At: item.At, Rule: r.Name, Version: r.Version, Level: "info", Text: seen}}, nil
}

func (m *memory) KeepList(_ context.Context, c domain.KeepList) (domain.Digest, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	d := domain.DigestOf(c.Text)
	if m.lists == nil {
		m.lists = map[domain.Digest][]byte{}
	}
	m.lists[d] = c.Text
	return d, nil
}

func (m *memory) List(_ context.Context, d domain.Digest) ([]byte, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	text, ok := m.lists[d]
	if !ok {
		return nil, edge.NotFound()
	}
	return text, nil
}
