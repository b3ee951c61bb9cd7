package spaces_test

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/restore"
	"ticketing/test/testutil/testserver"
)

// labelsWith is the part of a rule that labels the author for a week.
func labelsWith(name string) string { return `"labelAuthor":{"name":"` + name + `","days":7},` }

// onLabel is a rule that is named after the author label on which it acts.
func onLabel(label, action string) string {
	return `{"name":"if ` + label + `","action":"` + action + `",` +
		`"when":{"field":"author.labels","op":"includes","value":["` + label + `"]}}`
}

func (s *site) labelsAre(space string, f client.AuthorLabelFilter, want ...string) {
	s.t.Helper()
	var names []string
	for _, l := range must(s.Operator.AuthorLabels(s.ctx, space, f, client.Page{Limit: 100})).Items {
		names = append(names, l.Name)
	}
	s.equal(fmt.Sprintf("the labels of %+v in %q", f, space), names, want)
}

// says sends a text by the external author kim to the space chess. It is stored unless id is empty.
func (s *site) says(id, text string) client.Verdict {
	s.t.Helper()
	item := client.JudgedText{ID: id, Keep: id != "", Text: text, Author: client.Writer{ID: "kim"}}
	if id == "" {
		item.ID = "check"
	}
	return must(s.Operator.Judge(s.ctx, "chess", item))
}

var kimsLabels = client.AuthorLabelFilter{Author: "kim"}

func labelForKim(name string, days int) client.NewAuthorLabel {
	return client.NewAuthorLabel{Author: client.SanctionedAuthor{ID: "kim"}, Name: name, Days: days}
}

// newSiteWithClock returns a site with the space chess, and a function that lets days pass.
func newSiteWithClock(t *testing.T) (s *site, skip func(days int)) {
	var skipped atomic.Int64
	now := func() time.Time { return time.Now().Add(time.Duration(skipped.Load())) }
	s = &site{testserver.StartWithClock(t, now), t, t.Context()}
	must(s.Operator.CreateSpace(s.ctx, "chess", "The chess club"))

	return s, func(days int) {
		skipped.Add(int64(days) * int64(24*time.Hour))
		must(0, s.Operator.SignIn(s.ctx, testserver.OperatorEmail, testserver.OperatorPassword))
	}
}

func TestStoryTrustedLabelExemptsARegular(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "")
	bob := s.person("bob", "")
	s.conditions("", onWord("tickets", "hold"), onLabel("trusted", "allow"))
	ticket := s.ticketAbout(s.post(ada, "", "Two spare tickets for Friday"))
	page := "/queue/" + ticket.ID.String()

	s.Do(t, s.Operator.Token(), "POST", page+"/author", "label=Trusted&label-days=").Want(303)
	s.expect(s.Operator.Token(), "GET", page, "", 200, "Labels of the author", "No end date", "Remove label")
	s.expect(s.Operator.Token(), "GET", "/people/"+ada.id.String(), "", 200, `value="/trusted"`)
	s.labelsAre("", client.AuthorLabelFilter{Name: "trusted"}, "trusted")

	exempted := s.post(ada, "", "Who else needs tickets to the final?")
	s.equal("the regular's post", exempted.Status, domain.Approved)
	s.equal("another member's post", s.post(bob, "", "Cheap tickets here").Status, domain.Held)
	for _, path := range []string{"/api/users/me/export", "/api/users/me/notices", "/dashboard",
		"/api/decisions?subject=" + exempted.ID.String()} {
		s.equal("the label in "+path, strings.Contains(s.page(ada.Token(), path), "trusted"), false)
	}

	s.Do(t, s.Operator.Token(), "POST", page+"/author", "unlabel=/trusted").Want(303)
	s.equal("after the removal", s.post(ada, "", "My last tickets are gone").Status, domain.Held)
	s.replays(s.lastDecision(exempted).ID)
	s.expect(s.Operator.Token(), "GET", "/api/audit", "", 200, "author.label", "author.unlabel")
}

