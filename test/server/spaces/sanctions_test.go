package spaces_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

func sanctionOf(p person, kind string) client.NewSanction {
	return client.NewSanction{User: p.id, Kind: kind, Hours: new(24.0), Reason: "Be polite."}
}

func kimsLine(id, text string, keep bool) client.JudgedText {
	return client.JudgedText{ID: id, Text: text, Keep: keep, Author: client.Writer{ID: "kim"}}
}

func (s *site) sanctionsIn(c *client.Client, space string, f client.SanctionFilter) (states []string) {
	for _, one := range must(c.Sanctions(s.ctx, space, f, client.Page{})).Items {
		states = append(states, one.Kind.String()+" "+one.State)
	}
	return states
}

func (s *site) sanctionEvent(hook domain.ID, kind string) (e client.WebhookEntry) {
	s.t.Helper()
	all := must(s.Operator.WebhookEvents(s.ctx, hook, 0, client.Page{Limit: 100})).Items
	i := slices.IndexFunc(all, func(e client.WebhookEntry) bool { return e.Event.Type == kind })
	if i < 0 {
		s.t.Fatalf("the webhook has no %s event", kind)
	}
	e = all[i]
	return e
}

func TestMutedExternalAuthor(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	key := s.key("chess", "judge", "moderate", "events").Key
	game := s.as(key, "")
	hook := must(game.CreateWebhook(s.ctx, client.NewWebhook{}))
	s.equal("before", must(game.Judge(s.ctx, "chess", kimsLine("1", "Good game", true))).Action, "allow")

	var mute client.Sanction
	status, body := s.request(key, "POST", "/api/spaces/chess/sanctions",
		`{"author":{"id":"kim"},"kind":"mute","hours":1,"reason":"Insults."}`)
	must(0, json.Unmarshal([]byte(body), &mute))
	s.equal("the mute", []any{status, mute.State, mute.Until.Sub(mute.CreatedAt)}, "[201 active 1h0m0s]")

	edit, german := kimsLine("1", "Good game, really", true), kimsLine("4", "Gutes Spiel", false)
	edit.Revision, german.Language = 2, "de"
	verdicts := must(game.JudgeMany(s.ctx, "chess", []client.JudgedText{kimsLine("2", "Hello", false),
		kimsLine("3", shortened, true), edit, german, line("5", "Hello")}))
	for i, v := range verdicts[:4] {
		if v.Action != "reject" || v.Sanction != mute.ID || !strings.HasSuffix(v.Reason, ": Insults.") {
			t.Errorf("verdict %d is %+v", i, v)
		}
	}
	s.equal("in German", strings.Contains(verdicts[3].Reason, "stummgeschaltet"), true)
	s.equal("another author", verdicts[4].Action, "allow")
	s.equal("another space", must(s.Operator.Judge(s.ctx, "golf", kimsLine("1", "Hello", false))).Action, "allow")
	s.equal("the replay", must(s.Operator.Replay(s.ctx, verdicts[1].Decision)).Note,
		"The author was muted or banned, so the rules did not run.")
	kim := (&domain.OutsideText{Space: "chess", Writer: "kim"}).Author().ID
	s.equal("the counts", must(s.Node.Services().Moderation.Record(s.ctx, kim, nil)).Counts, domain.Counts{Approved: 1})
	d := s.sanctionEvent(hook.ID, "sanction.created").Event.Data
	s.equal("the event", []any{d.Sanction.Author.ID, d.Sanction.Kind, d.Until.Equal(mute.Until)}, "[kim mute true]")
	s.equal("the list", s.sanctionsIn(game, "chess", client.SanctionFilter{}), "[mute active]")

	must(game.LiftSanction(s.ctx, mute.ID))
	s.equal("afterward", must(game.Judge(s.ctx, "chess", kimsLine("6", "Sorry", false))).Action, "allow")
	s.equal("the event", s.sanctionEvent(hook.ID, "sanction.lifted").Event.Data.Sanction.ID, mute.ID)
	s.equal("the history", s.sanctionsIn(game, "chess", client.SanctionFilter{Author: "kim"}), "[mute lifted]")
	s.equal("active sanctions", s.sanctionsIn(game, "chess", client.SanctionFilter{}), "[]")

	must(game.CreateSanction(s.ctx, "chess", client.NewSanction{Author: *mute.Author, Kind: "premoderate",
		Reason: "Hm."}))
	s.equal("pre-moderated", must(game.Judge(s.ctx, "chess", kimsLine("7", "Nice move", true))).Action, "hold")
	s.ticket(func(t client.Ticket) bool { return t.Kind == domain.TicketHeld })
	s.equal("tickets", len(must(game.Tickets(s.ctx, client.TicketFilter{}, client.Page{})).Items), 1)
}

