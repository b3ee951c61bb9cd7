package cluster

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/javascript"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/rulesets"
)

// imagesOf counts the script images that a process has open.
func imagesOf(pid int) (n int) {
	all, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", pid))
	for _, fd := range all {
		if target, _ := os.Readlink(fd); strings.Contains(target, "/.script-") {
			n++
		}
	}
	return n
}

// With memory: 128, scripts have 21 MiB. That is enough for about 15 short ones.
func TestScriptsThatDoNotFit(t *testing.T) {
	parallel(t)
	ctx := t.Context()
	s := &blog{node: newStandalone(t, Binary(t), "memory: 128")}
	succeeds(t, s.start(ctx))
	succeeds(t, s.createSite(ctx))
	inSite, err := client.New(s.node.URL, client.Options{Token: s.operator.Token(), Space: "site"})
	succeeds(t, err)

	activate := func(in *client.Client, name string, module []byte) (warning string) {
		t.Helper()
		version, _, err := s.operator.Upload(ctx, name, module)
		succeeds(t, err)
		rule, err := in.SetRule(ctx, name, "", client.RuleChange{Active: version.Digest.String()})
		succeeds(t, err)
		return rule.Warning
	}
	rulesFail := func() bool {
		t.Helper()
		report, err := s.operator.Status(ctx)
		succeeds(t, err)
		return slices.ContainsFunc(report.Checks.Failing(), func(c domain.HealthCheck) bool {
			return c.Name == domain.CheckRules && strings.Contains(c.Detail, "the server has 21.3 MiB")
		})
	}

	large, err := javascript.Build(javascript.Source{
		Project: domain.ScriptProject{Script: `const table = new Uint8Array(6000000).fill(1)
			export default ({ text }) => text === "large" && table[text.length] ? { action: "hold" } : undefined`},
		Manifest: []byte(`{"name": "large", "abi": "ticketing/1", "limits": {"memoryPages": 512}}`),
	})
	succeeds(t, err)
	assert.Equal(t, "the warning for a script of 15 MiB", activate(inSite, "large", large), "")
	succeeds(t, s.wantAction("large", "hold")(ctx))
	assert.Equal(t, "images", imagesOf(s.node.Pid()), 1)
	assert.Equal(t, "the check fails", rulesFail(), false)

	var warning string
	scripts := 0
	for ; warning == "" && scripts < 20; scripts++ {
		name := fmt.Sprint("script-", scripts)
		warning = activate(s.operator, name, rulesets.Script(name, scripts))
	}
	assert.Contains(t, fmt.Sprint("the warning for script ", scripts), warning, "the server has 21.3 MiB", "memory")
	another := rulesets.Script("another", 99)
	draft := domain.DraftRule{Name: "another", Active: domain.DigestOf(another), Module: another}
	dryRun, err := s.operator.DryRun(ctx, &domain.DryRun{Rules: []domain.DraftRule{draft}})
	succeeds(t, err)
	assert.Contains(t, "the dry run's warning", dryRun.Warning, "the server has 21.3 MiB", "largest is site/large.")
	assert.Equal(t, "over ten scripts fit", scripts > 11, true)
	assert.Equal(t, "the check fails", rulesFail(), true)
	succeeds(t, s.wantAction("I like "+rulesets.Word(scripts-1), "hold")(ctx))
	succeeds(t, s.wantAction("large", "hold")(ctx))

	export, err := s.operator.ExportContent(ctx, client.ExportOptions{Space: "site"}) // a deletion requires one
	succeeds(t, err)
	defer export.Close()
	_, err = io.Copy(io.Discard, export)
	succeeds(t, err)
	succeeds(t, s.operator.DeleteSpace(ctx, "site"))
	poll.Until(t, "the site's image is deleted", func() bool { return imagesOf(s.node.Pid()) == 0 })
	assert.Equal(t, "the check fails without the site", rulesFail(), false)
}
