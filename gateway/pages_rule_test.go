package gateway

import (
	"fmt"
	"testing"

	"ticketing/domain"
)

// save sends the form of the rule on the plugin's page.
func (c *console) save(config string, pairs ...string) answer {
	c.t.Helper()
	all := append([]string{csrfField, c.token("/plugins/links"), "version", fmt.Sprint(c.rule().Changed), "active", c.rule().Active.String(),
		"onFailure", "hold", "scope", "post", "config", config}, pairs...)
	return c.send("POST", "/plugins/links/rule", encoded(all...))
}

// Who changes a number of the config has not asked for the end of a trial that runs beside it.
func TestSavingAConfigKeepsCandidates(t *testing.T) {
	c := newConsole(t)
	c.save(`{"max":1}`).want(303)
	first := c.rule().Active.String()
	for i, digest := range []string{first, c.second.Digest.String()} { // the version that judges with another config, and another version
		c.change("canary", "digest", digest, "percent", "10", "config", `{"max":9}`).want(303)
		c.change("shadow", "digest", digest, "config", `{"max":8}`).want(303)
		c.save(fmt.Sprintf(`{"max":%d}`, 2+i)).want(303)
		if r := c.rule(); r.Canary == nil || r.Shadow == nil || string(r.Config) != fmt.Sprintf(`{"max":%d}`, 2+i) {
			t.Errorf("%s: %+v", digest, r)
		}
	}
	c.save(`{"max":9}`, "active", c.second.Digest.String()).want(303)
	if r := c.rule(); r.Canary != nil || r.Active != c.second.Digest {
		t.Errorf("what judges is a canary still: %+v", r)
	}
}

// Lists go only when somebody says so.
func TestSavingAConfigKeepsLists(t *testing.T) {
	c := newConsole(t)
	const lists = `{"hold":50,"match":[{"words":["a"]},{"words":["b"]},{"words":["c"]}]}`
	c.save(lists).want(303)
	c.says(c.save(`{"hold":30}`).want(400), "this config removes match: 3 entries", `name="drop"`, "Current config", "select the checkbox")
	if string(c.rule().Config) != lists {
		t.Errorf("%s", c.rule().Config)
	}
	c.save(`{"hold":30}`, "drop", "1").want(303)
	if string(c.rule().Config) != `{"hold":30}` {
		t.Errorf("%s", c.rule().Config)
	}
}

// A new rule can begin by watching.
func TestNewRuleBeginsAsShadow(t *testing.T) {
	c := newConsole(t)
	v := c.w.op.do("POST", "/api/plugins/fresh/versions", wasm+"three", "Content-Type", "application/wasm").want(201).str("digest")
	c.page("/plugins/fresh", "This rule is off", `href="/plugins/fresh/change/shadow"`)
	token := c.token("/plugins/fresh/change/shadow")
	c.send("POST", "/plugins/fresh/change/shadow", encoded(csrfField, token, "version", "0", "digest", v, "config", `{"max":1}`)).want(303)
	for _, r := range c.w.m.set.Rules {
		if r.Name == "fresh" && (r.Shadow == nil || r.Shadow.Digest.String() != v || !r.Active.IsZero() || r.OnFailure != domain.FailHold) {
			t.Errorf("%+v", r)
		}
	}
	c.page("/plugins/fresh", "A shadow is a test that only records")
}

// A slip in a long config is found.
func TestBrokenConfigNamesItsLine(t *testing.T) {
	c := newConsole(t)
	c.says(c.save("{\n  \"hold\": 30\n  \"reject\": 90\n}").want(400), "This is not valid JSON: see line 3, “&#34;reject&#34;: 90”")
	c.says(c.save("{\"hold\": 30,").want(400), "see line 1, “{&#34;hold&#34;: 30,”")
}
