package forum_test

import (
	"context"
	"net/url"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/restore"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const (
	walnutTitle = "Pruning a walnut"
	walnutText  = "Mine is forty years old."
	walnutReply = "Wait until August."
)

// walnutTopic is Ann's topic, with a reply by Bob.
type walnutTopic struct {
	*testserver.Site
	ann, bob testserver.Member
	post     client.Post
	reply    client.Comment
}

func newWalnutTopic(t *testing.T, options ...testserver.Option) *walnutTopic {
	s := testserver.Start(t, options...)
	w := &walnutTopic{Site: s, ann: s.Member("Ann"), bob: s.Member("Bob")}
	w.post = s.PostWithTitle(w.ann, "", walnutTitle, walnutText)
	w.reply = s.Comment(w.bob, w.post.ID, walnutReply)
	return w
}

func (w *walnutTopic) path() string { return "/posts/" + w.post.ID.String() }

// wantPlaceholder checks that a visitor reads Bob's reply, and that nobody reads Ann's words.
func (w *walnutTopic) wantPlaceholder() {
	w.T.Helper()
	got := must(w.Client("", "").Post(w.Ctx, w.post.ID))
	assert.Equal(w.T, "the post", []any{got.Placeholder, got.Title, got.Body, got.Author.Name},
		[]any{true, "[deleted]", "", "deleted user"})

	for _, token := range []string{"", w.Operator.Token()} {
		for _, path := range []string{w.path(), "/api/feed/" + w.post.ID.String(), "/search?q=august"} {
			w.Get(token, path).WantText(200, "August").Lacks("walnut", "forty", w.ann.ID.String())
		}
		w.Get(token, "/").WantText(200, "[deleted]").Lacks("walnut")
		w.Get(token, "/api/search?q=walnut").Want(200).Lacks(w.post.ID.String())
	}
	w.Get(w.Operator.Token(), "/api/export").Want(200, walnutReply).Lacks("walnut", "forty")
}

func (w *walnutTopic) sendNoticeAbout(path string) {
	must(w.Client("", "").SendLegalNotice(w.Ctx, client.NewLegalNotice{URLs: []string{w.URL + path}, Name: "Kim Sender",
		Email: "kim@senders.example", Explanation: "It breaks the law.", GoodFaith: true}))
	w.WaitIdle()
}

// replyWithPhoto publishes a reply by Bob that has only a photo, and returns the photo's URL.
func (w *walnutTopic) replyWithPhoto() string {
	photo := []client.AttachmentRef{uploadPhoto(w.Site, w.bob.Client, 1)}
	made := must(w.bob.CreateComment(w.Ctx, "", w.post.ID, domain.ID{}, "", client.WithImages(photo...)))
	approveComment(w.Site, made)
	return (*made.Images)[0].URL
}

