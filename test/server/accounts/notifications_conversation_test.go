package accounts_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/topics"
)

var top domain.ID // the parent of a top-level comment

func TestStoryOneEmailForEachCommentAndRecipient(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	cy, dee := f.member("Cy"), f.member("Dee")
	unverified, _ := f.unverified("Eve")
	for _, m := range []member{f.ann, f.bob, dee, unverified} {
		f.set(m, client.EmailSettings{Threads: "immediate"})
		f.follow(m, f.post)
	}
	f.set(cy, client.EmailSettings{Language: "de"})
	id := f.comment(f.bob, f.post, top, "Wide tires, @ann. What do @Cy, @eve and @nobody think? Not `@dee`.")
	mails := f.expect("ann: Bob replied to you · Bicycles", "cy: Bob hat dich erwähnt · Bicycles",
		"dee: Bob commented in a topic you follow · Bicycles")
	f.contains(mails[0].Text, "> Wide tires, @ann.", fmt.Sprintf("%s/posts/%s?comment=%s#c-%[3]s", f.URL, f.post, id))
	for name, want := range map[string]string{"Subject": "Re: Bicycles", "Auto-Submitted": "auto-generated",
		"References":            "<thread-" + f.post.String() + "@example.org>",
		"List-Unsubscribe-Post": "List-Unsubscribe=One-Click"} {
		if got := mails[0].Header.Get(name); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
	f.notices(f.ann, "reply")
	f.notices(f.bob)
	f.notices(cy, "mention")
	if n := f.notices(dee, "thread")[0]; n.Subject != id || n.By.ID != f.bob.id || n.Title != "Bicycles" {
		t.Errorf("%+v", n)
	}
}

func TestEditsNotifyOnlyNewMentions(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	cy, dee, eve := f.member("Cy"), f.member("Dee"), f.member("Eve")
	id := f.comment(f.bob, f.post, top, "Ask @cy.")
	f.expect("ann: Bob replied to you · Bicycles", "cy: Bob mentioned you · Bicycles")
	first := f.notices(cy, "mention")[0]

	f.edit(f.bob, id, "Ask @cy and @eve."+held)
	f.expect()
	f.notices(eve)

	f.skipped.Add(int64(time.Hour))
	f.bob = f.in("", f.bob)
	f.edit(f.bob, id, "Ask @cy and @dee.")
	f.expect("dee: Bob mentioned you · Bicycles")
	f.notices(dee, "mention")
	f.notices(eve)
	if again := f.notices(cy, "mention")[0]; !again.At.Equal(first.At) {
		t.Errorf("the edit moved the notification from %v to %v", first.At, again.At)
	}
}

func TestUnpublishedContentNotifiesNobody(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	cy := f.member("Cy")
	approved := f.comment(f.bob, f.post, top, "Look, @cy."+held)
	rejected := f.comment(f.bob, f.post, top, "A secret for @cy."+held)
	hidden := f.publishPost(f.bob, "Hidden", "Hello @cy."+held)
	f.comment(f.bob, hidden.ID, top, "Published below a held post, @cy.")
	f.expect()
	f.notices(cy)
	if _, err := cy.Follow(f.ctx, hidden.ID); statusCode(err) != 404 {
		t.Errorf("following a held post: %v", err)
	}

	f.decide(approved, "approve", "")
	f.decide(rejected, "reject", "No short links.")
	mails := f.expect("ann: Bob replied to you · Bicycles", "bob: Your comment was published · Bicycles",
		"bob: Your comment was rejected · Bicycles", "cy: Bob mentioned you · Bicycles")
	if f.contains(mails[2].Text, "No short links."); strings.Contains(mails[2].Text, "secret") {
		t.Errorf("the email quotes rejected content:\n%s", mails[2].Text)
	}
	f.contains(mails[2].Text, "An automated system detected this, and a moderator made the decision.", "/statements/")
	f.notices(cy, "mention")
}

func TestPrivateSpacesAndMutes(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	cy, dee := f.member("Cy"), f.member("Dee")
	must(f.Operator.CreateSpace(f.ctx, "club", "Club"))
	for _, m := range []member{f.ann, f.bob, dee} {
		must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: m.email, Role: "member"}))
	}
	must(0, dee.Mute(f.ctx, f.bob.id))
	f.WaitIdle()
	f.equal("bob is muted", must(f.Node.Services().Profiles.Mutes(f.ctx, dee.id)).Has(f.bob.id), true)
	private := f.publishPost(f.in("club", f.bob), "Plans", "For @ann, @cy and @dee.")
	f.follow(dee, private.ID)
	f.comment(f.bob, private.ID, top, "More plans.")
	f.expect("ann: Bob mentioned you · Plans · Club")
	f.notices(f.ann, "mention")
	f.notices(cy)
	f.notices(dee)

	f.comment(cy, f.post, top, "A public comment.")
	suggested := func(list []domain.Author, err error) (handles []string) {
		for _, a := range must(list, err) {
			handles = append(handles, strings.ToLower(a.Handle))
		}
		return handles
	}
	for what, tc := range map[string]struct{ got, want []string }{
		"participants":        {suggested(dee.SuggestThreadMentions(f.ctx, f.post, "")), []string{"cy", "ann"}},
		"another public user": {suggested(dee.SuggestThreadMentions(f.ctx, f.post, "@MAR")), []string{"marker"}},
		"a private author":    {suggested(cy.SuggestMentions(f.ctx, "", "bo")), nil},
		"a silent member":     {suggested(f.ann.SuggestMentions(f.ctx, "club", "de")), nil},
		"a fellow member":     {suggested(f.ann.SuggestMentions(f.ctx, "club", "bo")), []string{"bob"}},
	} {
		if !slices.Equal(tc.got, tc.want) {
			t.Errorf("%s: %q, want %q", what, tc.got, tc.want)
		}
	}
	if _, err := cy.SuggestThreadMentions(f.ctx, private.ID, ""); statusCode(err) != 404 {
		t.Errorf("suggestions in a private thread: %v", err)
	}
}

