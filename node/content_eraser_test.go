package node

import (
	"context"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/node/jobs"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/storetest"
)

// A prolificAuthor has more than a page of comments and two topics, on a site that has other content too.
type prolificAuthor struct {
	t   *testing.T
	id  domain.ID
	api *client.Client // of an operator
}

const prolificComments = domain.MaxLimit + 20

var allContent = domain.ContentErasure{Comments: true, Posts: true}

func newProlificAuthor(t *testing.T, n *Node) prolificAuthor {
	t.Helper()
	a := prolificAuthor{t: t}
	a.must(second(n.CreateUser(t.Context(), scenarioEmail, "Root", scenarioSecret, domain.RoleOperator)))
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	a.must(err)
	go func() { _ = n.Serve(ln) }() // ends with the node
	a.api, err = client.New("http://"+ln.Addr().String(), client.Options{})
	a.must(err)
	a.must(a.api.SignIn(t.Context(), scenarioEmail, scenarioSecret))

	rows := []client.Row{
		{Type: "user", Key: "robin", Name: "Robin"},
		{Type: "user", Key: "kim", Name: "Kim"},
		{Type: "post", Key: "gardens", Author: "kim", Title: "Gardens", Body: "About gardens.", Status: "approved"},
		{Type: "post", Key: "shed", Author: "robin", Title: "Shed", Body: "On Elm Street.", Status: "approved"},
		{Type: "post", Key: "pond", Author: "robin", Title: "Pond", Body: "On Elm Street.", Status: "rejected"},
	}
	for i := range prolificComments {
		rows = append(rows, client.Row{
			Type:   "comment",
			Key:    fmt.Sprint(i),
			Post:   "gardens",
			Author: "robin",
			Text:   fmt.Sprint("Elm Street ", i),
			Status: "approved",
		})
	}
	imported, err := a.api.Import(t.Context(), rows)
	a.must(err)
	a.id = imported[0].ID
	eventually(t, "the import is visible", func() bool { return a.items(n) == prolificComments+2 })
	return a
}

func (a prolificAuthor) must(err error) {
	a.t.Helper()
	if err != nil {
		a.t.Fatal(err)
	}
}

// deleteAccount sends only the first command of the request, as a gateway does that dies right afterward.
func (a prolificAuthor) deleteAccount(n *Node, content domain.ContentErasure) {
	a.t.Helper()
	a.must(second(n.users.DeleteAccount(a.t.Context(), jobs.Operator, domain.RemoveUser{User: a.id, Erasure: content})))
}

func (a prolificAuthor) items(n *Node) (count int) {
	items, err := n.query.AuthorItems(a.t.Context(), a.id)
	a.must(err)
	for _, byStatus := range []map[string]int{items.Posts, items.Comments} {
		for _, some := range byStatus {
			count += some
		}
	}
	return count
}

// awaitErased waits for the end of the job, and checks that it has deleted the author's content and no other.
func (a prolificAuthor) awaitErased(n *Node) {
	a.t.Helper()
	eventually(a.t, "the erasure is finished", func() bool {
		ctx, cancel := context.WithTimeout(a.t.Context(), time.Second)
		defer cancel()
		return n.Services().ContentEraser.AwaitErasure(ctx, a.id)
	})
	assert.Equal(a.t, "the items left", a.items(n), 0)
	assert.Equal(a.t, "the jobs check", jobsCheck(n).Summary, "No background job is stopped.")

	feed, err := n.query.Feed(a.t.Context(), domain.Viewer{}, domain.Page{})
	if err != nil || len(feed.Posts) != 1 || feed.Posts[0].Post.Title != "Gardens" {
		a.t.Errorf("the feed is %+v, %v", feed, err)
	}
}

// stallAtTopics deletes the account, and runs its erasure on n. That deletes the comments, and hangs until n stops.
func (a prolificAuthor) stallAtTopics(n *Node) {
	a.t.Helper()
	n.jobs.Close(a.t.Context()) // the node's own runner starts no more jobs
	a.deleteAccount(n, allContent)

	r := n.newJobRunner()
	r.Guard = jobs.New(n.name, n.control, n.log)
	r.Query = n.query
	r.ReadModel = withoutTopics{n.readModel, n.life}
	job := r.ContentErasure()
	job.Wake = nil
	r.Start(n.life, job)
	eventually(a.t, "the comments are deleted", func() bool { return a.items(n) <= 2 })
}

// withoutTopics is a read model that lists no author's topics before its context ends.
type withoutTopics struct {
	jobs.ReadModel
	life context.Context
}

func (m withoutTopics) OwnItemIDs(author domain.ID, kind domain.ItemKind, p domain.Page) ([]domain.ID, string, error) {
	if kind == domain.KindPost {
		<-m.life.Done()
		return nil, "", m.life.Err()
	}
	return m.ReadModel.OwnItemIDs(author, kind, p)
}

func jobsCheck(n *Node) domain.HealthCheck {
	all := n.health.CheckHealth(n.life).Checks
	return all[slices.IndexFunc(all, func(c domain.HealthCheck) bool { return c.Name == domain.CheckJobs })]
}

