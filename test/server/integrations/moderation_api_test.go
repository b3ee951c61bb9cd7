package integrations_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// unusualCharacters are JSON string contents that other systems accept from their users.
var unusualCharacters = []string{
	`\ue001`, `\u0092`, `\u0000`, `\u001b`, `\u007f`, `\u200b`, `\u202e`, `\u2028`, `\ufe0f`,
	`\u0301`, `\uffff`, `\n`, ` `, `\ud83d`, `\udc00`, "\xff", "\U000F0001",
}

func TestUnusualCharactersGetAVerdict(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")

	var items []string
	for i, c := range unusualCharacters {
		everywhere := fmt.Sprintf(`{"id":"%dC","title":"C","text":"C","keep":true,"link":"https://example.org/C",
			"author":{"id":"%dC","name":"C"},"parent":{"id":"C","text":"C"}}`, i, i)
		items = append(items, strings.ReplaceAll(everywhere, "C", c),
			testserver.StoredJSON(fmt.Sprint(i), `"text":"`+c+c+` patzer `+c+`"`))
	}

	r := s.JudgeAt("chess", "judge/batch", batchJSON(items...))
	if r.Status != 200 {
		t.Fatalf("%+v", r)
	}

	for i, c := range unusualCharacters {
		alone := r.Items[2*i]
		beside := r.Items[2*i+1]
		assert.Equal(t, c+": alone", alone.Action, "allow")
		assert.Equal(t, c+": beside a word", beside.Action, "reject")
		assert.Equal(t, c+": hits", beside.Hits, []string{"patzer"})
		assert.Equal(t, c+": places", beside.Places, []struct{ Start, End int }{{3, 9}})
	}
}

func TestControlCharactersDoNotHideAWord(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")

	for i, c := range []rune{0, 2, 0x1b, 0x7f, 0x92} {
		r := s.Judge("chess", testserver.StoredJSON(fmt.Sprint(i), fmt.Sprintf(`"text":"A pat\u%04xzer."`, c)))
		name := fmt.Sprintf("%U", c)
		assert.Equal(t, name+": action", r.Action, "reject")
		assert.Equal(t, name+": hits", r.Hits, []string{"pat" + string(c) + "zer"})
		assert.Equal(t, name+": places", r.Places, []struct{ Start, End int }{{2, 9}})
	}
}

func TestPartialBatch(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")

	items := batchJSON(
		testserver.StoredJSON("a", `"text":""`),
		testserver.StoredJSON("b", `"text":"A patzer."`),
		testserver.StoredJSON("c", `"text":"x","language":"?"`),
	)
	assert.Equal(t, "by default", s.JudgeAt("chess", "judge/batch", items).Status, 400)

	r := s.JudgeAt("chess", "judge/batch", `{"partial":true,`+items[1:])
	if len(r.Items) != 3 || r.Items[0].Error == nil || r.Items[2].Error == nil {
		t.Fatalf("%+v", r)
	}
	assert.Equal(t, "the invalid item: status", r.Items[0].Error.Status, 400)
	assert.Equal(t, "the invalid item: action", r.Items[0].Action, "hold")
	assert.Equal(t, "the valid item: action", r.Items[1].Action, "reject")
	assert.Equal(t, "the valid item: error", r.Items[1].Error, nil)

	none := s.JudgeAt("chess", "judge/batch", `{"partial":true,`+batchJSON(testserver.StoredJSON("a", `"text":""`))[1:])
	assert.Equal(t, "no valid item: status", none.Status, 200)
	assert.Equal(t, "no valid item: results", len(none.Items), 1)
}

func TestReasonInTheItemsLanguage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	reason := func(language string) string {
		fields := `"text":"` + testserver.HeldText + `","language":"` + language + `"`
		return s.Judge("chess", testserver.StoredJSON("in-"+language, fields)).Reason
	}

	english := reason("")
	german := reason("de")
	assert.Equal(t, "translated", german != english && german != "", true)
	assert.Equal(t, "with a region", reason("de-AT"), german)
	assert.Equal(t, "without a translation", reason("fi"), english)
}

func TestLinkSchemes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	for link, want := range map[string]int{
		"mygame://match/7?t=3":     200,
		"com.example.app://x":      200,
		"mygame:x":                 400,
		"JavaScript://%0aalert(1)": 400,
		"data://text/html,x":       400,
		"file:///etc":              400,
		"//example.org":            400,
		" javascript://x":          400,
		`java\nscript://x`:         400,
	} {
		assert.Equal(t, link,
			s.Judge("chess", testserver.StoredJSON("a", `"text":"Hello.","link":"`+link+`"`)).Status, want)
	}
}
