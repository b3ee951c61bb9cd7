package accounts_test

import (
	"fmt"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestHeldEmailsSayWhatTheyAreAbout(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))
	s.Join(f.ann, "member", "club")
	s.Join(f.bob, "operator", "club")
	post := wantApproved(t, s.PostWithTitle(f.ann, "club", "Tours", "Share your tours.")).ID

	s.SetRules("",
		`{"name": "Links", "action": "hold", "when": {"all": [
			{"field": "links.count", "op": "gte", "value": 1},
			{"field": "author.ageHours", "op": "lt", "value": 24},
			{"field": "author.approved", "op": "lt", "value": 9}]}}`,
		`{"name": "Words", "action": "hold", "when": {"field": "text", "op": "containsWord", "value": ["turnip"]}}`)
	s.Advance(time.Second)
	followSpace(s, f.bob, "club")
	setEmailSettings(s, f.bob, client.EmailSettings{Held: "immediate", Spaces: "immediate"})

	const want = "bob: A comment is waiting for review · Ann · Tours · Club"
	wantHeld(t, s.Comment(f.ann, post, "My ride along the coast. See pills.example/buy"+heldSuffix))
	mail := f.wantEmails(want)[0]
	assert.Lacks(t, "the email", mail.Text, "pills.example")
	assert.Contains(t, "the email", mail.Text, "> My ride along the coast.", "Reason:\n> ", "/queue/")
	s.Get(f.bob.Token(), "/dashboard/notices").Want(200, "My ride along the coast.", "Ann", "Tours")

	must(f.bob.Decide(s.Ctx, must(f.bob.Notices(s.Ctx, client.Page{})).Items[0].Subject, "*", "approve", ""))
	mail = f.wantEmails("ann: Your comment was published · Tours · Club")[0]
	assert.Contains(t, "the email", mail.Text, "> My ride along the coast.")

	wantHeld(t, s.Comment(f.ann, post, "What a turnip."+heldSuffix))
	wantHeld(t, s.Comment(f.ann, post, "You are a stupid worthless idiot."+heldSuffix))
	wantHeld(t, s.Comment(f.ann, post, "Look at this."+heldSuffix+" subhuman"))
	mails := f.wantEmails(want, want, want)
	for _, text := range []string{mails[0].Text, mails[1].Text, mails[2].Text,
		s.Get(f.bob.Token(), "/dashboard/notices").Body} {
		assert.Contains(t, "the notification", text, "may be offensive")
		assert.Lacks(t, "the notification", text, "turnip", "idiot")
	}

	must(f.bob.Escalate(s.Ctx, must(f.bob.Notices(s.Ctx, client.Page{})).Items[0].Subject, "A second opinion?"))
	f.wantEmails("operator: A moderator escalated a ticket · Ann · Tours · Club")
}

func TestHeldEmailsOmitPersonalInfo(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	must(s.Operator.CreateSpaceWith(s.Ctx, client.NewSpace{Slug: "club", Name: "Club", Preset: "strict"}))
	s.Join(f.ann, "member", "club")
	s.Join(f.bob, "operator", "club")
	post := wantApproved(t, s.PostWithTitle(f.ann, "club", "Tours", "Share your tours.")).ID

	s.Advance(time.Second)
	followSpace(s, f.bob, "club")
	setEmailSettings(s, f.bob, client.EmailSettings{Held: "immediate", Spaces: "immediate"})

	wantHeld(t, s.Comment(f.ann, post, "I paid with 4111 1111 1111 1111."+heldSuffix))
	mail := f.wantEmails("bob: A comment is waiting for review · Ann · Tours · Club")[0]
	for _, text := range []string{mail.Text, s.Get(f.bob.Token(), "/dashboard/notices").Body} {
		assert.Contains(t, "the notification", text, "may contain personal information")
		assert.Lacks(t, "the notification", text, "4111 1111")
	}
}

func TestHeldContentEmailsAreLimited(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))
	s.Join(f.ann, "member", "club")
	s.Join(f.bob, "moderator", "club")

	setEmailSettings(s, f.bob, client.EmailSettings{Held: "immediate"})
	setEmailSettings(s, f.marker, client.EmailSettings{Held: "immediate"})
	wantHeld(t, s.Comment(f.ann, f.post, "Bob does not moderate this space."+heldSuffix))
	post := wantApproved(t, s.PostWithTitle(f.ann, "club", "Links", "Share your links.")).ID
	for i := range 7 {
		wantHeld(t, s.Comment(f.ann, post, fmt.Sprint("Link ", i, ".", heldSuffix)))
	}

	const want = "bob: A comment is waiting for review · Ann · Links · Club"
	mail := f.wantEmails(want, want, want, want, want)[0]
	assert.Contains(t, "the email", mail.Text, "/queue/")
}
