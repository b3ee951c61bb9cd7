package accounts_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestLocalLinksWorkInEmailsAndFeeds(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	writer := f.bob
	writer.Client = must(client.New(f.URL, client.Options{Format: domain.Markdown}))
	must(0, writer.SignIn(f.ctx, writer.email, password))

	f.comment(writer, f.post, top, "Please read [the rules](/rules).")
	for place, text := range map[string]string{
		"email": f.expect("ann: Bob replied to you · Bicycles")[0].Text,
		"feed":  f.get(member{}, "/posts/"+f.post.String()+"/feed.atom"),
	} {
		if !strings.Contains(text, f.URL+"/rules") {
			t.Errorf("the %s lacks the absolute link: %s", place, text)
		}
	}
}
