package forum_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const (
	privateWord   = "Quincestreet"
	originalText  = "Come and see my ferns in " + privateWord + "."
	correctedText = "Come and see my ferns."
)

// wantOriginalGone checks what an item's author and staff can read.
func wantOriginalGone(s *testserver.Site, author testserver.Member, post, item domain.ID) {
	s.T.Helper()
	for _, path := range []string{"/posts/" + post.String(), "/dashboard/notices", "/api/users/me/notices",
		"/api/users/me/export"} {
		s.Get(author.Token(), path).Want(200).Lacks(privateWord)
	}
	paths := []string{"/posts/" + post.String(), "/api/export", "/api/audit", "/api/tickets?state=closed"}
	for _, path := range paths {
		s.Get(s.Operator.Token(), path).Want(200).Lacks(privateWord)
	}
	for _, d := range must(s.Operator.Decisions(s.Ctx, item)) {
		assert.Lacks(s.T, "a decision's reason", d.Reason, privateWord)
	}
	assert.Equal(s.T, "search hits", len(must(s.Operator.Search(s.Ctx, privateWord, client.Page{})).Items), 0)
}

// wantOriginalGoneFromBackups lets the internal events and the stored responses expire, as they must after a deletion.
func wantOriginalGoneFromBackups(s *testserver.Site) {
	s.T.Helper()
	if testing.Short() { // shards look for expired data every ten seconds
		return
	}

	s.Advance(16 * time.Hour)
	s.RenewSessions()
	s.Until("a backup lacks the original", func() bool { return !strings.Contains(string(s.Backup()), privateWord) })
}

func TestModeratorErasesTheOriginalWithACorrection(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	post := s.Post(ann, "", originalText)
	reply := s.Comment(bob, post.ID, "I would love to.")
	report := must(bob.Report(s.Ctx, domain.KindPost, post.ID, "That is an address."))

	path := "/posts/" + post.ID.String() + "/edit"
	form := s.OpenForm(s.Operator, path, path).Set("eraseOriginal", "1")
	form.Submit(path).WantText(400, "There is no earlier version to erase.")
	form.Submit(path, "title", correctedText, "body", correctedText, "reason", "No addresses, please.").WantText(200)

	s.Get(ann.Token(), "/posts/"+post.ID.String()).WantText(200, "No addresses, please.", "original text was erased")
	s.WantCommentStatus(bob, reply, domain.Approved)
	s.Get(s.Operator.Token(), "/api/audit").Want(200, `"original":"erased"`)
	wantOriginalGone(s, ann, post.ID, post.ID)

	// The report is about the erased revision, but the post was not deleted.
	must(s.Member("Eve").Report(s.Ctx, domain.KindPost, post.ID, "Still an advertisement."))
	s.WantTicketState(domain.TicketOpen, report)
	s.Get(s.Operator.Token(), "/api/tickets/"+report.ID.String()).Want(200).Lacks(privateWord)
	s.Decide(post.ID, domain.OutcomeApprove, "")
	s.WantPostStatus(bob, post, domain.Approved)
	wantOriginalGoneFromBackups(s)
}

func TestModeratorErasesTheOriginalOfAnEarlierCorrection(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newImageFixture(s)
	kept := uploadPhoto(s, f.ann.Client, 1)
	dropped := uploadPhoto(s, f.ann.Client, 2)
	written := must(f.ann.CreateComment(s.Ctx, "", f.post, domain.ID{}, originalText, client.WithImages(kept, dropped)))
	m := decidedComment(s, written)
	approveComment(s, m)

	// A removal copies the text and quotes it in its reason.
	path := "/posts/" + f.post.String() + "/comments/" + m.ID.String()
	s.Do(s.Operator.Token(), "DELETE", "/api"+path+"?reason=Not+"+privateWord, "", "If-Match", "*").Want(204)
	removal := s.LastDecision(m.ID).Ticket
	s.DoJSON(s.Operator.Token(), "PATCH", "/api"+path,
		map[string]any{"text": correctedText, "images": []client.AttachmentRef{kept}}, "If-Match", "*").Want(200)
	approveComment(s, m)
	s.Get(s.Operator.Token(), "/api/export").Want(200, privateWord)
	s.Get(s.Operator.Token(), "/posts/"+f.post.String()).Want(200, privateWord, path+"/edit#erase-original")

	_, err := f.ann.EraseCommentOriginal(s.Ctx, f.post, m.ID, "*")
	assert.Contains(t, "the author's attempt", refusal(0, err), "403 Only a moderator")
	s.OpenForm(s.Operator, path+"/edit", path+"/edit").Submit(path+"/edit", "eraseOriginal", "1").WantText(200)
	must(s.Operator.EraseCommentOriginal(s.Ctx, f.post, m.ID, "*"))

	assert.Equal(t, "the text", s.WantCommentStatus(f.bob, m, domain.Approved).Text, correctedText)
	f.wantViewers("the correction's image", kept.ID, everyone...)
	f.wantViewers("the original's image", dropped.ID)
	s.Get(s.Operator.Token(), "/api/tickets/"+removal.String()).Want(200).Lacks(privateWord)
	wantOriginalGone(s, f.ann, f.post, m.ID)
	wantOriginalGoneFromBackups(s)
}

func TestOriginalIsNotErasedWhileReadersSeeIt(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("Ann")
	post := s.Post(ann, "", originalText)
	must(ann.EditPost(s.Ctx, post.ID, "*", post.Title, testserver.HeldText))
	s.WantPostStatus(ann, post, domain.Held)

	_, err := s.Operator.ErasePostOriginal(s.Ctx, post.ID, "*")
	assert.Contains(t, "the refusal", refusal(0, err), "409 Readers still see an earlier version.")
	s.Get("", "/posts/"+post.ID.String()).Want(200, privateWord)
}
