package review_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestMutedExternalAuthor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	key := s.Key("chess", "judge", "moderate", "events").Key
	game := s.Client(key, "")

	hook := must(game.CreateWebhook(s.Ctx, client.NewWebhook{}))
	assert.Equal(t, "before", must(game.Judge(s.Ctx, "chess", itemByKim("1", "Good game", true))).Action, "allow")

	var mute client.Sanction
	s.Do(key, "POST", "/api/spaces/chess/sanctions",
		`{"author":{"id":"kim"},"kind":"mute","hours":1,"reason":"Insults."}`).Want(201).Decode(&mute)
	assert.Equal(t, "the mute's state", mute.State, "active")
	assert.Equal(t, "the mute's duration", mute.Until.Sub(mute.CreatedAt), time.Hour)

	edit := itemByKim("1", "Good game, really", true)
	german := itemByKim("4", "Gutes Spiel", false)
	edit.Revision = 2
	german.Language = "de"
	verdicts := must(game.JudgeMany(s.Ctx, "chess", []client.JudgedText{itemByKim("2", "Hello", false),
		itemByKim("3", testserver.HeldText, true), edit, german, testserver.Item("5", "Hello")}))
	for i, v := range verdicts[:4] {
		if v.Action != "reject" || v.Sanction != mute.ID || !strings.HasSuffix(v.Reason, ": Insults.") {
			t.Errorf("verdict %d is %+v", i, v)
		}
	}

	assert.Contains(t, "the German reason", verdicts[3].Reason, "stummgeschaltet")
	assert.Equal(t, "another author", verdicts[4].Action, "allow")
	assert.Equal(t, "another space", must(s.Operator.Judge(s.Ctx, "golf", itemByKim("1", "Hello", false))).Action,
		"allow")
	assert.Equal(t, "the replay", must(s.Operator.Replay(s.Ctx, verdicts[1].Decision)).Note,
		"The author was muted or banned, so the rules did not run.")
	kim := (&domain.OutsideText{Space: "chess", Writer: "kim"}).Author().ID
	assert.Equal(t, "the counts", must(s.Node.Services().Moderation.Record(s.Ctx, kim, nil)).Counts,
		domain.Counts{Approved: 1})
	d := s.WebhookEvent(hook.ID, "sanction.created").Event.Data
	assert.Equal(t, "the event's author", d.Sanction.Author.ID, "kim")
	assert.Equal(t, "the event's kind", d.Sanction.Kind, domain.SanctionMute)
	assert.Equal(t, "the event has the mute's end", d.Until.Equal(mute.Until), true)
	assert.Equal(t, "the list", sanctionsIn(s, game, "chess", client.SanctionFilter{}), []string{"mute active"})

	must(game.LiftSanction(s.Ctx, mute.ID))
	assert.Equal(t, "afterward", must(game.Judge(s.Ctx, "chess", itemByKim("6", "Sorry", false))).Action, "allow")
	assert.Equal(t, "the event", s.WebhookEvent(hook.ID, "sanction.lifted").Event.Data.Sanction.ID, mute.ID)
	assert.Equal(t, "the history", sanctionsIn(s, game, "chess", client.SanctionFilter{Author: "kim"}),
		[]string{"mute lifted"})
	assert.Equal(t, "active sanctions", sanctionsIn(s, game, "chess", client.SanctionFilter{}), nil)

	must(game.CreateSanction(s.Ctx, "chess", client.NewSanction{
		Author: *mute.Author,
		Kind:   "premoderate",
		Reason: "Hm.",
	}))
	assert.Equal(t, "pre-moderated", must(game.Judge(s.Ctx, "chess", itemByKim("7", "Nice move", true))).Action, "hold")
	s.Ticket(func(t client.Ticket) bool { return t.Kind == domain.TicketHeld })
	assert.Equal(t, "tickets", len(must(game.Tickets(s.Ctx, client.TicketFilter{}, client.Page{})).Items), 1)
}

func TestSanctionExpires(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	must(s.Operator.CreateSanction(s.Ctx, "chess", client.NewSanction{
		Author: client.SanctionedAuthor{ID: "kim"},
		Kind:   "ban",
		Hours:  new(0.0001),
		Reason: "Cool down.",
	}))
	s.Until("the ban ends", func() bool {
		return must(s.Operator.Judge(s.Ctx, "chess", itemByKim("1", "Hello", false))).Action == "allow"
	})
	assert.Equal(t, "the list", sanctionsIn(s, s.Operator, "", client.SanctionFilter{}), nil)
	assert.Equal(t, "the history", sanctionsIn(s, s.Operator, "chess", client.SanctionFilter{Author: "kim"}),
		[]string{"ban expired"})
}

