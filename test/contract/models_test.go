package contract

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"

	"ticketing/test/testutil/fakemodel"
)

const (
	modelEditor    = "/moderation/models/edit?name=guard"
	modelKey       = "sk-test-0123456789"
	modelPolicy    = "No taunts about breakfast."
	modelRationale = "It taunts <script>alert(1)</script> a member."
)

// registerModel fills in the editor as an operator would: test first, make a mistake, and then save.
func (b *tab) registerModel(url string) {
	b.t.Helper()
	b.visit("/moderation/models")
	b.shows("main", "Content leaves this server")
	b.goes("#new-model", "/moderation/models/edit")
	b.press("#test")
	b.shows("#test-result", "The URL must start with")
	b.press(`[name=format][value=chat]`)
	for field, value := range map[string]string{"url": url + "/v1", "secret": modelKey, "policy": modelPolicy,
		"text": "Go eat " + fakemodel.Trigger, "name": "guard"} {
		b.fill(field, value)
	}
	b.press("#test")
	b.shows("#test-result", modelRationale)
	b.press("[name=enabled]")
	b.fill("samplePercent", "101")
	b.press("#save")
	b.shows("#faults", "from 0 to 100")
	b.shows("#h-secret", "Enter the key again")
	b.hidesModelKey()
	b.review("model-new")
	b.fill("secret", modelKey)
	b.fill("samplePercent", "100")
	b.goes("#save", modelEditor)
	b.shows("#model-status", "enabled")
	b.hidesModelKey()
}

func (b *tab) hidesModelKey() {
	b.t.Helper()
	if strings.Contains(ask[string](b, `document.documentElement.outerHTML`), modelKey) {
		b.t.Error("the page contains the API key")
	}
}

// runTrial tries the policy on two approved comments. The first call times out, which ends the first step, so the page
// must continue by itself. It is paused during the second call, and then resumed.
func (b *tab) runTrial(model *fakemodel.Server) {
	b.t.Helper()
	never, resumed := make(chan struct{}), make(chan struct{})
	model.Script(func(r fakemodel.Request) fakemodel.Reply {
		if strings.Contains(r.Text, "aisle") {
			return fakemodel.Reply{Wait: never}
		}
		return fakemodel.Reply{Violation: true, Rationale: modelRationale, Wait: resumed}
	})
	b.visit(modelEditor)
	b.fill("concurrency", "1")
	b.fill("timeoutSeconds", "2")
	ask[bool](b, `(document.getElementById("trial-start").click(),
		document.getElementById("f-timeoutSeconds").value = 45, true)`) // only the first step has the short timeout
	b.shows("#trial-result", "1 of 2 decisions")
	wait(b.t, "the trial continues", func() bool { return b.is(`!!document.querySelector(".continue.htmx-request")`) })
	ask[bool](b, `document.getElementById("trial-pause").click(), true`) // press would wait for the running step
	b.idle()
	close(resumed)
	b.press("#trial-result .continue")
	b.shows("#trial-result", "2 of 2 decisions, 1 without a usable answer")
	b.shows("#trial-result ol", modelRationale)
	b.review("model-trial")
}

// An operator registers a model in the browser. It holds a comment that the built-in rules approve, the ticket has its
// rationale, a trial compares it with the moderator, and the decision replays while the model is off.
func TestExternalModelInBrowser(t *testing.T) {
	t.Parallel()
	model := fakemodel.Start(t)
	model.Script(func(r fakemodel.Request) fakemodel.Reply {
		return fakemodel.Reply{Violation: strings.Contains(r.Text, fakemodel.Trigger), Rationale: modelRationale}
	})
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	comment := func(text, status string) string {
		t.Helper()
		comments := "/api/posts/" + post + "/comments"
		id := ada.must(t, 201, "POST", comments, map[string]string{"text": text}).str("id")
		until(t, ada, comments+"/"+id, status)
		return id
	}
	comment("People like you put "+fakemodel.Trigger+" on everything.", "approved")

	b, op := s.open(t), s.operator()
	b.signIn(operatorEmail, operatorPassword)
	b.registerModel(model.URL)
	held := comment("Your kind belongs in the "+fakemodel.Trigger+" aisle.", "held")
	if r := model.Requests()[1]; r.Key != modelKey || !strings.Contains(r.System, modelPolicy) {
		t.Errorf("the model received %+v", r)
	}
	for _, path := range []string{"/api/decisions?subject=" + held, "/api/posts/" + post + "/comments/" + held} {
		if raw := ada.must(t, 200, "GET", path, nil).raw; strings.Contains(raw, "taunts") {
			t.Errorf("the author sees the rationale or the policy: %s", raw)
		}
	}

	b.visit(fmt.Sprint("/queue/", openTicket(t, op, held)["id"]))
	b.shows("#model-answer", modelRationale)
	b.shows("#model-answer", fakemodel.Name)
	b.review("model-ticket")
	for _, id := range []string{held, comment("Nobody wants your "+fakemodel.Trigger+" here.", "held")} {
		decide := fmt.Sprint("/api/tickets/", openTicket(t, op, id)["id"], "/decide")
		op.must(t, 200, "POST", decide, map[string]string{"outcome": "approve"})
		until(t, ada, "/api/posts/"+post+"/comments/"+id, "approved")
	}
	b.runTrial(model)

	model.Stop()
	b.press("#test")
	b.shows("#test-result", "Could not reach the endpoint")
	for _, d := range op.must(t, 200, "GET", "/api/decisions?status=held", nil).items() {
		b.visit(fmt.Sprint("/decisions/", d["id"], "/replay"))
	}
	b.shows("#model-answer", modelRationale)
	b.shows("main .panel .badge", "identical")
	b.review("model-replay")

	b.visit("/moderation/models")
	b.review("models")
	b.visit(modelEditor)
	op.must(t, 200, "PATCH", "/api/models/guard", map[string]bool{"enabled": false})
	b.press("#save")
	b.shows("#faults", "changed while you were editing")
	b.confirms("#delete", "/moderation/models")
	b.shows("main", "No external models")
	b.calm()
}

