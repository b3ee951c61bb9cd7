package review_test

import (
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestStoryEverySenderGetsAnAnswer(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Member("Ann")
	moe := s.Moderator("moe")

	p := s.Post(ann, "", "Kim lives at the old mill.")
	kim := sendNotice(s, "Kim", postURL(s, p))
	lee := sendNotice(s, "Lee", postURL(s, p)+"#top")
	wantBothEmailed := func(text string) (last string) {
		t.Helper()
		var to []string
		for range 2 {
			m := nextToSender(s)
			to = append(to, m.To)
			last = m.Text
			assert.Contains(t, "the email", m.Text, text)
			assert.Lacks(t, "the email", m.Text, "says") // the sender's explanation
		}
		slices.Sort(to)
		assert.Equal(t, "recipients", to, []string{"kim@senders.example", "lee@senders.example"})
		return last
	}

	link := must(url.Parse(regexp.MustCompile(`http\S+`).FindString(wantBothEmailed("We received your notice"))))
	assert.Equal(t, "tickets", len(s.OpenTickets()), 1)
	ticket := s.TicketAbout(p.ID)
	review := "/queue/" + ticket.ID.String()
	s.Get(moe.Token(), review).Want(200, "Legal notice", "Kim Sender", "says Lee", "not confirmed")
	s.Get("", link.RequestURI()).Want(200, "Confirm my address")
	first := map[bool]noticeSender{true: kim, false: lee}[link.Path == kim.path()]
	assert.Equal(t, "a guessed token", first.submit("?"+link.RawQuery, "confirm", "guess"), 404)
	assert.Equal(t, "the confirmation", first.submit("?"+link.RawQuery, "confirm", link.Query().Get("confirm")), 303)
	s.Get(moe.Token(), review).Want(200, ">confirmed<")
	wantHiddenAt(s, ann, []string{"/api/tickets", "/api/users/me/export"}, "Sender")

	must(moe.Decide(s.Ctx, ticket.ID, "*", "reject", "Ann, this was your last warning."))
	wantBothEmailed("We removed the content.")
	assert.Equal(t, "the statement's source", must(ann.Statement(s.Ctx, s.LastDecision(p.ID).ID)).Source,
		domain.SourceNotice)
	s.Get("", kim.path()).Want(200).Lacks("Lee", "last warning")
	s.Do(moe.Token(), "POST", "/api/tickets/"+ticket.ID.String()+"/undo", "").Want(200)
	wantBothEmailed("withdrew the earlier decision")
	must(moe.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	wantBothEmailed("ask for a second review")

	assert.Equal(t, "a second review", kim.submit("", "link", "0", "text", "It is my home."), 303)
	kim.wantPage("waiting for a moderator")
	lee.wantPage("decided not to remove")
	second := s.TicketAbout(p.ID)
	assert.Equal(t, "the same moderator", testserver.StatusOf(moe.Decide(s.Ctx, second.ID, "*", "approve", "")), 403)
	must(s.Operator.Decide(s.Ctx, second.ID, "*", "reject", ""))
	wantBothEmailed("We removed the content.")
	assert.Equal(t, "notices", transparencyTotals(s, "notices"),
		map[string]uint64{"items": 2, "kept": 1, "received": 2, "removed": 1})
	assert.Equal(t, "second reviews", transparencyTotals(s, "secondReviews"),
		map[string]uint64{"granted": 1, "received": 1})

	s.Do(ann.Token(), "POST", "/api/tickets",
		`{"kind":"appeal","postId":"`+p.ID.String()+`","text":"It is a museum."}`).Want(201)
	must(moe.Decide(s.Ctx, s.TicketAbout(p.ID).ID, "*", "approve", ""))
	wantBothEmailed("published it again")
	assert.Equal(t, "appeals", transparencyTotals(s, "appeals"), map[string]uint64{"granted": 1, "received": 1})
	s.Get("", kim.path()).Want(200).Lacks("Ask for a second review")
}

func TestNoticeIsAnsweredHoweverTheTicketCloses(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"), testserver.WithEmail())
	wantAnswer := func(n noticeSender, want string) {
		t.Helper()
		for range 2 { // the receipt and the answer
			nextToSender(s)
		}
		n.wantPage(want)
	}

	for name, tc := range map[string]struct {
		end  func(testserver.Member, client.Post)
		want string
	}{
		"deleted": {func(by testserver.Member, p client.Post) {
			s.Do(by.Token(), "DELETE", "/api/posts/"+p.ID.String(), "", "If-Match", "*")
		}, "was deleted while"},
		"removed": {func(_ testserver.Member, p client.Post) {
			s.Do(s.Operator.Token(), "DELETE", "/api/posts/"+p.ID.String(), "", "If-Match", "*")
		}, "We removed"},
		"banned": {func(by testserver.Member, _ client.Post) {
			must(s.Operator.CreateSanction(s.Ctx, "", client.NewSanction{
				User:          by.ID,
				Kind:          "ban",
				Reason:        "No.",
				RemoveContent: true,
			}))
		}, "We removed"},
		"answered": {func(_ testserver.Member, p client.Post) {
			must(s.Operator.Decide(s.Ctx, s.TicketAbout(p.ID).ID, "*", "answered", "Which part?"))
		}, "Which part?"},
	} {
		by := s.Member("who" + name[:3])
		p := s.Post(by, "", "A post that is "+name)
		n := sendNotice(s, name, postURL(s, p))
		tc.end(by, p)
		wantAnswer(n, tc.want)
	}
	s.Until("both removals are counted", func() bool {
		return maps.Equal(transparencyTotals(s, "human"), map[string]uint64{"bulk": 1, "removed": 1})
	})
	bob := s.Member("bob")
	n := sendNotice(s, "Lee", s.URL+"/people/"+bob.ID.String())
	must(s.Operator.CreateSanction(s.Ctx, "", client.NewSanction{
		User:          bob.ID,
		Kind:          "ban",
		Reason:        "No.",
		RemoveContent: true,
	}))
	wantAnswer(n, "We removed")
	n = sendNotice(s, "Kim", postURL(s, s.Post(s.Operator, "golf", "In a space that goes.")))
	s.Get(s.Operator.Token(), "/queue").Want(200, "Legal notice")
	s.Get(s.Operator.Token(), "/api/export?space=golf").Want(200)
	must(0, s.Operator.DeleteSpace(s.Ctx, "golf"))
	wantAnswer(n, "We closed your notice")
}

func TestNoticeIsNoWeapon(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	s.SetRules("", `{"name":"reported","action":"hold","when":{"field":"reports","op":"gte","value":1}}`)
	p := s.Post(s.Member("Ann"), "", "An unpopular opinion.")
	for i := range 50 {
		sendNotice(s, fmt.Sprint("victim+", i), postURL(s, p))
	}

	s.WantPostStatus(s.Operator, p, domain.Approved)
	sendNotice(s, "last", postURL(s, p))
	var to []string
	for len(to) < 4 {
		to = append(to, nextToSender(s).To)
	}

	assert.Equal(t, "the last of four receipts", to[3], "last@senders.example")
}

func TestNoticeRevealsNothing(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	moe := s.MemberOf("moe", "moderator", "chess")
	private := s.Post(moe, "chess", "A secret.")
	pages := map[string]bool{}
	hiddenFields := regexp.MustCompile(`<input type="hidden"[^>]*>`)
	for _, link := range []string{postURL(s, private), postURL(s, client.Post{ID: domain.NewID(1, time.Now(), 1)})} {
		n := sendNotice(s, "Kim", link)
		_, page, _ := strings.Cut(s.Get("", n.path()).Want(200).Body, "</code>")
		page, _, _ = strings.Cut(page, "</main>")
		pages[strings.NewReplacer(link, "", n.path(), "").Replace(hiddenFields.ReplaceAllString(page, ""))] = true
	}

	assert.Equal(t, "different pages for a private and a missing post", len(pages), 1)
	ticket := s.TicketAbout(private.ID).ID.String()
	s.Get(moe.Token(), "/queue/"+ticket).Want(404)
	s.Get(moe.Token(), "/api/tickets/"+ticket).Want(404)

	other := s.Post(s.MemberOf("ann", "member", "chess"), "chess", "I agree.")
	sendNotice(s, "Lee", postURL(s, other), postURL(s, private))
	ticket = s.TicketAbout(other.ID).ID.String()
	wantHiddenAt(s, moe, []string{"/queue/" + ticket, "/api/tickets/" + ticket}, "Lee")
	s.Get(s.Operator.Token(), "/api/tickets/"+ticket).Want(200, "Lee Sender")
}

func TestUnattachedNotice(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{Queue: &domain.QueueSettingsChange{
		NormalMinutes: new(10_000),
		LowMinutes:    new(10_000),
	}}))
	p := s.Post(s.Member("Ann"), "", "The one that is meant.")
	n := sendNotice(s, "Kim", "https://blog.example/hello")
	loose := s.OpenTickets()[0]
	assert.Equal(t, "the due time", loose.DueAt.Sub(loose.CreatedAt).Round(time.Minute), domain.NoticeDue)
	review := "/queue/" + loose.ID.String()
	id := noticeField.FindStringSubmatch(s.Get(s.Operator.Token(), review).Want(200).Body)[1]
	submit := func(form string) browser.Response {
		return s.Do(s.Operator.Token(), "POST", review+"/notice", "notice="+id+"&"+form)
	}

	submit("do=reply&text=Which+comment").WantRedirect()
	n.wantPage("Which comment")
	assert.Equal(t, "the sender's answer", n.submit("", "do", "answer", "link", "0", "text", "The last one."), 303)
	s.Get(s.Operator.Token(), review).Want(200, "The last one.")
	submit("do=attach&url=https://blog.example/other").Want(400)
	submit("do=attach&url=" + postURL(s, p)).WantRedirect()
	assert.Equal(t, "open tickets", len(s.OpenTickets()), 1)
	must(s.Operator.Decide(s.Ctx, s.TicketAbout(p.ID).ID, "*", "reject", ""))
	n.wantPage("We removed the content.", "Which comment")
	assert.Equal(t, "totals", transparencyTotals(s, "notices"),
		map[string]uint64{"items": 1, "received": 1, "removed": 1})

	must(0, s.Operator.EraseNoticeSender(s.Ctx, n.Reference))
	n.wantPage("Your details were erased", "We removed the content.")
	s.WantNotInBackup("Kim Sender", "kim@senders.example", "says Kim")
}

