package integrations_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/config"
	"ticketing/gateway/edge"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// rawRequest is a POST request. A length that is not 0 is announced without the body.
type rawRequest struct {
	host, key, path, body string
	length                int
}

func (r rawRequest) send(address string) (*http.Response, string) {
	conn := must(net.Dial("tcp", address))
	defer conn.Close()
	if r.host == "" {
		r.host = address
	}
	if r.key != "" {
		r.key = "Authorization: Bearer " + r.key + "\r\n"
	}

	must(fmt.Fprintf(conn,
		"POST %s HTTP/1.1\r\nHost: %s\r\n%sContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s",
		r.path, r.host, r.key, max(r.length, len(r.body)), r.body))
	response := must(http.ReadResponse(bufio.NewReader(conn), nil))
	defer response.Body.Close()
	return response, string(must(io.ReadAll(response.Body)))
}

func isOpenAIError(body string) bool {
	var response struct{ Error map[string]*string }
	err := json.Unmarshal([]byte(body), &response)
	e := response.Error
	return err == nil && len(e) == 4 && e["type"] != nil && e["code"] != nil &&
		e["message"] != nil && *e["message"] != ""
}

func isPlainText(body string) bool { return body != "" && !json.Valid([]byte(body)) }

// Every error has its protocol's format, also where the request reaches no handler.
func TestErrorFormats(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "")
	reader := s.Key("app", "read").Key
	address := strings.TrimPrefix(s.URL, "http://")
	s.Do(s.Operator.Token(), "PATCH", "/api/spaces/app", `{"textsPerMinute":1}`).WantSuccess()
	app.moderate(harmlessText)
	ln := must(net.Listen("tcp", "127.0.0.1:0"))
	defer edge.NewStartupListener(ln, nil, time.Millisecond, 0).Close()

	for _, p := range []struct {
		path, body string
		valid      func(body string) bool
	}{
		{"/v1/moderations", `{"input":"Hello"}`, isOpenAIError},
		{"/api/spaces/app/matrix/check_event_for_spam", textEvent("@ada:example.org", "Hello"), isPlainText},
	} {
		for _, tc := range []struct {
			status int
			rawRequest
		}{
			{400, rawRequest{key: app.key, body: `{}`}},
			{400, rawRequest{key: app.key, body: `{"input":["a",`}},
			{401, rawRequest{body: p.body}},
			{401, rawRequest{key: "sk-wrong", body: p.body}},
			{401, rawRequest{key: app.key + "x", body: p.body}},
			{403, rawRequest{key: reader, body: p.body}},
			{404, rawRequest{key: app.key, path: "/more"}},
			{413, rawRequest{key: app.key, length: edge.ImageJSONLimit + 1}},
			{421, rawRequest{key: app.key, host: "other.example", body: p.body}},
			{429, rawRequest{key: app.key, body: p.body}},
			{503, rawRequest{key: app.key, body: p.body}},
		} {
			to := address
			tc.path = p.path + tc.path
			if tc.status == 503 {
				to = ln.Addr().String()
			}
			response, body := tc.send(to)
			retry := response.Header.Get("Retry-After") != ""
			if response.StatusCode != tc.status || !p.valid(body) || retry != (tc.status == 429 || tc.status == 503) {
				t.Errorf("%s, want %d: %s %s", tc.path, tc.status, response.Status, body)
			}
		}
	}

	body := s.Do("", "POST", "/api/spaces/matrix/judge", "{}").Body
	assert.Equal(t, "a space named matrix has our format", json.Valid([]byte(body)), true)
}

// A connection beyond the limit is refused in its protocol's format, too.
func TestConnectionLimitErrors(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithConfig(func(c *config.Config) { c.Connections = 16 }))
	address := strings.TrimPrefix(s.URL, "http://")

	for range 16 {
		idle := must(net.Dial("tcp", address))
		defer idle.Close()
	}

	for path, valid := range map[string]func(string) bool{
		"/v1/moderations": isOpenAIError,
		"/api/spaces/app/matrix/check_event_for_spam": isPlainText,
		"/api/spaces/app/judge": func(body string) bool {
			return strings.Contains(body, `"status":503`)
		},
	} {
		// The body is larger than the socket's buffers, so the client is still sending when it is refused.
		response, body := rawRequest{path: path, body: strings.Repeat(" ", 8<<20)}.send(address)
		if response.StatusCode != 503 || response.Header.Get("Retry-After") == "" || !valid(body) {
			t.Errorf("%s: %s %s", path, response.Status, body)
		}
	}
}
