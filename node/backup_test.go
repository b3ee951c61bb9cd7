package node

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/node/backup"
	"ticketing/test/testutil/cleanup"
	"ticketing/test/testutil/shortrun"
)

func openShards(t *testing.T, fs vfs.FS, shards int) *Node {
	t.Helper()
	copyTemplate(t, fs, shards)
	n, err := Open(t.Context(), smallConfig(shards), quietOptions(t, fs))
	if err != nil {
		t.Fatal(err)
	}
	closeAtEnd(t, n)
	return n
}

func closeNode(t *testing.T, n *Node) {
	t.Helper()
	if err := n.Close(context.Background()); err != nil {
		t.Error(err)
	}
}

func smallConfig(shards int) config.Config {
	cfg := config.Default()
	cfg.Dev, cfg.Data, cfg.Shards, cfg.Cache, cfg.MemTable = true, "/data", shards, 4, 1
	return cfg
}

func quietOptions(t *testing.T, fs vfs.FS) Options {
	return Options{compiler: compiler(), GoldenCache: &goldenCache, PasswordMemory: passwordMemory, FS: fs,
		Log: slog.New(slog.DiscardHandler), Fatal: func(err error) { t.Error(err) }}
}

// backupFixture is a node with users, and a record of their acknowledged writes.
type backupFixture struct {
	*Node
	t     *testing.T
	users []domain.User

	mu    sync.Mutex
	acked map[domain.ID]domain.ID // post or comment → author
	posts []domain.ID
	keyed []domain.CreatePost // commands sent with idempotency keys
}

// townHash is the password hash that all users share, because one hash costs as much as a hundred comments.
var townHash = sync.OnceValue(func() string {
	return account.HashPasswordWith("correct horse battery", passwordMemory)
})

func newBackupFixture(t *testing.T, n *Node) *backupFixture {
	w := &backupFixture{Node: n, t: t, acked: map[domain.ID]domain.ID{}}
	for i := range 6 {
		email := fmt.Sprintf("u%d@example.org", i)
		id, err := n.users.UserID(t.Context(), email, n.opts.Now())
		if err != nil {
			t.Fatal(err)
		}
		u, err := n.users.SignUp(t.Context(), domain.SignUp{ID: id, Email: email, Name: fmt.Sprintf("User %d", i),
			PasswordHash: townHash(), Roles: domain.RoleUser, Verified: true})
		if err != nil {
			t.Fatal(err)
		}
		w.users = append(w.users, u)
	}
	for i := range w.users {
		w.post(rand.New(rand.NewPCG(1, uint64(i))))
	}
	return w
}

func meta(r *rand.Rand) domain.Meta {
	at := time.Now().UTC().Truncate(time.Millisecond)
	return domain.Meta{ID: domain.NewCommandID(at, r.Uint64()), At: at, Fresh: true}
}

