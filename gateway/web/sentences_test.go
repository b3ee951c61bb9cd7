package web

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"ticketing/gateway/translation"
)

// sentence is one that a page says.
type sentence struct {
	where, english string
	shape          *regexp.Regexp // of one with places that Go fills: what it can become
}

// group is where a language has it, or would.
func (s sentence) group() string {
	switch ext := filepath.Ext(s.where); {
	case ext == ".html" || ext == ".templ" || ext == ".js":
		return s.where
	case strings.HasPrefix(s.where, "plugins/") || strings.HasPrefix(s.where, "actors/moderation/"):
		return translation.Reasons
	case ext == "": // what templates count
		return "everywhere"
	case s.where == "gateway/account/emails.go" || s.where == "gateway/account/notice_emails.go":
		return "mails"
	case strings.HasPrefix(s.where, "gateway/web/"):
		return "words"
	}
	return "errors"
}

type heard []sentence

func (all *heard) add(where string, sentences ...string) {
	for _, s := range sentences {
		*all = append(*all, sentence{where: where, english: s})
	}
}

// sentences collects what all pages say that are translated.
func sentences(t *testing.T) (all heard) {
	t.Helper()
	all.addTemplates(t)
	all.addComponents(t)
	all.addScripts(t)
	all.addConditions()
	all.add("gateway/web/words.go", wordsOf()...)
	for _, dir := range []string{"domain", "gateway/account", "gateway/content", "gateway/edge", "gateway/dashboard",
		"gateway/images", "gateway/sso", "internal/images/imaging",
		"gateway/people", "gateway/recall", "gateway/settings", "gateway/statistics", "gateway/tickets", "gateway/web",
		"actors/comments", "actors/moderation", "actors/posts", "actors/query", "actors/tickets", "actors/users"} {
		all.addSources(t, dir)
	}
	all.addSources(t, "gateway/builder")
	all.addSources(t, "gateway/conditionform")
	all.addSources(t, "gateway/investigations")
	all.addSources(t, "gateway/learning")
	all.addSources(t, "gateway/legalnotices")
	all.addSources(t, "gateway/explanations")
	all.addSources(t, "gateway/sanctions")
	all.addSources(t, "gateway/notifications")
	all.addSources(t, "node/health")
	said := regexp.MustCompile(`"([A-Z][^"]* [^"]*\.)"`)
	for _, f := range sourceFiles(t, "plugins/rules/*/*.c") {
		for _, m := range said.FindAllStringSubmatch(source(t, f), -1) {
			if !slices.Contains(unsaid, m[1]) {
				all.add(f, m[1])
			}
		}
	}
	return all
}

// counted finds what a template counts. Such words have forms, and are the same on all pages.
var counted = regexp.MustCompile(`count [^"}]* "[^"]*" "([^"]*)"`)

func (all *heard) addTemplates(t *testing.T) {
	t.Helper()
	for _, p := range parseTemplates(t, templatePattern).Templates() {
		if p.Tree != nil && !onlyEnglish[p.Tree.ParseName] {
			translation.Template(p.Tree.Copy(), func(s string) string { all.add(p.Tree.ParseName, s); return s })
		}
	}
	for _, f := range sourceFiles(t, "gateway/web/templates/*/*.html") {
		if onlyEnglish[filepath.Base(f)] {
			continue
		}
		for _, m := range counted.FindAllStringSubmatch(source(t, f), -1) {
			all.add(f[:len(f)-len(".html")], "{1} "+m[1])
		}
	}
}

// readable finds the texts among a script's literals: those of several words, and single ones with a capital letter.
var readable = regexp.MustCompile(`^([A-Z][a-z]+|(\{\d\}|\w+:?) \w.* .*|\w+ \w+)$`)

// unspoken are others, or texts that only pages in English have.
var unspoken = []string{"use strict", "notice bad", "Approved", "Rule failed", "The upload failed.",
	"End", "Enter", "Escape", "Files", "Tab"}

