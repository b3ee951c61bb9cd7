package node

import (
	"context"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/actors/posts"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/node/jobs"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// A deletionScenario makes every kind of deletion that reaches the read model.
type deletionScenario struct {
	t        *testing.T
	node     *Node
	address  string
	operator *client.Client
	count    int // makes names and texts unique
}

func newDeletionScenario(t *testing.T, n *Node) *deletionScenario {
	s := &deletionScenario{t: t, node: n}
	s.must(second(n.CreateUser(t.Context(), scenarioEmail, "Root", scenarioSecret, domain.RoleOperator)))
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	s.must(err)
	go func() { _ = n.Serve(ln) }() // ends with the node

	s.address = "http://" + ln.Addr().String()
	s.operator = s.signIn(scenarioEmail)
	return s
}

func (s *deletionScenario) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *deletionScenario) signIn(email string) *client.Client {
	c, err := client.New(s.address, client.Options{})
	s.must(err)
	s.must(c.SignIn(s.t.Context(), email, scenarioSecret))
	return c
}

// member returns a new account, so that each deletion removes the last entry of its lists.
func (s *deletionScenario) member() (*client.Client, domain.ID) {
	s.count++
	email := fmt.Sprintf("member%d@example.org", s.count)
	u, err := s.node.CreateUser(s.t.Context(), email, fmt.Sprint("Member ", s.count), scenarioSecret, domain.RoleUser)
	s.must(err)
	return s.signIn(email), u.ID
}

func (s *deletionScenario) post(by *client.Client) domain.ID {
	s.t.Helper()
	s.count++
	p, err := by.CreatePost(s.t.Context(), "", fmt.Sprint("Garden ", s.count), fmt.Sprint("On bed ", s.count))
	s.must(err)
	waitIdle(s.t, s.node)
	return p.ID
}

func (s *deletionScenario) comment(by *client.Client, post domain.ID) domain.ID {
	s.t.Helper()
	s.count++
	c, err := by.CreateComment(s.t.Context(), "", post, domain.ID{}, fmt.Sprint("My garden has ", s.count, " roses"))
	s.must(err)
	waitIdle(s.t, s.node)
	return c.ID
}

// prepare stores something for each kind of deletion, and returns the function that deletes it all.
func (s *deletionScenario) prepare() (deleteAll func()) {
	deletions := map[string]func() error{}
	s.preparePersonalLists(deletions)
	s.prepareThreads(deletions)
	s.prepareModeration(deletions)
	s.prepareAccounts(deletions)
	s.prepareSpaces(deletions)
	s.prepareImport(deletions)
	waitIdle(s.t, s.node)

	return func() {
		for _, kind := range slices.Sorted(maps.Keys(deletions)) {
			if err := deletions[kind](); err != nil {
				s.t.Errorf("%s: %v", kind, err)
			}
		}
		if s.t.Failed() {
			s.t.FailNow()
		}
	}
}

func (s *deletionScenario) preparePersonalLists(deletions map[string]func() error) {
	ctx := s.t.Context()
	ann, _ := s.member()
	bob, bobID := s.member()
	post := s.post(s.operator)
	comment := s.comment(bob, post)

	s.must(ann.AddBookmark(ctx, post))
	deletions["bookmark"] = func() error { return ann.RemoveBookmark(ctx, post) }

	s.must(second(ann.LikePost(ctx, post)))
	deletions["like of a post, and its notification"] = func() error { return second(ann.UnlikePost(ctx, post)) }

	s.must(second(ann.LikeComment(ctx, post, comment)))
	deletions["like of a comment"] = func() error { return second(ann.UnlikeComment(ctx, post, comment)) }

	s.must(ann.Mute(ctx, bobID))
	deletions["mute"] = func() error { return ann.Unmute(ctx, bobID) }

	s.must(second(ann.Follow(ctx, post)))
	deletions["follow"] = func() error { return second(ann.Unfollow(ctx, post)) }

	s.must(second(ann.MarkThreadRead(ctx, post, time.Now())))
	deletions["read marker"] = func() error { return second(ann.MarkAllThreadsRead(ctx, time.Now())) }

	s.must(second(bob.SetBio(ctx, "I grow roses.")))
	deletions["bio"] = func() error { return s.operator.RemoveBio(ctx, bobID) }
}

