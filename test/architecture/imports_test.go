// Package architecture enforces the import rules, and checks that the binary also compiles for macOS. To allow a new
// dependency, change the tables first, in a separate commit.
package architecture

import (
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// layers are the top-level folders. Code may import only from its own folder and from earlier ones, so there are no
// cycles between folders. "" is the root package, which holds the released names for other modules.
var layers = []string{"docs", "domain", "api", "internal", "config", "client", "runtime", "actors", "plugins",
	"integrations", "gateway", "node", "bench", "examples", "cmd", "deploy", "test", ""}

// arrows narrows that down: it lists what a folder may import besides its own subfolders, by path prefix. The row with
// the longest prefix applies.
var arrows = map[string][]string{
	"":       {"domain"},
	"domain": {},
	"api":    {"domain"},
	"client": {"domain", "api"},
	"config": {"domain", "internal/text/lists", "internal/text/nearest", "internal/textfile"},

	"internal/pages/accent": {},
	"internal/auditlog":     {"domain", "api"},
	"internal/rules/conditions": {"domain", "internal/text/langdetect", "internal/text/lists", "internal/text/nearest",
		"internal/text/words", "internal/rules/rulefield", "internal/rules/ruleitem"},
	"internal/rules/ruleitem":     {"domain", "internal/text/hypertext", "internal/text/locale", "internal/text/markdown"},
	"internal/rules/goldenfile":   {"domain", "internal/textfile"},
	"internal/rules/rulefield":    {"domain"},
	"internal/benchsite":          {"domain", "api"},
	"internal/delivery/chat":      {"domain", "internal/secretbox"},
	"internal/freeport":           {},
	"internal/hugepages":          {},
	"internal/gofun":              {},
	"internal/images/imaging":     {"domain", "internal/images/pdq"},
	"internal/images/hashlist":    {"domain", "internal/textfile"},
	"internal/importer":           {"domain", "api", "internal/textfile"},
	"internal/importer/labels":    {"domain", "internal/textfile", "internal/importer/youtube"},
	"internal/importer/upload":    {"domain", "api", "internal/importer", "internal/pages/pageurl", "internal/text/hypertext"},
	"internal/images/logo":        {"domain"},
	"internal/logredact":          {},
	"internal/pages/manual":       {},
	"internal/rules/namecheck":    {"domain"},
	"internal/delivery/mail":      {"domain"},
	"internal/models/localmodel":  {"domain", "internal/text/langdetect", "internal/text/letters", "internal/outbound"},
	"internal/models/modelclient": {"internal/outbound", "internal/models/localmodel", "internal/text/letters"},
	"internal/oidcclient":         {"domain"},
	"internal/outbound":           {},
	"internal/pages/pageurl":      {},
	"internal/images/pdq":         {"domain"},
	"internal/pemfile":            {"internal/textfile"},
	"internal/rules/presets":      {"domain", "internal/rules/ruleconfig"},
	"internal/raid":               {"domain", "internal/text/words", "internal/text/letters", "internal/images/hashlist"},
	"internal/rules/ruleconfig":   {"domain", "internal/text/lists", "internal/rules/conditions"},
	"internal/pages/schemaform":   {},
	"internal/secretbox":          {},
	"internal/text":               {"domain"},
	"internal/text/lists":         {"internal/textfile"},
	"internal/textfile":           {},
	"internal/trace":              {"domain"},
	"internal/rules/tuning":       {"domain", "api", "internal/estimate", "internal/rules/ruleconfig"},
	"internal/delivery/webhook":   {"domain", "api", "internal/delivery/chat", "internal/outbound"},

	"runtime/wire":    {"domain"},
	"runtime/store":   {"domain", "config"},
	"runtime/pairs":   {},
	"runtime/replica": {"domain", "config", "runtime/store", "runtime/pairs"},
	"runtime/peer":    {"domain", "config", "runtime/store", "internal/pemfile"},
	"runtime/shard":   {"domain", "config", "runtime/store", "runtime/replica", "runtime/wire"},
	"runtime/system":  {"domain", "config", "runtime/shard", "runtime/wire"},
	"actors": {"domain", "config", "runtime", "actors/totals", "internal/raid", "internal/text/words",
		"internal/text/markdown", "internal/text/letters", "internal/rules/conditions", "internal/rules/ruleitem"},
	"actors/audit":   {"domain", "runtime", "internal/auditlog"},
	"actors/hooks":   {"domain", "runtime", "internal/delivery/chat"},
	"actors/control": {"domain", "config", "runtime", "internal/rules/ruleconfig"},

	"plugins": {"domain", "config", "internal/text/lists", "internal/text/locale", "internal/text/nearest",
		"internal/textfile", "internal/text/words", "internal/rules/conditions", "internal/text/langdetect",
		"internal/text/letters", "internal/rules/rulefield", "internal/rules/ruleitem", "internal/rules/ruleconfig"},
	"plugins/trainer/encoder": {"domain", "plugins", "internal/models/localmodel"},
	"plugins/authoring": {"domain", "plugins", "internal/importer/labels", "internal/rules/ruleconfig", "internal/textfile",
		"internal/rules/ruleitem", "internal/rules/goldenfile"},

	"plugins/rulesync": {"domain", "client", "plugins", "internal/rules/conditions", "internal/rules/ruleconfig",
		"internal/text/lists", "internal/textfile"},

	"integrations": {},

	// The routes, and below them a package for each subject.
	"gateway":             {"domain", "api"},
	"gateway/openapi":     {},
	"gateway/certificate": {"internal/pemfile"},
	"gateway/translation": {"domain"},
	"gateway/edge": {"domain", "api", "internal/altcha", "internal/text/locale", "internal/textfile",
		"internal/logredact", "internal/secretbox"},
	"gateway/perspective": {"domain", "api", "gateway/edge", "internal/text/langdetect"},
	"gateway/web": {"domain", "api", "gateway/edge", "gateway/openapi", "gateway/translation", "internal/text/lists",
		"api", "internal/pages/accent", "internal/pages/pageurl", "docs", "internal/pages/manual", "internal/rules/conditions",
		"internal/text/words", "internal/text/markdown", "internal/text/highlight", "internal/pages/schemaform"},
	"gateway/account": handlers("gateway/translation", "internal/rules/namecheck", "internal/secretbox", "internal/logredact",
		"internal/text/words"),
	"gateway/adapters":    handlers("gateway/moderation", "internal/text/hypertext"),
	"gateway/audit":       handlers("internal/auditlog"),
	"gateway/branding":    handlers("internal/pages/accent", "internal/images/logo"),
	"gateway/syndication": handlers(),
	"gateway/builder": handlers("gateway/conditionform", "internal/rules/conditions", "internal/rules/namecheck",
		"internal/rules/ruleconfig", "internal/rules/ruleitem", "internal/text/lists", "internal/text/words"),
	"gateway/conditionform": handlers("internal/rules/conditions", "internal/text/words"),
	"gateway/investigations": handlers("gateway/builder", "gateway/conditionform", "internal/rules/conditions",
		"internal/text/words"),
	"gateway/cluster": handlers(),
	"gateway/content": handlers("internal/text/hypertext", "internal/text/locale", "internal/text/markdown",
		"internal/pages/pageurl", "internal/text/topic"),
	"gateway/embed": handlers("gateway/content", "gateway/translation", "gateway/widget",
		"internal/pages/pageurl", "internal/text/markdown"),
	"gateway/dashboard":    handlers("gateway/account", "gateway/notifications", "gateway/tickets", "internal/text/markdown"),
	"gateway/editor":       handlers("gateway/rules", "internal/rules/goldenfile"),
	"gateway/explanations": handlers("gateway/builder", "gateway/translation", "internal/rules/conditions"),
	"gateway/images":       handlers("gateway/account", "gateway/content"),
	"gateway/imports":      handlers("gateway/content", "internal/importer", "internal/pages/pageurl", "internal/textfile"),
	"gateway/integrations": handlers("gateway/account", "integrations/wordpress"),
	"gateway/export": handlers("internal/images/hashlist",
		"gateway/account", "gateway/content", "gateway/notifications", "internal/pages/pageurl",
		"internal/text/locale", "internal/text/markdown"),
	"gateway/learning":  handlers(),
	"gateway/models":    handlers(),
	"gateway/people":    handlers("gateway/account"),
	"gateway/policies":  handlers(),
	"gateway/sanctions": handlers(),
	"gateway/quality":   handlers("gateway/explanations", "gateway/statistics", "internal/text/markdown"),
	"gateway/recall":    handlers(),
	"gateway/rules": handlers("gateway/builder", "gateway/cluster", "internal/importer/labels", "internal/text/lists",
		"internal/text/locale", "internal/rules/ruleconfig", "internal/pages/schemaform", "internal/textfile",
		"gateway/explanations", "internal/rules/tuning", "internal/images/hashlist", "internal/rules/ruleitem"),
	"gateway/settings": handlers("internal/text/lists"),
	"gateway/spaces":   handlers("gateway/account", "internal/estimate", "internal/rules/presets"),
	"gateway/moderation": handlers("internal/text/hypertext", "internal/text/locale", "internal/text/topic",
		"internal/text/words", "internal/rules/ruleitem"),
	"gateway/sso": handlers("gateway/account", "internal/oidcclient", "internal/outbound",
		"internal/secretbox"),
	"gateway/statistics": handlers("internal/estimate", "internal/textfile"),
	"gateway/tickets": handlers("gateway/content", "gateway/explanations", "gateway/legalnotices", "internal/rules/conditions",
		"internal/text/markdown"),
	"gateway/legalnotices": handlers("gateway/account", "internal/pages/pageurl", "internal/text/markdown"),
	"gateway/webhooks":     handlers("internal/delivery/chat"),
	"gateway/widget":       {"domain", "gateway/edge", "gateway/translation"},

	"internal/importer/restore": {"domain", "api", "internal/textfile", "internal/text/markdown"},

	"gateway/notifications": handlers("gateway/account", "gateway/translation", "internal/text/markdown"),

	// The composition root, and its jobs, which do not import it.
	"node": {"domain", "config", "runtime", "actors", "plugins", "gateway", "internal/delivery/mail", "internal/pemfile",
		"api", "internal/rules/ruleconfig",
		"internal/models/localmodel", "internal/images/imaging", "internal/logredact",
		"internal/raid", "internal/trace", "internal/delivery/webhook", "internal/text/markdown", "internal/models/modelclient",
		"internal/outbound", "internal/hugepages"},
	"node/backpressure":  {"domain"},
	"node/backup":        {"domain", "config", "runtime", "actors", "node/images", "node/bucket"},
	"node/bucket":        {"config"},
	"node/clusterconfig": {"domain", "config", "runtime/peer"},
	"node/credentials":   {"domain", "runtime/shard", "actors/control", "actors/users", "gateway"},
	"node/expiry":        {"domain", "actors", "plugins/trainer/spam"},
	"node/health":        {"domain", "runtime/store", "actors/control", "internal/delivery/mail"},
	"node/hashlists":     {"domain", "actors/control", "internal/images/hashlist"},
	"node/jobs":          {"domain", "runtime/shard", "runtime/system", "actors", "internal/text/markdown", "node/images"},
	"node/images":        {"domain", "config", "runtime/store", "actors/moderation", "node/bucket"},
	"node/membership":    {"domain", "actors/control/placement"},
	"node/models": {"domain", "runtime/shard", "actors/moderation", "internal/models/modelclient", "internal/models/localmodel",
		"internal/secretbox", "internal/text/markdown"},
	"node/rollout": {"domain", "actors/control", "actors/moderation", "plugins", "internal/rules/ruleconfig",
		"internal/rules/conditions", "internal/rules/namecheck", "internal/rules/rulefield", "internal/text/nearest", "node/replay", "node/workers"},
	"node/replay":       {"domain", "internal/rules/conditions"},
	"node/workers":      {"domain"},
	"node/explanations": {"domain", "actors/moderation", "plugins/explain", "node/workers"},
	"node/investigations": {"domain", "actors/moderation", "plugins", "internal/rules/conditions", "node/replay",
		"node/workers"},
	"node/learner": {"domain", "actors/control", "actors/moderation", "plugins", "node/workers"},
	"node/tuner": {"domain", "api", "actors/control", "actors/moderation", "plugins", "internal/rules/conditions",
		"internal/rules/tuning", "node/replay", "node/workers"},

	"bench": {"domain", "config", "client", "node/clusterconfig", "internal/freeport", "internal/importer/youtube",
		"internal/benchsite", "plugins", "runtime/store"},
	"examples": {"domain", "client"},
	"cmd": {"api", "domain", "config", "client", "internal", "gateway", "plugins", "node", "bench", "examples/data",
		"examples/plugins"},
	"deploy": {},
	"test": {"domain", "config", "runtime", "actors", "plugins", "gateway", "client", "internal", "node",
		"api", "examples/plugins"},
}

// handlers returns what every package of HTTP handlers may import, and more.
func handlers(more ...string) []string {
	return append([]string{"domain", "api", "gateway/edge", "gateway/web"}, more...)
}

// foreign says who alone may import a third-party module.
var foreign = map[string][]string{
	"github.com/asynkron/protoactor-go":     {"runtime/system"},
	"google.golang.org/grpc":                {"runtime/system", "runtime/peer"},
	"github.com/tetratelabs/wazero":         {"plugins"},
	"github.com/evanw/esbuild":              {"plugins/authoring"},
	"github.com/santhosh-tekuri":            {"plugins/host"},
	"github.com/hashicorp/raft":             {"runtime/replica"},
	"github.com/valyala/fasthttp":           {"gateway", "bench"},
	"github.com/mholt/acmez":                {"gateway/certificate"},
	"github.com/go-webauthn/webauthn":       {"gateway/account"},
	"github.com/golang-jwt/jwt":             {"gateway", "test/testutil/fakeidp"},
	"github.com/coreos/go-oidc":             {"internal/oidcclient"},
	"github.com/wneessen/go-mail":           {"internal/delivery/mail"},
	"github.com/emersion/go-smtp":           {"test/testutil/mailtest"},
	"oras.land/oras-go":                     {"plugins/oci"},
	"github.com/spf13/cobra":                {"cmd/ticketing"},
	"github.com/yuin/goldmark":              {"internal/text/markdown", "internal/pages/manual"},
	"github.com/a-h/templ":                  {"gateway/content", "gateway/web"},
	"github.com/alecthomas/chroma":          {"internal/text/highlight"},
	"github.com/blevesearch/snowballstem":   {"internal/text/words"},
	"github.com/microcosm-cc/bluemonday":    {"internal/text/markdown"},
	"github.com/KimMachineGun/automemlimit": {"cmd/ticketing", "node"},
	"github.com/RadhiFadlillah/whatlanggo":  {"internal/text/langdetect"},
	"github.com/knadh/koanf":                {"config"},
	"github.com/cockroachdb/pebble": {"runtime", "actors/query", "node", "bench",
		"test/contract", "test/cluster", "test/testutil/storetest"},
	"github.com/anishathalye/porcupine":   {"test/cluster"},
	"pgregory.net/rapid":                  {"test/model"},
	"golang.org/x/mod":                    {"internal/auditlog"},
	"github.com/minio/minio-go":           {"node/bucket", "test/testutil/seaweedfs"},
	"filippo.io/age":                      {"node/backup", "cmd/ticketing"},
	"github.com/klauspost/compress":       {"node/backup", "test/compat/fixtures"},
	"github.com/golang/snappy":            {"runtime/wire"},
	"go.opentelemetry.io/otel":            {"gateway", "internal/trace"},
	"github.com/prometheus/client_golang": {"gateway", "cmd/ticketing", "node"},
}

const module = "ticketing"

func TestImportRules(t *testing.T) {
	root := filepath.Join("..", "..")
	files := 0
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (strings.HasPrefix(d.Name(), ".git") || d.Name() == "testdata" ||
			path == filepath.Join(root, "bench", "peers")) {
			return filepath.SkipDir
		}
		if !strings.HasSuffix(path, ".go") {
			return nil
		}
		files++
		check(t, root, path)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if files < 50 {
		t.Fatalf("only %d files were looked at", files)
	}
}

func check(t *testing.T, root, path string) {
	t.Helper()
	f, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ImportsOnly)
	if err != nil {
		t.Fatal(err)
	}
	rel, err := filepath.Rel(root, filepath.Dir(path))
	if err != nil {
		t.Fatal(err)
	}
	if rel = filepath.ToSlash(rel); rel == "." {
		rel = ""
	}
	for _, spec := range f.Imports {
		target, err := strconv.Unquote(spec.Path.Value)
		if err != nil {
			t.Fatal(err)
		}
		if target == module && !within(rel, "test/compat/names") {
			t.Errorf("%s imports the root package, which is for other modules: import ticketing/domain", path)
		}
		if reason := refused(rel, target); reason != "" && !strings.HasSuffix(path, "_test.go") {
			t.Errorf("%s imports %s: %s", path, target, reason)
		}
	}
}

