package integrations_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/openapi"
	"ticketing/test/testutil/apicheck"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// Every request that is generated from the description, valid or not, gets a described response and no server error.
func FuzzRequests(f *testing.F) {
	for seed := range uint64(shortrun.Size(400, 50)) {
		f.Add(seed)
	}

	// The fuzz target may not use f, to which the server reports. So the target waits and validates by itself, which
	// also attributes a failure to its seed.
	shared := testserver.Start(f, testserver.WithoutAPICheck())
	fixture := newExampleFixture(shared, 0, startRequestSink(f))
	existing := map[string]string{}
	for _, example := range slices.Concat(fuzzedIDs, fuzzedPathValues) {
		existing[example] = fixture.resolve(example)
	}
	shared.WaitIdle()
	shared.DisableBarrier()

	roles := []domain.Roles{domain.RoleUser, domain.RoleModerator, domain.RoleOperator, domain.RoleOperator}
	accounts := 0
	f.Fuzz(func(t *testing.T, seed uint64) {
		s := shared.For(t)
		g := &requestGenerator{Rand: rand.New(rand.NewPCG(seed, 1)), existing: existing, now: s.Now()}
		op := fuzzedOperation(seed)

		caller := s.Client("", "")
		if !g.chance(10) {
			accounts++ // a request may end its caller's session or account
			email := fmt.Sprintf("u%d@example.org", accounts)
			must(s.Node.CreateUser(s.Ctx, email, "Someone", testserver.Password, pickOne(g, roles)))
			must(0, caller.SignIn(s.Ctx, email, testserver.Password))
		}

		target, body, headers := g.request(op)
		must(0, s.Node.WaitIdle(s.Ctx))
		response := s.Do(caller.Token(), op.Method, target, body, headers...)
		if response.Status >= http.StatusInternalServerError {
			t.Errorf("%s %s %.400q: status %d: %s", op.Method, target, body, response.Status, response.Body)
		}

		request := httptest.NewRequest(op.Method, target, http.NoBody)
		for header := range slices.Chunk(headers, 2) {
			request.Header.Set(header[0], header[1])
		}
		if op.ID == "changeEmailSettings" {
			// A null setting counts as omitted. The schema cannot say so, because it also describes the response.
			body = strings.ReplaceAll(body, ":null", `:"off"`)
		}
		err := testserver.Checker().Check(apicheck.Exchange{
			Request:      request,
			RequestBody:  []byte(body),
			Response:     &http.Response{StatusCode: response.Status, Header: response.Header},
			ResponseBody: []byte(response.Body),
			Incomplete:   response.Header.Get("Content-Type") == "text/event-stream",
		})
		if err != nil {
			t.Error(err)
		}
	})
}

// fuzzedOperation chooses by rendezvous hashing, so that a new operation leaves the other seeds' choices unchanged.
func fuzzedOperation(seed uint64) openapi.Operation {
	weight := func(id string) uint64 { return rand.NewPCG(seed, domain.Hash64([]byte(id))).Uint64() }
	return slices.MaxFunc(apiDescription().Operations, func(a, b openapi.Operation) int {
		return cmp.Compare(weight(a.ID), weight(b.ID))
	})
}

// The examples that stand for something on the fuzzed server.
var (
	fuzzedIDs = []string{
		exampleUser, examplePost, exampleComment, exampleParent, exampleTicket, exampleRejectedPost,
	}
	fuzzedPathValues = []string{
		exampleSession, exampleDigest, exampleBacktest, exampleWebhook, exampleDecision, exampleSpace,
	}
)

// oddValues are what clients send by mistake or on purpose.
var oddValues = []any{
	nil, "", " ", 0, -1, 1e300, true, []any{}, map[string]any{}, "\u0000", "\u202eevil", "é\u0301", "'; --", "<script>",
	"../..", strings.Repeat("x", 300), []any{[]any{[]any{}}},
}

// A requestGenerator mostly makes values that a schema allows. It must never make a URL, because the server connects to
// those of webhooks and models.
type requestGenerator struct {
	*rand.Rand
	existing map[string]string // by example
	now      time.Time
}

func (g *requestGenerator) chance(percent int) bool { return g.IntN(100) < percent }

func pickOne[T any](g *requestGenerator, from []T) T { return from[g.IntN(len(from))] }

