package node

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/backup"
	"ticketing/node/images"
	"ticketing/runtime/replica"
	"ticketing/runtime/store"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/storetest"
)

// twoSurvivors has the data directories of n1 and n2. n1 stopped early and has no users, and n2 has no tickets.
type twoSurvivors struct {
	fs     *storetest.Disk
	people []domain.User
	acked  map[domain.ID]domain.ID
	keyed  []domain.CreatePost
}

const otherSurvivor = "/n2"

func newTwoSurvivors(t *testing.T) (s twoSurvivors) {
	t.Helper()
	s.fs = storetest.NewDisk()
	w := newBackupFixture(t, openShards(t, s.fs, 1))
	if err := w.deliverAll(t.Context(), func(backup.Progress) {}); err != nil {
		t.Fatal(err)
	}
	s.people = w.users
	s.acked, s.keyed = w.written()
	closeNode(t, w.Node)
	data := smallConfig(1).Data
	copyDirectory(t, s.fs, data, "/early")

	n := openShards(t, s.fs, 1)
	v := newVisitor(t, n, s.people)
	v.post(rand.New(rand.NewPCG(15, 15)))
	_, later := v.written()
	s.keyed = append(s.keyed, later...)
	closeNode(t, n)
	offline(t, s.fs, 1, func(n *Node) { destroy(t, n, "tickets") })
	copyDirectory(t, s.fs, data, otherSurvivor)
	editRecord(t, s.fs, otherSurvivor, func(r *clusterRecord) { r.Node = "n2" })

	if err := s.fs.RemoveAll(data); err != nil {
		t.Fatal(err)
	}
	copyDirectory(t, s.fs, "/early", data)
	offline(t, s.fs, 1, func(n *Node) { destroy(t, n, "users") })
	return s
}

func destroy(t *testing.T, n *Node, service string) {
	t.Helper()
	i := slices.IndexFunc(n.services(), func(s serviceSpec) bool { return s.name == service })
	if err := replica.Destroy(n.store, service, store.NewShardID(n.services()[i].number, 0)); err != nil {
		t.Fatal(err)
	}
}

func copyDirectory(t *testing.T, fs vfs.FS, from, to string) {
	t.Helper()
	if _, err := vfs.Clone(fs, fs, from, to, vfs.CloneSync); err != nil {
		t.Fatal(err)
	}
	if err := store.SyncDir(fs, fs.PathDir(to)); err != nil {
		t.Fatal(err)
	}
}

func editRecord(t *testing.T, fs vfs.FS, dir string, edit func(*clusterRecord)) {
	t.Helper()
	r, _, err := readCluster(fs, dir)
	if err != nil {
		t.Fatal(err)
	}
	edit(&r)
	if err := writeCluster(fs, dir, r); err != nil {
		t.Fatal(err)
	}
}

// check starts the recovered node, which must have everything.
func (s twoSurvivors) check(t *testing.T, fs vfs.FS) {
	t.Helper()
	n := openShards(t, fs, 0)
	for _, post := range s.keyed {
		if _, err := n.Services().Posts.Post(t.Context(), post.ID); err != nil {
			t.Errorf("post %v: %v", post.ID, err)
		}
	}
	settled(t, n, s.people, s.acked, s.keyed)
	closeNode(t, n)
}

func TestRecoverKeepsTheBestOfAllSurvivors(t *testing.T) {
	t.Parallel()
	s := newTwoSurvivors(t)
	image := images.File{Upload: s.keyed[0].ID}
	if err := (images.Directory{FS: s.fs, Data: otherSurvivor}).Put(image, []byte("pixels")); err != nil {
		t.Fatal(err)
	}
	if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, s.fs), Recovery{}); err == nil ||
		!strings.Contains(err.Error(), "--with") {
		t.Fatalf("a recovery without the users' shard: %v", err)
	}

	how := Recovery{With: []string{otherSurvivor}}
	planned, err := Survey(smallConfig(0), quietOptions(t, s.fs), how)
	if err != nil {
		t.Fatal(err)
	}
	from := map[string]string{}
	for _, one := range planned.Shards {
		from[one.Service] = one.From
	}
	if from["users"] != "n2" || from["posts"] != "n2" || from["tickets"] != "n1" {
		t.Errorf("the shards come from %v", from)
	}

	if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, s.fs), how); err != nil {
		t.Fatal(err)
	}
	if data, err := (images.Directory{FS: s.fs, Data: smallConfig(0).Data}).Get(image); string(data) != "pixels" {
		t.Errorf("the other survivor's image is %q: %v", data, err)
	}
	s.check(t, s.fs)

	if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, s.fs), how); err == nil ||
		!strings.Contains(err.Error(), "predates a recovery") {
		t.Errorf("a second recovery with the old data: %v", err)
	}
}

