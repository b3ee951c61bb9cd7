package integrations_test

import (
	"encoding/base64"
	"slices"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

func imagePart(url string) any {
	return map[string]any{"type": "image_url", "image_url": map[string]string{"url": url, "detail": "auto"}}
}

func dataURL(file []byte) string {
	return "data:image/jpeg;base64," + base64.StdEncoding.EncodeToString(file)
}

func TestModerationImages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	app := newAdapterClient(s, "prompts")
	file := testimage.PhotoFile(1)
	large := imagePart(dataURL(slices.Concat(file, make([]byte, 2<<20))))

	alone := app.moderate([]any{large})[0]
	assert.Equal(t, "alone: flagged", alone.Flagged, false)
	assert.Equal(t, "alone: evaluated categories", alone.evaluated(), nil)
	assert.Equal(t, "alone: width", alone.Ticketing.Images[0].Width, 640)

	text := map[string]string{"type": "text", "text": "You are a pathetic idiot."}
	beside := app.moderate([]any{text, imagePart(dataURL(file)), large})
	assert.Equal(t, "beside a text: flags", flags(beside), []bool{true})
	assert.Equal(t, "beside a text: input types", beside[0].InputTypes["harassment"], []string{"text"})
	assert.Equal(t, "beside a text: images", len(beside[0].Ticketing.Images), 2)

	for want, parts := range map[string][]any{
		"does not fetch":   {imagePart(s.URL + "/a.png")},
		"incomplete":       {imagePart(dataURL(file[:5000]))},
		"25 megapixels":    {imagePart(dataURL(testimage.Bomb(6000, 6000)))},
		"at most 4 images": slices.Repeat([]any{imagePart(dataURL(file))}, 5),
	} {
		s.DoJSON(app.key, "POST", "/v1/moderations", map[string]any{"input": parts}).Want(400, want, `"param":"input`)
	}
}
