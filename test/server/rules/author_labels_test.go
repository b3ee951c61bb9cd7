package rules_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/restore"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// labelsWith is the part of a rule that labels the author for a week.
func labelsWith(name string) string { return `"labelAuthor":{"name":"` + name + `","days":7},` }

func wantLabels(s *testserver.Site, space string, f client.AuthorLabelFilter, want ...string) {
	s.T.Helper()
	var names []string
	for _, l := range must(s.Operator.AuthorLabels(s.Ctx, space, f, client.Page{Limit: 100})).Items {
		names = append(names, l.Name)
	}
	assert.Equal(s.T, fmt.Sprintf("the labels of %+v in %q", f, space), names, want)
}

var kimsLabels = client.AuthorLabelFilter{Author: "kim"}

func labelForKim(name string, days int) client.NewAuthorLabel {
	return client.NewAuthorLabel{Author: client.SanctionedAuthor{ID: "kim"}, Name: name, Days: days}
}

func TestStoryTrustedLabelExemptsARegular(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	bob := s.Member("bob")
	s.SetRules("", testserver.WordRule("tickets", "hold"), onLabel("trusted", "allow"))
	ticket := s.TicketAbout(s.Post(ada, "", "Two spare tickets for Friday").ID)
	page := "/queue/" + ticket.ID.String()

	s.Do(s.Operator.Token(), "POST", page+"/author", "label=Trusted&label-days=").WantRedirect()
	s.Get(s.Operator.Token(), page).Want(200, "Labels of the author", "No end date", "Remove label")
	s.Get(s.Operator.Token(), "/people/"+ada.ID.String()).Want(200, `value="/trusted"`)
	wantLabels(s, "", client.AuthorLabelFilter{Name: "trusted"}, "trusted")

	exempted := s.Post(ada, "", "Who else needs tickets to the final?")
	assert.Equal(t, "the regular's post", exempted.Status, domain.Approved)
	assert.Equal(t, "another member's post", s.Post(bob, "", "Cheap tickets here").Status, domain.Held)
	for _, path := range []string{"/api/users/me/export", "/api/users/me/notices", "/dashboard",
		"/api/decisions?subject=" + exempted.ID.String()} {
		s.Get(ada.Token(), path).Want(200).Lacks("trusted")
	}

	s.Do(s.Operator.Token(), "POST", page+"/author", "unlabel=/trusted").WantRedirect()
	assert.Equal(t, "after the removal", s.Post(ada, "", "My last tickets are gone").Status, domain.Held)
	s.WantSameReplay(s.LastDecision(exempted.ID).ID)
	s.Get(s.Operator.Token(), "/api/audit").Want(200, "author.label", "author.unlabel")
}

func TestRuleLabelsFollowTheirDecisions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	adas := client.AuthorLabelFilter{User: ada.ID}
	s.SetRules("chess", testserver.WordRule("casino", "hold", labelsWith("watch")),
		testserver.WordRule("pills", "reject", labelsWith("seller")),
		testserver.WordRule("recipe", "flag", labelsWith("cook")))

	held := s.Post(ada, "chess", "A night at the casino")
	ticket := s.TicketAbout(held.ID)
	wantLabels(s, "chess", adas, "watch")
	wantLabels(s, "golf", adas)
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Want(200, "Set by the rule", "labeled the author")
	s.Get(s.Operator.Token(), "/api/decisions/"+s.LastDecision(held.ID).ID.String()+"/explanation").
		Want(200, "The rule “casino” gave the author the label “watch”.")

	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	wantLabels(s, "chess", adas)
	must(s.Operator.Undo(s.Ctx, ticket.ID))
	wantLabels(s, "chess", adas, "watch")

	must(ada.EditPost(s.Ctx, held.ID, "*", "Tonight", "The casino closes early."))
	must(s.Operator.Decide(s.Ctx, s.TicketAbout(held.ID).ID, "*", "approve", ""))
	wantLabels(s, "chess", adas)

	first := s.Post(ada, "chess", "Blue pills")
	second := s.Post(ada, "chess", "Where the red pills are sold")
	appeal := must(ada.Appeal(s.Ctx, domain.KindPost, first.ID, "It is about a film."))
	must(s.Operator.Decide(s.Ctx, appeal.ID, "*", "approve", ""))
	wantLabels(s, "chess", adas, "seller")
	must(ada.DeletePost(s.Ctx, second.ID, "*"))
	wantLabels(s, "chess", adas, "seller")

	published := s.Post(ada, "chess", "My recipe for soup")
	report := must(s.MemberOf("bob", "member", "chess").Report(s.Ctx, domain.KindPost, published.ID, "Off topic."))
	must(s.Operator.Decide(s.Ctx, report.ID, "*", "approve", ""))
	wantLabels(s, "chess", adas, "cook", "seller")

	s.Do(ada.Token(), "DELETE", "/api/users/me", `{"password":"`+testserver.Password+`"}`).Want(200)
	wantLabels(s, "chess", client.AuthorLabelFilter{})
}

