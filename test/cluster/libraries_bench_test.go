package cluster

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/authoring"
)

// libraryScripts each use one package. Their function holds(text) decides.
var libraryScripts = []struct{ npmPackage, code string }{
	{"zod@4.7.2", `import { z } from "zod"
		const schema = z.object({ text: z.string().max(2000) })
		const holds = text => !schema.safeParse({ text }).success`},
	{"validator@13.15.35", `import validator from "validator"
		const holds = text => text.split(" ").some(word => word.includes("@") && validator.isEmail(word))`},
	{"tldts@7.6.10", `import { getDomain } from "tldts"
		const holds = text => (text.match(/https?:\S+/g) ?? []).some(link => getDomain(link) === "spam.example")`},
	{"libphonenumber-js@1.13.19", `import { findPhoneNumbersInText } from "libphonenumber-js"
		findPhoneNumbersInText("Call +1 213 373 4253", "US")
		const holds = text => /\d{3}/.test(text) && findPhoneNumbersInText(text, "US").length > 0`},
	{"linkify-it@6.1.3", `import { LinkifyIt } from "linkify-it"
		const linkify = new LinkifyIt()
		linkify.match("see https://example.org/a or a@example.org, example.com")
		const holds = text => linkify.match(text)?.length > 3`},
	{"psl@1.15.0", `import psl from "psl"
		const holds = text => [...text.matchAll(/https?:\/\/([\w.-]+)/g)].some(m => psl.get(m[1]) === "spam.example")`},
	{"any-ascii@0.3.3", `import anyAscii from "any-ascii"
		const holds = text => anyAscii(text).includes("casino")`},
	{"marked@18.4.5", `import { marked } from "marked"
		marked.lexer("# A\n\nSome *text* with a [link](https://example.org).")
		const holds = text => marked.lexer(text).some(token => token.type === "html")`},
}

// libraries is a directory in which npm has installed the packages of libraryScripts.
type libraries string

func installLibraries(b *testing.B) libraries {
	dir := b.TempDir()
	npm := exec.Command("npm", "install", "--prefix", dir, "--ignore-scripts", "--no-audit", "--no-fund")
	for _, s := range libraryScripts {
		npm.Args = append(npm.Args, s.npmPackage)
	}
	if output, err := npm.CombinedOutput(); err != nil {
		b.Fatalf("npm: %v\n%s", err, output)
	}
	return libraries(dir)
}

// build returns the given version of n rules, which use the libraries in turn. Each also holds its own marker.
func (l libraries) build(b *testing.B, n, version int) (rules []domain.DraftRule) {
	for i := range n {
		name := fmt.Sprint("library-", i)
		dir := filepath.Join(string(l), name)
		script := fmt.Sprintf("%s\nexport default ({ text }) => "+
			"holds(text) || text === %q ? { action: \"hold\" } : undefined\n",
			libraryScripts[i%len(libraryScripts)].code, marker(i, version))
		succeeds(b, os.MkdirAll(dir, 0o700))
		succeeds(b, os.WriteFile(filepath.Join(dir, "rule.js"), []byte(script), 0o600))
		succeeds(b, os.WriteFile(filepath.Join(dir, "plugin.json"),
			fmt.Appendf(nil, `{"name": %q, "abi": "ticketing/1"}`, name), 0o600))

		built, err := authoring.Build(b.Context(), dir)
		succeeds(b, err)
		module, err := os.ReadFile(built.Path)
		succeeds(b, err)
		rules = append(rules, domain.DraftRule{Name: name, Active: domain.DigestOf(module), Module: module})
	}
	return rules
}

func marker(rule, version int) string { return fmt.Sprintf("Rule %d, version %d.", rule, version) }

// activator returns a step that uploads rules, and activates them for the whole server.
func (s *blog) activator(rules []domain.DraftRule) func(context.Context) error {
	return func(ctx context.Context) error {
		return concurrently(len(rules), 1, func(i int) error {
			r := rules[i]
			if _, _, err := s.operator.Upload(ctx, r.Name, r.Module); err != nil {
				return err
			}
			_, err := s.operator.SetRule(ctx, r.Name, "", client.RuleChange{Active: r.Active.String()})
			return err
		})
	}
}

// dryRun backtests changed rules, and returns how many items that has covered. On a slow machine, the server's time
// limit ends it early.
func (s *blog) dryRun(ctx context.Context, rules []domain.DraftRule, items int) (evaluated int, _ error) {
	result, err := s.operator.DryRun(ctx, &domain.DryRun{Rules: rules, Items: items})
	if err != nil {
		return 0, err
	}

	impact := result.Impact
	ran := impact != nil && impact.Evaluated > 0 && impact.Failed.Count == 0
	if !ran || (impact.Evaluated < items && !impact.Truncated) {
		return 0, fmt.Errorf("the dry run has the problems %+v and the impact %+v", result.Problems, impact)
	}
	return impact.Evaluated, nil
}

