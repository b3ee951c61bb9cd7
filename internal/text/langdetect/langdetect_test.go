package langdetect

import (
	"strings"
	"testing"

	"github.com/RadhiFadlillah/whatlanggo"
)

// The samples in this file were written by a model, and are model-labelled.

func TestShortEnglishIsNeverAnotherLanguage(t *testing.T) {
	for _, text := range []string{
		"", " ", "x", "hello", "you idiot", "lol ok", "ok", "no u", "die", "die die die", "gg ez", "kys noob", "stfu",
		"wtf bro", "lmao gtfo", "u r a stoopid looser", "yuo are an idoit", "stuuupid mooooron", "ur mom gay",
		"f*ck y0u, sh1thead", "bruh fr fr no cap", "omg ikr smh", "ya dun goofed", "imma whoop yo ass", "thx m8",
		"go to hell", "Nice video", "First!", "hahahaha", "asdfghjkl", "12345", "👍👍", `¯\_(ツ)_/¯`, "ಠ_ಠ",
		"уou іdіot", "𝐲𝐨𝐮 𝐢𝐝𝐢𝐨𝐭", "ｙｏｕ ｉｄｉｏｔ", "y o u  s u c k", "Angela Merkel is an idiot",
		"@juan_perez @giuseppe shut up", "see https://example.de/das/ist/ein/langer/pfad", "I love jalapeño tacos",
		"The word 你好 means hello in Chinese", "dumbass libtard snowflake", "git rekt scrub", "wat r u doin",
	} {
		if got := Detect(text); got != "" && got != "en" {
			t.Errorf("%q is taken for %s", text, got)
		}
	}
}

func TestOneSentenceNamesItsLanguage(t *testing.T) {
	for lang, texts := range map[string][]string{
		"en": {"You are a stupid idiot.", "Thanks, that was a helpful article."},
		"de": {"Du bist ein dummes Arschloch.", "Ich bringe dich um, du Idiot.", "Das Wetter ist heute schön."},
		"es": {"Eres un hijo de puta.", "Muchas gracias por la ayuda."},
		"fr": {"Tu es un sale connard et je vais te tuer.", "Merci beaucoup pour cet article."},
		"pt": {"Você é um idiota e eu vou te matar.", "Não gostei nada desse vídeo."},
		"it": {"Sei un pezzo di merda e ti ammazzo."},
		"nl": {"Je bent een domme klootzak."},
		"pl": {"Jesteś głupim idiotą i cię zabiję."},
		"tr": {"Sen tam bir aptalsın, seni öldüreceğim."},
		"ru": {"Ты тупой идиот, я тебя убью.", "Мой новый iPhone не работает."},
		"zh": {"你是个白痴，我要杀了你。", "我有3个iPhone手机", "傻逼"},
		"ja": {"お前は本当にバカだ。"},
		"ko": {"너는 정말 바보야."},
		"ar": {"أنت غبي وسأقتلك"},
		"el": {"Είσαι ηλίθιος."},
		"hi": {"तुम बहुत बेवकूफ हो और मैं तुम्हें मार दूंगा"},

		Undetermined: {"Դու հիմար ես"},
	} {
		for _, text := range texts {
			if got := Detect(text); got != lang {
				t.Errorf("%q is taken for %q, want %s", text, got, lang)
			}
		}
	}
}

// Related languages are confused in a few words, but such a text is still not English.
func TestFewWordsAreNotEnglish(t *testing.T) {
	for _, text := range []string{
		"Verpiss dich, du Wichser.", "Vete a la mierda.", "Eres un idiota.", "Cállate, imbécil.",
		"Va te faire foutre.", "Ferme ta gueule, connard.", "Tu es un idiot.", "Vai tomar no cu.", "Filho da puta!",
		"Comprei um gato negro.", "Du bist ein Idiot.", "Je vais te tuer.", "Иди на хуй", "дурак",
		"Te voy a matar, maldito idiota.",
	} {
		if got := Detect(text); got == "" || got == "en" {
			t.Errorf("%q is taken for %q", text, got)
		}
	}
}

func TestExpectedLanguageWinsInDoubt(t *testing.T) {
	const text = "Comprei um gato negro."
	if got := Detect(text, "pt"); got != "pt" && got != "" {
		t.Errorf("Portuguese is taken for %s", got)
	}
	if got := Detect("Das Wetter ist heute wirklich sehr schön.", "pt", "no such code"); got != "de" {
		t.Errorf("German is taken for %q", got)
	}
}

// identify skips the common languages of other scripts, which is right only if the library would not return them.
func TestCommonLanguagesHaveOneScript(t *testing.T) {
	for text, impossible := range map[string][]string{"abc": commonNonLatin, "абв": commonLatin, "ابت": commonLatin,
		"कखग": commonLatin, "אבג": commonLatin, "ሀለሐ": commonLatin} {
		for _, code := range impossible {
			only := whatlanggo.Options{Whitelist: map[whatlanggo.Lang]bool{byCode()[code]: true}}
			if whatlanggo.DetectWithOptions(text, only).Lang == byCode()[code] {
				t.Errorf("%q can be %s", text, code)
			}
		}
	}
}

func FuzzDetectIsDeterministic(f *testing.F) {
	for _, text := range []string{"de la", "que de la", "на на", "\xff\xfe", "\u0301\u0301", strings.Repeat("é", 999)} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		first := Detect(text)
		for range 3 {
			if again := Detect(text); again != first || len(first) > 3 {
				t.Fatalf("%q, then %q", first, again)
			}
		}
	})
}

func BenchmarkDetect(b *testing.B) {
	for name, text := range map[string]string{
		"english": strings.Repeat("Thanks for the article, I had not thought of that. ", 4),
		"german":  strings.Repeat("Danke für den Artikel, daran hatte ich nicht gedacht. ", 4),
		"short":   "Eres un hijo de puta.",
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				Detect(text)
			}
		})
	}
}