func TestInvalidSanctions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	stranger := s.Member("sam").ID.String()
	const kim = `"author":{"id":"kim"},"reason":"Spam.",`
	for body, field := range map[string]string{
		`"kind":"mute","reason":"Spam."`:                              "author",
		`"author":{"id":"kim"},"kind":"mute"`:                         "reason",
		`"user":"` + stranger + `","kind":"mute","reason":"Spam."`:    "user",
		kim + `"kind":"gag"`:                                          "kind",
		kim + `"hours":1`:                                             "kind",
		kim + `"kind":"mute","hours":0`:                               "hours",
		kim + `"kind":"mute","hours":1e300`:                           "hours",
		kim + `"kind":"mute","until":"2020-01-01T00:00:00Z"`:          "until",
		kim + `"kind":"ban","hours":1,"until":"2030-01-01T00:00:00Z"`: "until",
		kim + `"kind":"mute","removeContent":true`:                    "removeContent",
	} {
		s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/sanctions", "{"+body+"}").Want(400, `"field":"`+field+`"`)
	}
	warn := client.NewSanction{Author: client.SanctionedAuthor{ID: "kim"}, Kind: "warn", Reason: "Spam."}
	assert.Equal(t, "an external author, server-wide",
		testserver.StatusOf(s.Operator.CreateSanction(s.Ctx, "", warn)), 400)
	for range domain.MaxActiveSanctions {
		must(s.Operator.CreateSanction(s.Ctx, "chess", warn))
	}

	assert.Equal(t, "one too many", testserver.StatusOf(s.Operator.CreateSanction(s.Ctx, "chess", warn)), 409)
	first := must(s.Operator.Sanctions(s.Ctx, "chess", client.SanctionFilter{}, client.Page{Limit: 15}))
	rest := must(s.Operator.Sanctions(s.Ctx, "chess", client.SanctionFilter{}, client.Page{Cursor: first.Next}))
	assert.Equal(t, "two pages", []int{len(first.Items), len(rest.Items)}, []int{15, 5})
}

func TestWhatEachSanctionRestricts(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	moe := s.MemberOf("moe", "moderator", "chess")

	thread := s.Post(moe, "chess", "Openings")
	own := s.Post(ada, "chess", "Endgames")
	must(moe.CreateSanction(s.Ctx, "chess", sanctionOf(ada, "warn")))
	assert.Equal(t, "warned", s.Post(ada, "chess", "Middlegames").Status, domain.Approved)
	must(moe.CreateSanction(s.Ctx, "chess", sanctionOf(ada, "premoderate")))
	assert.Equal(t, "pre-moderated", s.Post(ada, "chess", "Gambits").Status, domain.Held)

	mute := must(moe.CreateSanction(s.Ctx, "chess", sanctionOf(ada, "mute")))
	assert.Equal(t, "a post", testserver.StatusOf(s.In("chess", ada).CreatePost(s.Ctx, "", "Traps", "Traps")), 403)
	assert.Equal(t, "an edit", testserver.StatusOf(ada.EditPost(s.Ctx, own.ID, "*", "Traps", "Traps")), 403)
	assert.Equal(t, "a comment",
		testserver.StatusOf(ada.CreateComment(s.Ctx, "", thread.ID, domain.ID{}, "Indeed")), 403)
	assert.Equal(t, "a like", testserver.StatusOf(ada.LikePost(s.Ctx, thread.ID)), 200)
	assert.Equal(t, "another space", s.Post(ada, "golf", "Putting").Status, domain.Approved)
	page := s.Get(ada.Token(), "/posts/"+thread.ID.String()).Want(200).Body
	assert.Contains(t, "a muted member's page", page, "You are muted and cannot post until")
	assert.Lacks(t, "a muted member's page", page, "<textarea")
	s.Do(ada.Token(), "POST", "/posts/"+thread.ID.String()+"/comments", "text=My+long+reply").Want(403, "My long reply")
	assert.Equal(t, "notifications",
		strings.Count(s.Get(ada.Token(), "/api/users/me/notices").Want(200).Body, `"kind":"sanction"`), 3)
	s.Get(ada.Token(), "/dashboard/notices").Want(200, "You were muted")
	s.Get(ada.Token(), "/api/users/me/export").Want(200, mute.ID.String())

	s.MakePublic("chess") // a ban from a private space also ends its reading
	must(moe.CreateSanction(s.Ctx, "chess", sanctionOf(ada, "ban")))
	assert.Equal(t, "a like", testserver.StatusOf(ada.LikePost(s.Ctx, own.ID)), 403)
	assert.Equal(t, "a report", testserver.StatusOf(ada.Report(s.Ctx, domain.KindPost, thread.ID, "Off topic.")), 200)
	must(s.Operator.CreateSanction(s.Ctx, "", sanctionOf(ada, "mute")))
	assert.Equal(t, "server-wide", testserver.StatusOf(s.In("golf", ada).CreatePost(s.Ctx, "", "Irons", "Irons")), 403)
}

