package rulesync

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
)

// shuffled returns up to n names in a random order.
func shuffled(random *rand.Rand, prefix string, n int) (s sequence) {
	for _, i := range random.Perm(random.IntN(n + 1)) {
		s = append(s, fmt.Sprint(prefix, i))
	}
	return s
}

func TestRenumberGivesTheOrder(t *testing.T) {
	for seed := range uint64(2000) {
		random := rand.New(rand.NewPCG(seed, 0))
		names := shuffled(random, "c", 9)
		numbers := map[string]int{}
		for _, name := range names.within(shuffled(random, "c", 12)) {
			numbers[name] = []int{-maxOrder, 0, 0, 0, maxOrder - 30}[random.IntN(5)] + random.IntN(31)
		}

		maps.Copy(numbers, renumber(names, numbers))
		for i, name := range names {
			if n, ok := numbers[name]; !ok || n > maxOrder || (i > 0 && n <= numbers[names[i-1]]) {
				t.Fatalf("seed %d: %q have the numbers %v", seed, names, numbers)
			}
		}
	}
}

func TestMovingOneConditionChangesOneFile(t *testing.T) {
	numbers := map[string]int{"a": 10, "b": 20, "c": 30, "d": 40}
	for from := range 4 {
		for to := range 4 {
			names := sequence{"a", "b", "c", "d"}
			moved := names[from]
			names = slices.Insert(slices.Delete(names, from, from+1), to, moved)
			if changed := renumber(names, numbers); (len(changed) == 0) != (from == to) || len(changed) > 1 {
				t.Errorf("%q: changed %v", names, changed)
			}
		}
	}
}

func TestMergedSequenceHasBothOrders(t *testing.T) {
	for seed := range uint64(2000) {
		random := rand.New(rand.NewPCG(seed, 0))
		files := shuffled(random, "file", 8)
		own := shuffled(random, "own", 4)
		server := slices.Concat(shuffled(random, "file", len(files)), own)
		random.Shuffle(len(server), func(i, j int) { server[i], server[j] = server[j], server[i] })

		arranged := server.arrangedLike(files)
		for _, name := range own {
			if slices.Index(arranged, name) != slices.Index(server, name) {
				t.Fatalf("seed %d: %s has moved from %q to %q", seed, name, server, arranged)
			}
		}

		merged := arranged.with(files, func(_, _ string) bool { return random.IntN(3) == 0 })
		if !slices.Equal(merged.within(files), files) || !slices.Equal(merged.within(server), arranged) {
			t.Fatalf("seed %d: %q and %q became %q", seed, server, files, merged)
		}
	}
}

// The records of a longer, earlier sequence stay on the server.
func TestOrderRecords(t *testing.T) {
	var all sequence
	for i := range 2*namesPerRecord + 1 {
		all = append(all, fmt.Sprint("condition ", i))
	}

	records := map[string]string{}
	for _, n := range []int{len(all), 2 * namesPerRecord, namesPerRecord, namesPerRecord - 1, 0} {
		want := slices.Clone(all[:n])
		slices.Reverse(want)
		for key, value := range want.records() {
			records[key.String()] = fingerprint(value)
		}
		if got := all.recordedIn(records); !slices.Equal(got, want) {
			t.Errorf("%d names became %q", n, got)
		}
	}
}

// Setting a condition's number changes nothing else in its file.
func FuzzWithOrder(f *testing.F) {
	const when = `"when": {"field": "text", "op": "containsWord", "value": ["order", "name"]}`
	f.Add(`{"name":"A",`+when+`}`, int16(10))
	f.Add("{\r\n\t"+when+" ,\r\n\t\"name\" : \"\\\"order\\\": 1\"\r\n}\r\n", int16(-5))
	f.Add(`{"name": "A", "\u006frder" :  7 , `+when+`}`, int16(0))
	f.Fuzz(func(t *testing.T, text string, number int16) {
		read := func(text []byte) (*directory, error) {
			d := &directory{objects: objects{}, files: map[Key]file{}, order: map[string]int{}}
			return d, d.readCondition("x", file{"x.json", text})
		}
		before, err := read([]byte(text))
		if err != nil {
			return
		}

		for key, value := range before.objects {
			if key.Name == "" {
				return
			}
			changed := withOrder([]byte(text), int(number))
			after, err := read(changed)
			if err != nil || after.order[key.Name] != int(number) || fingerprint(after.objects[key]) != fingerprint(value) {
				t.Fatalf("got %s, %v", changed, err)
			}
		}
	})
}
