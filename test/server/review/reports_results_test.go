package review_test

import (
	"encoding/json"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// A disputedPost has a member's report and a legal notice.
type disputedPost struct {
	client.Post
	site             *testserver.Site
	author, reporter testserver.Member
	sender           noticeSender
	report           string // the path of the reporter's page
}

func newDisputedPost(s *testserver.Site, name string) disputedPost {
	d := disputedPost{site: s, author: s.Member(name), reporter: s.Member(name + "r")}
	d.Post = s.Post(d.author, "", "Kim lives at the old mill, says "+name)
	d.sender = sendNotice(s, "Kim", postURL(s, d.Post))
	d.report = "/tickets/" + d.openTicket(d.reporter, "report")
	return d
}

func (d disputedPost) openTicket(by testserver.Member, kind string) string {
	s := d.site
	body := `{"kind":"` + kind + `","postId":"` + d.ID.String() + `","text":"Please look."}`
	return s.Do(by.Token(), "POST", "/api/tickets", body).Field("id")
}

func (d disputedPost) change(token, method, query, body string) {
	s := d.site
	s.T.Helper()
	s.Do(token, method, "/api/posts/"+d.ID.String()+query, body, "If-Match", "*").WantSuccess()
}

func (d disputedPost) edit(token string) {
	d.change(token, "PATCH", "", `{"title":"A neighbor","body":"I took that out."}`)
}

func (d disputedPost) decide(outcome string) domain.ID {
	s := d.site
	return must(s.Operator.Decide(s.Ctx, s.TicketAbout(d.ID).ID, "*", outcome, "")).ID
}

func (d disputedPost) wantResult(text string) {
	s := d.site
	s.T.Helper()
	d.sender.wantPage(text)
	s.Get(d.reporter.Token(), d.report).Want(200, text)
	s.Get(d.reporter.Token(), "/dashboard/notices").Want(200, text)
}

func TestResultsFollowTheContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	hook := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{}))

	d := newDisputedPost(s, "ann")
	d.edit(s.Operator.Token())
	late := sendNotice(s, "Lee", postURL(s, d.Post))
	d.decide("approve")
	d.sender.wantPage("A moderator edited the content", "Ask for a second review")
	late.wantPage("decided not to remove it")
	events := must(json.Marshal(must(s.Operator.WebhookEvents(s.Ctx, hook.ID, 0, client.Page{Limit: 100}))))
	assert.Contains(t, "the webhook's events", string(events), `"outcome":"removed","detail":"edited"`)

	d = newDisputedPost(s, "bob")
	d.decide("approve")
	d.edit(s.Operator.Token())
	d.wantResult("A moderator edited the content")

	d = newDisputedPost(s, "cyd")
	d.decide("reject")
	d.edit(d.author.Token())
	approval := d.decide("approve")
	d.wantResult("stays removed")
	s.Do(s.Operator.Token(), "POST", "/api/tickets/"+approval.String()+"/undo", "").Want(200)
	d.sender.wantPage("We removed the content.")

	d = newDisputedPost(s, "dan")
	d.edit(d.author.Token())
	d.decide("approve")
	d.wantResult("The author changed the content")

	d = newDisputedPost(s, "eve")
	d.decide("answered")
	d.change(s.Operator.Token(), "DELETE", "?policy=privacy", "")
	d.sender.wantPage("We removed the content.", "Private information")
	d.openTicket(d.author, "appeal")
	d.decide("approve")
	d.wantResult("published it again")

	assert.Equal(t, "notices", transparencyTotals(s, "notices"),
		map[string]uint64{"items": 6, "kept": 2, "received": 6, "removed": 3, "restored": 1})
	assert.Equal(t, "reports", transparencyTotals(s, "reports"),
		map[string]uint64{"items": 5, "kept": 2, "received": 5, "removed": 2, "restored": 1})
}

