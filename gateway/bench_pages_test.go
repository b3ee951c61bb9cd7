package gateway

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

// seedThread writes 50 posts, and 50 comments to the last one, which it returns.
func seedThread(b *testing.B, n *testNode) (post domain.ID, author domain.Author) {
	post, author = seedPosts(b, n, strings.Repeat("Some text. ", 30))
	for range 50 {
		seedComment(b, n, domain.CreateComment{
			Post:   post,
			Author: author,
			Text:   strings.Repeat("Some words of a comment. ", 8),
		})
	}
	return post, author
}

// seedComment gives a comment its ID and time, and writes it.
func seedComment(b *testing.B, n *testNode, c domain.CreateComment) {
	n.clock.advance(time.Second)
	c.Meta = n.meta()
	c.ID = domain.NewID(c.Post.Slot(), c.At, 2)
	must(n.real.Comments.CreateComment(b.Context(), c))
	n.waitIdle(b)
}

// BenchmarkPages is the server's time for the two pages that are asked for most, compression included.
func BenchmarkPages(b *testing.B) {
	g, n := benchGateway(b)
	post, _ := seedThread(b, n)
	for name, path := range map[string]string{"feed": "/", "thread": "/posts/" + post.String()} {
		for _, language := range []string{"en", "de"} {
			ctx := request(b, "GET "+path+" HTTP/1.1\r\nHost: bench\r\nAccept-Encoding: gzip\r\nAccept-Language: "+
				language+"-CH,en;q=0.5\r\n\r\n")
			b.Run(name+"/"+language, func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					benchRun(b, g, ctx, 200)
				}
			})
		}
	}
}

// BenchmarkHighlighting compares a thread in which every fifth comment has code with the same thread in a language that
// is not highlighted.
func BenchmarkHighlighting(b *testing.B) {
	const code = "func sum%d(values []int) (total int) {\n\tfor _, v := range values { // all of them\n\t\ttotal += v * 2\n" +
		"\t}\n\tlog.Printf(\"the sum is %%d\", total)\n\treturn total\n}\n"
	for _, language := range []string{"text", "go"} {
		g, n := benchGateway(b)
		post, author := seedPosts(b, n, strings.Repeat("Some text. ", 30))
		for i := range 50 {
			c := domain.CreateComment{Post: post, Author: author, Text: strings.Repeat("Some words of a comment. ", 8)}
			if i%5 == 0 {
				c.Format = domain.Markdown
				c.Text = "Try this:\n```" + language + "\n" + fmt.Sprintf(code+code, i, i+1) + "```"
			}
			seedComment(b, n, c)
		}
		path := "GET /posts/" + post.String() + " HTTP/1.1\r\nHost: bench\r\n"
		plain := request(b, path+"\r\n")
		if g.edge.Handle(plain); strings.Contains(string(plain.Response.Body()), `<span class="k">`) != (language == "go") {
			b.Fatal("the page has the wrong highlighting for", language)
		}
		ctx := request(b, path+"Accept-Encoding: gzip\r\n\r\n")
		b.Run(language, func(b *testing.B) {
			for b.Loop() {
				benchRun(b, g, ctx, 200)
			}
		})
	}
}
