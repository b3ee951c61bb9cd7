package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestLocalLinksWorkInEmailsAndFeeds(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	writer := must(client.New(s.URL, client.Options{Token: f.bob.Token(), Format: domain.Markdown}))

	comment := must(writer.CreateComment(s.Ctx, "", f.post, domain.ID{}, "Please read [the rules](/rules).")).ID
	s.WantListedStatus(f.post, comment, domain.Approved)
	for place, text := range map[string]string{
		"email": f.wantEmails("ann: Bob replied to you · Bicycles")[0].Text,
		"feed":  s.Get("", "/posts/"+f.post.String()+"/feed.atom").Body,
	} {
		assert.Contains(t, "the "+place, text, s.URL+"/rules")
	}
}
