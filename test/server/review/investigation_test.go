package review_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const casinoLinks = `{"field":"links.domain","op":"inDomains","value":["prizes.example"]}`

func idsOf(r domain.InvestigationResult) (ids []string) {
	for _, m := range r.Items {
		ids = append(ids, m.ID)
	}

	slices.Sort(ids)
	return ids
}

func TestSearchFindsAllStoredContentOfOneSpace(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 4)
	moe := s.In("chess", s.MemberOf("moe", "moderator", "chess"))
	ada := s.In("chess", s.MemberOf("ada", "member", "chess"))

	must(moe.SaveConditions(s.Ctx, "*", client.ConditionsChange{Config: holdWord("rook")}))
	storeChatLine(s, "chess", "kim", "1", "Openings at https://prizes.example/a")
	storeChatLine(s, "chess", "kim", "2", "My ROOK is at www.Prizes.example and https://other.example")
	storeChatLine(s, "chess", "lee", "3", "Nothing about https://notprizes.example")
	storeChatLine(s, "golf", "kim", "4", "Clubs at https://prizes.example/b")
	post := must(ada.CreatePost(s.Ctx, "", "My first game", "I learned it at https://prizes.example"))
	s.Until("the post is found", func() bool { return investigate(s, moe, where(casinoLinks)).Matched == 3 })

	r := investigate(s, moe, where(casinoLinks))
	assert.Equal(t, "newest first", []string{r.Items[0].ID, r.Items[0].AuthorName}, []string{post.ID.String(), "ada"})
	assert.Equal(t, "the search is complete", r.Coverage.Complete, true)
	assert.Equal(t, "examined items", r.Coverage.Examined, 4)

	assert.Equal(t, "authors", r.Authors[0], domain.InvestigationFacet{Value: "kim", Name: "KIM", Count: 2})
	assert.Equal(t, "domains", r.Domains, []domain.InvestigationFacet{
		{Value: "prizes.example", Count: 3},
		{Value: "other.example", Count: 1},
	})
	assert.Equal(t, "a named rule", slices.Contains(r.Rules, domain.InvestigationFacet{Value: "Words", Count: 1}), true)
	var counted uint64
	for _, p := range r.Timeline {
		counted += p.Count
	}
	assert.Equal(t, "the timeline", counted, 3)

	f := where(casinoLinks)
	f.Rule = "Words"
	f.Status = domain.Held
	assert.Equal(t, "by rule and status", idsOf(investigate(s, moe, f)), []string{"2"})
	assert.Equal(t, "by words", idsOf(investigate(s, moe, client.InvestigationFilter{Words: `rook "is at"`})),
		[]string{"2"})
	assert.Equal(t, "by author", idsOf(investigate(s, moe, where(`{"field":"author.id","op":"equals","value":"lee"}`))),
		[]string{"3"})
	assert.Equal(t, "by score",
		investigate(s, moe, where(`{"field":"score.toxicity","op":"lt","value":99}`)).Matched, 4)
	twoScores := where(`{"all":[{"field":"score.toxicity","op":"lt","value":99},
		{"field":"score.spam","op":"lt","value":99}]}`)
	assert.Equal(t, "by the scores of two plugins", investigate(s, moe, twoScores).Matched, 4)
	report := client.ExternalReport{ID: "3", Reason: "Rude"}
	report.Author.ID = "lee"
	report.Reporter.ID = "kim"
	must(s.Operator.ReportExternal(s.Ctx, "chess", report))
	s.Until("the report is found", func() bool {
		return slices.Equal(idsOf(investigate(s, moe, where(`{"field":"reports","op":"gte","value":1}`))),
			[]string{"3"})
	})
	f = where(casinoLinks)
	f.To = r.Coverage.Since
	assert.Equal(t, "before the first", investigate(s, moe, f).Matched, 0)

	f = where(casinoLinks)
	f.AllSpaces = true
	assert.Equal(t, "all of a space moderator's spaces", investigate(s, moe, f).Matched, 3)
	assert.Equal(t, "all spaces", investigate(s, s.Operator, f).Matched, 4)
	assert.Equal(t, "the default space", investigate(s, s.Operator, where(casinoLinks)).Matched, 0)
	search := client.InvestigationSearch{InvestigationFilter: f}
	assert.Equal(t, "a member", testserver.StatusOf(ada.Investigate(s.Ctx, search)), http.StatusForbidden)
	assert.Equal(t, "another space", testserver.StatusOf(s.In("golf", moe).Investigate(s.Ctx, search)),
		http.StatusForbidden)
	assert.Equal(t, "an action in all spaces", testserver.StatusOf(s.In("golf", s.Operator).StartBulkAction(s.Ctx,
		client.NewBulkAction{InvestigationFilter: f, Action: domain.BulkRemove})), http.StatusForbidden)

	must(0, s.Operator.DeleteExternalItem(s.Ctx, "chess", "kim", "1"))
	assert.Equal(t, "after the deletion", investigate(s, moe, where(casinoLinks)).Matched, 2)
	must(0, s.Operator.EraseExternalAuthor(s.Ctx, "chess", "kim"))
	assert.Equal(t, "after the erasure", idsOf(investigate(s, moe, where(casinoLinks))), []string{post.ID.String()})
	must(ada.EditPost(s.Ctx, post.ID, "*", "My first game", "I learned it from a book"))
	s.Until("the old revision is not found", func() bool {
		return investigate(s, moe, where(casinoLinks)).Matched == 0
	})
}

