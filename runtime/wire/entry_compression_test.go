package wire

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"testing"
)

func entryOf(value []byte) []byte {
	return AppendOps(AppendEntryHeader(nil, EntryHeader{}), AppendSet(nil, 2, []byte("k"), value))
}

func TestEntriesAreCompressed(t *testing.T) {
	text, noise := bytes.Repeat([]byte("word "), 1000), make([]byte, 5000)
	_, _ = rand.NewChaCha8([32]byte{1}).Read(noise)
	var r EntryReader // reused, as by a replica
	for _, tc := range []struct {
		name       string
		value      []byte
		compressed bool
	}{
		{"text", text, true},
		{"shorter text", text[2:1000], true},
		{"incompressible", noise, false},
		{"too small", text[:100], false},
		{"too large", make([]byte, maxCompressed), false},
	} {
		entry := entryOf(tc.value)
		if got := len(entry) < len(tc.value); got != tc.compressed {
			t.Errorf("%s: %d bytes became %d", tc.name, len(tc.value), len(entry))
		}
		if err := r.Reset(entry); err != nil {
			t.Fatalf("%s: %v", tc.name, err)
		}
		if op, _, err := r.Next(); err != nil || string(op.Key) != "k" || !bytes.Equal(op.Value, tc.value) {
			t.Errorf("%s: key %q, %d bytes, %v", tc.name, op.Key, len(op.Value), err)
		}
		if _, more, err := r.Next(); more || err != nil {
			t.Errorf("%s: the entry does not end: %v", tc.name, err)
		}
	}
}

func TestDamagedCompressedEntry(t *testing.T) {
	entry := entryOf(bytes.Repeat([]byte("word "), 1000))
	header := AppendEntryHeader(nil, EntryHeader{})
	damaged := [][]byte{
		binary.AppendUvarint(append(header, opCompressed), 1<<31),
	}
	for n := len(header) + 1; n < len(entry); n++ {
		damaged = append(damaged, entry[:n])
	}
	for _, b := range damaged {
		if err := readAll(b); !errors.Is(err, ErrEntry) {
			t.Errorf("%x: %v", b, err)
		}
	}
}