func TestStoryDeletedTopicKeepsItsReplies(t *testing.T) {
	t.Parallel()
	w := newWalnutTopic(t, testserver.WithEmail())
	allowUploads(w.Site, true)
	photo := w.replyWithPhoto()
	must(w.ann.LikeComment(w.Ctx, w.post.ID, w.reply.ID))
	held := w.Comment(w.bob, w.post.ID, testserver.HeldText)

	w.Get(w.ann.Token(), w.path()+"/delete").WantText(200, "the topic stays").Lacks("also hides")
	must(w.ann.DeletePost(w.Ctx, w.post.ID, "*"))
	w.wantPlaceholder()
	w.Get("", photo).Want(200)
	assert.Equal(t, "the reply's likes", must(w.bob.Comment(w.Ctx, w.post.ID, w.reply.ID)).Likes, 1)
	assert.Equal(t, "Ann's posts", len(must(w.ann.MyPosts(w.Ctx, 0, client.Page{})).Items), 0)
	assert.Equal(t, "Ann's edit", testserver.StatusOf(w.ann.EditPost(w.Ctx, w.post.ID, "*", "Mine", "")), 404)
	assert.Equal(t, "a second deletion", testserver.StatusOf(w.ann.DeletePost(w.Ctx, w.post.ID, "*")), 404)

	w.Decide(held.ID, "approve", "")
	w.WantCommentStatus(w.Client("", ""), held, domain.Approved)
	before := len(must(w.ann.Notices(w.Ctx, client.Page{})).Items)
	w.Comment(w.bob, w.post.ID, "Or September.")
	assert.Equal(t, "Ann's notifications", len(must(w.ann.Notices(w.Ctx, client.Page{})).Items), before)

	w.OpenForm(w.Operator, w.path()+"/edit", w.path()+"/edit").Save(w.path()+"/edit", "title", "When to prune")
	w.Get("", w.path()).WantText(200, "When to prune", "This post was deleted.").Lacks("edited")
	assert.Equal(t, "a text", testserver.StatusOf(w.Operator.EditPost(w.Ctx, w.post.ID, "*", "When", "Now")), 400)

	must(w.Operator.RemovePost(w.Ctx, w.post.ID, "*", "Off topic."))
	w.Get("", w.path()).Want(404)
	removal := w.LastDecision(w.post.ID).Ticket
	w.Get(w.Operator.Token(), "/queue/"+removal.String()).WantText(200, "When to prune")
	must(w.Operator.Undo(w.Ctx, removal))
	w.Get("", w.path()).WantText(200, "When to prune", walnutReply)
}

func TestErasingAnAuthorKeepsTheReplies(t *testing.T) {
	t.Parallel()
	w := newWalnutTopic(t)
	w.Comment(w.ann, w.post.ID, "The walnut thanks you.")

	assert.Equal(t, "the erasure",
		w.Operator.DeletePerson(w.Ctx, w.ann.ID, client.PersonDeletion{Posts: true, Comments: true}), nil)
	w.wantPlaceholder()
}

// The gateway asks the read model, which knows nothing of a reply that arrives during the deletion.
func TestCommentsServiceKeepsAThreadThatTheCallerTookForEmpty(t *testing.T) {
	t.Parallel()
	w := newWalnutTopic(t)
	must(w.bob.DeleteComment(w.Ctx, w.post.ID, w.reply.ID, "*"))
	w.SetRules("", testserver.WordRule("chainsaw", "reject"))
	rejected := w.Comment(w.bob, w.post.ID, "Use a chainsaw.")
	assert.Equal(t, "the rules' decision", rejected.Status, domain.Rejected)

	must(w.ann.DeletePost(w.Ctx, w.post.ID, "*"))
	w.Get("", w.path()).Want(404)
	w.Get(w.bob.Token(), w.path()).WantText(200, "[deleted]", "Use a chainsaw.")
}

func TestPlaceholderIsShownOnlyWithAComment(t *testing.T) {
	t.Parallel()
	w := newWalnutTopic(t)
	w.RemoveComment(w.reply, "Off topic.")
	own := w.Comment(w.ann, w.post.ID, "Is anybody there?")
	held := w.Comment(w.bob, w.post.ID, testserver.HeldText)
	must(w.ann.DeletePost(w.Ctx, w.post.ID, "*"))

	wantReadable := func(want bool) {
		t.Helper()
		for _, path := range []string{w.path(), "/api" + w.path(), "/api/feed/" + w.post.ID.String(),
			"/api" + w.path() + "/comments/" + own.ID.String()} {
			assert.Equal(t, "a visitor reads "+path, w.Get("", path).Status == 200, want)
		}
		for _, path := range []string{"/", "/api/topics", "/api/feed", "/feed.atom", "/api/search?q=anybody", "/u/ann"} {
			assert.Equal(t, path+" lists it", strings.Contains(w.Get("", path).Body, w.post.ID.String()), want)
		}
	}

	wantReadable(false)
	w.Get(w.Operator.Token(), w.path()).WantText(200, "[deleted]", "bit.ly")
	w.Decide(held.ID, "approve", "")
	wantReadable(true)

	must(w.bob.DeleteComment(w.Ctx, w.post.ID, held.ID, "*"))
	wantReadable(true) // Bob's deletion does not hide Ann's comment

	form := w.path() + "/comments/" + own.ID.String() + "/delete"
	w.OpenForm(w.ann, form, form).Submit(form).WantText(200, "Topics")
	wantReadable(false)

	must(w.bob.DeleteComment(w.Ctx, w.post.ID, w.reply.ID, "*"))
	w.Get(w.Operator.Token(), w.path()).Want(404)
}

