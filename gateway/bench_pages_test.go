package gateway

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

// seedThread writes 50 posts, and 50 comments to the last one, which it returns.
func seedThread(m *memory) (post domain.ID) {
	author := domain.Author{ID: domain.NewID(1, time.Now(), 1), Name: "Author"}
	for i := range 50 {
		post = domain.NewID(1, time.Now(), uint64(i))
		m.Posts.CreatePost(context.Background(), domain.CreatePost{Meta: testMeta(time.Now()), ID: post, Author: author,
			Title: fmt.Sprint("Post ", i), Body: strings.Repeat("Some text. ", 30)})
		m.judge(post, domain.Approved, "")
	}
	for i := range 50 {
		id := domain.NewID(1, time.Now(), uint64(1000+i))
		m.Comments.CreateComment(context.Background(), domain.CreateComment{Meta: testMeta(time.Now()), ID: id,
			Post: post, Author: author, Text: strings.Repeat("Some words of a comment. ", 8)})
		m.judge(id, domain.Approved, "")
	}
	return post
}

// BenchmarkPages is the server's time for the two pages that are asked for most, compression included.
func BenchmarkPages(b *testing.B) {
	g, m := benchGateway(b)
	post := seedThread(m)
	m.forum.freeze(b)
	m.Site.(*memorySite).frozen = m.Site.Site()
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
		g, m := benchGateway(b)
		post, author := seedThread(m), domain.Author{ID: domain.NewID(1, time.Now(), 1), Name: "Author"}
		for i := range 10 {
			id := domain.NewID(1, time.Now().Add(-time.Minute), uint64(2000+i))
			m.Comments.CreateComment(b.Context(),
				domain.CreateComment{Meta: testMeta(time.Now().Add(-time.Minute)), ID: id,
					Post: post, Author: author, Format: domain.Markdown,
					Text: "Try this:\n```" + language + "\n" + fmt.Sprintf(code+code, i, i+10) + "```"})
			m.judge(id, domain.Approved, "")
		}
		m.forum.freeze(b)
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
