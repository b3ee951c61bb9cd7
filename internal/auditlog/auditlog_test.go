package auditlog

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/mod/sumdb/note"

	"ticketing/domain"
)

var secret = []byte("a secret that is written for this test")

type log []domain.AuditEntry

func newLog(size int) (l log) {
	for i := range size {
		l = l.with(NewEntry(domain.AuditRecord{At: time.UnixMilli(1_700_000_000_120 + int64(i)), Action: "user.roles",
			Via: domain.AuditViaAPI, Actor: domain.ID{0, 1}, ActorName: "Zoë <\"", Space: "chess", TargetType: "user",
			Target: fmt.Sprint("u", i), Person: domain.ID{0, 2}, Details: map[string]string{"a": "1", "b": "\n"},
			Salt: []byte{byte(i)}}))
	}
	return l
}

func (l log) with(e domain.AuditEntry) log {
	e.Index = int64(len(l))
	return append(slices.Clip(l), e)
}

// erased returns a log in which the first entry's name and the second entry's subject are erased properly.
func erased() log {
	l := newLog(2)
	EraseName(&l[0])
	EraseSubject(&l[1])
	e := NewEntry(domain.AuditRecord{At: l[1].At, Action: domain.AuditErase, Via: domain.AuditViaServer})
	e.ErasedNames, e.ErasedSubjects = []int64{0}, []int64{1}
	return l.with(e)
}

func (l log) tree() (t Tree) {
	for i := range l {
		t.Append(&l[i])
	}
	return t
}

// export reads two entries at a time.
func (l log) export(tb testing.TB, epoch uint64) []byte {
	var out bytes.Buffer
	tree := l.tree()
	err := Export(&out, secret, func(from int64) (domain.AuditRange, error) {
		return domain.AuditRange{Entries: l[from:min(from+2, tree.Size)], Size: tree.Size, Root: tree.Root(),
			Epoch: epoch}, nil
	})
	if err != nil {
		tb.Fatal(err)
	}
	return out.Bytes()
}

func verify(export []byte, trust Trust) (Report, error) {
	return Verify(bytes.NewReader(export), trust)
}

// merkleRoot follows the recursive definition in RFC 6962, section 2.1.
func merkleRoot(l log) [32]byte {
	switch len(l) {
	case 0:
		return sha256.Sum256(nil)
	case 1:
		return sha256.Sum256(append([]byte{0}, leaf(&l[0])...))
	}
	k := 1
	for 2*k < len(l) {
		k *= 2
	}
	left, right := merkleRoot(l[:k]), merkleRoot(l[k:])
	return sha256.Sum256(slices.Concat([]byte{1}, left[:], right[:]))
}

func TestExportsOfEverySizeVerify(t *testing.T) {
	for size := range 35 {
		l := newLog(size)
		r, err := verify(l.export(t, 1), Trust{})
		if err != nil || r.Size != int64(size) || r.Root != merkleRoot(l) {
			t.Fatalf("size %d: %+v, %v", size, r, err)
		}
		verifier, err := note.NewVerifier(r.Signed.Key)
		if err == nil {
			_, err = note.Open([]byte(r.Signed.Checkpoint), note.VerifierList(verifier))
		}
		if err != nil {
			t.Fatalf("size %d: %v", size, err)
		}
	}
}

// Stored logs and the auditors' checkpoints depend on the leaf format and on the derivation of the key.
func TestFormatIsStable(t *testing.T) {
	const root = "sha256:8204f2c5f30efb00ef3f2ecd4da9754c9126ba7940a60c56b1a1e12f362f1659"
	const key = "ticketing/audit/b31f3adacb110b8f/1+aee2aabf+AVwzDz8m7L+z57Dvh5xKcgH/wI1JrETfsfxUCMDQw5wo"
	if r, err := verify(erased().export(t, 1), Trust{}); err != nil || r.Root.String() != root || r.Signed.Key != key {
		t.Errorf("root %s, key %s, %v", r.Root, r.Signed.Key, err)
	}
}

func TestAnyChangedByteFails(t *testing.T) {
	export := erased().export(t, 1)
	refuse := func(what string, at int, changed []byte) {
		if _, err := verify(changed, Trust{}); err == nil {
			t.Errorf("%s at byte %d is accepted:\n%s", what, at, changed)
		}
	}
	for i, b := range export {
		for _, other := range []byte{b ^ 1, b ^ 2, b ^ 0x20, b ^ 0x80, ' '} {
			if other != b {
				refuse("a change", i, slices.Concat(export[:i], []byte{other}, export[i+1:]))
			}
		}
		refuse("a truncation", i, export[:i])
		refuse("a deletion", i, slices.Concat(export[:i], export[i+1:]))
		refuse("an insertion", i+1, slices.Concat(export[:i+1], []byte{' '}, export[i+1:]))
	}
}

func TestErasureKeepsTheRootAndMustBeRecorded(t *testing.T) {
	l := newLog(2)
	before := l.tree()
	r, err := verify(erased().export(t, 1), Trust{Earlier: &Checkpoint{Size: 2, Root: before.Root()}})
	if err != nil || r.Erased != 2 {
		t.Errorf("%+v, %v", r, err)
	}
	for _, erase := range []func(*domain.AuditEntry){EraseName, EraseSubject} {
		forged := newLog(2)
		erase(&forged[1])
		if _, err := verify(forged.export(t, 1), Trust{}); !strings.Contains(fmt.Sprint(err), "removed from entry 1") {
			t.Errorf("an erasure without an entry: %v", err)
		}
	}
	forged := erased()
	forged[1].Target = "someone else"
	if _, err := verify(forged.export(t, 1), Trust{}); err == nil {
		t.Error("a value next to the hash of an erased group is accepted")
	}
}

func TestTrust(t *testing.T) {
	earlier, _ := verify(newLog(3).export(t, 1), Trust{})
	rewritten := newLog(5)
	rewritten[1].Action = "ticket.claim"
	for _, tc := range []struct {
		name   string
		export []byte
		key    string
		want   string
	}{
		{"the same log", newLog(3).export(t, 1), earlier.Signed.Key, "<nil>"},
		{"a longer log", newLog(5).export(t, 1), earlier.Signed.Key, "<nil>"},
		{"a restored log", newLog(5).export(t, 2), "", "<nil>"},
		{"a restored log with the old key", newLog(5).export(t, 2), earlier.Signed.Key, "not by the trusted key"},
		{"a shortened log", newLog(2).export(t, 1), earlier.Signed.Key, "has only 2"},
		{"a rewritten log", rewritten.export(t, 1), earlier.Signed.Key, "do not match the earlier checkpoint"},
	} {
		_, err := verify(tc.export, Trust{Key: tc.key, Earlier: &earlier.Checkpoint})
		if !strings.Contains(fmt.Sprint(err), tc.want) {
			t.Errorf("%s: %v, want %s", tc.name, err, tc.want)
		}
	}
}

// FuzzVerify checks that a key accepts no other file than those that it signed.
func FuzzVerify(f *testing.F) {
	valid := newLog(2).export(f, 1)
	r, _ := verify(valid, Trust{})
	f.Add(valid)
	f.Add(erased().export(f, 2))
	f.Fuzz(func(t *testing.T, export []byte) {
		if _, err := verify(export, Trust{Key: r.Signed.Key}); (err == nil) != bytes.Equal(export, valid) {
			t.Errorf("%v for %q", err, export)
		}
	})
}
