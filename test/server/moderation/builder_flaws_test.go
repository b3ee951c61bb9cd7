package moderation_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
)

func ruleWhen(when string) string { return `{"rules":[{"name":"r","when":` + when + `}]}` }

func TestFlawedConditionsAreRefused(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	chess := s.Client(s.Operator.Token(), "chess")
	must(s.Operator.SaveNamedList(s.ctx, "empty", "", client.NamedListChange{Kind: "domains", Entries: []string{}}))
	versions := must(s.Operator.Versions(s.ctx, "conditions"))
	digest := versions[len(versions)-1].Digest.String()
	for config, want := range map[string]string{
		ruleWhen(`{"field":"links.url","op":"contains","value":"https://chat.example/"}`): `use "chat.example/"`,
		ruleWhen(`{"field":"text","op":"matches","value":"casino|"}`):                     `rules[0].when.value`,
		ruleWhen(`{"field":"links.domain","op":"outsideList","value":"empty"}`):           `"empty" has no entry`,
		ruleWhen(`{"field":"score.toxicty","op":"gt","value":50}`):                        `did you mean "toxicity"?`,
		`{"regex":[{"patterns":["casino|"]}]}`:                                            `regex[0].patterns[0]`,
	} {
		for _, c := range []*client.Client{s.Operator, chess} {
			_, preview := c.PreviewConditions(s.ctx, []byte(config))
			_, set := c.SetRule(s.ctx, "conditions", "", client.RuleChange{Active: digest, Config: []byte(config)})
			_, shadow := c.SaveConditions(s.ctx, must(c.Conditions(s.ctx)).ETag,
				client.ConditionsChange{Config: []byte(config), Shadow: true})
			_, backtest := c.StartBacktest(s.ctx, client.NewBacktest{Rule: "conditions", Digest: digest,
				Config: []byte(config)})
			for i, err := range []error{s.save(c, config), preview, set, shadow, backtest} {
				if !strings.Contains(fmt.Sprint(err), want) {
					t.Errorf("request %d with %s: got %v, want %s", i, config, err, want)
				}
			}
		}
	}
	_, err := s.Operator.SaveNamedList(s.ctx, "blank", "",
		client.NamedListChange{Kind: "words", Entries: []string{"a", "\u200b"}})
	if !strings.Contains(fmt.Sprint(err), `"\u200b"`) {
		t.Errorf("a list with an invisible entry: %v", err)
	}

	p := s.open(chess, edit).submit(draft, "name", "New", "c1-op", "contains", "c1-text", `" art "`)
	p.expect(http.StatusOK, "spaces around").submit(edit).expect(http.StatusBadRequest, "spaces around")
	p = p.submit(draft, "c1-field", "length", "c1-op", "lt", "c1-number", "5", "do", "add:0")
	p = p.submit(edit, "c2-field", "length", "c2-op", "gt", "c2-number", "9")
	p.expect(http.StatusBadRequest, "can never be true together", "Text length is more than 9 characters")

	must(0, s.save(chess, ruleWhen(`{"field":"links.domain","op":"inList","value":"empty"}`)))
	s.open(chess, list).expect(http.StatusOK, "Check this rule:", "has no entry")

	must(0, s.save(chess, ruleWhen(`{"field":"kind","op":"is","value":["post","comment"]}`)))
	if got := s.store("chess", "Anything")[0].Action; got != "hold" {
		t.Errorf("the action of a catch-all rule is %s", got)
	}
}