func TestLabelsExpireAndModeratorsOutrankRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.SetRules("chess", testserver.WordRule("casino", "flag", labelsWith("watch")), onLabel("watch", "hold"))
	end := func() time.Time {
		return must(s.Operator.AuthorLabels(s.Ctx, "chess", kimsLabels, client.Page{})).Items[0].ExpiresAt
	}

	v := judgeByKim(s, "", "The casino is open")
	assert.Equal(t, "the item that sets the label", v.Action, "flag")
	assert.Lacks(t, "the label in the verdict", fmt.Sprint(v), "watch")
	watched := judgeByKim(s, "1", "Good morning")
	assert.Equal(t, "the next item", watched.Action, "hold")

	s.Get(s.Operator.Token(), "/api/decisions/"+watched.Decision.String()+"/explanation").
		Want(200, "Held only because of the author’s label “watch”.")

	first := end()
	skipDays(s, 6)
	judgeByKim(s, "2", "Back at the casino")
	assert.Equal(t, "the end after another match", end(), first)

	skipDays(s, 2)
	backdated := client.JudgedText{
		ID:        "3",
		Text:      "Good evening",
		Author:    client.Writer{ID: "kim"},
		CreatedAt: time.Now(),
	}
	assert.Equal(t, "a backdated item after the end", must(s.Operator.Judge(s.Ctx, "chess", backdated)).Action, "allow")
	wantLabels(s, "chess", kimsLabels)
	s.WantSameReplay(watched.Decision)

	judgeByKim(s, "", "Another casino")
	watch := client.AuthorLabelFilter{Author: "kim", Name: "watch"}
	must(0, s.Operator.DeleteAuthorLabel(s.Ctx, "chess", watch))
	assert.Equal(t, "a second removal",
		testserver.StatusOf(nil, s.Operator.DeleteAuthorLabel(s.Ctx, "chess", watch)), 404)

	skipDays(s, 29)
	judgeByKim(s, "", "This casino again")
	wantLabels(s, "chess", kimsLabels)
	skipDays(s, 2)
	judgeByKim(s, "", "One more casino")
	wantLabels(s, "chess", kimsLabels, "watch")
}

func TestReportsSeeCurrentLabels(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	s.SetRules("", `{"name":"reported and watched",`+labelsWith("reported")+`"when":{"all":[
		{"field":"reports","op":"gte","value":1},{"field":"author.labels","op":"includes","value":["watch"]}]}}`)
	p := s.Post(ada, "", "A fine day")

	must(s.Operator.CreateAuthorLabel(s.Ctx, "", client.NewAuthorLabel{User: ada.ID, Name: "watch"}))
	report := must(s.Member("bob").Report(s.Ctx, domain.KindPost, p.ID, "Rude."))
	s.WantPostStatus(s.Operator, p, domain.Held)
	s.WantSameReplay(s.LastDecision(p.ID).ID)
	wantLabels(s, "", client.AuthorLabelFilter{User: ada.ID}, "reported", "watch")

	must(s.Operator.Decide(s.Ctx, report.ID, "*", "approve", ""))
	wantLabels(s, "", client.AuthorLabelFilter{User: ada.ID}, "watch")
}