func TestTopicWithOnlyRemovedRepliesIsDeleted(t *testing.T) {
	t.Parallel()
	w := newWalnutTopic(t)
	w.RemoveComment(w.reply, "Off topic.")

	must(w.ann.DeletePost(w.Ctx, w.post.ID, "*"))
	w.Get(w.Operator.Token(), w.path()).Want(404)
	w.Get(w.Operator.Token(), "/moderation/deleted-topics").WantText(200, "No comments are hidden")
}

func TestDeletionDoesNotPublishARemovedTopic(t *testing.T) {
	t.Parallel()
	w := newWalnutTopic(t)
	must(w.Operator.RemovePost(w.Ctx, w.post.ID, "*", "Off topic."))
	removal := w.LastDecision(w.post.ID).Ticket
	w.sendNoticeAbout(w.path())
	w.Get(w.Operator.Token(), w.path()+"/edit").WantText(200, "can publish it", "related legal notice")

	must(w.ann.DeletePost(w.Ctx, w.post.ID, "*"))
	w.Get("", w.path()).Want(404)
	w.Get(w.Operator.Token(), w.path()).WantText(200, walnutReply).Lacks("walnut")
	w.Get(w.Operator.Token(), "/queue/"+removal.String()).Want(200).Lacks("walnut", "deleted user")

	w.Get(w.Operator.Token(), w.path()+"/edit").WantText(200, "Saving a new title publishes it", "related legal notice")
	must(w.Operator.EditPost(w.Ctx, w.post.ID, "*", "When to prune", ""))
	w.Get("", w.path()).WantText(200, walnutReply)
}

func TestDeletedHeldTopicWaitsForAModerator(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("Ann")
	post := s.Post(ann, "", testserver.HeldText)
	s.Comment(s.Operator, post.ID, "Where does this link lead?")

	must(ann.DeletePost(s.Ctx, post.ID, "*"))
	s.Get("", "/posts/"+post.ID.String()).Want(404)
	ticket := s.WantOpenTickets(s.Operator, 1)[0]
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).WantText(200, "[deleted]").
		Lacks("bit.ly", "Ban as spammer", `href="/people/`)
	s.Get(s.Operator.Token(), "/queue").WantText(200, "[deleted]")

	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	s.Get("", "/posts/"+post.ID.String()).WantText(200, "Where does this link lead?")
}

func TestMergeOutlivesTheTargetsPost(t *testing.T) {
	t.Parallel()
	w := newWalnutTopic(t)
	cat := w.Member("Cat")
	target := w.Post(cat, "", "All about trees")
	must(w.Operator.PinPost(w.Ctx, w.post.ID))
	w.Get(w.Operator.Token(), w.path()+"/pages").WantText(200, "the other topic becomes pinned")
	must(w.Operator.MergeThread(w.Ctx, w.post.ID, target.ID))

	must(cat.DeletePost(w.Ctx, target.ID, "*"))
	w.Get("", "/posts/"+target.ID.String()).WantText(200, "[deleted]", walnutText, walnutReply).Lacks("about trees")
	assert.Equal(t, "the merge", must(w.bob.Post(w.Ctx, w.post.ID)).MergedInto, target.ID)

	must(w.ann.DeletePost(w.Ctx, w.post.ID, "*"))
	w.Get("", "/posts/"+target.ID.String()).WantText(200, walnutReply).Lacks("walnut")
}