func TestSanctionExpires(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	must(s.Operator.CreateSanction(s.ctx, "chess", client.NewSanction{Author: client.SanctionedAuthor{ID: "kim"},
		Kind: "ban", Hours: new(0.0001), Reason: "Cool down."}))
	s.until("the ban ends", func() bool {
		return must(s.Operator.Judge(s.ctx, "chess", kimsLine("1", "Hello", false))).Action == "allow"
	})
	s.equal("the list", s.sanctionsIn(s.Operator, "", client.SanctionFilter{}), "[]")
	s.equal("the history", s.sanctionsIn(s.Operator, "chess", client.SanctionFilter{Author: "kim"}), "[ban expired]")
}

func TestInvalidSanctions(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	stranger := s.person("sam", "").id.String()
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
		status, text := s.request(s.Operator.Token(), "POST", "/api/spaces/chess/sanctions", "{"+body+"}")
		if status != http.StatusBadRequest || !strings.Contains(text, `"field":"`+field+`"`) {
			t.Errorf("%s: %d %s", body, status, text)
		}
	}
	warn := client.NewSanction{Author: client.SanctionedAuthor{ID: "kim"}, Kind: "warn", Reason: "Spam."}
	s.equal("an external author, server-wide", statusOf(s.Operator.CreateSanction(s.ctx, "", warn)), 400)
	for range domain.MaxActiveSanctions {
		must(s.Operator.CreateSanction(s.ctx, "chess", warn))
	}
	s.equal("one too many", statusOf(s.Operator.CreateSanction(s.ctx, "chess", warn)), 409)
	first := must(s.Operator.Sanctions(s.ctx, "chess", client.SanctionFilter{}, client.Page{Limit: 15}))
	rest := must(s.Operator.Sanctions(s.ctx, "chess", client.SanctionFilter{}, client.Page{Cursor: first.Next}))
	s.equal("two pages", []int{len(first.Items), len(rest.Items)}, "[15 5]")
}

func TestWhatEachSanctionRestricts(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, moe := s.person("ada", "member", "chess", "golf"), s.person("moe", "moderator", "chess")
	thread, own := s.post(moe, "chess", "Openings"), s.post(ada, "chess", "Endgames")
	must(moe.CreateSanction(s.ctx, "chess", sanctionOf(ada, "warn")))
	s.equal("warned", s.post(ada, "chess", "Middlegames").Status, domain.Approved)
	must(moe.CreateSanction(s.ctx, "chess", sanctionOf(ada, "premoderate")))
	s.equal("pre-moderated", s.post(ada, "chess", "Gambits").Status, domain.Held)

	mute := must(moe.CreateSanction(s.ctx, "chess", sanctionOf(ada, "mute")))
	s.equal("a post", statusOf(s.as(ada.Token(), "chess").CreatePost(s.ctx, "", "Traps", "Traps")), 403)
	s.equal("an edit", statusOf(ada.EditPost(s.ctx, own.ID, "*", "Traps", "Traps")), 403)
	s.equal("a comment", statusOf(ada.CreateComment(s.ctx, "", thread.ID, domain.ID{}, "Indeed")), 403)
	s.equal("a like", statusOf(ada.LikePost(s.ctx, thread.ID)), 0)
	s.equal("another space", s.post(ada, "golf", "Putting").Status, domain.Approved)
	page := s.page(ada.Token(), "/posts/"+thread.ID.String())
	s.equal("the banner", strings.Contains(page, "You are muted and cannot post until"), true)
	s.equal("the composer", strings.Contains(page, "<textarea"), false)
	status, page := s.request(ada.Token(), "POST", "/posts/"+thread.ID.String()+"/comments", "text=My+long+reply")
	s.equal("a form keeps its text", []any{status, strings.Contains(page, "My long reply")}, "[403 true]")
	s.equal("notifications", strings.Count(s.page(ada.Token(), "/api/users/me/notices"), `"kind":"sanction"`), 3)
	s.equal("their page", strings.Contains(s.page(ada.Token(), "/dashboard/notices"), "You were muted"), true)
	s.equal("the export", strings.Contains(s.page(ada.Token(), "/api/users/me/export"), mute.ID.String()), true)

	must(moe.CreateSanction(s.ctx, "chess", sanctionOf(ada, "ban")))
	s.equal("a like", statusOf(ada.LikePost(s.ctx, own.ID)), 403)
	s.equal("a report", statusOf(ada.Report(s.ctx, domain.KindPost, thread.ID, "Off topic.")), 0)
	must(s.Operator.CreateSanction(s.ctx, "", sanctionOf(ada, "mute")))
	s.equal("server-wide", statusOf(s.as(ada.Token(), "golf").CreatePost(s.ctx, "", "Irons", "Irons")), 403)
}

