package node

import (
	"errors"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/fxamacker/cbor/v2"

	"ticketing/actors/moderation"
	"ticketing/actors/users"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
	"ticketing/test/compat/fixtures"
)

// unpackReleasedData returns the directory of a fixture, such as "c03cc67-alone".
func unpackReleasedData(t *testing.T, fixture string) string {
	t.Helper()
	dir := t.TempDir()
	if err := fixtures.Unpack("../test/compat/fixtures/testdata/"+fixture+".tar.zst", dir); err != nil {
		t.Fatal(err)
	}
	return dir
}

// openReleasedData starts a standalone node in the directory of a fixture.
func openReleasedData(t *testing.T, dir string) *Node {
	t.Helper()
	cfg, err := config.Load(filepath.Join(dir, "n1.yaml"), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	cfg.Data = filepath.Join(dir, filepath.Base(cfg.Data))

	n, err := Open(t.Context(), cfg, quietOptions(t, vfs.Default))
	if err != nil {
		t.Fatal(err)
	}
	closeAtEnd(t, n)
	return n
}

// restoreReleasedBackup starts a node from the backup in a fixture's directory.
func restoreReleasedBackup(t *testing.T, dir string) *Node {
	t.Helper()
	fs := vfs.NewMem()
	path := filepath.Join(dir, "backup", fixtures.BackupFile)
	if _, err := Restore(t.Context(), smallConfig(0), path, Restoration{}, quietOptions(t, fs)); err != nil {
		t.Fatal(err)
	}
	return openShards(t, fs, 0)
}

// A rowChange returns the value that an earlier release would have stored, or nil for no row.
type rowChange func(key shard.Key, value []byte) []byte

// rewriteRows stops a standalone node, and changes the rows of one kind in all shards of a service.
func rewriteRows(t *testing.T, n *Node, service string, kind store.Kind, change rowChange) {
	t.Helper()
	closeNode(t, n)
	s, err := store.Open(n.storeOptions(n.cfg))
	if err != nil {
		t.Fatal(err)
	}

	all := n.services()
	spec := all[slices.IndexFunc(all, func(s serviceSpec) bool { return s.name == service })]
	db := s.State(service)
	for i := range spec.shards {
		lo, hi := store.KindRange(store.NewShardID(spec.number, i), kind)
		it, iterErr := db.NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
		if iterErr != nil {
			t.Fatal(iterErr)
		}
		for ok := it.First(); ok; ok = it.Next() {
			if value := change(it.Key()[len(lo):], it.Value()); value != nil {
				err = errors.Join(err, db.Set(it.Key(), value, pebble.NoSync))
			} else {
				err = errors.Join(err, db.Delete(it.Key(), pebble.NoSync))
			}
		}
		err = errors.Join(err, it.Close())
	}

	if err := errors.Join(err, s.Close()); err != nil {
		t.Fatal(err)
	}
}

// rawFields are the encoded fields of a stored struct, by CBOR key.
type rawFields map[int]cbor.RawMessage

func decodeRow[T any](t *testing.T, value []byte) (row T) {
	t.Helper()
	if err := wire.Unmarshal(value, &row); err != nil {
		t.Fatal(err)
	}
	return row
}

// rewriteEvidence stops a standalone node, and changes each evidence row with its item.
func rewriteEvidence(t *testing.T, n *Node, change func(evidence rawFields, item *domain.Item)) {
	t.Helper()
	const tableEvidence, keyItem = 'e', 1
	rewriteRows(t, n, moderation.Name, store.KindState, func(key shard.Key, value []byte) []byte {
		if key.Table() != tableEvidence {
			return value
		}
		evidence := decodeRow[rawFields](t, value)
		item := decodeRow[domain.Item](t, evidence[keyItem])
		change(evidence, &item)
		evidence[keyItem] = wire.Marshal(&item)
		return wire.Marshal(evidence)
	})
}

// deleteReadModel makes a stopped node rebuild its read model at the next start.
func deleteReadModel(t *testing.T, n *Node) {
	t.Helper()
	if err := n.opts.FS.RemoveAll(n.opts.FS.PathJoin(n.cfg.Data, queryFolder())); err != nil {
		t.Fatal(err)
	}
}

// withoutOperation changes a service into one from before an operation existed.
func withoutOperation(spec shard.Spec, op uint16) shard.Spec {
	spec.Handlers = slices.DeleteFunc(spec.Handlers, func(h shard.Handler) bool {
		return reflect.ValueOf(h).FieldByName("code").Uint() == uint64(op)
	})
	return spec
}

// withoutBackfill changes a service into one that never begins its indexes.
func withoutBackfill(spec shard.Spec) shard.Spec { return withoutOperation(spec, shard.OpBackfill) }

// openWithUserHandler starts a standalone node whose moderation service has an earlier release's handler for changes
// of accounts.
func openWithUserHandler(t *testing.T, fs vfs.FS, handle func(tx *shard.Tx, u *domain.User)) *Node {
	t.Helper()
	opts := quietOptions(t, fs)
	opts.wrapModeration = func(spec shard.Spec) shard.Spec {
		i := slices.IndexFunc(spec.Subscriptions, func(s shard.Subscription) bool { return s.Producer == users.Name })
		spec.Subscriptions[i].On[domain.EvUserChanged] = shard.On(
			func(tx *shard.Tx, _ *domain.Event, e *domain.UserChanged) error {
				handle(tx, &e.User)
				return nil
			})
		return spec
	}

	copyTemplate(t, fs, 2)
	n, err := Open(t.Context(), smallConfig(2), opts)
	if err != nil {
		t.Fatal(err)
	}
	closeAtEnd(t, n)
	return n
}
