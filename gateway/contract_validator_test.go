package gateway

import (
	"net/http"
	"strings"
	"sync"
	"testing"

	"ticketing/test/testutil/apicheck"
)

var sharedChecker = sync.OnceValues(func() (*apicheck.Checker, error) {
	description, err := OpenAPI()
	if err != nil {
		return nil, err
	}
	return apicheck.New(description)
})

func checker(t testing.TB) *apicheck.Checker {
	t.Helper()
	c, err := sharedChecker()
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// checkExchange fails the test if a request or its response differs from the OpenAPI description.
func checkExchange(t testing.TB, req *http.Request, body string, resp *http.Response, reply []byte) {
	t.Helper()
	x := apicheck.Exchange{Request: req, RequestBody: []byte(body), Response: resp, ResponseBody: reply}
	if err := checker(t).Check(x); err != nil {
		t.Error(err)
	}
}

func TestCheckerRejectsUndescribedTraffic(t *testing.T) {
	const user = `{"id":"` + exampleUser + `","email":"a@b.org","name":"A","roles":["user"],"createdAt":"2026-11-23T12:00:00Z","verified":true}`
	const post = `{"id":"` + examplePost + `","author":{"id":"` + exampleUser + `","name":"A"},"title":"t","body":"b","status":"pending","createdAt":"2026-11-23T12:00:00Z","commentCount":0}`
	for _, tc := range []struct {
		name, method, path, body string
		status                   int
		media, reply             string
		broken                   bool
	}{
		{"as described", "GET", "/api/users/me", "", 200, "application/json", user, false},
		{"undescribed member", "GET", "/api/users/me", "", 200, "application/json", strings.Replace(user, `"name"`, `"passwordHash":"x","name"`, 1), true},
		{"missing member", "GET", "/api/users/me", "", 200, "application/json", strings.Replace(user, `"name":"A",`, "", 1), true},
		{"wrong type", "GET", "/api/users/me", "", 200, "application/json", strings.Replace(user, `"A"`, "7", 1), true},
		{"bad time", "GET", "/api/users/me", "", 200, "application/json", strings.Replace(user, "2026-11-23T12:00:00Z", "yesterday", 1), true},
		{"undescribed status", "GET", "/api/users/me", "", 418, "application/json", user, true},
		{"undescribed media type", "GET", "/api/users/me", "", 200, "text/html", "<p>", true},
		{"an error that is no problem", "GET", "/api/users/me", "", 404, "application/json", `{"error":"x"}`, true},
		{"undescribed path", "GET", "/api/secrets", "", 200, "application/json", `{}`, true},
		{"too long", "POST", "/api/posts", `{"title":"` + strings.Repeat("x", 201) + `","body":"b"}`, 201, "application/json", post, true},
		{"as created", "POST", "/api/posts", `{"title":"t","body":"b"}`, 201, "application/json", post, false},
		{"undescribed member of a member", "POST", "/api/posts", `{"title":"t","body":"b"}`, 201, "application/json", strings.Replace(post, `"name"`, `"email":"x","name"`, 1), true},
	} {
		req, err := http.NewRequest(tc.method, "http://example.org"+tc.path, strings.NewReader(tc.body))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/json")
		resp := &http.Response{StatusCode: tc.status, Header: http.Header{"Content-Type": {tc.media}}, Body: http.NoBody}
		x := apicheck.Exchange{Request: req, RequestBody: []byte(tc.body), Response: resp, ResponseBody: []byte(tc.reply + "\n")}
		if err := checker(t).Check(x); (err != nil) != tc.broken {
			t.Errorf("%s: %v", tc.name, err)
		}
	}
}
