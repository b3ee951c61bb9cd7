package spaces_test

import (
	"fmt"
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/topics"
)

// A pageReader uses the pages as a browser without scripts does.
type pageReader struct {
	*site
	token, page string
	path        string // of the page, after redirects
}

func (r *pageReader) open(path string, texts ...string) { r.t.Helper(); r.load("GET", path, "", texts) }

func (r *pageReader) load(method, path, body string, texts []string) {
	r.t.Helper()
	response := r.Follow(r.t, r.token, method, path, body)
	r.page = response.Body
	r.path = response.Path
	if response.Status != 200 {
		r.t.Fatalf("%s %s: status %d: %s", method, path, response.Status, r.page)
	}
	r.contains(path, r.page, texts...)
}

// awaitBulkAction reloads the page of a bulk action until the action has finished, and then checks for texts. A request
// works on the action for only two seconds, and leaves the rest to a background job.
func (r *pageReader) awaitBulkAction(space string, texts ...string) {
	r.t.Helper()
	r.until("the bulk action has finished", func() bool {
		r.open(r.path + "?space=" + space)
		return !strings.Contains(r.page, "<progress")
	})
	r.contains(r.path, r.page, texts...)
}

// find returns the first group of a pattern in the page.
func (r *pageReader) find(pattern string) string {
	r.t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(r.page)
	if m == nil {
		r.t.Fatalf("the page lacks %s: %s", pattern, r.page)
	}
	return html.UnescapeString(m[1])
}

// submit sends the first form that contains a text, with its hidden fields and the given ones.
func (r *pageReader) submit(containing, fields string, texts ...string) {
	r.t.Helper()
	hidden := regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`)
	for _, form := range regexp.MustCompile(`(?s)<form[^>]* action="([^"]*)".*?</form>`).FindAllStringSubmatch(r.page, -1) {
		if strings.Contains(form[0], containing) {
			for _, f := range hidden.FindAllStringSubmatch(form[0], -1) {
				fields += "&" + f[1] + "=" + url.QueryEscape(html.UnescapeString(f[2]))
			}
			r.load("POST", html.UnescapeString(form[1]), fields, texts)
			return
		}
	}
	r.t.Fatalf("no form contains %q: %s", containing, r.page)
}

// storeJobPosts stores n generated texts, of which every eighth is a job post with the word "hiring".
func (s *site) storeJobPosts(space string, n int) {
	jobs := topics.Jobs.Texts(1, n)
	var all []client.JudgedText
	for i, text := range topics.Chess.Texts(1, n) {
		if i%8 == 0 {
			text = "We are hiring: " + jobs[i]
		}
		all = append(all, line(fmt.Sprint(i), text))
		all[i].Keep = true
	}
	s.judgeInBatches(s.Operator, space, all)
}

func TestStoryTeachAPolicyWithoutScripts(t *testing.T) {
	t.Parallel()
	const page, item = "/moderation/learning/no-job-posts?space=chess", `id="item"[^>]*>([^<]*)`
	s := newSite(t)
	s.storeJobPosts("chess", 320)
	moderator := s.person("mia", "moderator", "chess")
	mia := &pageReader{site: s, token: moderator.Token()}
	ola := &pageReader{site: s, token: s.person("ola", "operator", "chess").Token()}
	ola.open("/plugins/learned-policies?space=chess")
	ola.submit("Create and teach", "name=No+job+posts", "Find similar content")

	mia.open("/moderation/learning/no-job-posts/teach?space=chess&hint=we+are+hiring")
	first := mia.find(item)
	mia.submit("Skip", "answer=no", "0 yes, 1 no")
	mia.open(mia.find(`id="previous" href="([^"]*)`), first)
	mia.submit("Skip", "answer=yes", "1 yes, 0 no")
	for range 49 {
		mia.submit("Skip", "answer="+map[bool]string{true: "yes", false: "no"}[strings.Contains(mia.find(item), "hiring")])
	}
	s.contains("after 50 answers", mia.page, "That should be enough")
	mia.submit("Finish", "", "In a test, it held", "Only an operator")
	matches := mia.find(`Send (\d+) past matches`)
	mia.submit("past matches", "")
	mia.awaitBulkAction("chess", `id="changed">`+matches+"<")
	s.equal("offers a rule for all content", strings.Contains(mia.page, "Save as a rule"), false)
	ola.open("/queue?space=chess&kind=held")
	ola.open(ola.find(`href="(/queue/\w{26})`), "Resembles content", `value="No job posts" selected`)
	mia.submit("Undo", "")
	mia.awaitBulkAction("chess", `id="reverted">`+matches+"<")

	ola.open("/admin?space=chess", "A learned policy needs your decision", page)
	ola.open("/queue?space=chess&kind=rule")
	ola.open(ola.find(`href="(/queue/\w{26})`), "View the learned policy", page)
	s.expect(ola.token, "POST", "/moderation/learning/no-job-posts/activate?space=chess", "version=old", 409, "Turn on")
	ola.open(page)
	ola.submit("Turn on", "auto=1", "On since", "kept up to date")
	checkPagesOfALearnedHold(ola)
	ola.open(page)
	ola.open(ola.find(`id="recall" href="([^"]*)`), "remote backend developer")
	ola.open(page)
	checkAdjustingALearnedPolicy(ola, page)
	ola.submit("Turn off", "next=//example.org/")
	s.equal("the page after a foreign next", ola.path, "/dashboard")
	ola.open(page, "Ready to turn on")
	ola.submit("Save and train", "ignore="+moderator.id.String(), "Too few examples")
	ola.open("/admin/audit?space=chess", "taught the policy", "turned on the learned policy", "trained the policy",
		"turned off the learned policy", "changed the learning settings")
}

