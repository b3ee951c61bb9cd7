package gateway

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"mime"
	"mime/multipart"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/plugins/host"
	"ticketing/plugins/scorer"
	"ticketing/test/testutil/hosttest"
)

const analyzePath = "/v1alpha1/comments:analyze"

// scoringSite is a [scoringSiteOf] the shared node.
func scoringSite(t testing.TB, config string, change ...func(*edge.Config)) (*site, *host.Host) {
	t.Helper()
	return scoringSiteOf(t, sharedNode(t), config, change...)
}

// scoringSiteOf starts a gateway whose rule toxicity is the tests' own, in a real host.
func scoringSiteOf(t testing.TB, n *testNode, config string, change ...func(*edge.Config)) (*site, *host.Host) {
	t.Helper()
	h := host.New(hosttest.NewSource(hosttest.Scores), host.Options{})
	rule := domain.Rule{Name: "toxicity", Active: domain.DigestOf(hosttest.Scores), Config: []byte(config), Changed: 1}
	s := scorer.New(scorer.Source{Rule: func() (domain.Rule, error) { return rule, nil }, Consult: h.Consult, Log: slog.New(slog.DiscardHandler), Now: time.Now})
	t.Cleanup(func() { s.Close(); h.Close() })
	n.Scorer = s
	return newSiteOf(t, n, change...), h
}

// asked is a request for one attribute.
func asked(text string) string {
	return `{"comment":{"text":` + quote(text) + `},"requestedAttributes":{"TOXICITY":{}}}`
}

// scored is an answer as programs read it.
type scored struct {
	Scores map[string]struct {
		Summary struct {
			Value float64
			Type  string
		} `json:"summaryScore"`
		Spans []struct {
			Begin, End int
			Score      struct{ Value float64 }
		} `json:"spanScores"`
	} `json:"attributeScores"`
	Languages []string
	Detected  []string `json:"detectedLanguages"`
	Token     *string  `json:"clientToken"`
}

func scoredIn(t testing.TB, a response) (s scored) {
	t.Helper()
	if err := json.Unmarshal(a.want(200).Body, &s); err != nil {
		t.Fatalf("%v: %s", err, a.Body)
	}
	return s
}

// Whatever programs send is taken as the original took it.
func TestAnalyzeIsGenerous(t *testing.T) {
	site, _ := scoringSite(t, "")
	c := site.anonymous()
	const insult = `{"text":"You idiot."}`
	for _, tc := range []struct {
		name, body, attribute string
		want                  float64
	}{
		{"as documented", `{"comment":` + insult + `,"languages":["en"],"requestedAttributes":{"TOXICITY":{}}}`, "TOXICITY", 0.9123},
		{"no language", asked("You idiot."), "TOXICITY", 0.9123},
		{"a region", `{"comment":` + insult + `,"languages":["en-GB"],"requestedAttributes":{"INSULT":{}}}`, "INSULT", 0.87},
		{"snake_case", `{"comment":` + insult + `,"requested_attributes":{"INSULT":{"score_type":"PROBABILITY"}},"do_not_store":true}`, "INSULT", 0.87},
		{"a version", `{"comment":` + insult + `,"requestedAttributes":{"TOXICITY@6":{}}}`, "TOXICITY@6", 0.9123},
		{"a module's own", `{"comment":{"text":"In the end they marry."},"requestedAttributes":{"SPOILER":{}}}`, "SPOILER", 1},
		{"a true zero", `{"comment":` + insult + `,"requestedAttributes":{"SPOILER":{}}}`, "SPOILER", 0},
		{"unknown members", `{"comment":` + insult + `,"requestedAttributes":{"TOXICITY":{"x":1}},"context":{"entries":[{"text":"x"}]},"sessionId":"s","new":[{}]}`, "TOXICITY", 0.9123},
		{"an attribute twice", `{"comment":` + insult + `,"requestedAttributes":{"TOXICITY":{},"TOXICITY":{}}}`, "TOXICITY", 0.9123},
		{"half a character", `{"comment":{"text":"You idiot \ud83d"},"requestedAttributes":{"TOXICITY":{}}}`, "TOXICITY", 0.9123},
		{"control characters", `{"comment":{"text":"\u0000\u0001 idiot \u001b[0m"},"requestedAttributes":{"TOXICITY":{}}}`, "TOXICITY", 0.9123},
		{"a space", asked(" "), "TOXICITY", 0.025},
		{"20 KB", asked("You idiot." + strings.Repeat("é", 10<<10-5)), "TOXICITY", 0.9123},
	} {
		s := scoredIn(t, c.do("POST", analyzePath+"?key=any&alt=json", tc.body, "Content-Type", "text/plain"))
		if got := s.Scores[tc.attribute]; len(s.Scores) != 1 || got.Summary.Value != tc.want || got.Summary.Type != "PROBABILITY" || len(got.Spans) != 1 || s.Languages[0][:2] != "en" ||
			s.Detected[0] != "en" || s.Token != nil {
			t.Errorf("%s: %+v", tc.name, s)
		}
	}
}

