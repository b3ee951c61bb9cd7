package hashlist

import (
	"encoding/binary"
	"maps"
	"math/rand/v2"
	"slices"
	"syscall"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
)

func randomValue(r *rand.Rand) (v value) {
	for i := 0; i < len(v); i += 8 {
		binary.LittleEndian.PutUint64(v[i:], r.Uint64())
	}
	return v
}

func randomValues(r *rand.Rand, n int) []value {
	values := make([]value, n)
	for i := range values {
		values[i] = randomValue(r)
	}
	return sorted(values)
}

// flipped inverts n bits. Every other time it spreads them evenly over the words, which is the index's worst case.
func flipped(r *rand.Rand, v value, n int) value {
	bits := r.Perm(256)[:n]
	if r.IntN(2) == 0 {
		order, shift := r.Perm(words), r.IntN(16)
		for i := range bits {
			bits[i] = 16*order[i%words] + (shift+i/words)%16
		}
	}
	for _, bit := range bits {
		v[bit/8] ^= 1 << (bit % 8)
	}
	return v
}

func scan(values []value, hash *value) int {
	best := noMatch
	for i := range values {
		best = min(best, (*domain.PDQ)(hash).Distance((*domain.PDQ)(&values[i])))
	}
	return best
}

func TestIndexEqualsLinearScan(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	values := randomValues(r, minIndexed)
	for range 2_000 { // real hashes cluster
		values = append(values, flipped(r, values[r.IntN(20)], r.IntN(40)))
	}
	values = sorted(values)
	var s set
	s.update(nil, values)
	for round, changes := range []int{0, 500, 500, maxPending} {
		remove, add := make([]value, changes/3), randomValues(r, changes)
		for i := range remove {
			remove[i] = values[r.IntN(len(values))]
		}
		s.update(sorted(slices.Clone(remove)), add)
		if s.buildIndex(); s.index == nil {
			t.Fatal("the set has no index")
		}
		values = sorted(append(slices.DeleteFunc(slices.Clone(values), func(v value) bool {
			return slices.Contains(remove, v)
		}), add...))
		for i := range 900 {
			from := [][]value{values, remove, add}[i%3]
			if len(from) == 0 {
				continue
			}
			query := flipped(r, from[r.IntN(len(from))], []int{0, 16, 30, 31, 32, r.IntN(48)}[r.IntN(6)])
			if got, want := s.nearest(&query), scan(values, &query); got != want {
				t.Fatalf("round %d: the distance of %x is %d, want %d", round, query, got, want)
			}
		}
	}
}

// A listModel is the specification of a [List]: the zero ID holds the imported hashes, and every other one a block's.
type listModel map[domain.ID]map[domain.ImageHash]bool

func (m listModel) hashes() (all []domain.ImageHash) {
	for _, set := range m {
		all = slices.AppendSeq(all, maps.Keys(set))
	}
	return NewHashes(all).List()
}

// step makes a random change to the model, and returns the change that the list plans for it.
func (m listModel) step(r *rand.Rand, l *List) Change {
	set, action := map[domain.ImageHash]bool{}, domain.ID{byte(1 + r.IntN(40))}
	for range 1 + r.IntN(4) {
		set[domain.ImageHash{Type: domain.HashType(r.IntN(2)), Value: value{byte(r.IntN(8))}}] = true
	}
	hashes := NewHashes(slices.Collect(maps.Keys(set)))
	mode := []domain.HashMode{domain.AddHashes, domain.RemoveHashes, domain.ReplaceHashes, "block", "block", "unblock"}[r.IntN(6)]
	switch mode {
	case "block":
		if _, known := m[action]; !known {
			m[action] = set
		}
		return l.Block(action, hashes)
	case "unblock":
		m[action] = nil
		return l.Unblock(action)
	}
	for _, have := range m {
		maps.DeleteFunc(have, func(h domain.ImageHash, _ bool) bool {
			return mode == domain.RemoveHashes && set[h] || mode == domain.ReplaceHashes && !set[h]
		})
	}
	if mode != domain.RemoveHashes {
		maps.Copy(m[domain.ID{}], set)
	}
	return l.Edit(mode, hashes)
}