func TestRuleLabelsFollowTheirDecisions(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "member", "chess", "golf")
	adas := client.AuthorLabelFilter{User: ada.id}
	s.conditions("chess", onWord("casino", "hold", labelsWith("watch")),
		onWord("pills", "reject", labelsWith("seller")), onWord("recipe", "flag", labelsWith("cook")))

	held := s.post(ada, "chess", "A night at the casino")
	ticket := s.ticketAbout(held)
	s.labelsAre("chess", adas, "watch")
	s.labelsAre("golf", adas)
	s.expect(s.Operator.Token(), "GET", "/queue/"+ticket.ID.String(), "", 200, "Set by the rule", "labeled the author")
	s.expect(s.Operator.Token(), "GET", "/api/decisions/"+s.lastDecision(held).ID.String()+"/explanation", "", 200,
		"The rule “casino” gave the author the label “watch”.")

	must(s.Operator.Decide(s.ctx, ticket.ID, "*", "approve", ""))
	s.labelsAre("chess", adas)
	must(s.Operator.Undo(s.ctx, ticket.ID))
	s.labelsAre("chess", adas, "watch")

	must(ada.EditPost(s.ctx, held.ID, "*", "Tonight", "The casino closes early."))
	must(s.Operator.Decide(s.ctx, s.ticketAbout(held).ID, "*", "approve", ""))
	s.labelsAre("chess", adas)

	first := s.post(ada, "chess", "Blue pills")
	second := s.post(ada, "chess", "Where the red pills are sold")
	appeal := must(ada.Appeal(s.ctx, domain.KindPost, first.ID, "It is about a film."))
	must(s.Operator.Decide(s.ctx, appeal.ID, "*", "approve", ""))
	s.labelsAre("chess", adas, "seller")
	must(ada.DeletePost(s.ctx, second.ID, "*"))
	s.labelsAre("chess", adas, "seller")

	published := s.post(ada, "chess", "My recipe for soup")
	report := must(s.person("bob", "member", "chess").Report(s.ctx, domain.KindPost, published.ID, "Off topic."))
	must(s.Operator.Decide(s.ctx, report.ID, "*", "approve", ""))
	s.labelsAre("chess", adas, "cook", "seller")

	s.expect(ada.Token(), "DELETE", "/api/users/me", `{"password":"`+password+`"}`, 200)
	s.labelsAre("chess", client.AuthorLabelFilter{})
}

func TestLabelsExpireAndModeratorsOutrankRules(t *testing.T) {
	t.Parallel()
	s, skip := newSiteWithClock(t)
	s.conditions("chess", onWord("casino", "flag", labelsWith("watch")), onLabel("watch", "hold"))
	end := func() time.Time {
		return must(s.Operator.AuthorLabels(s.ctx, "chess", kimsLabels, client.Page{})).Items[0].ExpiresAt
	}

	v := s.says("", "The casino is open")
	s.equal("the item that sets the label", v.Action, "flag")
	s.equal("the label in the verdict", strings.Contains(fmt.Sprint(v), "watch"), false)
	watched := s.says("1", "Good morning")
	s.equal("the next item", watched.Action, "hold")

	s.expect(s.Operator.Token(), "GET", "/api/decisions/"+watched.Decision.String()+"/explanation", "", 200,
		"Held only because of the author’s label “watch”.")

	first := end()
	skip(6)
	s.says("2", "Back at the casino")
	s.equal("the end after another match", end(), first)

	skip(2)
	backdated := client.JudgedText{ID: "3", Text: "Good evening", Author: client.Writer{ID: "kim"},
		CreatedAt: time.Now()}
	s.equal("a backdated item after the end", must(s.Operator.Judge(s.ctx, "chess", backdated)).Action, "allow")
	s.labelsAre("chess", kimsLabels)
	s.replays(watched.Decision)

	s.says("", "Another casino")
	watch := client.AuthorLabelFilter{Author: "kim", Name: "watch"}
	must(0, s.Operator.DeleteAuthorLabel(s.ctx, "chess", watch))
	s.equal("a second removal", statusOf(nil, s.Operator.DeleteAuthorLabel(s.ctx, "chess", watch)), 404)
	skip(29)
	s.says("", "This casino again")
	s.labelsAre("chess", kimsLabels)
	skip(2)
	s.says("", "One more casino")
	s.labelsAre("chess", kimsLabels, "watch")
}

