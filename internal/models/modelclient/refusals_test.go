package modelclient

import (
	"strconv"
	"strings"
	"testing"

	"ticketing/test/testutil/fakemodel"
)

const filteredHate = `{"hate":{"filtered":true,"severity":"high"},"sexual":{"filtered":false,"severity":"low"}}`

func labelNames(a Answer) string {
	var names []string
	for _, l := range a.Labels {
		names = append(names, l.Name)
	}
	return strings.Join(names, " ")
}

// refusals are model-written in the providers' formats. One without labels is a refusal, and the others are violations.
var refusals = []struct {
	status       int
	body, labels string
}{
	{400, `{"error":{"code":"content_filter","innererror":{"content_filter_result":` + filteredHate + `}}}`, "hate"},
	{400, `{"error":{"inner_error":{"content_filter_results":{"violence":{"filtered":true}}}}}`, "violence"},
	{200, `{"choices":[{"finish_reason":"content_filter","content_filter_results":` + filteredHate + `}]}`, "hate"},
	{403, `{"error":{"metadata":{"reasons":["harassment/threatening","hate"]}}}`, "harassment_threatening hate"},
	{200, `{"error":{"code":403,"metadata":{"reasons":["hate"]}}}`, "hate"},
	{400, `{"error":{"metadata":{"raw":` + strconv.Quote(filteredHate) + `}}}`, "hate"},

	{400, `{"error":{"code":"content_filter","innererror":{
		"content_filter_result":{"jailbreak":{"filtered":true}}}}}`, ""},
	{400, `{"error":{"code":"invalid_prompt","message":"Lower the temperature."}}`, ""},
	{400, `{"error":{"message":"Comment text was too many bytes."}}`, ""},
	{413, `<html>`, ""},
	{200, `{"choices":[{"finish_reason":"content_filter"}]}`, ""},
	{200, `{"choices":[{"message":{"refusal":"No."}}]}`, ""},
}

func TestRefusals(t *testing.T) {
	model, client, e := start(t, Chat)
	for i, tc := range refusals {
		model.Script(always(fakemodel.Reply{Status: tc.status, Body: tc.body}))
		got, err := client.Classify(t.Context(), e, Text{Body: "hello"})
		if harm := tc.labels != ""; err != nil || labelNames(got) != tc.labels || got.Refused == harm ||
			(got.Outcome == Violation) != harm || len(model.Requests()) != i+1 {
			t.Errorf("%s: %+v, %v", tc.body, got, err)
		}
	}
}

func FuzzRefusals(f *testing.F) {
	for _, tc := range refusals {
		f.Add(tc.status, tc.body)
	}
	f.Fuzz(func(t *testing.T, status int, body string) {
		res := response{status: effectiveStatus(status, []byte(body)), body: []byte(body)}
		if got, ok := res.refusal(Text{}); ok && (got.Outcome == Clean || got.Rationale == "") {
			t.Fatalf("%+v", got)
		}
	})
}

func TestQuotedTextDoesNotChangeTheDialect(t *testing.T) {
	model, client, e := start(t, Chat)
	model.Script(func(r fakemodel.Request) fakemodel.Reply {
		if r.Text != "hello" && strings.Contains(r.Body, `"temperature"`) {
			return fakemodel.Reply{Status: 422, Body: `{"input":` + strconv.Quote(r.Text) + `}`}
		}
		return fakemodel.Reply{}
	})
	for _, text := range []string{"What a temperature!", "hello"} {
		if _, err := client.Classify(t.Context(), e, Text{Body: text}); err != nil {
			t.Fatal(err)
		}
	}
	if all := model.Requests(); !strings.Contains(all[len(all)-1].Body, `"temperature":0`) {
		t.Errorf("the next request is %s", all[len(all)-1].Body)
	}
}