func TestAuthorCannotDeleteALockedTopic(t *testing.T) {
	t.Parallel()
	w := newWalnutTopic(t)
	must(w.Operator.LockPost(w.Ctx, w.post.ID))

	w.Get(w.ann.Token(), w.path()).Want(200).Lacks(w.path() + "/delete")
	w.Get(w.ann.Token(), w.path()+"/delete").WantText(403, "cannot delete your post")
	assert.Contains(t, "the refusal", refusal(w.ann.DeletePost(w.Ctx, w.post.ID, "*")), "locked")
	must(w.bob.DeleteComment(w.Ctx, w.post.ID, w.reply.ID, "*"))

	assert.Equal(t, "an erasure", w.Operator.DeletePerson(w.Ctx, w.ann.ID, client.PersonDeletion{Posts: true}), nil)
	w.Get("", w.path()).Want(404)
}

func TestPlaceholderMovesWithAnExport(t *testing.T) {
	t.Parallel()
	w := newWalnutTopic(t)
	export := func() string { return w.Get(w.Operator.Token(), "/api/export").Want(200).Body }
	importInto := func(s *testserver.Site, file string) *walnutTopic {
		store := func(ctx context.Context, records []api.Record) ([]api.RecordResult, error) {
			return s.Operator.ImportRecords(ctx, domain.ID{}, records)
		}
		result := must(restore.Send(s.Ctx, store, strings.NewReader(file), restore.Options{}))
		assert.Equal(t, "the faults of the import", result.Faults, nil)
		moved := *w
		moved.Site = s
		return &moved
	}

	before := export()
	trial := importInto(testserver.Start(t), before).Site
	must(w.ann.DeletePost(w.Ctx, w.post.ID, "*"))
	after := export()

	importInto(testserver.Start(t), after).wantPlaceholder()
	for _, file := range []string{after, after, before} {
		importInto(trial, file).wantPlaceholder()
	}
	trial.Get("", "/u/ann").WantText(200, "Ann")
}

func TestOperatorRestoresWhatAnEarlierReleaseHid(t *testing.T) {
	t.Parallel()
	w := newWalnutTopic(t)
	allowUploads(w.Site, true)
	photo := w.replyWithPhoto()
	held := w.Comment(w.bob, w.post.ID, testserver.HeldText)
	w.RemoveComment(w.Comment(w.bob, w.post.ID, "Burn it down."), "Unhelpful.")
	erased := w.Comment(w.bob, w.post.ID, "My street is Elm Row.")
	w.sendNoticeAbout(w.path() + "?comment=" + w.reply.ID.String())

	w.DeleteAsEarlierRelease(w.ann, w.post.ID)
	must(w.bob.DeleteComment(w.Ctx, w.post.ID, erased.ID, "*"))
	w.Get(w.Operator.Token(), w.path()).Want(404)
	w.WantOpenTickets(w.Operator, 0)

	const page = "/moderation/deleted-topics"
	w.Get(w.Moderator("Mo").Token(), page).Want(403)
	w.Get(w.Operator.Token(), "/moderation/recall").Want(200, page)
	w.Get(w.Operator.Token(), page).WantText(200, walnutReply, "3 comments", "related legal notice")
	w.Do(w.Operator.Token(), "POST", page, "").WantText(400, "Select at least one topic.")
	for range 2 { // the form may be sent twice
		w.Follow(w.Operator.Token(), "POST", page, url.Values{"id": {w.post.ID.String()}}.Encode()).
			WantText(200, "No comments are hidden")
	}

	w.wantPlaceholder()
	w.Get("", w.path()).WantText(200, "[deleted image]").Lacks(photo, "bit.ly", "Burn", "Elm Row", "edited")
	w.Get(w.Operator.Token(), "/moderation/recall").Want(200).Lacks(page)
	w.Decide(held.ID, "approve", "")
	w.WantCommentStatus(w.Client("", ""), held, domain.Approved)

	ban := must(w.Operator.CreateSanction(w.Ctx, "",
		client.NewSanction{User: w.bob.ID, Kind: "ban", Reason: "Spam.", RemoveContent: true}))
	removed, _ := w.AwaitSanctionContent(ban.ID, "removed")
	assert.Equal(t, "the comments that a ban removes", removed, 3)
}
