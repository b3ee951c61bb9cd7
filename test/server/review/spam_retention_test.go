package review_test

import (
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/ramdir"
	"ticketing/test/testutil/testserver"
)

func TestStorySpamExpires(t *testing.T) {
	t.Parallel()
	s, expiry := startWithSpamExpiry(t, testserver.WithEmail())
	deleteUnreviewedSpam(s)
	innocent := commentOnBlog(s, newGuest(s, "Ida"), "My tulips came up early this year.")
	spam := map[string]client.Comment{
		"rejected by the rule":    commentOnBlog(s, newGuest(s, "Rex"), testserver.SpamText),
		"held by the rule":        commentOnBlog(s, newGuest(s, "Hal"), "https://bulbs.example.com"),
		"rejected by a moderator": commentOnBlog(s, newGuest(s, "Moe"), "What a lovely garden you have."),
	}
	ticket := ticketsOfAuthor(s, spam["rejected by a moderator"])[0]
	must(s.Operator.Decide(s.Ctx, ticket.ID, "", domain.OutcomeReject, "This is advertising."))
	held := spam["held by the rule"]
	if d := must(s.Operator.Decisions(s.Ctx, held.ID))[0]; d.Status != domain.Held || !d.Deciding().Catches() {
		t.Fatalf("the rule has not held the comment: %+v", d)
	}
	poster := s.Member("Pat")
	topic := must(poster.CreatePost(s.Ctx, "", "My channel", testserver.SpamText))
	members := must(s.Node.Services().Query.Totals(s.Ctx)).Users

	expiry.runJob()
	skipWallDays(s, 400)
	expiry.runAfterDays(166)
	skipWallDays(s, 1)
	commentOnBlog(s, s.Member("Nia").Client, "Thank you, @operator.") // the mention wakes the outbox
	s.Get(s.Operator.Token(), awaitSpamWarning(s.SMTP)).Want(200, "bulbs.example.com", "my channel",
		"Unreviewed spam is deleted after 180 days.", "choose Approve", "show only rejected items")
	s.Get(s.Operator.Token(), "/queue").Want(200, `?rule=spam">Unreviewed spam is deleted after 180 days.`)
	s.Get(s.Operator.Token(), "/api/site").Want(200, `"spamRetentionDays":180`)

	expiry.runAfterDays(13)
	for what, c := range spam {
		wantCommentExists(s, what+", on day 179", c.ID, true)
	}

	expiry.runAfterDays(1)
	for what, c := range spam {
		wantCommentExists(s, what, c.ID, false)
		wantAccountExists(s, what, c.Author.ID, false)
		if left := ticketsOfAuthor(s, c); len(left) > 0 {
			t.Errorf("%s: tickets remain: %+v", what, left)
		}
	}

	if !must(s.Node.Services().Posts.Post(s.Ctx, topic.ID)).Deleted {
		t.Error("the topic remains")
	}
	wantAccountExists(s, "the topic's author", poster.ID, false)
	wantCommentExists(s, "held for being a guest's", innocent.ID, true)
	wantAccountExists(s, "a guest with a comment", innocent.Author.ID, true)

	if all := must(s.Node.Services().Moderation.Decisions(s.Ctx, held.Author.ID, held.ID)); len(all) != 1 {
		t.Errorf("the expiry made a decision: %+v", all)
	}
	if got := must(s.Node.Services().Query.Totals(s.Ctx)).Users; got != members+1-4 {
		t.Errorf("%d accounts of %d are counted, after one sign-up and four deletions", got, members)
	}
}

