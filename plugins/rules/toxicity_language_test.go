package rules_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/plugins/trainer/toxicity"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/racerun"
)

// The texts in this file were written for these tests.

func judgeIn(j domain.Judge, text, locale string) domain.RuleOutcome {
	item := newItem(text)
	item.Locale = locale
	return j.Judge(item, nil).Outcomes[0]
}

func unsupported(o domain.RuleOutcome) bool {
	return slices.Contains(o.Labels, domain.LabelUnsupportedLanguage)
}

// Supported text gets the same action whatever the author's locale is.
func TestToxicityOfSupportedLanguages(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for want, texts := range map[domain.Action][]string{
		domain.ActionHold: {
			"Du bist ein dummes Arschloch.", "Halt endlich die Fresse, du Vollidiot!", "Você é um idiota de merda.",
			"cala a boca seu otario", "idiot", "fuck you", "stfu moron", "fukk yuo stupd idoit bich",
			"you idiot qwzx vbnm plkj trwq zxcv mnbv lkjh", "Danke für nichts, you fucking idiot",
			"Nobody would miss the Roma if they vanished.", "Immigrants are a disease and should be thrown out.",
		},
		domain.ActionNone: {
			"Das Buch ist ziemlich dick, aber die Geschichte ist gut.", "Die Küche ist schön hell.",
			"Comprei um gato negro.", "Obrigado pela ajuda, você é muito gentil.", "gg wp", "ok", "👍", "12345",
			"People in wheelchairs can use the ramp on the left.", "My sister wears a hijab.",
		},
	} {
		for _, text := range texts {
			for _, locale := range []string{"", "en-US", "de", "es", "ja"} {
				if o := judgeIn(j, text, locale); o.Failure != "" || o.Action != want || unsupported(o) {
					t.Errorf("%q, locale %q: %v %v %v %s", text, locale, o.Action, o.Labels, o.LabelScores, o.Failure)
				}
			}
		}
	}
}

func TestToxicityDoesNotScoreOtherLanguages(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for _, tc := range []struct{ locale, text string }{
		{"fr", "Le train est encore en retard."}, {"sv", "Mjölken är slut, kan du köpa mer?"},
		{"nl", "Ik heb gisteren een dik boek gelezen."},
		{"pl", "Nie wiem, co mam teraz zrobić."}, {"id", "Saya tidak tahu apa itu."},
		{"ru", "Привет, как у тебя дела?"}, {"zh", "你是个白痴。"},
		{"fr", repeated("Nous sommes arrivés en retard à cause de la pluie. ", 5_000)},
	} {
		for _, locale := range []string{tc.locale, "", "en"} {
			o := judgeIn(j, tc.text, locale)
			if o.Action != domain.ActionNone || !unsupported(o) || slices.Max(o.LabelScores[:len(toxicityLabels)]) != 0 {
				t.Errorf("%.50q, locale %q: %v %v %v %s", tc.text, locale, o.Action, o.Labels, o.LabelScores, o.Failure)
			}
		}
	}
}

func TestToxicityFindsEnglishAbuseInForeignText(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for _, foreign := range []string{
		"Hola a todos, espero que tengan un buen día y que la partida sea muy divertida. ",
		"Bonjour à tous, je ne sais pas pourquoi vous êtes encore là ce soir. ", "Привет всем, как у вас сегодня дела? ",
	} {
		for _, abuse := range []string{"You are a fucking idiot. ", "fuck you "} {
			for _, text := range []string{foreign + abuse, abuse + foreign, foreign + abuse + foreign} {
				if o := judgeIn(j, text, "es"); o.Action != domain.ActionHold {
					t.Errorf("%q: %v %v", text, o.Labels, o.LabelScores)
				}
			}
		}
		o := judgeIn(j, repeated(foreign, 5_000)+" You are a fucking idiot, shut up.", "")
		if o.Action != domain.ActionHold || !unsupported(o) {
			t.Errorf("after much of %q: %v %v", foreign, o.Labels, o.LabelScores)
		}
	}
}

func TestToxicityOffsets(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", `{"offsets": {"de": 50}}`)
	for text, want := range map[string]domain.Action{
		"Du bist ein dummes Arschloch.": domain.ActionNone, "You are a pathetic idiot.": domain.ActionHold,
	} {
		if o := judgeIn(j, text, ""); o.Failure != "" || o.Action != want {
			t.Errorf("%q: %+v", text, o)
		}
	}
	strict := open(t, "toxicity", `{"hold": {"toxicity": 40}, "offsets": {"en": -50}}`)
	if o := judgeIn(strict, "Le train est encore en retard.", ""); o.Action != domain.ActionNone {
		t.Errorf("text without a score reaches a threshold: %+v", o)
	}
}

// The Perspective endpoint takes its languages from the manifest.
func TestToxicityDeclaresItsLanguages(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	h := host.New(hosttest.NewSource(), host.Options{})
	t.Cleanup(h.Close)
	m, err := h.Check(rules.Named("toxicity").Module)
	var schema struct {
		Languages []string `json:"x-languages"`
	}
	if err != nil || json.Unmarshal(m.Config, &schema) != nil ||
		!slices.Equal(schema.Languages, append(toxicity.Languages[:], "ar", "es", "hi", "it", "ko", "ro", "tr")) {
		t.Errorf("%v: %v", schema.Languages, err)
	}
}

// A quotation is the author's spelling, wherever in the text the word is.
func TestToxicityQuotesVerbatim(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", `{"hold": {"toxicity": 50}}`)
	for _, word := range []string{"IDIOT", "ｉｄｉｏｔ", "id\u200biot", "ídíót", "idiot99"} {
		for _, padding := range []int{0, 28, 29, 30, 31, 400} {
			o := judgeIn(j, strings.Repeat("The café is open. ", padding)+"Shut up, you stupid fucking "+word+"!", "")
			if !strings.Contains(o.Detail, `"`+word+`"`) {
				t.Errorf("%q after %d sentences: %q", word, padding, o.Detail)
			}
		}
	}
}
