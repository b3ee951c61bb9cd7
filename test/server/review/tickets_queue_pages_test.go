package review_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// After a decision, the queue continues with the following ticket, and marks its row.
func TestQueueKeepsThePlace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	mia := s.Moderator("mia")
	var paths []string
	for i := range 12 {
		ticket := must(s.Member(fmt.Sprint("ann", i)).Ask(s.Ctx, fmt.Sprintf("Question %d.", i)))
		paths = append(paths, "/queue/"+ticket.ID.String())
	}

	b := s.SignedInBrowser(mia.Email, testserver.Password)
	decide := func(path string) (next string) {
		form := "outcome=answered&note=Done.&csrf_token=" + b.Get("/api/csrf").Want(200).Field("csrfToken")
		return b.Do("POST", path+"/decide", form, "Content-Type", "application/x-www-form-urlencoded").Want(200).Path
	}
	assert.Equal(t, "after the ninth ticket", decide(paths[8]), paths[9])
	assert.Equal(t, "after the last ticket", decide(paths[11]), paths[0])
	assert.Equal(t, "the first ticket", b.Get("/queue/next").Path, paths[0])

	rowPattern := regexp.MustCompile(`<li id="row-\d+"( class="here")?><input`)
	for path, want := range map[string]int{paths[9]: 4, paths[1]: 1, paths[6]: 6} {
		page := b.Get(path).Want(200).Body
		rows := rowPattern.FindAllStringSubmatch(page, -1)
		assert.Equal(t, "the marked row", slices.IndexFunc(rows, func(m []string) bool { return m[1] != "" }), want)
		assert.Equal(t, "a link to the first page", strings.Contains(page, "First page"), want == 4)
	}
}

// The ticket about a reply shows its topic and its parent.
func TestReviewShowsTheSurroundings(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	post := s.Post(ann, "", "Tomatoes in May")
	parent := s.Comment(ann, post.ID, "Bring them in at night.")
	reply := s.Reply(ann, post.ID, parent.ID, "Nonsense.")

	report := must(s.Member("bob").Report(s.Ctx, domain.KindComment, reply.ID, "Rude."))
	s.Get(s.Moderator("mia").Token(), "/queue/"+report.ID.String()).Want(200, post.Title, parent.Text, "Nonsense.")
}

// A moderator who may not decide a ticket sees the reason instead of the buttons.
func TestOwnCasesHaveNoButtons(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, mia := s.Member("ann"), s.Member("mia")
	own := s.HeldTicket(mia, "") // before her promotion, because the rules exempt staff
	must(s.Operator.SetRoles(s.Ctx, mia.ID, "user", "moderator"))
	s.RenewSessions(mia)
	held := holdComments(s, ann, 1)[0]
	must(mia.Decide(s.Ctx, held.ID, "*", "reject", ""))
	appeal := must(ann.Appeal(s.Ctx, domain.KindComment, held.Subject, "Look again."))

	const button = `value="reject" class="reject" data-key="r"`
	for id, why := range map[domain.ID]string{own.ID: "review your own content",
		appeal.ID: "against your own decision"} {
		s.Get(mia.Token(), "/queue/"+id.String()).Want(200, why).Lacks(button)
		s.Get(s.Operator.Token(), "/queue/"+id.String()).Want(200, button).Lacks(why)
	}
}

func TestFormsSayWhoReadsTheMessage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, bob, mia := s.Member("ann"), s.Member("bob"), s.Moderator("mia")
	report := must(bob.Report(s.Ctx, domain.KindPost, s.Post(ann, "", "Hello").ID, "Rude.")).ID.String()
	held := holdComments(s, ann, 1)[0].ID.String()

	const author, reporter = "Message to the author", "Also shown to the reporter."
	s.Get(mia.Token(), "/queue/"+report).Want(200, author, reporter)
	s.Get(mia.Token(), "/queue/bulk?outcome=reject&id="+held+"&id="+report).Want(200, author, reporter)
	s.Get(mia.Token(), "/queue/"+held).Want(200, author).Lacks(reporter)
	s.Get(mia.Token(), "/queue/bulk?outcome=reject&id="+held).Want(200, author).Lacks(reporter)
}

// The ticket names the reported user, not the reporter, and does not offer to send a message.
func TestReportedPersonIsNamed(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	mia, eve, bob := s.Moderator("mia"), s.Member("eve"), s.Member("bob")

	report := s.Do(bob.Token(), "POST", "/api/users/"+eve.ID.String()+"/report", `{"text":"A rude name."}`).Want(201)
	s.Get(mia.Token(), "/queue/"+report.Field("ticket")).Lacks(`name="visible"`).
		Want(200, `Reported user · <span dir="auto">eve</span>`,
			`href="/people/`+eve.ID.String()+`" dir="auto">eve</a>`)
}
