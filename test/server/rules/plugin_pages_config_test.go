package rules_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

func TestSavingAConfigKeepsCandidates(t *testing.T) {
	t.Parallel()
	f := newPluginFixture(testserver.Start(t))
	f.save(`{"max":1}`).Want(303)

	for i, digest := range []string{f.first, f.second} {
		f.submit("/change/canary", "digest", digest, "percent", "10", "config", `{"max":9}`).Want(303)
		f.submit("/change/shadow", "digest", digest, "config", `{"max":8}`).Want(303)
		config := fmt.Sprintf(`{"max":%d}`, 2+i)
		f.save(config).Want(303)

		r := f.rule()
		assert.Equal(t, "the canary and the shadow", []string{r.Canary.Digest, r.Shadow.Digest},
			[]string{digest, digest})
		assert.Equal(t, "the config", string(r.Config), config)
	}

	f.save(`{"max":9}`, "active", f.second).Want(303)
	assert.Equal(t, "the active version", f.rule().Active, f.second)
	assert.Equal(t, "the canary after its activation", f.rule().Canary, nil)
}

// Removing lists from a config needs a confirmation.
func TestSavingAConfigKeepsLists(t *testing.T) {
	t.Parallel()
	f := newPluginFixture(testserver.Start(t))
	const lists = `{"hold":50,"match":[{"words":["a"]},{"words":["b"]},{"words":["c"]}]}`
	f.save(lists).Want(303)

	f.save(`{"hold":30}`).
		Want(400, "this config removes match: 3 entries", `name="drop"`, "Current config", "select the checkbox")
	assert.Equal(t, "the config", string(f.rule().Config), lists)

	f.save(`{"hold":30}`, "drop", "1").Want(303)
	assert.Equal(t, "the confirmed config", string(f.rule().Config), `{"hold":30}`)
}

func TestBrokenConfigNamesItsLine(t *testing.T) {
	t.Parallel()
	f := newPluginFixture(testserver.Start(t))
	f.save("{\n  \"hold\": 30\n  \"reject\": 90\n}").
		Want(400, "This is not valid JSON: see line 3, “&#34;reject&#34;: 90”")
	f.save(`{"hold": 30,`).Want(400, "see line 1, “{&#34;hold&#34;: 30,”")
}

// An empty limit selects the default, an omitted one is kept, and an invalid one is reported beside its field.
func TestLimitsInTheForm(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newPluginFixture(s)
	limits := domain.RuleLimits{Fuel: 5_000_000, HostCalls: 70}
	must(s.Operator.SetRule(s.Ctx, "house", "*", client.RuleChange{Active: f.first, Limits: &limits}))
	f.wantPage("",
		`name="limits.fuel" type="number" min="0" max="5000000000" step="1" value="5000000" placeholder="10000000"`,
		"Effective: 100,000. Maximum: 5,000,000,000",
		`name="limits.memoryPages" type="number" min="0" max="1024" step="1" value="" placeholder="256"`)

	f.save("{}", "limits.fuel", "20000000", "limits.memoryPages", " 512 ").Want(303)
	assert.Equal(t, "the limits", f.rule().Limits, domain.RuleLimits{Fuel: 20_000_000, MemoryPages: 512, HostCalls: 70})
	f.save("{}", "limits.fuel", "", "limits.memoryPages", "0").Want(303)
	assert.Equal(t, "the cleared limits", f.rule().Limits, domain.RuleLimits{HostCalls: 70})

	f.save("{}").Want(303)
	for _, bad := range []string{"many", "-1", "1.5", "99999999999999999999", "5000000001"} {
		f.save("{}", "limits.fuel", bad).Want(400, `value="`+bad+`"`,
			`aria-describedby="e-limits.fuel h-limits.fuel" aria-invalid="true"`,
			`<details class="limits" open><summary>Limits`, `href="#f-limits.fuel"`)
	}
	assert.Equal(t, "the limits after invalid forms", f.rule().Limits, domain.RuleLimits{HostCalls: 70})

	old := f.version()
	f.save("{}", "limits.hostCalls", "90").Want(303)
	f.save("{}", "limits.hostCalls", "80", "version", old).
		Want(412, `name="limits.hostCalls" type="number" min="0" max="10000" step="1" value="90"`)
}

// The playground runs any version with any author and config, and highlights the config's words in the text.
func TestPlaygroundPage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newPluginFixture(s)
	digest := uploadModule(s, "house", must(authoring.BuildScript(domain.ScriptProject{
		Manifest: `{"name":"house","version":"3.0.0","abi":"ticketing/1","capabilities":["match","log"],
			"fields":["text","author_name","author_age","held"]}`,
		Script: `export default item => {
			console.log("Author", item.authorName, "age", item.authorAge, "held", item.held)
			if (item.text.includes("hold")) return {action: "hold", detail: "It says so.", labels: ["says"]}
		}`,
		Tests: "[]",
	})))
	f.wantPage("/try?version="+digest, `value="`+digest+`" selected`, "Nothing is posted or counted")
	before := f.rule().Generation
	try := func(text string, fields ...string) browser.Response {
		return f.submit("/try", append([]string{"kind", "comment", "digest", digest, "text", text}, fields...)...)
	}

	const config = `{"match":[{"words":["hold it"]}]}`
	try("please hold it <b>", "config", config, "author", "Eve", "days", "2", "held", "3").Want(200,
		"Result of v3", `<span class="badge hold">hold</span>`, "It says so.", "please <mark>hold it</mark> &lt;b&gt;",
		"Author Eve age 172800000 held 3", "<code>says</code>", "&#34;words&#34;", `value="Eve"`)
	try("fine").Want(200, "no objection")
	fuel := must(s.Operator.Try(s.Ctx, "house", client.Trial{Text: "fine"})).Outcome.Fuel
	try("fine", "digest", f.first).Want(200, "Result of v1", fmt.Sprintf(">%d units", fuel))

	try("x", "config", "[1]").Want(400, "The config must be a JSON object.")
	try("x", "days", "-1").Want(400, "whole number")
	try("x", "locale", "Klingon").Want(400, "Enter a language tag", `value="Klingon"`)
	try("x", "kind", "ticket2").Want(400, "The kind must be post or comment.")
	try("x", "digest", "").Want(400, "Choose a version.")

	rejected := must(abi.AppendManifest(hosttest.RejectAll, []byte(`{"name":"house","abi":"ticketing/1",
		"fields":["text"],"golden":[{"name":"a case","item":{"text":"fine"},"want":{"action":"none"}}]}`)))
	_, _, _ = s.Operator.Upload(s.Ctx, "house", rejected) // its golden test fails
	try("x", "digest", domain.DigestOf(rejected).String()).Want(409, "cannot run")

	assert.Equal(t, "the generation of the rules", f.rule().Generation, before)
	f.wantCSRFCheck("/try", "text=x", "application/x-www-form-urlencoded")
}
