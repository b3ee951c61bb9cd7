package accounts_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

func TestEmailsAndWebhooksHaveNoImages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	bodies := make(chan string, 100)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // the server repeats a delivery that breaks off
		bodies <- string(body)
	}))
	defer receiver.Close()
	must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{URL: &receiver.URL}))

	must(s.Operator.ChangeSite(s.Ctx, must(s.Operator.Site(s.Ctx)).Version, client.SiteChange{ImageUploads: new(true)}))
	image := must(f.bob.UploadImage(s.Ctx, testimage.JPEG(testimage.Photo(1, 640, 480)))).ID
	id := must(f.bob.CreateComment(s.Ctx, "", f.post, domain.ID{}, "", client.WithImages([]client.AttachmentRef{{ID: image}}...))).ID
	s.WantListedStatus(f.post, id, domain.Held)

	s.Decide(id, "approve", "")
	s.WantListedStatus(f.post, id, domain.Approved)
	mails := f.wantEmails("ann: Bob replied to you · Bicycles", "bob: Your comment was published · Bicycles")

	must(s.Operator.BlockImage(s.Ctx, client.NewImageBlock{ImageToBlock: client.ImageToBlock{ID: image}}))
	s.Until("the bulk action removes the comment", func() bool {
		return must(s.Operator.Comment(s.Ctx, f.post, id)).Status == domain.Rejected
	})
	s.WantListedStatus(f.post, id, domain.Rejected)
	mails = append(mails, f.wantEmails("bob: Your comment was removed · Bicycles")...)
	assert.Contains(t, "the email", mails[2].Text, "a copy of an image that a moderator has removed")

	var sent string
	s.Until("the webhook reports the removal", func() bool {
		for len(bodies) > 0 {
			sent += <-bodies + "\n"
		}
		return strings.Contains(sent, `"reject"`)
	})

	for _, m := range mails {
		sent += m.Text + m.HTML
		if !strings.HasPrefix(m.Header.Get("Content-Type"), "multipart/alternative") {
			t.Errorf("an email has the type %s", m.Header.Get("Content-Type"))
		}
	}
	assert.Lacks(t, "the emails and events", sent, image.String(), "/images/", "<img", "base64", "pdq", "sha256")
}
