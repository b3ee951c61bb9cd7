package forum_test

import (
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestOnlyStaffSeeAGuestsPageUntilApproval(t *testing.T) {
	t.Parallel()
	f := newOnlySiteFixture(testserver.Start(t))
	s := f.site
	question := f.send(f.guest("Gil"), onLisbon("How much was it?", ""))
	ticket := s.TicketAbout(question.ID).ID.String()
	topic := "/posts/" + question.PostID.String()

	for _, path := range []string{"/queue", "/queue/" + ticket, "/queue/bulk?outcome=approve&id=" + ticket,
		"/moderation/investigate?space=" + gardenSlug, topic, "/api/tickets/" + ticket} {
		f.owner.Get(path).Want(200, lisbonTitle, lisbonPath)
	}
	s.Get("", topic).Lacks("isbon")
	f.publicTopic(question).Want(200).Lacks("isbon")

	s.Decide(question.ID, "approve", "")
	f.publicTopic(question).Want(200, lisbonTitle, lisbonPath)
	s.Do(s.Operator.Token(), "POST", "/api/tickets/"+ticket+"/undo", "").Want(200)
	f.publicTopic(question).Want(200).Lacks("isbon")
	s.Do(s.Operator.Token(), "POST", "/api/tickets/decide", `{"ids":["`+ticket+`"],"outcome":"approve"}`).Want(200)
	f.publicTopic(question).Want(200, lisbonTitle)
}

func TestSpammersFirstCommentDoesNotNameThePage(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	forged := onLisbon("Nice post.", "")
	forged.Key = "post-12"
	forged.Title = "Cheap pills at pills.example"
	forged.URL = gardenOrigin + "/visit/pills%2Eexample/now.html"
	sam := f.guest("Sam")
	spam := f.send(sam, forged)
	alert := f.site.SMTP.Next()
	assert.Contains(t, "the owner's email", alert.Text, "Cheap pills at […]", "Page: /visit/[…]")
	redirect := "/posts/" + spam.PostID.String() + "/pages?comment=" + spam.ID.String()
	assert.Contains(t, "the owner's email", alert.Text, redirect)
	assert.Contains(t, "the owner's link", f.site.Get(f.site.Operator.Token(), redirect).Location(), forged.URL)
	assert.Lacks(t, "a visitor's link", f.site.Get("", redirect).Location(), "pills")

	honest := onLisbon("How much was it?", gilsEmail)
	honest.Key = forged.Key
	question := f.send(f.guest("Gil"), honest)
	f.site.Decide(question.ID, "approve", "")
	f.publicTopic(question).Want(200, lisbonTitle, lisbonPath).Lacks("pills")
	assert.Contains(t, "the guest's link", f.confirm(f.guestMail(gilsEmail)), lisbonPath)

	f.visitor().Fetch(sam, "DELETE", "/api/posts/"+spam.PostID.String()+"/comments/"+spam.ID.String(), "").Want(204)
	stored := must(f.site.Node.Services().Comments.Comment(f.site.Ctx, spam.ID))
	assert.Equal(t, "the deleted comment has a page", stored.Page != nil, false)
}

func TestApprovedGuestNamesAnotherPage(t *testing.T) {
	t.Parallel()
	f := newOnlySiteFixture(testserver.Start(t))
	gil := f.guest("Gil")
	f.site.Decide(idOf(f.write(gil, "Do they need much water?")), "approve", "")
	f.publicTopic(f.send(gil, onLisbon("How much was it?", ""))).Want(200, lisbonTitle)
}

func TestApprovalByRulesPublishesNoPage(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	s.SetRules(gardenSlug)
	gil := f.guest("Gil")
	f.write(gil, "Do they need much water?")
	question := f.send(gil, onLisbon("How much was it?", ""))
	f.publicTopic(question).Want(200, "How much was it?").Lacks("isbon")
	f.owner.Get("/spaces/"+gardenSlug).Want(200, lisbonPath)
	s.Get("", "/spaces/"+gardenSlug).Lacks("isbon")

	// Commenters are still led back to the page at which they wrote.
	own := f.send(f.guest("Lea"), onLisbon("Where did you stay?", "lea@mail.example"))
	assert.Contains(t, "the guest's link", f.confirm(f.guestMail("lea@mail.example")), lisbonPath)
	s.Reply(s.Owner(), own.PostID, own.ID, "In Alfama.")
	assert.Contains(t, "the reply's email", f.guestMail("lea@mail.example").Text, lisbonTitle, gardenOrigin+lisbonPath)
}

func TestApproveAndReplyLosesNoText(t *testing.T) {
	t.Parallel()
	f := newOnlySiteFixture(testserver.Start(t))
	question := f.send(f.guest("Gil"), onLisbon("How much was it?", ""))
	path := f.ticketPath(question)
	ticket := f.owner.Get(path)

	f.decideWithReply(ticket, path, "reply", " ").Want(400)
	f.decideWithReply(ticket, path, "reply", strings.Repeat("long ", 2500)).Want(400, "long long")
	f.decideWithReply(ticket, path, "reject", "About 600 euros.").Want(400, "About 600 euros.")
	f.publicTopic(question).Lacks("How much")

	for range 2 { // a double tap, on the plain button
		f.decideWithReply(ticket, path, "approve", "About 600 euros.").Want(200)
	}
	assert.Equal(t, "the replies", strings.Count(f.publicTopic(question).Body, "About 600 euros."), 1)

	// Another moderator was faster.
	for outcome, status := range map[string]int{"approve": 200, "reject": 409} {
		other := f.send(f.guest("Lea"), onLisbon("Will you "+outcome+" my question?", ""))
		path = f.ticketPath(other)
		ticket = f.owner.Get(path)
		f.site.Decide(other.ID, outcome, "")
		page := f.decideWithReply(ticket, path, "reply", "Yes, to "+outcome).Want(status)
		assert.Equal(t, "the form has the text", strings.Contains(page.Body, outcome+"</textarea>"), outcome == "reject")
	}
	f.publicTopic(question).Want(200, "Yes, to approve").Lacks("Yes, to reject")
}

func TestReportedPageSurvivesAnExport(t *testing.T) {
	t.Parallel()
	f := newOnlySiteFixture(testserver.Start(t))
	question := f.send(f.guest("Gil"), onLisbon("How much was it?", ""))

	other := testserver.Start(t)
	lines := strings.Split(strings.TrimSpace(f.site.Get(f.site.Operator.Token(), "/api/export").Body), "\n")
	accounts := map[string]string{} // an importing client replaces exported IDs with those of the new server
	for _, line := range lines[1 : len(lines)-1] {
		for exported, created := range accounts {
			line = strings.ReplaceAll(line, exported, created)
		}
		result := other.Do(other.Operator.Token(), "POST", "/api/import/records", `{"records":[`+line+`]}`).Want(200)
		if strings.HasPrefix(line, `{"type":"user"`) {
			id := regexp.MustCompile(`"id":"(\w+)"`)
			accounts[id.FindStringSubmatch(line)[1]] = id.FindStringSubmatch(result.Body)[1]
		}
	}

	other.Decide(question.ID, "approve", "")
	other.Get("", "/api/feed/"+question.PostID.String()).Want(200, lisbonTitle)
}
