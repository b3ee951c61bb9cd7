package moderation_test

import (
	"encoding/base64"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/testimage"
)

func imagePart(url string) any {
	return map[string]any{"type": "image_url", "image_url": map[string]string{"url": url, "detail": "auto"}}
}

func dataURL(file []byte) string {
	return "data:image/jpeg;base64," + base64.StdEncoding.EncodeToString(file)
}

func TestModerationImages(t *testing.T) {
	t.Parallel()
	s := newAdapterSite(t, "prompts")
	file := testimage.JPEG(testimage.Photo(1, 640, 480))
	large := imagePart(dataURL(slices.Concat(file, make([]byte, 2<<20))))

	alone := s.moderate([]any{large})[0]
	s.equal("alone", []any{alone.Flagged, alone.evaluated(), alone.Ticketing.Images[0].Width}, "[false [] 640]")
	text := map[string]string{"type": "text", "text": "You are a pathetic idiot."}
	beside := s.moderate([]any{text, imagePart(dataURL(file)), large})
	s.equal("beside a text", []any{flags(beside), beside[0].InputTypes["harassment"], len(beside[0].Ticketing.Images)},
		"[[true] [text] 2]")

	for want, parts := range map[string][]any{
		"does not fetch":   {imagePart("https://example.org/a.png")},
		"incomplete":       {imagePart(dataURL(file[:5000]))},
		"25 megapixels":    {imagePart(dataURL(testimage.Bomb(6000, 6000)))},
		"at most 4 images": slices.Repeat([]any{imagePart(dataURL(file))}, 5),
	} {
		status, body := s.post(s.key, "/v1/moderations", `{"input":`+quote(parts)+`}`)
		if status != 400 || !strings.Contains(body, want) || !strings.Contains(body, `"param":"input`) {
			t.Errorf("%s: %d %s", want, status, body)
		}
	}
}
