package modelclient

import (
	"strings"
	"testing"

	"ticketing/test/testutil/fakemodel"
)

var twoImages = []Image{{"image/png", []byte("one"), "A cat"}, {"image/jpeg", []byte("two"), ""}}

// The expected parts are those of ModerationMultiModalInputParam and ChatCompletionContentPartParam in OpenAI's SDK.
func TestEachImageIsSentAsADataURL(t *testing.T) {
	const image = `{"type":"image_url","image_url":{"url":"data:image/png;base64,b25l"}}]`
	for format, want := range map[string]string{
		Moderations: `"input":[{"type":"text","text":"A cat"},` + image,
		Chat:        `{"role":"user","content":[{"type":"text","text":"{\"content\":\"A cat\"}"},` + image,
	} {
		model, client, e := start(t, format)
		model.Script(always(fakemodel.Reply{AppliedTo: []string{"text", "image"}}))
		answer, err := client.Classify(t.Context(), e, Text{Body: "hello", Images: twoImages})
		got := model.Requests()
		if err != nil || answer.Outcome != Clean || answer.CheckedImages != 2 || len(got) != 3 {
			t.Fatalf("%s: %+v, %v, after %d calls", format, answer, err, len(got))
		}
		if got[0].Text != "hello" || got[0].Images != nil || !strings.Contains(got[1].Body, want) ||
			len(got[2].Images) != 1 || got[2].Images[0] != "data:image/jpeg;base64,dHdv" {
			t.Errorf("%s: the requests are %+v", format, got)
		}
	}
}

func TestAViolationInOneImageCounts(t *testing.T) {
	model, client, e := start(t, Chat)
	model.Script(func(r fakemodel.Request) fakemodel.Reply {
		return fakemodel.Reply{Violation: strings.HasSuffix(r.Images[0], "dHdv")}
	})
	answer, err := client.Classify(t.Context(), e, Text{Images: twoImages})
	if err != nil || answer.Outcome != Violation || len(model.Requests()) != 2 {
		t.Errorf("%+v, %v, after %d calls", answer, err, len(model.Requests()))
	}
}

func TestImagesAreCheckedOnlyByCategoriesThatApplyToThem(t *testing.T) {
	const scores = `{"results":[{"flagged":false,"categories":{},"category_scores":{"sexual":0.01,"sexual/minors":0}`
	const applied = `,"category_applied_input_types":{"sexual":["image"],"sexual/minors":[]}`
	for _, tc := range []struct {
		body       string
		categories []string
		want       int
	}{
		{scores + applied, nil, 0},
		{scores + applied, []string{"sexual", "sexual/minors"}, 0},
		{scores + applied, []string{"sexual"}, 2},
		{scores, []string{"sexual"}, 0},
	} {
		model, client, e := start(t, Moderations)
		model.Script(always(fakemodel.Reply{Body: tc.body + "}]}"}))
		e.Categories = tc.categories
		answer, err := client.Classify(t.Context(), e, Text{Images: twoImages})
		if err != nil || answer.Outcome != Clean || answer.CheckedImages != tc.want {
			t.Errorf("%v, %s: %+v, %v", tc.categories, tc.body, answer, err)
		}
	}
}