func TestResultsInTotals(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	objected := func(name string) disputedPost {
		d := newDisputedPost(s, name)
		d.decide("approve")
		d.sender.submit("", "link", "0", "text", "It is my home.")
		return d
	}

	d := objected("ann")
	d.change(d.author.Token(), "DELETE", "", "")

	d = objected("bob")
	d.decide("reject")
	d.openTicket(d.author, "appeal")
	d.decide("approve")
	assert.Equal(t, "second reviews", transparencyTotals(s, "secondReviews"),
		map[string]uint64{"closed": 1, "granted": 1, "received": 2})

	must(s.Operator.CreateSanction(s.Ctx, "", client.NewSanction{
		User:          d.author.ID,
		Kind:          "ban",
		Reason:        "No.",
		RemoveContent: true,
	}))
	s.Until("the ban's removal is counted", func() bool { return transparencyTotals(s, "human")["bulk"] == 1 })
	csv := s.Get(s.Operator.Token(), "/api/transparency?format=csv").Want(200).Body
	assert.Contains(t, "the report", csv, "automated,bulk,1")
	assert.Lacks(t, "the report", csv, "human,bulk")
}

func TestResultsOfProfileRemovals(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	staff := s.Operator.Token()

	profile := "/people/" + ann.ID.String()
	statement := func(texts ...string) {
		t.Helper()
		var list struct{ Items []struct{ Statement string } }
		s.Get(ann.Token(), "/api/users/me/notices").Want(200).Decode(&list)
		if list.Items[0].Statement == "" {
			t.Fatal("the notification has no statement of reasons")
		}

		path := "/statements/" + list.Items[0].Statement
		s.Until("the statement", func() bool { return s.Get(ann.Token(), path).Status == 200 })
		s.Get(ann.Token(), path).Want(200, texts...)
		s.Get(s.Member("x"+path[len(path)-6:]).Token(), path).Want(404)
	}

	s.Do(ann.Token(), "PUT", "/api/users/me/bio", `{"bio":"Kim lives at the old mill."}`).Want(200)
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{ImageUploads: new(true)}))
	upload := must(ann.SetPicture(s.Ctx, testimage.PhotoFile(1))).PendingPicture
	must(0, s.Operator.ApprovePicture(s.Ctx, ann.ID, upload))
	kim := sendNotice(s, "Kim", s.URL+profile)
	ticket := s.OpenTickets()[0].ID
	for _, page := range []string{"/queue/" + ticket.String(), profile, "/u/ann"} {
		s.Get(staff, page).Want(200, `"illegal:not_specified_notice" selected`)
	}

	s.Do(staff, "POST", profile+"/bio", "usual=").Want(400)
	s.Do(staff, "POST", profile+"/bio", "usual=illegal:cyber_violence&reason=It+names+the+windmill.").WantRedirect()
	must(s.Operator.Decide(s.Ctx, ticket, "*", "answered", ""))
	statement("Your bio was removed", "windmill", "followed a notice", "Harassment or stalking", `href="/ask"`, "court")
	kim.wantPage("We removed the bio", "Harassment or stalking")

	s.Do(staff, "DELETE", "/api/users/"+ann.ID.String()+"/picture?policy=privacy", "").Want(204)
	statement("Your picture was removed", "Private information")
	kim.wantPage("several parts")
	assert.Equal(t, "notices", transparencyTotals(s, "notices"),
		map[string]uint64{"items": 1, "received": 1, "removed": 1})
	assert.Equal(t, "decisions", transparencyTotals(s, "human"), map[string]uint64{"removed": 2})

	must(0, ann.RemoveMe(s.Ctx, testserver.Password))
	s.Until("the reason is erased", func() bool {
		return !strings.Contains(s.Get(staff, "/api/tickets?state=closed").Want(200).Body, "windmill")
	})
}

