package wire

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"testing"

	"ticketing/domain"
)

func entryOf(format int, value []byte) []byte {
	return AppendOps(AppendEntryHeader(nil, EntryHeader{Format: format}), AppendSet(nil, 2, []byte("k"), value))
}

func TestEntriesAreCompressedFromFormat6(t *testing.T) {
	text, noise := bytes.Repeat([]byte("word "), 1000), make([]byte, 5000)
	_, _ = rand.NewChaCha8([32]byte{1}).Read(noise)
	var r EntryReader // reused, as by a replica
	for _, tc := range []struct {
		name       string
		format     int
		value      []byte
		compressed bool
	}{
		{"text", domain.Format6, text, true},
		{"shorter text", domain.Format6, text[2:1000], true},
		{"before the upgrade", domain.Format6 - 1, text, false},
		{"incompressible", domain.Format6, noise, false},
		{"too small", domain.Format6, text[:100], false},
		{"too large", domain.Format6, make([]byte, maxCompressed), false},
	} {
		entry := entryOf(tc.format, tc.value)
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
	entry := entryOf(domain.Format6, bytes.Repeat([]byte("word "), 1000))
	header := AppendEntryHeader(nil, EntryHeader{Format: domain.Format6})
	damaged := [][]byte{
		append([]byte{domain.Format6 - 1}, entry[1:]...),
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
