package words

import (
	"bytes"
	"math/rand/v2"
	"testing"
)

// listCases has listed words, each with texts that contain it and texts that do not.
var listCases = map[string][2][]string{
	// Arabic script: keyboards differ in yeh, kaf, heh and digits, and many writers omit the hamza.
	"کثیف":  {{"تو كثيف هستي", "ﻛﺜﻴﻒ"}, {"کثیفی"}},
	"كثيف":  {{"تو کثیف هستی"}, nil},
	"احمق":  {{"أحمق", "إحمق", "ٱحمق", "ا\u0654حمق"}, nil},
	"آشغال": {{"اشغال"}, nil},
	"غبية":  {{"غبيه", "غبیہ"}, nil},
	"خانه":  {{"خانۀ", "خانه\u0654", "خانە"}, nil},
	"غبي":   {{"غبى"}, nil},
	"مؤمن":  {{"مومن"}, nil},
	"کی":    {nil, {"کے"}},
	"1488":  {{"۱۴۸۸", "١٤٨٨", "१४८८"}, {"۱۴۸۸۰"}},

	"șmecher": {{"şmecher", "ŞMECHER", "s\u0327mecher"}, {"smecher"}},
	"ţăran":   {{"țăran"}, {"taran"}},
	"козел":   {{"козёл", "КОЗЁЛ", "козе\u0308л", "козе\u0301л"}, nil},
	"козёл":   {{"козел"}, nil},
	"мой":     {nil, {"мои"}},

	// Turkish: only the capital I stands for both letters.
	"sik":         {{"SIK", "SİK", "sIk ç", "sık sik"}, {"çok sık gelir", "Sık", "sı\u200bk"}},
	"sik*":        {{"siktir"}, {"bu çok sıkıcı"}},
	"sınır":       {{"SINIR", "SINIR kapısı", "Sınır", "ＳＩＮＩＲ"}, {"sinir", "sinir ç", "SİNİR", "SI\u0307NIR", "sınir"}},
	"SINIR":       {{"sınır", "sinir"}, nil},
	"SİNİR":       {{"sinir"}, {"sınır"}},
	" ılık  bir ": {{"ılık \n\t bir", "ILIK   BIR"}, {"ılık   bır"}},

	// German: ss is a way to write ß, but ß is not a way to write ss.
	"massen":   {{"MASSEN"}, {"in Maßen", "MAẞEN"}},
	"straße":   {{"Strasse", "STRASSE", "STRAẞE"}, nil},
	"STRASSE":  {{"Straße"}, nil},
	"scheisse": {{"Scheiße"}, nil},

	// Greek: capitals have no accents, but an accent on another syllable makes another word.
	"κόσμος": {{"ΚΟΣΜΟΣ", "κοσμος"}, nil},
	"ΚΟΣΜΟΣ": {{"κόσμος"}, nil},
	"μαλάκα": {{"ΜΑΛΑΚΑ", "μαλα\u0301κα"}, {"μαλακά"}},
	"μάιος":  {{"ΜΑΪΟΣ"}, nil},

	"grumble": {{"grumble™", "grumble²", "ℹ️grumble", "ℹgrumble", "①grumble", "grumble1️⃣", "grumble½", "№grumble",
		"grumbleª", "grumbleⓂ️", "grumble㎏", "ⓖⓡⓤⓜⓑⓛⓔ", "ⓖⓡⓤⓜⓑⓛⓔ™", "ⓖrumble", "ᵍʳᵘᵐᵇˡᵉ", "ᵍʳᵘᵐᵇˡᵉ²", "𝐠𝐫𝐮𝐦𝐛𝐥𝐞™",
		"🄶🅁🅄🄼🄱🄻🄴", "🅶🆁🆄🅼🅱️🅻🅴", "🅖🅡🅤🅜🅑🅛🅔",
		"\U0001ccdc\U0001cce7\U0001ccea\U0001cce2\U0001ccd7\U0001cce1\U0001ccda"},
		{"grumble2", "ⓖⓡⓤⓜⓑⓛⓔⓡ", "𝐠𝐫𝐮𝐦𝐛𝐥𝐞r", "grumbleｒ", "ﬁgrumble", "ᵍʳᵘᵐᵇˡᵉʳ"}},
	"idiot": {{"ℹ️diot"}, nil},
	"co2":   {{"CO₂"}, nil},

	// An entry of only punctuation keeps its form, but plain punctuation and phrases match every variant.
	"！":     {{"すごい！", "a! b！"}, {"Great to see you!", "Très bien!", "wow‼️"}},
	"*！*":   {{"a！b"}, {"a!b"}},
	"…":     {{"well…"}, {"well...", "é..."}},
	"!?’":   {{"‘what!?’", "！？’"}, {"'what!?'"}},
	"№":     {{"№5"}, {"no", "No, é"}},
	"ℹ️":    {{"ℹ️ note"}, {"I think", "é i"}},
	"$$$":   {{"$$$", "＄＄＄"}, nil},
	"don’t": {{"don't", "don’t"}, nil},
	"ＷＩＮ！":  {{"win!", "ＷＩＮ！"}, nil},

	"🇦🇺":    {{"🇦🇺", "🇨🇦🇦🇺🇺🇸", "🇨 🇦🇺", "🇨\u200b🇦🇺", "x🇦🇺y"}, {"🇨🇦🇺🇸", "🇺🇸🇨🇦🇺🇸"}},
	england: {{"go " + england + "!"}, {scotland, "🏴"}},
	"🏴":     {{"🏴", "🏴\U000e0067"}, {england}},
	"🖕":     {{"🖕🏽"}, nil},
}

