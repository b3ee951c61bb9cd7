package gateway

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/gateway/edge"
)

func gzipped(s string) string { return string(fasthttp.AppendGzipBytes(nil, []byte(s))) }

func TestAnalyzeAcceptsLenientJSON(t *testing.T) {
	site, _ := scoringSite(t, "")
	c := site.anonymous()
	const comment = `{"comment":{"text":"You idiot."},`
	const toxicity = `"requestedAttributes":{"TOXICITY":{}}}`
	for name, body := range map[string]string{
		"unquoted names":   `{comment: {text: "You idiot."}, languages: ["en"], requestedAttributes: {TOXICITY:{}} }`,
		"single quotes":    `{'comment':{'text':'You idiot, it\'s "fine".'},'requested_attributes':{'TOXICITY':{}}}`,
		"trailing commas":  comment + `"languages":["en",],"requestedAttributes":{"TOXICITY":{},},}`,
		"raw line breaks":  "{\"comment\":{\"text\":\"You\n\tidiot\\!\"}," + toxicity,
		"a quoted number":  comment + `"requestedAttributes":{"TOXICITY":{"scoreThreshold":"0.1"}}}`,
		"a quoted boolean": comment + `"spanAnnotations":"true",` + toxicity,
		"one language":     comment + `"languages":"en",` + toxicity,
		"enums":            `{"comment":{"text":"You idiot.","type":1},"requestedAttributes":{"TOXICITY":{"scoreType":1}}}`,
		"nulls":            `{comment:{text:"You idiot.",type:null},languages:null,spanAnnotations:null,` + toxicity,
	} {
		a := c.do("POST", analyzePath, body)
		if a.Status != 200 || scoredIn(t, a).Scores["TOXICITY"].Summary.Value != 0.9123 {
			t.Errorf("%s: %d %s", name, a.Status, a.Body)
		}
	}
	const threshold = `{comment:{text:"You idiot."},requestedAttributes:{TOXICITY:{scoreThreshold:%s}}}`
	if s := scoredIn(t, c.do("POST", analyzePath, fmt.Sprintf(threshold, `"0.95"`))); len(s.Scores) != 0 {
		t.Errorf("a quoted threshold is ignored: %+v", s)
	}
	for _, value := range []string{`"high"`, `"NaN"`, `high`, `[0.5]`, `true`} {
		a := c.do("POST", analyzePath, fmt.Sprintf(threshold, value))
		wantGoogleError(t, value, a, 400, "INVALID_REQUEST", "requestedAttributes.TOXICITY.scoreThreshold")
	}
}

func TestAnalyzeAcceptsGzip(t *testing.T) {
	site, _ := scoringSite(t, "")
	c := site.anonymous()
	post := func(body, encoding string) response {
		return c.do("POST", analyzePath, body, "Content-Encoding", encoding)
	}
	body := gzipped(asked("You idiot."))
	if s := scoredIn(t, post(body, "gzip")); s.Scores["TOXICITY"].Summary.Value != 0.9123 {
		t.Errorf("%+v", s)
	}
	post(asked("x"), "identity").want(200)
	padded := gzipped(asked("x") + strings.Repeat(" ", bodyLimit))
	wantGoogleError(t, "too large", post(padded, "gzip"), 413, "COMMENT_TOO_LONG", "decompress")
	wantGoogleError(t, "truncated", post(body[:len(body)-4], "gzip"), 400, "INVALID_REQUEST", "gzip")
	wantGoogleError(t, "another encoding", post(body, "br"), 400, "INVALID_REQUEST", "Content-Encoding")
}

// The parts of a batch may be compressed too. They share one limit.
func TestAnalyzeBatchAcceptsGzip(t *testing.T) {
	site, _ := scoringSite(t, "")
	part := func(body, encoding string) string {
		return fmt.Sprintf("--b\r\n\r\nPOST %s HTTP/1.1\r\nContent-Encoding: %s\r\nContent-Length: %d\r\n\r\n%s\r\n",
			analyzePath, encoding, len(body), body)
	}
	large := part(gzipped(asked("x")+strings.Repeat(" ", bodyLimit*2/3)), "gzip")
	batch := gzipped(part(asked("x"), "") + large + large + "--b--\r\n")
	a := site.anonymous().do("POST", "/v1alpha1/batch", batch,
		"Content-Type", "multipart/mixed; boundary=b", "Content-Encoding", "gzip").want(200)
	if bytes.Count(a.Body, []byte("HTTP/1.1 200")) != 2 || bytes.Count(a.Body, []byte("HTTP/1.1 413")) != 1 {
		t.Errorf("%s", a.Body)
	}
}

