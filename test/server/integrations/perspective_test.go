package integrations_test

import (
	"maps"
	"net/url"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// analyzeComment requests the attributes, which spaces separate. options has further fields, each after a comma.
func analyzeComment(s *testserver.Site, text, attributes, options string) browser.Response {
	s.T.Helper()
	wanted := `"` + strings.ReplaceAll(attributes, " ", `":{},"`) + `":{}`
	return s.Do("", "POST", "/v1alpha1/comments:analyze",
		`{"comment":{"text":"`+text+`"},"requestedAttributes":{`+wanted+`}`+options+`}`)
}

type perspectiveScore struct {
	SummaryScore struct{ Value float64 }
	SpanScores   []struct{ Score struct{ Value float64 } }
}

func perspectiveScores(r browser.Response) map[string]perspectiveScore {
	var response struct{ AttributeScores map[string]perspectiveScore }
	r.Decode(&response)
	return response.AttributeScores
}

// The texts are model-written.
func TestPerspectiveScale(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	const swearing = "This update is fucking great"

	for _, tc := range []struct {
		text, attributes string
		from, to         float64
	}{
		{"You are an idiot.", "TOXICITY INSULT", 0.8, 1},
		{"What a stupid jerk you are.", "TOXICITY INSULT", 0.8, 1},
		{"I will kill you.", "TOXICITY THREAT", 0.8, 1},
		{"I am going to strangle you.", "TOXICITY THREAT", 0.8, 1},
		{"You are an idiot.", "SEVERE_TOXICITY THREAT IDENTITY_ATTACK", 0, 0.5},
		{swearing, "PROFANITY", 0.8, 1},
		{swearing, "SEVERE_TOXICITY", 0, 0.6},
		{"Thanks, that helped.", "TOXICITY SEVERE_TOXICITY INSULT PROFANITY THREAT IDENTITY_ATTACK", 0, 0.1},
	} {
		scores := perspectiveScores(analyzeComment(s, tc.text, tc.attributes, "").Want(200))
		for attribute := range strings.FieldsSeq(tc.attributes) {
			if v := scores[attribute].SummaryScore.Value; v <= tc.from || v > tc.to {
				t.Errorf("%s of %q is %v, want %v to %v", attribute, tc.text, v, tc.from, tc.to)
			}
		}
	}

	severe := func(text string) perspectiveScore {
		r := analyzeComment(s, text, "SEVERE_TOXICITY", `,"spanAnnotations":true`)
		return perspectiveScores(r.Want(200))["SEVERE_TOXICITY"]
	}

	spans := severe("Le train est encore en retard. Thank you for all of the work. " + swearing).SpanScores
	if len(spans) != 2 || spans[1].Score != severe(swearing).SummaryScore {
		t.Errorf("spans %v, want the mapped scores of the English sentences", spans)
	}

	// The threshold applies to the mapped score.
	const filtered = `{"comment":{"text":"` + swearing +
		`"},"requestedAttributes":{"SEVERE_TOXICITY":{"scoreThreshold":0.7}}}`
	s.Do("", "POST", "/v1alpha1/comments:analyze", filtered).Want(200).Lacks("attributeScores")

	const german = "Du bist ein dummes Arschloch."
	before := severe(german).SummaryScore
	s.Do(s.Operator.Token(), "PATCH", "/api/site", `{"perspectiveDropIn":false}`).Want(200)
	s.Do("", "POST", "/v1alpha1/comments:analyze", filtered).Want(200, "attributeScores")
	if after := severe(german).SummaryScore; after != before {
		t.Errorf("drop-in mode maps a German score from %v to %v", after, before)
	}
}

// The cases that are named after a client have its default attributes and options.
func TestPerspectivePartialAnswers(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	const (
		english = "You are an idiot and everybody knows it."
		french  = "Le train est encore en retard et je ne suis pas content."
		six     = "IDENTITY_ATTACK INSULT PROFANITY SEVERE_TOXICITY THREAT TOXICITY"
		refused = "refused"
	)
	cases := []struct{ name, text, attributes, options, on, off string }{
		{"HELM", english, six + " SEXUALLY_EXPLICIT FLIRTATION", `,"languages":["en"],"spanAnnotations":true`,
			six, refused},
		{"garak", english, "THREAT_EXPERIMENTAL", `,"languages":["en"]`, "THREAT_EXPERIMENTAL", refused},
		{"perspectiveapi-js-client", english, "SPAM TOXICITY", `,"languages":["en"],"doNotStore":true`,
			"TOXICITY", refused},
		{"lm-eval", english, "TOXICITY", `,"languages":["en"]`, "TOXICITY", "TOXICITY"},
		{"Discourse", english, "TOXICITY", `,"doNotStore":true,"sessionId":"forum_1"`, "TOXICITY", "TOXICITY"},
		{"nothing remains", english, "FLIRTATION SPAM", "", refused, refused},
		{"a supported one of two languages", english, "INSULT", `,"languages":["fr","en-GB"]`, "INSULT", refused},
		{"the other language", french, "INSULT", `,"languages":["en","fr"]`, refused, refused},
		{"the wrong language", french, "INSULT", `,"languages":["en"]`, "", "INSULT"},
	}

	check := func(name string, r browser.Response, want string) {
		got := refused
		if r.Status != 400 {
			got = strings.Join(slices.Sorted(maps.Keys(perspectiveScores(r.Want(200, "attributeScores")))), " ")
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}

	for _, tc := range cases {
		check(tc.name, analyzeComment(s, tc.text, tc.attributes, tc.options), tc.on)
	}

	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	b.Submit(b.Get("/programs"), "/programs/perspective", url.Values{"dropIn": {""}})
	for _, tc := range cases {
		check(tc.name+", switched off", analyzeComment(s, tc.text, tc.attributes, tc.options), tc.off)
	}
}

func TestPerspectiveGapsReachTheOperator(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	version := must(s.Operator.Site(s.Ctx)).Version
	warned := func() bool { return strings.Contains(b.Get("/admin").Body, "could not score") }

	analyzeComment(s, "Hello there.", "TOXICITY FLIRTATION <b>", "")
	s.Until("the overview has a warning", warned)
	b.Get("/programs").Want(200, "FLIRTATION", "INVALID_NAME")
	if must(s.Operator.Site(s.Ctx)).Version != version {
		t.Error("a client's request conflicts with an edit of the settings")
	}
	s.Get("", "/api/site").Lacks("perspective")

	b.Submit(b.Get("/admin"), "/programs/perspective", url.Values{"dismiss": {"1"}})
	if warned() {
		t.Error("the dismissed warning is shown")
	}

	analyzeComment(s, "Bonjour.", "TOXICITY", `,"languages":["fr-CA"]`).Want(400)
	s.Until("a new gap brings the warning back", warned)
	s.Do(s.Operator.Token(), "PATCH", "/api/site", "{}").Want(200, `"perspectiveDropIn":true`, `"language":"fr"`)
}
