package control_test

import (
	"fmt"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

func TestOnlyRunningRulesCountTowardTheLimit(t *testing.T) {
	var set domain.RuleSet
	change := func(n int, c domain.SetRule) error {
		c.Name = fmt.Sprint("rule-", n)
		c.IfMatch = domain.AnyMatch
		next, err := control.Policy{}.Change(set, &c, time.Unix(1, 0),
			func(name string, d domain.Digest) (domain.PluginVersion, bool) {
				return domain.PluginVersion{Name: name, Digest: d, State: domain.VersionProbed}, true
			})
		set = next
		return err
	}
	activate := domain.SetRule{Active: domain.DigestOf([]byte("module"))}
	const full = "at most 32 rules that are active or in shadow"

	for n := range domain.MaxRules {
		must(t, change(n, activate))
	}
	refused(t, change(100, activate), domain.Conflict, full)

	must(t, change(0, domain.SetRule{}))
	must(t, change(100, activate))
	refused(t, change(0, activate), domain.Conflict, full)
	refused(t, change(0, domain.SetRule{Rollback: true}), domain.Conflict, full)
	refused(t, change(0, domain.SetRule{Shadow: &domain.Candidate{Digest: activate.Active}}), domain.Conflict, full)

	must(t, change(100, domain.SetRule{}))
	must(t, change(0, domain.SetRule{Rollback: true}))
	must(t, change(0, domain.SetRule{}))

	// Each experiment takes the free place, and is retired again.
	for n := 200; n < 300; n++ {
		must(t, change(n, activate))
		must(t, change(n, domain.SetRule{}))
	}
	assert.Equal(t, "the stored rules", len(set.Rules), 2*domain.MaxRules)
	must(t, change(299, domain.SetRule{Rollback: true}))
	refused(t, change(200, domain.SetRule{Rollback: true}), domain.NotFound, "not found")
}
