package node

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// holding lists the values of a database that hold a text.
func holding(t *testing.T, db *pebble.DB, text string) (keys []string) {
	t.Helper()
	it, err := db.NewIter(nil)
	if err != nil {
		t.Fatal(err)
	}
	for it.First(); it.Valid(); it.Next() {
		if bytes.Contains(it.Key(), []byte(text)) || bytes.Contains(it.Value(), []byte(text)) {
			keys = append(keys, fmt.Sprintf("%x", it.Key()))
		}
	}
	if err := errors.Join(it.Error(), it.Close()); err != nil {
		t.Fatal(err)
	}
	return keys
}

// TestDeletedMeansDeleted: a day after a post and an account were deleted, nothing of them is left where nobody writes any more: in the state, which is
// what backups have, in the logs, and in files. One with a write-ahead log may wait to be written over.
func TestDeletedMeansDeleted(t *testing.T) {
	const mark = "sesame"
	clock, fs, r := &later{}, vfs.NewMem(), rand.New(rand.NewPCG(1, 0))
	n := open(t, fs, clock)
	b := &bench{T: t, users: n.Services().Users, at: clock.now().UTC().Truncate(time.Millisecond)}
	u := b.signUp(mark+"@example.org", mark, domain.RoleUser)
	c := domain.CreatePost{Meta: b.meta(), Author: domain.Author{ID: u.ID, Name: mark}, Title: "Open", Body: mark}
	c.Meta.ID = domain.KeyCommandID(u.ID, "POST /api/posts", "key")
	c.ID = domain.NewID(domain.SlotOf(u.ID[:]), c.At, r.Uint64())
	_, err := n.Services().Posts.CreatePost(t.Context(), c)
	b.must(err)
	waitIdle(t, n)
	if p, err := n.Services().Posts.Post(t.Context(), c.ID); err != nil || p.Status == domain.Pending {
		t.Fatalf("the post is %v: %v", p.Status, err)
	}
	m := domain.CreateComment{Meta: b.meta(), Author: c.Author, Post: c.ID, Text: mark}
	m.ID = domain.NewID(c.ID.Slot(), m.At, r.Uint64())
	b.must(second(n.Services().Comments.CreateComment(t.Context(), m)))
	gone := domain.DeleteItem{Meta: b.meta(), ID: m.ID, By: domain.Principal{ID: u.ID, Roles: u.Roles},
		IfMatch: domain.AnyMatch}
	b.must(second(n.Services().Comments.DeleteComment(t.Context(), gone)))
	gone.Meta, gone.ID = b.meta(), c.ID
	_, err = n.Services().Posts.DeletePost(t.Context(), gone)
	b.must(err)
	_, err = n.Services().Users.RemoveUser(t.Context(), domain.RemoveUser{Meta: b.meta(), User: u.ID, PasswordHash: mark})
	b.must(err)

	clock.by.Add(int64(26 * time.Hour))
	for _, s := range n.services() {
		eventually(t, s.name+" has forgotten", func() bool {
			for _, g := range n.replicas() {
				g.actor.Tidy()
			}
			return len(holding(t, n.store.State(s.name), mark)) == 0
		})
	}
	for range 2 { // as it happens twice within the day
		b.must(n.forget(t.Context()))
	}
	if left := holding(t, n.store.Log(), mark); len(left) > 0 {
		t.Errorf("the logs hold %q", left)
	}
	eventually(t, "no file holds it", func() bool { // those that a database has replaced go a moment later
		held := false
		eachFile(t, fs, "/data", func(path string, content []byte) {
			held = held || bytes.Contains(content, []byte(mark)) && !strings.HasSuffix(path, ".log")
		})
		return !held
	})
}

func eachFile(t *testing.T, fs vfs.FS, dir string, each func(path string, content []byte)) {
	t.Helper()
	names, err := fs.List(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		path := filepath.Join(dir, name)
		info, err := fs.Stat(path)
		switch {
		case errors.Is(err, os.ErrNotExist): // the databases go on working
		case err != nil:
			t.Fatal(err)
		case info.IsDir():
			eachFile(t, fs, path, each)
		default:
			f, err := fs.Open(path)
			if err != nil {
				continue
			}
			content, err := io.ReadAll(f)
			if err := errors.Join(err, f.Close()); err != nil {
				t.Fatal(err)
			}
			each(path, content)
		}
	}
}