// refused returns why a package may not import a target; empty if it may.
func refused(from, target string) string {
	for mod, users := range foreign {
		if within(target, mod) && !anyWithin(from, users) {
			return "only " + strings.Join(users, ", ") + " may"
		}
	}
	if !within(target, module) {
		if from == "domain" && strings.Contains(strings.Split(target, "/")[0], ".") {
			return "the domain imports the standard library only"
		}
		return ""
	}
	target = strings.TrimPrefix(strings.TrimPrefix(target, module), "/")
	if layer(target) > layer(from) || layer(from) < 0 {
		return "folders may import only those before them in the list of layers"
	}
	var allowed []string
	row := ""
	for folder, list := range arrows {
		if within(from, folder) && len(folder) >= len(row) {
			allowed, row = list, folder
		}
	}
	if allowed == nil {
		return "the package " + from + " has no row in the table"
	}
	if !anyWithin(target, allowed) && !within(target, row) {
		return "no arrow leads there"
	}
	return ""
}

// layer returns the position of a package's top-level folder in layers, or -1.
func layer(path string) int {
	top, _, _ := strings.Cut(path, "/")
	return slices.Index(layers, top)
}

// The table of arrows cannot permit what the layers forbid.
func TestArrowsFollowTheLayers(t *testing.T) {
	for from, targets := range arrows {
		for _, target := range targets {
			if layer(target) < 0 || layer(target) > layer(from) {
				t.Errorf("%s may import %s, which is not in an earlier layer", from, target)
			}
		}
	}
}

