package review_test

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io/fs"
	"net/url"
	"slices"
	"testing"
	"time"

	"ticketing/actors/moderation"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/examples/data"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

const (
	benchAuthors = 100_000
	rareItems    = 50 // that the conditions rule stops
)

func holdWordOnAllShards(s *testserver.Site, word string) {
	must(s.Node.Services().RuleEditor.SaveConditions(s.Ctx, domain.SaveConditions{
		IfMatch: domain.AnyMatch,
		By:      domain.Principal{ID: domain.ID{0, 1}, Roles: domain.RoleOperator},
		Config: fmt.Appendf(nil,
			`{"rules":[{"name":%[1]q,"action":"hold","when":{"field":"text","op":"containsWord","value":%[1]q}}]}`,
			word),
	}))
	s.Until("all shards have the condition", func() bool {
		texts := make([]domain.JudgeText, 50)
		for i := range texts {
			texts[i].Text = domain.OutsideText{Text: word, Writer: fmt.Sprint(word, i)}
		}
		verdicts := must(s.Node.Services().Moderation.Judge(s.Ctx, domain.Meta{At: time.Now()}, texts))
		return !slices.ContainsFunc(verdicts, func(v domain.Verdict) bool { return v.Action != domain.ActionHold })
	})
}

// fillForRecall stores the comments of examples/data, of which the default rules hold about half, and rareItems
// others that a condition holds. It then corrects the condition.
func fillForRecall(s *testserver.Site, items int) {
	var comments []string
	for _, name := range must(fs.Glob(data.Files, "*.csv")) {
		for _, row := range must(csv.NewReader(must(data.Files.Open(name))).ReadAll())[1:] {
			if domain.CheckComment(row[3]) == nil {
				comments = append(comments, row[3])
			}
		}
	}

	must(s.Operator.CreateSpace(s.Ctx, "chess", "Chess"))
	holdWordOnAllShards(s, "zugzwang")
	var batch []domain.JudgeText
	for i := range items {
		text := domain.OutsideText{
			Space:  "chess",
			Key:    fmt.Sprint(i),
			Writer: fmt.Sprint(i % benchAuthors),
			Text:   comments[i%len(comments)],
		}
		if (i+1)%(items/rareItems) == 0 {
			text.Text = fmt.Sprint("That was zugzwang in move ", i)
		}
		batch = append(batch, domain.JudgeText{Keep: true, Text: text})
		if len(batch) == 500 || i == items-1 {
			must(s.Node.Services().Moderation.Judge(s.Ctx, domain.Meta{At: time.Now()}, batch))
			batch = batch[:0]
		}
	}

	holdWordOnAllShards(s, "stalemate")
}

// BenchmarkRecall measures the page with the list of rule versions, the preview page of each version, and the recall of
// a version that stopped few items.
func BenchmarkRecall(b *testing.B) {
	ctx := b.Context()
	usual := config.Default()
	s := testserver.Start(b, testserver.WithShards(4), testserver.WithConfig(func(c *config.Config) {
		c.Cache = usual.Cache
		c.MemTable = usual.MemTable
		c.Data = cmp.Or(*benchData, c.Data)
	}))
	if len(must(s.Operator.Spaces(ctx))) == 0 {
		fillForRecall(s, cmp.Or(*storedItems, 20_000))
	}
	start := time.Now()
	service := s.Node.Services().Moderation.(moderation.Client)
	for !must(service.RecallIndexReady(ctx)) {
		time.Sleep(200 * time.Millisecond)
	}

	b.Logf("waited %v for the index", time.Since(start).Round(time.Second))
	s.RenewSessions() // the setup can outlast a token
	page := func(b *testing.B, query url.Values) {
		s := s.For(b)
		query.Set("from", "") // kept data may be older than the default range
		medianMillis(b, func() {
			s.Get(s.Operator.Token(), "/moderation/recall?"+query.Encode()).Want(200)
		})
	}

	all := must(service.RecallCandidates(ctx, domain.RecallFilter{}))
	b.Run("list", func(b *testing.B) {
		page(b, url.Values{})
		b.ReportMetric(float64(all.Coverage), "%coverage")
	})
	for _, c := range all.Items {
		b.Run("preview/"+c.Rule, func(b *testing.B) {
			page(b, url.Values{"rule": {c.Rule}, "digest": {c.Digest.String()}, "config": {c.Config.String()}})
			b.ReportMetric(float64(c.Held+c.Rejected), "items")
		})
	}

	b.Run("recall/conditions", func(b *testing.B) { recallAndUndo(b, service) })
}

func medianMillis(b *testing.B, do func()) {
	var took []time.Duration
	cpu := hosttest.CPU()
	for b.Loop() {
		start := time.Now()
		do()
		took = append(took, time.Since(start))
	}

	slices.Sort(took)
	b.ReportMetric(took[len(took)/2].Seconds()*1e3, "median-ms")
	b.ReportMetric((hosttest.CPU()-cpu).Seconds()*1e3/float64(len(took)), "cpu-ms/op")
}

// recallAndUndo drives the steps itself, so that the polling interval of the background job does not count.
func recallAndUndo(b *testing.B, service moderation.Client) {
	ctx := b.Context()
	by := domain.Principal{ID: domain.ID{0, 1}, Roles: domain.RoleOperator}
	var r domain.Recall
	medianMillis(b, func() {
		r = must(service.StartRecall(ctx, domain.StartRecall{
			By:     by,
			ID:     domain.NewID(0, time.Now(), 1),
			Filter: domain.RecallFilter{Rule: domain.ConditionsRule},
		}))
		for must(service.StepRecalls(ctx)) {
		}
		must(service.UndoRecall(ctx, domain.UndoRecall{By: by, ID: r.ID}))
		for must(service.StepRecalls(ctx)) {
		}
	})
	b.ReportMetric(float64(must(service.Recall(ctx, r.ID)).Counts.Published), "published")
}
