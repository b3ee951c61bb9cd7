package words

import (
	"math/rand/v2"
	"testing"
	"unicode/utf8"
)

// finds reports whether a text has a listed word, as rules look for it.
func finds(t *testing.T, text, word string) bool {
	t.Helper()
	l := NewList(Newest)
	if err := l.Add(0, 0, word, false); err != nil {
		t.Fatal(err)
	}
	f, err := l.Build(1, MaxEnding)
	if err != nil {
		t.Fatal(err)
	}
	var folded Folded
	l.folder.Fold(&folded, text)
	found := folded.First(f, make([]Hit, 1), &Trail{}) == 1
	if IsASCII(text) && found != (First(f, text, make([]Hit, 1), &Trail{}) == 1) {
		t.Errorf("%q in %q: the result differs without folding", word, text)
	}
	return found
}

// TestWordsAsPeopleWriteThem has a listed word and texts where a reader sees it.
func TestWordsAsPeopleWriteThem(t *testing.T) {
	for word, texts := range map[string][]string{
		"κόσμος":   {"ΚΌΣΜΟΣ", "ο κόσμος!"},
		"scheiße":  {"SCHEISSE", "so eine Scheiße"},
		"kısır":    {"KISIR", "Kısır"},
		"istanbul": {"İSTANBUL", "Istanbul"},
		"kys": {"k\u034fys", "k\u180bys", "k\u3164ys", "k\U000e0100ys", "k\u0336y\u0336s\u0336",
			"k\u200bys", "ｋｙｓ", "𝐤𝐲𝐬"},
		"café":          {"cafe\u0301", "CAFÉ", "cafe\u200b\u0301"},
		"كلب":           {"كَلْب", "كـلـب"},
		"שלום":          {"שָׁלוֹם"},
		"don't":         {"don’t", "DON‘T", "don´t", "donʼt", "don＇t"},
		"sub-human":     {"sub‐human", "sub‑human", "sub–human", "sub\u2212human"},
		"代写":            {"本人提供代写服务", "代写"},
		"casino":        {"来casino玩", "온라인casino는", "casino."},
		"ばか":            {"お前はばかだ"},
		"バカ":            {"このバカは", "「バカ」"},
		"กาสิโน":        {"เล่นกาสิโนออนไลน์"},
		"병신":            {"병신", "병신은", "저 병신들이 또", "병신이라고 했다"},
		"new york":      {"new \t\n york", "New York’s"},
		"naïve":         {"nai\u0308ve"},
		"*bicycle*":     {"motorbicycles"},
		"http://x.test": {"ｈｔｔｐ：//x.test"},
	} {
		for _, text := range texts {
			if !finds(t, text, word) {
				t.Errorf("%q is not found in %q (%+q)", word, text, text)
			}
		}
	}
}

// TestOtherWords has texts where a reader sees another word than the listed one.
func TestOtherWords(t *testing.T) {
	for word, texts := range map[string][]string{
		"cat":  {"category", "concat", "cät"},
		"का":   {"की", "काम"},
		"バカ":   {"バカンス", "アルバカーキ"},
		"병신":   {"병신년생활", "꾀병신고"},
		"ass":  {"class", "assess"},
		"กา":   {"กาํ"},
		"bad":  {"bàd", "bad1"},
		"résu": {"résumé"},
	} {
		for _, text := range texts {
			if finds(t, text, word) {
				t.Errorf("%q is found in %q", word, text)
			}
		}
	}
}

// TestClustersFoldAsTheWhole: texts are folded piece by piece, with the same result as in one, and every byte of it
// comes from the beginning of a character.
func TestClustersFoldAsTheWhole(t *testing.T) {
	r := rand.New(rand.NewPCG(2, 0))
	folders := [...]Folder{NewFolder(V2), NewFolder(V3)}
	for n := range 200_000 {
		f := &folders[n%2]
		text := make([]rune, r.IntN(12))
		for i := range text {
			if text[i] = odd[r.IntN(len(odd))]; r.IntN(8) == 0 {
				text[i] = rune(r.IntN(0x30000))
			}
		}
		s := string(text) // which has U+FFFD for what is no character
		got := string(f.Append(nil, s))
		if want := foldClusterBy(f.version, s).text; got != want {
			t.Fatalf("%+q folds to %+q, not %+q", s, got, want)
		}
		if twice := string(f.Append(nil, got)); twice != got {
			t.Fatalf("%+q folds to %+q, and that to %+q", s, got, twice)
		}
		at := f.Origins(nil, s)
		if len(at) != len(got)+1 || int(at[len(got)]) != len(s) {
			t.Fatalf("%+q has %d origins for %d bytes", s, len(at), len(got))
		}
		for i := range got {
			if int(at[i]) >= len(s) || !utf8.RuneStart(s[at[i]]) || i > 0 && at[i] < at[i-1] {
				t.Fatalf("byte %d of %+q, folded from %+q, comes from %d", i, got, s, at[i])
			}
		}
	}
}

// TestDisguises has texts in which people hide a listed word, and others that have none.
func TestDisguises(t *testing.T) {
	var list []Entry
	for _, w := range []string{"badword", "kill*", "ass"} {
		list = append(list, Entry{Spelled: w, Disguised: true})
	}
	m := NewMarker(list)
	for text, want := range map[string]string{
		"such a b4dword!":            "b4dword",
		"b a d w o r d, really":      "b a d w o r d",
		"one b.a.d.w.o.r.d two":      "b.a.d.w.o.r.d",
		"baďwоrd":                    "baďwоrd", // with a Cyrillic о
		"B@DW0RD":                    "B@DW0RD",
		"ki11ing":                    "ki11ing",
		"a$$":                        "a$$",
		"you ass!":                   "ass",
		"a$s":                        "a$s",
		"it costs 455 and 4 5 5":     "",
		"bad words, a b c":           "",
		"badword":                    "badword",
		"class, assess, b a d":       "",
		"I am a b and he is a w o r": "",
	} {
		got := ""
		for _, p := range Places(text, m) {
			got += text[p.From:p.To]
		}
		if got != want {
			t.Errorf("in %q: %q, want %q", text, got, want)
		}
	}
}
