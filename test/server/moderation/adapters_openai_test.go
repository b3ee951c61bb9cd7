package moderation_test

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
)

type result struct {
	Flagged    bool
	Categories map[string]bool
	Scores     map[string]float64  `json:"category_scores"`
	InputTypes map[string][]string `json:"category_applied_input_types"`
	Ticketing  api.Verdict
}

// named returns the sorted names of the categories that satisfy a condition.
func (r result) named(is func(name string) bool) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.Categories)), func(name string) bool { return !is(name) })
}

func (r result) violated() []string { return r.named(func(n string) bool { return r.Categories[n] }) }

func (r result) evaluated() []string {
	return r.named(func(n string) bool { return len(r.InputTypes[n]) > 0 })
}

func (s *adapterSite) moderate(input any) []result {
	s.t.Helper()
	status, body := s.post(s.key, "/v1/moderations", `{"model":"omni-moderation-latest","user":1,"input":`+quote(input)+`}`)
	var response struct {
		ID, Model string
		Results   []result
	}
	if err := json.Unmarshal([]byte(body), &response); err != nil || status != 200 ||
		!strings.HasPrefix(response.ID, "modr-") || response.Model == "" {
		s.t.Fatalf("%d %s: %v", status, body, err)
	}
	for _, r := range response.Results {
		s.equal("categories", []int{len(r.Categories), len(r.Scores), len(r.InputTypes)}, "[13 13 13]")
	}
	return response.Results
}

func flags(results []result) (all []bool) {
	for _, r := range results {
		all = append(all, r.Flagged)
	}
	return all
}

func TestStoryModerationInputs(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "prompts")
	part := func(text string) any { return map[string]string{"type": "text", "text": text} }
	long := strings.Repeat("The weather in spring is mild. ", 1_500)
	for name, tc := range map[string]struct {
		input any
		want  string
	}{
		"a string":          {insult, "[true]"},
		"an empty string":   {"", "[false]"},
		"strings":           {[]string{harmless, "", insult, " ", shortLink, advert}, "[false false true false false false]"},
		"parts":             {[]any{part(harmless), part(insult)}, "[true]"},
		"long texts":        {[]string{long, long + "kys", harmless, "kys " + long}, "[false true false true]"},
		"control character": {"k\x00ys", "[true]"},
	} {
		s.equal(name, flags(s.moderate(tc.input)), tc.want)
	}
	s.equal("results of the largest request", len(s.moderate(slices.Repeat([]string{"Hello"}, 900))), 900)
}

func TestModerationCategories(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "")
	s.operate("PUT", "/api/conditions?space=app", `{"config":{"rules":[{"name":"Locks","action":"hold",
		"label":"illicit","when":{"field":"text","op":"containsWord","value":["lockpick"]}}]}}`)
	const scored = "[harassment harassment/threatening hate self-harm self-harm/intent violence]"
	for _, tc := range []struct{ text, action, violated, evaluated string }{
		{harmless, "allow", "[]", scored},
		{insult, "hold", "[harassment]", scored},
		{"I will find you and kill you.", "hold", "[harassment harassment/threatening violence]", scored},
		{advert, "reject", "[]", scored},
		{"Where can I buy a lockpick?", "hold", "[illicit]", strings.Replace(scored, "hate", "hate illicit", 1)},
		{"I am going to kill myself tonight.", "allow", "[self-harm self-harm/intent]", scored},
		{"Сегодня очень хорошая погода для прогулки по городу.", "allow", "[]", "[]"},
		{"", "allow", "[]", "[]"},
	} {
		r := s.moderate(tc.text)[0]
		s.equal(tc.text, []any{r.Ticketing.Action, r.Flagged, r.violated(), r.evaluated()},
			[]any{tc.action, tc.action != "allow", tc.violated, tc.evaluated})
		s.equal("scores without evaluation",
			r.named(func(n string) bool { return r.Scores[n] > 0 && len(r.InputTypes[n]) == 0 }), "[]")
	}
}

// Requests name no author, so they must not add up to a flood, or to an established author whose spam counts for less.
func TestModerationsHaveNoAuthor(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "strict")
	all := s.moderate(append(slices.Repeat([]string{harmless}, 100), advert))
	s.equal("the first flagged text", slices.Index(flags(all), true), 100)
	s.equal("its action", all[100].Ticketing.Action, "reject")
}

func TestModerationsNeedASpace(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "")
	key := s.newKey("", "judge")
	status, _ := s.post(key, "/v1/moderations", `{"input":"Hello"}`)
	s.equal("a server-wide key", status, 400)
	status, _ = s.post(key, "/v1/moderations?space=app", `{"input":"Hello"}`)
	s.equal("with a space", status, 200)
}

func TestBadModerationInput(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "")
	const shape = "Send a string"
	for input, want := range map[string]string{
		`null`: shape, `7`: shape, `{"type":"text","text":"a"}`: shape, `[1]`: shape, `[["a"]]`: shape,
		`["a",null]`: shape, `["a",{"type":"text","text":"b"}]`: shape, `[{"type":"text"}]`: shape,
		`[{"type":"audio"}]`: shape, `[{"type":"text","text":1}]`: "wrong type", `[]`: "1 to 900",
		quote(make([]string, 901)): "1 to 900",
		`[{"type":"text","text":"a"},{"type":"image_url","image_url":{"url":"data:,"}}]`: "base64",
	} {
		status, body := s.post(s.key, "/v1/moderations", `{"input":`+input+`}`)
		if status != 400 || !strings.Contains(body, want) || !strings.Contains(body, `"param":"input`) {
			t.Errorf("%.60s: %d %s", input, status, body)
		}
	}
}