// dryRunner returns a step that backtests changed rules, and fails unless that covers all items.
func (s *blog) dryRunner(rules []domain.DraftRule, items int) func(context.Context) error {
	return func(ctx context.Context) error {
		evaluated, err := s.dryRun(ctx, rules, items)
		if err == nil && evaluated < items {
			return fmt.Errorf("the dry run has covered only %d of %d items", evaluated, items)
		}
		return err
	}
}

// addPosts creates the topics for s.commenter.
func (s *blog) addPosts(ctx context.Context) error {
	for i := range 20 {
		post, err := s.operator.CreatePost(ctx, "", fmt.Sprint("Walk ", i), "Today we went along the river.")
		if err != nil {
			return err
		}
		s.posts = append(s.posts, post.ID)
	}
	return nil
}

// BenchmarkLibraries measures scripts with npm packages under memory: 240, relative to memory: 2048. With -baseline,
// the small server is that binary. Use -benchtime 1x.
func BenchmarkLibraries(b *testing.B) {
	l := installLibraries(b)
	for _, n := range []int{8, 16, 28} {
		b.Run(fmt.Sprint("check-", n), func(b *testing.B) {
			small, large := startLibraryServers(b, l.build(b, n, 1))
			reportCheckCosts(b, 8_000/n, 16, small, large)
			b.ReportMetric(float64(processStatus(b, small.node.Pid(), "VmHWM"))/1024, "MiB")
		})
	}

	b.Run("dry-run", func(b *testing.B) {
		const items = 1_000
		small, large := startLibraryServers(b, l.build(b, 8, 1))
		changed := l.build(b, 8, 2)
		perItem := func(s *blog) float64 {
			s.step(b, "posts", s.addPosts)
			s.step(b, "comments", s.commenter(items))
			s.awaitIdle(b)
			first := s.step(b, "one item", s.dryRunner(changed, 1))

			var evaluated int
			all := s.step(b, "all items", func(ctx context.Context) (err error) {
				evaluated, err = s.dryRun(ctx, changed, items)
				return err
			})
			return (all - first) / float64(evaluated)
		}

		cpu := perItem(small)
		b.ReportMetric(cpu*1e6, "CPU-µs/item")
		b.ReportMetric(cpu/perItem(large), "CPU-ratio")
		b.ReportMetric(float64(processStatus(b, small.node.Pid(), "VmHWM"))/1024, "MiB")
	})

	b.Run("capped", func(b *testing.B) { librariesUnderACap(b, l) })
}

func startLibraryServers(b *testing.B, rules []domain.DraftRule) (small, large *blog) {
	small = startRuleServer(b, cmp.Or(*baselineBinary, Binary(b)), "")
	large = &blog{node: newStandalone(b, Binary(b), "memory: 2048")}
	large.step(b, "start", large.start)
	large.step(b, "space", large.createSite)
	for _, s := range []*blog{small, large} {
		s.step(b, "rules", s.activator(rules))
	}
	return small, large
}

// librariesUnderACap runs 16 scripts in 448 MiB. It takes comments during a dry run that changes eight of them, and
// then restarts. It fails if a request or a rule does, or if the kernel kills a process.
func librariesUnderACap(b *testing.B, l libraries) {
	group := newMemoryCgroup(b, cmp.Or(*cgroupParent, ownMemoryCgroup()), 448<<20)
	s := startRuleServer(b, group.wrap(b, Binary(b)), group)
	s.step(b, "rules", s.activator(l.build(b, 16, 1)))
	s.step(b, "posts", s.addPosts)
	s.step(b, "comments", s.commenter(1_000))

	changed := l.build(b, 8, 2)
	s.step(b, "dry-run", func(ctx context.Context) error {
		both, ctx := errgroup.WithContext(ctx)
		finished := make(chan struct{})
		both.Go(func() error {
			defer close(finished)
			_, err := s.dryRun(ctx, changed, 1_000)
			return err
		})
		both.Go(func() error { return s.commentUntil(ctx, finished) })
		return both.Wait()
	})

	s.step(b, "restart", s.restart)
	s.step(b, "checks", s.checker(500, 16, "site"))
	s.step(b, "held", s.wantAction(marker(15, 1), "hold"))
	if log := s.node.Log(); strings.Contains(log, "quarantined") {
		b.Errorf("a rule has failed:\n%s", tail(log, 10))
	}
}

// commentUntil posts 20 comments and sends 20 checks a second.
func (s *blog) commentUntil(ctx context.Context, finished <-chan struct{}) error {
	for tick := time.Tick(50 * time.Millisecond); ; {
		select {
		case <-finished:
			return nil
		case <-tick:
		}

		if err := s.commenter(1)(ctx); err != nil {
			return err
		}
		if err := s.check(ctx, s.operator.Token(), "site", 0, "We saw two herons."); err != nil {
			return err
		}
	}
}
