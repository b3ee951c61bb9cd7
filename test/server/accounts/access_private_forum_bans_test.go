package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func TestBannedMailboxMustApplyToPrivateForum(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.Suspend(s.Member("vic"))
	setSignUpMode(s, domain.SignUpsInvitation)
	link := must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{MaxUses: new(5)})).URL
	join := func(email string) testserver.Member {
		s.DoJSON("", "POST", "/api/users/signup", invitedSignUp(email, link)).Want(201)
		return s.SignIn(credentials(email, testserver.Password))
	}

	join("vic+public@example.org")
	setPrivate(s, true)
	s.Get(join("ann@example.org").Token(), "/api/topics").Want(200)
	s.WantOpenTickets(s.Operator, 0)

	s.Get(join("vic+x@example.org").Token(), "/api/topics").Want(403)
	ticket := s.WantOpenTickets(s.Operator, 1)[0]
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Want(200, "Linked to a ban")
	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	s.Until("the account is approved", func() bool { return accountOf(s, "vic+x").SignUpReview.State == "" })
}

func TestBanInPrivateForumSaysThatReadingEnds(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	vic := s.Verify(s.Member("vic"))
	sam := s.Verify(s.Member("sam"))
	setPrivate(s, true)

	const sentence = "This forum is private"
	s.Suspend(sam)
	awaitEmail(s, "sam@example.org", sentence)
	ban := s.Ban("", vic)
	s.RenewSessions(vic, sam)
	s.Get(sam.Token(), "/dashboard").Want(200, "cannot read this forum or post until")
	s.Get(vic.Token(), "/sanctions/"+ban.ID.String()).Want(200, sentence, "cannot read this forum").Lacks("can read")
	s.Get(vic.Token(), "/statements/"+ban.ID.String()).Want(200, sentence)
	awaitEmail(s, "vic@example.org", sentence)
}

func TestBannedMemberLearnsNoLaterNames(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	vic := s.Member("vic")
	ann := s.Member("ann")
	help := must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: new("Help")})).Slug
	own := must(vic.CreatePost(s.Ctx, "", "Tents", "Which one is light?", client.WithCategory(help)))
	source := s.Post(ann, "", "Tomatoes need sun.")
	path := "/posts/" + source.ID.String()
	quote := "> Tomatoes need sun.\n>\n> — [ann](" + s.URL + path + ")\n\nThey do, @ann."
	comment := s.DoJSON(vic.Token(), "POST", testserver.CommentsPath(source),
		map[string]any{"text": quote, "format": "markdown"}).Want(201).Field("id")
	report := must(vic.Report(s.Ctx, domain.KindPost, source.ID, "This is wrong.")).ID.String()

	setPrivate(s, true)
	s.Ban("", vic)
	s.RenewSessions(vic)
	s.Do(ann.Token(), "PATCH", "/api/users/me", `{"name":"Zenobia"}`).Want(200)
	s.Get(ann.Token(), "/api"+path+"/comments/"+comment).Want(200, "[Zenobia]")
	wantPagesWithout(s, vic.Token(), "Zenobia", "/dashboard", "/dashboard/comments", "/api/users/me/comments",
		"/api/users/me/export", "/api/users/me/notices", path+"/comments/"+comment+"/delete",
		"/tickets", "/api/tickets", "/tickets/"+report, "/api/tickets/"+report)

	must(s.Operator.MovePostToCategory(s.Ctx, own.ID, ""))
	s.Get(vic.Token(), "/dashboard/notices").Want(200, "A moderator moved your topic").Lacks("private site")
}
