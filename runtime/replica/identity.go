package replica

import (
	"errors"
	"fmt"
	"strings"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/runtime/store"
)

// Keys that this package adds to Raft's stable store.
var (
	idName      = []byte("ReplicaID") // ID of the replica that owns the data
	removalName = []byte("Removing")  // the same ID, while Destroy is in progress
)

// StoredID returns the ID of the replica that owns a shard's data on this node, and whether any data exists, including
// the remains of an interrupted [Destroy]. The ID is empty for data that predates stored IDs, whose replica ID is the
// node's name.
func StoredID(st *store.Node, shard store.ShardID) (id string, found bool, err error) {
	for _, name := range [][]byte{removalName, idName} {
		id, found, err = readString(st.Log(), store.StableKey(shard, name))
		if found || err != nil {
			return id, found, err
		}
	}
	lo, hi := store.ShardRange(shard)
	it, err := st.Log().NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: hi})
	if err != nil {
		return "", false, err
	}
	found = it.First()
	return "", found, errors.Join(it.Error(), it.Close())
}

func readString(db *pebble.DB, key []byte) (string, bool, error) {
	v, c, err := db.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return "", false, nil
	}
	if err != nil {
		return "", false, err
	}
	defer c.Close()
	return string(v), true, nil
}

// checkOwner rejects data that belongs to another replica or is partly removed. An ID is never reused, because the
// group may rely on the votes and entries that were acknowledged under it.
func (r *Replica) checkOwner() error {
	c := &r.cfg
	_, removing, err := readString(c.Store.Log(), store.StableKey(c.Shard, removalName))
	if err != nil {
		return err
	}

	id, found, err := StoredID(c.Store, c.Shard)
	switch {
	case err != nil:
		return err
	case removing:
		return fmt.Errorf("the removal of replica %s was interrupted and must be finished first", orNode(id, c.Node))
	case found && orNode(id, c.Node) != c.ID:
		return fmt.Errorf("this data belongs to replica %s, not %s", orNode(id, c.Node), c.ID)
	}
	return nil
}

// orNode returns the stored ID, or the node's name if there is none.
func orNode(id, node string) string { return cmpOr(id, node) }

// claim records this replica as the owner of the data.
func (r *Replica) claim() error {
	id, err := r.log.Get(idName)
	if err != nil || string(id) == r.cfg.ID {
		return err
	}
	return r.log.Set(idName, []byte(r.cfg.ID))
}

// Destroy durably removes all data of a closed replica from this node, so that another replica can be opened in its
// place. It is idempotent. If a crash interrupts it, the replica cannot be opened, and another call completes the
// removal.
//
// Destroy syncs a removal marker, removes received snapshots, deletes and flushes the state, and finally deletes the
// log, the remaining records and the marker in one synced batch.
func Destroy(st *store.Node, service string, shard store.ShardID) error {
	if err := destroy(st, service, shard); err != nil {
		return fmt.Errorf("replica %v: removing its data: %w", shard, err)
	}
	return nil
}

func destroy(st *store.Node, service string, shard store.ShardID) error {
	id, _, err := StoredID(st, shard)
	if err != nil {
		return err
	}

	log := st.Log()
	err = catchWALPanic(func() error { return log.Set(store.StableKey(shard, removalName), []byte(id), pebble.Sync) })
	if err != nil {
		return err
	}
	if err := removeSpool(st, shard); err != nil {
		return err
	}

	lo, hi := store.ShardRange(shard)
	state := st.State(service).NewBatch()
	defer state.Close()
	err = errors.Join(state.DeleteRange(lo, hi, nil), state.Delete(store.FloorKey(shard), nil),
		state.Commit(pebble.NoSync))
	if err != nil {
		return err
	}
	if err := st.FlushState(service); err != nil {
		return err
	}
	return catchWALPanic(func() error { return log.DeleteRange(lo, hi, pebble.Sync) })
}

// removeSpool removes a shard's received snapshots.
func removeSpool(st *store.Node, shard store.ShardID) error {
	names, err := st.FS().List(st.Spool())
	if err != nil {
		return err
	}
	for _, name := range names {
		if isSpool(name, shard) {
			if err := st.FS().Remove(st.FS().PathJoin(st.Spool(), name)); err != nil {
				return err
			}
		}
	}
	return store.SyncDir(st.FS(), st.Spool())
}

// Status describes a replica and its view of the group.
type Status struct {
	ID      string // the replica's ID
	State   string // "leader", "follower", "candidate" or "shutdown"
	Leader  string // the last known leader's node, or empty
	Term    uint64
	Last    uint64   // index of the last log entry; equals the leader's once caught up
	Commit  uint64   // index of the last entry that is known to be committed
	Applied uint64   // index of the last visible command; other entry types do not advance it
	Handled uint64   // index up to which entries of any type are applied or being applied
	Members []Member // from the latest configuration in the log
}

// Status returns the replica's status. It is cheap, but does not read the fields atomically.
func (r *Replica) Status() Status {
	leader, _ := r.Leader()
	return Status{
		ID:      r.cfg.ID,
		State:   strings.ToLower(r.raft.State().String()),
		Leader:  leader,
		Term:    r.raft.CurrentTerm(),
		Last:    r.raft.LastIndex(),
		Commit:  r.raft.CommitIndex(),
		Applied: r.Applied(),
		Handled: r.raft.AppliedIndex(),
		Members: r.Members(),
	}
}

// Size estimates the state's size on this node's disk in bytes, excluding memtables.
func (r *Replica) Size() uint64 {
	lo, hi := store.ShardRange(r.cfg.Shard)
	bytes, err := r.db.EstimateDiskUsage(lo, hi)
	if err != nil {
		r.cfg.Logger.Warn("failed to determine state size", "group", r.cfg.Name, "error", err)
	}
	return bytes
}
