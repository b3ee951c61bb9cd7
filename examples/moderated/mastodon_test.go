package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/testserver"
)

// mastodonTells is an event of Mastodon's, of which the report's id and the post are to be filled in.
const mastodonTells = `{"event":"report.created","created_at":"2023-10-26T13:34:00.351Z","object":{"id":%q,
"category":"spam","comment":"","target_account":{"id":"by-%[1]s","username":"cheese","domain":null},
"statuses":[{"id":"1","content":"<p>%s</p>"}],"rules":[]}}`

// adminAPI stands in for Mastodon. As there, an action on a report resolves it.
type adminAPI struct {
	mu       sync.Mutex
	did      []string
	resolved map[string]bool
}

func (a *adminAPI) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.mu.Lock()
	defer a.mu.Unlock()
	path := strings.TrimPrefix(r.URL.Path, "/api/v1/admin/")
	id := strings.TrimPrefix(strings.Split(path, "/")[1], "by-")
	switch {
	case r.Header.Get("Authorization") != "Bearer token":
		w.WriteHeader(http.StatusForbidden)
	case r.Method == http.MethodGet:
		domain := map[bool]string{true: `"elsewhere.example"`, false: "null"}[id == "remote"]
		fmt.Fprintf(w, `{"action_taken":%t,"target_account":{"id":"by-%s","domain":%s}}`, a.resolved[id], id, domain)
	default:
		form, _ := io.ReadAll(r.Body)
		a.did, a.resolved[id] = append(a.did, path+" "+string(form)), !strings.HasSuffix(path, "/reopen")
	}
}

func tryMastodon(t *testing.T, s *testserver.Site) {
	admin := &adminAPI{resolved: map[string]bool{}}
	server := httptest.NewServer(admin)
	defer server.Close()
	program := newProgram(s, "fediverse")
	t.Setenv("MASTODON_URL", server.URL)
	t.Setenv("MASTODON_TOKEN", "token")
	t.Setenv("MASTODON_SECRET", "key")
	m := newMastodon(program, "fediverse")
	here := httptest.NewServer(m)
	defer here.Close()
	hook, err := program.CreateWebhook(t.Context(),
		client.NewWebhook{URL: new(here.URL + "/decisions"), Events: &[]string{"item.decided"}})
	if err != nil {
		t.Fatal(err)
	}
	m.ours = hook.Secret
	delivered := func(n uint64) {
		wait(t, "the decisions are delivered", func() bool {
			all, err := program.Webhooks(t.Context())
			return err == nil && all[0].Delivered == n
		})
	}
	for i, report := range [][2]string{{"local", "reject"}, {"remote", "reject"}, {"fine", "approve"}} {
		body := fmt.Sprintf(mastodonTells, report[0], advertising)
		if code, answer := post(t, m, "/reports", "X-Hub-Signature", sign("key", body), body); code != http.StatusOK {
			t.Fatalf("%d %s", code, answer)
		}
		decide(t, s, "fediverse", report[1])
		delivered(uint64(i + 1))
	}
	if _, err := program.ReplayWebhook(t.Context(), hook.ID, client.WebhookReplay{Since: hook.CreatedAt}); err != nil {
		t.Fatal(err)
	}
	delivered(6)
	admin.mu.Lock()
	defer admin.mu.Unlock()
	want := []string{
		"accounts/by-local/action report_id=local&send_email_notification=true&text=No+advertising.&type=none",
		"reports/fine/resolve "}
	if !slices.Equal(admin.did, want) {
		t.Errorf("Mastodon got %q, want %q", admin.did, want)
	}
	if code, _ := post(t, m, "/reports", "X-Hub-Signature", "sha256=00", "{}"); code != http.StatusUnauthorized {
		t.Errorf("a wrong signature is %d", code)
	}
}

func TestMastodonText(t *testing.T) {
	const link = "https://a-domain-name-of-more-than-thirty-characters.example/x"
	for _, c := range []struct {
		post status
		want string
	}{
		{status{Content: `<p><a href="` + link + `"><span class="invisible">` + link[:8] + `</span><span class="ellipsis">` +
			link[8:38] + `</span><span class="invisible">` + link[38:] + `</span></a></p>`}, link},
		{status{Content: `<p>see <a href="` + link + `">this</a>now</p>`}, "see this " + link + " now"},
		{status{Content: `<p><a href="https://x.example/@kim" class="u-url mention">@<span>kim</span></a></p>`}, "@kim"},
		{status{Content: `<p>a &amp; b<br>c</p><p>d</p>`, Spoiler: "x < y"}, "x < y\na & b\nc\nd"},
		{status{Content: `<p></p>`}, ""},
	} {
		if got := plainText([]status{c.post}); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
}
