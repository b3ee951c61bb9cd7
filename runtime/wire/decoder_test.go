package wire

import (
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"ticketing/domain"
)

// Decoders read everything that encoders write, with the library's result, also into a value that is not empty.
func TestDecodersReadWhatTheLibraryReads(t *testing.T) {
	types := golden()
	for i, name := range slices.Sorted(maps.Keys(types)) {
		of := reflect.TypeOf(types[name]).Elem()
		scrambled := func(seed uint64, depth int) any {
			p := reflect.New(of)
			scramble(rand.New(rand.NewPCG(uint64(i), seed)), p.Elem(), depth)
			return p.Interface()
		}
		for seed := range uint64(100) {
			b, depth := Marshal(scrambled(seed, 3)), int(seed%2*4)-1 // depth -1 leaves the value empty
			got, want := scrambled(seed+1000, depth), scrambled(seed+1000, depth)
			err := decMode.Unmarshal(b, want)
			if ok := decode(b, got); ok != (err == nil) || ok && !reflect.DeepEqual(got, want) {
				t.Fatalf("%s, seed %d: decoded %t, library error %v\n got %+v\nwant %+v", name, seed, ok, err, got, want)
			}
		}
	}
}

func TestDecodedBytesAreCopies(t *testing.T) {
	b := Marshal([]byte("text"))
	var got []byte
	if !decode(b, &got) {
		t.Fatal("not decoded")
	}
	if clear(b); string(got) != "text" {
		t.Errorf("got %q", got)
	}
}

// FuzzDecoders checks that a decoder never reads a value differently than the library.
func FuzzDecoders(f *testing.F) {
	types := golden()
	names := slices.Sorted(maps.Keys(types))
	for i, name := range names {
		f.Add(uint8(i), Marshal(types[name]))
	}
	f.Fuzz(func(t *testing.T, which uint8, b []byte) {
		of := reflect.TypeOf(types[names[int(which)%len(names)]]).Elem()
		got, want := reflect.New(of).Interface(), reflect.New(of).Interface()
		if err := decMode.Unmarshal(b, want); err != nil {
			decode(b, got) // must not panic; it may pass over an unknown field that the library rejects
		} else if err := Unmarshal(b, got); err != nil || !reflect.DeepEqual(Marshal(got), Marshal(want)) {
			t.Errorf("%v\n got %+v\nwant %+v", err, got, want)
		}
	})
}

func BenchmarkUnmarshalComment(b *testing.B) {
	encoded := Marshal(golden()["event-commentcreated"])
	b.Run("decoder", func(b *testing.B) {
		for b.Loop() {
			_ = Unmarshal(encoded, new(domain.CommentCreated))
		}
	})
	b.Run("library", func(b *testing.B) {
		for b.Loop() {
			_ = decMode.Unmarshal(encoded, new(domain.CommentCreated))
		}
	})
}
