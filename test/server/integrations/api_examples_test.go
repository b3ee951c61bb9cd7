package integrations_test

import (
	"bufio"
	"bytes"
	"cmp"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"go.yaml.in/yaml/v3"

	"ticketing/gateway/openapi"
	"ticketing/test/testutil/apicheck"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/routetable"
	"ticketing/test/testutil/testserver"
)

// apiDescription is the OpenAPI description with the parameters and responses that follow from the routes.
var apiDescription = sync.OnceValue(func() *openapi.Model {
	var routes []openapi.Route
	for _, r := range routetable.Load() {
		if r.Has("Page") || r.Has("ExternalAPI") {
			continue
		}

		routes = append(routes, openapi.Route{
			Method:     r.Method,
			Path:       r.Pattern,
			Open:       r.Access == routetable.Open,
			Anonymous:  r.Access == routetable.Anyone,
			RecentAuth: r.Has("RecentAuth"),
			Reads:      r.Method == http.MethodGet || r.Has("ReadModel") || r.Field("Class") == "reads",
			BodyLimit:  must(strconv.Atoi(cmp.Or(r.Field("Limit"), "0"))),
		})
	}
	return must(must(openapi.Load(routes)).Model())
})

// Every operation accepts its examples.
func TestExamples(t *testing.T) {
	t.Parallel()
	forEachExample(t, apiDescription().Operations, (*exampleFixture).send)
}

// forEachExample runs a subtest for each example. They share a server, but each gets its own accounts and content.
func forEachExample(t *testing.T, ops []openapi.Operation, run func(*exampleFixture, openapi.Operation, exampleBody)) {
	shared := startAPISite(t)
	moderator := shared.Moderator("Moe")
	sink := startRequestSink(t)
	routes := routetable.Load()

	serial := 0
	for _, op := range ops {
		i := slices.IndexFunc(routes, func(r routetable.Route) bool { return r.String() == op.Method+" "+op.Path })
		if i < 0 {
			t.Errorf("%s has no route. Add a row to its package's routes.go, and run: %s",
				op.ID, routetable.UpdateCommand)
			continue
		}

		for _, body := range exampleBodies(op) {
			serial++
			t.Run(strings.TrimSpace(op.ID+" "+body.mediaType), func(t *testing.T) {
				f := newExampleFixture(shared.For(t), serial, sink)
				f.moderator = moderator
				if slices.Contains(examplesWithOwnServer, op.ID) {
					f = newExampleFixture(startAPISite(t), serial, sink)
					f.moderator = f.site.Moderator("Moe")
				}

				f.role = routes[i].Access
				f.prepare(op.ID)
				run(f, op, body)
			})
		}
	}
}

const refusedExampleHint = `Correct the example in gateway/openapi, or tell this test what it needs:
  - If it has an ID or a name that must exist, define that in api_examples_fixture_test.go.
  - If it needs other state or another caller, add a case to prepare in api_examples_setup_test.go.
  - If it passes alone, add the earlier operation that disturbs it to examplesWithOwnServer in the same file.`

// send requests an operation with its examples, and checks the status.
func (f *exampleFixture) send(op openapi.Operation, body exampleBody) {
	target, headers := exampleTarget(op, f.query, f.resolve)
	if !body.binary {
		body.content = f.resolve(body.content)
	}

	headers = append(headers, "Content-Type", body.mediaType)
	response := f.site.Do(f.token(), op.Method, target, body.content, headers...)
	if refusal, refused := standaloneRefusals[op.ID]; refused {
		response.Want(refusal.status, refusal.detail)
	} else if response.Status >= http.StatusMultipleChoices {
		f.site.T.Errorf("%s %s: status %d: %s%s", op.Method, target, response.Status, response.Body, refusedExampleHint)
	}

	if strings.HasPrefix(op.ID, "stream") {
		f.checkFirstEvent(op.ID, target)
	}
}

