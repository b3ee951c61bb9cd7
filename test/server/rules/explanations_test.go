package rules_test

import (
	"context"
	"fmt"
	"html"
	"net/http"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/fakemodel"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

const newLinks = `{"name":"New links","when":{"all":[{"field":"links.domain","op":"inDomains","value":"sho.example"},
	{"field":"author.ageHours","op":"lt","value":24}]}}`

// itemStorer returns a function that stores a new item in the space chess, and returns the ID of its decision. The
// author's account is one hour old.
func itemStorer(s *testserver.Site) func(author, text string) domain.ID {
	n := 0
	return func(author, text string) domain.ID {
		n++
		by := client.Writer{ID: author, Name: "Someone", CreatedAt: s.Now().Add(-time.Hour)}
		item := client.JudgedText{ID: fmt.Sprint(n), Text: text, Keep: true, Author: by}
		return must(s.Operator.Judge(s.Ctx, "chess", item)).Decision
	}
}

func activatePlugin(s *testserver.Site, name string, module []byte) {
	must(s.Operator.SetRule(s.Ctx, name, "", client.RuleChange{Active: uploadPlugin(s, name, module)}))
}

func wantExplanation(s *testserver.Site, decision domain.ID, want string) {
	s.T.Helper()
	sentences := must(s.Operator.Explanation(s.Ctx, decision)).Sentences
	assert.Equal(s.T, "the explanation", strings.Join(sentences, " "), want)
}

func TestStoryExplainsBuiltInAndBuilderRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	store := itemStorer(s)
	mia := s.In("chess", s.MemberOf("mia", "moderator", "chess"))
	must(0, saveConditions(s, mia, `{"rules":[`+newLinks+`,
		{"name":"Casinos","action":"reject","when":{"field":"text","op":"contains","value":"赌场"}},
		{"name":"Openings","action":"review","when":{"field":"text","op":"containsWord","value":"gambit"}},
		{"name":"Rude","action":"reject","when":{"all":[{"field":"score.toxicity","op":"gte","value":30},
			{"field":"text","op":"containsWord","value":"referee"}]}}]}`))

	link := store("a", "I wrote up my analysis of the endgame at https://sho.example/a1, and the rook is lost.")
	const because = "Held only because of the link “https://sho.example/a1”. A link to example.com would have passed " +
		"the rules. An account older than 1 day would have passed the rules."
	wantExplanation(s, link, because)
	wantExplanation(s, store("b", "今天天气很好，欢迎来我们的赌场玩。"),
		"Caught by Casinos. It would have passed without the word “赌场”.")
	wantExplanation(s, store("c", "That gambit is sound."),
		"Caught by Openings. It would have passed without the word “gambit”.")
	wantExplanation(s, store("d", "The referee is an idiot."),
		"Caught by Toxicity, Rude. It would have passed without the word “idiot”.")
	wantExplanation(s, store("e", "今天的赌场 is where I saw a gambit, and a kys sign"),
		"Rejected because of the word “赌场” (Casinos) and the word “kys” (Built-in blocklist, Toxicity). "+
			"With these removed, it would have passed the rules.")
	wantExplanation(s, store("f", "A fine game."), "No rule stopped this content.")

	must(0, saveConditions(s, mia,
		`{"rules":[{"name":"Other","when":{"field":"text","op":"containsWord","value":"rook"}}]}`))
	wantExplanation(s, link, because) // by the rules of that time
}

