package integrations_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestHTMLAuthorURLAndCreatedAt(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")

	game := s.Integration("chess")

	r := s.Judge("chess", testserver.StoredJSON("split", `"format":"html","text":"<p>You pat<b></b>z&#101;r</p>"`))
	assert.Equal(t, "a split word: action", r.Action, "reject")
	assert.Equal(t, "a split word: hits", r.Hits, []string{"patzer"})
	assert.Equal(t, "a split word: places", r.Places, nil)
	assert.Equal(t, "the same as text",
		s.Judge("chess", testserver.StoredJSON("plain", `"text":"You pat<b></b>zer"`)).Action, "allow")
	assert.Equal(t, "a link target", s.Judge("chess", testserver.StoredJSON("link",
		`"format":"html","text":"See <a href='https://bit.ly/abc'>this</a>"`)).Action, "hold")
	assert.Equal(t, "its ticket", s.TicketAboutExternal(domain.TicketHeld, "link").Outside.Text,
		"See this\nhttps://bit.ly/abc")
	assert.Equal(t, "only markup",
		s.Judge("chess", testserver.StoredJSON("rule", `"format":"html","text":"<hr>"`)).Status, 200)

	for name, fields := range map[string]string{
		"unknown format": `"format":"rtf","text":"Hi"`,
		"no HTML":        `"format":"html","text":""`,
		"deep HTML":      `"format":"html","text":"` + strings.Repeat("<div>", 2_000) + `"`,
		"long text":      `"format":"html","text":"` + strings.Repeat("a ", 10_001) + `"`,
		"old time":       `"createdAt":"1969-01-01T00:00:00Z","text":"Hi"`,
		"incumbent":      `"incumbent":{"action":"spam"},"text":"Hi"`,
	} {
		assert.Equal(t, name, s.Judge("chess", testserver.StoredJSON("bad", fields)).Status, 400)
	}

	written := time.Date(2020, 5, 1, 12, 0, 0, 0, time.UTC)
	praise := client.JudgedText{
		ID:        "praise",
		Text:      "Nice game.",
		Keep:      true,
		CreatedAt: written,
		Author:    client.Writer{ID: "kim", URL: "https://bit.ly/abc"},
		Incumbent: client.Incumbent{Action: "allow"},
	}
	assert.Equal(t, "the author's URL", must(game.API.Judge(s.Ctx, "chess", praise)).Action, "hold")

	item := must(game.API.ExternalItem(s.Ctx, "chess", "kim", "praise"))
	assert.Equal(t, "the stored item: text", item.Text, praise.Text)
	assert.Equal(t, "the stored item: author's URL", item.Author.URL, praise.Author.URL)
	assert.Equal(t, "the stored item: time", item.CreatedAt, written)

	ticket := s.TicketAboutExternal(domain.TicketHeld, "praise")
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Want(200, "bit.ly")
	s.WantSameReplay(item.Decision)

	for author, gap := range map[string]time.Duration{"slow": time.Hour, "fast": time.Millisecond} {
		var backfill []client.JudgedText
		for i := range 30 {
			backfill = append(backfill, client.JudgedText{
				ID:        fmt.Sprint(i),
				Text:      fmt.Sprint("My move number ", i),
				Author:    client.Writer{ID: author},
				CreatedAt: written.Add(time.Duration(i) * gap),
			})
		}
		last := must(game.API.JudgeMany(s.Ctx, "chess", backfill))[29]
		assert.Equal(t, "the rate limit for the "+author+" author", last.Action == "hold", author == "fast")
	}
}
