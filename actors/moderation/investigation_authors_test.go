package moderation

import (
	"testing"
	"time"

	"ticketing/domain"
)

func TestSearchByAuthorReadsOnlyTheirSlot(t *testing.T) {
	w := newWorldWith(t, inTxHandler())
	w.rules()
	const others = 512 // one in each slot of the first shard
	w.commentInBulk(others)
	ann := w.author(1)
	w.comment(ann, "A heron.")
	w.later(time.Second)
	w.comment(domain.Author{ID: ann.ID, Name: "anna"}, "A crane.")

	scan := w.NewSearchIndex(0).NewScan(ScanFilter{})
	scan.LimitAuthors(&AuthorFilter{Account: func(item *domain.Item) bool { return item.Author.Name == "anna" }})

	candidates := 0
	examined := uint64(0)
	for bucket := range ScanBuckets {
		for heads := NewScanHeads(bucket, idAfter(time.Time{})); !heads.Newest().IsZero(); {
			page, err := scan.Next(t.Context(), heads, 1)
			if err != nil {
				t.Fatal(err)
			}
			heads = page.Heads
			candidates += len(page.Candidates)
			examined += page.Examined
		}
	}

	if candidates != 2 || examined != others+2 {
		t.Errorf("%d candidates among %d revisions, want 2 among %d", candidates, examined, others+2)
	}
}
