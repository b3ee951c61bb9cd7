package gateway

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// The list of versions shows which limits were not granted, and why a version is waiting.
func TestPluginPageExplainsVersions(t *testing.T) {
	c := newPluginPages(t)
	v := &c.plugins.versions[1]
	v.Gaps = []domain.LimitGap{{Limit: "fuel", Asked: 50_000_000, Granted: 10_000_000}}
	c.page("/plugins/links",
		"Requests "+web.Number(50_000_000)+" <code>fuel</code>, but is limited to "+web.Number(10_000_000)+" unless")
	v.Manifest.Name = "other"
	c.page("/plugins/links", "Named <code>other</code> in its manifest, but installed as a version of links.")
	v.Manifest.Name = "links"
	if strings.Contains(string(c.send("GET", "/plugins/links", "").want(200).Body), "in its manifest") {
		t.Error("the name is its own")
	}
	v.State, v.Reason = domain.VersionAdmitted, "It waits for <you>."
	c.page("/plugins/links", "It waits for &lt;you&gt;.")
}

func TestOutdatedBuiltinRuleOffersUpdate(t *testing.T) {
	c := newPluginPages(t)
	active, newer := &c.plugins.versions[0], &c.plugins.versions[1]
	active.Manifest.Description = "Only counts links."

	for _, builtin := range [][2]bool{{true, true}, {true, false}, {false, true}} {
		active.Builtin = builtin[0]
		newer.Builtin = builtin[1]
		outdated := active.Builtin && newer.Builtin

		for _, path := range []string{"/plugins", "/plugins/links"} {
			if strings.Contains(c.page(path), "A newer built-in version") != outdated {
				t.Errorf("%s with the built-in versions %v: want a notice: %v", path, builtin, outdated)
			}
			if outdated {
				hash := strings.TrimPrefix(newer.Digest.String(), "sha256:")
				c.page(path, active.Manifest.Description, hash+`">Backtest and activate v2`)
			}
		}
	}
}

// The forms are prefilled without JavaScript: with the version's current config, or else the built-in default. A
// refused form keeps its input.
func TestFormsBeginWithAConfig(t *testing.T) {
	c := newPluginPages(t)
	first, second := &c.plugins.versions[0], &c.plugins.versions[1]
	const own, present = "&#34;own&#34;: 1", "&#34;max&#34;: 3"
	holds := func(path, part string, not ...string) {
		t.Helper()
		page := c.page(path, part)
		for _, n := range not {
			if strings.Contains(page, n) {
				t.Errorf("%s holds %q", path, n)
			}
		}
	}
	second.Builtin = true
	rules := c.plugins.set.Rules
	c.plugins.set.Rules = nil
	for _, path := range []string{"/plugins/links", "/plugins/links/change/activate", "/plugins/links/try"} {
		holds(path, own)
		holds(path, "For v2: the built-in one.")
		holds(path, `value="`+second.Digest.String()+`"`)
	}
	holds("/plugins/links/change/activate?version="+first.Digest.String(), "v1 has no default config", own)
	holds("/plugins/links", `">Backtest and activate<span class="sr"> v2`)
	token := c.token("/plugins/links")
	c.send("POST", "/plugins/links/rule", encoded(csrfField, token, "version", "0", "active", second.Digest.String(),
		"config", "{mine")).want(400).contains("{mine</textarea>")
	c.plugins.set.Rules = rules
	c.rule().Config = []byte(`{"max":3}`)
	holds("/plugins/links", present, "For v1:", own)
	for _, path := range []string{
		"/plugins/links/change/activate?version=", "/plugins/links/change/shadow?version=",
		"/plugins/links/change/canary?version=", "/plugins/links/try?version=",
	} {
		holds(path+second.Digest.String(), present, own)
		holds(path+second.Digest.String(), "For v2: the rule&#39;s current config.")
	}
	c.rule().Shadow = &domain.Candidate{Digest: second.Digest, Version: "v2", Config: []byte(`{"max":9}`)}
	for _, path := range []string{"/plugins/links/change/activate", "/plugins/links/change/canary"} {
		holds(path, "&#34;max&#34;: 9", present)
	}
}