// A text is scored whole and by its sentences, whose places are counted in UTF-16. What is below its threshold is left out.
func TestAnalyzeSpansAndThresholds(t *testing.T) {
	site, _ := scoringSite(t, "")
	c := site.anonymous()
	s := scoredIn(t, c.do("POST", analyzePath, `{"comment":{"text":"\n😀 Nice try.  You idiot! "},"spanAnnotations":true,"clientToken":"c-1",
		"requestedAttributes":{"TOXICITY":{"scoreThreshold":0.9},"THREAT":{"scoreThreshold":0.9}}}`))
	got := s.Scores["TOXICITY"]
	if len(s.Scores) != 1 || *s.Token != "c-1" || len(got.Spans) != 2 {
		t.Fatalf("%+v", s)
	}
	if a, b := got.Spans[0], got.Spans[1]; a.Begin != 1 || a.End != 13 || a.Score.Value != 0.025 || b.Begin != 15 || b.End != 25 || b.Score.Value != 0.9123 {
		t.Errorf("%+v", got.Spans)
	}
	a := c.do("POST", analyzePath, `{"comment":{"text":"Hello."},"requestedAttributes":{"THREAT":{"scoreThreshold":0.5}}}`).want(200)
	if strings.Contains(string(a.Body), "attributeScores") {
		t.Errorf("%s", a.Body)
	}
	many := scoredIn(t, c.do("POST", analyzePath, `{"comment":{"text":"`+strings.Repeat("No. ", 5000)+`You idiot."},"spanAnnotations":true,"requestedAttributes":{"TOXICITY":{}}}`))
	if spans := many.Scores["TOXICITY"].Spans; len(spans) != 101 || spans[100].End != 20_010 || spans[100].Score.Value != 0.9123 {
		t.Errorf("%d spans, the last %+v", len(spans), spans[len(spans)-1])
	}
}

// googleError is an error as programs read it.
type googleError struct {
	Error struct {
		Code    int
		Message string
		Status  string
		Details []map[string]any
	}
}

