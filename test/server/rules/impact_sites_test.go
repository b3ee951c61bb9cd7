package rules_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// conditionsDraft returns the change that gives a space, or the server, other conditions.
func conditionsDraft(s *testserver.Site, space string, rules ...string) *domain.DryRun {
	config := []byte(`{"rules":[` + strings.Join(rules, ",") + `]}`)
	rule := must(s.Node.Services().RuleEditor.DraftConditions(s.Ctx, space, config))
	draft := domain.DraftRule{Name: rule.Name, Active: rule.Active, Config: rule.Config}
	if space == domain.FirstSpace {
		draft.Limits = rule.Limits
	}
	return &domain.DryRun{Rules: []domain.DraftRule{draft}, Items: domain.PreviewDecisions, Excerpts: true}
}

func scriptDraft(name, script string) domain.DraftRule {
	module := must(authoring.BuildScript(domain.ScriptProject{
		Script:   script,
		Manifest: fmt.Sprintf(`{"name": %q, "abi": "ticketing/1"}`, name),
	}))
	return domain.DraftRule{Name: name, Active: domain.DigestOf(module), Module: module, Config: []byte("{}")}
}

func impactOf(s *testserver.Site, space string, change *domain.DryRun) *domain.Impact {
	s.T.Helper()
	result := must(s.In(space, s.Operator).DryRun(s.Ctx, change))
	if result.Impact == nil {
		s.T.Fatalf("the dry run has problems: %+v", result.Problems)
	}
	return result.Impact
}

// importPages imports pages of a blog without comments.
func importPages(s *testserver.Site, blog testserver.Blog, n int) {
	rows := []client.Row{{Type: "user", Key: "site", Name: "blog.example"}}
	for i := range n {
		rows = append(rows, client.Row{Type: "post", Key: fmt.Sprint("page-", i), Author: "site", Status: "approved",
			Title: fmt.Sprint("We planted page ", i), Link: fmt.Sprint(testserver.BlogOrigin, "/", i)})
	}
	must(blog.Operator.Import(s.Ctx, rows))
}

func TestPredictionsLeaveOutImportedPages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	importPages(s, blog, 5)
	blog.Comment(s.MemberIn("ada", "blog"), testserver.BlogPage("/1"), "A fine page, thank you.")

	const links = `{"name":"Links","when":{"field":"links.count","op":"gte","value":1}}`
	for _, space := range []string{"blog", domain.FirstSpace} {
		preview := must(s.In(space, s.Operator).PreviewConditions(s.Ctx, []byte(`{"rules":[`+links+`]}`)))
		assert.Equal(t, "the items of the preview", preview.Evaluated, 1)
		assert.Equal(t, "the samples of the preview", len(preview.Samples), 0)

		impact := impactOf(s, space, conditionsDraft(s, space, links))
		assert.Equal(t, "the items of the dry run, and those that change", []int{impact.Evaluated, impact.Changed()},
			[]int{1, 0})
	}
}

func TestFailingVersionIsPredictedWithItsFallback(t *testing.T) {
	t.Parallel()
	s := startWithContent(t)
	throws := scriptDraft("garden", "export default item => {\n"+
		`if (item.text.includes("turnip")) throw new Error("boom") }`)
	change := &domain.DryRun{Rules: []domain.DraftRule{throws}, Items: 100, Excerpts: true}
	alone := impactOf(s, domain.FirstSpace, change)
	assert.Equal(t, "held and failed without a fallback", []int{alone.Held.Count, alone.Failed.Count}, []int{10, 10})

	activateScript(s, "garden", `export default item => {}`, "{}")
	impact := impactOf(s, domain.FirstSpace, change)
	assert.Equal(t, "held and failed with a fallback", []int{impact.Held.Count, impact.Failed.Count}, []int{0, 10})
	for _, sample := range impact.Failed.Samples {
		assert.Contains(t, "the error", sample.Error, "rule.js:2", "Error: boom")
	}

	change.Excerpts = false
	assert.Equal(t, "the error without excerpts", impactOf(s, domain.FirstSpace, change).Failed.Samples[0].Error, "")
}

// A generatedSite has bursts of typed items, and a change of its conditions and of a script that then fails sometimes.
type generatedSite struct {
	current, proposed    []string
	oldScript, newScript string
	items                []client.JudgedText
}

