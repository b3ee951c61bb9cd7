package moderation_test

import (
	"context"
	"fmt"
	"html"
	"net/http"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/fakemodel"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/poll"
)

const newLinks = `{"name":"New links","when":{"all":[{"field":"links.domain","op":"inDomains","value":"sho.example"},
	{"field":"author.ageHours","op":"lt","value":24}]}}`

func TestStoryExplainsBuiltInAndBuilderRules(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	mia := s.user("mia", "chess", "moderator")
	s.saveRules(mia, newLinks+`,
		{"name":"Casinos","action":"reject","when":{"field":"text","op":"contains","value":"赌场"}},
		{"name":"Openings","action":"review","when":{"field":"text","op":"containsWord","value":"gambit"}},
		{"name":"Rude","action":"reject","when":{"all":[{"field":"score.toxicity","op":"gte","value":30},
			{"field":"text","op":"containsWord","value":"referee"}]}}`)
	link := s.storeBy("a", "I wrote up my analysis of the endgame at https://sho.example/a1, and the rook is lost.")
	const because = "Held only because of the link “https://sho.example/a1”. A link to example.com would have passed " +
		"the rules. An account older than 1 day would have passed the rules."
	s.explains(link, because)
	s.explains(s.storeBy("b", "今天天气很好，欢迎来我们的赌场玩。"),
		"Caught by Casinos. It would have passed without the word “赌场”.")
	s.explains(s.storeBy("c", "That gambit is sound."),
		"Caught by Openings. It would have passed without the word “gambit”.")
	s.explains(s.storeBy("d", "The referee is an idiot."),
		"Caught by Toxicity, Rude. It would have passed without the word “idiot”.")
	s.explains(s.storeBy("e", "今天的赌场 is where I saw a gambit, and a kys sign"), "Rejected because of the word “赌场” "+
		"(Casinos) and the word “kys” (Blocked words and domains, Toxicity). "+
		"With these removed, it would have passed the rules.")
	s.explains(s.storeBy("f", "A fine game."), "No rule stopped this content.")

	s.saveRules(mia, `{"name":"Other","when":{"field":"text","op":"containsWord","value":"rook"}}`)
	s.explains(link, because) // by the rules of that time
}

func TestExplainsAnyPlugin(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.activate("shops", must(s.Node.Services().Scripts.Build(domain.ScriptProject{
		Manifest: `{"name": "shops", "abi": "ticketing/1", "capabilities": ["counters"]}`,
		Script: `import { increment } from "ticketing"
			export default function (item) {
				if (item.text.includes("boots") && increment("boots", 3600) > 1) return { action: "hold" }
			}`})))
	s.storeBy("a", "I bought boots.")
	again := s.storeBy("a", "The boots fit well.")
	s.explains(again, "Held only because of earlier activity, such as repeated or rapid posting.")

	for _, r := range rules.Builtin() {
		if r.Name == "velocity" {
			must(s.Operator.SetRule(s.ctx, r.Name, "", client.RuleChange{Active: domain.DigestOf(r.Module).String(),
				Config: r.Config}))
		}
	}
	const text = "The second game of the match was much more interesting than the first one."
	s.storeBy("b", text)
	s.storeBy("b", text)
	s.explains(s.storeBy("b", text), "Held only because of earlier activity, such as repeated or rapid posting.")
	s.explains(s.storeBy("c", "Oh well, kys then"),
		"Caught by Blocked words and domains. It would have passed without the word “kys”.")

	s.activate("fragile", hosttest.Boom)
	s.explains(s.storeBy("d", "boom goes the bishop"), "The rule “Fragile” failed (trap: unreachable), "+
		"so its failure policy applied. Caught by Fragile. It would have passed without the word “boom”.")
	s.activate("holder", hosttest.HoldAll)
	s.explains(s.storeBy("e", "just kys"), "The rule “Holder” stopped every variant that was tried. "+
		"The other rules stopped it because of the word “kys” (Blocked words and domains, Toxicity).")
}