func TestRecallClearsLabels(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	operator := s.In("chess", s.Operator)
	s.SetRules("chess", testserver.WordRule("apples", "reject", labelsWith("stored")),
		testserver.WordRule("pears", "hold", labelsWith("checked")),
		testserver.WordRule("plums", "flag", labelsWith("other")))
	judgeByKim(s, "1", "Green apples")
	judgeByKim(s, "", "Ripe pears")
	judgeByKim(s, "", "Sweet plums")
	must(s.Operator.CreateAuthorLabel(s.Ctx, "chess", labelForKim("manual", 0)))
	s.SetRules("chess", testserver.WordRule("cherries", "reject"))

	named := must(operator.StartRecall(s.Ctx, domain.RecallFilter{Rule: "conditions", Name: "pears"}))
	s.AwaitRecall(operator, named)
	wantLabels(s, "chess", kimsLabels, "manual", "other", "stored")

	all := must(operator.StartRecall(s.Ctx, domain.RecallFilter{Rule: "conditions"}))
	s.AwaitRecall(operator, all)
	wantLabels(s, "chess", kimsLabels, "manual")

	s.AwaitRecall(operator, must(operator.UndoRecall(s.Ctx, all.ID)))
	wantLabels(s, "chess", kimsLabels, "manual", "other", "stored")
	s.AwaitRecall(operator, must(operator.UndoRecall(s.Ctx, named.ID)))
	wantLabels(s, "chess", kimsLabels, "checked", "manual", "other", "stored")
}

func TestLabelRoutesRefuseBadInput(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	moe := s.MemberOf("moe", "moderator", "chess")

	const path = "/api/spaces/chess/author-labels"
	for body, field := range map[string]string{
		`{"author":{"id":"kim"},"name":"Two words"}`:                       "name",
		`{"author":{"id":"kim"},"name":"` + strings.Repeat("a", 41) + `"}`: "name",
		`{"author":{"id":"kim"},"name":"watch","days":-1}`:                 "days",
		`{"author":{"id":"kim"},"name":"watch","days":3651}`:               "days",
		`{"name":"watch"}`: "author",
	} {
		s.Do(moe.Token(), "POST", path, body).Want(400, `"`+field+`"`)
	}
	s.Get(moe.Token(), path+"?name=Watch").Want(400, `"name"`)
	s.Do(moe.Token(), "DELETE", path+"?author=kim", "").Want(400, `"name"`)

	own := client.NewAuthorLabel{User: moe.ID, Name: "trusted"}
	assert.Equal(t, "labeling oneself", testserver.StatusOf(moe.CreateAuthorLabel(s.Ctx, "chess", own)), 403)
	must(s.Operator.CreateAuthorLabel(s.Ctx, "chess", own))
	listed := must(moe.AuthorLabels(s.Ctx, "chess", client.AuthorLabelFilter{}, client.Page{}))
	assert.Equal(t, "one's own labels", listed.Items, nil)

	ada := s.MemberOf("ada", "member", "chess", "golf")
	must(s.Operator.CreateAuthorLabel(s.Ctx, "golf", client.NewAuthorLabel{User: ada.ID, Name: "golfer"}))
	ticket := "/queue/" + s.HeldTicket(ada, "chess").ID.String()
	s.Get(moe.Token(), ticket).Want(200).Lacks("golfer")
	s.Do(moe.Token(), "POST", ticket+"/author", "unlabel=golf/golfer").Want(404)

	for i := range domain.MaxAuthorLabels {
		must(moe.CreateAuthorLabel(s.Ctx, "chess", labelForKim(fmt.Sprint("label-", i), 1)))
	}
	assert.Equal(t, "too many labels",
		testserver.StatusOf(moe.CreateAuthorLabel(s.Ctx, "chess", labelForKim("more", 1))), 409)
}