func TestReportsSeeCurrentLabels(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "")
	s.conditions("", `{"name":"reported and watched",`+labelsWith("reported")+`"when":{"all":[
		{"field":"reports","op":"gte","value":1},{"field":"author.labels","op":"includes","value":["watch"]}]}}`)
	p := s.post(ada, "", "A fine day")

	must(s.Operator.CreateAuthorLabel(s.ctx, "", client.NewAuthorLabel{User: ada.id, Name: "watch"}))
	report := must(s.person("bob", "").Report(s.ctx, domain.KindPost, p.ID, "Rude."))
	s.wantStatus(p, domain.Held)
	s.replays(s.lastDecision(p).ID)
	s.labelsAre("", client.AuthorLabelFilter{User: ada.id}, "reported", "watch")

	must(s.Operator.Decide(s.ctx, report.ID, "*", "approve", ""))
	s.labelsAre("", client.AuthorLabelFilter{User: ada.id}, "watch")
}

func TestRecallClearsLabels(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	operator := s.as(s.Operator.Token(), "chess")
	s.conditions("chess", onWord("apples", "reject", labelsWith("stored")),
		onWord("pears", "hold", labelsWith("checked")), onWord("plums", "flag", labelsWith("other")))
	s.says("1", "Green apples")
	s.says("", "Ripe pears")
	s.says("", "Sweet plums")
	must(s.Operator.CreateAuthorLabel(s.ctx, "chess", labelForKim("manual", 0)))
	s.conditions("chess", onWord("cherries", "reject"))

	named := must(operator.StartRecall(s.ctx, domain.RecallFilter{Rule: "conditions", Name: "pears"}))
	s.awaitRecall(operator, named)
	s.labelsAre("chess", kimsLabels, "manual", "other", "stored")

	all := must(operator.StartRecall(s.ctx, domain.RecallFilter{Rule: "conditions"}))
	s.awaitRecall(operator, all)
	s.labelsAre("chess", kimsLabels, "manual")

	s.awaitRecall(operator, must(operator.UndoRecall(s.ctx, all.ID)))
	s.labelsAre("chess", kimsLabels, "manual", "other", "stored")
	s.awaitRecall(operator, must(operator.UndoRecall(s.ctx, named.ID)))
	s.labelsAre("chess", kimsLabels, "checked", "manual", "other", "stored")
}

func TestLabelRoutesRefuseBadInput(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	moe := s.person("moe", "moderator", "chess")
	const path = "/api/spaces/chess/author-labels"
	for body, field := range map[string]string{
		`{"author":{"id":"kim"},"name":"Two words"}`:                       "name",
		`{"author":{"id":"kim"},"name":"` + strings.Repeat("a", 41) + `"}`: "name",
		`{"author":{"id":"kim"},"name":"watch","days":-1}`:                 "days",
		`{"author":{"id":"kim"},"name":"watch","days":3651}`:               "days",
		`{"name":"watch"}`: "author",
	} {
		s.expect(moe.Token(), "POST", path, body, 400, `"`+field+`"`)
	}
	s.expect(moe.Token(), "GET", path+"?name=Watch", "", 400, `"name"`)
	s.expect(moe.Token(), "DELETE", path+"?author=kim", "", 400, `"name"`)

	own := client.NewAuthorLabel{User: moe.id, Name: "trusted"}
	s.equal("labeling oneself", statusOf(moe.CreateAuthorLabel(s.ctx, "chess", own)), 403)
	must(s.Operator.CreateAuthorLabel(s.ctx, "chess", own))
	listed := must(moe.AuthorLabels(s.ctx, "chess", client.AuthorLabelFilter{}, client.Page{}))
	s.equal("one's own labels", listed.Items, "[]")

	ada := s.person("ada", "member", "chess", "golf")
	must(s.Operator.CreateAuthorLabel(s.ctx, "golf", client.NewAuthorLabel{User: ada.id, Name: "golfer"}))
	ticket := "/queue/" + s.held(ada, "chess").ID.String()
	s.equal("another space's label", strings.Contains(s.page(moe.Token(), ticket), "golfer"), false)
	s.Do(t, moe.Token(), "POST", ticket+"/author", "unlabel=golf/golfer").Want(404)

	for i := range domain.MaxAuthorLabels {
		must(moe.CreateAuthorLabel(s.ctx, "chess", labelForKim(fmt.Sprint("label-", i), 1)))
	}
	s.equal("too many labels", statusOf(moe.CreateAuthorLabel(s.ctx, "chess", labelForKim("more", 1))), 409)
}

