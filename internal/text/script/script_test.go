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

		`I get the error "Не удается найти указанный файл" from https://example.org/a`:       Latin,
		"I get the error Не удается найти указанный файл when I run the script on my laptop": Latin,
		"> Не удается найти указанный файл\nWhat is that?":                                   Latin,
		"«Ремонт крыш и фасадов» https://example.org/a":                                      1,
		`Ошибка "the file was not found here" при запуске скрипта`:                           1,
	} {
		if got := Of(text); got != want {
			t.Errorf("%q has script %d, want %d", text, got, want)
		}
	}
}
