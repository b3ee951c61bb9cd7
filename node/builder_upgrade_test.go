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

func TestRuleBuilderDuringAnUpgrade(t *testing.T) {
	t.Parallel()
	const (
		list     = "/moderation/rules"
		editor   = "/moderation/rules/edit"
		password = "correct-horse-battery"
		offer    = "Check only what the author wrote"
	)
	fs := vfs.NewMem()
	closeNode(t, program{newest: domain.Format8}.open(t, fs))
	n := program{newest: domain.Format9}.open(t, fs)
	server := serve(t, n)
	_, err := n.CreateUser(t.Context(), "ann@example.org", "Ann", password, domain.RoleOperator)
	if err != nil {
		t.Fatal(err)
	}
	c, err := client.New(server, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := c.SignIn(t.Context(), "ann@example.org", password); err != nil {
		t.Fatal(err)
	}

	send := func(method, path, body string) browser.Response {
		t.Helper()
		r := browser.Send(t, http.DefaultClient, method, server+path, body, "Authorization", "Bearer "+c.Token(),
			"Content-Type", "application/x-www-form-urlencoded")
		if r.Status != http.StatusOK {
			t.Fatalf("%s has the status %d:\n%s", path, r.Status, r.Body)
		}
		return r
	}
	offers := func(want bool) {
		t.Helper()
		pages := send("GET", list, "").Body + send("GET", editor+"?rule=Short", "").Body
		for _, text := range []string{offer, "template=welcome", "then-notify", "f-authorLabel", `value="source"`} {
			if strings.Contains(pages, text) != want {
				t.Errorf("the pages have %q: %v", text, !want)
			}
		}
	}

	_, form := send("GET", editor, "").Form("rule-form")
	form.Set("name", "Short")
	form.Set("c1-field", "length")
	form.Set("c1-op", "lt")
	form.Set("c1-number", "5")
	send("POST", list+"/draft", form.Encode())
	send("POST", editor, form.Encode())
	offers(false)
	if _, err := c.CreatePost(t.Context(), "", "Hello", "Written before the upgrade"); err != nil {
		t.Fatal(err)
	}
	waitIdle(t, n)

	raised(t, n, domain.Format9)
	offers(true)
	send("GET", list, "").Lacks("template=price")
	send("GET", editor, "").Lacks("beforeSending")
	send("GET", "/plugins/conditions", "").Lacks("beforeSending")

	form.Set("c1-field", "source")
	form.Set("c1-text", "upgrade")
	if page := send("POST", list+"/draft", form.Encode()).Body; !strings.Contains(page, "not recorded for 1 of them") {
		t.Errorf("the preview does not mention the missing field:\n%s", page)
	}
}