func TestSearchPagesThroughAllMatches(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	op := s.In("chess", s.Operator)
	var items []client.JudgedText
	start := time.Now().Add(-time.Hour)
	for i := range 700 { // two authors, so that a slot takes several pages of the scan; the oldest are stored last
		item := client.JudgedText{ID: fmt.Sprint(i), Text: fmt.Sprintf("Move %d with piece%d", i, i%2), Keep: true}
		item.Author.ID = fmt.Sprint(i % 3 / 2)
		item.CreatedAt = start.Add(-time.Duration(i/6) * time.Hour)
		items = append(items, item)
	}
	s.JudgeInBatches(op, "chess", items)

	var seen []string
	search := client.InvestigationSearch{InvestigationFilter: client.InvestigationFilter{Words: "piece1"}}
	for left := 350; left > 0; left -= 100 {
		r := must(op.Investigate(s.Ctx, search))
		assert.Equal(t, "matches", int(r.Matched), left)
		assert.Equal(t, "items on the page", len(r.Items), min(left, 100))
		assert.Equal(t, "the page is the last", r.Next.IsZero(), left < 100)

		assert.Equal(t, "the age in hours", start.Sub(r.Items[0].At).Round(time.Hour).Hours(), float64((350-left)/3))
		seen = append(seen, idsOf(r)...)
		search.Before = r.Next
	}

	slices.Sort(seen)
	assert.Equal(t, "distinct items", len(slices.Compact(seen)), 350)
}

