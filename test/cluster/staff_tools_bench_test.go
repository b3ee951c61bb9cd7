package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/freeport"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/rulesets"
)

const (
	staffConditions = 20
	dryRunItems     = 10_000
	arrivalInterval = 200 * time.Millisecond // between the comments that arrive during a measurement
	ruleEditorPath  = "/moderation/rules/edit"
)

// A grownSite is a large site right after its import.
type grownSite struct {
	*largeSite
	admin string // the address of the metrics
	owner *browser.Browser
}

// A toolCost is the cost of a staff tool with the memory that it allocates.
type toolCost struct {
	cost
	allocatedMiB float64
}

// BenchmarkStaffTools measures staff tools as a new owner meets them: after importing 150,000 comments, without a
// restart, and while comments arrive. It compares them with a site a tenth of the size, and with -baseline. It fails if
// a harmful rule is saved without a question, or if a result is incomplete. Use -benchtime 1x.
func BenchmarkStaffTools(b *testing.B) {
	comments := cmp.Or(*siteComments, 150_000)
	small := useStaffTools(b, Binary(b), comments/10, b.Errorf)
	large := useStaffTools(b, Binary(b), comments, b.Errorf)
	b.ReportMetric(large["dry-run"].allocatedMiB/small["dry-run"].allocatedMiB, "dry-run-allocation-ratio")

	if *baselineBinary != "" {
		for name, before := range useStaffTools(b, *baselineBinary, comments, b.Logf) {
			b.ReportMetric(float64(large[name].cpu)/float64(before.cpu), name+"-CPU-ratio")
		}
	}
}

func useStaffTools(b *testing.B, program string, comments int, report func(string, ...any)) map[string]toolCost {
	s := importGrownSite(b, program, comments)
	defer s.node.Kill()
	defer s.keepCommenting(b)()

	export := writeScript(b, fmt.Sprintf(`exec '%s' export >/dev/null`, program))
	tools := []siteJob{
		{"harmless-save", s.saver("xylophones", http.StatusOK)},
		{"dry-run", s.dryRun},
		{"preview", s.preview},
		{"teaching", s.teach},
		{"quality", s.quality},
		{"author-name", s.authorFinder("author.name", "Reader 70")},
		{"author-id", s.authorFinder("author.id", s.regular.ID.String())},
		{"export", s.command(export)},
		{"harmful-save", underCPULoad(s.saver("the", http.StatusConflict))},
	}

	all := map[string]toolCost{}
	for _, tool := range tools {
		c := s.measureTool(b, tool, report)
		if slices.Contains(repeatedTools, tool.name) {
			c = slices.MinFunc([]toolCost{c, s.measureTool(b, tool, report), s.measureTool(b, tool, report)},
				func(x, y toolCost) int { return cmp.Compare(x.cpu, y.cpu) })
		}

		all[tool.name] = c
		b.Logf("%d comments, %s: %v, %.0f MiB allocated", comments, tool.name, c.cost, c.allocatedMiB)
	}
	return all
}

// repeatedTools get the cheapest of three runs, because a background job such as training can cost as much as they do.
var repeatedTools = []string{"dry-run", "preview", "teaching", "quality"}

func (s *grownSite) measureTool(b *testing.B, tool siteJob, report func(string, ...any)) toolCost {
	before := s.allocatedMiB(b)
	c := s.measure(b, tool.name, func(ctx context.Context) error {
		if err := tool.run(ctx); err != nil {
			report("%s: %v", tool.name, err)
		}
		return nil
	})
	return toolCost{c, s.allocatedMiB(b) - before}
}

func importGrownSite(b *testing.B, program string, comments int) *grownSite {
	admin, err := freeport.Address()
	succeeds(b, err)
	server := newSmallServerOf(b, program, fmt.Sprintf("admin: %q", admin))
	s := &grownSite{largeSite: &largeSite{blog: server, comments: comments, allEvaluated: true}, admin: admin}

	s.step(b, "set-up", func(ctx context.Context) error {
		if err := s.start(ctx); err != nil {
			return err
		}
		if err := s.signUpPeople(ctx); err != nil {
			return err
		}
		return saveConditions(ctx, s.operator, rulesets.Conditions(0, staffConditions))
	})
	s.step(b, "import", s.command(program, "import", "jsonl", s.writeHistory(b)))
	s.awaitIdle(b)

	s.step(b, "reviews", s.decideTickets)
	s.step(b, "topics", s.addPosts)
	s.owner = openBrowser(b, s.node, operatorEmail)
	return s
}

