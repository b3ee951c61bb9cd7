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

// benchGateway is a gateway that no listener serves; handle is called directly.
func benchGateway(b testing.TB) (*Gateway, *memory) {
	b.Helper()
	m := newMemory()
	g, err := New(edge.Config{Dev: true, Hosts: []string{"bench"}}, m.Services, newKeyring(), nil,
		slog.New(slog.DiscardHandler))
	if err != nil {
		b.Fatal(err)
	}
	return g, m
}

func benchToken(b *testing.B, g *Gateway, m *memory) string {
	b.Helper()
	now := time.Now()
	u := domain.User{ID: domain.NewID(1, now, 1), Email: "bench@example.org", Name: "Bench", Roles: domain.RoleUser}
	token, err := g.edge.Tokens.Issue(edge.ForAPI, domain.UserSession{User: u, Session: domain.Session{ID: domain.NewID(1, now, 2)}})
	if err != nil {
		b.Fatal(err)
	}
	return token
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
	g, m := benchGateway(b)
	author := domain.Author{ID: domain.NewID(1, time.Now(), 1), Name: "Author"}
	for i := range 50 {
		id := domain.NewID(1, time.Now(), uint64(i))
		m.Posts.CreatePost(context.Background(), domain.CreatePost{Meta: testMeta(time.Now()), ID: id, Author: author,
			Title: fmt.Sprint("Post ", i), Body: strings.Repeat("Some text. ", 30)})
		m.judge(id, domain.Approved, "")
	}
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
		benchCPU(b, func() {
			m.version++
			benchRun(b, g, ctx, 200)
		})
	})
}

// BenchmarkThread is a post with 50 comments, in JSON.
func BenchmarkThread(b *testing.B) {
	g, m := benchGateway(b)
	post := seedThread(m)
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
	g, m := benchGateway(b)
	g.edge.Services.Comments = fixedComments{}
	token := benchToken(b, g, m)
	body := `{"text":"` + strings.Repeat("A comment of the usual length. ", 6) + `"}`
	head := "POST /api/posts/" + domain.NewID(1, time.Now(), 9).String() + "/comments HTTP/1.1\r\nHost: bench\r\n" +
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
