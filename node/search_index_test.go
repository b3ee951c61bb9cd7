package node

import (
	"context"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/node/investigations"
	"ticketing/node/workers"
	"ticketing/test/testutil/shortrun"
)

func updateIndex(f *forum, index *moderation.SearchIndex) {
	for more, passes := true, 0; passes < 2; { // the background job may be in the middle of the first pass
		var err error
		if more, err = index.Step(f.t.Context()); !more {
			passes++
		}
		f.check(err)
	}
}

// The index must never change a result: whether it is complete, full, behind or out of date.
func TestSearchIndexChangesNoResult(t *testing.T) {
	shortrun.Skip(t, "compares many random searches")
	t.Parallel()
	clock, ctx, r := new(later), t.Context(), rand.New(rand.NewPCG(7, 9))
	n := open(t, vfs.NewMem(), clock)
	f, start := newForum(t, n), clock.now()
	vocabulary := strings.Fields("apple pineapple pear plum fig 赌场 casino.example Straße it’s a")
	next := 0
	store := func(at time.Time, count int) {
		texts := make([]domain.JudgeText, count)
		for i := range texts {
			next++
			texts[i] = domain.JudgeText{Keep: true, Text: domain.OutsideText{Key: fmt.Sprint(next),
				Writer: fmt.Sprint(next % 7), Text: vocabulary[r.IntN(10)] + " " + vocabulary[r.IntN(10)]}}
		}
		f.check(second(f.moderation.Judge(ctx, domain.Meta{At: at}, texts)))
	}
	wait := func() time.Time { clock.by.Add(int64(time.Minute)); return clock.now() }
	searches := func(size int) (*investigations.Service, *moderation.SearchIndex) {
		index := n.moderation.NewSearchIndex(size)
		noPause := workers.Clock{Now: n.opts.Now, Pause: func(context.Context, time.Duration) {}}
		return n.newInvestigations(workers.NewPool(noPause, workers.Interactive()), index), index
	}
	plain, _ := searches(0)
	indexed, whole := searches(1 << 20)
	partly, small := searches(2 << 10)
	compare := func(when string) {
		t.Helper()
		for i, word := range []string{"apple", "*apple", "赌场", "casino.example", "straße", "a", "absent", "fig"} {
			s := searchFor(word)
			if i%2 == 1 {
				s.From, s.To = start.Add(90*time.Second), start.Add(150*time.Second)
			}
			want, err := plain.Investigate(ctx, s)
			f.check(err)
			for _, v := range []*investigations.Service{indexed, partly} {
				if got, err := v.Investigate(ctx, s); err != nil || !reflect.DeepEqual(got, want) {
					t.Errorf("%s, %q: %d of %+v, want %d of %+v (%v)", when, word, got.Matched, got.Coverage,
						want.Matched, want.Coverage, err)
				}
			}
			if (want.Matched == 0) != (word == "absent") {
				t.Errorf("%s, %q has %d matches", when, word, want.Matched)
			}
		}
	}
	update := func() { updateIndex(f, whole); updateIndex(f, small) }

	for range 3 {
		store(wait(), 100)
	}
	update()
	compare("after indexing")
	store(wait(), 50)
	compare("with new content")
	store(start.Add(2*time.Minute), 50)
	compare("with late content")
	update()
	f.check(second(n.Services().External.EraseExternal(ctx, domain.Meta{}, domain.OutsideText{Writer: "3"})))
	compare("after an erasure")
	update()
	compare("after indexing again")

	// The rows that the index rules out do not count against a page's size.
	filter := moderation.ScanFilter{Text: words.Prefilter{{{"absent"}}}}
	store(wait(), 1)
	update()
	var examined uint64
	for bucket := range moderation.ScanBuckets {
		page, err := whole.NewScan(filter).Next(ctx, moderation.NewScanHeads(bucket, domain.NewID(0, wait(), 0)), 1)
		f.check(err)
		examined += page.Examined
	}
	if examined < 250 {
		t.Errorf("the first pages cover only %d items", examined)
	}
}
