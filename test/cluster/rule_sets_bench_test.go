package cluster

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/test/testutil/rulesets"
)

var (
	domainsFile    = flag.String("domains", "", "a list of domains, one per line, in place of a generated one")
	conditionsFile = flag.String("conditions", "", "a configuration of the conditions rule, in place of a generated one")
)

// BenchmarkRuleSets measures whole rule sets on a server with memory: 240. With -baseline, it also measures that binary,
// and reports the ratios of CPU time. Use -benchtime 1x.
func BenchmarkRuleSets(b *testing.B) {
	b.Run("sites", func(b *testing.B) { compareRuleServers(b, manySites) })
	b.Run("scripts", func(b *testing.B) { compareRuleServers(b, manyScripts) })
	b.Run("list", func(b *testing.B) { compareRuleServers(b, longList) })
	b.Run("check", func(b *testing.B) { compareChecks(b, 0) })
	b.Run("check-with-scripts", func(b *testing.B) { compareChecks(b, 10) })
	b.Run("conditions", manyConditions)
}

// startRuleServer starts a server with the memory limit of a machine with 512 MB, and a space named "site".
func startRuleServer(b *testing.B, program string, group memoryCgroup) *blog {
	s := &blog{node: newStandalone(b, program, "memory: 240"), group: group}
	s.step(b, "start", s.start)
	s.step(b, "space", s.createSite)
	return s
}

func (s *blog) createSite(ctx context.Context) error {
	_, err := s.operator.CreateSpace(ctx, "site", "A site")
	return err
}

// compareRuleServers runs a scenario, which returns the CPU time of its main step, and reports the peak RSS.
func compareRuleServers(b *testing.B, scenario func(*testing.B, *blog) float64) {
	measure := func(program, prefix string) (cpu float64) {
		s := startRuleServer(b, program, "")
		defer s.node.Kill()
		cpu = scenario(b, s)
		b.ReportMetric(float64(processStatus(b, s.node.Pid(), "VmHWM"))/1024, prefix+"MiB")
		return cpu
	}

	cpu := measure(Binary(b), "")
	if *baselineBinary != "" {
		b.ReportMetric(cpu/measure(*baselineBinary, "baseline-"), "CPU-ratio")
	}
}

// manySites gives each of 200 sites its own script and ten conditions, and then checks comments of all sites in turn.
// That order is the worst for the pool, so it also reports the latency of a check whose instances were closed.
func manySites(b *testing.B, s *blog) float64 {
	sites := make([]string, 200)
	s.step(b, "rules", func(ctx context.Context) error {
		for i := range sites {
			sites[i] = fmt.Sprint("site-", i)
			if err := s.addSite(ctx, sites[i], i); err != nil {
				return err
			}
		}
		return nil
	})

	s.step(b, "warm-up", s.checker(16*len(sites), 4, sites...))
	cpu := s.step(b, "checks", s.checker(32*len(sites), 4, sites...))
	b.Logf("median latency: %v with the sites in turn, and %v with one site", s.medianLatency(b, sites...),
		s.medianLatency(b, sites[0]))
	return cpu
}

func (s *blog) addSite(ctx context.Context, slug string, n int) error {
	if _, err := s.operator.CreateSpace(ctx, slug, slug); err != nil {
		return err
	}
	inSite, err := client.New(s.node.URL, client.Options{Token: s.operator.Token(), Space: slug})
	if err != nil {
		return err
	}

	if err := s.activateScript(ctx, inSite, n); err != nil {
		return err
	}
	return saveConditions(ctx, inSite, rulesets.Conditions(n, 10))
}

// activateScript uploads a script, and activates it in the space of a client.
func (s *blog) activateScript(ctx context.Context, in *client.Client, n int) error {
	name := fmt.Sprint("script-", n)
	version, _, err := s.operator.Upload(ctx, name, rulesets.Script(name, n))
	if err == nil {
		_, err = in.SetRule(ctx, name, "", client.RuleChange{Active: version.Digest.String()})
	}
	return err
}

// scripts returns a step that activates n server-wide scripts.
func (s *blog) scripts(n int) func(context.Context) error {
	return func(ctx context.Context) error {
		return concurrently(n, 1, func(i int) error { return s.activateScript(ctx, s.operator, i) })
	}
}

func saveConditions(ctx context.Context, in *client.Client, config conditions.Config) error {
	current, err := in.Conditions(ctx)
	if err == nil {
		_, err = in.SaveConditions(ctx, current.ETag, client.ConditionsChange{Config: rulesets.JSON(config)})
	}
	return err
}