func TestWhoMaySanctionWhom(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, gil := s.person("ada", "member", "chess", "golf"), s.person("gil", "moderator", "golf")
	moe, mia, ola := s.person("moe", "moderator", "chess"), s.person("mia", "moderator", "chess"),
		s.person("ola", "operator", "chess")
	sue := s.person("sue", "")
	must(s.Operator.SetRoles(s.ctx, sue.id, "moderator"))
	key := person{Client: s.as(s.key("chess", "moderate").Key, "")}
	for i, c := range []struct {
		by, of person
		space  string
		want   int
	}{
		{moe, ada, "chess", 0}, {key, ada, "chess", 0}, {ola, moe, "chess", 0}, {sue, ola, "chess", 0},
		{moe, moe, "chess", 403}, {moe, mia, "chess", 403}, {moe, ola, "chess", 403}, {ola, sue, "chess", 403},
		{key, moe, "chess", 403}, {moe, ada, "golf", 403}, {moe, ada, "", 403}, {key, ada, "", 403},
		{ada, moe, "chess", 403},
	} {
		s.equal(fmt.Sprint("case ", i), statusOf(c.by.CreateSanction(s.ctx, c.space, sanctionOf(c.of, "warn"))), c.want)
	}
	ofMia := must(ola.CreateSanction(s.ctx, "chess", sanctionOf(mia, "mute")))
	serverWide := must(sue.CreateSanction(s.ctx, "", sanctionOf(ada, "warn")))
	s.equal("lifting their own", statusOf(mia.LiftSanction(s.ctx, ofMia.ID)), 403)
	s.equal("lifting a peer's", statusOf(moe.LiftSanction(s.ctx, ofMia.ID)), 403)
	s.equal("from another space", statusOf(gil.LiftSanction(s.ctx, ofMia.ID)), 404)
	s.equal("reading from another space", statusOf(gil.Sanction(s.ctx, ofMia.ID)), 404)
	s.equal("reading as a member", statusOf(ada.Sanction(s.ctx, ofMia.ID)), 404)
	s.equal("lifting a server-wide one", statusOf(key.LiftSanction(s.ctx, serverWide.ID)), 404)
	s.equal("the history in golf", s.sanctionsIn(gil.Client, "golf", client.SanctionFilter{User: ada.id}), "[]")
	s.equal("who acted", must(ada.Sanction(s.ctx, serverWide.ID)).By.IsZero(), true)
}

func TestPermanentBanShowsNoEndDate(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "")
	path := "/people/" + ada.id.String()

	must(s.Operator.Suspend(s.ctx, ada.id, time.Now().Add(domain.MaxSuspension-time.Hour), "For ten years."))
	must(s.Operator.Unsuspend(s.ctx, ada.id))
	must(s.Operator.CreateSanction(s.ctx, "", client.NewSanction{User: ada.id, Kind: "ban", Reason: "For good."}))
	page := s.pageShows(s.Operator.Token(), "en", path, "banned the account permanently")
	s.equal("bans with an end date", strings.Count(page, "banned the account until"), 1)

	must(0, ada.RemoveMe(s.ctx, password))
	s.pageShows(s.Operator.Token(), "en", path, "Banned permanently")
}

func TestSuspensionIsAServerWideBan(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "")
	history := func() []string { return s.sanctionsIn(s.Operator, "", client.SanctionFilter{User: ada.id}) }
	suspended := func() bool { return must(s.Operator.Person(s.ctx, ada.id)).Suspension != nil }

	ban := must(s.Operator.CreateSanction(s.ctx, "", sanctionOf(ada, "ban")))
	s.equal("the suspension's end", must(s.Operator.Person(s.ctx, ada.id)).Suspension.Until, ban.Until)
	_, body := s.request(ada.Token(), "POST", "/api/posts", `{"title":"Hello","body":"Hello"}`)
	s.equal("the released code", strings.Contains(body, `"account_suspended"`), true)
	must(s.Operator.LiftSanction(s.ctx, ban.ID))
	s.equal("suspended after lifting", suspended(), false)

	must(s.Operator.Suspend(s.ctx, ada.id, time.Now().Add(2*time.Hour), "Spam."))
	must(s.Operator.Suspend(s.ctx, ada.id, time.Now().Add(time.Hour), "Less spam."))
	s.equal("after suspending twice", history(), "[ban active ban lifted ban lifted]")
	must(s.Operator.Unsuspend(s.ctx, ada.id))
	s.equal("after unsuspending", history(), "[ban lifted ban lifted ban lifted]")
	s.equal("a post", s.post(ada, "", "Hello again").Status, domain.Approved)

	must(s.Operator.CreateSanction(s.ctx, "", client.NewSanction{User: ada.id, Kind: "ban", Reason: "For good."}))
	must(0, ada.RemoveMe(s.ctx, password))
	s.until("only the active ban is left, without its reason", func() bool {
		all := must(s.Operator.Sanctions(s.ctx, "", client.SanctionFilter{User: ada.id}, client.Page{})).Items
		return len(all) == 1 && all[0].Reason == ""
	})
	again := s.person("ada", "")
	s.equal("the next account", statusOf(again.CreatePost(s.ctx, "", "Back", "Back")), 403)
}
