package accounts_test

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestNewModeratorsAreWelcomed(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))

	s.Join(f.ann, "member", "club")
	wantNotifications(s, f.ann)
	s.Join(f.ann, "moderator", "club")
	assert.Contains(t, "the email", s.SMTP.Next().Text, "moderate Club.", "/admin/welcome")

	s.Join(f.ann, "operator", "club")
	assert.Equal(t, "the space", wantNotifications(s, f.ann, "promoted")[0].Space, "club")
	s.Join(f.ann, "member", "club")
	wantNotifications(s, f.ann)

	s.Do(s.Operator.Token(), "POST", "/api/users/"+f.bob.ID.String()+"/roles", `{"roles":["moderator"]}`)
	assert.Equal(t, "the next email", s.SMTP.Next().To, f.bob.Email)
	s.Get(f.bob.Token(), "/dashboard/notices").Want(200, `<a href="/admin/welcome">You are now a moderator`)
}

func TestUrgentTicketsReachTheirStaff(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	mod := s.Verify(s.Member("Mia"))
	op := s.Verify(s.Member("Otto"))
	other := s.Verify(s.Member("Zoe"))

	must(s.Operator.SetRoles(s.Ctx, mod.ID, "moderator"))
	must(s.Operator.SetRoles(s.Ctx, op.ID, "operator"))
	wantUser(s, mod, func(u domain.User) bool { return u.Roles.Moderates() })
	wantUser(s, op, func(u domain.User) bool { return u.Roles.Moderates() })
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))
	s.Join(other, "moderator", "club")

	must(f.bob.Ask(s.Ctx, "This can wait."))
	must(f.bob.ReportUser(s.Ctx, f.ann.ID, "This name is silly."))
	ticket := must(f.bob.Report(s.Ctx, domain.KindPost, f.post, "This shows my home address."))
	const urgent, escalated = "A report is urgent · Ann", "A moderator escalated a ticket · Ann"
	mails := f.wantEmails("mia: "+urgent, "operator: "+urgent, "otto: "+urgent)
	assert.Contains(t, "the email", mails[0].Text, s.URL+"/queue/"+ticket.ID.String())

	s.RenewSessions(mod)
	must(mod.Escalate(s.Ctx, ticket.ID, "Not sure."))
	f.wantEmails("operator: "+escalated, "otto: "+escalated)

	s.Decide(f.post, "approve", "")
	f.wantEmails("bob: A moderator reviewed the topic and decided to keep it. Thank you for your report.")
}

func TestOperatorsLearnThatAKeyStartedATrial(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))
	s.Join(f.ann, "operator", "club")
	s.Join(f.bob, "moderator", "club")
	key := s.Key("club", "judge")

	for _, on := range []bool{true, false} {
		must(s.Client(key.Key, "").ChangeSpace(s.Ctx, "club", domain.SpaceChange{Trial: &on}))
	}

	mails := f.wantEmails("ann: An API key started a trial · Club", "operator: An API key started a trial · Club")
	assert.Contains(t, "the email", mails[0].Text, "“Robot” started a trial in the space club")
}
