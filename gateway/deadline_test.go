package gateway

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// stalledKeys waits for a quorum before it looks up an API key, as a node does that has lost contact with the others.
type stalledKeys struct {
	edge.Programs
	quorum chan struct{}
}

func (s *stalledKeys) KeyOf(ctx context.Context, text domain.Digest) (domain.APIKey, error) {
	select {
	case <-s.quorum:
	default:
		select {
		case <-s.quorum:
		case <-ctx.Done():
			return domain.APIKey{}, &domain.Error{Kind: domain.Unavailable, Err: ctx.Err()}
		}
	}
	return s.Programs.KeyOf(ctx, text)
}

// stalledRules counts the external items that the rules have evaluated.
type stalledRules struct {
	domain.ModerationService
	resume chan struct{} // if set, Judge waits until it is closed
	judged atomic.Int64
}

func (s *stalledRules) Judge(ctx context.Context, m domain.Meta, texts []domain.JudgeText) ([]domain.Verdict, error) {
	if s.resume != nil {
		select {
		case <-s.resume:
		case <-ctx.Done():
			return nil, &domain.Error{Kind: domain.Unavailable, Err: ctx.Err()}
		}
	}

	verdicts, err := s.ModerationService.Judge(ctx, m, texts)
	if err == nil {
		s.judged.Add(int64(len(texts)))
	}
	return verdicts, err
}

func TestTimeoutCoversAuthentication(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	m := &stalledRules{ModerationService: n.Moderation}
	n.Moderation = m
	s := newSiteOf(t, n)
	op := s.signedIn("op", domain.RoleOperator)
	op.do("POST", "/api/spaces", `{"slug":"game","name":"Game"}`).want(201)
	op.do("POST", "/api/spaces", `{"slug":"other","name":"Other"}`).want(201)
	key := op.do("POST", "/api/keys", `{"name":"Chat","space":"game","scopes":["judge"]}`).want(201).str("key")
	keys := &stalledKeys{Programs: s.g.edge.Services.Programs, quorum: make(chan struct{})}
	s.g.edge.Services.Programs = keys
	bot := &client{site: s, bearer: key}

	const item = `{"id":"7","text":"Hello.","author":{"id":"p4"},"timeoutMs":5`
	const fallback, kept = `{"action":"flag","labels":[],"timedOut":true}`, item + `,"onTimeout":"flag","keep":true}`
	for _, space := range []string{"other", "missing", "game"} { // the response does not tell them apart
		if a := bot.do("POST", "/api/spaces/"+space+"/judge", kept).want(200); string(a.Body) != fallback+"\n" {
			t.Errorf("%s: %s", space, a.Body)
		}
	}
	const judge = "/api/spaces/game/judge"
	bot.do("POST", judge, item+`,"onTimeout":"flag"}`).want(200)
	if a := bot.do("POST", judge, item+`}`).want(503); !strings.Contains(a.str("detail"), "timeoutMs") {
		t.Errorf("without onTimeout: %s", a.Body)
	}
	bot.do("POST", judge, item+`,"onTimeout":"maybe"}`).want(400)
	s.anonymous().do("POST", judge, kept).want(401)

	close(keys.quorum)
	s.eventually("the stored item is evaluated", func() bool { return m.judged.Load() > 0 })
	if judged := m.judged.Load(); judged != 1 {
		t.Errorf("%d items were evaluated, want the one that is kept and authorized", judged)
	}
}

type fullDisk struct{ domain.ModerationService }

func (fullDisk) Judge(context.Context, domain.Meta, []domain.JudgeText) ([]domain.Verdict, error) {
	return nil, domain.CodeFull.Errorf("The disk is full.")
}

func TestFallbackAppliesOnAFullDisk(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	op.do("POST", "/api/spaces", `{"slug":"game","name":"Game"}`).want(201)
	s.g.edge.Services.Moderation = fullDisk{s.g.edge.Services.Moderation}

	const judge, item = "/api/spaces/game/judge", `{"id":"7","text":"Hello.","author":{"id":"p4"}`
	for _, fields := range []string{`,"timeoutMs":5000,"onTimeout":"flag"}`, `,"onTimeout":"flag"}`} {
		if a := op.do("POST", judge, item+fields).want(200); a.str("action") != "flag" {
			t.Errorf("%s: %s", fields, a.Body)
		}
	}
	for _, fields := range []string{`}`, `,"timeoutMs":5000}`, `,"onTimeout":"flag","keep":true}`} {
		if a := op.do("POST", judge, item+fields).want(503); a.str("code") != string(domain.CodeFull) {
			t.Errorf("%s: %s", fields, a.Body)
		}
	}
	op.do("PATCH", "/api/spaces/game", `{"trial":true}`).want(200)
	if a := op.do("POST", judge, item+`,"timeoutMs":5000,"incumbent":{"action":"hold"}}`); a.str("action") != "hold" {
		t.Errorf("in a trial: %s", a.Body)
	}
}

// While the rules are stalled, callers get their fallback action, and stored items are evaluated later. The backlog is
// bounded.
func TestJudgedLater(t *testing.T) {
	n := newNode(t)
	m := &stalledRules{ModerationService: n.Moderation, resume: make(chan struct{})}
	n.Moderation = m
	s := newSiteOf(t, n)
	op := s.signedIn("op", domain.RoleOperator)
	op.do("POST", "/api/spaces", `{"slug":"my-game","name":"My game"}`).want(201)
	op = op.withTimeout(100 * time.Millisecond)
	const judge, text = "/api/spaces/my-game/judge", `{"id":"7","text":"Hello.","author":{"id":"p4"},"keep":true,`
	if a := op.do("POST", judge, text+`"onTimeout":"hold"}`).want(200); a.str("action") != "hold" {
		t.Errorf("without timeoutMs: %s", a.Body)
	}
	promised, one := int64(1), text+`"onTimeout":"allow","timeoutMs":1}`
	batch := `{"items":[` + strings.Repeat(one+",", 999) + one + `]}`
	for op.do("POST", judge+"/batch", batch).Status != 503 {
		if promised += 1_000; promised > 20_000 {
			t.Fatal("there is no end to what waits")
		}
	}
	close(m.resume)
	s.eventually("all is judged that was promised", func() bool { return m.judged.Load() >= promised })
}