func TestExplainsAnyPlugin(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	store := itemStorer(s)
	activatePlugin(s, "shops", must(s.Node.Services().Scripts.Build(domain.ScriptProject{
		Manifest: `{"name": "shops", "abi": "ticketing/1", "capabilities": ["counters"]}`,
		Script: `import { increment } from "ticketing"
			export default function (item) {
				if (item.text.includes("boots") && increment("boots", 3600) > 1) return { action: "hold" }
			}`,
	})))
	store("a", "I bought boots.")
	again := store("a", "The boots fit well.")
	wantExplanation(s, again, "Held only because of earlier activity, such as repeated or rapid posting.")

	for _, r := range rules.Builtin() {
		if r.Name == "velocity" {
			must(s.Operator.SetRule(s.Ctx, r.Name, "", client.RuleChange{
				Active: domain.DigestOf(r.Module).String(),
				Config: r.Config,
			}))
		}
	}
	const text = "The second game of the match was much more interesting than the first one."
	store("b", text)
	store("b", text)
	wantExplanation(s, store("b", text), "Held only because of earlier activity, such as repeated or rapid posting.")
	wantExplanation(s, store("c", "Oh well, kys then"),
		"Caught by Built-in blocklist. It would have passed without the word “kys”.")

	activatePlugin(s, "fragile", hosttest.Boom)
	wantExplanation(s, store("d", "boom goes the bishop"), "The rule “Fragile” failed (trap: unreachable), "+
		"so its failure policy applied. Caught by Fragile. It would have passed without the word “boom”.")
	activatePlugin(s, "holder", hosttest.HoldAll)
	wantExplanation(s, store("e", "just kys"), "The rule “Holder” stopped every variant that was tried. "+
		"The other rules stopped it because of the word “kys” (Built-in blocklist, Toxicity).")
}

func TestExplainsWithTheStoredModelAnswer(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	model := fakemodel.Start(t)
	must(s.Operator.CreateModel(s.Ctx, client.ModelChange{
		Name:          "guard",
		Enabled:       new(true),
		Format:        new("chat"),
		URL:           new(model.URL + "/v1"),
		Model:         new("guard"),
		Policy:        new("No taunts."),
		AllSpaces:     new(true),
		SamplePercent: new(100),
		Hold:          new(true),
	}))

	ada := s.In("chess", s.MemberOf("ada", "member", "chess"))
	var held []domain.Decision
	post := must(ada.CreatePost(s.Ctx, "", "Lunch", "Go eat "+fakemodel.Trigger))
	s.Until("the model has held the post", func() bool {
		held = must(s.Operator.Decisions(s.Ctx, post.ID))
		return len(held) == 2
	})

	calls := len(model.Requests())
	wantExplanation(s, held[1].ID, "Held only because of the model’s answer. "+
		"The model was not asked again, and might answer differently about changed content.")
	if len(model.Requests()) != calls || !reflect.DeepEqual(must(s.Operator.Decisions(s.Ctx, post.ID)), held) {
		t.Error("the explanation called the model or changed a decision")
	}
}

func TestTrialStaysBlind(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	s.Do(s.Operator.Token(), http.MethodPatch, "/api/spaces/chess", `{"trial":true}`).Want(http.StatusOK)
	item := client.JudgedText{
		ID:        "1",
		Text:      "Oh well, kys then",
		Keep:      true,
		Incumbent: client.Incumbent{Action: "reject"},
	}
	item.Author.ID = "a"
	wantExplanation(s, must(s.Operator.Judge(s.Ctx, "chess", item)).Decision,
		"Decisions in a trial are not explained, so that their reviews stay blind.")
}