const (
	england  = "🏴\U000e0067\U000e0062\U000e0065\U000e006e\U000e0067\U000e007f"
	scotland = "🏴\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f"
)

func TestListsMatchLetterVariants(t *testing.T) {
	for word, texts := range listCases {
		marker := NewMarker([]Entry{{Spelled: word}})
		for i, want := range []bool{true, false} {
			for _, text := range texts[i] {
				if found, marked := finds(t, text, word), len(Places(text, marker)) > 0; found != want || marked != want {
					t.Errorf("%q in %q: found %v, marked %v, want %v", word, text, found, marked, want)
				}
			}
		}
	}
}

// Lists with "disguised" ignore all the distinctions, but keep word boundaries and flags.
func TestDisguisedLetterVariants(t *testing.T) {
	for word, texts := range map[string][2][]string{
		"shit":    {{"shıt", "sh1t™", "ℹ️sh1t", "s h ı t"}, nil},
		"asshole": {{"aßhole", "assh٥le"}, nil},
		"کثیف":    {{"ك ث ي ف"}, nil},
		"козел":   {{"к0зёл"}, nil},
		"！":       {{"すごい！"}, {"Great!", "Très bien!"}},
		"🇦🇺":      {nil, {"🇨🇦🇺🇸"}},
	} {
		marker := NewMarker([]Entry{{Spelled: word, Disguised: true}})
		for i, want := range []bool{true, false} {
			for _, text := range texts[i] {
				if got := len(Places(text, marker)) > 0; got != want {
					t.Errorf("%q in %q: %v", word, text, got)
				}
			}
		}
	}
}

func TestDomainsWithLetterVariants(t *testing.T) {
	for domain, texts := range map[string][2][]string{
		"dıscord.example": {{"dıscord.example"}, {"discord.example"}},
		"bad.example":     {{"bad．example"}, {"bad.example．org", "not–bad.example"}},
		"strasse.example": {{"straße.example"}, nil},
		"casino2.example": {{"casino².example", "casino2.example™", "ℹ️casino2.example"}, {"casino2.example.org"}},
	} {
		marker := NewMarker([]Entry{{Spelled: domain, Domain: true}})
		for i, want := range []bool{true, false} {
			for _, text := range texts[i] {
				if got := len(Places(text, marker)) > 0; got != want {
					t.Errorf("%q in %q: %v", domain, text, got)
				}
			}
		}
	}
}