func TestFloodGoesToTheDigestAndIsCheckedAgain(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	cy := f.member("Cy")
	f.follow(cy, f.post) // in the digest by default
	var ids []domain.ID
	for _, text := range strings.Fields("Frames Brakes Saddles Lights Bells Pedals Chains") {
		ids = append(ids, f.comment(f.bob, f.post, top, text))
	}
	f.expect(slices.Repeat([]string{"ann: Bob replied to you · Bicycles"}, 5)...)
	must(f.bob.DeleteComment(f.ctx, f.post, ids[0], "*"))
	must(f.bob.DeleteComment(f.ctx, f.post, ids[5], "*"))

	f.skipped.Add(int64(24*time.Hour + time.Minute))
	mails := f.expect("ann: Bob replied to you · Bicycles", "cy: Bob commented in a topic you follow · Bicycles")
	f.contains(mails[0].Header.Get("Subject")+mails[0].Text, "Your daily digest", "> Chains")
	f.contains(mails[1].Text, "> Brakes", "> Bells", "There is more than fits in this email")
	if text := mails[0].Text + mails[1].Text; strings.Contains(text, "Frames") || strings.Contains(text, "Pedals") {
		t.Errorf("a digest quotes a deleted comment:\n%s", text)
	}
}

func TestImportsSendNothing(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	results := must(f.Operator.Import(f.ctx, []client.Row{
		{Type: "user", Key: "u", Name: "Old", Email: "old@example.org"},
		{Type: "comment", Key: "c", Author: "u", PostID: f.post, Text: "Imported, @bob."},
	}))
	f.wantStatus(f.post, results[1].ID, domain.Approved)
	f.expect()
	f.notices(f.bob)
	if u := must(f.Node.Services().Users.User(f.ctx, results[0].ID)); u.Emails.Enabled() != 0 {
		t.Errorf("an imported account has the settings %+v", u.Emails)
	}
}

func TestUrgentTicketsReachTheirStaff(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	mod, op, other := f.member("Mia"), f.member("Otto"), f.member("Zoe")
	must(f.Operator.SetRoles(f.ctx, mod.id, "moderator"))
	must(f.Operator.SetRoles(f.ctx, op.id, "operator"))
	f.wantUser(mod, func(u domain.User) bool { return u.Roles.Moderates() })
	f.wantUser(op, func(u domain.User) bool { return u.Roles.Moderates() })
	must(f.Operator.CreateSpace(f.ctx, "club", "Club"))
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: other.email, Role: "moderator"}))

	must(f.bob.Ask(f.ctx, "This can wait."))
	must(f.bob.ReportUser(f.ctx, f.ann.id, "This name is silly."))
	ticket := must(f.bob.Report(f.ctx, domain.KindPost, f.post, "This shows my home address."))
	const urgent, escalated = "A report is urgent · Ann", "A moderator escalated a ticket · Ann"
	mails := f.expect("mia: "+urgent, "operator: "+urgent, "otto: "+urgent)
	f.contains(mails[0].Text, f.URL+"/queue/"+ticket.ID.String())
	must(f.in("", mod).Escalate(f.ctx, ticket.ID, "Not sure."))
	f.expect("operator: "+escalated, "otto: "+escalated)
	f.decide(f.post, "approve", "")
	f.expect("bob: A moderator reviewed the post and decided to keep it. Thank you for your report.")
}

func TestOperatorsLearnThatAKeyStartedATrial(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	must(f.Operator.CreateSpace(f.ctx, "club", "Club"))
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: f.ann.email, Role: "operator"}))
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: f.bob.email, Role: "moderator"}))
	key := must(f.Operator.CreateKey(f.ctx, client.NewKey{Name: "Robot", Space: "club", Scopes: []string{"judge"}}))
	for _, on := range []bool{true, false} {
		must(f.Client(key.Key, "").ChangeSpace(f.ctx, "club", domain.SpaceChange{Trial: &on}))
	}
	mails := f.expect("ann: An API key started a trial · Club", "operator: An API key started a trial · Club")
	f.contains(mails[0].Text, "“Robot” started a trial in the space club")
}

func TestOperatorsAreEmailedALearnedProposal(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	must(f.Operator.CreateSpace(f.ctx, "club", "Club"))
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: f.ann.email, Role: "operator"}))
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: f.bob.email, Role: "moderator"}))
	const violations = 15
	var items []client.JudgedText
	for i, text := range append(topics.Jobs.Texts(1, violations), topics.Chess.Texts(1, 100)...) {
		id := fmt.Sprint(i)
		items = append(items, client.JudgedText{ID: id, Text: text, Author: client.Writer{ID: id}, Keep: true})
	}
	must(f.Operator.JudgeMany(f.ctx, "club", items))
	for _, it := range items[:violations] {
		rejection := client.ExternalDecision{ID: it.ID, Decision: "reject", Policy: "off-topic"}
		must(f.Operator.DecideExternal(f.ctx, "club", rejection))
	}
	must(f.in("club", f.bob).TrainPolicy(f.ctx, "off-topic"))
	const subject = "A learned policy needs your decision · Club"
	f.contains(f.expect("ann: "+subject, "operator: "+subject)[0].Text, "Off topic")
}
