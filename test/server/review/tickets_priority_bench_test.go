package review_test

import (
	"fmt"
	"io"
	"net/http"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// holdMany opens n held tickets in a new space.
func holdMany(s *testserver.Site, space string, n int) {
	must(s.Operator.CreateSpace(s.Ctx, space, space))
	for i := 0; i < n; {
		var batch []client.JudgedText
		for ; len(batch) < 100; i++ {
			item := client.JudgedText{ID: fmt.Sprint(i), Text: fmt.Sprint("A special offer, number ", i), Keep: true}
			item.Author.ID = item.ID
			batch = append(batch, item)
		}
		must(s.Operator.JudgeMany(s.Ctx, space, batch))
	}
}

// BenchmarkQueueFirstPage loads the first page over HTTP, with 100,000 open tickets that are all overdue.
func BenchmarkQueueFirstPage(b *testing.B) {
	s := testserver.Start(b)
	addWordRule(s, "offer", "hold", "")
	holdMany(s, "small", 1_000)
	holdMany(s, "large", 99_000)
	s.Until("all tickets are open", func() bool {
		return must(s.Operator.CountTickets(s.Ctx)).Open[domain.TicketHeld.String()] == 100_000
	})
	s.Advance(4 * 24 * time.Hour)
	s.RenewSessions()
	for _, c := range [][2]string{{"page", "/queue"}, {"page-large-space", "/queue?space=large"},
		{"page-small-space", "/queue?space=small"}, {"page-empty-space", "/queue?space=-"},
		{"api", "/api/tickets?sort=priority&limit=50"}, {"counts", "/api/tickets/counts"}} {
		b.Run(c[0], func(b *testing.B) {
			req := must(http.NewRequestWithContext(s.Ctx, http.MethodGet, s.URL+c[1], http.NoBody))
			req.Header.Set("Authorization", "Bearer "+s.Operator.Token())
			for b.Loop() {
				resp := must(http.DefaultClient.Do(req))
				must(io.Copy(io.Discard, resp.Body))
				if resp.Body.Close(); resp.StatusCode != http.StatusOK {
					b.Fatal(resp.Status)
				}
			}
		})
	}
}
