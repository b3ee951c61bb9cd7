package spaces_test

import (
	"encoding/json"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/mailtest"
)

// A disputedPost has a member's report and a legal notice.
type disputedPost struct {
	*site
	client.Post
	author, reporter person
	sender           sender
	report           string // the path of the reporter's page
}

func (s *site) disputedPost(name string) disputedPost {
	d := disputedPost{site: s, author: s.person(name, ""), reporter: s.person(name+"r", "")}
	d.Post = s.post(d.author, "", "Kim lives at the old mill, says "+name)
	d.sender = s.notice("Kim", s.linkTo(d.Post))
	d.report = "/tickets/" + d.raise(d.reporter, "report")
	return d
}

func (d disputedPost) raise(by person, kind string) string {
	body := `{"kind":"` + kind + `","postId":"` + d.ID.String() + `","text":"Please look."}`
	return d.Do(d.t, by.Token(), "POST", "/api/tickets", body).Field("id")
}

func (d disputedPost) change(token, method, query, body string) {
	d.t.Helper()
	if r := d.Do(d.t, token, method, "/api/posts/"+d.ID.String()+query, body, "If-Match", "*"); r.Status >= 300 {
		d.t.Fatal(r.Status, r.Body)
	}
}

func (d disputedPost) edit(token string) {
	d.change(token, "PATCH", "", `{"title":"A neighbor","body":"I took that out."}`)
}

func (d disputedPost) decide(outcome string) domain.ID {
	return must(d.Operator.Decide(d.ctx, d.ticketAbout(d.Post).ID, "*", outcome, "")).ID
}

func (d disputedPost) bothRead(text string) {
	d.t.Helper()
	d.sender.reads(text)
	d.expect(d.reporter.Token(), "GET", d.report, "", 200, text)
	d.expect(d.reporter.Token(), "GET", "/dashboard/notices", "", 200, text)
}

func TestResultsFollowTheContent(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	hook := must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{}))

	d := s.disputedPost("ann")
	d.edit(s.Operator.Token())
	late := s.notice("Lee", s.linkTo(d.Post))
	d.decide("approve")
	d.sender.reads("A moderator edited the content", "Ask for a second review")
	late.reads("decided not to remove it")
	events := must(json.Marshal(must(s.Operator.WebhookEvents(s.ctx, hook.ID, 0, client.Page{Limit: 100}))))
	s.contains("the webhook's events", string(events), `"outcome":"removed","detail":"edited"`)

	d = s.disputedPost("bob")
	d.decide("approve")
	d.edit(s.Operator.Token())
	d.bothRead("A moderator edited the content")

	d = s.disputedPost("cyd")
	d.decide("reject")
	d.edit(d.author.Token())
	approval := d.decide("approve")
	d.bothRead("stays removed")
	s.expect(s.Operator.Token(), "POST", "/api/tickets/"+approval.String()+"/undo", "", 200)
	d.sender.reads("We removed the content.")

	d = s.disputedPost("dan")
	d.edit(d.author.Token())
	d.decide("approve")
	d.bothRead("The author changed the content")

	d = s.disputedPost("eve")
	d.decide("answered")
	d.change(s.Operator.Token(), "DELETE", "?policy=privacy", "")
	d.sender.reads("We removed the content.", "Private information")
	d.raise(d.author, "appeal")
	d.decide("approve")
	d.bothRead("published it again")

	s.equal("notices", s.totals("notices"), "map[items:6 kept:2 received:6 removed:3 restored:1]")
	s.equal("reports", s.totals("reports"), "map[items:5 kept:2 received:5 removed:2 restored:1]")
}