func TestAnalyzeDetectsLanguage(t *testing.T) {
	const german = "Du bist ein dummes Arschloch."
	site, _ := scoringSite(t, "")
	c := site.anonymous()
	for lang, text := range map[string]string{"de": german, "es": "Eres un hijo de puta.", "zh": "你是个白痴。"} {
		a := c.do("POST", analyzePath, asked(text))
		wantGoogleError(t, lang, a, 400, "LANGUAGE_NOT_SUPPORTED_BY_ATTRIBUTE", "request languages: "+lang)
	}
	for _, text := range []string{"hello", "you idiot", "lol ok", "👍"} {
		if s := scoredIn(t, c.do("POST", analyzePath, asked(text))); len(s.Scores) != 1 || s.Detected[0] != "en" {
			t.Errorf("%s: %+v", text, s)
		}
	}
	named := scoredIn(t, c.do("POST", analyzePath, `{"languages":["en"],`+asked(german)[1:]))
	if len(named.Scores) != 1 || named.Languages[0] != "en" || named.Detected[0] != "de" {
		t.Errorf("the language that the client names: %+v", named)
	}
	bilingual, _ := scoringSite(t, `{"languages":["en","de"]}`)
	s := scoredIn(t, bilingual.anonymous().do("POST", analyzePath, asked(german)))
	if len(s.Scores) != 1 || s.Languages[0] != "de" || s.Detected[0] != "de" {
		t.Errorf("a rule that supports German: %+v", s)
	}
}

func TestAnalyzeDropsUnsupportedAttributes(t *testing.T) {
	site, _ := scoringSite(t, "")
	for _, tc := range []struct {
		text, more, language string
		scores               int
	}{
		{"You idiot.", "", "en", 1},
		{"Du bist ein dummes Arschloch.", "", "de", 0},
		{"x", `"languages":["fr"],`, "fr", 0},
	} {
		s := scoredIn(t, site.anonymous().do("POST", analyzePath, `{"comment":{"text":`+quote(tc.text)+`},`+tc.more+
			`"dropUnsupportedAttributes":true,"requestedAttributes":{"TOXICITY":{},"FLIRTATION":{}}}`))
		if len(s.Scores) != tc.scores || !slices.Equal(s.Languages, []string{tc.language}) {
			t.Errorf("%s: %+v", tc.text, s)
		}
	}
}

func TestSuggestScoreFromSpans(t *testing.T) {
	site, _ := scoringSiteOf(t, newNode(t), "", func(c *edge.Config) { c.AnalyzeKeep = true })
	suggest := func(scores string) response {
		return site.anonymous().do("POST", "/v1alpha1/comments:suggestscore",
			`{"comment":{"text":"Hi. Go away."},"attributeScores":{"TOXICITY":`+scores+`}}`)
	}
	const spans = `"spanScores":[{"end":3,"score":{}},{"begin":4,"end":12,"score":{"value":1}}]`
	for scores, want := range map[string]float64{
		`{` + spans + `}`: 1, `{"summaryScore":{"value":0.25},` + spans + `}`: 0.25, `{"summaryScore":{}}`: 0,
	} {
		site.clock.advance(time.Second)
		suggest(scores).want(200)
		stored := site.suggestions()
		if got := stored[len(stored)-1].Scores["TOXICITY"]; got != want {
			t.Errorf("%s is stored as %v", scores, got)
		}
	}
	for _, scores := range []string{`{}`, `{"spanScores":[{"end":3}]}`, `{"spanScores":[{"score":{"value":-1}}]}`} {
		wantGoogleError(t, scores, suggest(scores), 400, "INVALID_REQUEST", "score")
	}
}

// Google's client libraries refuse to send a parameter that the discovery document does not list.
func TestDiscoveryListsStandardParameters(t *testing.T) {
	site, _ := scoringSite(t, "")
	doc := site.anonymous().do("GET", "/$discovery/rest", "").want(200)
	parameters := doc.json()["parameters"].(map[string]any)
	for _, name := range strings.Fields("$.xgafv alt fields key prettyPrint quotaUser") {
		if parameters[name] == nil {
			t.Errorf("%s is missing", name)
		}
	}
	site.anonymous().do("POST", analyzePath+"?fields=languages&prettyPrint=false&quotaUser=u", asked("x")).want(200)
}
