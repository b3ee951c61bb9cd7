package edge

import (
	"bufio"
	"context"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// token signs somebody in.
func token(b testing.TB, g *Edge, u Use) string {
	b.Helper()
	now := g.Now()
	user := domain.User{ID: domain.NewID(1, now, 1), Email: "bench@example.org", Name: "Bench", Roles: domain.RoleUser}
	token, err := g.Tokens.Issue(u, domain.UserSession{User: user, Session: domain.Session{ID: domain.NewID(1, now, 2)}})
	if err != nil {
		b.Fatal(err)
	}
	return token
}

// BenchmarkSessionCheck is what every request with a session pays.
func BenchmarkSessionCheck(b *testing.B) {
	g := newEdge(Config{Hosts: []string{"bench"}})
	cookie := []byte(token(b, g, ForBrowser))
	b.ReportAllocs()
	for b.Loop() {
		id, err := g.Tokens.verify(ForBrowser, cookie)
		if err != nil {
			b.Fatal(err)
		}
		if ended, _ := g.marks.standing(id); ended {
			b.Fatal("ended")
		}
	}
}

// anySession confirms every session. Only a token's first use asks.
type anySession struct{ domain.UserService }

func (anySession) Session(_ context.Context, user, session domain.ID) (domain.UserSession, error) {
	return domain.UserSession{
		User:    domain.User{ID: user, Roles: domain.RoleUser},
		Session: domain.Session{ID: session, User: user},
	}, nil
}

// BenchmarkGuardSessionLimits is what a request pays before its handler.
func BenchmarkGuardSessionLimits(b *testing.B) {
	g := newEdge(Config{Hosts: []string{"bench"}, Limits: 1e9})
	g.Services.Users = anySession{}
	var req fasthttp.Request
	raw := "GET /api/users/me HTTP/1.1\r\nHost: bench\r\nAuthorization: Bearer " + token(b, g, ForAPI) + "\r\nUser-Agent: a browser\r\nAccept: application/json\r\n\r\n"
	if err := req.Read(bufio.NewReader(strings.NewReader(raw))); err != nil {
		b.Fatal(err)
	}
	var ctx fasthttp.RequestCtx
	ctx.Init(&req, nil, nil)
	rt := &Route{Method: "GET", Access: User, Timeout: time.Second}
	b.ReportAllocs()
	for b.Loop() {
		c := Call{RequestCtx: &ctx, Edge: g, Route: rt}
		if st := g.check(&ctx); st != 0 {
			b.Fatal(st)
		}
		if err := g.authenticate(&c); err != nil {
			b.Fatal(err)
		}
		if err := g.charge(&c); err != nil {
			b.Fatal(err)
		}
	}
}