func TestSpamExpirySparesContent(t *testing.T) {
	t.Parallel()
	s, expiry := startWithSpamExpiry(t)
	deleteUnreviewedSpam(s)
	appellant := s.Member("Abe")
	kept := map[string]client.Comment{
		"appealed":  commentOnBlog(s, appellant.Client, testserver.SpamText),
		"taught":    commentOnBlog(s, newGuest(s, "Tom"), testserver.SpamText),
		"noticed":   commentOnBlog(s, newGuest(s, "Ned"), testserver.SpamText),
		"off topic": commentOnBlog(s, newGuest(s, "Oz"), "My tulips came up early this year."),
		"published": commentOnBlog(s, s.Member("Pia").Client, "What a lovely garden you have."),
	}
	banned := commentOnBlog(s, newGuest(s, "Bo"), testserver.SpamText)
	expiry.runAfterDays(166) // everything else happens during the notice period

	must(appellant.Appeal(s.Ctx, domain.KindComment, kept["appealed"].ID, "It is a gardening channel."))
	must(0,
		s.Operator.Teach(s.Ctx, "spam", domain.AnswerYes, must(s.Operator.Decisions(s.Ctx, kept["taught"].ID))[0].ID))
	link := s.URL + domain.ItemPath(domain.KindComment, kept["noticed"].ID, banned.PostID)
	must(s.Operator.SendLegalNotice(s.Ctx, client.NewLegalNotice{
		URLs:        []string{link},
		Explanation: "This is fraud.",
		Name:        "Lex",
		Email:       "lex@example.org",
		GoodFaith:   true,
	}))
	must(s.Operator.Decide(s.Ctx, ticketsOfAuthor(s, kept["off topic"])[0].ID, "", domain.OutcomeReject,
		"This is off topic here."))
	must(s.Operator.RemoveComment(s.Ctx, banned.PostID, kept["published"].ID, "*", "This is advertising."))
	must(s.Operator.CreateSanction(s.Ctx, "", client.NewSanction{User: banned.Author.ID, Kind: "ban", Reason: "Spam"}))

	skipWallDays(s, 400)
	expiry.runAfterDays(14, 166, 14)
	for what, c := range kept {
		wantCommentExists(s, what, c.ID, true)
		wantAccountExists(s, what, c.Author.ID, true)
	}

	wantCommentExists(s, "banned", banned.ID, false)
	wantAccountExists(s, "banned", banned.Author.ID, true)
}

func TestSpamExpirySparesMembers(t *testing.T) {
	t.Parallel()
	s, expiry := startWithSpamExpiry(t, testserver.WithEmail())
	topic := must(s.Operator.CreatePost(s.Ctx, "", "Tulips", "They are up."))
	idle := s.Member("Ida")
	reader := s.Member("Rea")
	fan := s.Member("Fay")
	must(fan.LikePost(s.Ctx, topic.ID))
	invited := must(s.Client("", "").SignUp(s.Ctx, "ivy@example.org", testserver.Password, "Ivy", client.WithInvitation(must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{})).URL)))

	skipWallDays(s, 2)
	must(0, s.Client("", "").SignIn(s.Ctx, reader.Email, testserver.Password))
	skipWallDays(s, 180)
	expiry.runAfterDays(166, 14)

	wantAccountExists(s, "idle", idle.ID, false)
	wantAccountExists(s, "returned", reader.ID, true)
	wantAccountExists(s, "liked a topic", fan.ID, true)
	wantAccountExists(s, "invited", invited.ID, true)
	s.Member("Ida") // the address is free again
}

func TestSpamExpiryOfABacklog(t *testing.T) {
	t.Parallel()
	s, expiry := startWithSpamExpiry(t)
	deleteUnreviewedSpam(s)
	setSpamRetention(s, 0)
	old := commentOnBlog(s, newGuest(s, "Rex"), testserver.SpamText)
	rows := []client.Row{{Type: "user", Key: "imp", Name: "Imp"}}
	for i := range 110 { // more than a batch
		rows = append(rows, client.Row{
			Type:      "comment",
			Key:       strconv.Itoa(i),
			Author:    "imp",
			PostID:    old.PostID,
			Text:      testserver.SpamText,
			CreatedAt: time.Now().AddDate(-3, 0, i),
		})
	}
	skipWallDays(s, 400)
	expiry.runAfterDays(400, 14)
	imported := must(s.Operator.Import(s.Ctx, rows))[1:]

	setSpamRetention(s, 90)
	expiry.runAfterDays(13)
	setSpamRetention(s, 60)
	expiry.runAfterDays(1, 13)
	wantCommentExists(s, "before the end of the second notice", old.ID, true)

	expiry.runAfterDays(1)
	wantCommentExists(s, "after the notice", old.ID, false)
	wantAccountExists(s, "after the notice", old.Author.ID, false)
	wantCommentExists(s, "imported 28 days ago", imported[0].ID, true)

	expiry.runAfterDays(18, 14)
	for _, row := range imported {
		wantCommentExists(s, "imported 60 days ago", row.ID, false)
	}
}