// checker returns a step that sends n stateless checks with an API key, to some sites in turn.
func (s *blog) checker(n, connections int, sites ...string) func(context.Context) error {
	texts := rulesets.Comments()
	return func(ctx context.Context) error {
		scope := client.NewKey{Name: "Checks", Scopes: []string{"judge"}}
		if len(sites) == 1 {
			scope.Space = sites[0]
		}
		key, err := s.operator.CreateKey(ctx, scope)
		if err != nil {
			return err
		}

		return concurrently(n, connections, func(i int) error {
			return s.check(ctx, key.Key, sites[i%len(sites)], i, texts[i%len(texts)])
		})
	}
}

var checkClient = &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 64}}

// check sends a stateless check, and fails if a rule does. Unlike package client, it sends no Idempotency-Key, which
// would make the server store the reply.
func (s *blog) check(ctx context.Context, token, site string, author int, text string) error {
	item, _ := json.Marshal(client.JudgedText{ID: "1", Text: text, Author: client.Writer{ID: fmt.Sprint(author)}})
	url := s.node.URL + "/api/spaces/" + site + "/judge"
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(item))
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+token)
	request.Header.Set("Content-Type", "application/json")

	response, err := checkClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()

	verdict, err := io.ReadAll(response.Body)
	if err == nil && (response.StatusCode != http.StatusOK || bytes.Contains(verdict, []byte("could not be checked"))) {
		return fmt.Errorf("%s: %s", response.Status, verdict)
	}
	return err
}

func (s *blog) medianLatency(b *testing.B, sites ...string) time.Duration {
	latencies := make([]time.Duration, 600)
	for i := range latencies {
		began := time.Now()
		if err := s.check(b.Context(), s.operator.Token(), sites[i%len(sites)], i, "We saw two herons."); err != nil {
			b.Fatal(err)
		}
		latencies[i] = time.Since(began)
	}

	slices.Sort(latencies)
	return latencies[len(latencies)/2].Round(10 * time.Microsecond)
}

func manyScripts(b *testing.B, s *blog) float64 {
	s.step(b, "rules", s.scripts(28))
	return s.step(b, "checks", s.checker(4_000, 64, "site"))
}

// benchmarkDomains returns the list of -domains, or else 120,000 generated domains.
func benchmarkDomains(b *testing.B) []string {
	if *domainsFile == "" {
		return rulesets.Domains(120_000)
	}
	text, err := os.ReadFile(*domainsFile)
	if err != nil {
		b.Fatal(err)
	}
	return strings.Fields(string(text))
}

// benchmarkConditions returns the configuration of -conditions, or else 300 generated rules.
func benchmarkConditions(b *testing.B) conditions.Config {
	if *conditionsFile == "" {
		return rulesets.Conditions(0, conditions.MaxRules)
	}
	text, err := os.ReadFile(*conditionsFile)
	if err != nil {
		b.Fatal(err)
	}
	config, err := conditions.Decode(text)
	if err != nil {
		b.Fatal(err)
	}
	return *config
}

// listSaver returns a step that replaces the list "blocked".
func (s *blog) listSaver(entries []string) func(context.Context) error {
	return func(ctx context.Context) error { return s.saveList(ctx, "blocked", entries) }
}

// saveList creates or replaces a named list of domains.
func (s *blog) saveList(ctx context.Context, name string, entries []string) error {
	lists, err := s.operator.NamedLists(ctx)
	if err != nil {
		return err
	}

	etag := ""
	if i := slices.IndexFunc(lists, func(l client.NamedList) bool { return l.Name == name }); i >= 0 {
		etag = lists[i].ETag
	}
	change := client.NamedListChange{Kind: domain.ListDomains, Entries: entries, Skip: true}
	_, err = s.operator.SaveNamedList(ctx, name, etag, change)
	return err
}

// wantAction returns a step that checks the action for a text.
func (s *blog) wantAction(text, action string) func(context.Context) error {
	return func(ctx context.Context) error {
		item := client.JudgedText{ID: "1", Text: text, Author: client.Writer{ID: "ann"}}
		verdict, err := s.operator.Judge(ctx, "site", item)
		if err == nil && verdict.Action != action {
			return fmt.Errorf("%q: got %+v, want the action %s", text, verdict, action)
		}
		return err
	}
}