func TestSearchMatchesVariantsAndSymbols(t *testing.T) {
	for query, texts := range map[string][2][]string{
		"تبريز":          {{"شهر تبریز"}, nil},
		"کتاب":           {{"كتاب جديد"}, nil},
		"احمد":           {{"أحمد هنا"}, nil},
		"1403":           {{"سال ۱۴۰۳"}, nil},
		"۱۴۰۳":           {{"١٤٠٣", "in 1403"}, nil},
		"sinir":          {{"sınır kapısı"}, nil},
		"massen":         {{"in Maßen"}, nil},
		"tara":           {{"ţară", "țară"}, nil},
		`"acme"`:         {{"Acme™", "ℹ️Acme", "Acme®"}, nil},
		"h2o":            {{"H₂O"}, nil},
		"C++":            {{"I like C++.", "c++17", "C/C++", "Ｃ＋＋を使う"}, {"Plan C failed", "C#", "C+", "C ++"}},
		"C#":             {{"in C#, too", "C#7"}, {"Plan C failed", "C++", "a.example/c#top"}},
		"c":              {{"Plan C failed", "b+c+d", "C/C++"}, {"C++"}},
		"notepad":        {{"Notepad++"}, nil},
		"notepad++":      {{"Notepad++"}, {"Notepad", "notepad i++"}},
		`"issue 12"`:     {{"issue#12"}, nil},
		"🍕":              {{"pizza🍕!", "🍕🍕"}, {"🍔", "pizza"}},
		"❤":              {{"I ❤️ it"}, nil},
		"👍🏽":             {{"👍", "👍🏿"}, {"👎🏽"}},
		"\U0001fae9":     {{"so tired \U0001fae9"}, nil},
		"👩‍🚀":            {{"👩🏽‍🚀"}, {"👩", "🚀 👩"}},
		"🇦🇺":             {{"🇨🇦🇦🇺"}, {"🇨🇦🇺🇸"}},
		england:          {{england}, {scotland}},
		`"good morning"`: {{"good 🌞 morning"}, nil},
		"エンジニア":          {{"ソフトウェアエンジニア", "ｴﾝｼﾞﾆｱです"}, {"エンジン", "ニアエンジ"}},
		"サーバー":           {{"ウェブサーバーの設定"}, nil},
	} {
		q := NewQuery(Newest, query)
		for i, want := range []bool{true, false} {
			for _, text := range texts[i] {
				if got := q.In(text); got != want {
					t.Errorf("%q in %q: %v", query, text, got)
				}
			}
		}
	}
}

func TestSetsMatchLetterVariants(t *testing.T) {
	var f Folder
	set := Set{}
	for _, entry := range []string{"sık", "massen", "کثیف", "kir", "kır"} {
		set.Add(&f, entry)
	}
	for text, want := range map[string]bool{
		"SIK": true, "sık": true, "sik": false, "Maßen": false, "Massen": true, "كثيف": true, "kir": true, "kır": true,
	} {
		var x Folded
		if f.Fold(&x, text); set.Has(&x) != want {
			t.Errorf("%q: want %v", text, want)
		}
	}
}

func TestSkeletonsByVersion(t *testing.T) {
	for text, want := range map[string][2]string{
		"\U0001ccd6\U0001ccd7": {"\U0001ccd6\U0001ccd7", "AB"}, // outlined letters
		"шшш.a.de":             {"шшш.a.de", "www.a.de"},
		"paypa।.de":            {"paypa।.de", "paypal.de"},
		"www.a.de। x":          {"www.a.de। x", "www.a.de। x"}, // a Hindi full stop
	} {
		for i, v := range []Version{V2, V3} {
			if got := (&Skeletons{Version: v}).Append(nil, text); string(got) != want[i] {
				t.Errorf("version %d: the skeleton of %q is %q, want %q", v, text, got, want[i])
			}
		}
	}
}

// Every text matches itself as a list entry, and Changed is set whenever V2 folds it differently.
func TestRandomTextsMatchThemselves(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 0))
	old, newest := NewFolder(V2), NewFolder(V3)
	var x Folded
	for range 20_000 {
		runes := []rune{'x'}
		for range r.IntN(10) {
			runes = append(runes, odd[r.IntN(len(odd))])
		}
		text := string(runes)
		if newest.Fold(&x, text); !x.Changed && !bytes.Equal(x.Text, old.Append(nil, text)) {
			t.Fatalf("%+q folds differently, but is not marked as changed", text)
		}
		if !finds(t, text, text) {
			t.Fatalf("%+q does not match itself", text)
		}
	}
}
