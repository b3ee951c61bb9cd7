package contract

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
)

// ruleRecord is a rule as the API returns it.
type ruleRecord struct {
	Name, Active, Previous string
	Shadow, Canary         *struct{ Digest string }
	SuspendedUntil         time.Time
}

func rulesOf(t *testing.T, op *client) map[string]ruleRecord {
	t.Helper()
	var all struct{ Items []ruleRecord }
	if r := op.must(t, 200, "GET", "/api/rules", nil); json.Unmarshal([]byte(r.raw), &all) != nil {
		t.Fatalf("%s", r.raw)
	}
	rules := map[string]ruleRecord{}
	for _, r := range all.Items {
		rules[r.Name] = r
	}
	return rules
}

// roles returns the state that the rule implies for each of its versions, by digest.
func (r *ruleRecord) roles() map[string]domain.VersionState {
	m := map[string]domain.VersionState{}
	if r.Shadow != nil {
		m[r.Shadow.Digest] = domain.VersionShadow
	}
	if r.Canary != nil {
		m[r.Canary.Digest] = domain.VersionCanary
	}
	if r.Active != "" {
		m[r.Active] = domain.VersionActive
		if !r.SuspendedUntil.IsZero() {
			m[r.Active] = domain.VersionQuarantined
		}
	}
	return m
}

// lives is a snapshot of all plugin versions, their histories and the rules that use them.
type lives struct {
	versions []domain.PluginVersion
	steps    map[string][]domain.VersionChange // by plugin, oldest first
	rules    map[string]ruleRecord
}

// livesOf reads a consistent snapshot, retrying until no version changes during the read.
func livesOf(t *testing.T, op *client) (l lives) {
	t.Helper()
	wait(t, "nothing changes while it is read", func() bool {
		l = lives{versions: versionsOf(t, op), steps: map[string][]domain.VersionChange{}, rules: rulesOf(t, op)}
		for _, v := range l.versions {
			if l.steps[v.Name] != nil {
				continue
			}
			var all struct{ Items []domain.VersionChange }
			if r := op.must(t, 200, "GET", "/api/plugins/"+v.Name+"/history?limit=100", nil); json.Unmarshal([]byte(r.raw), &all) != nil {
				t.Fatalf("%s", r.raw)
			}
			slices.Reverse(all.Items)
			l.steps[v.Name] = all.Items
		}
		return reflect.DeepEqual(l.versions, versionsOf(t, op))
	})
	return l
}

// legal checks that every version's history has only valid transitions and ends in its current state, and that the
// states match the versions' roles in the rules.
func legal(t *testing.T, op *client) lives {
	t.Helper()
	l := livesOf(t, op)
	for _, v := range l.versions {
		var at domain.VersionState
		for _, c := range l.steps[v.Name] {
			if c.Version != v.Version {
				continue
			}
			if c.From != at || c.To != at && !at.CanBecome(c.To) {
				t.Errorf("%s %s was %q, and went from %q to %q", v.Name, v.Version, at, c.From, c.To)
			}
			at = c.To
		}
		if at != v.State || !v.State.Known() {
			t.Errorf("%s %s is %s, and its history ends with %q", v.Name, v.Version, v.State, at)
		}
		rule := l.rules[v.Name]
		want, used := rule.roles()[v.Digest.String()]
		judges := v.State == domain.VersionActive || v.State == domain.VersionCanary ||
			v.State == domain.VersionShadow
		if used && want != v.State || !used && judges {
			t.Errorf("%s %s is %s, while its rule has it as %q", v.Name, v.Version, v.State, want)
		}
	}
	return l
}
