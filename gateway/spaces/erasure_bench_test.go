package spaces_test

import (
	"fmt"
	"testing"

	"ticketing/client"
)

// BenchmarkDeleteItem measures a DELETE until its 204, with all items still in the event log.
func BenchmarkDeleteItem(b *testing.B) {
	g, stored := newSite(b).game("chess"), 0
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
		b.Run(fmt.Sprint("stored=", items), func(b *testing.B) {
			for author := items - 1; b.Loop(); author-- {
				g.until("the item is deleted", func() bool { return g.erased(fmt.Sprint("items?id=1&author=", author)) })
			}
		})
	}
}
