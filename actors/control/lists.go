package control

import (
	"bytes"
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// keepList is how long a list stays at least that no rule names: long enough for the change that it was stored for.
const keepList = time.Hour

// storedList is a long list of words or domains, whose text is stored in parts, as modules are.
type storedList struct {
	By   domain.ID `cbor:"1,keyasint,omitzero"`
	At   time.Time `cbor:"2,keyasint"` // when it was last sent
	Size int       `cbor:"3,keyasint"`
}

type putList struct {
	domain.Meta `cbor:"1,keyasint"`
	By          domain.Principal `cbor:"2,keyasint"`
	Digest      domain.Digest    `cbor:"3,keyasint"`
	Size        int              `cbor:"4,keyasint"`
}

func listKey(d domain.Digest) shard.Key { return at(tableList, d[:]) }

// putList takes a list in whose parts are stored, and lets those go that no rule names any more.
func (s *service) putList(tx *shard.Tx, c *putList) (struct{}, error) {
	if !c.By.Roles.Has(domain.RoleOperator) {
		return struct{}{}, domain.Errorf(domain.Forbidden, "Only an operator can change the rules.")
	}
	if err := domain.NeedsFormat(tx.Format(), domain.ListsFormat); err != nil {
		return struct{}{}, err
	}
	if c.Size < 1 || c.Size > domain.MaxList {
		return struct{}{}, domain.Errorf(domain.TooLarge, "A list must be at most %d bytes.", domain.MaxList)
	}
	for n := range parts(c.Size) {
		if !tx.Has(chunkKey(c.Digest, n)) {
			return struct{}{}, domain.Errorf(domain.Conflict, "Part of the list is missing. Upload the list again.")
		}
	}
	tx.Put(listKey(c.Digest), &storedList{By: c.By.ID, At: tx.At(), Size: c.Size})
	tx.Delete(uploadKey(c.Digest))
	sweepLists(tx)
	return struct{}{}, nil
}

// parts is in how many parts so many bytes are stored.
func parts(size int) uint32 { return uint32((size + chunkSize - 1) / chunkSize) }

// sweepLists deletes the lists that are old, and that no rule set names of those that are kept.
func sweepLists(tx *shard.Tx) {
	type list struct {
		digest domain.Digest
		storedList
	}
	var old []list
	tx.Scan(at(tableList), func(k shard.Key, decode func(any)) bool {
		l := list{digest: domain.Digest(k[len(k)-len(domain.Digest{}):])}
		if decode(&l.storedList); tx.At().Sub(l.At) >= keepList {
			old = append(old, l)
		}
		return true
	})
	if len(old) == 0 {
		return
	}
	for _, table := range [...]byte{tablePast, tableSpaceRules} {
		tx.Scan(at(table), func(_ shard.Key, decode func(any)) bool {
			var set domain.RuleSet
			decode(&set)
			old = slices.DeleteFunc(old, func(l list) bool { return names(&set, l.digest) })
			return len(old) > 0
		})
	}
	for _, l := range old {
		tx.Delete(listKey(l.digest))
		for n := range parts(l.Size) {
			tx.Delete(chunkKey(l.digest, n))
		}
	}
}

// names reports whether a config of a rule set names a list.
func names(set *domain.RuleSet, d domain.Digest) bool {
	name := []byte(d.String())
	for i := range set.Rules {
		r := &set.Rules[i]
		configs := [][]byte{r.Config, r.PrevConf}
		for _, c := range []*domain.Candidate{r.Shadow, r.Canary} {
			if c != nil {
				configs = append(configs, c.Config)
			}
		}
		for _, c := range configs {
			if bytes.Contains(c, name) {
				return true
			}
		}
	}
	return false
}

// KeepList stores a long list, and returns what configs call it.
func (c Client) KeepList(ctx context.Context, l domain.KeepList) (domain.Digest, error) {
	d, err := c.putParts(ctx, l.Meta, l.By, l.Text)
	if err != nil {
		return d, err
	}
	cmd := &putList{Meta: l.Meta, By: l.By, Digest: d, Size: len(l.Text)}
	_, _, err = system.Command[struct{}](ctx, c.sys, Name, 0, opPutList, cmd)
	return d, err
}
