package accounts_test

import (
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestTextForPeopleKeepsItsMeaning(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	const text = `It is ~~not~~ canceled.\n\n| Ann | Bob |\n|-|-|\n| | yes |`

	s.Do(f.bob.Token(), "POST", "/api/posts/"+f.post.String()+"/comments", `{"format":"markdown","text":"`+text+`"}`)
	mail := f.wantEmails("ann: Bob replied to you · Bicycles")[0]
	assert.Contains(t, "the email", mail.Text, "~~not~~", "> | | yes |")
	assert.Contains(t, "the excerpt", wantNotifications(s, f.ann, "reply")[0].Excerpt, "~~not~~", "| | yes |")
	for _, path := range []string{"/dashboard/notices", "/u/bob", "/search?q=yes"} {
		s.Get(f.ann.Token(), path).Want(200, "~~not~~")
	}

	made := s.Do(f.bob.Token(), "POST", "/api/posts", `{"format":"markdown","title":"A day","body":"`+text+`"}`)
	s.Get("", strings.TrimPrefix(made.Location(), "/api")).
		Want(200, `content="It is ~~not~~ canceled. | Ann | Bob | | | yes |"`)
}

func TestUserTextStaysInert(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	post := wantApproved(t, s.PostWithTitle(f.ann, "", "=?utf-8?q?Hidden?= \u202etxet", "A title with tricks."))
	wantApproved(t, s.Comment(f.bob, post.ID, "One\r\n.\r\nBcc: eve\n-- \nSignature: here\u2028two\rthree"))
	mail := f.wantEmails("ann: Bob replied to you · =?utf-8?q?Hidden?= txet")[0]
	assert.Equal(t, "the subject", mail.Header.Get("Subject"), "Re: = ?utf-8?q?Hidden?= txet")
	assert.Contains(t, "the email", mail.Text, "\n> One\n> .\n> Bcc: eve\n> --\n> Signature: here two three\n")
}