func (s *deletionScenario) prepareThreads(deletions map[string]func() error) {
	ctx := s.t.Context()
	op := s.operator
	ann, _ := s.member()

	deleted := s.post(ann)
	s.must(second(op.LikeComment(ctx, deleted, s.comment(op, deleted))))
	s.must(second(op.PinPost(ctx, deleted)))
	deletions["post"] = func() error { return second(ann.DeletePost(ctx, deleted, "*")) }

	post := s.post(op)
	reply := s.comment(ann, post)
	deletions["comment and notification"] = func() error { return second(ann.DeleteComment(ctx, post, reply, "*")) }

	s.must(second(op.SetTags(ctx, post, "*", "roses")))
	deletions["tag"] = func() error { return second(op.SetTags(ctx, post, "*")) }

	pinned := s.post(op)
	s.must(second(op.PinPost(ctx, pinned)))
	s.must(second(op.LockPost(ctx, pinned)))
	deletions["pin"] = func() error { return second(op.UnpinPost(ctx, pinned)) }
	deletions["lock"] = func() error { return second(op.UnlockPost(ctx, pinned)) }

	merged := s.post(op)
	s.must(second(op.MergeThread(ctx, merged, post)))
	deletions["merge"] = func() error { return second(op.UnmergeThread(ctx, merged)) }

	linked := s.post(op)
	pages, err := op.LinkPage(ctx, linked, client.EmbedPage{Key: "roses"})
	s.must(err)
	deletions["page link"] = func() error { return second(op.UnlinkPage(ctx, linked, pages.Pages[0].ID)) }

	s.must(second(op.CreateCategory(ctx, client.CategoryChange{Slug: "ponds", Name: new("Ponds")})))
	s.must(second(op.CreatePost(ctx, "", "A garden pond", "It has frogs.", client.WithCategory("ponds"))))
	s.must(second(ann.FollowCategory(ctx, "ponds")))
	deletions["category"] = func() error { return op.DeleteCategory(ctx, "ponds") }
}

func (s *deletionScenario) prepareModeration(deletions map[string]func() error) {
	ctx := s.t.Context()
	op := s.operator
	ann, annID := s.member()
	bob, bobID := s.member()

	removed := s.post(ann)
	s.must(second(bob.Report(ctx, domain.KindPost, removed, "It is off topic.")))
	deletions["removal by a moderator"] = func() error { return second(op.RemovePost(ctx, removed, "*", "Off topic.")) }

	ticket, err := ann.Report(ctx, domain.KindPost, s.post(bob), "It is rude.")
	s.must(err)
	deletions["open ticket"] = func() error { return second(op.Decide(ctx, ticket.ID, "*", "approve", "")) }

	mute, err := op.CreateSanction(ctx, "",
		client.NewSanction{User: bobID, Kind: "mute", Hours: new(24.0), Reason: "Rude."})
	s.must(err)
	deletions["sanction"] = func() error { return second(op.LiftSanction(ctx, mute.ID)) }

	spam, err := s.node.Services().Posts.CreatePost(ctx, domain.CreatePost{
		ID:       domain.NewID(1, time.Now(), 1),
		Author:   domain.Author{ID: annID},
		Title:    "Cheap garden tools",
		Import:   true,
		Standing: &domain.Standing{By: bobID, Status: domain.Held},
	})
	s.must(err)
	deletions["expired spam"] = func() error {
		service := posts.NewClient(s.node.sys)
		stored, err := service.Post(ctx, spam.ID)
		if err != nil {
			return err
		}
		return service.Expire(ctx, domain.ExpireItem{ID: spam.ID, Moved: stored.Moved})
	}
}