func TestWatchListIsPaged(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for i := range 9 {
		for _, name := range []string{"a", "b"} {
			author := client.SanctionedAuthor{ID: fmt.Sprint("player-", i)}
			must(s.Operator.CreateAuthorLabel(s.ctx, "chess", client.NewAuthorLabel{Author: author, Name: name}))
		}
	}

	for name, want := range map[string]int{"": 18, "b": 9, "c": 0} {
		seen := map[client.AuthorLabel]bool{}
		listed := 0
		for page, more := (client.Page{Limit: 5}), true; more; {
			found := must(s.Operator.AuthorLabels(s.ctx, "chess", client.AuthorLabelFilter{Name: name}, page))
			for _, l := range found.Items {
				seen[l] = true
			}
			listed += len(found.Items)
			page.Cursor = found.Next
			more = found.Next != ""
		}
		s.equal("the labels named "+name, []int{len(seen), listed}, []int{want, want})
	}
}

func (s *site) importExportOf(from *site) {
	s.t.Helper()
	batch := must(s.Operator.StartImport(s.ctx, client.NewImport{Name: "export.jsonl"}))
	store := func(ctx context.Context, records []api.Record) ([]api.RecordResult, error) {
		return s.Operator.ImportRecords(ctx, batch.ID, records)
	}
	export := strings.NewReader(from.page(from.Operator.Token(), "/api/export"))
	s.equal("the import's faults", must(restore.Send(s.ctx, store, export, restore.Options{})).Faults, "[]")
}

func TestLabelsAreExportedAndErased(t *testing.T) {
	t.Parallel()
	from := newSite(t)
	rule := onWord("casino", "flag", labelsWith("by-rule"))
	from.conditions("chess", rule)
	from.says("1", "The casino is open")
	for _, name := range []string{"chargeback", "removed-there", "removed-here"} {
		must(from.Operator.CreateAuthorLabel(from.ctx, "chess", labelForKim(name, 90)))
	}
	kim := must(from.Operator.ExternalAuthor(from.ctx, "chess", "kim", client.Page{}))
	from.equal("the labels in the author's export", len(kim.Labels), 4)

	to := &site{testserver.Start(t), t, t.Context()}
	to.importExportOf(from)
	to.labelsAre("chess", kimsLabels, "by-rule", "chargeback", "removed-here", "removed-there")

	for s, name := range map[*site]string{from: "removed-there", to: "removed-here"} {
		must(0, s.Operator.DeleteAuthorLabel(s.ctx, "chess", client.AuthorLabelFilter{Author: "kim", Name: name}))
	}
	to.importExportOf(from)
	to.labelsAre("chess", kimsLabels, "by-rule", "chargeback")

	from.says("2", "Another day")
	from.inBackup(true, "chargeback")
	from.until("the erasure", func() bool {
		return from.Do(t, from.Operator.Token(), "DELETE", "/api/spaces/chess/authors?id=kim", "").Status == 204
	})
	from.labelsAre("chess", kimsLabels)
	to.importExportOf(from)
	to.labelsAre("chess", kimsLabels)
}

func TestLabelsAreErasedWithTheirSpace(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for _, space := range []string{"chess", "golf"} {
		must(s.Operator.CreateAuthorLabel(s.ctx, space, labelForKim("in-"+space, 0)))
	}

	s.page(s.Operator.Token(), "/api/export?space=chess")
	must(0, s.Operator.DeleteSpace(s.ctx, "chess"))
	s.until("the labels of the space are gone", func() bool {
		return len(must(s.Operator.AuthorLabels(s.ctx, "", client.AuthorLabelFilter{}, client.Page{})).Items) == 1
	})
	s.labelsAre("", client.AuthorLabelFilter{}, "in-golf")
}
