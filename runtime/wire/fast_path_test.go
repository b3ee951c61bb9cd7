package wire

import (
	"bytes"
	"testing"

	"ticketing/domain"
)

// One unsupported field sends its whole struct to the library, which is several times slower.
func TestFrequentTypesAvoidTheLibrary(t *testing.T) {
	for _, v := range []any{new(domain.Post), new(domain.Comment), new(domain.CommentCreated), new(domain.Decision),
		new(domain.RuleOutcome), new(domain.Item), new(domain.Signals), new(domain.AuthorEmail), new(domain.Ticket),
		new(domain.WindowCounter)} {
		if allocs := testing.AllocsPerRun(100, func() { buffer = Append(buffer[:0], v) }); allocs > 0 {
			t.Errorf("encoding %T takes %v allocations", v, allocs)
		}

		unsorted := []byte{0xa2, 0x18, 127, cborNull, 0x18, 126, cborNull} // only the library accepts these keys
		if decode(unsorted, v) {
			t.Errorf("the library decodes %T", v)
		}
	}
}

func TestArraysOfAnyLengthDecodeAsInTheLibrary(t *testing.T) {
	for _, stored := range [][]int64{nil, {}, {1}, {1, -300}, {1, 2, 3}} {
		got := [2]int64{7, 8}
		want := got
		if err := decMode.Unmarshal(Marshal(stored), &want); err != nil {
			t.Fatal(err)
		}
		if err := Unmarshal(Marshal(stored), &got); err != nil || got != want {
			t.Errorf("%v: got %v and the error %v, want %v", stored, got, err, want)
		}
	}
}

func TestUnknownKeysAreSkipped(t *testing.T) {
	type known struct {
		High int `cbor:"600,keyasint"`
		Low  int `cbor:"2,keyasint"`
		Kept int `cbor:"300,keyasint"`
	}

	got := known{Kept: 7}
	ok := decode(Marshal(map[int]int{1: 1, 2: 2, 299: 3, 600: 4, 70000: 5}), &got)
	if want := (known{High: 4, Low: 2, Kept: 7}); !ok || got != want {
		t.Errorf("decoded %t: got %+v, want %+v", ok, got, want)
	}
}

func TestEmptyValuesWithNonzeroMemory(t *testing.T) {
	type inner struct {
		Text string `cbor:"1,keyasint"`
	}
	v := &struct {
		Text   string           `cbor:"1,keyasint,omitempty"`
		List   []int            `cbor:"2,keyasint,omitempty"`
		Map    map[int]int      `cbor:"3,keyasint,omitempty"`
		Inner  inner            `cbor:"4,keyasint,omitzero"`
		NotNil []int            `cbor:"5,keyasint,omitzero"`
		Policy domain.PolicyRef `cbor:"6,keyasint,omitzero"`
	}{t.Name()[:0], make([]int, 0, 1), map[int]int{}, inner{t.Name()[:0]}, []int{}, domain.PolicyRef{Category: "x"}}

	if got, want := Marshal(v), byLibrary(v); !bytes.Equal(got, want) {
		t.Errorf("got %x, want %x", got, want)
	}
}

func TestEntryReaderReusesItsBuffer(t *testing.T) {
	entry := func(size int) []byte {
		ops := AppendSet(nil, 1, []byte("key"), bytes.Repeat([]byte("x"), size))
		return AppendOps(AppendEntryHeader(nil, EntryHeader{}), ops)
	}
	entries := [][]byte{entry(4000), entry(1000)}

	var r EntryReader
	allocs := testing.AllocsPerRun(10, func() {
		for _, e := range entries {
			if err := r.Reset(e); err != nil {
				t.Fatal(err)
			}
		}
	})
	if allocs > 0 {
		t.Errorf("%v allocations", allocs)
	}
}