func (s *deletionScenario) prepareAccounts(deletions map[string]func() error) {
	ctx := s.t.Context()
	post := s.post(s.operator)
	_, other := s.member()
	activeMember := func() (*client.Client, domain.ID) {
		c, id := s.member()
		s.comment(c, post)
		s.comment(s.operator, s.post(c))
		s.must(c.AddBookmark(ctx, post))
		s.must(c.Mute(ctx, other))
		s.must(second(c.LikePost(ctx, post)))
		s.must(second(c.Follow(ctx, post)))
		s.must(second(c.MarkThreadRead(ctx, post, time.Now())))
		s.must(second(c.ReadNotices(ctx, time.Now())))
		s.must(second(c.Report(ctx, domain.KindPost, post, "It is dull.")))
		return c, id
	}

	leaving, _ := activeMember()
	deletions["account"] = func() error { return leaving.RemoveMe(ctx, scenarioSecret) }

	_, erased := activeMember()
	deletions["account with its content"] = func() error {
		err := s.operator.DeletePerson(ctx, erased, client.PersonDeletion{Comments: true, Posts: true})
		if err == nil {
			eventually(s.t, "the content is erased", func() bool {
				soon, cancel := context.WithTimeout(ctx, time.Second)
				defer cancel()
				return s.node.Services().ContentEraser.AwaitErasure(soon, erased)
			})
		}
		return err
	}
}

func (s *deletionScenario) prepareSpaces(deletions map[string]func() error) {
	ctx := s.t.Context()
	op := s.operator
	ann, _ := s.member()
	s.must(second(op.CreateSpaceWith(ctx, client.NewSpace{Slug: "blog", Name: "Blog", Public: true})))
	s.must(second(op.CreateSpace(ctx, "game", "Game")))

	for _, author := range []string{"kim", "robin"} {
		item := client.JudgedText{ID: author, Keep: true, Author: client.Writer{ID: author}, Text: "Hello, " + author}
		s.must(second(op.Judge(ctx, "game", item)))
		s.must(second(op.ReportExternal(ctx, "game", client.ExternalReport{
			ID:       author,
			Author:   client.ExternalPerson{ID: author},
			Reporter: client.ExternalPerson{ID: "sam"},
			Reason:   "They cheat.",
		})))
	}
	deletions["external item"] = func() error { return op.DeleteExternalItem(ctx, "game", "kim", "kim") }
	deletions["external author"] = func() error { return op.EraseExternalAuthor(ctx, "game", "robin") }

	moved := s.post(op)
	s.comment(ann, moved)
	deletions["move to another space"] = func() error { return second(op.MovePost(ctx, moved, "game")) }

	post := s.post(op)
	s.must(second(ann.LikePost(ctx, post)))
	s.must(second(ann.Report(ctx, domain.KindComment, s.comment(op, post), "It is wrong.")))
	s.must(second(op.MovePost(ctx, post, "blog")))
	s.must(second(ann.FollowSpace(ctx, "blog")))
	deletions["space"] = func() error {
		service := s.node.Services().Spaces
		now := time.Now().UTC().Truncate(time.Millisecond)
		s.must(service.MarkExported(ctx, "blog", now))
		s.must(service.DeleteSpace(ctx, domain.DeleteSpace{
			Meta: domain.Meta{ID: domain.DerivedCommandID("delete"), At: now.Add(-jobs.DeletionGrace)},
			By:   jobs.Operator,
			Slug: "blog",
		}))
		eventually(s.t, "the slug is free", func() bool { return second(op.CreateSpace(ctx, "blog", "Blog")) == nil })
		return nil
	}
}

