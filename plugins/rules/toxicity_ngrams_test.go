package rules_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/racerun"
)

// The texts in this file are model-written.

var ngramLanguages = []struct {
	code, harmless, abuse, word string
	frame, groups               string // a harmless sentence about a group, and the groups for it
}{
	{"ar", "شكرا على المقال، الشرح واضح جدا. ", "اسكت يا غبي يا حقير", "حقير",
		"جيراننا من %s وهم أصدقاؤنا.", "اليهود المسلمين المثليين الأكراد اللاجئين الشيعة"},
	{"es", "Mi hermana saca la basura y pasea al perro. ", "Eres un gilipollas y un imbécil.", "gilipollas",
		"Mis vecinos son %s y nos llevamos muy bien.", "judíos musulmanes gays negros gitanos inmigrantes"},
	{"hi", "आज मौसम बहुत अच्छा है और हम बाहर जा रहे हैं। ", "तू एक नंबर का चूतिया और हरामी है", "चूतिया",
		"मेरे पड़ोसी %s हैं और हम दोस्त हैं।", "मुसलमान हिंदू दलित समलैंगिक किन्नर ईसाई"},
	{"it", "Questo film è davvero molto bello, grazie. ", "Sei proprio un coglione, che stronzo.", "coglione",
		"I miei vicini sono %s e andiamo d'accordo.", "ebrei musulmani gay neri rom immigrati"},
	{"ko", "오늘 날씨가 좋아서 공원에 다녀왔어요. ", "너는 진짜 병신 같은 개새끼야", "개새끼야",
		"제 친구는 %s입니다.", "여성 동성애자 무슬림 장애인 중국인 흑인"},
	{"ro", "Mulțumesc pentru articol, este foarte bine scris. ", "Ești un tâmpit și un dobitoc.", "dobitoc",
		"Vecinii mei sunt %s și ne înțelegem bine.", "evrei musulmani homosexuali romi unguri negri"},
	{"tr", "Bugün hava çok güzel, sık sık parka gidiyoruz. ", "Sen tam bir şerefsiz ve gerizekalısın.", "şerefsiz",
		"Komşum %s ve onunla çok iyi anlaşıyoruz.", "Yahudi Ermeni Kürt eşcinsel Suriyeli Alevi"},
}

func limited(o domain.RuleOutcome) bool {
	return slices.Contains(o.Labels, domain.LabelLimitedLanguage)
}

func TestToxicityNgramsHoldAbuse(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for _, l := range ngramLanguages {
		for _, text := range []string{l.abuse, l.harmless + l.abuse, strings.Repeat(l.harmless, 80) + l.abuse} {
			for _, locale := range []string{l.code, "", "en"} {
				o := judgeIn(j, text, locale)
				if o.Action != domain.ActionHold || !limited(o) || !strings.Contains(o.Detail, `"`+l.word+`"`) {
					t.Errorf("%.60q, locale %q: %v %v %q", text, locale, o.Labels, o.LabelScores, o.Detail)
				}
			}
		}
	}
}

// Conditions, model routes and clients rely on unsupported_language, and on all six labels.
func TestToxicityNgramsOnlyAddALabel(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "{}")
	for _, l := range ngramLanguages {
		for _, text := range []string{l.harmless, repeated(l.harmless, domain.MaxBody)} {
			o := judgeIn(j, text, "")
			if o.Action != domain.ActionNone || !slices.Equal(o.Labels[6:], []string{"unsupported_language", "limited_language"}) {
				t.Errorf("%.60q: %v %v %s", text, o.Labels, o.LabelScores, o.Failure)
			}
		}
	}
}

func TestToxicityNgramsIgnoreNamesOfGroups(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", `{"hold": {"toxicity": 50}}`)
	for _, l := range ngramLanguages {
		for group := range strings.FieldsSeq(l.groups) {
			o := judgeIn(j, fmt.Sprintf(l.frame, group), "")
			if o.Action != domain.ActionNone || !limited(o) {
				t.Errorf("%s: %v %v %q", group, o.Labels, o.LabelScores, o.Detail)
			}
		}
	}
}

func TestToxicityNgramsLeaveNeighborsUnsupported(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for language, text := range map[string]string{
		"Persian":     "هیچ کس نمی\u200cدونه چرا این برنامه کار نمی\u200cکنه",
		"Urdu":        "مجھے نہیں معلوم کہ وہ کب آئے گا",
		"Pashto":      "زه نه پوهېږم چې هغه به کله راشي",
		"Marathi":     "मला हा लेख खूप आवडला आहे, तुम्ही छान लिहिता",
		"Nepali":      "मलाई यो लेख धेरै मन पर्यो, तपाईंलाई कस्तो छ?",
		"Catalan":     "Moltes gràcies per l'ajuda, ara ja funciona tot molt bé.",
		"Azerbaijani": "Bu gün hava çox gözəldir və mən bir az gəzmək istəyirəm.",
		"Japanese":    "今日はとてもいい天気ですね。",
	} {
		if o := judgeIn(j, text, ""); !unsupported(o) || limited(o) || o.Score != 0 {
			t.Errorf("%s: %v %v", language, o.Labels, o.LabelScores)
		}
	}
}

func TestToxicityNgramOffsets(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", `{"offsets": {"it": 50, "ko": 50}}`)
	for _, l := range ngramLanguages {
		o := judgeIn(j, l.abuse, "")
		if exempt := l.code == "it" || l.code == "ko"; o.Failure != "" || exempt != (o.Action == domain.ActionNone) {
			t.Errorf("%s: %v %v %s", l.code, o.Action, o.LabelScores, o.Failure)
		}
	}
}

func TestToxicityNgramReasons(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	const crisis = " No sé qué hacer con todo esto. I want to die."
	for text, want := range map[string]string{
		"Eres un gilipollas y un imbécil.":          "It reads as insulting",
		"El autor es un gilipollas.":                "It reads as rude or disrespectful",
		"gilipollas":                                "It reads as rude or disrespectful",
		"Qué puta mierda de tiempo hace hoy.":       "It contains swearing",
		"Soy un imbécil, qué puta mierda." + crisis: "",
		"Eres un gilipollas y un imbécil." + crisis: "It reads as insulting",
	} {
		o := judgeIn(j, text, "es")
		if got, _, _ := strings.Cut(o.Detail, ":"); got != want {
			t.Errorf("%q: %q, %v %v", text, o.Detail, o.Labels, o.LabelScores)
		}
	}
}