func (all *heard) addScripts(t *testing.T) {
	t.Helper()
	scripts := []string{"app.js", "attachments.js", "code.js", "composer.js", "confirm.js", "draft_notes.js",
		"drafts.js", "times.js"}
	for _, f := range append(scripts, forumModules...) {
		translation.Script(source(t, "gateway/web/static/"+f), func(s string) string {
			if readable.MatchString(s) && !slices.Contains(unspoken, s) {
				all.add(f, s)
			}
			return s
		})
	}
}

var (
	whole = regexp.MustCompile(`^([A-Z]|%s )[^\n]* [^\n]*([.?!…:]|\.%s|\. %s)$`)
	title = regexp.MustCompile(`^([A-Z]|for |until |\d+ )[a-z]+( [a-z-]+)*$`)
)

// addSources adds the sentences among a package's constants, and what may be titles of pages.
func (all *heard) addSources(t *testing.T, dir string) {
	t.Helper()
	hasTitles := strings.HasPrefix(dir, "gateway/") && dir != "gateway/edge"
	for _, f := range sourceFiles(t, filepath.Join(dir, "*.go")) {
		if strings.HasSuffix(f, "_test.go") || strings.HasSuffix(f, "_templ.go") || slices.Contains(forPrograms, f) {
			continue
		}
		tree, err := parser.ParseFile(token.NewFileSet(), f, source(t, f), 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(tree, func(n ast.Node) bool {
			e, _ := n.(ast.Expr)
			text, ok := constant(e)
			for p := range strings.SplitSeq(strings.Trim(text, "\n"), "\n\n") { // mails have paragraphs
				says := whole.MatchString(p) || hasTitles && title.MatchString(p)
				if ok && says && !slices.Contains(unsaid, p) {
					*all = append(*all, shaped(f, p))
				}
			}
			return !ok
		})
	}
}

// constant returns a text that stands in a source, also one in several parts.
func constant(e ast.Expr) (string, bool) {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, err := strconv.Unquote(e.Value)
		return text, e.Kind == token.STRING && err == nil
	case *ast.BinaryExpr:
		one, ok := constant(e.X)
		two, also := constant(e.Y)
		return one + two, ok && also
	}
	return "", false
}

var verbs = regexp.MustCompile(`%[a-z]`)

// shaped numbers the places of a format.
func shaped(where, format string) sentence {
	n := 0
	s := sentence{where: where, english: verbs.ReplaceAllStringFunc(format, func(string) string {
		n++
		return "{" + strconv.Itoa(n) + "}"
	})}
	s.english = strings.ReplaceAll(s.english, "%%", "%")
	if n > 0 {
		s.shape = regexp.MustCompile("^" + verbs.ReplaceAllString(regexp.QuoteMeta(format), ".+") + "$")
	}
	return s
}

// allSources is everything that says something to people, the rules among it.
func allSources(t *testing.T) string {
	t.Helper()
	var all strings.Builder
	for _, pattern := range []string{"domain/*.go", "actors/*/*.go", "gateway/*/*.go", "gateway/web/static/*.js",
		"plugins/rules/*/*.[ch]", "plugins/rules/*/config.json", "node/backpressure/*.go", "node/images/disk_space.go",
		"node/health/*.go", "internal/delivery/chat/message.go",
		"test/compat/testdata/916abab/guests/spam.wasm", // a configured rule keeps its version and its messages
		"internal/rules/conditions/catalog.go", "node/rollout/preview.go", "node/workers/pool.go",
		"node/explanations/*.go"} {
		for _, f := range sourceFiles(t, pattern) {
			all.WriteString(source(t, f))
		}
	}
	return regexp.MustCompile(`" \+\s+"`).ReplaceAllString(strings.ReplaceAll(all.String(), `\"`, `"`), "")
}

// sourceFiles lists sources by their paths in the repository.
func sourceFiles(t *testing.T, pattern string) []string {
	t.Helper()
	all, err := filepath.Glob(filepath.Join("../..", pattern))
	if err != nil || len(all) == 0 {
		t.Fatal(pattern, err)
	}
	for i := range all {
		all[i] = strings.TrimPrefix(filepath.ToSlash(all[i]), "../../")
	}
	return all
}

func source(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("../..", file))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
