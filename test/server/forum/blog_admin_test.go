package forum_test

import (
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

var (
	forumWords = regexp.MustCompile(`(?i)topic|categor|forum`)
	relevance  = regexp.MustCompile(`(?i)(on|off).topic`)
	sidebar    = regexp.MustCompile(`(?s)<nav aria-label="Admin".*?<ul>(.*?)</ul>`)
	// advanced matches that part of the sidebar, and the code of rules.
	advanced  = regexp.MustCompile(`(?s)<details class="more".*?</details>|<(textarea|pre)\b.*?</(textarea|pre)>`)
	formField = regexp.MustCompile(`<(input|textarea|select) `)
)

func sectionsOf(page browser.Response) string {
	page.Body = sidebar.FindStringSubmatch(page.Body)[1]
	return strings.Join(strings.Fields(page.Text()), " ")
}

// checkNoForumWords checks a text for the words of the forum. A comment can be off topic anywhere.
func checkNoForumWords(t testing.TB, where, text string) {
	t.Helper()
	if forumWords.MatchString(relevance.ReplaceAllString(text, "")) {
		t.Errorf("%s says %q", where, strings.TrimSpace(text))
	}
}

// crawlOutsideAdvanced checks the words of the pages that the owner reaches without opening Advanced or the manual.
func (f *onlySiteFixture) crawlOutsideAdvanced() (paths string) {
	home := must(url.Parse(f.site.URL + "/admin"))
	seen := map[string]bool{}
	for pages := []*url.URL{home}; len(pages) > 0; pages = pages[1:] {
		r := f.owner.Get(pages[0].RequestURI())
		isHTML := strings.HasPrefix(r.Header.Get("Content-Type"), "text/html")
		// These pages ask for the law's categories, or quote the values that a rule stores.
		quotes := slices.Contains([]string{"/legal-notices", "/admin/policies/edit", "/plugins/conditions/history"}, r.Path)
		if !isHTML || quotes || strings.Contains(r.Body, `<details class="more" open>`) {
			continue
		}

		paths += idInPath.ReplaceAllString(r.Path, "ID") + " "
		check := func(text string) { checkNoForumWords(f.site.T, pages[0].RequestURI(), text) }
		for _, link := range readPage(advanced.ReplaceAllString(r.Body, ""), check) {
			to := must(pages[0].Parse(link))
			if to.Host == home.Host && !strings.HasPrefix(to.Path, "/docs") && markSeen(seen, to) {
				pages = append(pages, to)
			}
		}
	}
	return paths
}

func TestBlogOwnerMeetsNoWordOfTheForum(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	question := f.publish(f.guest("Gil"), onLisbon("How much was it?", ""))
	f.site.Reply(f.site.Owner(), question.PostID, question.ID, "About 600 euros.")
	f.send(f.guest("Lea"), onLisbon("Where did you stay?", "lea@mail.example"))

	assert.Contains(t, "the owner's pages", f.crawlOutsideAdvanced(), "/queue/ID ", "/admin/pages/ID ", "/people/ID ",
		"/plugins ", "/site ", "/admin/imports ")
}

func TestBlogHasFiveSectionsAndWaitingCommentsComeFirst(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	f.send(f.guest("Lea"), onLisbon("Where did you stay?", ""))
	f.publish(f.guest("Gil"), onLisbon("How much was it?", ""))
	f.passDays(7)

	for _, path := range []string{"/admin", "/queue"} {
		page := f.owner.Get(path).Want(200).Lacks("Low", "due in", "overdue by", "because of your choice")
		assert.Equal(t, "the sections", sectionsOf(page), "Comments 1 waiting Pages People Rules Settings")
		assert.ContainsInOrder(t, path, page.Text(), "Lea", lisbonTitle, "Where did you stay?", "Approve", "Reject",
			"How much was it?", "Server health")
	}
}

func TestBlogSettingsAreFewAndEachSaveKeepsTheOthers(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	text, _ := f.owner.Get("/site").Form("/site")
	if n := len(formField.FindAllString(text, -1)) - strings.Count(text, `type="hidden"`); n > 12 {
		t.Errorf("the general settings have %d fields", n)
	}

	s.Do(s.Operator.Token(), "PATCH", "/api/spaces/"+gardenSlug, `{"autoLockDays":30}`, "If-Match", "*").Want(200)
	f.fill("/site/more", "/site/more", "announcement", "Back in May.")
	f.fill("/site/more", "/site/more", "refusedDomains", "junk.example")
	f.fill("/site", "/site", "description", "Notes from a small garden").Want(200, `value="30"`)

	site := s.Node.Services().Site.Site()
	assert.Equal(t, "the name", site.Name, "Garden notes")
	assert.Equal(t, "the announcement", site.Announcement.Text, "Back in May.")
	assert.Equal(t, "the blocked domains", site.RefusedDomains, []string{"junk.example"})
	assert.Equal(t, "the days until comments close", site.AutoLockDays, 30)
	s.Get(s.Operator.Token(), "/api/spaces/"+gardenSlug).Want(200).Lacks("autoLockDays")
}

func TestPurposeCanBeChangedAndKeepsWhatIsInUse(t *testing.T) {
	t.Parallel()
	const both = "Overview Queue Content Pages People Rules Settings"
	f := newBlogWithEmail(t)
	s := f.site
	f.publish(f.guest("Gil"), onLisbon("How much was it?", ""))

	assert.Equal(t, "a forum with a blog", sectionsOf(f.fill("/site/more", "/site/more", "purpose", "forum")), both)
	ada := s.Member("Ada")
	s.Decide(s.Post(ada, "", "Which tomatoes grow in the shade?").ID, "approve", "")
	f.owner.Get("/admin").WantText(200, "Members 2", "Topics 1")

	assert.Equal(t, "a blog with a forum", sectionsOf(f.fill("/site", "/site", "purpose", "comments")), both)
	s.Post(ada, "", "Members can still start topics.")
}

func TestModerationServerHidesTheForum(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := &onlySiteFixture{site: s, owner: s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)}
	f.fill("/admin", "/admin/checklist", "purpose", "moderation")
	s.Do(s.Operator.Token(), "POST", "/api/spaces", `{"slug":"app","name":"App","purpose":"moderation"}`).Want(201)
	s.StoreTexts("app", "A friendly message.")

	assert.Equal(t, "the sections", sectionsOf(f.owner.Get("/admin")), "Overview Queue Content People Rules Settings")
	assert.Contains(t, "the owner's pages", f.crawlOutsideAdvanced(), "/site ", "/moderation/investigate ")
}

