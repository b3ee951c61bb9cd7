package wire

import (
	"bytes"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/racerun"
)

// Encoders write what the library writes, whatever is in a value: as a pointer, as the value itself, and as nil.
func TestEncodersWriteWhatTheLibraryWrites(t *testing.T) {
	racerun.SkipIfShort(t)
	same := func(name string, v any) {
		if got, want := Append(nil, v), byLibrary(v); !bytes.Equal(got, want) {
			t.Errorf("%s: %+v:\n got %x\nwant %x", name, v, got, want)
		}
	}
	r := rand.New(rand.NewPCG(11, 0))
	for name, v := range golden() {
		of := reflect.TypeOf(v).Elem()
		same(name, v)
		same(name, reflect.Zero(reflect.TypeOf(v)).Interface())
		for range 200 {
			p := reflect.New(of)
			scramble(r, p.Elem(), 3)
			same(name, p.Interface())
			same(name, p.Elem().Interface())
		}
		if t.Failed() {
			return
		}
	}
	for _, v := range []any{nil, domain.ID{1, 2}, domain.Approved, uint64(500), -70000, "text", true, 1.5,
		time.UnixMilli(5), time.Time{}, []domain.ID{{1}}, []byte(nil), []byte{}, map[string]int{"b": 1, "a": 2},
		struct{ Name string }{"by name"}, [2]int{1, 2}} {
		same("plain", v)
	}
}

// scramble sets every field that travels to anything, often to nothing. It goes so deep into what may contain itself.
func scramble(r *rand.Rand, v reflect.Value, depth int) {
	if r.IntN(4) == 0 || depth < 0 {
		return
	}
	if v.Type() == timeType {
		zone := time.FixedZone("", r.IntN(5)*1800)
		v.Set(reflect.ValueOf(time.Unix(r.Int64N(1<<33), r.Int64N(3)*r.Int64N(1e9)).In(zone)))
		return
	}
	number := r.Uint64() >> r.IntN(64)
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() && f.Tag.Get("cbor") != "-" {
				scramble(r, v.Field(i), depth)
			}
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		scramble(r, v.Elem(), depth-1)
	case reflect.Slice:
		n := r.IntN(4)
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			scramble(r, v.Index(i), depth-1)
		}
	case reflect.Array:
		for i := range v.Len() {
			scramble(r, v.Index(i), depth)
		}
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for range r.IntN(4) {
			key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
			scramble(r, key, depth-1)
			scramble(r, value, depth-1)
			v.SetMapIndex(key, value)
		}
	case reflect.String:
		v.SetString(strings.Repeat("é", int(number%300)))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Float32, reflect.Float64:
		v.SetFloat(r.Float64())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		v.SetInt(int64(number))
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		v.SetUint(number)
	}
}

// What a comment writes again and again has encoders of its own.
func TestFrequentTypesHaveEncoders(t *testing.T) {
	for _, v := range []any{new(domain.CommentCreated), new(domain.Comment), new(domain.Moderated),
		new(domain.Decision), new(domain.Ticket), new(domain.TicketOpened), new(domain.Created)} {
		allocs := testing.AllocsPerRun(100, func() { buffer = Append(buffer[:0], v) })
		if allocs > 0 {
			t.Errorf("%T takes %v allocations", v, allocs)
		}
	}
}

var buffer []byte
