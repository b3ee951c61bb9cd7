package control

import (
	"bytes"
	"context"
	"encoding/binary"
	"math/rand/v2"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// The entries of a hash list are stored as a log with one change for each version. This service does not read the
// changes: a node computes each from its own copy of the list, and commits it only if the version is still the same. A
// large change is staged in parts, and takes effect with its commit. Compaction replaces the oldest versions with a
// snapshot.

// hashLogPage is how many log entries one query returns.
const hashLogPage = 1_000

// A HashLogEntry is one version of a hash list.
type HashLogEntry struct {
	domain.HashListVersion `cbor:"1,keyasint"`
	Upload                 uint64 `cbor:"2,keyasint,omitempty"` // tells its parts from those of a competing change
	Size                   int    `cbor:"3,keyasint,omitempty"` // bytes of the change; 0 if only settings changed
	Snapshot               bool   `cbor:"4,keyasint,omitempty"` // the change applies to an empty list
}

// hashListRef identifies a list.
type hashListRef struct {
	Space string    `cbor:"1,keyasint,omitempty"`
	Name  string    `cbor:"2,keyasint"`
	ID    domain.ID `cbor:"3,keyasint"`
}

func refOf(l *domain.HashList) hashListRef { return hashListRef{l.Space, l.Name, l.ID} }

func (r hashListRef) key(table byte, rest ...uint64) shard.Key {
	k := at(table, []byte(r.Space), []byte{0}, r.ID[:])
	for _, n := range rest {
		k = binary.BigEndian.AppendUint64(k, n)
	}
	return k
}

func (r hashListRef) versionKey(version uint64) shard.Key { return r.key(tableHashVersion, version) }

func (r hashListRef) load(v *shard.View) (l domain.HashList, err error) {
	if !v.Get(scopedName{r.Space, r.Name}.key(tableHashList), &l) || l.ID != r.ID {
		return l, errNoList
	}
	return l, nil
}

// hashPosition is a version of a list, or a part of its change.
type hashPosition struct {
	List    hashListRef `cbor:"1,keyasint"`
	Version uint64      `cbor:"2,keyasint,omitempty"`
	Upload  uint64      `cbor:"3,keyasint,omitempty"`
	Number  uint32      `cbor:"4,keyasint,omitempty"`
}

func (p hashPosition) key() shard.Key {
	return append(p.List.key(tableHashPart, p.Version, p.Upload), number(p.Number)...)
}

type putHashPartCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Position    hashPosition `cbor:"2,keyasint"`
	Bytes       []byte       `cbor:"3,keyasint"`
	Snapshot    bool         `cbor:"4,keyasint,omitempty"`
}

// ErrHashListMoved says that another change or a compaction came first. The caller reads the list again.
var ErrHashListMoved = domain.Errorf(domain.Conflict, "The list was changed by another request. Try again.")

// putHashPart stores a part of the next version, or of a snapshot of an earlier one, and returns the list.
func putHashPart(tx *shard.Tx, c *putHashPartCommand) (domain.HashList, error) {
	p := c.Position
	l, err := p.List.load(&tx.View)
	if err != nil {
		return l, err
	}
	if (c.Snapshot && !tx.Has(p.List.versionKey(p.Version))) || (!c.Snapshot && p.Version != l.Version+1) {
		return l, ErrHashListMoved
	}
	tx.Put(p.key(), c.Bytes)
	return l, nil
}

type commitHashesCommand struct {
	putHashPartCommand `cbor:"1,keyasint"` // the last part
	HashChange         `cbor:"2,keyasint"` // without Data
}

// A HashChange is the next version of a hash list.
type HashChange struct {
	By      domain.Principal `cbor:"1,keyasint"`
	Added   int              `cbor:"2,keyasint,omitempty"`
	Removed int              `cbor:"3,keyasint,omitempty"`
	Data    []byte           `cbor:"-"`
}

func commitHashes(tx *shard.Tx, c *commitHashesCommand) (domain.HashList, error) {
	l, err := putHashPart(tx, &c.putHashPartCommand)
	if err != nil {
		return l, err
	}

	last := c.Position
	for p := last; p.Number > 0; {
		p.Number--
		if !tx.Has(p.key()) {
			return l, ErrHashListMoved
		}
	}

	e := HashLogEntry{Upload: last.Upload, Size: int(last.Number)*chunkSize + len(c.Bytes), Snapshot: c.Snapshot}
	if c.Snapshot {
		var old HashLogEntry
		tx.Get(last.List.versionKey(last.Version), &old)
		e.HashListVersion = old.HashListVersion
		dropHashLog(tx, last.List, last.Version)
		putHashLogEntry(tx, last.List, &e)
		return l, nil
	}

	if err := l.CheckChange(c.By, l.Space); err != nil {
		return l, err
	}
	if err := checkHashLimit(&tx.View, l.Space, c.Added-c.Removed); err != nil {
		return l, err
	}

	l.HashListVersion = domain.HashListVersion{
		Version: last.Version,
		Count:   l.Count + c.Added - c.Removed,
		Added:   c.Added,
		Removed: c.Removed,
		By:      c.By.ID,
		At:      tx.At(),
	}
	putHashVersion(tx, &l, e)
	return l, nil
}

