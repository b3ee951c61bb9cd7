// Package architecture enforces the import rules and the conventions of the source code.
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

// usableLayers narrows that down for the folders that must stay independent of some earlier ones.
var usableLayers = map[string][]string{
	"":             {"domain"},
	"domain":       {},
	"api":          {"domain"},
	"internal":     {"domain", "api"},
	"config":       {"domain", "internal"},
	"client":       {"domain", "api"},
	"runtime":      {"domain", "internal", "config"},
	"actors":       {"domain", "internal", "config", "runtime"},
	"plugins":      {"domain", "internal", "config", "client"},
	"integrations": {},
	"gateway":      {"docs", "domain", "api", "internal", "integrations"},
	"examples":     {"domain", "client"},
	"cmd": {"domain", "api", "internal", "config", "client", "plugins", "gateway", "node", "bench",
		"examples"},
	"deploy": {},
}

// innerOrder lists the subfolders of a layer from the bottom up. None may import a later one. "*" stands for all that
// are not named, and "" for the layer's own package.
var innerOrder = map[string][]string{
	"runtime": {"wire", "pairs", "store", "peer", "replica", "shard", "system", "*"},
	"gateway": {"openapi", "certificate", "translation", "edge", "widget", "web", "*", ""},
	"node":    {"*", ""},
}

// libraryOwners lists the only packages that may import a third-party module.
var libraryOwners = map[string][]string{
	"github.com/asynkron/protoactor-go":     {"runtime/system"},
	"google.golang.org/grpc":                {"runtime/system", "runtime/peer"},
	"github.com/tetratelabs/wazero":         {"plugins"},
	"github.com/evanw/esbuild":              {"plugins/authoring"},
	"github.com/santhosh-tekuri":            {"plugins/host/schema"},
	"github.com/hashicorp/raft":             {"runtime/replica"},
	"github.com/valyala/fasthttp":           {"gateway", "bench"},
	"github.com/mholt/acmez":                {"gateway/certificate"},
	"github.com/go-webauthn/webauthn":       {"gateway/account"},
	"github.com/golang-jwt/jwt":             {"gateway", "test/testutil"},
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
	"github.com/klauspost/compress":       {"node/backup", "plugins/host", "test/compat/fixtures"},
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
		if reason := refused(rel, target); reason != "" && !strings.HasSuffix(path, "_test.go") {
			t.Errorf("%s imports %s: %s", path, target, reason)
		}
	}
}

// refused returns why a package may not import a target; empty if it may.
func refused(from, target string) string {
	for mod, users := range libraryOwners {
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

	fromTop, _, _ := strings.Cut(from, "/")
	targetTop, _, _ := strings.Cut(target, "/")
	if fromTop == targetTop {
		if innerRank(target) > innerRank(from) {
			return "it comes later in the order inside " + fromTop
		}
		return ""
	}
	if usable, limited := usableLayers[fromTop]; limited && !slices.Contains(usable, targetTop) {
		return fromTop + " must stay independent of " + targetTop
	}
	return ""
}

// innerRank returns the position of a package in its layer's innerOrder, or -1 if the layer has none.
func innerRank(path string) int {
	top, rest, _ := strings.Cut(path, "/")
	subfolder, _, _ := strings.Cut(rest, "/")
	if rank := slices.Index(innerOrder[top], subfolder); rank >= 0 {
		return rank
	}
	return slices.Index(innerOrder[top], "*")
}

// layer returns the position of a package's top-level folder in layers, or -1.
func layer(path string) int {
	top, _, _ := strings.Cut(path, "/")
	return slices.Index(layers, top)
}

func TestUsableLayersAreEarlierLayers(t *testing.T) {
	for from, targets := range usableLayers {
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

func TestImportRulesRejectViolations(t *testing.T) {
	for _, tc := range [][2]string{
		{"actors/posts", "github.com/tetratelabs/wazero"}, {"gateway", "ticketing/actors/posts"},
		{"domain", "github.com/fxamacker/cbor/v2"},
		{"internal/delivery/mail", "ticketing/config"}, {"plugins/host", "ticketing/test/testutil/checkout"},
		{"node/rollout", "ticketing/node"},
		{"plugins/host", "ticketing/runtime/store"}, {"runtime/shard", "ticketing/actors/posts"},
		{"gateway", "github.com/asynkron/protoactor-go/actor"},
		{"runtime/store", "ticketing/runtime/shard"}, {"nowhere", "ticketing"},
		{"gateway/edge", "ticketing/gateway/web"}, {"gateway/web", "ticketing/gateway/tickets"},
	} {
		if refused(tc[0], tc[1]) == "" {
			t.Errorf("%q may import %q", tc[0], tc[1])
		}
	}
	if reason := refused("node", "ticketing/actors/posts"); reason != "" {
		t.Error(reason)
	}
}