func TestListFollowsItsModel(t *testing.T) {
	for seed := range uint64(shortrun.Size(200, 25)) {
		r, l, model := rand.New(rand.NewPCG(seed, 0)), new(List), listModel{{}: {}}
		for step := range 60 {
			change := model.step(r, l)
			added, removed := l.Effect(&change)
			want := l.Len() + added - removed
			applyStored(t, l, &change)
			if step%7 == 6 { // a compaction
				snapshot := l.Snapshot()
				l = new(List)
				applyStored(t, l, &snapshot)
			}
			if got := l.Hashes().List(); !slices.Equal(got, model.hashes()) || l.Len() != want {
				t.Fatalf("seed %d, step %d: %d hashes, predicted %d, want %d", seed, step, len(got), want, len(model.hashes()))
			}
		}
	}
}

func applyStored(t *testing.T, l *List, c *Change) {
	decoded, err := DecodeChange(c.Encode())
	if err != nil {
		t.Fatal(err)
	}
	l.Apply(&decoded)
}

func TestMatch(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	listed, digest := randomValue(r), randomValue(r)
	var l List
	l.Apply(&Change{Add: Hashes{{listed}, {digest}}})
	for name, tc := range map[string]struct {
		image domain.Image
		want  *domain.ImageMatch
	}{
		"the file":           {domain.Image{SHA256: digest}, &domain.ImageMatch{Exact: true}},
		"the served copy":    {domain.Image{CopySHA256: digest}, &domain.ImageMatch{Exact: true}},
		"an equal PDQ hash":  {domain.Image{PDQ: listed, Quality: 50}, &domain.ImageMatch{}},
		"distance 31":        {domain.Image{PDQ: flipped(r, listed, 31), Quality: 100}, &domain.ImageMatch{Distance: 31}},
		"a variant":          {domain.Image{PDQ: digest, Quality: 100, Variants: []domain.PDQ{listed}}, &domain.ImageMatch{}},
		"distance 32":        {domain.Image{PDQ: flipped(r, listed, 32), Quality: 100}, nil},
		"low quality":        {domain.Image{PDQ: listed, Quality: 49}, nil},
		"the types reversed": {domain.Image{PDQ: digest, Quality: 100, SHA256: listed}, nil},
	} {
		if m, found := l.Match(&tc.image); found != (tc.want != nil) || found && m != *tc.want {
			t.Errorf("%s: %+v, %t", name, m, found)
		}
	}
}

// BenchmarkMatch looks an image up in a million hashes, in all eight orientations. Each lookup is of another image, so
// that it does not find its part of the index in the CPU's cache.
func BenchmarkMatch(b *testing.B) {
	r := rand.New(rand.NewPCG(5, 6))
	var l List
	l.Apply(&Change{Add: Hashes{randomValues(r, 1_000_000)}})
	lookUp := func(b *testing.B) {
		defer reportCPUTime(b)()
		for b.Loop() {
			l.Match(&domain.Image{PDQ: randomValue(r), Quality: 100})
		}
	}
	b.Run("scan", lookUp)
	b.Run("build", func(b *testing.B) {
		defer reportCPUTime(b)()
		for b.Loop() {
			l.all[domain.HashPDQ].index = nil
			l.BuildIndex()
		}
	})
	l.BuildIndex()
	b.Run("index", lookUp)
	l.Apply(&Change{Add: Hashes{randomValues(r, maxPending)}})
	b.Run("index-with-pending", lookUp)
}

// reportCPUTime returns a function that reports the CPU time since, which other processes distort less than wall time.
func reportCPUTime(b *testing.B) func() {
	now := func() float64 {
		var u syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u)
		return float64(u.Utime.Nano()+u.Stime.Nano()) / 1e6
	}
	start := now()
	return func() { b.ReportMetric((now()-start)/float64(b.N), "cpu-ms/op") }
}
