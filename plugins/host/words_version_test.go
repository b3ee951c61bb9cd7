package host_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
	"ticketing/plugins/host"
	"ticketing/test/testutil/hosttest"
)

// openWithWords returns a judge that uses a version of text matching.
func openWithWords(t *testing.T, h *host.Host, v words.Version, rule domain.Rule) domain.Judge {
	t.Helper()
	j, err := h.OpenWithWords(t.Context(), ruleSet(0, rule), v)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(j.Close)
	return j
}

// Decisions replay with their own version of text matching and the same fuel, also with a list that is stored apart.
func TestReplayFollowsTheWordsVersion(t *testing.T) {
	list := []byte("sik")
	h := hostWith(t, host.Options{}, hosttest.Probe, list)
	digest, _ := domain.DigestOf(list).MarshalText()
	rule := uploaded("probe", hosttest.Probe, fmt.Sprintf(`{"match": [{"words": %q}], "regex": [["\\bçok"]]}`, digest))
	items := []*domain.Item{titled("match 0", "çok sık"), titled("regex 0", "çok sık")}
	var stored []domain.RuleOutcome
	for i, want := range []struct {
		words words.Version
		found bool
	}{{words.V2, true}, {words.V2, false}, {words.V3, false}, {words.V3, true}} {
		o := openWithWords(t, h, want.words, rule).Judge(items[i%2], nil).Outcomes[0]
		if o.Failure != "" || words.Version(o.Words) != want.words || (int32(o.Code) != -1) != want.found {
			t.Errorf("%s in version %d: %+v", items[i%2].Title, want.words, o)
		}
		stored = append(stored, o)
	}
	for i, o := range stored {
		if r, err := h.Replay(t.Context(), items[i%2], o, rule.Config, nil); err != nil || !r.SameFuel {
			t.Errorf("decision %d: %+v, %v", i, r, err)
		}
	}
	stored[0].Words = 200
	r, err := h.Replay(t.Context(), items[0], stored[0], rule.Config, nil)
	if err != nil || r.Same || !strings.Contains(r.Note, "newer release") {
		t.Errorf("a version from the future: %+v, %v", r, err)
	}
}

func TestPunctuationIsWidenedOnlyInOldDecisions(t *testing.T) {
	h := hostWith(t, host.Options{}, hosttest.Probe)
	rule := uploaded("probe", hosttest.Probe, `{"match": [{"words": ["！"], "disguised": true}]}`)
	plain := titled("match 0", "Great to see you!")
	old := openWithWords(t, h, words.V5, rule).Judge(plain, nil).Outcomes[0]

	j := openIn(t, h, ruleSet(7, rule))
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
	h := hostWith(t, host.Options{}, hosttest.Ask)
	answers := func(v words.Version) (all string) {
		j := openWithWords(t, h, v, uploaded("ask", hosttest.Ask, ""))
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
	if before, after := answers(words.V2), answers(words.Newest); after != before {
		t.Errorf("before the upgrade:\n%s\nafter:\n%s", before, after)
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

	h := hostWith(t, host.Options{}, module)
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
