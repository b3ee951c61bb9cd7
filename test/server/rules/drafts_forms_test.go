package rules_test

import (
	"net/url"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

const wouldBeRejected = "If you send this as it is, it will be rejected."

// sendForm submits a page's form as a browser without scripts does. fields are pairs of a name and a value.
func sendForm(s *testserver.Site, by testserver.Member, page browser.Response, action string,
	fields ...string) browser.Response {
	_, form := page.Form(action)
	form.Del("anyway")
	for i := 0; i < len(fields); i += 2 {
		form.Set(fields[i], fields[i+1])
	}
	return s.Do(by.Token(), "POST", action, form.Encode())
}

func TestNewTopicWithoutScriptsReturnsWithItsNote(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.Do(s.Operator.Token(), "PATCH", "/api/site", `{"imageUploads": true}`).WantSuccess()
	s.Do(s.Operator.Token(), "POST", "/api/categories", `{"name": "Market"}`).WantSuccess()
	ada := s.Member("Ada")
	s.Get(ada.Token(), "/new").Want(200).Lacks("draft_notes", "check_draft", "Send anyway")

	s.SetRules("", priceRule)
	image := must(ada.UploadImage(s.Ctx, testimage.JPEG(testimage.Photo(1, 80, 60)))).ID.String()
	typed := []string{"space", "/market", "title", "Bike", "body", "Selling it.", "tags", "red, used",
		"image", image, "alt." + image, "A red bike"}
	returned := sendForm(s, ada, s.Get(ada.Token(), "/new").Want(200, "draft_notes"), "/new", typed...)
	returned.Want(200, "<strong>price</strong>", wouldBeRejected, `anyway">Send anyway`).Lacks("data-sent")
	_, kept := returned.Form("/new")
	for i := 0; i < len(typed); i += 2 {
		assert.Equal(t, typed[i], strings.TrimSpace(kept.Get(typed[i])), typed[i+1])
	}
	s.Get(ada.Token(), "/api/feed").Want(200).Lacks("Bike")

	sendForm(s, ada, returned, "/new").Want(200, wouldBeRejected)
	anyway := []string{"anyway", "1", "idempotency_key", "the-returned-form"}
	sent := sendForm(s, ada, returned, "/new", anyway...).WantRedirect().Location()
	s.Get(ada.Token(), sent).Want(200, "This was rejected.", "A red bike")
	assert.Equal(t, "a retry", sendForm(s, ada, returned, "/new", anyway...).Location(), sent)

	s.Do(ada.Token(), "POST", "/new", "title=Lamp&body=Selling+a+lamp.").WantRedirect()
}

func TestCommentsAndEditsWithoutScriptsReturnWithTheirNotes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.SetRules("", priceRule,
		`{"name": "Swap", "action": "hold", "beforeSending": true, "message": "We check swaps.",
			"when": {"field": "content", "op": "containsWord", "value": "swap"}}`,
		`{"name": "Thanks", "action": "flag", "beforeSending": true, "message": "A like says it too.",
			"when": {"field": "content", "op": "containsWord", "value": "thanks"}}`)
	ada := s.Member("Ada")
	topic := "/posts/" + s.Post(ada, "", "A bike.").ID.String()
	page := s.Get(ada.Token(), topic)

	sendForm(s, ada, page, topic+"/comments", "text", "A swap?").
		Want(200, "A swap?", "We check swaps.", "not be published without a review")
	sendForm(s, ada, page, topic+"/comments", "text", "Thanks!").Want(200, "A like says it too.", "can still send")
	link := must(url.Parse(sendForm(s, ada, page, topic+"/comments", "text", "It is red.").WantRedirect().Location()))

	for edit, field := range map[string]string{
		topic + "/edit": "body",
		topic + "/comments/" + link.Query().Get("comment") + "/edit": "text",
	} {
		s.Get(s.Operator.Token(), edit).Want(200).Lacks("check_draft")
		returned := sendForm(s, ada, s.Get(ada.Token(), edit), edit, field, "Selling it.")
		returned.Want(200, "Selling it.", wouldBeRejected)
		sendForm(s, ada, returned, edit, field, "Selling it for $40.").WantRedirect()
	}
	assert.Equal(t, "the tickets", len(s.OpenTickets()), 0)
}

func TestFormIsSentWhenItsCheckIsRefused(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithRateLimits())
	s.SetRules("", priceRule)
	ada := s.Member("Ada")

	// A slow machine can earn another check between the two requests.
	for range 200 {
		if s.Do(ada.Token(), "POST", "/api/drafts/check", `{"title": "A", "text": "B"}`).Status == 429 &&
			s.Do(ada.Token(), "POST", "/new", "check_draft=1&title=Bike&body=Selling+it.").Status == 303 {
			return
		}
	}
	t.Error("the form was never sent")
}

func TestFirstCommentWithoutScriptsReturnsWithItsNote(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	ada := s.MemberIn("ada", "blog")
	hello := testserver.BlogPage("/hello")
	assert.Equal(t, "the widget checks by default", blog.Thread(ada, hello).CheckDrafts, false)

	s.SetRules("blog", priceRule)
	link := "/embed/thread?space=blog&url=" + url.QueryEscape(hello.URL)
	returned := sendForm(s, ada, s.Get(ada.Token(), link), link, "text", "Selling my bike.")
	returned.Want(200, "Selling my bike.", wouldBeRejected).Lacks("data-sent")
	thread := blog.Thread(ada, hello)
	assert.Equal(t, "the widget checks", thread.CheckDrafts, true)
	assert.Equal(t, "the page has a thread", thread.Thread != nil, false)

	sendForm(s, ada, returned, link, "anyway", "1").WantRedirect()
	assert.Equal(t, "the status", blog.Thread(ada, hello).Rows[0].Comment.Status, domain.Rejected)
}
