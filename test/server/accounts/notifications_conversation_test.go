package accounts_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryOneEmailForEachCommentAndRecipient(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	cy := s.Verify(s.Member("Cy"))
	dee := s.Verify(s.Member("Dee"))
	unverified := s.Member("Eve")

	for _, m := range []testserver.Member{f.ann, f.bob, dee, unverified} {
		setEmailSettings(s, m, client.EmailSettings{Threads: "immediate"})
		followTopic(s, m, f.post)
	}

	setEmailSettings(s, cy, client.EmailSettings{Language: "de"})
	id := wantApproved(t,
		s.Comment(f.bob, f.post, "Wide tires, @ann. What do @Cy, @eve and @nobody think? Not `@dee`.")).ID
	mails := f.wantEmails("ann: Bob replied to you · Bicycles", "cy: Bob hat dich erwähnt · Bicycles",
		"dee: Bob commented in a topic you follow · Bicycles")
	assert.Contains(t, "the email", mails[0].Text, "> Wide tires, @ann.",
		fmt.Sprintf("%s/posts/%s?comment=%s#c-%[3]s", s.URL, f.post, id))
	for name, want := range map[string]string{
		"Subject":               "Re: Bicycles",
		"Auto-Submitted":        "auto-generated",
		"References":            "<thread-" + f.post.String() + "@example.org>",
		"List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
	} {
		assert.Equal(t, name, mails[0].Header.Get(name), want)
	}

	wantNotifications(s, f.ann, "reply")
	wantNotifications(s, f.bob)
	wantNotifications(s, cy, "mention")
	if n := wantNotifications(s, dee, "thread")[0]; n.Subject != id || n.By.ID != f.bob.ID || n.Title != "Bicycles" {
		t.Errorf("%+v", n)
	}
}

func TestEditsNotifyOnlyNewMentions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	cy := s.Verify(s.Member("Cy"))
	dee := s.Verify(s.Member("Dee"))
	eve := s.Verify(s.Member("Eve"))
	comment := wantApproved(t, s.Comment(f.bob, f.post, "Ask @cy."))

	f.wantEmails("ann: Bob replied to you · Bicycles", "cy: Bob mentioned you · Bicycles")
	first := wantNotifications(s, cy, "mention")[0]

	s.EditComment(f.bob, comment, "Ask @cy and @eve."+heldSuffix)
	s.WantListedStatus(f.post, comment.ID, domain.Held)
	f.wantEmails()
	wantNotifications(s, eve)

	s.Advance(time.Hour)
	s.RenewSessions(f.bob)
	s.EditComment(f.bob, comment, "Ask @cy and @dee.")
	s.WantListedStatus(f.post, comment.ID, domain.Approved)
	f.wantEmails("dee: Bob mentioned you · Bicycles")
	wantNotifications(s, dee, "mention")
	wantNotifications(s, eve)
	if again := wantNotifications(s, cy, "mention")[0]; !again.At.Equal(first.At) {
		t.Errorf("the edit moved the notification from %v to %v", first.At, again.At)
	}
}

func TestUnpublishedContentNotifiesNobody(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	cy := s.Verify(s.Member("Cy"))
	approved := wantHeld(t, s.Comment(f.bob, f.post, "Look, @cy."+heldSuffix)).ID
	rejected := wantHeld(t, s.Comment(f.bob, f.post, "A secret for @cy."+heldSuffix)).ID
	hidden := wantHeld(t, s.PostWithTitle(f.bob, "", "Hidden", "Hello @cy."+heldSuffix))

	wantApproved(t, s.Comment(f.bob, hidden.ID, "Published below a held post, @cy."))
	f.wantEmails()
	wantNotifications(s, cy)
	assert.Equal(t, "following a held post", testserver.StatusOf(cy.Follow(s.Ctx, hidden.ID)), 404)

	s.Decide(approved, "approve", "")
	s.Decide(rejected, "reject", "No short links.")
	mails := f.wantEmails("ann: Bob replied to you · Bicycles", "bob: Your comment was published · Bicycles",
		"bob: Your comment was rejected · Bicycles", "cy: Bob mentioned you · Bicycles")
	assert.Contains(t, "the email", mails[2].Text, "No short links.")
	assert.Lacks(t, "the email", mails[2].Text, "secret")
	assert.Contains(t, "the email", mails[2].Text,
		"An automated system detected this, and a moderator made the decision.", "/statements/")
	wantNotifications(s, cy, "mention")
}