func TestContentErasureSurvivesAPowerLoss(t *testing.T) {
	t.Parallel()
	disk := storetest.NewDisk()
	n := openShards(t, disk, 1)
	a := newProlificAuthor(t, n)
	a.stallAtTopics(n)

	person, err := a.api.Person(t.Context(), a.id)
	if err != nil || person.Erasure == nil || person.Erasure.Remaining != 2 {
		t.Errorf("the progress is %+v, %v", person.Erasure, err)
	}
	if check := jobsCheck(n); check.State != domain.HealthOK || !strings.HasSuffix(check.Detail, ": 2.") {
		t.Errorf("the status is %+v", check)
	}

	image := newCrashImage(disk)
	closeNode(t, n)

	restarted, err := Open(t.Context(), smallConfig(1), quietOptions(t, image.mount(t)))
	a.must(err)
	closeAtEnd(t, restarted)
	a.awaitErased(restarted)
}

func TestContentErasureContinuesAfterARestore(t *testing.T) {
	t.Parallel()
	n := openShards(t, vfs.NewMem(), 1)
	a := newProlificAuthor(t, n)
	a.must(a.api.DeletePerson(t.Context(), a.id, client.PersonDeletion{Posts: true}))
	assert.Equal(t, "the items left", a.items(n), prolificComments)

	n.jobs.Close(t.Context()) // this process starts no more jobs
	a.must(n.Services().ContentEraser.StartErasure(t.Context(), a.id, allContent))
	path := filepath.Join(t.TempDir(), "backup")
	(&backupFixture{Node: n, t: t}).backup(path, "")
	closeNode(t, n)

	fs := vfs.NewMem()
	a.must(second(Restore(t.Context(), smallConfig(0), path, Restoration{Shards: 2}, quietOptions(t, fs))))
	a.awaitErased(openShards(t, fs, 0))
}

// Format 10 stored no erasure with a deleted account. The server cannot know whether the operator chose to keep the
// content, so it erases nothing by itself.
func TestContentOfAnAccountThatWasDeletedWithoutAnErasure(t *testing.T) {
	t.Parallel()
	n := openShards(t, vfs.NewMem(), 2)
	a := newProlificAuthor(t, n)

	a.deleteAccount(n, domain.ContentErasure{})
	waitIdle(t, n)
	assert.Equal(t, "the items left", a.items(n), prolificComments+2)

	listed, err := a.api.People(t.Context(), client.PeopleFilter{Who: "deleted"}, client.Page{})
	if err != nil || len(listed.Items) != 1 || listed.Items[0].ID != a.id || listed.Items[0].Erasure != nil {
		t.Fatalf("the deleted accounts are %+v, %v", listed, err)
	}
	a.must(a.api.DeletePerson(t.Context(), a.id, client.PersonDeletion{Comments: true, Posts: true}))
	a.awaitErased(n)
}

// Format 11 cannot store a placeholder, so the topic waits instead of taking the reply along.
func TestErasureOfAnAnsweredTopicWaitsForFormat12(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	closeNode(t, program{newest: domain.FloorFormat}.open(t, fs))
	n := program{newest: domain.Format12}.open(t, fs)
	a := newProlificAuthor(t, n)

	own, err := n.readModel.OwnPosts(t.Context(), a.id, domain.Approved, domain.Page{})
	a.must(err)
	shed := own.Posts[0].Post.ID
	a.must(second(a.api.CreateComment(t.Context(), "", shed, domain.ID{}, "What a fine shed.")))
	eventually(t, "the reply is published", func() bool {
		published, _ := n.readModel.CommentsByOthers(shed)
		return published == 1
	})

	a.deleteAccount(n, allContent)
	eventually(t, "all but the answered topic is erased", func() bool { return a.items(n) == 1 })

	raised(t, n, domain.Format12)
	eventually(t, "the topic is erased too", func() bool { return a.items(n) == 0 })
	thread, err := a.api.Thread(t.Context(), shed, client.Page{})
	a.must(err)
	assert.Equal(t, "the thread", []any{thread.Post.Placeholder, len(thread.Comments)}, []any{true, 1})
}

func TestErasureKeepsWhatWasSelectedDuringItsPass(t *testing.T) {
	t.Parallel()
	n := openShards(t, vfs.NewMem(), 1)
	a := newProlificAuthor(t, n)
	onlyComments := domain.ContentErasure{Comments: true}
	assert.Equal(t, "erasing the content of an existing account",
		domain.KindOf(n.users.StartErasure(t.Context(), a.id, onlyComments)), domain.Conflict)

	n.jobs.Close(t.Context())
	a.deleteAccount(n, onlyComments)
	a.must(n.users.StartErasure(t.Context(), a.id, domain.ContentErasure{Posts: true}))
	a.must(n.users.FinishErasure(t.Context(), a.id, onlyComments))
	if u, err := n.users.User(t.Context(), a.id); err != nil || u.Erasure.Comments || !u.Erasure.Posts {
		t.Errorf("the erasure is %+v, %v", u.Erasure, err)
	}
}
