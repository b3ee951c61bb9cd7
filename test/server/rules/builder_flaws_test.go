package rules_test

import (
	"fmt"
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func ruleWhen(when string) string { return `{"rules":[{"name":"r","when":` + when + `}]}` }

func TestFlawedConditionsAreRefused(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	chess := s.In("chess", s.Operator)
	must(s.Operator.SaveNamedList(s.Ctx, "empty", "", client.NamedListChange{Kind: "domains", Entries: []string{}}))
	versions := must(s.Operator.Versions(s.Ctx, "conditions"))
	digest := versions[len(versions)-1].Digest.String()

	for config, want := range map[string]string{
		ruleWhen(`{"field":"links.url","op":"contains","value":"https://chat.example/"}`): `use "chat.example/"`,
		ruleWhen(`{"field":"text","op":"matches","value":"casino|"}`):                     `rules[0].when.value`,
		ruleWhen(`{"field":"links.domain","op":"outsideList","value":"empty"}`):           `"empty" has no entry`,
		ruleWhen(`{"field":"score.toxicty","op":"gt","value":50}`):                        `did you mean "toxicity"?`,
		`{"regex":[{"patterns":["casino|"]}]}`:                                            `regex[0].patterns[0]`,
	} {
		for _, c := range []*client.Client{s.Operator, chess} {
			_, preview := c.PreviewConditions(s.Ctx, []byte(config))
			_, set := c.SetRule(s.Ctx, "conditions", "", client.RuleChange{Active: digest, Config: []byte(config)})
			_, shadow := c.SaveConditions(s.Ctx, must(c.Conditions(s.Ctx)).ETag,
				client.ConditionsChange{Config: []byte(config), Shadow: true})
			_, backtest := c.StartBacktest(s.Ctx, client.NewBacktest{
				Rule:   "conditions",
				Digest: digest,
				Config: []byte(config),
			})
			for i, err := range []error{saveConditions(s, c, config), preview, set, shadow, backtest} {
				assert.Contains(t, fmt.Sprintf("the error of request %d with %s", i, config), fmt.Sprint(err), want)
			}
		}
	}

	_, err := s.Operator.SaveNamedList(s.Ctx, "blank", "",
		client.NamedListChange{Kind: "words", Entries: []string{"a", "\u200b"}})
	assert.Contains(t, "the error about an invisible entry", fmt.Sprint(err), `"\u200b"`)

	p := s.OpenForm(chess, chessEdit, ruleForm).
		Submit(chessDraft, "name", "New", "c1-op", "contains", "c1-text", `" art "`)
	p.WantText(http.StatusOK, "spaces around").Submit(chessEdit).WantText(http.StatusBadRequest, "spaces around")
	p = p.Submit(chessDraft, "c1-field", "length", "c1-op", "lt", "c1-number", "5", "do", "add:0")
	p = p.Submit(chessEdit, "c2-field", "length", "c2-op", "gt", "c2-number", "9")
	p.WantText(http.StatusBadRequest, "can never be true together", "Text length is more than 9 characters")

	must(0, saveConditions(s, chess, ruleWhen(`{"field":"links.domain","op":"inList","value":"empty"}`)))
	s.OpenForm(chess, chessList, ruleForm).WantText(http.StatusOK, "Check this rule:", "has no entry")

	must(0, saveConditions(s, chess, ruleWhen(`{"field":"kind","op":"is","value":["post","comment"]}`)))
	verdict := s.StoreTexts("chess", "Anything")[0]
	assert.Equal(t, "the action of a catch-all rule", verdict.Action, "hold")
}
