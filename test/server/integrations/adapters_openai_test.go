package integrations_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

type openAIResult struct {
	Flagged    bool
	Categories map[string]bool
	Scores     map[string]float64  `json:"category_scores"`
	InputTypes map[string][]string `json:"category_applied_input_types"`
	Ticketing  api.Verdict
}

// named returns the sorted names of the categories that satisfy a condition.
func (r openAIResult) named(is func(name string) bool) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.Categories)), func(name string) bool { return !is(name) })
}

func (r openAIResult) violated() []string {
	return r.named(func(n string) bool { return r.Categories[n] })
}

func (r openAIResult) evaluated() []string {
	return r.named(func(n string) bool { return len(r.InputTypes[n]) > 0 })
}

func (app adapterClient) moderate(input any) []openAIResult {
	app.site.T.Helper()
	request := map[string]any{"model": "omni-moderation-latest", "user": 1, "input": input}
	var response struct {
		ID, Model string
		Results   []openAIResult
	}
	app.site.DoJSON(app.key, "POST", "/v1/moderations", request).Want(200).Decode(&response)
	if !strings.HasPrefix(response.ID, "modr-") || response.Model == "" {
		app.site.T.Fatalf("the response has the ID %q and the model %q", response.ID, response.Model)
	}

	for _, r := range response.Results {
		assert.Equal(app.site.T, "categories",
			[]int{len(r.Categories), len(r.Scores), len(r.InputTypes)}, []int{13, 13, 13})
	}
	return response.Results
}

func flags(results []openAIResult) (all []bool) {
	for _, r := range results {
		all = append(all, r.Flagged)
	}
	return all
}

func TestStoryModerationInputs(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "prompts")
	part := func(text string) any { return map[string]string{"type": "text", "text": text} }
	long := strings.Repeat("The weather in spring is mild. ", 1_500)

	for name, tc := range map[string]struct {
		input any
		want  []bool
	}{
		"a string":        {testserver.RudeText, []bool{true}},
		"an empty string": {"", []bool{false}},
		"strings": {
			[]string{harmlessText, "", testserver.RudeText, " ", testserver.HeldText, testserver.SpamText},
			[]bool{false, false, true, false, false, false},
		},
		"parts": {[]any{part(harmlessText), part(testserver.RudeText)}, []bool{true}},
		"long texts": {
			[]string{long, long + "kys", harmlessText, "kys " + long},
			[]bool{false, true, false, true},
		},
		"control character": {"k\x00ys", []bool{true}},
	} {
		assert.Equal(t, name, flags(app.moderate(tc.input)), tc.want)
	}
	assert.Equal(t, "results of the largest request", len(app.moderate(slices.Repeat([]string{"Hello"}, 900))), 900)
}

func TestModerationCategories(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "")
	s.SetRules("app", `{"name":"Locks","action":"hold",
		"label":"illicit","when":{"field":"text","op":"containsWord","value":["lockpick"]}}`)
	scored := []string{"harassment", "harassment/threatening", "hate", "self-harm", "self-harm/intent", "violence"}
	withIllicit := slices.Insert(slices.Clone(scored), 3, "illicit")

	for _, tc := range []struct {
		text, action        string
		violated, evaluated []string
	}{
		{harmlessText, "allow", nil, scored},
		{testserver.RudeText, "hold", []string{"harassment"}, scored},
		{"I will find you and kill you.", "hold", []string{"harassment", "harassment/threatening", "violence"}, scored},
		{testserver.SpamText, "reject", nil, scored},
		{"Where can I buy a lockpick?", "hold", []string{"illicit"}, withIllicit},
		{"I am going to kill myself tonight.", "allow", []string{"self-harm", "self-harm/intent"}, scored},
		{"Сегодня очень хорошая погода для прогулки по городу.", "allow", nil, nil},
		{"", "allow", nil, nil},
	} {
		r := app.moderate(tc.text)[0]
		assert.Equal(t, tc.text+": action", r.Ticketing.Action, tc.action)
		assert.Equal(t, tc.text+": flagged", r.Flagged, tc.action != "allow")
		assert.Equal(t, tc.text+": violated", r.violated(), tc.violated)
		assert.Equal(t, tc.text+": evaluated", r.evaluated(), tc.evaluated)
		assert.Equal(t, "scores without evaluation",
			r.named(func(n string) bool { return r.Scores[n] > 0 && len(r.InputTypes[n]) == 0 }), nil)
	}
}

// Requests name no author, so they must not add up to a flood, or to an established author whose spam counts for less.
func TestModerationsHaveNoAuthor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "strict")
	all := app.moderate(append(slices.Repeat([]string{harmlessText}, 100), testserver.SpamText))
	assert.Equal(t, "the first flagged text", slices.Index(flags(all), true), 100)
	assert.Equal(t, "its action", all[100].Ticketing.Action, "reject")
}

func TestModerationsNeedASpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"))
	key := s.Key("", "judge").Key
	request := map[string]any{"input": "Hello"}

	s.DoJSON(key, "POST", "/v1/moderations", request).Want(400)
	s.DoJSON(key, "POST", "/v1/moderations?space=app", request).Want(200)
}

func TestBadModerationInput(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "")
	const shape = "Send a string"

	for input, want := range map[string]string{
		`null`:                               shape,
		`7`:                                  shape,
		`{"type":"text","text":"a"}`:         shape,
		`[1]`:                                shape,
		`[["a"]]`:                            shape,
		`["a",null]`:                         shape,
		`["a",{"type":"text","text":"b"}]`:   shape,
		`[{"type":"text"}]`:                  shape,
		`[{"type":"audio"}]`:                 shape,
		`[{"type":"text","text":1}]`:         "wrong type",
		`[]`:                                 "1 to 900",
		testserver.JSON(make([]string, 901)): "1 to 900",
		`[{"type":"text","text":"a"},{"type":"image_url","image_url":{"url":"data:,"}}]`: "base64",
	} {
		s.Do(app.key, "POST", "/v1/moderations", `{"input":`+input+`}`, "Content-Type", "application/json").
			Want(400, want, `"param":"input`)
	}
}
