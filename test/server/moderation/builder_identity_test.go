package moderation_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestConditionsOnHandleAndID(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	ann, namesake := s.user("ann", "", ""), s.user("other", "", "")
	must(namesake.SetName(s.ctx, "ann"))
	must(s.Operator.SaveNamedList(s.ctx, "watched", "",
		client.NamedListChange{Kind: "words", Entries: []string{"@ANN"}}))
	byHandle := `{"name":"handle","when":{"field":"author.handle","op":"inList","value":"watched"}}`
	byID := fmt.Sprintf(`{"name":"id","when":{"field":"author.id","op":"equals","value":["%v","Ab-7"]}}`,
		must(ann.Me(s.ctx)).ID)
	config := `{"rules":[` + byHandle + `,` + byID + `]}`
	must(0, s.save(s.Operator, config))

	var decisions []domain.ID
	expect := func(decision domain.ID, want string) {
		t.Helper()
		replay, got := must(s.Operator.Replay(s.ctx, decision)), ""
		for _, r := range replay.Rules {
			for _, m := range r.Stored.Matches {
				got += m.Name + " "
			}
		}
		if decisions = append(decisions, decision); got != want || !replay.Same || !replay.SameFuel {
			t.Errorf("matched %q, want %q: %+v", got, want, replay)
		}
	}
	post := func(by *client.Client, text string) domain.ID {
		id := must(by.CreatePost(s.ctx, "", text, text)).ID
		s.equal("the post is decided", len(must(s.Operator.Decisions(s.ctx, id))) > 0, true)
		return must(s.Operator.Decisions(s.ctx, id))[0].ID
	}
	external := func(id, handle string) domain.ID {
		item := client.JudgedText{ID: "item", Text: "Hello " + id, Keep: true}
		item.Author.ID, item.Author.Handle = id, handle
		return must(s.Operator.Judge(s.ctx, "chess", item)).Decision
	}
	expect(post(ann, "First"), "handle id ")
	expect(post(namesake, "Second"), "")
	must(ann.SetHandle(s.ctx, "annie"))
	expect(post(ann, "Third"), "id ")
	expect(decisions[0], "handle id ")
	expect(external("Ab-7", ""), "id ")
	expect(external("ab-7", "anna"), "")
	expect(external("8", "@Ann"), "handle ")
	if got := must(s.Operator.ExternalItem(s.ctx, "chess", "8", "item")).Author.Handle; got != "Ann" {
		t.Errorf("the stored item has the handle %q", got)
	}

	if p := must(s.Operator.PreviewConditions(s.ctx, []byte(config))); p.Matched != 4 || p.Names != nil {
		t.Errorf("the preview: %+v", p)
	}
	b := must(s.Operator.StartBacktest(s.ctx, client.NewBacktest{Rule: "conditions", Config: []byte(config), CPU: 1,
		Digest: must(s.Operator.Rule(s.ctx, "conditions")).Active}))
	s.eventually("the backtest ends", func() bool {
		b = must(s.Operator.Backtest(s.ctx, b.ID))
		return b.State == "done"
	})
	if got := b.Report.Automatic; got.TruePositive != 4 || got.FalsePositive != 0 {
		t.Errorf("the backtest: %+v", got)
	}
	s.open(s.Operator, edit).submit(draft, "c1-field", "author.id", "c1-op", "startsWith", "c1-text", "Ab-").
		expect(http.StatusOK, "matched 1 of the last 3")

	must(0, ann.RemoveMe(s.ctx, "a long passphrase"))
	must(0, s.Operator.DeleteExternalItem(s.ctx, "chess", "8", "item"))
	s.eventually("the handles are erased", func() bool {
		return must(s.Operator.PreviewConditions(s.ctx, []byte(`{"rules":[`+byHandle+`]}`))).Matched == 0
	})
	seen := must(s.Node.Services().Moderation.Seen(s.ctx, decisions[0]))
	kept := fmt.Sprintf("%+v %+v", seen.Signals, must(s.Operator.Decisions(s.ctx, seen.ID))[0].Rules)
	if strings.Contains(kept, "Handle:ann") || strings.Contains(kept, "Ab-7") {
		t.Errorf("an identifier outlasts the account: %s", kept)
	}
}