// longList adds one entry to a list that a condition uses. It leaves out internationalized domains, which release
// 1b88f14d cannot use in a list of this size.
func longList(b *testing.B, s *blog) float64 {
	entries := slices.DeleteFunc(benchmarkDomains(b), func(entry string) bool {
		return strings.Contains(entry, "xn--") || strings.ContainsFunc(entry, func(r rune) bool { return r > '~' })
	})
	s.step(b, "list", s.listSaver(entries))
	s.step(b, "rule", func(ctx context.Context) error {
		return saveConditions(ctx, s.operator, conditions.Config{Rules: []conditions.Rule{rulesets.LinksIn("blocked")}})
	})

	s.awaitIdle(b)
	cpu := s.step(b, "addition", s.listSaver(append(entries, "added.example")))
	s.step(b, "check", s.wantAction("See https://added.example for more.", "reject"))
	return cpu
}

// compareChecks reports the CPU time of a stateless check with the default rules and some scripts.
func compareChecks(b *testing.B, scripts int) {
	var servers []*blog
	for _, program := range slices.Compact([]string{Binary(b), cmp.Or(*baselineBinary, Binary(b))}) {
		s := startRuleServer(b, program, "")
		s.step(b, "rules", s.scripts(scripts))
		servers = append(servers, s)
	}
	reportCheckCosts(b, 10_000/(1+scripts/3), 64, servers...)
}

// manyConditions reports the CPU time of a stateless check with 300 conditions, relative to the default rules alone.
func manyConditions(b *testing.B) {
	s := startRuleServer(b, Binary(b), "")
	s.step(b, "rules", func(ctx context.Context) error { return saveConditions(ctx, s.operator, benchmarkConditions(b)) })
	reportCheckCosts(b, 4_000, 64, s, startRuleServer(b, Binary(b), ""))
}

// reportCheckCosts sends rounds of n checks to each server in turn. It reports the first server's
// median CPU time per check and, if there is a second server, the median ratio to that one's.
func reportCheckCosts(b *testing.B, n, connections int, servers ...*blog) {
	const rounds = 5
	var micros, ratios []float64
	for round := range 1 + rounds {
		var cpu []float64
		for _, s := range servers {
			cpu = append(cpu, s.step(b, "checks", s.checker(n, connections, "site")))
		}
		if round > 0 { // the first round grows the heap
			micros = append(micros, cpu[0]/float64(n)*1e6)
			ratios = append(ratios, cpu[0]/cpu[len(cpu)-1])
		}
	}

	b.ReportMetric(slices.Sorted(slices.Values(micros))[rounds/2], "CPU-µs/check")
	if len(servers) > 1 {
		b.ReportMetric(slices.Sorted(slices.Values(ratios))[rounds/2], "CPU-ratio")
	}
}

// BenchmarkWholeCommunity runs 300 conditions, ten scripts and a long list in 448 MiB. It takes comments while the list
// and a script change, and then restarts. It fails if a request does, or if the kernel kills a process. Use
// -benchtime 1x.
func BenchmarkWholeCommunity(b *testing.B) {
	group := newMemoryCgroup(b, *cgroupParent, 448<<20)
	s := startRuleServer(b, group.wrap(b, Binary(b)), group)
	entries := benchmarkDomains(b)
	config := benchmarkConditions(b)
	config.Rules[len(config.Rules)-1] = rulesets.LinksIn("blocked")

	s.step(b, "list", s.listSaver(entries))
	s.step(b, "conditions", func(ctx context.Context) error { return saveConditions(ctx, s.operator, config) })
	s.step(b, "scripts", s.scripts(10))
	s.step(b, "changes", func(ctx context.Context) error {
		both, ctx := errgroup.WithContext(ctx)
		both.Go(func() error { return s.comment(ctx) })
		both.Go(func() error { return s.changeListAndScript(ctx, entries) })
		return both.Wait()
	})

	s.step(b, "restart", s.restart)
	s.step(b, "listed", s.wantAction("See https://added-2.example for more.", "reject"))
	s.step(b, "swapped", s.wantAction("I like "+rulesets.Word(102), "hold"))
}

// changeListAndScript adds an entry to the list and swaps the first script, three times.
func (s *blog) changeListAndScript(ctx context.Context, entries []string) error {
	for i := range 3 {
		entries = append(entries, fmt.Sprintf("added-%d.example", i))
		if err := s.saveList(ctx, "blocked", entries); err != nil {
			return err
		}

		const name = "script-0"
		version, _, err := s.operator.Upload(ctx, name, rulesets.Script(name, 100+i))
		if err != nil {
			return err
		}
		if _, err := s.operator.SetRule(ctx, name, "*", client.RuleChange{Active: version.Digest.String()}); err != nil {
			return err
		}
	}
	return nil
}