// Every error is in the original's shape, whoever finds it, and has a detail: programs read the first without looking.
func TestAnalyzeRefuses(t *testing.T) {
	site, _ := scoringSiteOf(t, newNode(t), "")
	const strict = `{"perspectiveDropIn":false}` // or unknown attributes are left out
	site.signedIn("op", domain.RoleOperator).do("PATCH", "/api/site", strict, "If-Match", "*").want(200)
	c := site.anonymous()
	with := func(rest string) string { return `{"comment":{"text":"x"},` + rest + `}` }
	var many []string
	for i := range 65 {
		many = append(many, fmt.Sprintf(`"TOXICITY@%d":{}`, i))
	}
	for _, tc := range []struct {
		name, method, path, body string
		status                   int
		detail, message          string
	}{
		{"empty", "POST", "", asked(""), 400, "COMMENT_EMPTY", "Comment must be non-empty."},
		{"no comment", "POST", "", `{"requestedAttributes":{"TOXICITY":{}}}`, 400, "COMMENT_EMPTY", "non-empty"},
		{"too long", "POST", "", asked(strings.Repeat("x", 20<<10+1)), 400, "COMMENT_TOO_LONG", "Comment text too long."},
		{"far too long", "POST", "", asked(strings.Repeat("x", 2<<20)), 413, "COMMENT_TOO_LONG", "too large"},
		{"nothing asked", "POST", "", with(`"languages":["en"]`), 400, "NO_REQUESTED_ATTRIBUTES", "Missing requested_attributes"},
		{"unknown attribute", "POST", "", with(`"requestedAttributes":{"TOXICITY":{},"FLIRTATION":{}}`), 400, "INVALID_REQUEST", "Unknown requested attribute: FLIRTATION"},
		{"small letters", "POST", "", with(`"requestedAttributes":{"toxicity":{}}`), 400, "INVALID_REQUEST", "Unknown requested attribute: toxicity"},
		{"too many", "POST", "", with(`"requestedAttributes":{` + strings.Join(many, ",") + `}`), 400, "INVALID_REQUEST", "Too many"},
		{"HTML", "POST", "", `{"comment":{"text":"x","type":"HTML"},"requestedAttributes":{"TOXICITY":{}}}`, 400, "INVALID_REQUEST", "PLAIN_TEXT"},
		{"another score", "POST", "", with(`"requestedAttributes":{"TOXICITY":{"scoreType":"RAW"}}`), 400, "INVALID_REQUEST", "PROBABILITY"},
		{"broken JSON", "POST", "", `{"comment":{"text":"x"`, 400, "INVALID_REQUEST", "Invalid JSON"},
		{"no body", "POST", "", "", 400, "INVALID_REQUEST", "Invalid JSON"},
		{"binary", "POST", "", asked("x")[:20] + "\xff\xfe\x00" + asked("x")[20:], 400, "INVALID_REQUEST", "Invalid JSON"},
		{"deep", "POST", "", strings.Repeat(`{"a":`, 20_000) + "1" + strings.Repeat("}", 20_000), 400, "INVALID_REQUEST", "Invalid JSON"},
		{"wrong type", "POST", "", `{"comment":"x"}`, 400, "INVALID_REQUEST", "Invalid JSON"},
		{"wrong method", "GET", "", "", 405, "INVALID_REQUEST", "method"},
		{"another call", "POST", "/v1alpha1/comments:delete", "{}", 404, "NOT_FOUND", "was not found"},
		{"another version", "GET", "/$discovery/rest?version=v2", "", 404, "NOT_FOUND", "was not found"},
	} {
		path := tc.path
		if path == "" {
			path = analyzePath
		}
		var headers []string
		if len(tc.body) > bodyLimit { // the server does not read it, and a client that sends it anyway may miss the answer
			headers = []string{"Expect", "100-continue"}
		}
		wantGoogleError(t, tc.name, c.do(tc.method, path, tc.body, headers...), tc.status, tc.detail, tc.message)
	}
}

func wantGoogleError(t *testing.T, name string, a response, status int, detail, message string) {
	t.Helper()
	var e googleError
	if err := json.Unmarshal(a.Body, &e); err != nil || a.Status != status || e.Error.Code != status || !strings.Contains(e.Error.Message, message) || e.Error.Status == "" ||
		len(e.Error.Details) != 1 || e.Error.Details[0]["@type"] == nil || e.Error.Details[0]["errorType"] != detail && e.Error.Details[0]["reason"] != detail {
		t.Errorf("%s: %d %s, %v", name, a.Status, a.Body, err)
	}
}

