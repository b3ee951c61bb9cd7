package rules_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/topics"
)

// awaitBulkAction reloads the page of a bulk action until the action has finished, and then checks for texts. A request
// works on the action for only two seconds, and leaves the rest to a background job.
func (tab *browserTab) awaitBulkAction(space string, texts ...string) {
	tab.site.T.Helper()
	tab.site.Until("the bulk action has finished", func() bool {
		tab.open(tab.page.Path + "?space=" + space)
		return !strings.Contains(tab.page.Body, "<progress")
	})
	tab.page.Want(200, texts...)
}

// storeJobPosts stores n generated texts, of which every eighth is a job post with the word "hiring".
func storeJobPosts(s *testserver.Site, space string, n int) {
	jobs := topics.Jobs.Texts(1, n)
	var all []client.JudgedText
	for i, text := range topics.Chess.Texts(1, n) {
		if i%8 == 0 {
			text = "We are hiring: " + jobs[i]
		}
		all = append(all, testserver.Item(fmt.Sprint(i), text))
		all[i].Keep = true
	}
	s.JudgeInBatches(s.Operator, space, all)
}

func TestStoryTeachAPolicyWithoutScripts(t *testing.T) {
	t.Parallel()
	const page = "/moderation/learning/no-job-posts?space=chess"
	const item = `id="item"[^>]*>([^<]*)`
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	storeJobPosts(s, "chess", 320)
	moderator := s.MemberOf("mia", "moderator", "chess")
	mia := newTab(s, moderator)
	ola := newTab(s, s.MemberOf("ola", "operator", "chess"))
	ola.open("/plugins/learned-policies?space=chess")
	ola.submit("Create and teach", "name=No+job+posts", "Find similar content")

	mia.open("/moderation/learning/no-job-posts/teach?space=chess&hint=we+are+hiring")
	first := mia.find(item)
	mia.submit("Skip", "answer=no", "0 yes, 1 no")
	mia.open(mia.find(`id="previous" href="([^"]*)`), first)
	mia.submit("Skip", "answer=yes", "1 yes, 0 no")

	for range 49 {
		if strings.Contains(mia.find(item), "hiring") {
			mia.submit("Skip", "answer=yes")
		} else {
			mia.submit("Skip", "answer=no")
		}
	}
	assert.Contains(t, "after 50 answers", mia.page.Body, "That should be enough")

	mia.submit("Finish", "", "In a test, it held", "Only an operator")
	matches := mia.find(`Send (\d+) past matches`)
	mia.submit("past matches", "")
	mia.awaitBulkAction("chess", `id="changed">`+matches+"<")
	mia.page.Lacks("Save as a rule") // such a rule would match all content

	ola.open("/queue?space=chess&kind=held")
	ola.open(ola.find(`href="(/queue/\w{26})`), "Resembles content", `value="No job posts" selected`)
	mia.submit("Undo", "")
	mia.awaitBulkAction("chess", `id="reverted">`+matches+"<")

	ola.open("/admin?space=chess", "A learned policy needs your decision", page)
	ola.open("/queue?space=chess&kind=rule")
	ola.open(ola.find(`href="(/queue/\w{26})`), "View the learned policy", page)
	s.Do(ola.token, "POST", "/moderation/learning/no-job-posts/activate?space=chess", "version=old").
		Want(409, "Turn on")

	ola.open(page)
	ola.submit("Turn on", "auto=1", "On since", "kept up to date")
	checkPagesOfALearnedHold(s, ola)

	ola.open(page)
	ola.open(ola.find(`id="recall" href="([^"]*)`), "remote backend developer")
	ola.open(page)
	checkAdjustingALearnedPolicy(s, ola, page)

	ola.submit("Turn off", "next=//"+strings.TrimPrefix(s.URL, "http://")+"/")
	assert.Equal(t, "the page after a next URL with a host", ola.page.Path, "/dashboard")
	ola.open(page, "Ready to turn on")
	ola.submit("Save and train", "ignore="+moderator.ID.String(), "Too few examples")
	ola.open("/admin/audit?space=chess", "taught the policy", "turned on the learned policy", "trained the policy",
		"turned off the learned policy", "changed the learning settings")
}

func checkAdjustingALearnedPolicy(s *testserver.Site, tab *browserTab, page string) {
	tab.open(page+"&hint=We+are+hiring+a+senior+remote+backend+developer", "would hold the sentence")
	s.Get(tab.token, page+"&hint="+strings.Repeat("a", 301)).Want(400, "at most 300")
	tab.open(page+"&hint=A+lovely+%3Cb%3Eendgame", "would not hold the sentence", "&lt;b&gt;endgame")

	chess := s.Client(tab.token, "chess")
	before := must(chess.Learning(s.Ctx, "no-job-posts"))
	share := tab.find(`value="([\d.]+)">Hold more`)
	assert.Contains(s.T, "the examples", tab.page.Body, before.Latest.More.Items[0].Text)
	tab.submit("Hold more", "share="+share, "The new result is below", "Hold fewer", "kept up to date")
	after := must(chess.Learning(s.Ctx, "no-job-posts"))
	assert.Equal(s.T, "the share", after.Settings.Share, before.Latest.More.Share)
	assert.Equal(s.T, "the active model", after.Active.Version, before.Active.Version)
	tab.submit("Use this update", "auto=1")
}