func TestWatchListIsPaged(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	for i := range 9 {
		for _, name := range []string{"a", "b"} {
			author := client.SanctionedAuthor{ID: fmt.Sprint("player-", i)}
			must(s.Operator.CreateAuthorLabel(s.Ctx, "chess", client.NewAuthorLabel{Author: author, Name: name}))
		}
	}

	for name, want := range map[string]int{"": 18, "b": 9, "c": 0} {
		seen := map[client.AuthorLabel]bool{}
		listed := 0
		for page, more := (client.Page{Limit: 5}), true; more; {
			found := must(s.Operator.AuthorLabels(s.Ctx, "chess", client.AuthorLabelFilter{Name: name}, page))
			for _, l := range found.Items {
				seen[l] = true
			}
			listed += len(found.Items)
			page.Cursor = found.Next
			more = found.Next != ""
		}
		assert.Equal(t, "the labels named "+name, []int{len(seen), listed}, []int{want, want})
	}
}

// importFrom imports the whole export of another server.
func importFrom(s, from *testserver.Site) {
	s.T.Helper()
	batch := must(s.Operator.StartImport(s.Ctx, client.NewImport{Name: "export.jsonl"}))
	store := func(ctx context.Context, records []api.Record) ([]api.RecordResult, error) {
		return s.Operator.ImportRecords(ctx, batch.ID, records)
	}
	export := strings.NewReader(from.Get(from.Operator.Token(), "/api/export").Want(200).Body)
	assert.Equal(s.T, "the import's faults", must(restore.Send(s.Ctx, store, export, restore.Options{})).Faults, nil)
}

func TestLabelsAreExportedAndErased(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t, testserver.WithSpaces("chess"))
	rule := testserver.WordRule("casino", "flag", labelsWith("by-rule"))
	from.SetRules("chess", rule)
	judgeByKim(from, "1", "The casino is open")
	for _, name := range []string{"chargeback", "removed-there", "removed-here"} {
		must(from.Operator.CreateAuthorLabel(from.Ctx, "chess", labelForKim(name, 90)))
	}
	kim := must(from.Operator.ExternalAuthor(from.Ctx, "chess", "kim", client.Page{}))
	assert.Equal(t, "the labels in the author's export", len(kim.Labels), 4)

	to := testserver.Start(t)
	importFrom(to, from)
	wantLabels(to, "chess", kimsLabels, "by-rule", "chargeback", "removed-here", "removed-there")

	for s, name := range map[*testserver.Site]string{from: "removed-there", to: "removed-here"} {
		must(0, s.Operator.DeleteAuthorLabel(s.Ctx, "chess", client.AuthorLabelFilter{Author: "kim", Name: name}))
	}
	importFrom(to, from)
	wantLabels(to, "chess", kimsLabels, "by-rule", "chargeback")

	judgeByKim(from, "2", "Another day")
	from.WantInBackup("chargeback")
	from.Until("the erasure", func() bool {
		return from.Do(from.Operator.Token(), "DELETE", "/api/spaces/chess/authors?id=kim", "").Status == 204
	})
	wantLabels(from, "chess", kimsLabels)
	importFrom(to, from)
	wantLabels(to, "chess", kimsLabels)
}

func TestLabelsAreErasedWithTheirSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	for _, space := range []string{"chess", "golf"} {
		must(s.Operator.CreateAuthorLabel(s.Ctx, space, labelForKim("in-"+space, 0)))
	}

	s.Get(s.Operator.Token(), "/api/export?space=chess").Want(200)
	must(0, s.Operator.DeleteSpace(s.Ctx, "chess"))
	s.Until("the labels of the space are gone", func() bool {
		return len(must(s.Operator.AuthorLabels(s.Ctx, "", client.AuthorLabelFilter{}, client.Page{})).Items) == 1
	})
	wantLabels(s, "", client.AuthorLabelFilter{}, "in-golf")
}