// value makes a value for a schema.
func (g *requestGenerator) value(s *openapi.Schema, depth int) any {
	if s == nil || depth > 8 {
		return nil
	}
	if g.chance(6) {
		return pickOne(g, oddValues)
	}
	if s.Ref != "" {
		return g.named(s.Name(), depth)
	}

	switch {
	case len(s.OneOf) > 0:
		return g.value(pickOne(g, s.OneOf), depth+1)
	case len(s.AllOf) == 1:
		return g.value(s.AllOf[0], depth+1)
	case len(s.Enum) > 0:
		return pickOne(g, s.Enum).Value
	case s.Items != nil:
		list := []any{}
		for range g.IntN(3) {
			list = append(list, g.value(s.Items, depth+1))
		}
		return list
	case len(s.Type) == 0:
		return nil
	}
	return g.plain(s, depth)
}

// named makes a value for a named schema. Most IDs exist on the server.
func (g *requestGenerator) named(name string, depth int) any {
	target, _ := apiDescription().Schemas.Get(name)
	switch name {
	case "Id", "OptionalId":
		if g.chance(80) {
			return g.existing[pickOne(g, fuzzedIDs)]
		}
		return domain.NewID(domain.Slot(g.IntN(domain.Slots)), g.now, g.Uint64()).String()
	case "Digest":
		return g.existing[exampleDigest]
	case "Time":
		return pickOne(g, []string{
			"2026-11-23T12:00:00Z", "1969-01-01T00:00:00Z", "2026-11-23T12:00:00.123456+05:30", "9999-12-31T23:59:59Z",
		})
	}
	return g.value(target, depth+1)
}

func (g *requestGenerator) plain(s *openapi.Schema, depth int) any {
	switch pickOne(g, []string(s.Type)) {
	case "string":
		n := 1 + g.IntN(12)
		if s.MaxLength != nil && g.chance(10) {
			n = *s.MaxLength + g.IntN(2) // at the limit, or one above
		}
		return strings.Repeat(pickOne(g, []string{"a", "Z ", "é", "漢", "9", "\n"}), min(n, 30_000))
	case "integer", "number":
		return g.IntN(200) - 20
	case "boolean":
		return g.chance(50)
	case "object":
		object := map[string]any{}
		for _, p := range s.Properties {
			if (slices.Contains(s.Required, p.Key) && g.chance(95)) || g.chance(50) {
				object[p.Key] = g.value(p.Value, depth+1)
			}
		}
		if g.chance(4) {
			object["unknown"] = 1
		}
		return object
	}
	return nil
}

// text makes a parameter's value.
func (g *requestGenerator) text(s *openapi.Schema) string {
	switch v := g.value(s, 0).(type) {
	case string:
		return v
	case int:
		return strconv.Itoa(v)
	default:
		return testserver.JSON(v)
	}
}

// request makes a request for an operation.
func (g *requestGenerator) request(op openapi.Operation) (target, body string, headers []string) {
	target = op.Path
	query := url.Values{}
	for _, p := range op.Parameters {
		v := g.text(p.Schema)
		switch {
		case p.In == "path" && g.chance(75):
			v = cmp.Or(g.existing[p.Example.Value], p.Example.Value)
			fallthrough
		case p.In == "path":
			target = strings.Replace(target, "{"+p.Name+"}", url.PathEscape(v), 1)
		case p.In == "query" && v != "" && g.chance(60): // an empty value counts as absent
			query.Set(p.Name, v)
		case p.Name == "If-Match" && g.chance(90):
			headers = append(headers, p.Name, pickOne(g, []string{"*", `"0"`, `"1"`, `W/"1"`, "1", `"x"`, `""`}))
		case p.Name == "Idempotency-Key" && g.chance(40):
			keys := []string{"12345678", `"12345678"`, "short", strings.Repeat("k", 128), strings.Repeat("k", 129)}
			headers = append(headers, p.Name, pickOne(g, keys))
		case p.Name == "Position" && g.chance(30):
			headers = append(headers, p.Name, pickOne(g, []string{"posts/1@1:1", "posts/01@1:1", "x", "posts/0@0:0"}))
		}
	}

	if len(query) > 0 {
		target += "?" + query.Encode()
	}
	if op.Body != nil {
		media := pickOne(g, op.Body.Content)
		headers = append(headers, "Content-Type", media.Key)
		body = g.body(&media.Value)
	}
	return target, body, headers
}

func (g *requestGenerator) body(m *openapi.Media) string {
	v := g.value(m.Schema, 0)
	if s, ok := v.(string); ok && len(m.Schema.Properties) == 0 && g.chance(70) {
		return s // not JSON: lines, a module, or nonsense
	}

	b := testserver.JSON(v)
	if g.chance(3) {
		b = b[:g.IntN(len(b)+1)]
	}
	return b
}
