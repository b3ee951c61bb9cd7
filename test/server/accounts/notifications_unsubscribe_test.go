package accounts_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestOneClickUnsubscribe(t *testing.T) {
	t.Parallel()
	const oneClick = "List-Unsubscribe=One-Click"
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)

	wantApproved(t, s.Comment(f.bob, f.post, "A first reply."))
	mail := f.wantEmails("ann: Bob replied to you · Bicycles")[0]
	link := strings.Trim(mail.Header.Get("List-Unsubscribe"), "<>")
	assert.Contains(t, "the email", mail.Text, "Unsubscribe: "+link+"\n")
	want := must(f.ann.EmailSettings(s.Ctx))

	path := strings.TrimPrefix(link, s.URL)
	s.Get("", path).Want(200, "Replies to your posts")
	s.Do("", "POST", path[:len(path)-2], oneClick).Want(400)
	assert.Equal(t, "the settings after a GET and a truncated link", must(f.ann.EmailSettings(s.Ctx)), want)

	must(s.Operator.RotateKeys(s.Ctx))
	s.Advance(200 * 24 * time.Hour)
	for contentType, body := range map[string]string{
		formType: oneClick,
		"multipart/form-data; boundary=b": "--b\r\n" +
			"Content-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\nOne-Click\r\n--b--\r\n",
	} {
		s.Do("", "POST", path, body, "Content-Type", contentType).Want(200)
	}

	s.RenewSessions(f.ann, f.bob)
	want.Replies = "off"
	assert.Equal(t, "the settings", must(f.ann.EmailSettings(s.Ctx)), want)

	wantApproved(t, s.Comment(f.bob, f.post, "A second reply."))
	wantApproved(t, s.Comment(f.bob, f.post, "A reply that also mentions @ann."))
	f.wantEmails("ann: Bob mentioned you · Bicycles")

	weekly := client.EmailSettings{Replies: "weekly"}
	assert.Equal(t, "an unknown mode", testserver.StatusOf(f.ann.ChangeEmailSettings(s.Ctx, weekly)), 400)
}
