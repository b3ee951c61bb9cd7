package cluster

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/rulesets"
)

// With memory: 128, lists may take 16 MiB. That is a little over 100,000 of these domains.
func TestListsThatDoNotFitAreRefused(t *testing.T) {
	parallel(t)
	ctx := t.Context()
	domains := rulesets.Domains(130_000)
	s := &blog{node: newStandalone(t, Binary(t), "memory: 128")}
	accepted := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	share := "16.0 MiB"
	refused := func(err error, list string) {
		t.Helper()
		if err == nil || !strings.Contains(err.Error(), list+" needs") || !strings.Contains(err.Error(), "has "+share) {
			t.Fatalf("got %v, want a refusal of %s", err, list)
		}
	}
	use := func(lists ...string) (config conditions.Config) {
		for _, list := range lists {
			rule := rulesets.LinksIn(list)
			rule.Name = list
			config.Rules = append(config.Rules, rule)
		}
		return config
	}
	accepted(s.start(ctx))
	accepted(s.createSite(ctx))

	refused(s.saveList(ctx, "first", domains), "the list first")
	accepted(s.saveList(ctx, "first", domains[:60_000]))
	accepted(s.saveList(ctx, "second", domains[70_000:]))
	accepted(saveConditions(ctx, s.operator, use("first")))
	refused(saveConditions(ctx, s.operator, use("first", "second")), "the list second")

	_, err := s.operator.ChangeRuleList(ctx, "blocklist",
		client.RuleListChange{List: "own", Kind: domain.ListDomains, Mode: "add", New: true, Entries: domains[70_000:]})
	refused(err, "the list “own” of the rule blocklist")

	draft := domain.DraftRule{
		Name:   "conditions",
		Active: rules.Named("conditions").Digest,
		Config: rulesets.JSON(use("first", "second")),
	}
	result, err := s.operator.DryRun(ctx, &domain.DryRun{Rules: []domain.DraftRule{draft}})
	accepted(err)
	refused(fmt.Errorf("%+v", result.Problems), "the list second")

	// The second list becomes a copy of the first, which must not keep either from changing.
	accepted(s.saveList(ctx, "first", domains[:50_000]))
	accepted(s.saveList(ctx, "second", domains[:50_000]))
	accepted(saveConditions(ctx, s.operator, use("first", "second")))
	result, err = s.operator.DryRun(ctx, &domain.DryRun{
		Lists: []domain.DraftList{{Name: "first", Kind: domain.ListDomains, Text: strings.Join(domains[:90_000], "\n")}},
	})
	accepted(err)
	refused(fmt.Errorf("%+v", result.Problems), "List:first Field: Message:Nothing was changed: the list first")

	// A server with less memory still loads the lists, and lets them shrink but not grow.
	s.node.Stop()
	s.node.Program = writeScript(t, fmt.Sprintf(`exec '%s' "$@" --memory 64`, Binary(t)))
	accepted(s.start(ctx))
	accepted(s.wantAction("See https://"+domains[1], "reject")(ctx))
	share = "8.0 MiB"
	accepted(s.saveList(ctx, "first", domains[:49_000]))
	refused(s.saveList(ctx, "first", domains[:51_000]), "the list first")

	// A retired rule's lists are not in memory, so its return is a change like any other.
	_, err = s.operator.Retire(ctx, "conditions", "*", "")
	accepted(err)
	_, err = s.operator.Rollback(ctx, "conditions", "")
	refused(err, "the list second")
}