func TestNoticeDetailsExpire(t *testing.T) {
	t.Parallel()
	const age = domain.NoticeRetention + 2*time.Hour
	s := testserver.Start(t, testserver.WithClock(func() time.Time { return time.Now().Add(-age) }))
	decided := sendNotice(s, "Kim", "https://blog.example/")
	must(s.Operator.Decide(s.Ctx, s.OpenTickets()[0].ID, "*", "answered", ""))
	waiting := sendNotice(s, "Lee", "https://blog.example/")

	s.Advance(age)
	s.RenewSessions()
	s.Until("the details expire", func() bool {
		return strings.Contains(s.Get("", decided.path()).Want(200).Body, "Your details were erased")
	})
	waiting.wantPage("says Lee")
	s.WantNotInBackup("Kim Sender", "kim@senders.example", "says Kim")
	assert.Equal(t, "totals", transparencyTotals(s, "notices"),
		map[string]uint64{"closed": 1, "items": 2, "received": 2})
}

func TestInvalidNotices(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithRateLimits())
	s.Do("", "POST", "/api/legal-notices", `{"urls":[" "],"category":"x","email":"kim"}`).
		Want(400, `"urls"`, `"category"`, `"explanation"`, `"email"`, `"goodFaith"`)
	s.Do("", "POST", "/api/legal-notices", `{"urls":["hello world"]}`).Want(400, "Enter links such as")
	const anonymous = `{"urls":["blog.example/a"],"category":"protection_of_minors",` +
		`"explanation":"Look.","goodFaith":true}`
	for range 10 {
		s.Do("", "POST", "/api/legal-notices", anonymous).Want(202)
	}

	s.Do("", "POST", "/api/legal-notices", anonymous).Want(429, "was not sent")
	s.Get("", "/legal-notices/"+strings.Repeat("A", 43)).Want(404)
}

