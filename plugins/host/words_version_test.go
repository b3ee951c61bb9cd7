package host_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/host"
	"ticketing/test/testutil/hosttest"
)

// hostAt returns a host in a cluster whose format the test can raise.
func hostAt(t *testing.T, format *int, modules ...[]byte) *host.Host {
	t.Helper()
	return hostWith(t, host.Options{Format: func() int { return *format }}, modules...)
}

// Until the upgrade, decisions are those that the previous release can replay. Then a running judge switches, and the
// decisions from both sides replay with the same fuel, also with a list that is stored apart.
func TestWordsVersionFollowsClusterFormat(t *testing.T) {
	format, list := 5, []byte("sik")
	h := hostAt(t, &format, hosttest.Probe, list)
	digest, _ := domain.DigestOf(list).MarshalText()
	rule := uploaded("probe", hosttest.Probe, fmt.Sprintf(`{"match": [{"words": %q}], "regex": [["\\bçok"]]}`, digest))
	j := openIn(t, h, ruleSet(7, rule))
	items := []*domain.Item{titled("match 0", "çok sık"), titled("regex 0", "çok sık")}
	var stored []domain.RuleOutcome
	for i, want := range []struct {
		format int
		words  uint8
		found  bool
	}{{5, 2, true}, {5, 2, false}, {6, 3, false}, {6, 3, true}} {
		format = want.format
		o := j.Judge(items[i%2], nil).Outcomes[0]
		if o.Failure != "" || o.Words != want.words || (int32(o.Code) != -1) != want.found {
			t.Errorf("%s at format %d: %+v", items[i%2].Title, format, o)
		}
		stored = append(stored, o)
	}
	for i, o := range stored {
		if r, err := h.Replay(t.Context(), items[i%2], o, rule.Config, nil); err != nil || !r.SameFuel {
			t.Errorf("decision %d: %+v, %v", i, r, err)
		}
	}
	if _, instances := h.Holds(); instances != 1 {
		t.Errorf("%d instances are running", instances)
	}
	stored[0].Words = 200
	r, err := h.Replay(t.Context(), items[0], stored[0], rule.Config, nil)
	if err != nil || r.Same || !strings.Contains(r.Note, "newer release") {
		t.Errorf("a version from the future: %+v, %v", r, err)
	}
}

func TestPunctuationIsWidenedOnlyInOldDecisions(t *testing.T) {
	format := domain.Format9
	h := hostAt(t, &format, hosttest.Probe)
	rule := uploaded("probe", hosttest.Probe, `{"match": [{"words": ["！"], "disguised": true}]}`)
	j := openIn(t, h, ruleSet(7, rule))
	plain := titled("match 0", "Great to see you!")
	old := j.Judge(plain, nil).Outcomes[0]

	format = domain.Format10
	now := j.Judge(plain, nil).Outcomes[0]
	typed := j.Judge(titled("match 0", "すごい！"), nil).Outcomes[0]
	if int32(old.Code) == -1 || int32(now.Code) != -1 || int32(typed.Code) == -1 {
		t.Errorf("before the upgrade: %+v\nafter it: %+v\nas typed: %+v", old, now, typed)
	}

	for _, o := range []domain.RuleOutcome{old, now} {
		if r, err := h.Replay(t.Context(), plain, o, rule.Config, nil); err != nil || !r.Same || !r.SameFuel {
			t.Errorf("the replay of version %d: %+v, %v", o.Words, r, err)
		}
	}
}

// Rules store hashes and folded texts, so an upgrade must not change them.
func TestHashesSurviveTheUpgrade(t *testing.T) {
	format := 5
	j := openIn(t, hostAt(t, &format, hosttest.Ask), ruleSet(1, uploaded("ask", hosttest.Ask, "")))
	answers := func() (all string) {
		for _, text := range []string{"کتاب ۱۴۰۳", "Ёлка κόσμος ş", "Größe ™", "PLAIN"} {
			for _, title := range []string{"folded", "hash", "similar"} {
				o := one(t, j, titled(title, text), nil)
				if o.Failure != "" || o.Abstain {
					t.Fatalf("%s: %+v", title, o)
				}
				all += fmt.Sprintln(o.Detail, o.Code)
			}
		}
		return all
	}
	before := answers()
	if format = 6; answers() != before {
		t.Errorf("before the upgrade:\n%s\nafter:\n%s", before, answers())
	}
}

// A plugin whose golden tests expect the old matching keeps running. Only uploading it again is refused.
func TestOldGoldenTestsKeepPassing(t *testing.T) {
	manifest, _, _ := strings.Cut(goldenTests, `"golden"`)
	module, err := abi.AppendManifest(hosttest.Ask, []byte(manifest+`"golden": [{"name": "dotless",
		"config": {"match": [["sik"]]}, "item": {"title": "hits", "text": "sık"}, "want": {"labels": ["aA"]}}]}`))
	if err != nil {
		t.Fatal(err)
	}
	format := 5
	h := hostAt(t, &format, module)
	if faults, err := h.Probe(t.Context(), domain.DigestOf(module)); err != nil || faults != nil {
		t.Errorf("an upload before the upgrade: %+v, %v", faults, err)
	}
	format = 6
	h = hostAt(t, &format, module)
	if err := h.Prepare(t.Context(), ruleSet(1, uploaded("old", module, ""))); err != nil {
		t.Errorf("a restart after the upgrade: %v", err)
	}
	if faults, err := h.Probe(t.Context(), domain.DigestOf(module)); err != nil || len(faults) != 1 {
		t.Errorf("an upload after the upgrade: %+v, %v", faults, err)
	}
}

// Merging letters can make more words endings of each other than a list may have. A stored list must still load.
func TestListAtItsLimitStillLoads(t *testing.T) {
	var plain, dotted []string
	for n := range 100 {
		plain, dotted = append(plain, strings.Repeat("е", n+1)), append(dotted, strings.Repeat("ё", n+1))
	}
	config, _ := json.Marshal(map[string]any{"match": [][]string{plain, dotted}})
	if err := newHost(t, hosttest.Probe).Prepare(t.Context(),
		ruleSet(1, uploaded("r", hosttest.Probe, string(config)))); err != nil {
		t.Error(err)
	}
}
