package main

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestFilesOfASpaceHaveItsInheritedRules(t *testing.T) {
	t.Parallel()
	staging := testserver.Start(t, testserver.WithSpaces("market"))
	production := testserver.Start(t, testserver.WithSpaces("market"), testserver.WithData(t.TempDir()))
	testserver.Must(staging.Operator.ApplyPreset(t.Context(), "market", "classifieds"))
	off := func(s *testserver.Site) []string {
		return testserver.Must(s.Operator.Space(t.Context(), "market")).Without
	}
	verdicts := func(s *testserver.Site) (actions []string) {
		for i, text := range []string{
			"Selling my bike for $40, call me at 555-0134. Cheap, buy now!",
			"Brand new phone, best price, free shipping. Message me on WhatsApp.",
			"Sofa in good condition, pick up only.",
		} {
			item := client.JudgedText{ID: fmt.Sprint(i), Text: text, Author: client.Writer{ID: fmt.Sprint(i)}}
			actions = append(actions, testserver.Must(s.Operator.Judge(t.Context(), "market", item)).Action)
		}
		return actions
	}

	r := (&rulesRepo{t: t, dir: t.TempDir()}).on(staging, "--space", "market")
	r.ok("pull")
	assert.Contains(t, "inherited.json", r.read("inherited.json"), `"spam"`)

	r.on(production, "--space", "market").readOnly(1, "apply", "inherited.json", `"spam"`, "spaces scope")
	r.on(production).readOnly(1, "apply --space market", `"spam"`, "spaces scope")
	assert.Equal(t, "after the refusals", len(off(production)), 0)

	deployer := r.on(production, "--scope", "spaces")
	deployer.ok("apply --space market", "update   inherited")
	assert.Equal(t, "the rules that are off", off(production), off(staging))
	assert.Equal(t, "the verdicts", verdicts(production), verdicts(staging))
	r.on(production, "--space", "market").ok("apply", "No changes")

	r.write("inherited.json", `{"off": ["spamm"]}`)
	deployer.readOnly(1, "apply --space market", "inherited.json", `"spamm" not found`)

	r.remove("inherited.json") // as in a directory from an earlier release
	deployer.ok("apply --space market --prune", "No changes")
	assert.Equal(t, "without the file", off(production), off(staging))

	r.write("inherited.json", `{"off": []}`)
	deployer.ok("apply --space market")
	assert.Equal(t, "after turning them on", len(off(production)), 0)

	withoutSpam := domain.SpaceChange{Without: &[]string{"spam"}}
	testserver.Must(production.Operator.ChangeSpace(t.Context(), "market", withoutSpam))
	deployer.ok("apply --space market", "changed on the server")
	deployer.ok("pull --space market")
	assert.Equal(t, "after a pull", strings.Contains(r.read("inherited.json"), "spam"), true)
}