func TestOnlyTheSpacesStaffSeeAnExplanation(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"), largeCache)
	mia := s.In("chess", s.MemberOf("mia", "moderator", "chess"))
	ada := s.In("chess", s.MemberOf("ada", "member", "chess"))
	gil := s.In("golf", s.MemberOf("gil", "moderator", "golf"))

	post := must(ada.CreatePost(s.Ctx, "", "Endgames", "What do you think of this one?"))
	assert.Equal(t, "the post's status", must(ada.Post(s.Ctx, post.ID)).Status, domain.Approved)
	comment := must(ada.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "Oh well, kys then"))
	ticket := s.WantOpenTickets(mia, 1)[0].ID.String()
	id := must(mia.Decisions(s.Ctx, comment.ID))[0].ID.String()
	api := "/api/decisions/" + id + "/explanation"
	page := "/decisions/" + id + "/explanation"

	const sentence = "It would have passed without the word"
	for _, path := range []string{api, api + "?space=chess", page} {
		s.Get(mia.Token(), path).Want(http.StatusOK, sentence)
	}
	s.Until("other pages have the explanation, which they leave out when it is slow", func() bool {
		return strings.Contains(s.Get(mia.Token(), "/queue/"+ticket).Want(http.StatusOK).Body, sentence) &&
			strings.Contains(s.Get(s.Operator.Token(), "/decisions/"+id+"/replay").Want(http.StatusOK).Body, sentence)
	})

	s.Get("", api).Want(http.StatusUnauthorized)
	for _, path := range []string{api, api + "?space=chess", api + "?space=golf", page} {
		s.Get(ada.Token(), path).Want(http.StatusForbidden)
		s.Get(gil.Token(), path).Want(http.StatusNotFound)
	}

	s.Get(s.Key("chess", "moderate").Key, api).Want(http.StatusOK, sentence)
	s.Get(s.Key("chess", "judge").Key, api).Want(http.StatusForbidden)
	s.Get(s.Key("golf", "moderate").Key, api).Want(http.StatusNotFound)
	s.Get(ada.Token(), "/tickets/"+ticket).Want(http.StatusOK).Lacks(sentence)
	s.Get(mia.Token(), "/api/decisions/"+post.ID.String()+"/explanation").Want(http.StatusNotFound)

	s.Do(mia.Token(), http.MethodDelete, api, "").Want(http.StatusNoContent)
	s.Do(ada.Token(), http.MethodDelete, api, "").Want(http.StatusForbidden)

	canceled, cancel := context.WithCancel(s.Ctx)
	cancel()
	request := domain.ExplainRequest{Decision: must(domain.ParseID(id))}
	if _, err := s.Node.Services().Explanations.Explain(canceled, request); domain.KindOf(err) != domain.Unavailable {
		t.Errorf("a canceled explanation returned %v", err)
	}

	must(ada.DeleteComment(s.Ctx, post.ID, comment.ID, must(ada.Comment(s.Ctx, post.ID, comment.ID)).ETag))
	word := regexp.MustCompile(`\bkys\b`) // the letters alone can occur in an ID
	s.Until("the explanation is gone", func() bool {
		return !word.MatchString(s.Get(mia.Token(), api).Want(http.StatusOK).Body) &&
			!word.MatchString(s.Get(mia.Token(), page).Want(http.StatusOK).Body)
	})
}

func TestOverturnedDecisionsLeadToAnException(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"), largeCache)
	store := itemStorer(s)
	mia := s.In("chess", s.MemberOf("mia", "moderator", "chess"))
	gil := s.In("golf", s.MemberOf("gil", "moderator", "golf"))
	must(0, saveConditions(s, mia, `{"rules":[{"name":"Gambling","when":{"all":[
		{"field":"author.ageHours","op":"lt","value":24},
		{"field":"text","op":"containsWord","value":["casino","poker"]}]}}]}`))

	for author, text := range map[string]string{
		"a": "I watched Casino Royale",
		"b": "Is casino royale any good?",
		"c": "He has a poker face",
		"d": "just kys",
	} {
		store(author, text)
	}
	for _, ticket := range s.WantOpenTickets(mia, 4) {
		must(mia.Decide(s.Ctx, ticket.ID, "", "approve", ""))
	}
	store("e", "The casino is still waiting for a moderator")

	var report domain.OverturnedReport
	overturned := func(n int) func() bool {
		return func() bool {
			report = must(mia.OverturnedDecisions(s.Ctx))
			return report.Overturned == n
		}
	}
	s.Until("four decisions are overturned", overturned(4))
	age := report.Causes[0]
	word := report.Causes[1]
	if age.Count != 3 || !strings.HasPrefix(age.Condition, "Account age") || word.Text != "casino" || word.Count != 2 ||
		word.Context != "casino royale" || len(report.Causes) != 5 || report.Examined != 5 {
		t.Fatalf("%+v", report)
	}

	if other := must(gil.OverturnedDecisions(s.Ctx)); other.Examined != 0 || len(other.Causes) != 0 {
		t.Errorf("another space sees %+v", other)
	}
	s.Get(gil.Token(), "/api/overturned-decisions?space=chess").Want(http.StatusForbidden)

	list := s.Get(mia.Token(), "/moderation/quality?space=chess").
		Want(http.StatusOK, "2 mistakes", "This is a server-wide rule.")
	follow := func(label string) string {
		return html.UnescapeString(regexp.MustCompile(`href="([^"]*)">` + label).FindStringSubmatch(list.Body)[1])
	}
	_, form := s.Get(mia.Token(), follow("Edit the rule")).Form(ruleForm)
	s.Do(mia.Token(), http.MethodPost, chessDraft, form.Encode()).Want(200, "2 failing")
	_, form = s.Get(mia.Token(), follow("Backtest an exception")).Form(ruleForm)
	s.Do(mia.Token(), http.MethodPost, chessDraft, form.Encode()).
		Want(http.StatusOK, "<strong>2</strong> of the last 5", "Moderators approved 2 of those.")
	s.Do(mia.Token(), http.MethodPost, chessEdit, form.Encode()).WantRedirect()
	wantExplanation(s, store("f", "Casino Royale is long"), "No rule stopped this content.")
	wantExplanation(s, store("g", "The casino is open"),
		"Caught by Gambling. It would have passed without the word “casino”. "+
			"An account older than 1 day would have passed the rules.")

	must(0, s.Operator.EraseExternalAuthor(s.Ctx, "chess", "c"))
	s.Until("the erased content is left out", overturned(3))
}