// languages are fifty that no version of the rule reads.
const languages = "ar bg bn ca cs da de el es et fa fi fr gu he hi hr hu id it ja ka kn ko lt lv mk ml mr ms nb nl pa pl pt ro ru sk sl sq sr sv sw ta te th tr uk ur vi"

// A text in a language that the rule does not read is refused, and never scored as if it were English. A rule can say what it reads.
func TestAnalyzeLanguages(t *testing.T) {
	site, _ := scoringSite(t, "")
	c := site.anonymous()
	all := strings.Fields(languages)
	if len(all) != 50 {
		t.Fatal(len(all))
	}
	for _, l := range all {
		a := c.do("POST", analyzePath, `{"comment":{"text":"x"},"languages":["`+l+`"],"requestedAttributes":{"TOXICITY":{}}}`)
		wantGoogleError(t, l, a, 400, "LANGUAGE_NOT_SUPPORTED_BY_ATTRIBUTE", "Attribute TOXICITY does not support request languages: "+l)
		if !bytes.Contains(a.Body, []byte(`"languageNotSupportedByAttributeError":{"attribute":"TOXICITY","detectedLanguages":["`+l+`"]}`)) {
			t.Errorf("%s", a.Body)
		}
	}
	german, _ := scoringSite(t, `{"languages":["de","en"]}`)
	s := scoredIn(t, german.anonymous().do("POST", analyzePath, `{"comment":{"text":"x"},"languages":["de"],"requestedAttributes":{"TOXICITY":{}}}`))
	if s.Languages[0] != "de" || s.Detected[0] != "de" {
		t.Errorf("%+v", s)
	}
}

// With keys, only they count, and each as often as it may.
func TestAnalyzeKeys(t *testing.T) {
	const slow, fast = "slow-key-0123456789", "AIzaSyFast_key-0123456789"
	site, _ := scoringSite(t, "", func(c *edge.Config) { c.AnalyzeKeys = []edge.AnalyzeKey{{Key: slow, Rate: 1}, {Key: fast, Rate: 50}} })
	c := site.anonymous()
	wantGoogleError(t, "no key", c.do("POST", analyzePath, asked("x")), 403, "PERMISSION_DENIED", "no API key")
	wantGoogleError(t, "wrong key", c.do("POST", analyzePath+"?key=slow-key-012345678", asked("x")), 400, "API_KEY_INVALID", "API key not valid. Please pass a valid API key.")
	wantGoogleError(t, "a key without a body", c.do("POST", analyzePath+"?key="+slow, ""), 400, "INVALID_REQUEST", "Invalid JSON")
	for range 9 {
		c.do("POST", analyzePath, asked("x"), "X-Goog-Api-Key", slow).want(200)
	}
	a := c.do("POST", analyzePath+"?key="+slow, asked("x"))
	wantGoogleError(t, "too often", a, 429, "RATE_LIMIT_EXCEEDED", "Too many requests")
	if a.Header.Get("Retry-After") != "1" {
		t.Errorf("%v", a.Header)
	}
	c.do("POST", analyzePath+"?key="+fast, asked("x")).want(200)
	site.clock.advance(time.Second)
	c.do("POST", analyzePath+"?key="+slow, asked("x")).want(200)
	if strings.Contains(site.logs.String(), slow) {
		t.Error("a key is logged")
	}
}

// Without keys only programs of this machine are answered, and not what a proxy there passes on.
func TestAnalyzeWithoutKeys(t *testing.T) {
	site, _ := scoringSite(t, "", func(c *edge.Config) { c.Hosts = []string{"board.example.org"} })
	c := site.anonymous()
	c.do("POST", analyzePath, asked("x")).want(200)
	for _, header := range [][2]string{{"X-Forwarded-For", "192.0.2.7"}, {"Forwarded", "for=192.0.2.7"}, {"X-Real-IP", "192.0.2.7"}, {"Via", "1.1 proxy"}} {
		wantGoogleError(t, header[0], c.do("POST", analyzePath, asked("x"), header[0], header[1]), 403, "PERMISSION_DENIED", "analyze.keys")
	}
	wantGoogleError(t, "a public name", c.do("POST", analyzePath, asked("x"), "Host", "board.example.org"), 403, "PERMISSION_DENIED", "analyze.keys")
	public, _ := scoringSite(t, "", func(c *edge.Config) { c.Dev, c.Hosts = false, []string{"127.0.0.1"} })
	wantGoogleError(t, "without --dev", public.anonymous().do("POST", analyzePath, asked("x")), 403, "PERMISSION_DENIED", "analyze.keys")
}

