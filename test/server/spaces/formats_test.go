package spaces_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

func TestHTMLAuthorURLAndCreatedAt(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	g := s.game("chess")

	r := s.judge("judge", stored("split", `"format":"html","text":"<p>You pat<b></b>z&#101;r</p>"`))
	s.equal("a split word", []any{r.Action, r.Hits, r.Places}, "[reject [patzer] []]")
	s.equal("the same as text", s.judge("judge", stored("plain", `"text":"You pat<b></b>zer"`)).Action, "allow")
	s.equal("a link target", s.judge("judge", stored("link",
		`"format":"html","text":"See <a href='https://bit.ly/abc'>this</a>"`)).Action, "hold")
	s.equal("its ticket", s.ticketFor(domain.TicketHeld, "link").Outside.Text, "See this\nhttps://bit.ly/abc")
	s.equal("only markup", s.judge("judge", stored("rule", `"format":"html","text":"<hr>"`)).Status, 200)
	for name, fields := range map[string]string{
		"unknown format": `"format":"rtf","text":"Hi"`, "no HTML": `"format":"html","text":""`,
		"deep HTML": `"format":"html","text":"` + strings.Repeat("<div>", 2_000) + `"`,
		"long text": `"format":"html","text":"` + strings.Repeat("a ", 10_001) + `"`,
		"old time":  `"createdAt":"1969-01-01T00:00:00Z","text":"Hi"`,
		"incumbent": `"incumbent":{"action":"spam"},"text":"Hi"`,
	} {
		s.equal(name, s.judge("judge", stored("bad", fields)).Status, 400)
	}

	written := time.Date(2020, 5, 1, 12, 0, 0, 0, time.UTC)
	praise := client.JudgedText{ID: "praise", Text: "Nice game.", Keep: true, CreatedAt: written,
		Author: client.Writer{ID: "kim", URL: "https://bit.ly/abc"}, Incumbent: client.Incumbent{Action: "allow"}}
	s.equal("the author's URL", must(g.api.Judge(s.ctx, "chess", praise)).Action, "hold")
	item := must(g.api.ExternalItem(s.ctx, "chess", "kim", "praise"))
	s.equal("the stored item", []any{item.Text, item.Author.URL, item.CreatedAt},
		[]any{praise.Text, praise.Author.URL, written})
	s.pageShows(s.Operator.Token(), "en", "/queue/"+s.ticketFor(domain.TicketHeld, "praise").ID.String(), "bit.ly")
	s.replays(item.Decision)

	for author, gap := range map[string]time.Duration{"slow": time.Hour, "fast": time.Millisecond} {
		var backfill []client.JudgedText
		for i := range 30 {
			backfill = append(backfill, client.JudgedText{ID: fmt.Sprint(i), Text: fmt.Sprint("My move number ", i),
				Author: client.Writer{ID: author}, CreatedAt: written.Add(time.Duration(i) * gap)})
		}
		last := must(g.api.JudgeMany(s.ctx, "chess", backfill))[29]
		s.equal("the rate limit for the "+author+" author", last.Action == "hold", author == "fast")
	}
}
