package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/assert"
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

	// A server with less memory still loads the lists, and refuses only large additions.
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

// spacesWithLists is a server with 16 MiB for lists, and a client for each of its spaces.
type spacesWithLists struct {
	*blog
	in      []*client.Client
	domains []string
}

// longListSize is the number of domains that take 5.6 MiB, so that two such lists fit.
const longListSize = 40_000

func succeeds(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func startSpacesWithLists(t *testing.T, n int) *spacesWithLists {
	s := &spacesWithLists{
		blog:    &blog{node: newStandalone(t, Binary(t), "memory: 128")},
		domains: rulesets.Domains(longListSize + n + 1),
	}
	succeeds(t, s.start(t.Context()))

	for i := range n {
		slug := fmt.Sprint("site-", i)
		_, err := s.operator.CreateSpace(t.Context(), slug, slug)
		succeeds(t, err)
		in, err := client.New(s.node.URL, client.Options{Token: s.operator.Token(), Space: slug})
		succeeds(t, err)
		s.in = append(s.in, in)
	}
	s.in = append(s.in, s.operator) // the server-wide rules come last
	return s
}

// save gives the i-th space a list, whose name and entries no other has.
func (s *spacesWithLists) save(ctx context.Context, i, size int) error {
	return (&blog{operator: s.in[i]}).saveList(ctx, fmt.Sprint("list-", i), s.domains[i:][:size])
}

// use makes the i-th space use its list.
func (s *spacesWithLists) use(ctx context.Context, i int) error {
	rule := rulesets.LinksIn(fmt.Sprint("list-", i))
	return saveConditions(ctx, s.in[i], conditions.Config{Rules: []conditions.Rule{rule}})
}

// Any space can have traffic at any time, so the lists of all spaces must fit together.
func TestListsOfAllSpacesMustFitTogether(t *testing.T) {
	parallel(t)
	ctx := t.Context()
	const server = 3
	s := startSpacesWithLists(t, server)
	refused := func(i int) {
		t.Helper()
		message := fmt.Sprint(s.use(ctx, i))
		assert.Contains(t, "the refusal", message, fmt.Sprintf("the list list-%d needs", i), "other spaces need 11.")
		assert.Equal(t, "lists that the refusal names", strings.Count(message, "list-"), 1)
	}
	for i := range s.in {
		succeeds(t, s.save(ctx, i, longListSize))
	}

	succeeds(t, errors.Join(s.use(ctx, 0), s.use(ctx, 1)))
	refused(2)
	refused(server)

	// A space's previous configuration is not in memory, so its return is a change like any other.
	succeeds(t, saveConditions(ctx, s.in[0], rulesets.Conditions(0, 1)))
	succeeds(t, s.use(ctx, 2))
	refused(0)

	// A list does not count twice when it changes, and makes room for others when it shrinks.
	succeeds(t, s.save(ctx, 1, longListSize+1))
	succeeds(t, s.save(ctx, 1, 100))
	succeeds(t, s.use(ctx, server))
}

// A lower limit has the same effect as an upgrade from a release that did not add up the lists of all spaces.
func TestSmallEditsOfListsThatExceedTheirShare(t *testing.T) {
	parallel(t)
	ctx := t.Context()
	const small, server = 2, 3
	s := startSpacesWithLists(t, server)
	s.domains = rulesets.Domains(2 * longListSize)
	sizes := []int{longListSize, longListSize - 7_000, 3, 3}
	for i, size := range sizes {
		succeeds(t, errors.Join(s.save(ctx, i, size), s.use(ctx, i)))
	}
	shared := conditions.Config{Rules: []conditions.Rule{rulesets.LinksIn("list-2"), rulesets.LinksIn("list-3")}}
	shared.Rules[1].Name = "shared"
	succeeds(t, saveConditions(ctx, s.in[small], shared))

	health := func() domain.HealthCheck {
		report, err := s.operator.Status(ctx)
		succeeds(t, err)
		isLists := func(c domain.HealthCheck) bool { return c.Name == domain.CheckLists }
		return report.Checks[slices.IndexFunc(report.Checks, isLists)]
	}
	grow := func(i, by int) error {
		err := s.save(ctx, i, sizes[i]+by)
		if err == nil {
			sizes[i] += by
		}
		return err
	}
	assert.Equal(t, "the check", health().State, domain.HealthOK)

	s.node.Stop()
	s.node.Program = writeScript(t, fmt.Sprintf(`exec '%s' "$@" --memory 64`, Binary(t)))
	succeeds(t, s.start(ctx))
	assert.Equal(t, "the check with less memory", health().State, domain.HealthFailing)
	assert.Contains(t, "the check", health().Detail, "has 8.0 MiB for them. The site site-0 uses the list list-0 (5.",
		"site-1 uses the list list-1")

	for i := range sizes {
		succeeds(t, grow(i, 1))
		assert.Contains(t, "a large addition", fmt.Sprint(grow(i, 1000)), "8.0 MiB for lists")
	}

	// Repeated edits end at the next step, which is 10 MiB. The small lists can still grow then.
	succeeds(t, grow(1, -2_000))
	for by, edits := 100, 0; by > 0; edits++ {
		if edits == 40 {
			t.Fatalf("small edits have no limit: %s", health().Detail)
		}
		if grow(1, by) != nil {
			by /= 10
		}
	}
	assert.Contains(t, "the check at the limit", health().Detail, "need 10.0 MiB")
	succeeds(t, errors.Join(grow(small, 20), grow(server, 20)))
	assert.Contains(t, "one more entry", fmt.Sprint(grow(1, 1)), "8.0 MiB for lists")

	succeeds(t, s.save(ctx, 1, 100))
	assert.Equal(t, "the check with a shorter list", health().State, domain.HealthOK)
}

// Saves do not evict each other's uploads, and each change is checked against the result of the others.
func TestSpacesChangeTheirListsConcurrently(t *testing.T) {
	parallel(t)
	ctx := t.Context()
	const spaces = 8
	s := startSpacesWithLists(t, spaces)
	accepted := func(change func(i int) error) int32 {
		var n atomic.Int32
		succeeds(t, concurrently(spaces, spaces, func(i int) error {
			err := change(i)
			if err == nil {
				n.Add(1)
			} else if !strings.Contains(err.Error(), "16.0 MiB for lists") {
				return err
			}
			return nil
		}))
		return n.Load()
	}
	save := func(size int) func(int) error { return func(i int) error { return s.save(ctx, i, size) } }
	use := func(i int) error { return s.use(ctx, i) }

	assert.Equal(t, "unused lists", accepted(save(longListSize)), spaces)
	assert.Equal(t, "uses of long lists", accepted(use), 2)
	assert.Equal(t, "short lists", accepted(save(100)), spaces)
	assert.Equal(t, "uses of short lists", accepted(use), spaces)
	assert.Equal(t, "lists that grow", accepted(save(longListSize)), 2)
}