// post creates a post with an idempotency key.
func (w *backupFixture) post(r *rand.Rand) {
	w.t.Helper()
	u := w.users[r.IntN(len(w.users))]
	c := domain.CreatePost{Meta: meta(r), Author: domain.Author{ID: u.ID, Name: u.Name}, Title: "A title", Body: fmt.Sprint("A body of ", r.Uint32())}
	c.Meta.ID, c.Meta.Fresh = domain.KeyCommandID(u.ID, "POST /api/posts", fmt.Sprint("key", r.Uint64())), false
	c.ID = domain.NewID(domain.SlotOf(u.ID[:], c.Meta.ID[:]), c.Meta.At, r.Uint64())
	made, err := w.Services().Posts.CreatePost(w.t.Context(), c)
	if err != nil {
		w.t.Error(err)
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.acked[made.ID] = u.ID
	w.posts, w.keyed = append(w.posts, made.ID), append(w.keyed, c)
}

// comment comments on a random post. It does nothing if the comments service has not received that post yet.
func (w *backupFixture) comment(r *rand.Rand) {
	w.t.Helper()
	w.mu.Lock()
	post := w.posts[r.IntN(len(w.posts))]
	w.mu.Unlock()
	u := w.users[r.IntN(len(w.users))]
	m := meta(r)
	c := domain.CreateComment{Meta: m, ID: domain.NewID(post.Slot(), m.At, r.Uint64()), Post: post, Author: domain.Author{ID: u.ID, Name: u.Name}, Text: fmt.Sprint("A remark, ", r.Uint32())}
	made, err := w.Services().Comments.CreateComment(w.t.Context(), c)
	if domain.KindOf(err) == domain.NotFound {
		return
	}
	if err != nil {
		w.t.Error(err)
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.acked[made.ID] = u.ID
}

// busy runs concurrent writers until stop is called.
func (w *backupFixture) busy(seed uint64) (stop func()) {
	done := make(chan struct{})
	var people sync.WaitGroup
	for i := range 4 {
		r := rand.New(rand.NewPCG(seed, uint64(i)))
		people.Go(func() {
			for {
				select {
				case <-done:
					return
				default:
				}
				if r.IntN(10) == 0 {
					w.post(r)
				} else {
					w.comment(r)
				}
			}
		})
	}
	stop = sync.OnceFunc(func() { close(done); people.Wait() })
	cleanup.Add(w.t, stop)
	return stop
}

func (w *backupFixture) written() (map[domain.ID]domain.ID, []domain.CreatePost) {
	w.mu.Lock()
	defer w.mu.Unlock()
	acked := make(map[domain.ID]domain.ID, len(w.acked))
	for id, author := range w.acked {
		acked[id] = author
	}
	return acked, append([]domain.CreatePost(nil), w.keyed...)
}

// backup writes a backup to path. It includes the node's keys if passphrase is not empty.
func (w *backupFixture) backup(path, passphrase string) {
	w.t.Helper()
	var courier *backup.Courier
	recipient := ""
	if passphrase != "" {
		var err error
		if courier, err = backup.NewCourier(passphrase); err != nil {
			w.t.Fatal(err)
		}
		courier.Work = 10 // makes key derivation about a thousand times faster
		recipient = courier.Recipient()
	}
	b, err := w.backups.BeginBackup(w.t.Context(), recipient)
	if err != nil {
		w.t.Fatal(err)
	}
	defer b.Close()
	r, wr := io.Pipe()
	go func() { _ = wr.CloseWithError(b.WriteTar(wr)) }()
	out, err := backup.Create(path)
	if err != nil {
		w.t.Fatal(err)
	}
	if _, err := backup.Receive(r, out, courier, nil); err != nil {
		w.t.Fatal(err)
	}
}

// settled checks a restored node: every acknowledged write exists and has exactly one decision, and retried requests
// are deduplicated.
func settled(t *testing.T, n *Node, people []domain.User, acked map[domain.ID]domain.ID, keyed []domain.CreatePost) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 60*time.Second)
	defer cancel()
	if err := n.WaitIdle(ctx); err != nil {
		t.Fatal(err)
	}
	s := n.Services()
	for id, author := range acked {
		_, err := s.Comments.Comment(ctx, id)
		if domain.KindOf(err) == domain.NotFound {
			_, err = s.Posts.Post(ctx, id)
		}
		if err != nil {
			t.Fatalf("%v of %v was acknowledged: %v", id, author, err)
		}
	}
	items := 0
	for _, u := range people {
		items += decidedOnce(t, n, u)
	}
	if items < len(acked) {
		t.Errorf("%d items are there, %d were acknowledged", items, len(acked))
	}
	for _, c := range keyed {
		again := c
		again.ID[15]++ // another node would generate a different ID
		made, err := s.Posts.CreatePost(ctx, again)
		if err != nil || made.ID != c.ID {
			t.Errorf("a repeated request made %v, not %v (%v)", made.ID, c.ID, err)
		}
	}
	if _, err := n.CreateUser(ctx, people[0].Email, "Again", "correct horse battery", domain.RoleUser); domain.KindOf(err) != domain.Conflict {
		t.Errorf("an account is not found by its e-mail: %v", err)
	}
}

