package rules_test

import (
	"fmt"
	"strconv"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/testserver"
)

// largeCache gives a server a block cache of 64 MiB.
var largeCache = testserver.WithConfig(func(c *config.Config) { c.Cache = 64 })

// serverRule returns a server-wide rule.
func serverRule(s *testserver.Site, name string) client.Rule {
	return must(s.Operator.Rule(s.Ctx, name))
}

// uploadPlugin uploads a version of a plugin, and returns its digest.
func uploadPlugin(s *testserver.Site, name string, module []byte) string {
	version, _, err := s.Operator.Upload(s.Ctx, name, module)
	return must(version, err).Digest.String()
}

// actionChecker returns a function that gives the action for a text in a space. Each call has a new author.
func actionChecker(s *testserver.Site) func(space, text string) string {
	n := 0
	return func(space, text string) string {
		n++
		return must(s.Operator.Judge(s.Ctx, space, testserver.Item("v"+strconv.Itoa(n), text))).Action
	}
}

// activateScript builds a script, and makes it the active version of a rule.
func activateScript(s *testserver.Site, name, script, config string) {
	s.T.Helper()
	module := must(authoring.BuildScript(domain.ScriptProject{
		Script:   script,
		Manifest: fmt.Sprintf(`{"name": %q, "abi": "ticketing/1"}`, name),
	}))

	digest := uploadPlugin(s, name, module)
	current, _ := s.Operator.Rule(s.Ctx, name) // a new rule has no ETag
	change := client.RuleChange{Active: digest, Config: []byte(config)}
	must(s.Operator.SetRule(s.Ctx, name, current.ETag, change))
}

// replayedStatus returns the status of an item's latest decision, and checks that all its decisions replay.
func replayedStatus(s *testserver.Site, item domain.ID) domain.Status {
	s.T.Helper()
	all := must(s.Operator.Decisions(s.Ctx, item))
	for _, d := range all {
		s.WantSameReplay(d.ID)
	}
	return all[len(all)-1].Status
}