// keepCommenting posts comments until the returned function is called.
func (s *grownSite) keepCommenting(b *testing.B) (stop func()) {
	ctx, cancel := context.WithCancel(b.Context())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		for tick := time.Tick(arrivalInterval); ctx.Err() == nil; <-tick {
			text := fmt.Sprint("We saw the herons at ", time.Now().UnixMilli(), ".")
			_, err := s.operator.CreateComment(ctx, "", s.posts[0], domain.ID{}, text)
			if err != nil && ctx.Err() == nil {
				b.Logf("a comment failed: %v", err)
			}
		}
	}()
	return func() {
		cancel()
		<-ended
	}
}

var allocatedBytes = regexp.MustCompile(`(?m)^go_memstats_alloc_bytes_total (\S+)`)

func (s *grownSite) allocatedMiB(b *testing.B) float64 {
	response, err := http.Get("http://" + s.admin + "/metrics")
	succeeds(b, err)
	defer response.Body.Close()

	metrics, err := io.ReadAll(response.Body)
	succeeds(b, err)
	bytes, err := strconv.ParseFloat(string(allocatedBytes.FindSubmatch(metrics)[1]), 64)
	succeeds(b, err)
	return bytes / (1 << 20)
}

func rejectionOf(word string) string {
	return fmt.Sprintf(`{"field":"text","op":"containsWord","value":[%q]}`, word)
}

// backtestResult matches a page that shows how many items a backtest has covered.
var backtestResult = regexp.MustCompile(`Of (the last )?\d`)

// saver returns a job that saves a rule against a word in the builder. The page asks first with status 409.
func (s *grownSite) saver(word string, wantStatus int) func(context.Context) error {
	return func(context.Context) error {
		editor := s.owner.Get(ruleEditorPath + "?" + url.Values{"when": {rejectionOf(word)}}.Encode())
		_, form := editor.Form("rule-form")
		form.Set("name", "No "+word)
		form.Set("action", "reject")

		page := s.owner.Do("POST", ruleEditorPath, form.Encode(), "Content-Type", "application/x-www-form-urlencoded")
		if page.Status != wantStatus || !backtestResult.MatchString(page.Text()) {
			return fmt.Errorf("status %d: %.600s", page.Status, page.Text())
		}
		return nil
	}
}

// underCPULoad runs a job while two other programs use the CPUs.
func underCPULoad(job func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		for range 2 {
			busy := exec.CommandContext(ctx, "timeout", "120", "sha256sum", "/dev/zero")
			if err := busy.Start(); err != nil {
				return err
			}
			defer func() {
				_ = busy.Process.Signal(syscall.SIGTERM)
				_ = busy.Wait() // it reports the signal
			}()
		}
		return job(ctx)
	}
}

func (s *grownSite) dryRun(ctx context.Context) error {
	rules, err := s.operator.Rules(ctx)
	if err != nil {
		return err
	}

	draft := domain.DraftRule{Name: "conditions", Config: rulesets.JSON(rulesets.Conditions(1, staffConditions))}
	for _, r := range rules {
		if r.Name == draft.Name {
			err = draft.Active.UnmarshalText([]byte(r.Active))
		}
	}
	if err != nil {
		return err
	}
	return s.dryRunner([]domain.DraftRule{draft}, min(dryRunItems, s.comments))(ctx)
}

func (s *grownSite) preview(ctx context.Context) error {
	config := fmt.Appendf(nil, `{"rules":[{"name":"Herons","when":%s}]}`, rejectionOf("herons"))
	result, err := s.operator.PreviewConditions(ctx, config)
	if err == nil && result.Truncated {
		return errors.New("the preview is incomplete")
	}
	return err
}

func (s *grownSite) teach(ctx context.Context) error {
	lesson, err := s.operator.NextLesson(ctx, "spam", "buy now")
	if err == nil && len(lesson.Items) == 0 {
		return errors.New("the lesson is empty")
	}
	return err
}

func (s *grownSite) quality(ctx context.Context) error {
	report, err := s.operator.OverturnedDecisions(ctx)
	if err == nil && (report.Truncated || report.Examined < uint64(s.comments)) {
		return fmt.Errorf("the report has %d overturned among %d decisions", report.Overturned, report.Examined)
	}
	return err
}

func (s *grownSite) authorFinder(field, value string) func(context.Context) error {
	return func(ctx context.Context) error {
		when := fmt.Appendf(nil, `{"field":%q,"op":"equals","value":[%q]}`, field, value)
		search := client.InvestigationSearch{InvestigationFilter: client.InvestigationFilter{When: when}}
		found, err := s.operator.Investigate(ctx, search)
		if err == nil && (found.Matched == 0 || !found.Coverage.Complete) {
			return fmt.Errorf("%d matches in %+v", found.Matched, found.Coverage)
		}
		return err
	}
}
