package review_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

var (
	storedItems = flag.Int("items", 0, "items that BenchmarkInvestigate or BenchmarkRecall stores; 0 is its default")
	benchData   = flag.String("data", "", "a directory in which the benchmark keeps its items for the next run")
)

// fillChat stores lines of 20 words from a vocabulary of 20,000, by 20,000 authors. One in 5,000 has the word jackpot,
// and only the oldest ten have the word bygone.
func fillChat(s *testserver.Site, n int) {
	r := rand.New(rand.NewPCG(1, 2))
	vocabulary := make([]string, 20_000)
	for i := range vocabulary {
		for range 2 + r.IntN(7) {
			vocabulary[i] += string(rune('a' + r.IntN(26)))
		}
	}

	word := rand.NewZipf(r, 1.1, 2, uint64(len(vocabulary)-1))
	texts := []domain.JudgeText{}
	for i := range n {
		line := make([]string, 20)
		for k := range line {
			line[k] = vocabulary[word.Uint64()]
		}
		line[0] = "hello"
		if r.IntN(5_000) == 0 {
			line[9] = "jackpot"
		}
		if i < 10 {
			line[5] = "bygone"
		}
		texts = append(texts, domain.JudgeText{
			Keep: true,
			Text: domain.OutsideText{
				Space:  "chess",
				Key:    fmt.Sprint(i),
				Writer: fmt.Sprint(r.IntN(20_000)),
				Text:   strings.Join(line, " "),
			},
		})
		if len(texts) == 500 || i == n-1 {
			must(s.Node.Services().Moderation.Judge(s.Ctx, domain.Meta{At: time.Now()}, texts))
			texts = texts[:0]
		}
	}
}

// BenchmarkInvestigate measures the time to the first page of a word search, with its HTML, how many items a search
// covers per second of the process's CPU time, and how much searches, explanations and tuning runs delay verdicts.
func BenchmarkInvestigate(b *testing.B) {
	s := testserver.Start(b, testserver.WithShards(8), testserver.WithConfig(func(c *config.Config) {
		c.Cache = 256
		c.MemTable = 32
		c.Data = cmp.Or(*benchData, c.Data)
	}))
	if len(must(s.Operator.Spaces(s.Ctx))) == 0 {
		must(s.Operator.CreateSpace(s.Ctx, "chess", "Chess"))
		fillChat(s, cmp.Or(*storedItems, 1_000_000))
	}
	op := s.Client("", "chess") // the setup can outlast a token
	must(0, op.SignIn(s.Ctx, testserver.OperatorEmail, testserver.OperatorPassword))
	firstPage := func(word string) (results int) {
		page := s.Get(op.Token(), "/moderation/investigate?space=chess&words="+word)
		return strings.Count(page.Body, "<mark>")
	}

	start := time.Now()
	for firstPage("bygone") < 10 && time.Since(start) < 10*time.Minute { // the index is built in the background
		time.Sleep(2 * time.Second)
	}
	b.Logf("waited %v for the index", time.Since(start).Round(time.Second))
	for _, scan := range []struct{ name, when string }{
		{"word", `{"field":"text","op":"containsWord","value":"jackpot"}`},
		{"conditions", `{"any":[{"field":"text","op":"matches","value":"jack\\w+t"},{"all":[
			{"field":"links.count","op":"gte","value":1},{"field":"author.approved","op":"lt","value":3}]}]}`},
		{"score", `{"field":"score.toxicity","op":"gte","value":90}`},
	} {
		b.Run("scan/"+scan.name, func(b *testing.B) {
			cpu := hosttest.CPU()
			examined := uint64(0)
			for b.Loop() {
				examined += investigate(s, op, where(scan.when)).Coverage.Examined
			}
			b.ReportMetric(float64(examined)/(hosttest.CPU()-cpu).Seconds(), "items/s-cpu")
			b.ReportMetric(float64(examined)/float64(b.N), "items/op")
		})
	}
	for _, word := range []string{"hello", "jackpot", "bygone"} {
		b.Run("firstPage/"+word, func(b *testing.B) {
			var millis, shown []int
			for b.Loop() {
				start := time.Now()
				shown = append(shown, firstPage(word))
				millis = append(millis, int(time.Since(start).Milliseconds()))
				b.StopTimer() // a further search stands for the moderator's pause, and pays the CPU debt
				must(op.Investigate(s.Ctx, client.InvestigationSearch{InvestigationFilter: client.InvestigationFilter{
					Words: word,
					From:  time.Now(),
				}}))
				b.StartTimer()
			}
			slices.Sort(millis)
			slices.Sort(shown)
			b.ReportMetric(float64(millis[len(millis)/2]), "median-ms")
			b.ReportMetric(float64(shown[len(shown)/2]), "median-results")
		})
	}

	held := s.StoreTexts("chess", "Oh well, kys then")[0].Decision
	server := s.In("", op)
	for name, job := range map[string]func(){
		"search":      func() { investigate(s, op, where(`{"field":"text","op":"matches","value":"jack\\w+t"}`)) },
		"explanation": func() { must(op.Explanation(s.Ctx, held)) },
		"tuning":      func() { must(server.Tune(s.Ctx, client.TuningQuery{Budget: 100})) },
	} {
		b.Run("posting/"+name, func(b *testing.B) { comparePosting(s, b, op, job) })
	}
}

// comparePosting reports the latency of stored verdicts while a job runs without a break, as a multiple of that without
// the job. The two take turns.
func comparePosting(s *testserver.Site, b *testing.B, op *client.Client, job func()) {
	var alone, beside []time.Duration
	post := func(latencies *[]time.Duration) {
		for range 1_000 {
			item := client.JudgedText{ID: fmt.Sprint(time.Now().UnixNano()), Text: "Good game, everyone.", Keep: true}
			item.Author.ID = item.ID
			start := time.Now()
			must(op.Judge(s.Ctx, "chess", item))
			*latencies = append(*latencies, time.Since(start))
		}
	}

	for b.Loop() {
		post(&alone)
		var done atomic.Bool
		var running sync.WaitGroup
		running.Go(func() {
			for !done.Load() {
				job()
			}
		})
		post(&beside)
		done.Store(true)
		running.Wait()
	}

	slices.Sort(alone)
	slices.Sort(beside)
	for _, percent := range []int{50, 99} {
		i := len(alone) * percent / 100
		b.ReportMetric(float64(alone[i].Microseconds()), fmt.Sprintf("p%d-alone-µs", percent))
		b.ReportMetric(float64(beside[i])/float64(alone[i]), fmt.Sprintf("p%d-ratio", percent))
	}
}
