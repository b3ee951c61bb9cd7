package accounts_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testimage"
)

func TestEmailsAndWebhooksHaveNoImages(t *testing.T) {
	t.Parallel()
	f, bodies := newForum(t), make(chan string, 100)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // the server repeats a delivery that breaks off
		bodies <- string(body)
	}))
	defer receiver.Close()
	must(f.Operator.CreateWebhook(f.ctx, client.NewWebhook{URL: &receiver.URL}))
	must(f.Operator.ChangeSite(f.ctx, must(f.Operator.Site(f.ctx)).Version, client.SiteChange{ImageUploads: new(true)}))
	image := must(f.bob.UploadImage(f.ctx, testimage.JPEG(testimage.Photo(1, 640, 480)))).ID
	id := must(f.bob.CreateCommentWithImages(f.ctx, "", client.NewComment{Post: f.post,
		Images: []client.AttachmentRef{{ID: image}}})).ID
	f.wantStatus(f.post, id, domain.Held)
	f.decide(id, "approve", "")
	f.wantStatus(f.post, id, domain.Approved)
	mails := f.expect("ann: Bob replied to you · Bicycles", "bob: Your comment was published · Bicycles")
	must(f.Operator.BlockImage(f.ctx, client.NewImageBlock{ImageToBlock: client.ImageToBlock{ID: image}}))
	poll.Until(t, "the bulk action removes the comment", func() bool { return f.status(f.post, id) == domain.Rejected })
	mails = append(mails, f.expect("bob: Your comment was removed · Bicycles")...)
	f.contains(mails[2].Text, "a copy of an image that a moderator has removed")

	var sent string
	poll.Until(t, "the webhook reports the removal", func() bool {
		for len(bodies) > 0 {
			sent += <-bodies + "\n"
		}
		return strings.Contains(sent, `"reject"`)
	})
	for _, m := range mails {
		if sent += m.Text; !strings.HasPrefix(m.Header.Get("Content-Type"), "text/plain") {
			t.Errorf("an email has the type %s", m.Header.Get("Content-Type"))
		}
	}
	for _, trace := range []string{image.String(), "/images/", "base64", "pdq", "sha256"} {
		if strings.Contains(sent, trace) {
			t.Errorf("%q is in:\n%s", trace, sent)
		}
	}
}