func TestPrivateSpacesAndMutes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	cy := s.Verify(s.Member("Cy"))
	dee := s.Verify(s.Member("Dee"))
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))

	for _, m := range []testserver.Member{f.ann, f.bob, dee} {
		s.Join(m, "member", "club")
	}

	must(0, dee.Mute(s.Ctx, f.bob.ID))
	s.WaitIdle()
	assert.Equal(t, "bob is muted", must(s.Node.Services().Profiles.Mutes(s.Ctx, dee.ID)).Has(f.bob.ID), true)

	private := wantApproved(t, s.PostWithTitle(f.bob, "club", "Plans", "For @ann, @cy and @dee."))
	followTopic(s, dee, private.ID)
	wantApproved(t, s.Comment(f.bob, private.ID, "More plans."))
	f.wantEmails("ann: Bob mentioned you · Plans · Club")
	wantNotifications(s, f.ann, "mention")
	wantNotifications(s, cy)
	wantNotifications(s, dee)

	wantApproved(t, s.Comment(cy, f.post, "A public comment."))
	suggested := func(list []domain.Author, err error) (handles []string) {
		for _, a := range must(list, err) {
			handles = append(handles, strings.ToLower(a.Handle))
		}
		return handles
	}

	for what, tc := range map[string]struct{ got, want []string }{
		"participants":        {suggested(dee.SuggestThreadMentions(s.Ctx, f.post, "")), []string{"cy", "ann"}},
		"another public user": {suggested(dee.SuggestThreadMentions(s.Ctx, f.post, "@MAR")), []string{"marker"}},
		"a private author":    {suggested(cy.SuggestMentions(s.Ctx, "", "bo")), nil},
		"a silent member":     {suggested(f.ann.SuggestMentions(s.Ctx, "club", "de")), nil},
		"a fellow member":     {suggested(f.ann.SuggestMentions(s.Ctx, "club", "bo")), []string{"bob"}},
	} {
		assert.Equal(t, what, tc.got, tc.want)
	}

	assert.Equal(t, "suggestions in a private thread",
		testserver.StatusOf(cy.SuggestThreadMentions(s.Ctx, private.ID, "")), 404)
}

func TestFloodGoesToTheDigestAndIsCheckedAgain(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	cy := s.Verify(s.Member("Cy"))

	followTopic(s, cy, f.post) // in the digest by default
	var ids []domain.ID
	for _, text := range strings.Fields("Frames Brakes Saddles Lights Bells Pedals Chains") {
		ids = append(ids, wantApproved(t, s.Comment(f.bob, f.post, text)).ID)
	}

	f.wantEmails(slices.Repeat([]string{"ann: Bob replied to you · Bicycles"}, 5)...)
	must(f.bob.DeleteComment(s.Ctx, f.post, ids[0], "*"))
	must(f.bob.DeleteComment(s.Ctx, f.post, ids[5], "*"))

	s.Advance(24*time.Hour + time.Minute)
	mails := f.wantEmails("ann: Bob replied to you · Bicycles", "cy: Bob commented in a topic you follow · Bicycles")
	assert.Contains(t, "the email", mails[0].Header.Get("Subject")+mails[0].Text, "Your daily digest", "> Chains")
	assert.Contains(t, "the email", mails[1].Text, "> Brakes", "> Bells", "There is more than fits in this email")
	assert.Lacks(t, "the digests", mails[0].Text+mails[1].Text, "Frames", "Pedals")
}

func TestNoEmailAboutAReplyThatWasRead(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)

	setEmailSettings(s, f.ann, client.EmailSettings{Replies: "off"})
	read := wantApproved(t, s.Comment(f.bob, f.post, "Wide tires.")).ID
	s.Advance(time.Second)
	f.wantEmails()

	setEmailSettings(s, f.ann, client.EmailSettings{Replies: "immediate"})
	// Test servers send at once, so queue the email with a delay, as a real server does.
	queue := s.Node.Services().NotificationQueue
	must(0, queue.QueueNotifications(s.Ctx, domain.QueueNotifications{
		Notifications: []domain.AddressedNotification{{
			User:  f.ann.ID,
			Delay: time.Minute,
			EmailNotification: domain.EmailNotification{
				Categories: domain.EmailReplies,
				Kind:       domain.KindComment,
				Subject:    read,
				Post:       f.post,
				Author:     f.bob.ID,
			},
		}},
	}))
	assert.Equal(t, "due at once", len(must(queue.DueNotifications(s.Ctx, s.Now()))), 0)

	s.Get(f.ann.Token(), "/posts/"+f.post.String()).Want(200)
	s.Advance(2 * time.Minute)
	wantApproved(t, s.Comment(f.bob, f.post, "And mudguards."))
	mail := f.wantEmails("ann: Bob replied to you · Bicycles")[0]
	assert.Contains(t, "the email", mail.Text, "And mudguards.")
}
