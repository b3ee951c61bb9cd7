package node

import (
	"net/http"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/browser"
)

// Format 8 recorded no source of a text.
func TestRuleBuilderMentionsUnrecordedFields(t *testing.T) {
	t.Parallel()
	const password = "correct-horse-battery"
	fs := vfs.NewMem()
	n := openShards(t, fs, 2)
	_, err := n.CreateUser(t.Context(), "ann@example.org", "Ann", password, domain.RoleOperator)
	if err != nil {
		t.Fatal(err)
	}
	c, err := client.New(serve(t, n), client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := c.SignIn(t.Context(), "ann@example.org", password); err != nil {
		t.Fatal(err)
	}
	if _, err := c.CreatePost(t.Context(), "", "Hello", "Written before the upgrade"); err != nil {
		t.Fatal(err)
	}
	waitIdle(t, n)
	rewriteEvidence(t, n, func(_ rawFields, item *domain.Item) {
		item.Appended = 0
		item.Source = ""
	})

	server := serve(t, openShards(t, fs, 2))
	send := func(method, path, body string) browser.Response {
		t.Helper()
		r := browser.Send(t, http.DefaultClient, method, server+path, body, "Authorization", "Bearer "+c.Token(),
			"Content-Type", "application/x-www-form-urlencoded")
		if r.Status != http.StatusOK {
			t.Fatalf("%s has the status %d:\n%s", path, r.Status, r.Body)
		}
		return r
	}

	_, form := send("GET", "/moderation/rules/edit", "").Form("rule-form")
	form.Set("name", "Upgrades")
	form.Set("c1-field", "source")
	form.Set("c1-text", "upgrade")
	page := send("POST", "/moderation/rules/draft", form.Encode()).Body
	if !strings.Contains(page, "not recorded for 1 of them") {
		t.Errorf("the preview does not mention the missing field:\n%s", page)
	}
}