// The form that ends a quarantine shows its reason.
func TestResumePage(t *testing.T) {
	c := newPluginPages(t)
	v := &c.plugins.versions[1]
	c.page("/plugins/links/change/resume?version="+v.Digest.String(), "is not quarantined")
	v.State, v.Reason, v.Until, v.Trips = domain.VersionQuarantined, "5 failures in 60 s: <trap>", c.clock.now(), 2
	c.page("/plugins/links", "quarantined", "change/resume?version=")
	c.rule().Active, c.rule().SuspendedUntil = v.Digest, v.Until
	c.page("/plugins/links", "has no fallback version", "all content is held for review",
		"Paused after repeated errors.", "quarantined: ")
	c.page("/plugins/links/change/resume", "will resume evaluating content immediately")
	path := "/plugins/links/change/resume"
	c.page(path+"?version="+v.Digest.String(),
		"5 failures in 60 s: &lt;trap&gt;", "quarantined 2 times", "twice as long")
	token := c.token(path)
	c.send("POST", path, encoded(csrfField, token, "digest", v.Digest.String(), "why", "Repaired.")).want(303)
	if v.State != domain.VersionStandby {
		t.Errorf("%+v", v)
	}
	c.send("POST", path, encoded(csrfField, token, "digest",
		v.Digest.String())).want(409).contains("is not quarantined")
	c.page("/plugins/links/history", "Repaired.", ` by <span dir="auto">op</span>`)
}

// The matrix counts items by outcome. Its cells link to samples, which show the reasons of both versions.
func TestAgreementPage(t *testing.T) {
	c := newPluginPages(t)
	c.rule().Shadow = &domain.Candidate{Digest: c.rule().Active, Version: "v1"}
	page := c.page("/plugins/links/agreement", "<strong>50.0%</strong>",
		"agreement?actual=approve&amp;wanted=hold#samples", "A remark.", "It says so.", "no reason given",
		"/posts/"+domain.NewID(1, time.UnixMilli(1_700_000_000_000).UTC(), 3).String()+"?comment=", "failed on 1 item,")
	if strings.Contains(page, "Show all") {
		t.Error("nothing is narrowed")
	}
	c.page("/plugins/links/agreement?actual=approve&wanted=hold", "A remark.", "Show all", `aria-current="true"`)
	page = c.page("/plugins/links/agreement?actual=hold&wanted=approve", "No recent disagreements")
	if strings.Contains(page, "A remark.") {
		t.Error("another cell's sample is shown")
	}
	c.page("/plugins/links/agreement?actual=%3Cb%3E&wanted=x", "No recent disagreements")
}

// The cost page has a chart with a text alternative, the same figures as a table, and the limits.
func TestCostPage(t *testing.T) {
	c := newPluginPages(t)
	c.page("/plugins/links/cost", `<svg width="100%" height="44" role="img"`,
		`<desc id="d-fuel">v1, active: 100 units</desc>`, "3.0 µs", "1.000%", `width="100.0%"`,
		"View as table", "<strong>1,000</strong>", "Limits for v1")
	c.plugins.set.Rules = nil
	c.page("/plugins/links/cost", "has not evaluated any content", "Limits for v2")
}

// Log lines are escaped, sorted newest first, and limited in number.
func TestLogPage(t *testing.T) {
	c := newPluginPages(t)
	for i := range 10_000 {
		c.plugins.lines = append(c.plugins.lines, domain.RuleLog{At: c.clock.now(), Node: "n1", Rule: "links",
			Version: "v1", Level: []string{"debug", "info", "warn", "error"}[i%4],
			Text: fmt.Sprintf("%d <script>alert(1)</script>\u202e%s", i, strings.Repeat("x", 1000))})
	}
	page := c.page("/plugins/links/logs", "9999 &lt;script&gt;", `<pre dir="auto">`, "Show 150 more")
	if strings.Contains(page, "<script>alert") || strings.Count(page, "&lt;script&gt;") != 50 ||
		strings.Index(page, "9999 ") > strings.Index(page, "9998 ") {
		t.Error("lines are no texts, are too many, or are in another order")
	}
	if all := c.page("/plugins/links/logs?all=1"); strings.Count(all, "&lt;script&gt;") != 200 || len(all) > 400_000 {
		t.Errorf("%d bytes", len(all))
	}
	page = c.page("/plugins/links/logs?level=error")
	if strings.Contains(page, "9998 ") || !strings.Contains(page, "9995 ") {
		t.Error("other levels are shown")
	}
	c.page("/plugins/links/logs?level=%3Cscript%3E", "9999 ")
	c.plugins.lines = []domain.RuleLog{}
	c.page("/plugins/links/logs", "No log lines yet.")
	c.send("GET", "/plugins/nothing/logs", "").want(404)
}

func TestPluginHistoryShowsEachNode(t *testing.T) {
	c := newPluginPages(t)
	c.rule().Shadow = &domain.Candidate{Digest: c.plugins.versions[1].Digest, Version: "v2"}
	c.page("/plugins/links/history", "running as shadow", "n3", "unreachable")
}