func TestResultsNameTheirGround(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	staff := s.Operator.Token()

	noticed := func(category string) client.Post {
		p := s.Post(ann, "", "A post about "+category)
		must(s.Client("", "").SendLegalNotice(s.Ctx, client.NewLegalNotice{
			URLs:        []string{postURL(s, p)},
			Name:        "Kim",
			Email:       "kim@senders.example",
			Explanation: "It is illegal.",
			GoodFaith:   true,
			Category:    category,
		}))
		return p
	}

	p := noticed("illegal_or_harmful_speech")
	ticket := s.TicketAbout(p.ID).ID.String()
	action := "/queue/" + ticket + "/decide"
	_, form := s.Get(staff, "/queue/"+ticket).Form(action)
	s.Do(staff, "POST", action, "outcome=reject&usual=&note=No.").Want(400, "must name its ground")
	s.Do(staff, "POST", action, "outcome=reject&usual=illegal:nonsense").Want(400)
	assert.Contains(t, "the result", s.Do(staff, "POST", "/queue/bulk", "outcome=reject&id="+ticket).Body, "its ground")
	s.Do(staff, "POST", action, "outcome=reject&law=Section+187&usual="+url.QueryEscape(form.Get("usual"))).
		WantRedirect()
	s.Get(ann.Token(), "/statements/"+p.ID.String()).Want(200, "Defamation", "Section 187")

	action = "/posts/" + noticed("data_protection_and_privacy_violations").ID.String() + "/delete"
	_, form = s.Get(staff, action).Form(action)
	s.Do(staff, "POST", action, "reason=No.&version="+form.Get("version")).Want(400, "must name its ground")
	s.Do(staff, "POST", action, form.Encode()).WantRedirect()
	assert.Equal(t, "categories", transparencyTotals(s, "policyCategories"),
		map[string]uint64{"data_protection_and_privacy_violations": 1, "illegal_or_harmful_speech": 1})
}

func TestResultsEmailPoliciesAsTyped(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	s.Do(s.Operator.Token(), "PUT", "/api/policies/web", `{"name":"WEBSITE","law":"REFERENCE 12"}`)
	p := s.Post(s.Member("ann"), "", "A post.")
	sendNotice(s, "Kim", postURL(s, p))
	nextToSender(s) // the receipt

	s.Do(s.Operator.Token(), "POST", "/api/tickets/"+s.TicketAbout(p.ID).ID.String()+"/decide",
		`{"outcome":"reject","policy":"web"}`).Want(200)
	assert.Contains(t, "the email", nextToSender(s).Text, "“WEBSITE”", "REFERENCE 12")
}

func TestResultsOfEditsThatRemoveNothing(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	extend := func(d disputedPost, token, more string) {
		body := must(json.Marshal(map[string]string{"title": d.Title, "body": d.Body + more}))
		d.change(token, "PATCH", "", string(body))
	}

	d := newDisputedPost(s, "ann")
	extend(d, s.Operator.Token(), " Note: be nice.")
	d.decide("approve")
	d.sender.wantPage("decided not to remove it")
	d.edit(s.Operator.Token())
	d.wantResult("A moderator edited the content")
	extend(d, s.Operator.Token(), "")
	d.wantResult("published it again")

	d = newDisputedPost(s, "bob")
	d.decide("reject")
	extend(d, d.author.Token(), " Go say hello.")
	d.decide("approve")
	d.wantResult("published it again")
	assert.Equal(t, "notices", transparencyTotals(s, "notices"),
		map[string]uint64{"items": 2, "received": 2, "restored": 2})
}

func TestResultsOfIndirectRemovals(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	staff := s.Operator.Token()
	d := newDisputedPost(s, "ann")
	bulk := "/queue/bulk?outcome=reject&id=" + s.TicketAbout(d.ID).ID.String()
	s.Get(staff, bulk).Want(200, `"illegal:not_specified_notice" selected`, `name="law"`)

	other := s.Post(d.reporter, "", "Another thread.")
	report := must(d.author.Report(s.Ctx, domain.KindPost, other.ID, "Off topic."))
	s.Get(staff, bulk+"&id="+report.ID.String()).Want(200, "Open it to name the ground")
	s.Get(staff, "/queue/bulk?outcome=approve&id="+s.TicketAbout(d.ID).ID.String()+"&id="+report.ID.String()).
		Want(200, "Open it to read the notice")
	sendNotice(s, "Max", postURL(s, other)+").")
	wantInTicket(s, s.Owner(), report, "says Max")

	comment := s.Comment(d.reporter, d.ID, "She is at home all day.")
	lee := sendNotice(s, "Lee", postURL(s, d.Post)+"/comments/"+comment.ID.String())
	must(s.Operator.CreateSanction(s.Ctx, "", client.NewSanction{
		User:          d.author.ID,
		Kind:          "ban",
		Policy:        "privacy",
		RemoveContent: true,
	}))
	s.Until("the thread is gone", func() bool {
		return strings.Contains(s.Get("", lee.path()).Want(200).Body, "The topic ")
	})
	d.sender.wantPage("We removed the content.", "Private information")
}