func TestCallerPassesNoticeOn(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	app := s.Integration("chess")
	hook := must(app.API.CreateWebhook(s.Ctx, client.NewWebhook{}))
	events := func() (all []string) {
		s.WaitIdle()
		for _, e := range must(s.Operator.WebhookEvents(s.Ctx, hook.ID, 0, client.Page{Limit: 100})).Items {
			if e.Event.Type == domain.HookNoticeDecided {
				all = append(all, fmt.Sprint(e.Event.Data.Notice.Reference, " ", e.Event.Data.Notice.Outcome))
			}
		}
		return all
	}

	pass := func(id string) client.ExternalTicket {
		return must(app.API.ReportExternal(s.Ctx, "chess",
			client.ExternalReport{
				ID:     id,
				Text:   "Hello " + id,
				Reason: "Libel.",
				Author: client.ExternalPerson{ID: "sam"},
				Notice: client.NoticeSender{Name: "Kim Sender", Email: "kim@senders.example", GoodFaith: true},
			}))
	}

	kept := pass("1")
	erased := pass("2")
	must(s.Operator.Decide(s.Ctx, kept.ID, "*", "approve", ""))
	assert.Equal(t, "events", events(), []string{kept.Reference.String() + " kept"})
	s.Do(app.API.Token(), "DELETE", "/api/spaces/chess/authors?id=sam", "")
	s.Until("the answer after an erasure", func() bool {
		return slices.Contains(events(), erased.Reference.String()+" deleted")
	})
	s.WantNotInBackup("Kim Sender")
}