// An operator turns on the second opinion without leaving the Rules page.
func TestSecondOpinionInBrowser(t *testing.T) {
	t.Parallel()
	model := fakemodel.Start(t)
	s := serve(t, t.TempDir())
	ada, post := thread(t, s, "ada")
	op := s.operator()
	comments := "/api/posts/" + post + "/comments"
	id := ada.must(t, 201, "POST", comments, map[string]string{"text": "You are a stupid idiot"}).str("id")
	until(t, ada, comments+"/"+id, "held")
	decide := fmt.Sprint("/api/tickets/", openTicket(t, op, id)["id"], "/decide")
	op.must(t, 200, "POST", decide, map[string]string{"outcome": "reject"})
	until(t, ada, comments+"/"+id, "rejected")

	b := s.open(t)
	b.signIn(operatorEmail, operatorPassword)
	b.visit("/plugins")
	b.press("#opinion-setup > summary")
	b.fill("url", model.URL+"/v1")
	b.fill("secret", modelKey)
	b.review("opinion-setup")
	b.press("#opinion-provider button")
	b.shows("#second-opinion", "What leaves your server")
	b.hidesModelKey()

	b.press("#trial-start")
	b.shows("#trial-result", "1 of 1 decision")
	b.review("opinion-trial")
	b.press("#opinion-on button")
	b.shows("#second-opinion", "calls today")
	b.review("opinion-on")
	b.calm()
}

// A model holds a published comment after its author's page was rendered, but before the event stream connects.
func TestHoldBeforeTheStreamConnects(t *testing.T) {
	t.Parallel()
	rendered, held := make(chan struct{}), make(chan struct{})
	model := fakemodel.Start(t)
	model.Script(func(fakemodel.Request) fakemodel.Reply { return fakemodel.Reply{Violation: true, Wait: rendered} })
	front := httptest.NewUnstartedServer(nil)
	t.Cleanup(front.Close)
	s := serveWith(t, t.TempDir(), append(operatorEnv(), "TICKETING_HOSTS="+front.Listener.Addr().String()))
	ada, post := thread(t, s, "ada")
	s.operator().must(t, 201, "POST", "/api/models", map[string]any{"name": "guard", "url": model.URL + "/v1",
		"format": "chat", "policy": modelPolicy, "enabled": true, "samplePercent": 100, "timeoutSeconds": 60})
	target, err := url.Parse(s.url)
	if err != nil {
		t.Fatal(err)
	}
	proxy := httputil.NewSingleHostReverseProxy(target)
	comments := "/api/posts/" + post + "/comments/"
	front.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/api/events" {
			select {
			case <-held:
			case <-r.Context().Done():
				return
			}
		}
		proxy.ServeHTTP(w, r)
	})
	front.Start()

	b := s.open(t)
	b.signIn("ada@example.org", password)
	b.url = front.URL
	b.visit("/posts/" + post)
	b.fill("text", "Read the manual.")
	ask[bool](b, `document.querySelector("textarea[name=text]").form.requestSubmit(), true`)
	b.shows(".thread", "Read the manual.")
	// A pending badge would also cause a refresh. Whether the page has one depends on the speed of the rules.
	ask[bool](b, `document.querySelector("#thread .badge.pending")?.remove(), true`)
	close(rendered)
	until(t, ada, comments+ask[string](b, `new URLSearchParams(location.search).get("comment")`), "held")
	close(held)
	b.shows(".thread", "Held for review")
}
