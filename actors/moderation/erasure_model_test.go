package moderation

import (
	"testing"

	"ticketing/domain"
)

// An erasure removes a model's rationale and cancels queued requests. An answer that was under way stores nothing.
func TestErasureOfModelRequests(t *testing.T) {
	for name, keys := range map[string][]string{"items": {"answered", "queued"}, "author": {""}} {
		t.Run(name, func(t *testing.T) {
			w := newModelWorld(t, func(s *domain.ModelSettings) { s.SamplePercent, s.Spaces = 100, []string{"game"} })
			answered := ok(w.judgeOne(outsideText("answered", true)))
			queued := ok(w.judgeOne(outsideText("queued", true)))
			if w.answer(answered, violation).Applied != 1 || !w.stores(rationale) || w.trigger(queued) == "" {
				t.Fatal("the answer was not stored, or the request was not queued")
			}
			for _, key := range keys {
				w.erase(domain.OutsideText{Space: "game", Writer: "kim", Key: key}, func() {})
			}
			if late := w.answer(queued, violation); late.Applied != 0 || w.queue(queued.Author).Length != 0 {
				t.Errorf("the late answer: %+v; the queue: %+v", late, w.queue(queued.Author))
			}
			for _, trace := range []string{"Hello.", rationale} {
				if w.stores(trace) {
					t.Errorf("%q is still stored", trace)
				}
			}
		})
	}
}
