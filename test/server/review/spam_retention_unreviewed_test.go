package review_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

func wantCommentStatus(s *testserver.Site, id domain.ID, want domain.Status) {
	s.T.Helper()
	s.WaitIdle()
	assert.Equal(s.T, "the comment's status", must(s.Node.Services().Comments.Comment(s.Ctx, id)).Status, want)
}

func TestUnreviewedSpamLeavesTheQueueAndCanBeApproved(t *testing.T) {
	t.Parallel()
	s, expiry := startWithSpamExpiry(t, testserver.WithEmail())
	owner := s.Operator.Token()
	held := commentOnBlog(s, newGuest(s, "Hal"), "https://bulbs.example.com")
	rejected := commentOnBlog(s, newGuest(s, "Rex"), testserver.SpamText)
	noted := commentOnBlog(s, newGuest(s, "Ned"), "https://seeds.example.org")
	reviewed := commentOnBlog(s, newGuest(s, "Moe"), "What a lovely garden you have.")
	topic := must(s.Member("Pat").CreatePost(s.Ctx, "", "My channel", testserver.SpamText))
	s.Decide(reviewed.ID, domain.OutcomeReject, "This is advertising.")
	s.Do(owner, "POST", "/api/tickets/"+s.TicketAbout(noted.ID).ID.String()+"/notes", `{"text":"Ask Ned."}`).WantSuccess()
	ticket := s.TicketAbout(held.ID).ID.String()

	expiry.runAfterDays(166, 13)
	s.WantOpenTickets(s.Operator, 2)
	s.Get(owner, "/queue").Want(200).Lacks("Old spam")
	assert.Equal(t, "warnings", queuedWarnings(s), int64(0))

	skipWallDays(s, 180)
	owner = s.Operator.Token()
	expiry.runAfterDays(1, 400, 14)
	wantCommentExists(s, "rejected by a moderator", reviewed.ID, false)
	for what, c := range map[string]client.Comment{"held": held, "rejected by the rule": rejected} {
		wantCommentExists(s, what, c.ID, true)
		wantAccountExists(s, what, c.Author.ID, true)
	}
	for _, id := range []domain.ID{topic.ID, held.PostID} {
		assert.Equal(t, "the post is deleted", must(s.Node.Services().Posts.Post(s.Ctx, id)).Deleted, false)
	}

	assert.Equal(t, "the queue", s.WantOpenTickets(s.Operator, 1)[0].Subject, noted.ID)
	s.Get(owner, "/api/tickets/counts").Want(200, `"held":1`)
	s.Get(owner, "/api/tickets?expired=true").Want(200, ticket, `"outcome":"expired"`)
	s.Get(owner, "/queue").Want(200, `href="/queue?expired=1"`).Lacks("bulbs.example.com", "spam is deleted")
	s.Get(owner, "/queue?expired=1").Want(200, "bulbs.example.com", "/queue/"+ticket+"/decide").Lacks("seeds.example.org")
	s.Get(owner, "/queue/"+ticket+"?expired=1").Want(200, "Approve comment", "left the queue")
	s.Get(owner, "/posts/"+held.PostID.String()).Want(200, "/queue/"+ticket+"/decide")
	s.Get(owner, "/moderation/investigate?rule=spam&full=1").Want(200, "bulbs.example.com", "my channel", "is not deleted")

	s.Do(owner, "POST", "/queue/"+ticket+"/decide", "outcome=approve&revision=1").WantRedirect()
	wantCommentStatus(s, held.ID, domain.Approved)
	assert.Equal(t, "expired tickets", len(expiredTickets(s)), 0)

	s.AwaitBulkAction(s.Operator, must(s.Operator.StartBulkAction(s.Ctx, client.NewBulkAction{
		Action:              domain.BulkReview,
		InvestigationFilter: client.InvestigationFilter{Words: "subscribe", Status: domain.Rejected},
	})))
	s.Decide(rejected.ID, domain.OutcomeApprove, "")
	wantCommentStatus(s, rejected.ID, domain.Approved)
}