func TestInvestigationsRefuseBadInput(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 1)
	for body, want := range map[string]string{
		`{}`: "Enter words or conditions",
		`{"when":{"field":"txt","op":"contains"}}`:                `did you mean \"text\"`,
		`{"when":{"all":[{"field":"text","op":"gt","value":1}]}}`: "when.all[0].op",
		`{"when":[]}`:   "when",
		`{"when":null}`: "when",
		`{"when":{"field":"text","op":"inList","value":"missing"}}`:               "missing",
		`{"when":{"field":"text","op":"matches","value":"casino|"}}`:              "cannot be used",
		`{"words":"` + strings.Repeat("a ", 21) + `"}`:                            "at most 20 words",
		`{"words":"a","from":"2026-01-02T00:00:00Z","to":"2026-01-01T00:00:00Z"}`: "after its start",
	} {
		for path, extra := range map[string]string{"search": `"limit":1`, "actions": `"action":"remove"`} {
			sent := strings.Replace("{"+extra+","+body[1:], ",}", "}", 1)
			s.Do(s.Operator.Token(), http.MethodPost, "/api/investigations/"+path+"?space=chess", sent).
				Want(http.StatusBadRequest, want)
		}
	}
	for _, bad := range []client.NewBulkAction{{Action: "delete"}, {Action: domain.BulkRemove, Policy: "unknown"},
		{Action: domain.BulkReview, Policy: "spam"}} {
		bad.Words = "casino"
		assert.Equal(t, fmt.Sprint(bad), testserver.StatusOf(s.Operator.StartBulkAction(s.Ctx, bad)),
			http.StatusBadRequest)
	}
	assert.Equal(t, "actions", len(must(s.In("chess", s.Operator).BulkActions(s.Ctx))), 0)
}

func TestInvestigateWithoutScripts(t *testing.T) {
	t.Parallel()
	s := startWithClubs(t, 2)
	bulk := newBulkFixture(s)

	const path = "/moderation/investigate?space=chess"
	storeChatLine(s, "chess", "kim", "1", "A rook <b>at</b> www.prizes.example, or ask kim@mail.example")
	storeChatLine(s, "chess", "lee", "2", "Lessons at https://prizes.example/x")
	ticket := s.WantOpenTickets(bulk.moe, 1)[0].ID.String()

	p := s.OpenForm(bulk.moe, path, "rule-form").WantText(200, "Lessons at", "<b>at</b>")
	p.Submit(path).WantText(200, "Lessons at", "<b>at</b>")
	p.Submit(path, "words", "lessons").WantText(200, "1 match", "Searched the whole history")
	p.Submit(path, "words", "less").WantText(200, "0 matches", "Include longer words")
	p = p.Submit(path, "do", "add:0").Submit(path, "c1-text", "rook").WantText(200, "1 match", "<b>at</b>")
	p.Submit(path, "c1-op", "matches", "c1-text", "(").WantText(400, "This value cannot be used")
	s.OpenForm(bulk.moe, path+"&when=nonsense", "rule-form").WantText(400, "valid JSON")
	s.OpenForm(bulk.moe, path+"&ticket="+ticket, "rule-form").WantText(200, "2 matches", "KIM", "prizes.example 2")

	link := "&when=" + url.QueryEscape(casinoLinks)
	editor := s.OpenForm(bulk.moe, "/moderation/rules/edit?space=chess"+link, "rule-form").
		WantText(200, "Apply to past content")
	editor.Submit(path, "past", "members").WantText(200, "2 matches")
	editor.Save("/moderation/rules/edit?space=chess", "name", "Prizes").WantText(200, "prizes.example")

	form := url.Values{"when": {casinoLinks}, "bulk": {"remove"}, "policy": {"spam"}, "to": {"2020-01-01T00:00:00Z"}}
	p.Load(http.MethodPost, "/moderation/investigate/actions?space=chess", form).WantText(200, "Bulk removal")
	form.Del("to")
	p.Load(http.MethodPost, "/moderation/investigate/actions?space=chess", form).WantText(200, "prizes.example")
	actions := must(bulk.moe.BulkActions(s.Ctx))
	assert.Equal(t, "before the range", s.AwaitBulkAction(bulk.moe, actions[1]).Counts.Changed, 0)
	assert.Equal(t, "the removal", s.AwaitBulkAction(bulk.moe, actions[0]).Counts.Changed, 2)
	s.OpenForm(bulk.moe, path, "rule-form").WantText(200, "Earlier bulk actions", "2 items")
	p.Load(http.MethodPost, "/moderation/investigate/actions/"+actions[0].ID.String()+"/undo?space=chess",
		url.Values{}).
		WantText(200, "restored")
}
