package spaces_test

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/client"
)

// BenchmarkDeleteItem measures a DELETE until its 204, with all items still in the event log of one shard. It then
// measures the latency of stateless checks, alone and while 16 clients delete items.
func BenchmarkDeleteItem(b *testing.B) {
	g, stored := newSite(b).game("chess"), 0
	var deleted atomic.Int64
	deleteNext := func() {
		for path := fmt.Sprint("items?id=1&author=", deleted.Add(1)); !g.erased(path); {
		}
	}
	for _, items := range []int{1_000, 50_000} {
		for stored < items {
			batch := make([]client.JudgedText, 1_000)
			for i := range batch {
				batch[i] = client.JudgedText{ID: "1", Text: "Good game.", Keep: true,
					Author: client.Writer{ID: fmt.Sprint(stored)}}
				stored++
			}
			must(g.api.JudgeMany(g.ctx, "chess", batch))
		}
		deleteNext() // waits for the consumers to catch up
		b.Run(fmt.Sprint("stored=", items), func(b *testing.B) {
			for b.Loop() {
				deleteNext()
			}
		})
	}
	for _, clients := range []int{0, 16} {
		b.Run(fmt.Sprint("checks/deleting=", clients), func(b *testing.B) {
			var stop atomic.Bool
			var deleting sync.WaitGroup
			before, began := deleted.Load(), time.Now()
			for range clients {
				deleting.Go(func() {
					for !stop.Load() {
						deleteNext()
					}
				})
			}
			g.measureChecks(b)
			stop.Store(true)
			deleting.Wait()
			b.ReportMetric(float64(deleted.Load()-before)/time.Since(began).Seconds(), "deletes/s")
		})
	}
}

// measureChecks reports the latency of stateless checks, which it sends one after another.
func (g game) measureChecks(b *testing.B) {
	var took []time.Duration
	for b.Loop() {
		began := time.Now()
		must(g.api.Judge(g.ctx, g.space, line(fmt.Sprint(len(took)), "Good game.")))
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	b.ReportMetric(took[len(took)/2].Seconds()*1e3, "p50-ms")
	b.ReportMetric(took[len(took)*99/100].Seconds()*1e3, "p99-ms")
}