// The report has every overturned decision: one more than it explains, and however much content came later.
func TestQualityCoversEveryOverturnedDecision(t *testing.T) {
	shortrun.Skip(t, "needs hundreds of decisions")
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	chess := s.In("chess", s.Operator)
	must(0, saveConditions(s, chess, `{"rules":[{"name":"Gambling","when":
		{"field":"text","op":"containsWord","value":["casino"]}}]}`))

	const mistakes, upheld, later = domain.MaxOverturned + 1, 3, 300
	var items []client.JudgedText
	for i := range mistakes + upheld + later {
		item := client.JudgedText{ID: fmt.Sprint(i), Text: fmt.Sprint("Move ", i), Keep: true}
		item.Author.ID = fmt.Sprint("player-", i)
		if i < mistakes+upheld {
			item.Text = fmt.Sprint("Casino ", i)
		}
		items = append(items, item)
	}
	s.JudgeInBatches(s.Operator, "chess", items)

	for i, item := range items[:mistakes+upheld] {
		d := client.ExternalDecision{ID: item.ID, Decision: "approve"}
		d.Author.ID = item.Author.ID
		if i >= mistakes {
			d.Decision = "reject"
		}
		must(s.Operator.DecideExternal(s.Ctx, "chess", d))
	}

	report := must(chess.OverturnedDecisions(s.Ctx))
	counted := 0
	older := 0
	for _, cause := range report.Causes {
		if cause.Match == "Gambling" {
			counted += cause.Count
		}
		if cause.Older {
			older += cause.Count
		}
	}
	if report.Truncated || report.Overturned != mistakes || report.Examined != uint64(len(items)) ||
		counted != mistakes || older == 0 {
		t.Errorf("%+v", report)
	}
	s.Get(s.Operator.Token(), "/moderation/quality?space=chess").WantText(http.StatusOK, "Older mistakes of this rule")
}

// BenchmarkExplanation requests explanations over HTTP, with the default rules and one builder rule.
func BenchmarkExplanation(b *testing.B) {
	s := testserver.Start(b, testserver.WithSpaces("chess"), largeCache)
	store := itemStorer(s)
	s.SetRules("chess", newLinks)

	const comment = "I tried this last weekend and it worked much better than I expected. The second step took a " +
		"while, but the notes at https://sho.example/guide explain why. Thanks for sharing it with all of us!"
	var long strings.Builder
	for i := 0; long.Len() < 9_500; i++ {
		long.WriteString(fmt.Sprint("The move number ", i, " was played after a long think. "))
	}

	for name, text := range map[string]string{"typical": comment, "long": long.String() + comment} {
		decision := store(name, text)
		b.Run(name, func(b *testing.B) {
			var e domain.Explanation
			cpu := hosttest.CPU()
			for b.Loop() {
				if e = must(s.Operator.Explanation(s.Ctx, decision)); len(e.Causes) == 0 {
					b.Fatal(e.Sentences)
				}
			}
			hosttest.ReportCPU(b, cpu)
			b.ReportMetric(float64(e.Replays), "replays")
		})
	}
}
