package auditlog

import (
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/tlog"

	"ticketing/domain"
)

// A Tree is the right edge of a Merkle tree, which is enough to append to it and to compute its root.
type Tree struct {
	Size int64           `cbor:"1,keyasint"`
	Edge []domain.Digest `cbor:"2,keyasint,omitempty"` // by level, the hash of the last complete subtree
}

// read is the tree's tlog.HashReader. Appending and computing the root read only the last subtree of each level.
func (t *Tree) read(indexes []int64) ([]tlog.Hash, error) {
	hashes := make([]tlog.Hash, len(indexes))
	for i, index := range indexes {
		level, _ := tlog.SplitStoredHashIndex(index)
		hashes[i] = tlog.Hash(t.Edge[level])
	}
	return hashes, nil
}

// Append adds an entry's leaf.
func (t *Tree) Append(e *domain.AuditEntry) {
	hashes, _ := tlog.StoredHashes(t.Size, leaf(e), tlog.HashReaderFunc(t.read)) // read never fails
	if len(hashes) > len(t.Edge) {
		t.Edge = append(t.Edge, domain.Digest{})
	}
	for level, h := range hashes {
		t.Edge[level] = domain.Digest(h)
	}
	t.Size++
}

// Root returns the tree's root hash.
func (t *Tree) Root() domain.Digest {
	root, _ := tlog.TreeHash(t.Size, tlog.HashReaderFunc(t.read)) // read never fails
	return domain.Digest(root)
}

// NewEntry returns a record as an entry. Each group of personal data gets its own salt, and the record's salt is
// dropped, so that the salt of an erased group cannot be derived from what remains.
func NewEntry(r domain.AuditRecord) domain.AuditEntry {
	seal := func(group string) domain.AuditSeal {
		return domain.AuditSeal{Salt: hashList(group, string(r.Salt), string(r.ID[:]))[:16]}
	}
	e := domain.AuditEntry{AuditRecord: r, NameSeal: seal("name"), SubjectSeal: seal("subject")}
	e.ID = domain.CommandID{}
	e.Salt = nil
	return e
}

// EraseName erases the actor's name, and leaves the entry's leaf unchanged.
func EraseName(e *domain.AuditEntry) {
	e.NameSeal = domain.AuditSeal{Hash: nameHash(e)}
	e.ActorName = ""
}

// EraseSubject erases the target, the person and the details, and leaves the entry's leaf unchanged.
func EraseSubject(e *domain.AuditEntry) {
	e.SubjectSeal = domain.AuditSeal{Hash: subjectHash(e)}
	e.Target = ""
	e.Person = domain.ID{}
	e.Details = nil
}

func nameHash(e *domain.AuditEntry) []byte {
	if e.NameSeal.Erased() {
		return e.NameSeal.Hash
	}
	return hashList(string(e.NameSeal.Salt), e.ActorName)
}

func subjectHash(e *domain.AuditEntry) []byte {
	if e.SubjectSeal.Erased() {
		return e.SubjectSeal.Hash
	}
	list := []string{string(e.SubjectSeal.Salt), e.Target, idText(e.Person)}
	for _, name := range slices.Sorted(maps.Keys(e.Details)) {
		list = append(list, name, e.Details[name])
	}
	return hashList(list...)
}

func leaf(e *domain.AuditEntry) []byte {
	return encodeList("ticketing-audit/1", numbers(e.Index), numbers(e.At.UnixMilli()), e.Action, e.Via,
		idText(e.Actor), e.Space, e.TargetType, string(nameHash(e)), string(subjectHash(e)),
		numbers(e.ErasedNames...), numbers(e.ErasedSubjects...))
}

func encodeList(list ...string) (b []byte) {
	for _, s := range list {
		b = append(binary.BigEndian.AppendUint32(b, uint32(len(s))), s...)
	}
	return b
}

func hashList(list ...string) []byte {
	sum := sha256.Sum256(encodeList(list...))
	return sum[:]
}

func numbers(all ...int64) string {
	texts := make([]string, len(all))
	for i, n := range all {
		texts[i] = strconv.FormatInt(n, 10)
	}
	return strings.Join(texts, ",")
}

func idText(id domain.ID) string {
	if id.IsZero() {
		return ""
	}
	return id.String()
}
