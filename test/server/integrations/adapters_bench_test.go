package integrations_test

import (
	"encoding/csv"
	"fmt"
	"html"
	"io/fs"
	"runtime/debug"
	"sync"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
	"ticketing/examples/data"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

// A protocol builds the request that evaluates a text.
type protocol struct {
	name, path string
	body       func(author, text string) string
}

func judgeProtocol(format string, encode func(string) string) protocol {
	return protocol{"judge", "/api/spaces/app/judge", func(author, text string) string {
		return fmt.Sprintf(`{"id":"%d","author":{"id":%q},%s"text":%s}`, lastEvent.Add(1), author, format,
			testserver.JSON(encode(text)))
	}}
}

// BenchmarkAdapters reports each adapter's CPU time as a multiple of that of the Moderation API, for the comments in
// examples/data. The two take turns in short rounds. The time includes that of the load generator.
func BenchmarkAdapters(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(220)) // as in ticketing serve
	const matrix = "/api/spaces/app/matrix/check_event_for_spam"
	asHTML := func(text string) string { return "<p>" + html.EscapeString(text) + "</p>" }
	plain := judgeProtocol("", func(text string) string { return text })

	for _, pair := range [][2]protocol{
		{plain, {"openai", "/v1/moderations", func(_, text string) string {
			return `{"input":` + testserver.JSON(text) + `}`
		}}},
		{plain, {"matrix", matrix, func(author, body string) string {
			return textEvent(author, body)
		}}},
		{judgeProtocol(`"format":"html",`, asHTML), {"matrix-html", matrix, func(author, body string) string {
			return messageEvent(author, htmlContent(body, asHTML(body)))
		}}},
	} {
		b.Run(pair[1].name, func(b *testing.B) {
			const rounds = 20
			app := newAdapterClient(testserver.Start(b), "")
			texts := exampleComments()
			var cost [2]time.Duration
			sent := 0
			for b.Loop() {
				for range rounds {
					for i := range pair {
						cost[i] += app.cost(pair[i], texts, sent+i)
					}
					sent += len(texts)
				}
			}
			b.ReportMetric(float64(cost[0].Microseconds())/float64(sent), "cpu-µs/verdict")
			b.ReportMetric(float64(cost[1])/float64(cost[0]), "of-a-verdict")
		})
	}
}

// BenchmarkDraftCheck reports the CPU time of checking a draft as a multiple of that of a stateless check, with the
// default rules and one marked rule. The method is that of [BenchmarkAdapters].
func BenchmarkDraftCheck(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(220))
	s := testserver.Start(b)
	app := newAdapterClient(s, "")
	s.SetRules("app", `{"name": "Price", "beforeSending": true, "message": "Please add a price.",
		"when": {"field": "text", "op": "containsWord", "value": "selling"}}`)
	member := adapterClient{site: s, key: s.MemberOf("Ada", "member", "app").Token()}
	stateless := judgeProtocol("", func(text string) string { return text })
	texts := exampleComments()

	for kind, place := range map[string]string{
		"topic":   `"title":"Bike"`,
		"comment": `"post":"` + s.Post(s.Operator, "app", "Bikes").ID.String() + `"`,
	} {
		draft := protocol{kind, "/api/drafts/check?space=app", func(_, text string) string {
			return `{` + place + `,"text":` + testserver.JSON(text) + `}`
		}}
		b.Run(kind, func(b *testing.B) {
			var judged, checked time.Duration
			for b.Loop() {
				for range 10 {
					judged += app.cost(stateless, texts, int(lastEvent.Add(1)))
					checked += member.cost(draft, texts, 0)
				}
			}
			b.ReportMetric(float64(checked)/float64(judged), "of-a-verdict")
		})
	}
}

func exampleComments() (texts []string) {
	for _, name := range must(fs.Glob(data.Files, "*.csv")) {
		for _, row := range must(csv.NewReader(must(data.Files.Open(name))).ReadAll())[1:] {
			if domain.CheckComment(row[3]) == nil {
				texts = append(texts, row[3])
			}
		}
	}
	return texts
}

// cost sends every text once, and returns the CPU time. Each round has its own authors, who stay within the rate limit.
func (app adapterClient) cost(p protocol, texts []string, round int) time.Duration {
	const connections = 16
	const authors = 256
	bodies := make([][]byte, len(texts))
	for i, text := range texts {
		bodies[i] = []byte(p.body(fmt.Sprintf("@%d-%d:example.org", round, i%authors), text))
	}

	var http fasthttp.Client
	defer http.CloseIdleConnections()
	var wg sync.WaitGroup
	began := hosttest.CPU()

	for first := range connections {
		wg.Go(func() {
			var request fasthttp.Request
			var response fasthttp.Response
			request.SetRequestURI(app.site.URL + p.path)
			request.Header.SetMethod("POST")
			request.Header.SetContentType("application/json")
			request.Header.Set("Authorization", "Bearer "+app.key)
			for i := first; i < len(bodies); i += connections {
				request.SetBodyRaw(bodies[i])
				err := http.Do(&request, &response)
				refused := response.StatusCode() == 403 && string(response.Header.ContentType()) == "application/json"
				if err != nil || (response.StatusCode() != 200 && !refused) {
					app.site.T.Errorf("%v: %s", err, response.Body())
				}
			}
		})
	}

	wg.Wait()
	return hosttest.CPU() - began
}
