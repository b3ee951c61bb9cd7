package spaces_test

import (
	"fmt"
	"strings"
	"testing"
)

// unusual are JSON string contents that other systems accept from their users.
var unusual = []string{`\ue001`, `\u0092`, `\u0000`, `\u001b`, `\u007f`, `\u200b`, `\u202e`, `\u2028`, `\ufe0f`,
	`\u0301`, `\uffff`, `\n`, ` `, `\ud83d`, `\udc00`, "\xff", "\U000F0001"}

func TestUnusualCharactersGetAVerdict(t *testing.T) {
	s := moderatedSite(t)
	var items []string
	for i, c := range unusual {
		items = append(items,
			strings.ReplaceAll(fmt.Sprintf(`{"id":"%dC","title":"C","text":"C","keep":true,"link":"https://example.org/C",
				"author":{"id":"%dC","name":"C"},"parent":{"id":"C","text":"C"}}`, i, i), "C", c),
			stored(fmt.Sprint(i), `"text":"`+c+c+` patzer `+c+`"`))
	}
	r := s.judge("judge/batch", batch(items...))
	if r.Status != 200 {
		t.Fatalf("%+v", r)
	}
	for i, c := range unusual {
		alone, beside := r.Items[2*i], r.Items[2*i+1]
		s.equal(c, []any{alone.Action, beside.Action, beside.Hits, beside.Places}, "[allow reject [patzer] [{3 9}]]")
	}
}

func TestControlCharactersDoNotHideAWord(t *testing.T) {
	s := moderatedSite(t)
	for i, c := range []rune{0, 2, 0x1b, 0x7f, 0x92} {
		r := s.judge("judge", stored(fmt.Sprint(i), fmt.Sprintf(`"text":"A pat\u%04xzer."`, c)))
		s.equal(fmt.Sprintf("%U", c), []any{r.Action, r.Hits, r.Places}, fmt.Sprintf("[reject [pat%czer] [{2 9}]]", c))
	}
}

func TestPartialBatch(t *testing.T) {
	s := moderatedSite(t)
	items := batch(stored("a", `"text":""`), stored("b", `"text":"A patzer."`), stored("c", `"text":"x","language":"?"`))
	s.equal("by default", s.judge("judge/batch", items).Status, 400)
	r := s.judge("judge/batch", `{"partial":true,`+items[1:])
	if len(r.Items) != 3 || r.Items[0].Error == nil || r.Items[2].Error == nil {
		t.Fatalf("%+v", r)
	}
	s.equal("partial", []any{r.Items[0].Error.Status, r.Items[0].Action, r.Items[1].Action, r.Items[1].Error},
		"[400 hold reject <nil>]")
	none := s.judge("judge/batch", `{"partial":true,`+batch(stored("a", `"text":""`))[1:])
	s.equal("no valid item", []any{none.Status, len(none.Items)}, "[200 1]")
}

func TestReasonInTheItemsLanguage(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	reason := func(language string) string {
		return s.judge("judge", stored("in-"+language, `"text":"`+shortened+`","language":"`+language+`"`)).Reason
	}
	english, german := reason(""), reason("de")
	s.equal("translated", german != english && german != "", true)
	s.equal("with a region", reason("de-AT"), german)
	s.equal("without a translation", reason("fi"), english)
}

func TestLinkSchemes(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for link, want := range map[string]int{"mygame://match/7?t=3": 200, "com.example.app://x": 200, "mygame:x": 400,
		"JavaScript://%0aalert(1)": 400, "data://text/html,x": 400, "file:///etc": 400, "//example.org": 400,
		" javascript://x": 400, `java\nscript://x`: 400} {
		s.equal(link, s.judge("judge", stored("a", `"text":"Hello.","link":"`+link+`"`)).Status, want)
	}
}