func (g ruleGenerator) site(now time.Time) (site generatedSite) {
	typed := func(name string) string {
		return fmt.Sprintf(`{"name":%q,"action":%q,"when":{"all":[{"field":"type","op":"equals","value":%q},
			{"field":"text","op":"containsWord","value":[%q,%q]}]}}`,
			name, g.pick("hold", "reject"), g.pick("chat", "review"), g.word(), g.word())
	}
	site.current = append(g.rules(), typed("Old type"))
	site.proposed = append(g.change(site.current), typed("New type"))

	const holds = `if (item.text.includes(%q)) return {action: "hold"}`
	site.oldScript = "export default item => {" + fmt.Sprintf(holds, g.word()) + "}"
	site.newScript = `export default item => { if (item.text.includes("frost")) throw new Error("boom");` +
		fmt.Sprintf(holds, g.word()) + "}"

	for burst := range 12 {
		word := g.word()
		itemType := g.pick("chat", "review", "")
		for range 1 + g.IntN(12) {
			author := g.IntN(12)
			weather := "rain"
			if author < 3 { // failures for more authors would quarantine the version
				weather = "frost"
			}
			site.items = append(site.items, client.JudgedText{
				ID:        fmt.Sprint(len(site.items)),
				Type:      itemType,
				Text:      fmt.Sprintf("We planted %s in bed %d before the %s.", word, g.IntN(1000), weather),
				Keep:      true,
				CreatedAt: now.Add(time.Duration(burst-20)*time.Hour + time.Duration(len(site.items))*time.Minute),
				Author:    client.Writer{ID: fmt.Sprint(author), CreatedAt: now.AddDate(-1, 0, 0)},
			})
		}
	}
	return site
}

// serve starts a server with pages, activates the scripts in turn, and returns its decisions about the items.
func (site *generatedSite) serve(t *testing.T, rules []string,
	scripts ...string) (*testserver.Site, []domain.Decision) {
	s := testserver.Start(t)
	importPages(s, s.CreateBlog(), 4)
	s.SetRules(domain.FirstSpace, rules...)
	for _, script := range scripts {
		activateScript(s, "garden", script, "{}")
	}

	moderation := s.Node.Services().Moderation
	var decisions []domain.Decision
	for _, v := range s.JudgeInBatches(s.Operator, "blog", site.items) {
		item := must(moderation.Seen(s.Ctx, v.Decision))
		decisions = append(decisions, must(moderation.Decisions(s.Ctx, item.Author.ID, item.ID))[0])
	}
	return s, decisions
}

func TestDryRunPredictsASecondServer(t *testing.T) {
	shortrun.Skip(t, "starts two servers for each random site")
	t.Parallel()
	var total impactCounts
	failures := 0
	for seed := range uint64(4) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			site := ruleGenerator{rand.New(rand.NewPCG(142, seed))}.site(time.Now())
			first, before := site.serve(t, site.current, site.oldScript)
			_, after := site.serve(t, site.proposed, site.oldScript, site.newScript)

			change := conditionsDraft(first, domain.FirstSpace, site.proposed...)
			change.Rules = append(change.Rules, scriptDraft("garden", site.newScript))
			i := impactOf(first, domain.FirstSpace, change)
			got := impactCounts{i.Held.Count, i.Rejected.Count, i.Released.Count, i.Queued.Count, i.Messaged.Count,
				i.Labeled.Count}
			assert.Equal(t, "the changes", got, compareDecisions(before, after, &total))
			assert.Equal(t, "the evaluated items", i.Evaluated, len(site.items))

			failed := 0
			for _, d := range after {
				for _, o := range d.Rules {
					if o.FellBack != "" {
						failed++
					}
				}
			}
			assert.Equal(t, "the failures", i.Failed.Count, failed)
			failures += failed
		})
	}

	if min(total.Held, total.Rejected, total.Released, failures) == 0 {
		t.Errorf("the sites do not cover every kind of change: %+v, and %d failures", total, failures)
	}
}

func TestHarmfulChangeIsQuestionedWhereverItsItemsLie(t *testing.T) {
	shortrun.Skip(t, "imports 1,800 comments")
	t.Parallel()
	s := testserver.Start(t)
	const topics, comments = 9, 200
	for topic := range topics {
		s.Advance(time.Hour)
		s.RenewSessions()
		key := fmt.Sprint("topic", topic)
		rows := []client.Row{
			{Type: "user", Key: "by" + key, Name: "Grower " + key},
			{Type: "post", Key: key, Author: "by" + key, Title: "Seasons", Body: "What grows?", Status: "approved"},
		}
		for i := range comments {
			rows = append(rows, client.Row{Type: "comment", Key: fmt.Sprint(key, "-", i), Post: key, Author: "by" + key,
				Text: fmt.Sprintf("Bed %d has crop%d and row%d.", i, topic, i%topics), Status: "approved"})
		}
		must(s.Operator.Import(s.Ctx, rows))
	}

	operator := domain.Principal{Roles: domain.RoleUser | domain.RoleOperator}
	beforeSaving := func(word string) *domain.Impact {
		change := conditionsDraft(s, domain.FirstSpace, testserver.WordRule(word, "reject"))
		deployments := s.Node.Services().Deployments
		return must(deployments.BacktestBeforeSaving(s.Ctx, operator, domain.FirstSpace, change)).Impact
	}
	for i := range topics {
		for _, word := range []string{fmt.Sprint("crop", i), fmt.Sprint("row", i)} {
			assert.Equal(t, "blocking "+word+" is harmful", beforeSaving(word).Harmful(), true)
		}
	}

	if harmless := beforeSaving("turnip"); !harmless.Truncated {
		assert.Equal(t, "the items of a harmless change", harmless.Evaluated, topics*(comments+1))
	}
}
