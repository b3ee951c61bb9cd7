package rules_test

import (
	"context"
	"net/url"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// Forms take a version through shadow, canary, promotion, rollback and retirement. Each page explains its effect.
func TestRuleChangePages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newPluginFixture(s)

	f.wantPage("/change/promote", "no canary or shadow")
	f.wantPage("/change/shadow?version="+f.second, "have no effect", "Start a shadow with v2",
		`name="digest" value="`+f.second+`"`)
	started := f.submit("/change/shadow", "digest", f.second, "config", `{"max": 7}`, "why", "It looks better.")
	f.wantFlash(started, "The shadow is running alongside the active version", "change/stop-shadow")
	r := f.rule()
	assert.Equal(t, "the active version and the shadow", []string{r.Active, r.Shadow.Digest},
		[]string{f.first, f.second})
	assert.Equal(t, "the shadow's config", string(r.Shadow.Config), `{"max":7}`)
	f.wantPage("/history", "It looks better.")

	canary := func(fields ...string) browser.Response {
		return f.submit("/change/canary", append([]string{"digest", f.second, "percent", "10"}, fields...)...)
	}
	f.wantPage("/change/canary?version="+f.second,
		"percentage of authors", "more than 1%", "more than 2 times", "&#34;max&#34;: 7")
	for field, bad := range map[string]string{
		"percent": "0",
		"items":   "-1",
		"minutes": "x",
		"config":  "{nonsense",
		"digest":  "sha256:00",
	} {
		canary("config", "{}", "auto", "1", field, bad).Want(400, "fault", "Please correct the following")
	}
	canary("config", `{"max": 7}`, "percent", "12.5", "auto", "1", "items", "50", "minutes", "2").Want(303)
	c := f.rule().Canary
	assert.Equal(t, "share, items and seconds", []uint32{c.Share, c.MinJudged, c.MinSeconds}, []uint32{1250, 50, 120})
	assert.Equal(t, "automatic promotion", c.Auto, true)
	assert.Equal(t, "the shadow", f.rule().Shadow, nil)
	f.wantPage("", "12.5%", "0 of 50 items", "0 seconds of 2 minutes")
	f.wantPage("/agreement", "different authors")
	f.wantPage("/change/stop-canary", `name="csrf_token"`)
	f.submit("/change/stop-canary").Want(303)

	canary("percent", "100", "items", "50").Want(303)
	assert.Equal(t, "automatic promotion", f.rule().Canary.Auto, false)
	assert.Equal(t, "the items of a manual canary", f.rule().Canary.MinJudged, 0)
	f.wantPage("/change/promote", "v2, the canary, will evaluate content from all authors")
	f.submit("/change/promote").Want(303)
	r = f.rule()
	assert.Equal(t, "the active and previous versions", []string{r.Active, r.Previous}, []string{f.second, f.first})
	assert.Equal(t, "the canary after its promotion", r.Canary, nil)

	canary("digest", f.first, "older", "1").Want(303)
	f.wantPage("/change/rollback",
		"v1, the canary, will be stopped.", "v2 will evaluate content from all authors again", "restores v1")
	f.wantFlash(f.submit("/change/rollback"),
		"The canary was stopped. The active version applies to all authors again.")
	assert.Equal(t, "the version after one rollback", f.rule().Active, f.second)
	assert.Equal(t, "the canary after one rollback", f.rule().Canary, nil)
	f.wantPage("/change/rollback", "v1 will become active again")
	f.wantFlash(f.submit("/change/rollback"), "The rule was rolled back to its previous version.")
	assert.Equal(t, "the version after two rollbacks", f.rule().Active, f.first)

	f.wantPage("/change/retire", "will stop evaluating")
	f.wantFlash(f.submit("/change/retire"), "The rule was turned off", "This rule is off", "change/rollback")
	assert.Equal(t, "the version of a retired rule", f.rule().Active, "")
	f.wantPage("/change/canary", "Turn it on first")
	canary().Want(409, "Turn it on first")

	s.Get(s.Operator.Token(), "/plugins/house/change/nothing").Want(404)
	s.Get(s.Operator.Token(), "/plugins/nothing/change/shadow").Want(404)
	s.Get(s.Moderator("mia").Token(), "/plugins/house/change/shadow").Want(403)
}