func TestExplainsWithTheStoredModelAnswer(t *testing.T) {
	t.Parallel()
	s, model := newSite(t, 1, func(c *config.Config) { c.Dev = true }), fakemodel.Start(t)
	on, all, format, url, name, policy := true, 100, "chat", model.URL+"/v1", "guard", "No taunts."
	must(s.Operator.CreateModel(s.ctx, client.ModelChange{Name: name, Enabled: &on, Format: &format, URL: &url,
		Model: &name, Policy: &policy, AllSpaces: &on, SamplePercent: &all, Hold: &on}))
	ada := s.user("ada", "chess", "member")
	var held []domain.Decision
	post := must(ada.CreatePost(s.ctx, "", "Lunch", "Go eat "+fakemodel.Trigger))
	poll.Until(t, "the model has held the post", func() bool {
		held = must(s.Operator.Decisions(s.ctx, post.ID))
		return len(held) == 2
	})
	calls := len(model.Requests())
	s.explains(held[1].ID, "Held only because of the model’s answer. "+
		"The model was not asked again, and might answer differently about changed content.")
	if len(model.Requests()) != calls || !reflect.DeepEqual(must(s.Operator.Decisions(s.ctx, post.ID)), held) {
		t.Error("the explanation called the model or changed a decision")
	}
}

func TestTrialStaysBlind(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.Do(t, s.Operator.Token(), http.MethodPatch, "/api/spaces/chess", `{"trial":true}`).Want(http.StatusOK)
	item := client.JudgedText{ID: "1", Text: "Oh well, kys then", Keep: true,
		Incumbent: client.Incumbent{Action: "reject"}}
	item.Author.ID = "a"
	s.explains(must(s.Operator.Judge(s.ctx, "chess", item)).Decision,
		"Decisions in a trial are not explained, so that their reviews stay blind.")
}

func TestOnlyTheSpacesStaffSeeAnExplanation(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	mia, ada := s.user("mia", "chess", "moderator"), s.user("ada", "chess", "member")
	gil := s.user("gil", "golf", "moderator")
	post := must(ada.CreatePost(s.ctx, "", "Endgames", "What do you think of this one?"))
	s.equal("the post's status", must(ada.Post(s.ctx, post.ID)).Status, domain.Approved)
	comment := must(ada.CreateComment(s.ctx, "", post.ID, domain.ID{}, "Oh well, kys then"))
	ticket := s.openTickets(mia, 1)[0].ID.String()
	id := must(mia.Decisions(s.ctx, comment.ID))[0].ID.String()
	api, page := "/api/decisions/"+id+"/explanation", "/decisions/"+id+"/explanation"
	get := func(token, path string, status int, texts ...string) string {
		t.Helper()
		return s.Do(t, token, http.MethodGet, path, "").Want(status, texts...).Body
	}
	const sentence = "It would have passed without the word"
	for _, path := range []string{api, api + "?space=chess", page} {
		get(mia.Token(), path, http.StatusOK, sentence)
	}
	poll.Until(t, "other pages have the explanation, which they leave out when it is slow", func() bool {
		return strings.Contains(get(mia.Token(), "/queue/"+ticket, http.StatusOK), sentence) &&
			strings.Contains(get(s.Operator.Token(), "/decisions/"+id+"/replay", http.StatusOK), sentence)
	})
	get("", api, http.StatusUnauthorized)
	for _, path := range []string{api, api + "?space=chess", api + "?space=golf", page} {
		get(ada.Token(), path, http.StatusForbidden)
		get(gil.Token(), path, http.StatusNotFound)
	}
	key := func(space, scope string) string {
		return must(s.Operator.CreateKey(s.ctx, client.NewKey{Name: space + scope, Space: space,
			Scopes: []string{scope}})).Key
	}
	get(key("chess", "moderate"), api, http.StatusOK, sentence)
	get(key("chess", "judge"), api, http.StatusForbidden)
	get(key("golf", "moderate"), api, http.StatusNotFound)
	if strings.Contains(get(ada.Token(), "/tickets/"+ticket, http.StatusOK), sentence) {
		t.Error("the author's ticket page has the explanation")
	}
	get(mia.Token(), "/api/decisions/"+post.ID.String()+"/explanation", http.StatusNotFound)

	s.Do(t, mia.Token(), http.MethodDelete, api, "").Want(http.StatusNoContent)
	s.Do(t, ada.Token(), http.MethodDelete, api, "").Want(http.StatusForbidden)
	canceled, cancel := context.WithCancel(s.ctx)
	cancel()
	request := domain.ExplainRequest{Decision: must(domain.ParseID(id))}
	if _, err := s.Node.Services().Explanations.Explain(canceled, request); domain.KindOf(err) != domain.Unavailable {
		t.Errorf("a canceled explanation returned %v", err)
	}

	must(ada.DeleteComment(s.ctx, post.ID, comment.ID, must(ada.Comment(s.ctx, post.ID, comment.ID)).ETag))
	word := regexp.MustCompile(`\bkys\b`) // the letters alone can occur in an ID
	poll.Until(t, "the explanation is gone", func() bool {
		return !word.MatchString(get(mia.Token(), api, http.StatusOK) + get(mia.Token(), page, http.StatusOK))
	})
}