func within(path, prefix string) bool { return path == prefix || strings.HasPrefix(path, prefix+"/") }

func anyWithin(path string, prefixes []string) bool {
	for _, p := range prefixes {
		if within(path, p) {
			return true
		}
	}
	return false
}

// TestImportRulesRejectViolations proves that the check can fail.
func TestImportRulesRejectViolations(t *testing.T) {
	for _, tc := range [][2]string{
		{"actors/posts", "github.com/tetratelabs/wazero"}, {"gateway", "ticketing/actors/posts"},
		{"domain", "github.com/fxamacker/cbor/v2"},
		{"internal/delivery/mail", "ticketing/config"}, {"plugins/host", "ticketing/test/testutil/checkout"},
		{"node/rollout", "ticketing/node"},
		{"plugins/host", "ticketing/runtime/store"}, {"runtime/shard", "ticketing/actors/posts"},
		{"gateway", "github.com/asynkron/protoactor-go/actor"},
		{"runtime/store", "ticketing/runtime/shard"}, {"nowhere", "ticketing"},
	} {
		if refused(tc[0], tc[1]) == "" {
			t.Errorf("%q may import %q", tc[0], tc[1])
		}
	}
	if reason := refused("node", "ticketing/actors/posts"); reason != "" {
		t.Error(reason)
	}
}
