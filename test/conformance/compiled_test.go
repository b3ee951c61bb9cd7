package conformance_test

import (
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/test/conformance"
	"ticketing/test/testutil/toolchain"
)

// C is the reference for the results that must be equal in every language.
func TestCompiledGuests(t *testing.T) {
	toolchain.Need(t)
	testGuests(t, []string{"c", "rust", "assemblyscript"}, func(t *testing.T, lang string, g guest) {
		if lang == "c" {
			return
		}
		g.logsFailures(t, map[string]string{"rust": "src/lib.rs:", "assemblyscript": "assembly/index.ts:"}[lang])
		g.handlesLargeValues(t)
		g.parsesJSON(t)
		if lang == "assemblyscript" {
			if o := g.start(t).order("Math.random", "x"); o.Failure == "" || !g.logged("use random()") {
				t.Errorf("Math.random() must fail with advice: %+v", o)
			}
		}
	})
}

func TestRustWithoutStd(t *testing.T) {
	toolchain.Need(t)
	g := newGuest(t, toolchain.Build(t, toolchain.Project(t, "rust", "rust-no-std")))
	r := g.start(t)
	for _, c := range conformance.Cases() {
		if c.Title == "everything" {
			g.compare(t, c, r.order(c.Title, c.Text))
		}
	}
	for _, c := range []struct {
		command, text string
		want          int32
	}{
		{"whole", strings.Repeat("x", 16), 16}, {"whole", strings.Repeat("x", 17), int32(abi.TooBig)},
		{"match_all", "alpha beta alpha", 3}, {"folded", "ＡＢ", 2},
		{"kv_get", "x", int32(abi.NoEntry)}, {"kv_put", "a value", 0}, {"kv_get", "x", 7},
		{"condition", "a CASINO", 6}, {"condition", "a castle", 0}, {"rule_text", "x", 4},
	} {
		if o := r.order(c.command, c.text); o.Failure != "" || int32(o.Code) != c.want {
			t.Errorf("%s %q: %+v, want code %d", c.command, c.text, o, c.want)
		}
	}
	g.logsFailures(t, "src/lib.rs:")
}

// logged reports whether a line of the rule's log contains all the parts.
func (g guest) logged(parts ...string) bool {
	return slices.ContainsFunc(g.host.Logs("conformance", 100), func(l domain.RuleLog) bool {
		return !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(l.Text, part) })
	})
}

// logsFailures checks that a panic logs its message and source location, even if the message is too long for a line.
func (g guest) logsFailures(t *testing.T, file string) {
	t.Helper()
	g.start(t).order("trap", "Grüße")
	g.start(t).order("trap", strings.Repeat("😀", 2000))
	if !g.logged("as ordered: Grüße", file) || !g.logged("as ordered: 😀😀") || g.logged("\ufffd") {
		t.Errorf("the log is %+v", g.host.Logs("conformance", 100))
	}
}

// handlesLargeValues covers values that exceed the SDK's first buffer or the host's limits.
func (g guest) handlesLargeValues(t *testing.T) {
	t.Helper()
	r := g.start(t)
	author := domain.NewID(1, time.Unix(1_767_268_800, 0), 3)
	for _, c := range []struct {
		command, text string
		code          uint32
		detail        string
	}{
		{"text", strings.Repeat("世", 400), 1200, strings.Repeat("世", abi.MaxDetail/3)},
		{"last match", strings.Repeat("alpha ", 300), 299 * 6, ""},
		{"folded", strings.Repeat("㍿", 500), 6000, strings.Repeat("株式会社", 85) + "株"},
		{"kv_put", strings.Repeat("v", abi.MaxValue), 0, ""},
		{"kv_get", "x", abi.MaxValue, strings.Repeat("v", abi.MaxDetail)},
		{"absent", "x", 0, ""},
		{"author", "x", 32, hex.EncodeToString(author[:])},
	} {
		if o := r.order(c.command, c.text); o.Failure != "" || o.Code != c.code || o.Detail != c.detail {
			t.Errorf("%s: %+v, want code %d and detail %q", c.command, o, c.code, c.detail)
		}
	}
	if o := r.order("labels", "x"); len(o.Labels) != abi.MaxLabels || o.LabelScores[7] != 7 {
		t.Errorf("40 labels: %+v", o)
	}
	_, err := g.host.Open(t.Context(), domain.RuleSet{Rules: []domain.Rule{
		{Name: "conformance", Active: domain.DigestOf(g.module), Config: []byte(`{"accept": 2}`)},
	}})
	if err == nil || !strings.Contains(err.Error(), "accept must be 1") {
		t.Errorf("a rejected configuration must give the rule's reason: %v", err)
	}
}

// parsesJSON checks random documents, and that damaged ones never hang the parser or make it read out of bounds.
func (g guest) parsesJSON(t *testing.T) {
	t.Helper()
	const seed = 44
	r, random := g.start(t), rand.New(rand.NewPCG(seed, 0))
	for range 300 {
		source, want := randomJSON(random, 3)
		if o := r.order("json", source); o.Failure != "" || o.Detail != want {
			t.Fatalf("seed %d, %s: got %q %s, want %q", seed, source, o.Detail, o.Failure, want)
		}
		cut := random.IntN(len(source))
		damaged := strings.ToValidUTF8(source[:cut]+source[cut+1:], "")
		if o := r.order("json", damaged); o.Failure != "" && o.Failure != "trap: unreachable" {
			t.Fatalf("seed %d, %s: %s", seed, damaged, o.Failure)
		}
	}
}

// randomJSON returns a document, and the guests' description of it: each value or key in parentheses, with strings
// decoded and fractions multiplied by four.
func randomJSON(random *rand.Rand, depth int) (source, description string) {
	space := func() string { return []string{"", "", " ", "\n\t"}[random.IntN(4)] }
	switch kind := random.IntN(4 + min(depth, 1)*4); kind {
	case 0:
		source, description = randomString(random)
	case 1:
		source = strconv.FormatInt(int64(random.Uint64())>>random.IntN(64), 10)
		description = source
	case 2:
		n := random.IntN(2000) - 1000
		source, description = fmt.Sprintf([]string{"%.2f", "%e"}[n&1], float64(n)/4), strconv.Itoa(n)
	case 3:
		source = []string{"true", "false", "null"}[random.IntN(3)]
		description = strings.TrimPrefix(source, "null")
	default:
		var members []string
		for range random.IntN(4) {
			var key string
			if kind%2 == 0 {
				quoted, decoded := randomString(random)
				key, description = space()+quoted+space()+":", description+"("+decoded+")"
			}
			value, described := randomJSON(random, depth-1)
			members, description = append(members, key+value), description+described
		}
		source = fmt.Sprintf([]string{"{%s}", "[%s]"}[kind%2], strings.Join(members, ",")+space())
	}
	return space() + source + space(), "(" + description + ")"
}

func randomString(random *rand.Rand) (quoted, decoded string) {
	pieces := [][2]string{{"a", "a"}, {"é😀", "é😀"}, {`\"`, `"`}, {`\\`, `\`}, {`\/`, "/"}, {`\n\t`, "\n\t"},
		{`\u00E9`, "é"}, {`\ud83d\ude00`, "😀"}, {`\ud83dx`, "\ufffdx"}, {",:", ",:"}, {"]}", "]}"}, {"[{ ", "[{ "}}
	for range random.IntN(4) {
		piece := pieces[random.IntN(len(pieces))]
		quoted, decoded = quoted+piece[0], decoded+piece[1]
	}
	return `"` + quoted + `"`, decoded
}
