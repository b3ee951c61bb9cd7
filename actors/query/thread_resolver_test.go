package query

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
)

// mergeWorld changes a few posts, their comments and their merges at random.
type mergeWorld struct {
	rng      *rand.Rand
	now      time.Time
	posts    []domain.Post
	merges   map[domain.ID]domain.ThreadMerged
	comments []domain.Comment
}

func (w *mergeWorld) step() domain.EventData {
	w.now = w.now.Add(time.Second)
	published := domain.Content{Rev: 1, ShownRev: 1, Moved: 1, Status: domain.Approved, CreatedAt: w.now}
	if len(w.posts) < 6 {
		w.posts = append(w.posts, domain.Post{ID: domain.NewID(domain.Slot(w.rng.IntN(3)), w.now, 1), Author: ann,
			Content: published, Embedded: w.rng.IntN(3) == 0})
		return &domain.PostCreated{Post: w.posts[len(w.posts)-1]}
	}
	post := &w.posts[w.rng.IntN(len(w.posts))]
	switch n := w.rng.IntN(100); {
	case n < 35:
		e := domain.ThreadMerged{Thread: post.ID}
		if into := w.posts[w.rng.IntN(len(w.posts))].ID; into != post.ID {
			e.Into, e.NotifiedAt = into, w.now
		}
		w.merges[post.ID] = e
		return &e
	case n < 55 && !post.Deleted:
		post.Moved, post.Deleted = post.Moved+1, n < 37
		post.ImportUndone = n == 35
		post.Removed, post.ShownRev = post.ShownRev == 1, 1-post.ShownRev
		return &domain.PostEdited{Post: *post}
	case n < 65 && len(w.comments) > 0:
		c := &w.comments[w.rng.IntN(len(w.comments))]
		c.Moved, c.Deleted = c.Moved+1, true
		return &domain.CommentDeleted{Comment: *c}
	}
	w.comments = append(w.comments, domain.Comment{ID: domain.NewID(post.ID.Slot(), w.now, 2), Post: post.ID,
		Author: []domain.Author{bob, cy}[w.rng.IntN(2)], Content: published})
	return &domain.CommentCreated{Comment: w.comments[len(w.comments)-1]}
}

// rebuild loads the current state into a new projection, in random order.
func (w *mergeWorld) rebuild(t *testing.T) *Projection {
	var events []domain.EventData
	for _, post := range w.posts {
		merge := w.merges[post.ID]
		merge.Thread = post.ID
		events = append(events, &domain.PostCreated{Post: post}, &merge)
	}
	for _, c := range w.comments {
		events = append(events, &domain.CommentCreated{Comment: c})
	}
	w.rng.Shuffle(len(events), func(i, j int) { events[i], events[j] = events[j], events[i] })
	p := openEmpty(t)
	for _, e := range events {
		push(t, p, fromPosts, e)
	}
	return p
}

// describeThreads checks that the lists agree about each thread, and returns what a visitor and Ann see.
func describeThreads(t *testing.T, p *Projection) (out string) {
	list, err := p.Topics(t.Context(), domain.Scope{Spaces: []domain.SpaceAccess{{}}}, domain.Page{Active: true})
	for i, topic := range list.Topics {
		id := topic.Post.ID
		tree, _ := p.Tree(t.Context(), domain.Viewer{}, id, domain.TreeRequest{Limit: domain.MaxLimit})
		flat, _ := p.Thread(t.Context(), domain.Viewer{}, id, domain.Page{Limit: domain.MaxLimit})
		if len(tree.Rows) != int(topic.Comments) || len(flat.Comments) != len(tree.Rows) ||
			i > 0 && !topic.ActiveAt.Before(list.Topics[i-1].ActiveAt) {
			t.Fatalf("topic %d is %+v, with %d rows and %d comments", i, topic, len(tree.Rows), len(flat.Comments))
		}
		out += fmt.Sprintln(p.ThreadOf(id), topic.Comments, topic.ActiveAt, topic.Participants, len(tree.MergedPosts))
	}
	unread, unreadErr := p.Unread(t.Context(), ann.ID, began)
	return fmt.Sprint(out, unread, err, unreadErr)
}

func TestMergedThreadsEqualARebuild(t *testing.T) {
	for seed := range uint64(shortrun.Size(12, 2)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w := mergeWorld{rng: rand.New(rand.NewPCG(seed, 6)), now: began,
				merges: map[domain.ID]domain.ThreadMerged{}}
			p, followed := openEmpty(t), ""
			for range 30 {
				batch := make([]domain.EventData, 1+w.rng.IntN(3))
				for i := range batch {
					batch[i] = w.step()
				}
				push(t, p, fromPosts, batch...)
				followed = describeThreads(t, p)
			}
			if rebuilt := describeThreads(t, w.rebuild(t)); rebuilt != followed {
				t.Errorf("after the events:\n%s\nafter a rebuild:\n%s", followed, rebuilt)
			}
		})
	}
}

// mergeChain publishes n posts, and merges each into the next.
func mergeChain(t testing.TB, p *Projection, n int) (posts []domain.Post) {
	for i := range n {
		posts = append(posts, domain.Post{ID: domain.NewID(1, began, uint64(i)), Embedded: true,
			Content: content(1, 1, domain.Approved, 1)})
		if push(t, p, fromPosts, &domain.PostCreated{Post: posts[i]}); i > 0 {
			push(t, p, fromPosts, &domain.ThreadMerged{Thread: posts[i-1].ID, Into: posts[i].ID})
		}
	}
	return posts
}

func TestChainSkipsAnUndoneImport(t *testing.T) {
	p := openEmpty(t)
	posts := mergeChain(t, p, 3)
	posts[1].Deleted, posts[1].ImportUndone, posts[1].Moved = true, true, 2
	push(t, p, fromPosts, &domain.PostDeleted{Post: posts[1]})
	if thread := p.ThreadOf(posts[0].ID); thread.Root != posts[2].ID || len(thread.Merged) != 1 {
		t.Errorf("%+v", thread)
	}
}

// A page reloads when a hint names its post, so the hints about merged comments must name the root.
func TestHintsNameTheWatchedThread(t *testing.T) {
	p := openEmpty(t)
	posts := mergeChain(t, p, 2)
	comment := domain.Comment{ID: domain.NewID(1, began, 9), Post: posts[0].ID, Content: posts[0].Content}
	w, err := p.Watch(domain.Interest{Post: posts[1].ID}, "")
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	push(t, p, fromPosts, &domain.CommentCreated{Comment: comment})
	changes, err := w.Next(t.Context())
	want := []domain.Hint{{Kind: domain.HintComment, ID: comment.ID, Post: posts[1].ID},
		{Kind: domain.HintFeed, ID: posts[1].ID}}
	if err != nil || !slices.Equal(changes.Hints, want) {
		t.Errorf("got %+v, want %+v; %v", changes, want, err)
	}
}
