package node

import (
	"fmt"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/users"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// signUpAs creates an account named John. An empty handle is derived.
func signUpAs(t *testing.T, n *Node, local, handle string) (domain.User, error) {
	c := domain.SignUp{Email: local + "@example.org", Name: "John", Handle: handle, PasswordHash: "h"}
	c.ID, _ = n.users.UserID(t.Context(), c.Email, time.Now())
	return n.users.SignUp(t.Context(), c)
}

// signUpJohns creates accounts concurrently, spread over the nodes.
func signUpJohns(t *testing.T, nodes []*Node, count int) []domain.User {
	accounts := make([]domain.User, count)
	var all sync.WaitGroup
	for i := range accounts {
		all.Go(func() {
			var err error
			if accounts[i], err = signUpAs(t, nodes[i%len(nodes)], fmt.Sprint("john", i), ""); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	return accounts
}

// distinctHandles waits until the accounts have handles, and checks that no two look alike.
func distinctHandles(t *testing.T, n *Node, accounts []domain.User) (handles []string) {
	t.Helper()
	seen := map[string]bool{}
	for _, u := range accounts {
		eventually(t, "the account is found by its handle", func() bool {
			stored, _ := n.users.User(t.Context(), u.ID)
			found, err := n.readModel.UserByHandle(t.Context(), stored.Handle)
			u.Handle = stored.Handle
			return err == nil && found.ID == u.ID
		})
		if seen[domain.HandleSkeleton(u.Handle)] {
			t.Errorf("%s is not unique", u.Handle)
		}
		seen[domain.HandleSkeleton(u.Handle)], handles = true, append(handles, u.Handle)
	}
	return handles
}

// assignUnclaimed sends the second step of a handle change without the first.
func assignUnclaimed(t *testing.T, n *Node, user domain.ID, handle string) {
	const opAssignHandle = 106
	b, actor := &bench{T: t}, n.sys.Shard(users.Name, 0).Local()
	cmd, err := actor.Decode(opAssignHandle, wire.Marshal(domain.SetHandle{User: user, Handle: handle}))
	b.must(err)
	_, _, err = system.Command[domain.User](t.Context(), n.sys, users.Name, user.Slot(), opAssignHandle,
		cmd.(interface{ CommandMeta() *domain.Meta }))
	b.must(err)
}

// dropHandles stops a node, and leaves its accounts as they were before format 6.
func dropHandles(t *testing.T, n *Node) {
	t.Helper()
	const tableAccounts, tableClaims, tableSweep, keyUser = 'a', 'H', 'S', 1
	rewriteRows(t, n, users.Name, store.KindState, func(key shard.Key, value []byte) []byte {
		switch key.Table() {
		case tableClaims, tableSweep:
			return nil
		case tableAccounts:
			account := decodeRow[rawFields](t, value)
			u := decodeRow[domain.User](t, account[keyUser])
			u.Handle = ""
			account[keyUser] = wire.Marshal(&u)
			return wire.Marshal(account)
		}
		return value
	})
	deleteReadModel(t, n)
}

func TestHandlesSurviveUpgradeAndResharding(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	n := openShards(t, fs, 2)
	accounts := signUpJohns(t, []*Node{n}, 300) // more than one page for each shard
	waitIdle(t, n)
	dropHandles(t, n)
	n = openShards(t, fs, 2)
	handles := distinctHandles(t, n, accounts)
	b := &bench{T: t}
	mute := domain.SetMute{User: accounts[0].ID, Target: accounts[1].ID, Muted: true}
	b.must(second(n.users.SetMute(t.Context(), mute)))
	// A backup can have an account's handle without its claim, and in rare cases two accounts with one handle.
	handles[0] = "unclaimed"
	assignUnclaimed(t, n, accounts[0].ID, handles[0])
	assignUnclaimed(t, n, accounts[20].ID, handles[1])

	path, restored := filepath.Join(t.TempDir(), "backup"), vfs.NewMem()
	(&backupFixture{Node: n, t: t}).backup(path, "")
	closeNode(t, n)
	b.must(second(Restore(t.Context(), smallConfig(0), path, Restoration{Shards: 4}, quietOptions(t, restored))))
	n = openShards(t, restored, 0)
	b.must(n.users.SweepHandles(t.Context()))
	for i, handle := range distinctHandles(t, n, accounts[:21])[:20] {
		if _, err := signUpAs(t, n, "new", handle); domain.KindOf(err) != domain.Invalid || handle != handles[i] {
			t.Errorf("%s is now %s, and taking it returns %v", handles[i], handle, err)
		}
	}
	if muted, err := n.readModel.Mutes(t.Context(), mute.User); err != nil || !muted.Has(mute.Target) {
		t.Errorf("the rebuilt mute list is %v, %v", muted, err)
	}
}

func TestHandleHoldsEnd(t *testing.T) {
	t.Parallel()
	clock, b := &later{}, &bench{T: t}
	n := open(t, vfs.NewMem(), clock)
	renamed, renamedErr := signUpAs(t, n, "a", "former")
	deleted, deletedErr := signUpAs(t, n, "b", "gone")
	b.must(renamedErr)
	b.must(deletedErr)
	_, _, err := n.users.SetHandle(t.Context(), domain.SetHandle{User: renamed.ID, Handle: "current"})
	b.must(err)
	b.must(second(n.users.RemoveUser(t.Context(), domain.RemoveUser{User: deleted.ID, PasswordHash: "h"})))
	// Both sign-ups claim their handle and create no account, as if the node had crashed in between.
	b.kind(second(n.users.SignUp(t.Context(), domain.SignUp{ID: domain.ID{0, 1}, Email: "c@example.org",
		Handle: "abandoned"})), domain.Invalid)
	b.must(second(n.users.SignUp(t.Context(), domain.SignUp{ID: domain.NewID(renamed.ID.Slot(), time.Now(), 1),
		Email: renamed.Email, Name: "John", Handle: "discreet", Discreet: true})))

	for step, tc := range []struct {
		after time.Duration
		free  map[string]bool
	}{
		{0, map[string]bool{"abandoned": false}},
		{time.Hour, map[string]bool{"abandoned": true, "former": false, "gone": false}},
		{domain.HandleHold + time.Hour, map[string]bool{"former": true, "gone": true, "current": false, "discreet": false}},
	} {
		clock.by.Store(int64(tc.after))
		for handle, free := range tc.free {
			if _, err := signUpAs(t, n, fmt.Sprint(handle, step), handle); (err == nil) != free {
				t.Errorf("after %v, taking %s returns %v", tc.after, handle, err)
			}
		}
	}
}

func TestMuteListIsBounded(t *testing.T) {
	t.Parallel()
	n, b := openShards(t, vfs.NewMem(), 1), &bench{T: t}
	u := signUpJohns(t, []*Node{n}, 1)[0]
	mute := func(i int) error {
		target := domain.NewID(1, time.Time{}, uint64(i))
		return second(n.users.SetMute(t.Context(), domain.SetMute{User: u.ID, Target: target, Muted: true}))
	}
	for i := range domain.MaxMutes {
		b.must(mute(i))
	}
	b.kind(mute(domain.MaxMutes), domain.Conflict)
	b.must(mute(0))
}