// Nothing of a text is logged, by the server or for the rule, also when the rule fails on it: then the answer is an error, and no zero.
func TestAnalyzeForgets(t *testing.T) {
	site, h := scoringSiteOf(t, newNode(t), "")
	c := site.anonymous()
	c.do("POST", analyzePath, asked("a secret idiot")).want(200)
	wantGoogleError(t, "a failure", c.do("POST", analyzePath, asked("a secret boom")), 500, "INTERNAL", "our side")
	c.do("POST", "/v1alpha1/comments:suggestscore", `{"comment":{"text":"a secret"},"attributeScores":{"TOXICITY":{"summaryScore":{"value":1}}}}`).want(200)
	if strings.Contains(site.logs.String(), "secret") || len(site.suggestions()) != 0 ||
		len(h.Logs("toxicity", 10)) != 0 || len(h.Usage()) != 0 {
		t.Errorf("%s\n%v %v", site.logs, h.Logs("toxicity", 10), h.Usage())
	}
}

// Many texts come in one request, as Google's clients send them, and each has its own answer.
func TestAnalyzeBatch(t *testing.T) {
	const key = "a-key-0123456789"
	site, _ := scoringSite(t, "", func(c *edge.Config) { c.AnalyzeKeys = []edge.AnalyzeKey{{Key: key, Rate: 10}} })
	part := func(id int, target, body string) string {
		return fmt.Sprintf("--b\nContent-Type: application/http\nContent-ID: <x + %d>\n\nPOST %s HTTP/1.1\nHost: elsewhere\nContent-Length: %d\n\n%s\n", id, target, len(body), body)
	}
	body := part(1, analyzePath+"?key="+key, asked("You idiot.")) + part(2, analyzePath+"?key=another", asked("x")) + part(3, "/api/users/me?key="+key, "{}") + part(4, analyzePath+"?key="+key, "{") + "--b--\n"
	c := site.anonymous()
	a := c.do("POST", "/v1alpha1/batch", body, "Content-Type", `multipart/mixed; boundary="b"`).want(200)
	_, params, err := mime.ParseMediaType(a.Header.Get("Content-Type"))
	if err != nil {
		t.Fatal(err)
	}
	answers := multipart.NewReader(bytes.NewReader(a.Body), params["boundary"])
	for i, want := range []string{"HTTP/1.1 200 OK\r\n.*0.9123", "HTTP/1.1 400 Bad Request\r\n.*API_KEY_INVALID", "HTTP/1.1 404 Not Found\r\n.*NOT_FOUND", "HTTP/1.1 400 Bad Request\r\n.*Invalid JSON"} {
		p, err := answers.NextPart()
		if err != nil {
			t.Fatal(err)
		}
		text, _ := io.ReadAll(p)
		if id := p.Header.Get("Content-Id"); id != fmt.Sprintf("<response-x + %d>", i+1) || !regexp.MustCompile("(?s)^"+want).Match(text) {
			t.Errorf("%s: %s, want %s", id, text, want)
		}
	}
	wantGoogleError(t, "no batch", c.do("POST", "/v1alpha1/batch", "{}"), 400, "INVALID_REQUEST", "multipart/mixed")
	open, _ := scoringSite(t, "")
	proxied := open.anonymous().do("POST", "/v1alpha1/batch", part(1, analyzePath, asked("x"))+"--b--\n", "Content-Type", "multipart/mixed; boundary=b", "X-Forwarded-For", "192.0.2.7").want(200)
	if !bytes.Contains(proxied.Body, []byte("PERMISSION_DENIED")) {
		t.Errorf("a proxy's batch: %s", proxied.Body)
	}
}