func checkAdjustingALearnedPolicy(r *pageReader, page string) {
	r.open(page+"&hint=We+are+hiring+a+senior+remote+backend+developer", "would hold the sentence")
	r.expect(r.token, "GET", page+"&hint="+strings.Repeat("a", 301), "", 400, "at most 300")
	r.open(page+"&hint=A+lovely+%3Cb%3Eendgame", "would not hold the sentence", "&lt;b&gt;endgame")

	api := r.as(r.token, "chess")
	before := must(api.Learning(r.ctx, "no-job-posts"))
	share := r.find(`value="([\d.]+)">Hold more`)
	r.contains("the examples", r.page, before.Latest.More.Items[0].Text)
	r.submit("Hold more", "share="+share, "The new result is below", "Hold fewer", "kept up to date")
	after := must(api.Learning(r.ctx, "no-job-posts"))
	r.equal("the share", after.Settings.Share, before.Latest.More.Share)
	r.equal("the active model", after.Active.Version, before.Active.Version)
	r.submit("Use this update", "auto=1")
}

func checkPagesOfALearnedHold(r *pageReader) {
	const jobPost = "text=We+are+hiring+a+senior+remote+backend+developer,+apply+to+our+startup+team"
	const skipped = "This learned policy is off, so it was not checked:"
	owner := &pageReader{site: r.site, token: r.Operator.Token()}
	owner.open("/plugins")
	owner.submit("Try it", jobPost, "It would be published.", "This result is for the main forum.")

	r.open("/spaces/chess/rules", "Learned policies")
	r.submit(`role="switch" aria-checked="true"`, "", "No job posts", "Ready to turn on.")
	r.submit("Try it", jobPost, "It would be published.", skipped)
	r.submit("no-job-posts/activate", "", "Holds similar comments")
	r.submit("Try it", jobPost, "It would be held")
	r.equal("the cause", r.find(`(?s)id="tried".*?<li><a[^>]*>([^<]*)`), "No job posts")
	r.equal("calls an active policy off", strings.Contains(r.page, skipped), false)
	r.equal("still kept up to date", must(r.as(r.token, "chess").Learning(r.ctx, "no-job-posts")).Settings.AutoUpdate, true)
	r.equal("has a switch", strings.Contains(r.page, "learned-policies/switch"), false)

	post := line("new", "We are hiring a senior remote backend developer, apply to our startup team")
	post.Keep = true
	r.equal("the next job post", must(r.Operator.Judge(r.ctx, "chess", post)).Action, "hold")
	r.open("/queue/next?space=chess&kind=held", "Resembles content that moderators removed",
		`value="No job posts" selected`)
	r.open("/moderation/rules/edit?space=chess&when="+url.QueryEscape(`{"field":"labelScore.x","op":"gte","value":60}`),
		`<option value="no-job-posts">`)
	r.open("/plugins/learned-policies/history?space=chess", "Revision")
	r.equal("shows a diff", strings.Contains(r.page, "<ins"), false)
	r.expect(r.token, "GET", "/plugins/learned-policies/change/shadow?space=chess", "", 404)
}

func TestTeachFromASelectionInSeveralSpaces(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.storeJobPosts("chess", 24)
	s.storeJobPosts("golf", 16)
	r := &pageReader{site: s, token: s.Operator.Token()}
	r.open("/moderation/investigate?words=hiring&all=1&full=1")
	withoutOldest := strings.Fields(r.find(`name="shown" value="([^"]*)`))[:4]
	r.submit("Teach a policy…", "bulk=teach&"+url.Values{"id": withoutOldest}.Encode(), "several sites")
	choice := r.page
	r.submit("/moderation/learning?space=chess", "policy=off-topic", "2 yes, 0 no")
	s.equal("the other space's answers", must(s.as(r.token, "golf").Learning(s.ctx, "off-topic")).Yes, 0)
	r.page = choice
	r.submit("/admin/policies/teach?space=golf", "name=Spam!", "2 yes, 0 no", "/spam-2/teach?space=golf")
}

func TestLearningPagesOpenInTheOnlySite(t *testing.T) {
	t.Parallel()
	s := &site{testserver.Start(t), t, t.Context()}
	must(s.Operator.CreateSpace(s.ctx, "blog", "Blog"))
	r := &pageReader{site: s, token: s.Operator.Token()}
	r.open("/moderation/learning", "/spam/teach?space=-", "/moderation/learning?space=blog")
	s.request(r.token, "POST", "/admin/checklist", "purpose=comments")
	r.open("/moderation/learning?space=-", "/spam/teach?space=-")
	r.open("/plugins/learned-policies", "/spam/teach?space=blog")
	s.expect(r.token, "POST", "/admin/policies/teach?space=blog", "name=+", 400, "Enter a name")
	r.submit("Create and teach", "name=No+job+posts")
	r.open("/admin/policies")
	r.open(r.find(`href="(/moderation/learning/no-job-posts[^"]*)`), "/no-job-posts/teach?space=blog")
}

func TestCallerDecisionCitesAPolicy(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.storeJobPosts("chess", 1)
	for _, tc := range []struct {
		fields, want string
		status       int
	}{
		{`"decision":"reject","policy":"unknown"`, "no policy with the ID", 400},
		{`"decision":"reject","policy":"off-topic"`, "topic", 200},
		{`"decision":"approve","policy":"unknown"`, "allow", 200},
	} {
		s.expect(s.Operator.Token(), "POST", "/api/spaces/chess/items/decision", `{"id":"0",`+tc.fields+"}",
			tc.status, tc.want)
	}
}