func TestResultsInTotals(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	objected := func(name string) disputedPost {
		d := s.disputedPost(name)
		d.decide("approve")
		d.sender.submit("", "link", "0", "text", "It is my home.")
		return d
	}

	d := objected("ann")
	d.change(d.author.Token(), "DELETE", "", "")

	d = objected("bob")
	d.decide("reject")
	d.raise(d.author, "appeal")
	d.decide("approve")
	s.equal("second reviews", s.totals("secondReviews"), "map[closed:1 granted:1 received:2]")

	must(s.Operator.CreateSanction(s.ctx, "", client.NewSanction{User: d.author.id, Kind: "ban", Reason: "No.",
		RemoveContent: true}))
	s.until("the ban's removal is counted", func() bool { return s.totals("human")["bulk"] == 1 })
	csv := s.page(s.Operator.Token(), "/api/transparency?format=csv")
	s.contains("the report", csv, "automated,bulk,1")
	s.equal("a row for moderators' bulk removals", strings.Contains(csv, "human,bulk"), false)
}

func TestResultsOfProfileRemovals(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.person("ann", "")
	staff := s.Operator.Token()
	profile := "/people/" + ann.id.String()
	statement := func(texts ...string) {
		t.Helper()
		var list struct{ Items []struct{ Statement string } }
		must(0, json.Unmarshal([]byte(s.page(ann.Token(), "/api/users/me/notices")), &list))
		if list.Items[0].Statement == "" {
			t.Fatal("the notification has no statement of reasons")
		}

		path := "/statements/" + list.Items[0].Statement
		s.until("the statement", func() bool { return s.Do(t, ann.Token(), "GET", path, "").Status == 200 })
		s.expect(ann.Token(), "GET", path, "", 200, texts...)
		s.expect(s.person("x"+path[len(path)-6:], "").Token(), "GET", path, "", 404)
	}

	s.expect(ann.Token(), "PUT", "/api/users/me/bio", `{"bio":"Kim lives at the old mill."}`, 200)
	must(s.Operator.ChangeSite(s.ctx, client.AnyVersion, client.SiteChange{ImageUploads: new(true)}))
	upload := must(ann.SetPicture(s.ctx, photoFile(1))).PendingPicture
	must(0, s.Operator.ApprovePicture(s.ctx, ann.id, upload))
	kim := s.notice("Kim", s.URL+profile)
	ticket := s.openTickets()[0].ID
	for _, page := range []string{"/queue/" + ticket.String(), profile, "/u/ann"} {
		s.expect(staff, "GET", page, "", 200, `"illegal:not_specified_notice" selected`)
	}

	s.expect(staff, "POST", profile+"/bio", "usual=", 400)
	s.expect(staff, "POST", profile+"/bio", "usual=illegal:cyber_violence&reason=It+names+the+windmill.", 303)
	must(s.Operator.Decide(s.ctx, ticket, "*", "answered", ""))
	statement("Your bio was removed", "windmill", "followed a notice", "Harassment or stalking", `href="/ask"`, "court")
	kim.reads("We removed the bio", "Harassment or stalking")

	s.expect(staff, "DELETE", "/api/users/"+ann.id.String()+"/picture?policy=privacy", "", 204)
	statement("Your picture was removed", "Private information")
	kim.reads("several parts")
	s.equal("notices", s.totals("notices"), "map[items:1 received:1 removed:1]")
	s.equal("decisions", s.totals("human"), "map[removed:2]")

	must(0, ann.RemoveMe(s.ctx, password))
	s.until("the reason is erased", func() bool {
		return !strings.Contains(s.page(staff, "/api/tickets?state=closed"), "windmill")
	})
}

