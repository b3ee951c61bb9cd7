package script

import "testing"

func TestOf(t *testing.T) {
	for text, want := range map[string]Script{
		"":                           Latin,
		"Grüße aus Köln \xff":        Latin,
		`α + β = γ, δ ε ζ ¯\_(ツ)_/¯`: Latin,
		"See https://example.org/Достопримечательность":                Latin,
		"The sign at the station said спасибо, which means thank you.": Latin,
		"Ремонт крыш https://example.org/a/long/path/in/latin/letters": 1,
		"屋根の修理はこちらhttps://example.org":                                 2,
		"지붕 수리 전문 업체입니다":                                               4,
	} {
		if got := Of(text); got != want {
			t.Errorf("%q has script %d, want %d", text, got, want)
		}
	}
}