func TestNobodyIsNotifiedOfTheirOwnApproval(t *testing.T) {
	t.Parallel()
	f := newBlogWithEmail(t)
	s := f.site
	question := f.publish(f.guest("Gil"), onLisbon("How much was it?", ""))
	reply := onLisbon("Was the tram extra?", "")
	reply.ParentID = s.Reply(s.Owner(), question.PostID, question.ID, "About 600 euros.").ID
	f.publish(f.guest("Lea"), reply)

	other := f.send(f.guest("Max"), onLisbon("Where did you stay?", ""))
	decision := "/api/tickets/" + s.TicketAbout(other.ID).ID.String() + "/decide"
	s.Do(s.Moderator("Mo").Token(), "POST", decision, `{"outcome":"approve"}`, "If-Match", "*").Want(200)

	f.owner.Get("/dashboard/notices").Want(200, "Max").Lacks("Gil", "Lea")
	assert.Equal(t, "unread", must(s.Node.Services().Query.Unread(s.Ctx, s.Owner().ID, s.Now().Add(-day))), 1)
}

func TestSpamDoesNotUseUpTheOwnersEmails(t *testing.T) {
	t.Parallel()
	y := &blogYear{onlySiteFixture: newBlogWithEmail(t)}
	const single = "Subscribe to my channel and earn money online: http://videos.example/1" // not part of the wave
	y.send(y.guest("Kim"), onLisbon(single, ""))
	for i := range 19 { // with the alert about the spam wave, as many as one recipient gets in an hour
		y.sendSpam(2 * i)
		y.sendSpam(2*i + 1)
		question := fmt.Sprintf("What did you plant on day %d?", i)
		y.send(y.guest("Reader"), onLisbon(question, ""))
		assert.Lacks(t, "the subject", y.await(testserver.OperatorEmail, question).Header.Get("Subject"), "digest")
	}
	y.send(y.guest("Reader"), onLisbon("I am over the limit.", ""))
	notSpam := func(n domain.EmailNotification) bool { return !n.AboutSpam() }

	y.site.Until("the digest has the last reader", func() bool {
		queue := y.site.Node.Services().NotificationQueue
		return slices.ContainsFunc(must(queue.DueNotifications(y.site.Ctx, y.site.Now().Add(2*day))),
			func(m domain.Mail) bool {
				return m.Kind == domain.DigestMail && slices.ContainsFunc(m.Notifications, notSpam)
			})
	})
	y.passDays(1)
	y.send(y.guest("Reader"), onLisbon("This email wakes the sender.", ""))
	digest := y.await(testserver.OperatorEmail, "I am over the limit.")
	assert.ContainsInOrder(t, "the digest", digest.Text, "I am over the limit.", "Held as likely spam", "my channel")
}