func checkPagesOfALearnedHold(s *testserver.Site, tab *browserTab) {
	const jobPost = "text=We+are+hiring+a+senior+remote+backend+developer,+apply+to+our+startup+team"
	const skipped = "This learned policy is off, so it was not checked:"
	owner := newTab(s, s.Operator)
	owner.open("/plugins")
	owner.try(jobPost, "It would be published.", "This result is for the main forum.")

	tab.open("/spaces/chess/rules", "Learned policies")
	tab.submit(`role="switch" aria-checked="true"`, "", "No job posts", "Ready to turn on.")
	tab.try(jobPost, "It would be published.", skipped)
	tab.submit("no-job-posts/activate", "", "Holds similar comments")
	tab.try(jobPost, "It would be held")
	assert.Equal(s.T, "the cause", tab.find(`(?s)id="tried".*?<li><a[^>]*>([^<]*)`), "No job posts")
	tab.page.Lacks(skipped)
	assert.Equal(s.T, "still kept up to date",
		must(s.Client(tab.token, "chess").Learning(s.Ctx, "no-job-posts")).Settings.AutoUpdate, true)
	tab.page.Lacks("learned-policies/switch")

	post := testserver.Item("new", "We are hiring a senior remote backend developer, apply to our startup team")
	post.Keep = true
	assert.Equal(s.T, "the next job post", must(s.Operator.Judge(s.Ctx, "chess", post)).Action, "hold")

	tab.open("/queue/next?space=chess&kind=held", "Resembles content that moderators removed",
		`value="No job posts" selected`)
	when := url.QueryEscape(`{"field":"labelScore.x","op":"gte","value":60}`)
	tab.open(chessEdit+"&when="+when, `<option value="no-job-posts">`)
	tab.open("/plugins/learned-policies/history?space=chess", "Revision")
	tab.page.Lacks("<ins") // a model has no diff
	s.Get(tab.token, "/plugins/learned-policies/change/shadow?space=chess").Want(404)
}

func TestTeachFromASelectionInSeveralSpaces(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	storeJobPosts(s, "chess", 24)
	storeJobPosts(s, "golf", 16)

	tab := newTab(s, s.Operator)
	tab.open("/moderation/investigate?words=hiring&all=1&full=1")
	withoutOldest := strings.Fields(tab.find(`name="shown" value="([^"]*)`))[:4]
	tab.submit("Teach a policy…", "bulk=teach&"+url.Values{"id": withoutOldest}.Encode(), "several sites")
	choice := tab.page
	tab.submit("/moderation/learning?space=chess", "policy=off-topic", "2 yes, 0 no")
	assert.Equal(t, "the other space's answers", must(s.Client(tab.token, "golf").Learning(s.Ctx, "off-topic")).Yes, 0)
	tab.page = choice
	tab.submit("/admin/policies/teach?space=golf", "name=Spam!", "2 yes, 0 no", "/spam-2/teach?space=golf")
}

func TestLearningPagesOpenInTheOnlySite(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.CreateSpace(s.Ctx, "blog", "Blog"))
	tab := newTab(s, s.Operator)
	tab.open("/moderation/learning", "/spam/teach?space=-", "/moderation/learning?space=blog")
	s.Do(tab.token, "POST", "/admin/checklist", "purpose=comments")
	tab.open("/moderation/learning?space=-", "/spam/teach?space=-")
	tab.open("/plugins/learned-policies", "/spam/teach?space=blog")
	s.Do(tab.token, "POST", "/admin/policies/teach?space=blog", "name=+").Want(400, "Enter a name")
	tab.submit("Create and teach", "name=No+job+posts")
	tab.open("/admin/policies")
	tab.open(tab.find(`href="(/moderation/learning/no-job-posts[^"]*)`), "/no-job-posts/teach?space=blog")
}

func TestCallerDecisionCitesAPolicy(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	storeJobPosts(s, "chess", 1)
	for _, tc := range []struct {
		fields, want string
		status       int
	}{
		{`"decision":"reject","policy":"unknown"`, "no policy with the ID", 400},
		{`"decision":"reject","policy":"off-topic"`, "topic", 200},
		{`"decision":"approve","policy":"unknown"`, "allow", 200},
	} {
		s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/items/decision", `{"id":"0",`+tc.fields+"}").
			Want(tc.status, tc.want)
	}
}
