package node

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/users"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/assert"
)

// inlineBookmarks stops a node, and stores its only user's bookmarks in one row, as format 10 did.
func inlineBookmarks(t *testing.T, n *Node, user domain.ID) {
	t.Helper()
	saved, err := n.query.Bookmarks(t.Context(), user)
	if err != nil {
		t.Fatal(err)
	}

	const tableHeaders, tableRows = 'b', 'k'
	rewriteRows(t, n, users.Name, store.KindState, func(key shard.Key, value []byte) []byte {
		switch key.Table() {
		case tableHeaders:
			return wire.Marshal(rawFields{1: wire.Marshal(user), 2: wire.Marshal(saved)})
		case tableRows:
			return nil
		}
		return value
	})
}

// Format 11 stores each bookmark in a row. The list keeps its order and its limit, also in a rebuilt read model.
func TestBookmarksSurviveFormat11(t *testing.T) {
	t.Parallel()
	fs, ctx := vfs.NewMem(), t.Context()
	n := openShards(t, fs, 2)
	b := &bench{T: t, users: n.Services().Users, at: time.Now().UTC().Truncate(time.Millisecond)}
	user := b.signUp("ada@example.org", "hash", domain.RoleUser).ID

	random := rand.New(rand.NewPCG(1, 2))
	var want []domain.ID
	set := func(item domain.ID, saved bool) error {
		_, err := n.users.SetBookmark(ctx, domain.SetBookmark{Meta: b.meta(), User: user, Item: item, Saved: saved})
		return err
	}
	add := func(count int) {
		for range count {
			want = append(want, domain.NewID(domain.Slot(random.IntN(domain.Slots)), b.at, random.Uint64()))
			b.must(set(want[len(want)-1], true))
		}
	}
	remove := func(i int) {
		b.must(set(want[i], false))
		b.must(set(want[i], false))
		want = slices.Delete(want, i, i+1)
	}
	check := func(when string) {
		t.Helper()
		waitIdle(t, n)
		saved, err := n.query.Bookmarks(ctx, user)
		b.must(err)
		var got []domain.ID
		for _, bookmark := range saved {
			got = append(got, bookmark.Item)
		}
		assert.Equal(t, "the bookmarks "+when, got, want)
	}

	add(5)
	remove(1)
	waitIdle(t, n)
	inlineBookmarks(t, n, user)
	deleteReadModel(t, n)
	n = openShards(t, fs, 2)
	check("in one row")

	b.must(set(want[0], true))
	remove(2)
	add(domain.MaxBookmarks - len(want))
	b.must(set(want[0], true))
	assert.Equal(t, "one more than the limit", domain.KindOf(set(user, true)), domain.Conflict)
	remove(0)
	remove(100)
	add(2)
	check("in their own rows")

	closeNode(t, n)
	deleteReadModel(t, n)
	n = openShards(t, fs, 2)
	check("after a rebuild")

	item := string(want[0][:])
	hasRow := func() bool {
		return strings.Contains(strings.Join(holding(t, n.store.State("users"), item), " "), fmt.Sprintf("%x", item))
	}
	assert.Equal(t, "a bookmark has a row", hasRow(), true)
	b.must(second(n.users.RemoveUser(ctx, domain.RemoveUser{Meta: b.meta(), User: user, PasswordHash: "hash"})))
	want = nil
	check("of a deleted account")
	assert.Equal(t, "a deleted account's bookmark has a row", hasRow(), false)
}