// checkFirstEvent validates the start of a stream, because the test server validates only complete bodies.
func (f *exampleFixture) checkFirstEvent(operation, target string) {
	s := f.site
	request := must(http.NewRequestWithContext(s.Ctx, http.MethodGet, s.URL+target, http.NoBody))
	request.Header.Set("Authorization", "Bearer "+s.Operator.Token())
	response := must(http.DefaultClient.Do(request))
	defer response.Body.Close()

	first := must(bufio.NewReader(response.Body).ReadBytes('}'))
	ended := operation == "streamBacktest" && bytes.HasPrefix(first, []byte("event: end\n"))
	if !ended && !bytes.HasPrefix(first, []byte("retry: ")) {
		s.T.Fatalf("the stream begins with %q, want a retry interval", first)
	}

	exchange := apicheck.Exchange{Request: request, Response: response, ResponseBody: first}
	if err := testserver.Checker().Check(exchange); err != nil {
		s.T.Error(err)
	}
}

// exampleTarget returns the path with the query, and the headers, from the examples of an operation's parameters.
func exampleTarget(op openapi.Operation, query url.Values, resolve func(string) string) (string, []string) {
	path := op.Path
	var headers []string
	for _, p := range op.Parameters {
		switch {
		case p.In == "path":
			path = strings.Replace(path, "{"+p.Name+"}", resolve(p.Example.Value), 1)
		case p.In == "query" && p.Example.Value != "":
			query.Set(p.Name, resolve(p.Example.Value))
		case p.In == "query" && len(p.Example.Content) > 0: // a list
			query.Set(p.Name, resolve(p.Example.Content[0].Value))
		case p.Name == "Origin":
			headers = append(headers, p.Name, p.Example.Value)
		case p.Name == "If-Match":
			headers = append(headers, p.Name, "*")
		case p.Name == "Idempotency-Key":
			headers = append(headers, p.Name, resolve(exampleIdempotencyKey))
		}
	}

	if len(query) > 0 {
		path += "?" + query.Encode()
	}
	return path, headers
}

type exampleBody struct {
	mediaType string
	content   string
	binary    bool
}

// exampleBodies returns one empty body for an operation that takes none.
func exampleBodies(op openapi.Operation) []exampleBody {
	if op.Body == nil {
		return []exampleBody{{}}
	}

	var all []exampleBody
	for _, media := range op.Body.Content {
		example := media.Value.Example
		switch {
		case media.Key == "application/wasm":
			all = append(all, exampleBody{mediaType: media.Key, content: string(hosttest.ApproveAll), binary: true})
		case example.Value == "(the bytes of the image)":
			all = append(all, exampleBody{mediaType: media.Key, content: string(smallPNG()), binary: true})
		case media.Key == "application/x-www-form-urlencoded":
			form := url.Values{}
			for field := range slices.Chunk(example.Content, 2) {
				form.Set(field[0].Value, field[1].Value)
			}
			all = append(all, exampleBody{mediaType: media.Key, content: form.Encode()})
		case len(media.Value.Examples) > 0:
			for _, named := range media.Value.Examples {
				all = append(all, exampleBody{mediaType: media.Key, content: encodeExample(named.Value.Value)})
			}
		default:
			all = append(all, exampleBody{mediaType: media.Key, content: encodeExample(example)})
		}
	}
	return all
}

// encodeExample returns a string as it is, and any other value as JSON.
func encodeExample(example yaml.Node) string {
	var value any
	must(0, example.Decode(&value))
	if text, ok := value.(string); ok {
		return text
	}
	return testserver.JSON(value)
}

// Every example of a response fits its schema.
func TestReplyExamples(t *testing.T) {
	t.Parallel()
	for _, op := range apiDescription().Operations {
		target, _ := exampleTarget(op, url.Values{}, func(example string) string { return example })
		request := httptest.NewRequest(op.Method, target, http.NoBody)

		for _, response := range op.Responses {
			status, err := strconv.Atoi(response.Key)
			if err != nil {
				status = 599 // selects the default response
			}

			for _, media := range response.Value.Content {
				err := testserver.Checker().CheckResponse(apicheck.Exchange{
					Request:      request,
					Response:     &http.Response{StatusCode: status, Header: http.Header{"Content-Type": {media.Key}}},
					ResponseBody: []byte(encodeExample(media.Value.Example)),
				})
				if err != nil {
					t.Errorf("%s: the example of the response %s is invalid: %v", op.ID, response.Key, err)
				}
			}
		}
	}
}
