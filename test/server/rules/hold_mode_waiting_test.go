package rules_test

import (
	"net/url"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestFirstCommentsFollowEarlierDecisions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	topic := s.Post(s.Owner(), "", "Welcome to the garden").ID
	spammer := s.Member("sam")
	editor := s.Member("eve")
	approved := s.Member("ada")
	s.RemoveComment(s.Comment(spammer, topic, "My shop has the best seeds"), "Spam.")
	edited := s.EditComment(editor, s.Comment(editor, topic, "Nice garden"), "Nice shop of mine")
	must(s.Operator.RemoveComment(s.Ctx, topic, edited.ID, edited.ETag, "Spam."))
	first := s.Comment(approved, topic, testserver.HeldText)
	s.Decide(first.ID, "approve", "")

	setHoldMode(s, domain.HoldFirst)
	assert.Equal(t, "after a removal", s.Comment(spammer, topic, "Rain at last").Premoderated, true)
	assert.Equal(t, "after the removal of an edit", s.Comment(editor, topic, "Snow again").Premoderated, true)
	next := s.Comment(approved, topic, "The peas are up")
	assert.Equal(t, "after an approval", next.Status, domain.Approved)
	s.WantSameReplay(s.LastDecision(next.ID).ID)

	edit := s.EditComment(approved, next, "You are a fucking moron")
	assert.Equal(t, "an abusive edit", edit.Status, domain.Held)
	assert.Equal(t, "it only waits", edit.Premoderated, false)
}

func TestStaffSkipTheHoldModeInTheWidget(t *testing.T) {
	t.Parallel()
	for _, space := range []string{"", "chess"} {
		s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
		mia := s.MemberOf("mia", "moderator", "chess", "golf")
		if space == "" {
			must(s.Operator.SetRoles(s.Ctx, mia.ID, "user", "moderator"))
		}
		s.SetRules(space, testserver.WordRule("gambit", "premoderate"))
		s.Do(s.Operator.Token(), "POST", "/moderation/rules/basics?space="+space, "do=hold&hold=all").WantRedirect()

		topic := s.Post(s.Owner(), space, "Openings")
		b := s.Embed(space, domain.GuestsOff)
		token, refresh := b.Tokens("code", b.Authorize(mia.Email, testserver.Password))
		write := func(text string) domain.Status {
			made := b.Fetch(token, "POST", testserver.CommentsPath(topic), `{"text":"`+text+`"}`).Want(201)
			d := s.LastDecision(must(domain.ParseID(made.Field("id"))))
			s.WantSameReplay(d.ID)
			return d.Status
		}

		assert.Equal(t, "a moderator", write("Thanks for asking"), domain.Approved)
		assert.Equal(t, "a built-in rule", write(testserver.HeldText), domain.Held)
		assert.Equal(t, "the site's own rule", write("Try a gambit"), domain.Held)
		b.Fetch(token, "GET", "/api/tickets", "").Want(403)

		if space == "" {
			must(s.Operator.SetRoles(s.Ctx, mia.ID, "user"))
			token, _ = b.Tokens("refreshToken", refresh)
		} else {
			s.Join(mia, "member", space)
		}
		assert.Equal(t, "after a demotion", write("One more thought"), domain.Held)
	}
}

func TestHoldModeEmailsAtOnce(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	for before, want := range map[string]string{"daily": "immediate", "off": "off"} {
		setHoldMode(s, domain.HoldSuspicious)
		must(s.Operator.ChangeEmailSettings(s.Ctx, client.EmailSettings{Held: before}))
		setHoldMode(s, domain.HoldFirst)
		assert.Equal(t, "after "+before, must(s.Operator.EmailSettings(s.Ctx)).Held, want)
	}
}

func TestWaitingIsNoObjection(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op := s.Operator.Token()
	ada := s.Member("ada")
	s.SetRules("", `{"name":"Sellers","action":"flag","labelAuthor":{"name":"seller","days":7},
		"when":{"field":"text","op":"containsWord","value":"selling"}}`)
	setHoldMode(s, domain.HoldAll)
	topic := s.Post(s.Owner(), "", "Welcome to the garden").ID
	comment := s.Comment(ada, topic, "I am selling a spade")

	for _, path := range []string{"/posts/" + topic.String(), "/dashboard/comments"} {
		s.Get(ada.Token(), path).Want(200, "Thanks! Others will see this").Lacks(neutralReason)
	}
	s.Get(ada.Token(), "/dashboard/notices").Want(200, "is waiting for approval").Lacks(neutralReason)

	s.Decide(comment.ID, "approve", "")
	s.Get(op, "/api/author-labels?name=seller").Want(200, ada.ID.String())

	s.EditComment(ada, comment, "I have sold the spade")
	s.Get("", "/api/posts/"+topic.String()+"/comments/"+comment.ID.String()).Want(200).Lacks("premoderated")
	ticket := "/queue/" + s.TicketAbout(comment.ID).ID.String()
	b := s.SignedInBrowser(s.Moderator("mia").Email, testserver.Password)
	b.Submit(b.Get(ticket).Want(200, "Reject edit"), ticket+"/decide", url.Values{"outcome": {"reject"}}).
		Want(200, "The edit was rejected.")
}

func TestQueueFiltersByCause(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	op := s.Operator.Token()
	mia := s.MemberOf("mia", "moderator", "chess")
	setHoldMode(s, domain.HoldAll)
	s.Post(s.Member("ada"), "", "When do you sow beans?")
	s.Post(s.Member("bob"), "", "I feel like shit today.")
	s.Post(s.MemberOf("cyd", "member", "chess"), "chess", "This opening is fucking great")
	insult := s.Post(s.Member("dan"), "", "You are a fucking moron")

	s.Get(op, "/queue").WantText(200, "Swearing 2", "Only needs approval 1", "Toxicity 1", "Held topic")
	s.Get(op, "/queue?cause=swearing").Want(200, "like shit", `name="cause"`).Lacks("beans", "moron")
	s.Get(op, "/queue?cause=unknown").Want(200, "No open tickets")
	s.Get(mia.Token(), "/queue?cause=swearing").WantText(200, "Swearing 1").Lacks("like shit", "Only needs approval")
	assert.Equal(t, "the next ticket", s.Get(op, "/queue/next?cause=rule:toxicity").Location(),
		"/queue/"+s.TicketAbout(insult.ID).ID.String()+"?cause=rule%3Atoxicity")
}

func TestSwearingTicketOffersTheSwitch(t *testing.T) {
	t.Parallel()
	for _, space := range []string{"", "chess"} {
		s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
		ada := s.MemberOf("ada", "member", "chess")
		ticketFor := func(text string) string { return "/queue/" + s.TicketAbout(s.Post(ada, space, text).ID).ID.String() }
		swearing := ticketFor("I feel like shit today.")
		s.Get(s.Operator.Token(), ticketFor("You are a fucking moron")).Want(200).Lacks("Allow swearing")
		s.Get(s.Moderator("mia").Token(), swearing).Want(200).Lacks("Allow swearing")

		tab := newTab(s, s.Operator)
		tab.open(swearing, "on all sites")
		tab.submit("Allow swearing", "state=on", "Swearing is now allowed")
		assert.Equal(t, "afterward", s.Post(ada, space, "This update is fucking great").Status, domain.Approved)
	}
}
