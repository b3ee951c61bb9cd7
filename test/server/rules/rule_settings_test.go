package rules_test

import (
	"bytes"
	"encoding/json"
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/plugins/abi"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

var (
	settingsForm = regexp.MustCompile(`(?s)<form [^>]*class="schema">.*?</form>`)
	controls     = regexp.MustCompile(
		`(?s)<input ([^>]*)>|<select ([^>]*)>(.*?)</select>|<textarea ([^>]*)>\n(.*?)</textarea>`)
	attributes = regexp.MustCompile(`([a-z-]+)(?:="([^"]*)")?`)
	selected   = regexp.MustCompile(`value="([^"]*)" selected`)
)

// settingsIn returns what a browser would submit for the generated settings form of a page.
func settingsIn(page string) url.Values {
	values := url.Values{}
	for _, control := range controls.FindAllStringSubmatch(settingsForm.FindString(page), -1) {
		attr := map[string]string{"value": control[5]}
		for _, m := range attributes.FindAllStringSubmatch(control[1]+control[2]+control[4], -1) {
			attr[m[1]] = m[2]
		}
		if m := selected.FindStringSubmatch(control[3]); m != nil {
			attr["value"] = m[1]
		}
		if _, checked := attr["checked"]; checked || attr["type"] != "checkbox" {
			values.Set(attr["name"], html.UnescapeString(attr["value"]))
		}
	}
	return values
}

// settingsEditor is an operator who edits a plugin's settings.
type settingsEditor struct {
	site         *testserver.Site
	token, query string
}

func (e settingsEditor) open(plugin string) url.Values {
	e.site.T.Helper()
	page := e.site.Get(e.token, "/plugins/"+plugin+e.query).Want(200, "</html>", `class="schema"`)
	return settingsIn(page.Body)
}

// save submits a form with edits, which are pairs of a name and a value, and returns the page that shows it again.
func (e settingsEditor) save(plugin string, form url.Values, want int, edits ...string) string {
	e.site.T.Helper()
	for i := 0; i < len(edits); i += 2 {
		form.Set(edits[i], edits[i+1])
	}

	r := e.site.Do(e.token, "POST", "/plugins/"+plugin+"/settings"+e.query, form.Encode()).Want(want)
	assert.Lacks(e.site.T, "the redirect", r.Location(), "/login")
	return r.Body
}

func (e settingsEditor) turn(plugin, state, etag string, want int) {
	e.site.T.Helper()
	form := url.Values{"state": {state}, "version": {strings.Trim(etag, `"`)}}
	r := e.site.Do(e.token, "POST", "/plugins/"+plugin+"/switch"+e.query, form.Encode()).Want(want)
	assert.Lacks(e.site.T, "the redirect", r.Location(), "/login")
}

func TestRuleSettings(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	op := settingsEditor{s, s.Operator.Token(), ""}
	untouchedFormChangesNothing(s, op)
	errorsAppearAtTheirFields(s, op)
	staleEditsAreKept(s, op)
	switchKeepsSettings(s, op)
	spaceOperatorEditsOnlyTheSpace(s)
	uploadedSchemasAreUntrusted(s, op)
}

func untouchedFormChangesNothing(s *testserver.Site, op settingsEditor) {
	for _, name := range []string{"conditions", "links", "personal-info", "repeat", "velocity"} { // off by default
		op.turn(name, "on", op.open(name).Get("version"), 303)
	}
	for _, r := range must(s.Operator.Rules(s.Ctx)) {
		op.save(r.Name, op.open(r.Name), 303)
		assert.Equal(s.T, r.Name, serverRule(s, r.Name).ETag, r.ETag)
	}
}

func errorsAppearAtTheirFields(s *testserver.Site, op settingsEditor) {
	page := op.save("spam", op.open("spam"), 400, "config.hold", "0", "config.rate.items", "33")
	assert.Contains(s.T, "the page", page, `href="#f-config.hold"`,
		`id="h-config.hold"><small class="fault" dir="auto">Enter a`)
	assert.Equal(s.T, "the other edit", settingsIn(page).Get("config.rate.items"), "33")
	page = op.save("links", op.open("links"), 400, "config.imitated", "example.org\nEXAMPLE.net")
	assert.Contains(s.T, "the host's error", page, `id="h-config.imitated"><small class="fault" dir="auto">Entry 2: `)
}

func staleEditsAreKept(s *testserver.Site, op settingsEditor) {
	before := serverRule(s, "spam")
	stale := op.open("spam")
	op.save("spam", op.open("spam"), 303, "config.reject", "200")
	page := op.save("spam", stale, 412, "config.hold", "44")
	op.save("spam", settingsIn(page), 303)

	old := compact(before.Config)
	want := strings.NewReplacer(`"hold":30`, `"hold":44`, `"reject":120`, `"reject":200`).Replace(old)
	assert.Equal(s.T, "the edits change something", want != old, true)
	assert.Equal(s.T, "both edits and nothing else", compact(serverRule(s, "spam").Config), want)
}

func switchKeepsSettings(s *testserver.Site, op settingsEditor) {
	before := serverRule(s, "spam")
	op.turn("spam", "off", "1", 412)
	op.turn("spam", "off", before.ETag, 303)
	assert.Equal(s.T, "off", serverRule(s, "spam").Active, "")
	s.Get(op.token, "/plugins").Want(200, "Turn on Spam filter", "Turn off Built-in blocklist?")

	op.turn("spam", "on", serverRule(s, "spam").ETag, 303)
	after := serverRule(s, "spam")
	assert.Equal(s.T, "the active version", after.Active, before.Active)
	assert.Equal(s.T, "the settings", string(after.Config), string(before.Config))
}

func spaceOperatorEditsOnlyTheSpace(s *testserver.Site) {
	token := s.MemberOf("ola", "operator", "chess").Token()
	server := serverRule(s, "blocklist")
	ola := settingsEditor{s, token, "?space=chess"}
	ola.turn("blocklist", "on", "0", 303)
	ola.save("blocklist", ola.open("blocklist"), 303,
		"config.match.new.words", "patzer", "config.match.new.action", `"hold"`)
	assert.Equal(s.T, "verdict",
		must(s.Client(token, "").Judge(s.Ctx, "chess", testserver.Item("1", "A patzer moves."))).Action, "hold")
	assert.Equal(s.T, "the server's rule", serverRule(s, "blocklist").ETag, server.ETag)

	page := s.Get(token, "/plugins/blocklist?space=chess").Want(200, "Edit list (1 word)")
	for _, link := range regexp.MustCompile(`href="(/plugins/[^"#]*)`).FindAllStringSubmatch(page.Body, -1) {
		s.Get(token, html.UnescapeString(link[1])).Want(200)
	}
	settingsEditor{s, token, ""}.turn("blocklist", "off", server.ETag, 403)
}

// The plugin also needs a value that has no default, so the switch leads to the form, and saving turns the rule on.
func uploadedSchemasAreUntrusted(s *testserver.Site, op settingsEditor) {
	const markup = `\"><script>x</script>`
	manifest := strings.ReplaceAll(`{"name":"odd","abi":"ticketing/1","description":"MARKUP","config":{"type":"object",
		"required":["token"],"properties":{"token":{"type":"string","title":"MARKUP","description":"MARKUP"},
		"MARKUP":{"enum":["MARKUP",2],"default":"MARKUP"},"note":{"type":"string","default":"</textarea>\nMARKUP"}}}}`,
		"MARKUP", markup)
	uploadPlugin(s, "odd", must(abi.AppendManifest(hosttest.ApproveAll, []byte(manifest))))

	op.turn("odd", "on", "0", 400)
	refused := op.save("odd", op.open("odd"), 400)
	assert.Contains(s.T, "the form", refused, "This field is required.", "Save and turn on")
	for _, page := range []string{refused, s.Get(op.token, "/plugins").Want(200, "Turn on Odd").Body} {
		assert.Contains(s.T, "the page", page, "&lt;script&gt;x")
		assert.Lacks(s.T, "the page", page, "<script>x")
	}

	op.save("odd", settingsIn(refused), 303, "config.token", "abc")
	assert.Equal(s.T, "config", compact(serverRule(s, "odd").Config), `{"token":"abc"}`)
}

func compact(config []byte) string {
	var out bytes.Buffer
	must(0, json.Compact(&out, config))
	return out.String()
}