func TestExpiredTicketFollowsItsContent(t *testing.T) {
	t.Parallel()
	s, expiry := startWithSpamExpiry(t)
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{ImageUploads: new(true)}))
	topic := must(s.Operator.CreatePost(s.Ctx, "", "Tulips", "They are up."))
	photographer := s.Member("Pia")
	image := must(photographer.UploadImage(s.Ctx, testimage.JPEG(testimage.Photo(1, 200, 200))))
	photo := must(photographer.CreateComment(s.Ctx, "", topic.ID, domain.ID{}, "https://photos.example.net", client.WithImages([]client.AttachmentRef{{ID: image.ID}}...)))
	erased := commentOnBlog(s, newGuest(s, "Eva"), "https://bulbs.example.com")
	rejected := commentOnBlog(s, newGuest(s, "Rex"), "https://seeds.example.org")
	tickets := map[domain.ID]domain.ID{}
	for _, ticket := range s.WantOpenTickets(s.Operator, 3) {
		tickets[ticket.Subject] = ticket.ID
	}

	expiry.runAfterDays(166, 14)
	assert.Equal(t, "expired tickets", len(expiredTickets(s)), 3)
	must(s.Operator.Decide(s.Ctx, tickets[photo.ID], "", domain.OutcomeApprove, ""))
	must(s.Operator.Decide(s.Ctx, tickets[rejected.ID], "", domain.OutcomeReject, "This is advertising."))
	s.Do(s.Operator.Token(), "DELETE", "/api/users/"+erased.Author.ID.String(), `{"comments":true}`).WantSuccess()
	assert.Equal(t, "expired tickets", len(expiredTickets(s)), 0)
	must(s.Client("", "").DownloadImage(s.Ctx, image.ID, domain.ImageFull))

	expiry.runAfterDays(166, 13)
	wantCommentExists(s, "rejected 179 days ago", rejected.ID, true)
	expiry.runAfterDays(1)
	wantCommentExists(s, "rejected 180 days ago", rejected.ID, false)
}

func TestSpamWaveLeavesTheQueueWithItsLastCopy(t *testing.T) {
	t.Parallel()
	s, expiry := startWithSpamExpiry(t)
	write := func(name string) client.Comment {
		return commentOnBlog(s, newGuest(s, name), "https://bulbs.example.com/"+name)
	}
	for _, name := range []string{"Ann", "Bob", "Cy", "Dee", "Eli"} {
		write(name)
	}
	expiry.runAfterDays(20)
	last := write("Fay")
	wave := s.WantOpenTickets(s.Operator, 1)[0]

	expiry.runAfterDays(146, 14)
	s.WantOpenTickets(s.Operator, 1)
	expiry.runAfterDays(6, 14)
	s.WantOpenTickets(s.Operator, 0)

	s.Get(s.Operator.Token(), "/queue/"+wave.ID.String()).Want(200, "Approve all", "Review separately")
	must(s.Operator.Decide(s.Ctx, wave.ID, "", domain.OutcomeApprove, ""))
	wantCommentStatus(s, last.ID, domain.Approved)
}

func TestChoosingDeletionCoversKeptSpamAfterAWarning(t *testing.T) {
	t.Parallel()
	s, expiry := startWithSpamExpiry(t, testserver.WithEmail())
	old := commentOnBlog(s, newGuest(s, "Hal"), "https://bulbs.example.com")
	expiry.runAfterDays(13)
	recent := commentOnBlog(s, newGuest(s, "Rex"), testserver.SpamText)
	expiry.runAfterDays(153, 14) // the notice period of the second one has begun, without a warning

	_, form := s.Get(s.Operator.Token(), "/site").Want(200, "Also delete spam that nobody has reviewed").Form("/site")
	assert.Equal(t, "the default", form.Get("deleteUnreviewedSpam"), "off")
	form.Set("deleteUnreviewedSpam", "on")
	s.Do(s.Operator.Token(), "POST", "/site", form.Encode()).WantRedirect()

	expiry.runAfterDays(13)
	assert.Equal(t, "warnings", queuedWarnings(s), int64(1))
	wantCommentExists(s, "kept, 13 days after the warning", old.ID, true)

	skipWallDays(s, 200)
	expiry.runAfterDays(1)
	wantCommentExists(s, "kept", old.ID, false)
	wantCommentExists(s, "noticed before the choice", recent.ID, true)
	wantAccountExists(s, "kept", old.Author.ID, false)
	assert.Equal(t, "expired tickets", len(expiredTickets(s)), 0)

	expiry.runAfterDays(14)
	wantCommentExists(s, "after a notice with a warning", recent.ID, false)
}
