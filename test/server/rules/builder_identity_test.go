package rules_test

import (
	"fmt"
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestConditionsOnHandleAndID(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	ann := s.Member("ann")
	namesake := s.Member("other")
	must(namesake.SetName(s.Ctx, "ann"))
	must(s.Operator.SaveNamedList(s.Ctx, "watched", "",
		client.NamedListChange{Kind: "words", Entries: []string{"@ANN"}}))

	byHandle := `{"name":"handle","when":{"field":"author.handle","op":"inList","value":"watched"}}`
	byID := fmt.Sprintf(`{"name":"id","when":{"field":"author.id","op":"equals","value":["%v","Ab-7"]}}`, ann.ID)
	config := `{"rules":[` + byHandle + `,` + byID + `]}`
	must(0, saveConditions(s, s.Operator, config))

	var decisions []domain.ID
	wantMatches := func(decision domain.ID, want string) {
		t.Helper()
		replay := must(s.Operator.Replay(s.Ctx, decision))
		got := ""
		for _, r := range replay.Rules {
			for _, m := range r.Stored.Matches {
				got += m.Name + " "
			}
		}
		decisions = append(decisions, decision)
		if got != want || !replay.Same || !replay.SameFuel {
			t.Errorf("matched %q, want %q: %+v", got, want, replay)
		}
	}
	post := func(by testserver.Member, text string) domain.ID {
		id := must(by.CreatePost(s.Ctx, "", text, text)).ID
		assert.Equal(t, "the post is decided", len(must(s.Operator.Decisions(s.Ctx, id))) > 0, true)
		return must(s.Operator.Decisions(s.Ctx, id))[0].ID
	}
	external := func(id, handle string) domain.ID {
		item := client.JudgedText{ID: "item", Text: "Hello " + id, Keep: true}
		item.Author.ID = id
		item.Author.Handle = handle
		return must(s.Operator.Judge(s.Ctx, "chess", item)).Decision
	}

	wantMatches(post(ann, "First"), "handle id ")
	wantMatches(post(namesake, "Second"), "")
	must(ann.SetHandle(s.Ctx, "annie"))
	wantMatches(post(ann, "Third"), "id ")
	wantMatches(decisions[0], "handle id ")

	wantMatches(external("Ab-7", ""), "id ")
	wantMatches(external("ab-7", "anna"), "")
	wantMatches(external("8", "@Ann"), "handle ")
	assert.Equal(t, "the stored handle",
		must(s.Operator.ExternalItem(s.Ctx, "chess", "8", "item")).Author.Handle, "Ann")

	if p := must(s.Operator.PreviewConditions(s.Ctx, []byte(config))); p.Matched != 4 || p.Names != nil {
		t.Errorf("the preview: %+v", p)
	}

	b := must(s.Operator.StartBacktest(s.Ctx, client.NewBacktest{
		Rule:   "conditions",
		Config: []byte(config),
		CPU:    1,
		Digest: serverRule(s, "conditions").Active,
	}))
	s.Until("the backtest ends", func() bool {
		b = must(s.Operator.Backtest(s.Ctx, b.ID))
		return b.State == "done"
	})
	if got := b.Report.Automatic; got.TruePositive != 4 || got.FalsePositive != 0 {
		t.Errorf("the backtest: %+v", got)
	}

	s.OpenForm(s.Operator, chessEdit, ruleForm).
		Submit(chessDraft, "c1-field", "author.id", "c1-op", "startsWith", "c1-text", "Ab-").
		WantText(http.StatusOK, "matched 1 of the last 3")

	must(0, ann.RemoveMe(s.Ctx, testserver.Password))
	must(0, s.Operator.DeleteExternalItem(s.Ctx, "chess", "8", "item"))
	s.Until("the handles are erased", func() bool {
		return must(s.Operator.PreviewConditions(s.Ctx, []byte(`{"rules":[`+byHandle+`]}`))).Matched == 0
	})
	seen := must(s.Node.Services().Moderation.Seen(s.Ctx, decisions[0]))
	kept := fmt.Sprintf("%+v %+v", seen.Signals, must(s.Operator.Decisions(s.Ctx, seen.ID))[0].Rules)
	assert.Lacks(t, "the decision after the erasure", kept, "Handle:ann", "Ab-7")
}
