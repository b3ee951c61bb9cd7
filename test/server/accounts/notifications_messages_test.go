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

func TestEmailsSpellOutTheLinksOfBuilderMessages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	const message = `"message":"Read **[the FAQ](/faq)**.\nThanks.",`
	s.SetRules("", testserver.WordRule("broken", "notify", message), testserver.WordRule("stolen", "reject", message))
	want := "> Read the FAQ.\n> Thanks.\n> " + s.URL + "/faq"

	s.Comment(f.ann, f.post, "My chain is broken.")
	assert.Contains(t, "the message", f.wantEmails("ann: An automatic message about your comment · Bicycles")[0].Text, want)

	s.Comment(f.ann, f.post, "My chain is stolen.")
	assert.Contains(t, "the rejection", f.wantEmails("ann: Your comment was rejected · Bicycles")[0].Text, want)
}
