package control

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// keepList is the minimum time for which an unreferenced list is kept, so that the rule change that needs it can
// complete.
const keepList = time.Hour

// storedList describes a large list of words or domains. Its text is stored in chunks, like a module.
type storedList struct {
	By   domain.ID `cbor:"1,keyasint,omitzero"`
	At   time.Time `cbor:"2,keyasint"` // time of the latest upload
	Size int       `cbor:"3,keyasint"`
	// Pinned is set once a rule has used the list. It is then never deleted, so that decisions can be replayed.
	Pinned bool `cbor:"21,keyasint,omitempty"`
}

type putList struct {
	domain.Meta `cbor:"1,keyasint"`
	By          domain.Principal `cbor:"2,keyasint"`
	Digest      domain.Digest    `cbor:"3,keyasint"`
	Size        int              `cbor:"4,keyasint"`
}

func listKey(d domain.Digest) shard.Key { return at(tableList, d[:]) }

// putList registers a list whose chunks have been uploaded, and deletes lists that are no longer needed.
func (s *service) putList(tx *shard.Tx, c *putList) (struct{}, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return struct{}{}, domain.Errorf(domain.Forbidden, "Only an operator can change the rules.")
	}
	if c.Size < 1 || c.Size > domain.MaxList {
		return struct{}{}, domain.Errorf(domain.TooLarge, "A list must be at most %d bytes.", domain.MaxList)
	}
	return struct{}{}, registerList(tx, c.Digest, storedList{By: c.By.ID, Size: c.Size})
}

// registerList keeps a text whose parts are stored, and deletes the lists that are no longer needed.
func registerList(tx *shard.Tx, d domain.Digest, l storedList) error {
	for n := range chunkCount(l.Size) {
		if !tx.Has(chunkKey(d, n)) {
			return domain.Errorf(domain.Conflict, "Part of the list is missing. Upload the list again.")
		}
	}
	var old storedList
	tx.Get(listKey(d), &old)
	l.At = tx.At()
	l.Pinned = old.Pinned
	tx.Put(listKey(d), &l)
	tx.Delete(uploadKey(d))
	sweepLists(tx)
	return nil
}

// chunkCount returns the number of chunks that size bytes occupy.
func chunkCount(size int) uint32 { return uint32((size + chunkSize - 1) / chunkSize) }

// sweepLists deletes the lists that are old, were never pinned, and are not part of anything that is kept.
func sweepLists(tx *shard.Tx) {
	unused := map[domain.Digest]int{} // the size of each
	tx.Scan(at(tableList), func(k shard.Key, decode func(any)) bool {
		var l storedList
		decode(&l)
		if !l.Pinned && tx.At().Sub(l.At) >= keepList {
			unused[domain.Digest(k[len(k)-len(domain.Digest{}):])] = l.Size
		}
		return true
	})
	for _, table := range [...]byte{tableNamedList, tablePast, tableSpaceRules, tableRevision} {
		tx.Scan(at(table), func(_ shard.Key, decode func(any)) bool {
			if len(unused) > 0 {
				dropReferenced(unused, table, decode)
			}
			return len(unused) > 0
		})
	}

	for d, size := range unused {
		tx.Delete(listKey(d))
		for n := range chunkCount(size) {
			tx.Delete(chunkKey(d, n))
		}
	}
}

// dropReferenced removes the lists that a value of a table refers to.
func dropReferenced(unused map[domain.Digest]int, table byte, decode func(any)) {
	var configs [][]byte
	switch table {
	case tableNamedList:
		var l domain.NamedList
		decode(&l)
		for _, v := range l.Versions {
			delete(unused, v.Digest)
		}
	case tableRevision:
		var r domain.RuleRevision
		decode(&r)
		configs = configsOf(r.Config, r.Shadow, r.Canary)
	default:
		var set domain.RuleSet
		decode(&set)
		for _, r := range set.Rules {
			configs = append(append(configs, r.PrevConf), configsOf(r.Config, r.Shadow, r.Canary)...)
		}
	}

	maps.DeleteFunc(unused, func(d domain.Digest, _ int) bool {
		name := []byte(d.String())
		return slices.ContainsFunc(configs, func(c []byte) bool { return bytes.Contains(c, name) })
	})
}

// KeepList stores a large list, and returns the digest by which rule configurations refer to it.
func (c Client) KeepList(ctx context.Context, l domain.KeepList) (domain.Digest, error) {
	d, err := c.uploadChunks(ctx, l.Meta, l.By, l.Text)
	if err != nil {
		return d, err
	}
	cmd := &putList{Meta: l.Meta, By: l.By, Digest: d, Size: len(l.Text)}
	_, _, err = system.Command[struct{}](domain.WithoutAudit(ctx), c.sys, Name, 0, opPutList, cmd)
	return d, err
}
