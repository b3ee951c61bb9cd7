package gateway

import (
	"bufio"
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/test/testutil/hosttest"
)

// unservedGateway returns a gateway that has no listener, on a node's services without the wrappers of [faults].
func unservedGateway(tb testing.TB, n *testNode, c edge.Config) *Gateway {
	tb.Helper()
	c.Now = n.clock.now
	g, err := New(c, n.real, newKeyring(), n.node, slog.New(slog.DiscardHandler))
	if err != nil {
		tb.Fatal(err)
	}
	return g
}

// benchGateway returns an [unservedGateway] for the host "bench", and its new node.
func benchGateway(tb testing.TB) (*Gateway, *testNode) {
	tb.Helper()
	n := newNode(tb)
	return unservedGateway(tb, n, edge.Config{Dev: true, Hosts: []string{"bench"}}), n
}

func benchToken(b *testing.B, g *Gateway, n *testNode) string {
	b.Helper()
	return must(g.edge.Tokens.Issue(edge.ForAPI, n.signUp(b, "bench", 0)))
}

// seedPosts writes 50 posts by a new author, and returns the last one.
func seedPosts(b *testing.B, n *testNode, body string) (last domain.ID, author domain.Author) {
	author = domain.Author{ID: n.signUp(b, "Author", 0).User.ID, Name: "Author"}
	for i := range 50 {
		n.clock.advance(time.Second)
		last = domain.NewID(1, n.clock.now(), 1)
		must(n.real.Posts.CreatePost(b.Context(), domain.CreatePost{
			Meta:   n.meta(),
			ID:     last,
			Author: author,
			Title:  fmt.Sprint("Post ", i),
			Body:   body,
		}))
	}
	n.waitIdle(b)
	return last, author
}

// changingFeed reports a new version of the feed at every call.
type changingFeed struct {
	domain.QueryService
	changes uint64
}

func (f *changingFeed) FeedVersion() uint64 {
	f.changes++
	return f.QueryService.FeedVersion() + f.changes
}

// run serves one request through every layer but the network.
func benchRun(b *testing.B, g *Gateway, ctx *fasthttp.RequestCtx, want int) {
	ctx.Response.Reset()
	ctx.ResetUserValues()
	g.edge.Handle(ctx)
	if ctx.Response.StatusCode() != want {
		b.Fatalf("%d %s", ctx.Response.StatusCode(), ctx.Response.Body())
	}
}

func request(b *testing.B, raw string) *fasthttp.RequestCtx {
	b.Helper()
	var ctx fasthttp.RequestCtx
	var req fasthttp.Request
	if err := req.Read(newReader(raw)); err != nil {
		b.Fatal(err)
	}
	ctx.Init(&req, nil, nil)
	return &ctx
}

// benchCPU reports the processor's time for a request, which other programs on the machine hardly change.
func benchCPU(b *testing.B, serve func()) {
	b.ReportAllocs()
	begin := hosttest.CPU()
	for b.Loop() {
		serve()
	}
	b.ReportMetric(float64(hosttest.CPU()-begin)/float64(b.N), "cpu-ns/op")
}

// BenchmarkFeedPage compares a page that is kept, the 304 in its place, and one that is made anew because something has changed.
func BenchmarkFeedPage(b *testing.B) {
	g, n := benchGateway(b)
	seedPosts(b, n, strings.Repeat("Some text. ", 30))
	ctx := request(b, "GET /api/feed?limit=20 HTTP/1.1\r\nHost: bench\r\n\r\n")
	b.Run("cached", func(b *testing.B) { benchCPU(b, func() { benchRun(b, g, ctx, 200) }) })
	b.Run("unchanged", func(b *testing.B) {
		var tag []byte
		for k, v := range ctx.Response.Header.All() {
			if string(k) == "ETag" {
				tag = v
			}
		}
		known := request(b, "GET /api/feed?limit=20 HTTP/1.1\r\nHost: bench\r\nIf-None-Match: "+string(tag)+"\r\n\r\n")
		benchCPU(b, func() { benchRun(b, g, known, 304) })
	})
	b.Run("rendered", func(b *testing.B) {
		g.edge.Services.Query = &changingFeed{QueryService: n.real.Query}
		benchCPU(b, func() { benchRun(b, g, ctx, 200) })
	})
}

// BenchmarkThread is a post with 50 comments, in JSON.
func BenchmarkThread(b *testing.B) {
	g, n := benchGateway(b)
	post, _ := seedThread(b, n)
	ctx := request(b, "GET /api/feed/"+post.String()+"?limit=50 HTTP/1.1\r\nHost: bench\r\n\r\n")
	b.ReportAllocs()
	for b.Loop() {
		benchRun(b, g, ctx, 200)
	}
}

// fixedComments answers every comment at once: what is left is the gateway's own time.
type fixedComments struct{ domain.CommentService }

func (fixedComments) CreateComment(_ context.Context, c domain.CreateComment) (domain.Created, error) {
	return domain.Created{ID: c.ID, CreatedAt: c.At, Status: domain.Pending, Position: domain.Position{Service: "comments", Shard: 3, Epoch: 2, Seq: 10_000}}, nil
}

func BenchmarkPostComment(b *testing.B) {
	g, n := benchGateway(b)
	g.edge.Services.Comments = fixedComments{n.real.Comments}
	token := benchToken(b, g, n)
	post, _ := seedPosts(b, n, "Some text.")
	body := `{"text":"` + strings.Repeat("A comment of the usual length. ", 6) + `"}`
	head := "POST /api/posts/" + post.String() + "/comments HTTP/1.1\r\nHost: bench\r\n" +
		"Content-Type: application/json\r\nAuthorization: Bearer " + token + "\r\n" + fmt.Sprintf("Content-Length: %d\r\n", len(body))
	for name, extra := range map[string]string{"plain": "", "with key": "Idempotency-Key: 0123456789abcdef\r\n"} {
		b.Run(name, func(b *testing.B) {
			ctx := request(b, head+extra+"\r\n"+body)
			b.ReportAllocs()
			for b.Loop() {
				benchRun(b, g, ctx, 201)
			}
		})
	}
}

func newReader(s string) *bufio.Reader { return bufio.NewReader(strings.NewReader(s)) }