// suggestions returns the stored suggestions, oldest first.
func (s *site) suggestions() []domain.Suggestion {
	return must(s.node.real.Suggestions.Suggestions(s.t.Context(), domain.ID{}, 100))
}

// What moderators say of a text is answered as the original did, and handed on as it was said.
func TestSuggestScore(t *testing.T) {
	site, _ := scoringSiteOf(t, newNode(t), "", func(c *edge.Config) { c.AnalyzeKeep = true })
	c := site.anonymous()
	const path = "/v1alpha1/comments:suggestscore"
	a := c.do("POST", path, `{"comment":{"text":"Go away."},"attribute_scores":{"TOXICITY":{"summaryScore":{"value":1}},"THREAT":{"summaryScore":{"value":0}}},
		"languages":["en"],"communityId":"Coral:https://news.example.org","clientToken":"comment:7"}`).want(200)
	if string(a.Body) != `{"clientToken":"comment:7"}`+"\n" {
		t.Errorf("%s", a.Body)
	}
	want := domain.Suggestion{At: site.clock.now(), Text: "Go away.", Scores: map[string]float64{"TOXICITY": 1, "THREAT": 0}, Language: "en", Community: "Coral:https://news.example.org"}
	stored := site.suggestions()
	if len(stored) != 1 {
		t.Fatalf("%+v", stored)
	}
	want.ID = stored[0].ID
	if !reflect.DeepEqual(stored[0], want) || !want.Bad() {
		t.Errorf("%+v", stored)
	}
	for name, body := range map[string]string{"no score": `{"comment":{"text":"x"}}`, "a score of 2": `{"comment":{"text":"x"},"attributeScores":{"TOXICITY":{"summaryScore":{"value":2}}}}`} {
		wantGoogleError(t, name, c.do("POST", path, body), 400, "INVALID_REQUEST", "score")
	}
	if stored := site.suggestions(); len(stored) != 1 {
		t.Errorf("%+v", stored)
	}
	site.clock.advance(time.Second)
	c.do("POST", path, `{"comment":{"text":"Hello."},"attributeScores":{"TOXICITY":{"summaryScore":{"value":0}}}}`).want(200)
	op := site.signedIn("op", domain.RoleOperator)
	var page struct {
		Items []domain.Suggestion
		Next  string
	}
	for i, text := range []string{"Go away.", "Hello."} {
		a := op.do("GET", "/api/suggestions?limit=1&cursor="+page.Next, "").want(200)
		page.Next = ""
		if err := json.Unmarshal(a.Body, &page); err != nil || len(page.Items) != 1 || page.Items[0].Text != text || (page.Next == "") != (i == 1) {
			t.Errorf("%s, %v", a.Body, err)
		}
	}
	op.do("DELETE", "/api/suggestions", "").want(204)
	if a := op.do("GET", "/api/suggestions", "").want(200); string(a.Body) != `{"items":[]}`+"\n" {
		t.Errorf("%s", a.Body)
	}
}

// The document leads back to the address that the client used, and has every call that there is.
func TestAnalyzeIsDiscovered(t *testing.T) {
	site, _ := scoringSite(t, "")
	doc := site.anonymous().do("GET", "/$discovery/rest?version=v1alpha1&key=x", "").want(200)
	if root := doc.str("rootUrl"); root != "http://"+site.addr+"/" {
		t.Error(root)
	}
	for _, r := range apiRoutes(t) {
		if strings.HasPrefix(r.Pattern, "/v1alpha1/") && !bytes.Contains(doc.Body, []byte(`:"`+r.Pattern[1:]+`"`)) {
			t.Errorf("%s is not in the document: %s", r.Pattern, doc.Body)
		}
	}
}