// A form for an outdated version of the rule changes nothing, and comes back with the current version.
func TestStaleRuleForms(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newPluginFixture(s)
	old := f.version()
	f.submit("/change/shadow", "digest", f.second, "config", `{"max": 9}`).Want(303)
	before := f.rule()

	current := `name="version" value="` + f.version() + `"`
	for _, refused := range []browser.Response{
		f.submit("/change/canary", "version", old, "digest", f.second, "percent", "10").Want(412, current),
		f.submit("/change/rollback", "version", old),
		f.submit("/change/retire", "version", old).Want(412, current),
		f.submit("/change/stop-canary", "version", old), // there is no canary, but the conflict is reported first
		f.save(`{"mine": 1}`, "version", old, "active", f.second).Want(412, current, "Current config",
			"&#34;mine&#34;"),
	} {
		refused.Want(412, "Someone else changed this rule after you opened the page", "nothing was saved")
	}
	assert.Equal(t, "the rule", f.rule(), before)

	s.Do(s.Operator.Token(), "POST", "/plugins/house/change/retire", "why=no+version").Want(400)
	for _, bad := range []string{"*", "18446744073709551615", `1, "version": 2`, "null", "+1"} {
		f.submit("/change/retire", "version", bad).Want(400)
	}
	f.wantCSRFCheck("/change/retire", "version="+old, "application/x-www-form-urlencoded")
}

func TestNewRuleBeginsAsShadow(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	digest := uploadModule(s, "fresh", emptyPlugin("fresh", "1.0.0"))
	const path = "/plugins/fresh/change/shadow"
	s.Get(s.Operator.Token(), "/plugins/fresh?version="+digest).Want(200, "This rule is off", `href="`+path+`?version=`)

	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	b.DisableRedirects()
	b.Submit(b.Get(path), path, url.Values{"digest": {digest}, "config": {`{"max":1}`}}).WantRedirect()
	b.Get("/plugins/fresh").Want(200, "A shadow is a test that only records")
	r := must(s.Operator.Rule(s.Ctx, "fresh"))
	assert.Equal(t, "the shadow", r.Shadow.Digest, digest)
	assert.Equal(t, "the active version", r.Active, "")
	assert.Equal(t, "the failure policy", r.OnFailure, "hold")
}

// A form that needs a recent sign-in is submitted once the operator has entered the password again.
func TestPasswordAgainGoesOn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newPluginFixture(s)
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	headers := []string{"Content-Type", "application/x-www-form-urlencoded", "Accept", "text/html"}
	submitLate := func(path, form string) browser.Response {
		token := b.Get("/api/csrf").Want(200).Field("csrfToken")
		s.Advance(15*time.Minute + time.Second)
		s.RenewSessions()
		b.Do("POST", "/plugins/house"+path, form+"&csrf_token=forged", headers...).Want(403)
		return b.Do("POST", "/plugins/house"+path, form+"&csrf_token="+token, headers...)
	}
	signIn := func(action string, prompt browser.Response) {
		_, form := prompt.Want(401, "enter your password again").Form("/login/confirm")
		form.Set("email", testserver.OperatorEmail)
		form.Set("password", testserver.OperatorPassword)
		next := b.Do("POST", action, form.Encode(), headers...)
		assert.Equal(t, "the page after the sign-in", next.Want(200).Path, "/plugins/house")
	}

	config := url.QueryEscape(`{"words": ["one"]}`)
	form := "version=" + f.version() + "&active=" + f.first + "&onFailure=hold&scope=post&config=" + config
	signIn("/login", submitLate("/rule", form))
	assert.Contains(t, "the config", string(f.rule().Config), `"one"`)

	submitLate("/settings", "config.hold=41&secret=sk-typed").Want(401, `name="kept"`).Lacks("sk-typed")

	_, confirmation := b.Get("/plugins/house/change/retire").Form("/plugins/house/change/retire")
	signIn("/login/confirm", submitLate("/change/retire", "version="+confirmation.Get("version")))
	assert.Equal(t, "the version after a form without typed text", f.rule().Active, "")
}

// olderModeration runs a release that has neither the decision log nor investigations.
type olderModeration struct {
	domain.ModerationService
	domain.InvestigationService
}

func (olderModeration) DecisionLog(context.Context, domain.DecisionFilter, domain.Page) (domain.DecisionPage, error) {
	return domain.DecisionPage{}, domain.Errorf(domain.Unavailable, "This node does not know the operation.")
}

func (olderModeration) Investigate(context.Context, domain.InvestigationSearch) (domain.InvestigationResult, error) {
	return domain.InvestigationResult{}, domain.Errorf(domain.Unavailable, "This node does not know the operation.")
}

// Operators need these pages during a rolling upgrade too.
func TestPluginsWithoutDecisions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	services := s.Node.Services()
	older := olderModeration{services.Moderation, services.Investigations}
	services.Moderation = older
	services.Investigations = older
	s = s.OtherGateway(services, s.Node)

	s.Get(s.Operator.Token(), "/plugins").Want(200, "/plugins/links")
	s.Get(s.Operator.Token(), "/admin").Want(200, "This list is temporarily unavailable.")
}