func TestRecoverRefusesUnrelatedData(t *testing.T) {
	t.Parallel()
	s := newTwoSurvivors(t)
	copyDirectory(t, s.fs, otherSurvivor, "/foreign")
	editRecord(t, s.fs, "/foreign", func(r *clusterRecord) { r.Cluster = "another" })
	for dir, want := range map[string]string{
		"/foreign":          "belongs to cluster another",
		"/early":            "a second data directory of node n1",
		otherSurvivor + "/": "is named twice",
		"/nowhere":          "contains no cluster",
		smallConfig(0).Data: "the data directory of this node",
	} {
		how := Recovery{With: []string{otherSurvivor, dir}}
		if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, s.fs), how); err == nil ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", dir, err)
		}
	}
	if r, _, err := readCluster(s.fs, smallConfig(0).Data); err != nil || r.Recovery != nil {
		t.Errorf("a refused recovery has begun: %+v, %v", r, err)
	}
}

func TestRecoverWithOthersCrash(t *testing.T) {
	t.Parallel()
	s := newTwoSurvivors(t)
	how := Recovery{With: []string{otherSurvivor}}
	watched := &watchedFS{FS: s.fs, mem: s.fs, every: 1 << 30}
	how.Progress = func(string, string) { // the steps before only open the stores
		watched.mu.Lock()
		defer watched.mu.Unlock()
		watched.every = shortrun.Size(9, 25)
	}
	if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, syncedFS{watched}), how); err != nil {
		t.Fatal(err)
	}
	how.Progress = nil

	copying, later := 0, 0
	for i, image := range watched.take() {
		left := image.mount(t)
		r, _, err := readCluster(left, smallConfig(0).Data)
		switch {
		case err != nil:
			t.Fatal(err)
		case r.Recovery == nil: // it had finished
			continue
		case r.Recovery.Copying:
			copying++
			_, err := Recover(t.Context(), smallConfig(0), quietOptions(t, left), Recovery{EmptyMissing: true})
			if err == nil || !strings.Contains(err.Error(), "copying shards from n2") {
				t.Fatalf("crash %d: without the other survivor: %v", i, err)
			}
		default:
			if later++; later%4 != 1 { // TestRecoverCrash covers these steps
				continue
			}
		}

		if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, left), how); err != nil {
			t.Fatalf("crash %d: %v", i, err)
		}
		s.check(t, left)
	}
	if copying == 0 || later == 0 {
		t.Errorf("%d crashes came during the copying, and %d later", copying, later)
	}
}

func TestRecoverRefusesAnIncompleteCopy(t *testing.T) {
	t.Parallel()
	s := newTwoSurvivors(t)
	copyDirectory(t, s.fs, otherSurvivor, "/partial")
	if err := s.fs.RemoveAll("/partial/log"); err != nil {
		t.Fatal(err)
	}
	copyDirectory(t, s.fs, "/early/log", "/partial/log") // it ends before the state

	how := Recovery{With: []string{"/partial"}}
	if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, s.fs), how); err == nil ||
		!strings.Contains(err.Error(), "/partial/log is damaged") {
		t.Fatalf("a recovery with an incomplete copy: %v", err)
	}

	how.With = []string{otherSurvivor}
	if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, s.fs), how); err != nil {
		t.Fatal(err)
	}
	s.check(t, s.fs)
}