func checkHashLimit(v *shard.View, space string, growth int) error {
	limit := domain.MaxSpaceHashes
	total := growth
	whose := "The lists of a space"
	if space == domain.FirstSpace {
		limit = domain.MaxServerHashes
		whose = "The server-wide lists"
	}
	for _, l := range ownHashLists(v, space) {
		total += l.Count
	}

	if growth > 0 && total > limit {
		return domain.Errorf(domain.Invalid, "%s can have %d hashes together, but this change would make it %d.", whose,
			limit, total)
	}
	return nil
}

// putHashVersion stores a list and the log entry of its current version.
func putHashVersion(tx *shard.Tx, l *domain.HashList, e HashLogEntry) {
	e.HashListVersion = l.HashListVersion
	tx.Put(scopedName{l.Space, l.Name}.key(tableHashList), l)
	putHashLogEntry(tx, refOf(l), &e)
}

// putHashLogEntry also deletes the parts that other uploads have staged for the version.
func putHashLogEntry(tx *shard.Tx, list hashListRef, e *HashLogEntry) {
	own := list.key(tableHashPart, e.Version, e.Upload)
	tx.Scan(list.key(tableHashPart, e.Version), func(k shard.Key, _ func(any)) bool {
		if !bytes.HasPrefix(k, own) {
			tx.Delete(slices.Clone(k))
		}
		return true
	})
	tx.Put(list.versionKey(e.Version), e)
}

// dropHashLog deletes the versions before one.
func dropHashLog(tx *shard.Tx, list hashListRef, before uint64) {
	for _, table := range [...]byte{tableHashVersion, tableHashPart} {
		end := list.key(table, before)
		tx.Scan(list.key(table), func(k shard.Key, _ func(any)) bool {
			older := bytes.Compare(k, end) < 0
			if older {
				tx.Delete(slices.Clone(k))
			}
			return older
		})
	}
}

// hashLog returns the log entries after a version.
func hashLog(v *shard.View, q *hashPosition) (page []HashLogEntry, err error) {
	v.ScanFrom(q.List.key(tableHashVersion), q.List.versionKey(q.Version+1), func(_ shard.Key, decode func(any)) bool {
		var e HashLogEntry
		decode(&e)
		page = append(page, e)
		return len(page) < hashLogPage
	})
	if len(page) == 0 {
		return nil, ErrHashListMoved
	}
	return page, nil
}

func hashPart(v *shard.View, q *hashPosition) (part []byte, err error) {
	if !v.Get(q.key(), &part) {
		return nil, ErrHashListMoved
	}
	return part, nil
}

// readHashLog asks this node's replica, and the leader if the replica lags.
func readHashLog[R any](ctx context.Context, c Client, op uint16, p *hashPosition) (R, error) {
	if r, ok := queryLocal[R](&Directory{sys: c.sys}, op, p); ok {
		return r, nil
	}
	return system.Query[R](ctx, c.sys, Name, 0, op, p)
}

// HashLog returns one or more log entries after a version. If those were compacted, the first is a snapshot.
func (c Client) HashLog(ctx context.Context, l *domain.HashList, after uint64) ([]HashLogEntry, error) {
	return readHashLog[[]HashLogEntry](ctx, c, opHashLog, &hashPosition{List: refOf(l), Version: after})
}

// HashChangeData returns the encoded change of a log entry.
func (c Client) HashChangeData(ctx context.Context, l *domain.HashList, e *HashLogEntry) ([]byte, error) {
	data := make([]byte, 0, e.Size)
	for n := range chunkCount(e.Size) {
		part, err := readHashLog[[]byte](ctx, c, opHashPart, &hashPosition{refOf(l), e.Version, e.Upload, n})
		if err != nil {
			return nil, err
		}
		data = append(data, part...)
	}
	return data, nil
}

// CommitHashes makes a change the version after l's. It is Conflict if the list has changed since.
func (c Client) CommitHashes(ctx context.Context, meta domain.Meta, l *domain.HashList,
	change HashChange) (domain.HashList, error) {
	first := putHashPartCommand{Meta: meta, Position: hashPosition{List: refOf(l), Version: l.Version + 1}}
	return c.uploadHashes(ctx, &commitHashesCommand{first, change})
}

// CompactHashes replaces the log up to a version with a snapshot of that version.
func (c Client) CompactHashes(ctx context.Context, l *domain.HashList, version uint64, snapshot []byte) error {
	first := putHashPartCommand{Position: hashPosition{List: refOf(l), Version: version}, Snapshot: true}
	_, err := c.uploadHashes(ctx, &commitHashesCommand{first, HashChange{Data: snapshot}})
	return err
}

// uploadHashes stages all parts but the last, which goes with the commit.
func (c Client) uploadHashes(ctx context.Context, commit *commitHashesCommand) (l domain.HashList, err error) {
	commit.Position.Upload = rand.Uint64() | 1
	commit.Bytes = commit.Data
	commit.Data = nil
	for ; len(commit.Bytes) > chunkSize; commit.Position.Number++ {
		part := &putHashPartCommand{
			Position: commit.Position,
			Bytes:    commit.Bytes[:chunkSize],
			Snapshot: commit.Snapshot,
		}
		if l, _, err = system.Command[domain.HashList](ctx, c.sys, Name, 0, opPutHashPart, part); err != nil {
			return l, err
		}
		commit.Bytes = commit.Bytes[chunkSize:]
	}
	l, _, err = system.Command[domain.HashList](ctx, c.sys, Name, 0, opCommitHashes, commit)
	return l, err
}