func (s *deletionScenario) prepareImport(deletions map[string]func() error) {
	ctx := s.t.Context()
	im, err := s.operator.StartImport(ctx, client.NewImport{Name: "old forum", Format: "ndjson"})
	s.must(err)
	s.must(second(s.operator.ImportInto(ctx, im.ID, []client.Row{
		{Type: "user", Key: "lee", Name: "Lee"},
		{Type: "post", Key: "shed", Author: "lee", Title: "Garden shed", Body: "It leaks.", Status: "approved"},
		{Type: "comment", Key: "roof", Post: "shed", Author: "lee", Text: "The garden floods.", Status: "approved"},
	})))
	s.must(second(s.operator.FinishImport(ctx, im.ID)))

	deletions["import"] = func() error {
		s.must(second(s.operator.UndoImport(ctx, im.ID)))
		eventually(s.t, "the import is undone", func() bool {
			now, err := s.operator.ImportByID(ctx, im.ID)
			return err == nil && now.State == domain.ImportUndone
		})
		return nil
	}
}

// A retentionClock is the clock of nodes whose event logs a test trims.
type retentionClock struct{ ahead atomic.Int64 }

func (c *retentionClock) now() time.Time { return time.Now().Add(time.Duration(c.ahead.Load())) }

// passRetention returns when the nodes have trimmed all events that the read model follows.
func (c *retentionClock) passRetention(t *testing.T, nodes ...*Node) {
	t.Helper()
	nudge := time.NewTicker(2 * time.Second)
	defer nudge.Stop()
	eventually(t, "the event logs are trimmed", func() bool {
		select {
		case <-nudge.C: // an idle consumer commits its cursor only every 30 seconds
			c.ahead.Add(int64(time.Minute))
		default:
		}

		trimmed := true
		for _, n := range nodes {
			for _, s := range n.sources() {
				if a := n.sys.Shard(s.Service, s.Shard).Local(); a.Kept() > 0 {
					c.passNewestEvent(n, a)
					a.Tidy()
					trimmed = false
				}
			}
		}
		return trimmed
	})
}

// passNewestEvent advances the clock unless all events of a shard are overdue for trimming.
func (c *retentionClock) passNewestEvent(n *Node, a *shard.Actor) {
	overdue := n.cfg.Retention + time.Hour + time.Minute
	if old, err := a.Feed().Since(c.now().Add(-overdue)); err == nil && old != a.Feed().Head() {
		c.ahead.Add(int64(overdue))
	}
}

// mayDiffer reports whether read models that give the same responses may differ in a pair. Every other pair is
// compared, including those of kinds that are added later.
func mayDiffer(p pair) bool {
	has := func(prefixes ...string) bool {
		return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(p.key, prefix) })
	}
	searchLayout := has("g", "l", "w", "x")
	pendingWork := has("i\x08", "i\x09", "i\x0b", "marrivals")
	followedSlug := has("+s") // stays after the last follower
	emptyDay := has("d", "D") && strings.Trim(p.value, "\x00") == ""
	return searchLayout || pendingWork || followedSlug || emptyDay
}

// readModelOf returns a line for each key of a node's read model, and for each hit of a search.
func readModelOf(t *testing.T, n *Node) (lines []string) {
	t.Helper()
	for _, p := range projectionOf(t, n.store.State(queryFolder())) {
		if !mayDiffer(p) {
			lines = append(lines, fmt.Sprintf("%c %x: %q", p.key[0], p.key[1:], p.value))
		}
	}

	found, err := n.readModel.Search(t.Context(), "garden", domain.Page{Limit: domain.MaxLimit})
	if err != nil {
		t.Fatal(err)
	}
	for _, hit := range found.Hits {
		lines = append(lines, fmt.Sprintf("search: %q", wire.Marshal(hit)))
	}
	return lines
}

// assertSameReadModel reports each line that only one of two read models has.
func assertSameReadModel(t *testing.T, got, want []string) {
	t.Helper()
	for _, line := range got {
		if !slices.Contains(want, line) {
			t.Errorf("extra: %.600s", line)
		}
	}
	for _, line := range want {
		if !slices.Contains(got, line) {
			t.Errorf("missing: %.600s", line)
		}
	}
}