func TestWhoMaySanctionWhom(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	gil := s.MemberOf("gil", "moderator", "golf")
	moe := s.MemberOf("moe", "moderator", "chess")
	mia := s.MemberOf("mia", "moderator", "chess")
	ola := s.MemberOf("ola", "operator", "chess")
	sue := s.Member("sue")

	must(s.Operator.SetRoles(s.Ctx, sue.ID, "moderator"))
	key := testserver.Member{Client: s.Client(s.Key("chess", "moderate").Key, "")}
	for i, c := range []struct {
		by, of testserver.Member
		space  string
		want   int
	}{
		{moe, ada, "chess", 200}, {key, ada, "chess", 200}, {ola, moe, "chess", 200}, {sue, ola, "chess", 200},
		{moe, moe, "chess", 403}, {moe, mia, "chess", 403}, {moe, ola, "chess", 403}, {ola, sue, "chess", 403},
		{key, moe, "chess", 403}, {moe, ada, "golf", 403}, {moe, ada, "", 403}, {key, ada, "", 403},
		{ada, moe, "chess", 403},
	} {
		assert.Equal(t, fmt.Sprint("case ", i),
			testserver.StatusOf(c.by.CreateSanction(s.Ctx, c.space, sanctionOf(c.of, "warn"))), c.want)
	}
	ofMia := must(ola.CreateSanction(s.Ctx, "chess", sanctionOf(mia, "mute")))
	serverWide := must(sue.CreateSanction(s.Ctx, "", sanctionOf(ada, "warn")))
	assert.Equal(t, "lifting their own", testserver.StatusOf(mia.LiftSanction(s.Ctx, ofMia.ID)), 403)
	assert.Equal(t, "lifting a peer's", testserver.StatusOf(moe.LiftSanction(s.Ctx, ofMia.ID)), 403)
	assert.Equal(t, "from another space", testserver.StatusOf(gil.LiftSanction(s.Ctx, ofMia.ID)), 404)
	assert.Equal(t, "reading from another space", testserver.StatusOf(gil.Sanction(s.Ctx, ofMia.ID)), 404)
	assert.Equal(t, "reading as a member", testserver.StatusOf(ada.Sanction(s.Ctx, ofMia.ID)), 404)
	assert.Equal(t, "lifting a server-wide one", testserver.StatusOf(key.LiftSanction(s.Ctx, serverWide.ID)), 404)
	assert.Equal(t, "the history in golf", sanctionsIn(s, gil.Client, "golf", client.SanctionFilter{User: ada.ID}), nil)
	assert.Equal(t, "who acted", must(ada.Sanction(s.Ctx, serverWide.ID)).By.IsZero(), true)
}

func TestPermanentBanShowsNoEndDate(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	path := "/people/" + ada.ID.String()

	must(s.Operator.Suspend(s.Ctx, ada.ID, time.Now().Add(domain.MaxSuspension-time.Hour), "For ten years."))
	must(s.Operator.Unsuspend(s.Ctx, ada.ID))
	must(s.Operator.CreateSanction(s.Ctx, "", client.NewSanction{User: ada.ID, Kind: "ban", Reason: "For good."}))
	page := s.Get(s.Operator.Token(), path).Want(200, "banned the account permanently").Body
	assert.Equal(t, "bans with an end date", strings.Count(page, "banned the account until"), 1)

	must(0, ada.RemoveMe(s.Ctx, testserver.Password))
	s.Get(s.Operator.Token(), path).Want(200, "Banned permanently")
}

func TestSuspensionIsAServerWideBan(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	history := func() []string { return sanctionsIn(s, s.Operator, "", client.SanctionFilter{User: ada.ID}) }
	suspended := func() bool { return must(s.Operator.Person(s.Ctx, ada.ID)).Suspension != nil }

	ban := must(s.Operator.CreateSanction(s.Ctx, "", sanctionOf(ada, "ban")))
	assert.Equal(t, "the suspension's end", must(s.Operator.Person(s.Ctx, ada.ID)).Suspension.Until, ban.Until)
	body := s.Do(ada.Token(), "POST", "/api/posts", `{"title":"Hello","body":"Hello"}`).Body
	assert.Contains(t, "the refusal", body, `"account_suspended"`)
	must(s.Operator.LiftSanction(s.Ctx, ban.ID))
	assert.Equal(t, "suspended after lifting", suspended(), false)

	must(s.Operator.Suspend(s.Ctx, ada.ID, time.Now().Add(2*time.Hour), "Spam."))
	must(s.Operator.Suspend(s.Ctx, ada.ID, time.Now().Add(time.Hour), "Less spam."))
	assert.Equal(t, "after suspending twice", history(), []string{"ban active", "ban lifted", "ban lifted"})
	must(s.Operator.Unsuspend(s.Ctx, ada.ID))
	assert.Equal(t, "after unsuspending", history(), []string{"ban lifted", "ban lifted", "ban lifted"})
	assert.Equal(t, "a post", s.Post(ada, "", "Hello again").Status, domain.Approved)

	must(s.Operator.CreateSanction(s.Ctx, "", client.NewSanction{User: ada.ID, Kind: "ban", Reason: "For good."}))
	must(0, ada.RemoveMe(s.Ctx, testserver.Password))
	s.Until("only the active ban is left, without its reason", func() bool {
		all := must(s.Operator.Sanctions(s.Ctx, "", client.SanctionFilter{User: ada.ID}, client.Page{})).Items
		return len(all) == 1 && all[0].Reason == ""
	})
	again := s.Member("ada")
	assert.Equal(t, "the next account", testserver.StatusOf(again.CreatePost(s.Ctx, "", "Back", "Back")), 403)
}