// decidedOnce checks that each of a user's posts and comments has one automatic decision, which is counted once. It
// returns their number.
func decidedOnce(t *testing.T, n *Node, u domain.User) (items int) {
	t.Helper()
	s := n.Services()
	var subjects []domain.ID
	p := domain.Page{Limit: domain.MaxLimit}
	for {
		f, err := s.Query.OwnPosts(t.Context(), u.ID, 0, p)
		if err != nil {
			t.Fatal(err)
		}
		for _, one := range f.Posts {
			if one.Post.Status == domain.Pending {
				t.Errorf("the post %v is pending", one.Post.ID)
			}
			subjects = append(subjects, one.Post.ID)
		}
		if p.After = f.Next; f.Next == "" {
			break
		}
	}
	p.After = ""
	for {
		f, err := s.Query.OwnComments(t.Context(), u.ID, 0, p)
		if err != nil {
			t.Fatal(err)
		}
		for _, one := range f.Comments {
			if one.Status == domain.Pending {
				t.Errorf("the comment %v is pending", one.ID)
			}
			subjects = append(subjects, one.ID)
		}
		if p.After = f.Next; f.Next == "" {
			break
		}
	}
	for _, id := range subjects {
		ds, err := s.Moderation.Decisions(t.Context(), u.ID, id)
		if err != nil || len(ds) != 1 {
			t.Errorf("%v has %d decisions (%v)", id, len(ds), err)
		}
	}
	r, err := s.Moderation.Record(t.Context(), u.ID, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got := int(r.Counts.Approved + r.Counts.Rejected + r.Counts.Held); got != len(subjects) {
		t.Errorf("%d decisions about %v's %d items count", got, u.Name, len(subjects))
	}
	return len(subjects)
}

// A backup taken under load can be restored into the same, a larger or a smaller number of shards.
func TestBackup(t *testing.T) {
	for _, tc := range []struct {
		name     string
		from, to int
		file     string
		secret   string
	}{
		{"as before", 2, 0, "b.tar.zst", "open sesame"},
		{"split", 2, 4, "b", ""},
		{"merge", 4, 1, "b.tar.zst", ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if tc.name == "merge" {
				shortrun.Skip(t, "backs up a busy node with four shards")
			}
			w := newBackupFixture(t, openShards(t, vfs.NewMem(), tc.from))
			stop := w.busy(7)
			eventually(t, "people write", func() bool { acked, _ := w.written(); return len(acked) > 300 })
			acked, keyed := w.written()
			path := filepath.Join(t.TempDir(), tc.file)
			waiting := domain.KeepMail{Mail: domain.Mail{ID: domain.ID{1}, Change: 1}}
			if err := w.Node.users.KeepMail(t.Context(), waiting); err != nil {
				t.Fatal(err)
			}
			w.backup(path, tc.secret)
			more := len(acked)
			eventually(t, "the cluster goes on", func() bool { acked, _ := w.written(); return len(acked) > more+100 })
			stop()
			kid, _ := w.Node.keys.Signing()
			set, err := w.control.RuleSet(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			cluster, people := w.record.Cluster, w.users
			closeNode(t, w.Node)

			fs := vfs.NewMem()
			r := Restoration{Shards: tc.to, Passphrase: tc.secret}
			out, err := Restore(t.Context(), smallConfig(0), path, r, quietOptions(t, fs))
			if err != nil {
				t.Fatal(err)
			}
			n := openShards(t, fs, 0)
			want := tc.to
			if want == 0 {
				want = tc.from
			}
			if n.cfg.Shards != want || n.record.Cluster == cluster || out.Cluster != n.record.Cluster {
				t.Errorf("%d shards of %s, restored %+v", n.cfg.Shards, n.record.Cluster, out)
			}
			if got, _ := n.keys.Signing(); (got == kid) != (tc.secret != "") {
				t.Errorf("the signing key is %s, and was %s", got, kid)
			}
			if got, err := n.control.RuleSet(t.Context()); err != nil || got.Generation != set.Generation {
				t.Errorf("generation %d, was %d (%v)", got.Generation, set.Generation, err)
			}
			if mails, err := n.users.Mails(t.Context(), time.Now()); err != nil || len(mails) != 0 {
				t.Errorf("mails of before the backup are sent again: %v, %v", mails, err)
			}
			settled(t, n, people, acked, keyed)
			v := newVisitor(t, n, people)
			v.post(rand.New(rand.NewPCG(9, 9)))
			acked2, _ := v.written()
			settled(t, n, people, acked2, nil)
		})
	}
}

// newVisitor returns a fixture for a node whose users already exist.
func newVisitor(t *testing.T, n *Node, people []domain.User) *backupFixture {
	return &backupFixture{Node: n, t: t, users: people, acked: map[domain.ID]domain.ID{}}
}

func eventually(t *testing.T, what string, cond func() bool) {
	t.Helper()
	pause := 2 * time.Millisecond
	tick := time.NewTicker(pause)
	defer tick.Stop()
	for end := time.Now().Add(3 * time.Minute); !cond(); <-tick.C {
		if time.Now().After(end) {
			t.Fatalf("never: %s", what)
		}
		pause = min(pause+time.Millisecond, 50*time.Millisecond) // back off, because polling competes for the CPU
		tick.Reset(pause)
	}
}

// Restore does not touch a non-empty directory, and creates nothing after a wrong passphrase or from a damaged backup.
func TestRestoreRefuses(t *testing.T) {
	w := newBackupFixture(t, openShards(t, vfs.NewMem(), 1))
	path := filepath.Join(t.TempDir(), "b")
	w.backup(path, "open sesame")
	plain := filepath.Join(t.TempDir(), "plain")
	w.backup(plain, "")
	try := func(fs vfs.FS, path string, r Restoration) error {
		_, err := Restore(t.Context(), smallConfig(0), path, r, quietOptions(t, fs))
		return err
	}
	fs := vfs.NewMem()
	for name, err := range map[string]error{
		"a wrong passphrase": try(fs, path, Restoration{Passphrase: "open barley"}),
		"no keys":            try(fs, plain, Restoration{Passphrase: "open sesame"}),
		"three shards":       try(fs, path, Restoration{Shards: 3}),
		"no backup":          try(fs, filepath.Join(path, "nowhere"), Restoration{}),
	} {
		if err == nil {
			t.Errorf("%s was taken", name)
		}
	}
	if names, _ := fs.List("/data"); len(names) != 0 {
		t.Errorf("a refused restore left %v", names)
	}
	if err := try(w.opts.FS, path, Restoration{}); err == nil {
		t.Error("a cluster was restored over")
	}
	if err := fs.MkdirAll("/data/precious", 0o700); err != nil {
		t.Fatal(err)
	}
	if err := try(fs, path, Restoration{}); err == nil {
		t.Error("a directory with something in it was taken")
	}
}

// deliverAll waits for events to frozen shards, and for the events that they cause.
func TestDeliverAll(t *testing.T) {
	w := newBackupFixture(t, openShards(t, vfs.NewMem(), 2))
	b := clusterSource{w.backups, t.Context()}
	for i := range 2 {
		s := backup.Shard{Service: "moderation", Number: 4, Index: i}
		if err := b.Freeze(t.Context(), s, "somebody", time.Now().Add(time.Second)); err != nil {
			t.Fatal(err)
		}
	}
	for i := range uint64(20) {
		w.post(rand.New(rand.NewPCG(31, i)))
	}
	if err := w.deliverAll(t.Context(), func(backup.Progress) {}); err != nil {
		t.Fatal(err)
	}
	acked, _ := w.written()
	for id := range acked {
		if p, err := w.Services().Posts.Post(t.Context(), id); err != nil || p.Status == domain.Pending {
			t.Errorf("%v is %v (%v)", id, p.Status, err)
		}
	}
}