func TestResultsNameTheirGround(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.person("ann", "")
	staff := s.Operator.Token()
	noticed := func(category string) client.Post {
		p := s.post(ann, "", "A post about "+category)
		must(s.as("", "").SendLegalNotice(s.ctx, client.NewLegalNotice{URLs: []string{s.linkTo(p)}, Name: "Kim",
			Email: "kim@senders.example", Explanation: "It is illegal.", GoodFaith: true, Category: category}))
		return p
	}

	p := noticed("illegal_or_harmful_speech")
	ticket := s.ticketAbout(p).ID.String()
	action := "/queue/" + ticket + "/decide"
	_, form := s.Do(t, staff, "GET", "/queue/"+ticket, "").Form(action)
	s.expect(staff, "POST", action, "outcome=reject&usual=&note=No.", 400, "must name its ground")
	s.expect(staff, "POST", action, "outcome=reject&usual=illegal:nonsense", 400)
	s.contains("the result", s.Do(t, staff, "POST", "/queue/bulk", "outcome=reject&id="+ticket).Body, "its ground")
	s.expect(staff, "POST", action, "outcome=reject&law=Section+187&usual="+url.QueryEscape(form.Get("usual")), 303)
	s.expect(ann.Token(), "GET", "/statements/"+p.ID.String(), "", 200, "Defamation", "Section 187")

	action = "/posts/" + noticed("data_protection_and_privacy_violations").ID.String() + "/delete"
	_, form = s.Do(t, staff, "GET", action, "").Form(action)
	s.expect(staff, "POST", action, "reason=No.&version="+form.Get("version"), 400, "must name its ground")
	s.expect(staff, "POST", action, form.Encode(), 303)
	s.equal("categories", s.totals("policyCategories"),
		"map[data_protection_and_privacy_violations:1 illegal_or_harmful_speech:1]")
}

func TestResultsEmailPoliciesAsTyped(t *testing.T) {
	t.Parallel()
	mails := mailtest.New(t, mailtest.Plain)
	s := newSite(t, withSMTP(mails))
	s.Do(t, s.Operator.Token(), "PUT", "/api/policies/web", `{"name":"WEBSITE","law":"REFERENCE 12"}`)
	p := s.post(s.person("ann", ""), "", "A post.")
	s.notice("Kim", s.linkTo(p))
	nextToSender(mails) // the receipt

	s.expect(s.Operator.Token(), "POST", "/api/tickets/"+s.ticketAbout(p).ID.String()+"/decide",
		`{"outcome":"reject","policy":"web"}`, 200)
	s.contains("the email", nextToSender(mails).Text, "“WEBSITE”", "REFERENCE 12")
}

func TestResultsOfEditsThatRemoveNothing(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	extend := func(d disputedPost, token, more string) {
		body := must(json.Marshal(map[string]string{"title": d.Title, "body": d.Body + more}))
		d.change(token, "PATCH", "", string(body))
	}

	d := s.disputedPost("ann")
	extend(d, s.Operator.Token(), " Note: be nice.")
	d.decide("approve")
	d.sender.reads("decided not to remove it")
	d.edit(s.Operator.Token())
	d.bothRead("A moderator edited the content")
	extend(d, s.Operator.Token(), "")
	d.bothRead("published it again")

	d = s.disputedPost("bob")
	d.decide("reject")
	extend(d, d.author.Token(), " Go say hello.")
	d.decide("approve")
	d.bothRead("published it again")
	s.equal("notices", s.totals("notices"), "map[items:2 received:2 restored:2]")
}

func TestResultsOfIndirectRemovals(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	staff := s.Operator.Token()
	d := s.disputedPost("ann")
	bulk := "/queue/bulk?outcome=reject&id=" + s.ticketAbout(d.Post).ID.String()
	s.expect(staff, "GET", bulk, "", 200, `"illegal:not_specified_notice" selected`, `name="law"`)

	other := s.post(d.reporter, "", "Another thread.")
	report := must(d.author.Report(s.ctx, domain.KindPost, other.ID, "Off topic."))
	s.expect(staff, "GET", bulk+"&id="+report.ID.String(), "", 200, "Open it to name the ground")
	s.notice("Max", s.linkTo(other)+").")
	s.readsInTicket(s.soleOwner(), report, "says Max")

	comment := s.comment(d.reporter, d.ID, "She is at home all day.")
	lee := s.notice("Lee", s.linkTo(d.Post)+"/comments/"+comment.ID.String())
	must(s.Operator.CreateSanction(s.ctx, "", client.NewSanction{User: d.author.id, Kind: "ban", Policy: "privacy",
		RemoveContent: true}))
	s.until("the thread is gone", func() bool { return strings.Contains(s.page("", lee.path()), "The topic ") })
	d.sender.reads("We removed the content.", "Private information")
}
