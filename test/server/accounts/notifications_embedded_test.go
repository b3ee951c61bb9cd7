package accounts_test

import (
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestEmailsLinkToThePageThatEmbedsTheThread(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)

	must(s.Operator.SetEmbedSettings(s.Ctx, domain.EmbedSettings{Origins: []string{"https://blog.example"}}))
	must(s.Operator.LinkPage(s.Ctx, f.post, client.EmbedPage{URL: "http://blog.example/bicycles/?utm_source=feed"}))
	id := wantApproved(t, s.Comment(f.bob, f.post, "Wide tires.")).ID
	mails := f.wantEmails("ann: Bob replied to you · Bicycles")
	assert.Contains(t, "the email", mails[0].Text, "\nhttps://blog.example/bicycles/#ticketing-comment-"+id.String())

	must(s.Operator.LinkPage(s.Ctx, f.post, client.EmbedPage{URL: "https://blog.example/app/#/bicycles"}))
	id = wantApproved(t, s.Comment(f.bob, f.post, "And mudguards.")).ID
	mails = f.wantEmails("ann: Bob replied to you · Bicycles")
	assert.Contains(t, "the email", mails[0].Text,
		"\nhttps://blog.example/app/?ticketing-comment="+id.String()+"#/bicycles")
}

func TestAPagesFirstCommentNotifiesOnce(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)

	must(s.Operator.SetEmbedSettings(s.Ctx, domain.EmbedSettings{Origins: []string{"https://blog.example"}, Listed: true}))
	s.Advance(time.Second)
	followSpace(s, f.ann, "-")
	setEmailSettings(s, f.ann, client.EmailSettings{Spaces: "immediate"})
	s.Do(f.bob.Token(), "POST", "/api/embed/comments",
		`{"url":"https://blog.example/a","title":"Tents","text":"Light."}`)
	wantNotifications(s, f.ann, "space")
	f.wantEmails("ann: Bob wrote a new comment · Tents",
		"ann: "+must(s.Operator.Me(s.Ctx)).Name+" wrote a new comment · Markers")
}

func TestWidgetAsksToConfirmTheAddress(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	must(s.Operator.SetEmbedSettings(s.Ctx, domain.EmbedSettings{Origins: []string{"https://blog.example"}}))
	cy := s.Member("Cy")
	thread := func() string {
		return s.Get(cy.Token(), "/api/embed/thread?url=https://blog.example/a").Body
	}
	assert.Contains(t, "the thread", thread(), `"confirmUrl"`)
	s.Verify(cy)
	assert.Lacks(t, "the thread after confirming", thread(), `"confirmUrl"`)
}
