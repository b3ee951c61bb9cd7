package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestRuleMessagesAreEmailed(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	const advice = "Please say which model you have."

	s.SetRules("", testserver.WordRule("broken", "notify", `"message":"`+advice+`",`))

	comment := wantApproved(t, s.Comment(f.ann, f.post, "My chain is broken.")).ID
	mail := f.wantEmails("ann: An automatic message about your comment · Bicycles")[0]
	assert.Contains(t, "the email", mail.Text, "> "+advice)
	wantNotifications(s, f.ann, "message")

	must(f.ann.EditComment(s.Ctx, f.post, comment, "*", "My chain is still broken."))
	f.wantEmails()

	setEmailSettings(s, f.ann, client.EmailSettings{Decisions: "off"})
	wantApproved(t, s.Comment(f.ann, f.post, "Now a spoke is broken too."))
	f.wantEmails()
	wantNotifications(s, f.ann, "message", "message")
}