func TestOverturnedDecisionsLeadToAnException(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	mia, gil := s.user("mia", "chess", "moderator"), s.user("gil", "golf", "moderator")
	s.saveRules(mia, `{"name":"Gambling","when":{"all":[{"field":"author.ageHours","op":"lt","value":24},
		{"field":"text","op":"containsWord","value":["casino","poker"]}]}}`)
	for author, text := range map[string]string{"a": "I watched Casino Royale", "b": "Is casino royale any good?",
		"c": "He has a poker face", "d": "just kys"} {
		s.storeBy(author, text)
	}
	for _, ticket := range s.openTickets(mia, 4) {
		must(mia.Decide(s.ctx, ticket.ID, "", "approve", ""))
	}
	s.storeBy("e", "The casino is still waiting for a moderator")
	var report domain.OverturnedReport
	overturned := func(n int) func() bool {
		return func() bool { report = must(mia.OverturnedDecisions(s.ctx)); return report.Overturned == n }
	}
	poll.Until(t, "four decisions are overturned", overturned(4))
	age, word := report.Causes[0], report.Causes[1]
	if age.Count != 3 || !strings.HasPrefix(age.Condition, "Account age") || word.Text != "casino" || word.Count != 2 ||
		word.Context != "casino royale" || len(report.Causes) != 5 || report.Examined != 5 {
		t.Fatalf("%+v", report)
	}
	if other := must(gil.OverturnedDecisions(s.ctx)); other.Examined != 0 || len(other.Causes) != 0 {
		t.Errorf("another space sees %+v", other)
	}
	s.Do(t, gil.Token(), http.MethodGet, "/api/overturned-decisions?space=chess", "").Want(http.StatusForbidden)

	list := s.Do(t, mia.Token(), http.MethodGet, "/moderation/quality?space=chess", "").
		Want(http.StatusOK, "2 mistakes", "This is a server-wide rule.")
	follow := func(label string) string {
		return html.UnescapeString(regexp.MustCompile(`href="([^"]*)">` + label).FindStringSubmatch(list.Body)[1])
	}
	_, form := s.Do(t, mia.Token(), http.MethodGet, follow("Edit the rule"), "").Form("rule-form")
	s.Do(t, mia.Token(), http.MethodPost, "/moderation/rules/draft?space=chess", form.Encode()).Want(200, "2 failing")
	_, form = s.Do(t, mia.Token(), http.MethodGet, follow("Preview an exception"), "").Form("rule-form")
	s.Do(t, mia.Token(), http.MethodPost, "/moderation/rules/draft?space=chess", form.Encode()).
		Want(http.StatusOK, "<strong>2</strong> of the last 5", "Moderators approved 2 of those.")
	s.Do(t, mia.Token(), http.MethodPost, "/moderation/rules/edit?space=chess", form.Encode()).Want(http.StatusSeeOther)
	s.explains(s.storeBy("f", "Casino Royale is long"), "No rule stopped this content.")
	s.explains(s.storeBy("g", "The casino is open"),
		"Caught by Gambling. It would have passed without the word “casino”. "+
			"An account older than 1 day would have passed the rules.")

	must(0, s.Operator.EraseExternalAuthor(s.ctx, "chess", "c"))
	poll.Until(t, "the erased content is left out", overturned(3))
}

// BenchmarkExplanation requests explanations over HTTP, with the default rules and one builder rule.
func BenchmarkExplanation(b *testing.B) {
	s := newSite(b, 1)
	s.saveRules(s.user("mia", "chess", "moderator"), newLinks)
	const comment = "I tried this last weekend and it worked much better than I expected. The second step took a " +
		"while, but the notes at https://sho.example/guide explain why. Thanks for sharing it with all of us!"
	var long strings.Builder
	for i := 0; long.Len() < 9_500; i++ {
		long.WriteString(fmt.Sprint("The move number ", i, " was played after a long think. "))
	}
	for name, text := range map[string]string{"typical": comment, "long": long.String() + comment} {
		decision := s.storeBy(name, text)
		b.Run(name, func(b *testing.B) {
			var e domain.Explanation
			cpu := hosttest.CPU()
			for b.Loop() {
				if e = must(s.Operator.Explanation(s.ctx, decision)); len(e.Causes) == 0 {
					b.Fatal(e.Sentences)
				}
			}
			hosttest.ReportCPU(b, cpu)
			b.ReportMetric(float64(e.Replays), "replays")
		})
	}
}
