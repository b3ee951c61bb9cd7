package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/rulesets"
)

// noticeable is the CPU time from which a page's growth is reported. Below it, background work can dominate.
const noticeable = 50 * time.Millisecond

// BenchmarkLargeSite opens every page and runs the commands on a forum with 300,000 comments, and on one a tenth of its
// size. It logs the pages that cost more than three times as much on the larger one. It fails if a request does, or if
// the kernel kills a process. Use -benchtime 1x.
func BenchmarkLargeSite(b *testing.B) {
	comments := cmp.Or(*siteComments, 300_000)
	smallPages, smallJobs := liveOnSite(b, comments/10)
	pages, jobs := liveOnSite(b, comments)

	slowestFirst := func(all costs) []string {
		return slices.SortedFunc(maps.Keys(all), func(x, y string) int { return cmp.Compare(all[y].wall, all[x].wall) })
	}
	grown := 0
	for i, name := range slowestFirst(pages) {
		small, compared := smallPages[name]
		if compared && pages[name].cpu > max(3*small.cpu, noticeable) {
			grown++
			b.Logf("grows: %s: %v; at a tenth, %v", name, pages[name], small)
		} else if i < 20 {
			b.Logf("page: %s: %v; at a tenth, %v", name, pages[name], small)
		}
	}
	for _, name := range slowestFirst(jobs) {
		b.Logf("job: %s: %v; at a tenth, %v", name, jobs[name], smallJobs[name])
	}

	b.ReportMetric(float64(len(pages)), "pages")
	b.ReportMetric(float64(grown), "pages-that-grow")
}

func liveOnSite(b *testing.B, comments int) (pages, jobs costs) {
	s := openLargeSite(b, comments)
	defer s.node.Kill()

	pages = costs{}
	s.awaitIdle(b)
	s.openEveryPage(b, pages)

	jobs = costs{}
	for _, job := range s.jobs(b) {
		s.awaitIdle(b)
		jobs[job.name] = s.measure(b, job.name, job.run)
	}
	return pages, jobs
}

type siteJob struct {
	name string
	run  func(context.Context) error
}

// jobs returns what people do on the site, and the commands whose work can depend on its size.
func (s *largeSite) jobs(b *testing.B) []siteJob {
	command := func(args ...string) func(context.Context) error { return s.command(s.node.Program, args...) }
	archive := filepath.Join(b.TempDir(), "backup.tar.zst")
	rules := filepath.Join(b.TempDir(), "rules")
	export := writeScript(b, fmt.Sprintf(`exec '%s' export >/dev/null`, s.node.Program))

	return []siteJob{
		{"reply in the long topic", s.replyInLongTopic},
		{"decide 100 tickets", s.decideTickets},
		{"investigate", s.investigate},
		{"read 1,000 topics while 1,000 comments arrive", s.readAndComment},
		{"status", command("status")},
		{"cluster status", command("cluster", "status")},
		{"cluster verify", command("cluster", "verify")},
		{"space list", command("space", "list")},
		{"audit list", command("audit", "list")},
		{"audit export", command("audit", "export")},
		{"import list", command("import", "list")},
		{"plugin list", command("plugin", "list")},
		{"plugin decisions", command("plugin", "decisions", "--rule", "blocklist")},
		{"plugin backtest", command("plugin", "backtest", "spam", "v1")},
		{"plugin train", command("plugin", "train", "spam")},
		{"plugin words", command("plugin", "words", "blocklist", "casinos", "--new", "--add", "casino")},
		{"rules pull", command("rules", "pull", rules)},
		{"change a condition", s.changeCondition},
		{"rules apply", command("rules", "apply", rules, "--dry-run")},
		{"export", s.command(export)},
		{"backup", command("backup", archive)},
		{"backup verify", command("backup", "verify", archive)},
		{"merge a topic into the long one", s.mergeIntoLongTopic},
		{"delete a category", func(ctx context.Context) error { return s.operator.DeleteCategory(ctx, "subject-1") }},
		{"delete the regular's account", s.deleteRegular},
	}
}

func (s *largeSite) replyInLongTopic(ctx context.Context) error {
	_, err := s.operator.CreateComment(ctx, "", s.longTopic, domain.ID{}, "Mostly piano music this week.")
	return err
}

func (s *largeSite) decideTickets(ctx context.Context) error {
	open, err := s.operator.Tickets(ctx, client.TicketFilter{ByPriority: true}, client.Page{Limit: 100})
	if err != nil {
		return err
	}

	var ids []domain.ID
	for _, ticket := range open.Items {
		ids = append(ids, ticket.ID)
	}
	if _, err := s.operator.DecideAll(ctx, ids[:len(ids)/2], "approve", ""); err != nil {
		return err
	}
	_, err = s.operator.DecideAll(ctx, ids[len(ids)/2:], "reject", "This is spam.")
	return err
}

func (s *largeSite) investigate(ctx context.Context) error {
	search := client.InvestigationSearch{InvestigationFilter: client.InvestigationFilter{Words: "thanks"}}
	found, err := s.operator.Investigate(ctx, search)
	if err == nil && found.Matched == 0 {
		return errors.New("nothing was found")
	}
	return err
}

func (s *largeSite) readAndComment(ctx context.Context) error {
	newest := *s.blog
	newest.posts = s.posts[:min(1_000, len(s.posts))]

	both, ctx := errgroup.WithContext(ctx)
	both.Go(func() error { return newest.crawl(ctx) })
	both.Go(func() error { return newest.commenter(1_000)(ctx) })
	return both.Wait()
}

func (s *largeSite) changeCondition(ctx context.Context) error {
	return saveConditions(ctx, s.operator, rulesets.Conditions(0, siteConditions+1))
}

func (s *largeSite) mergeIntoLongTopic(ctx context.Context) error {
	_, err := s.operator.MergeThread(ctx, s.posts[0], s.longTopic)
	return err
}

func (s *largeSite) deleteRegular(ctx context.Context) error {
	regular, err := s.signedIn(ctx, regularEmail)
	if err != nil {
		return err
	}
	return regular.RemoveMe(ctx, operatorPassword)
}
