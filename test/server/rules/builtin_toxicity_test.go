package rules_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A game can mask the words that the toxicity rule reacted to. The texts were written for this test.
func TestToxicityPlaces(t *testing.T) {
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")
	for i, tc := range []struct{ text, action, masked string }{
		{"😀 Nice try, you stupid Id1ot. IDIOT!", "hold", "😀 Nice try, you ****** *****. *****!"},
		{"Grüß dich, du Arschloch.", "hold", "Grüß dich, du *********."},
		{"Você é um otário.", "hold", "Você é um ******."},
		{"El autor es un gilipollas.", "hold", "El autor es un **********."},
		{"You moron, what a patzer.", "reject", "You *****, what a ******."}, // blocklist gives the reason
		{"Good game, well played.", "allow", "Good game, well played."},
	} {
		r := s.Judge("chess", testserver.StoredJSON(fmt.Sprint(i), `"text":"`+tc.text+`"`))
		masked := []rune(tc.text)
		for _, p := range r.Places {
			copy(masked[p.Start:p.End], []rune(strings.Repeat("*", p.End-p.Start)))
		}
		assert.Equal(t, tc.text+": action", r.Action, tc.action)
		assert.Equal(t, tc.text+": masked", string(masked), tc.masked)
	}
}

func TestVerdictLabelsAnUnsupportedLanguage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	for text, want := range map[string]bool{"Le train est encore en retard.": true, "The train is late again.": false} {
		v := must(s.Operator.Judge(s.Ctx, "chess", testserver.Item(text, text)))
		labeled := slices.ContainsFunc(v.Labels, func(l api.VerdictLabel) bool {
			return l.Name == domain.LabelUnsupportedLanguage
		})
		assert.Equal(t, text+": action", v.Action, "allow")
		assert.Equal(t, text+": labeled", labeled, want)
	}
}

func TestStoryPerspectiveLanguagesOfTheBuiltinRule(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	const refused = "LANGUAGE_NOT_SUPPORTED_BY_ATTRIBUTE"
	for _, tc := range []struct{ text, languages, want string }{
		{"Du bist ein dummes Arschloch.", ``, `"detectedLanguages":["de"]`},
		{"Du bist ein dummes Arschloch.", `"de"`, `"value":0.9`},
		{"Você é um idiota, cala a boca.", ``, `"detectedLanguages":["pt"]`},
		{"Você é um idiota, cala a boca.", `"pt-BR"`, `"value":0.9`},
		{"Eres un idiota.", `"es"`, `"TOXICITY":{`},
		{"Eres un hijo de puta.", ``, `"TOXICITY":{`},
		{"Tu es un idiot.", `"fr"`, refused},
		{"Merci beaucoup", ``, refused}, // only the rule recognizes it
	} {
		r := s.Do("", "POST", "/v1alpha1/comments:analyze", `{"comment":{"text":"`+tc.text+
			`"},"languages":[`+tc.languages+`],"requestedAttributes":{"TOXICITY":{}}}`)
		assert.Contains(t, fmt.Sprintf("the analysis of %q in [%s]", tc.text, tc.languages), r.Body, tc.want)
	}
}