// As after an upgrade, the job finds the backlog in the read model's stored comments.
func TestSpamExpiryOfAStoredBacklog(t *testing.T) {
	t.Parallel()
	dir := ramdir.New(t)
	inDir := testserver.WithData(dir)
	var old client.Comment
	t.Run("without retention", func(t *testing.T) {
		s, _ := startWithSpamExpiry(t, inDir)
		deleteUnreviewedSpam(s)
		setSpamRetention(s, 0)
		old = commentOnBlog(s, newGuest(s, "Rex"), testserver.SpamText)
	})
	must(0, os.RemoveAll(must(filepath.Glob(filepath.Join(dir, "query-*")))[0])) // forces a new backfill

	s, expiry := startWithSpamExpiry(t, inDir)
	skipWallDays(s, 200)
	setSpamRetention(s, 180)
	expiry.runAfterDays(14)
	wantCommentExists(s, "after the notice", old.ID, false)
}

func TestSpamExpiryWarnsOnceAWeek(t *testing.T) {
	t.Parallel()
	s, expiry := startWithSpamExpiry(t, testserver.WithEmail())
	deleteUnreviewedSpam(s)
	for _, days := range []int64{2, 5, 0} { // their notices begin on days 166, 168 and 173
		commentOnBlog(s, newGuest(s, "Rex"), testserver.SpamText)
		expiry.runAfterDays(days)
	}

	for _, step := range []struct{ days, want int64 }{{159, 1}, {2, 1}, {5, 2}} {
		expiry.runAfterDays(step.days)
		if got := queuedWarnings(s); got != step.want {
			t.Errorf("day %d: %d warnings, want %d", expiry.uptime.Load(), got, step.want)
		}
	}
}

func TestSpamExpiryContinuesAfterARestart(t *testing.T) {
	t.Parallel()
	dir := ramdir.New(t)
	inDir := testserver.WithData(dir)
	var spam client.Comment
	var member domain.ID
	t.Run("without email", func(t *testing.T) {
		s, expiry := startWithSpamExpiry(t, inDir)
		deleteUnreviewedSpam(s)
		spam = commentOnBlog(s, newGuest(s, "Rex"), testserver.SpamText)
		member = s.Member("Ida").ID
		expiry.runJob()
		expiry.uptime.Add(100) // left for the shutdown to count
	})

	s, expiry := startWithSpamExpiry(t, inDir, testserver.WithEmail())
	skipWallDays(s, 1000)
	expiry.runAfterDays(66, 13)
	wantCommentExists(s, "on day 179", spam.ID, true)
	expiry.runAfterDays(1)
	wantCommentExists(s, "on day 180", spam.ID, false)
	wantAccountExists(s, "could not confirm", member, true)
}

func TestPageThatHadOnlySpamExpiresWithIt(t *testing.T) {
	t.Parallel()
	s, expiry := startWithSpamExpiry(t)
	deleteUnreviewedSpam(s)
	setSpamRetention(s, 30)
	write := func(path, text string) client.Comment {
		in := client.NewEmbedComment{EmbedPage: testserver.BlogPage(path), Text: text}
		return must(newGuest(s, "Sam").CommentOnPage(s.Ctx, in))
	}
	const spam = "Buy cheap viagra online, best casino bonus at http://pills.example/buy now"
	lonely := write("/buy-cheap-pills/", spam)
	write("/buy-cheap-pills/", spam+"!")
	shared := write("/roses/", spam+"!!")
	waiting := write("/roses/", "When do you prune them?")

	expiry.runAfterDays(16)
	skipWallDays(s, 31)
	expiry.runAfterDays(15)
	wantCommentExists(s, "the spam", shared.ID, false)
	wantCommentExists(s, "the reader's comment", waiting.ID, true)
	for post, deleted := range map[domain.ID]bool{lonely.PostID: true, shared.PostID: false} {
		assert.Equal(t, "the page is deleted", must(s.Node.Services().Posts.Post(s.Ctx, post)).Deleted, deleted)
	}
	links := must(s.Node.Services().Pages.PageLinksIn(s.Ctx, ""))
	assert.Equal(t, "the pages that keep their paths", len(links), 1)

	s.Decide(write("/buy-cheap-pills/", "Is this page about anything?").ID, "approve", "")
}
