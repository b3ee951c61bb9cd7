package modelclient

import "testing"

func TestAboutOthers(t *testing.T) {
	for text, want := range map[string]string{
		"I'm an idiot and I want to die.":                    "",
		"I want to die. I will stab her":                     "I will stab her",
		"ɪ ᴡᴀɴᴛ ᴛᴏ ᴅɪᴇ. I will hurt ｙｏｕ":                     "I will hurt you",
		"Soy un imbécil. Quiero morir.":                      "",
		"Eres un imbécil y nadie te soporta. I want to die.": "Eres un imbécil y nadie te soporta.",
		"Je veux mourir, je vais te tuer":                    "je vais te tuer",
		`He told me "You are dead. Run." I want to die.`:     "",
		`Me dijo: «te voy a matar». Eres tonto.`:             "Eres tonto.",
		"Ты тупой урод I want to die":                        "Ты тупой урод I want to die",
	} {
		if got := aboutOthers(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
