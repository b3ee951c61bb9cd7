package node

import (
	"cmp"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/plugins/rules"
)

func TestLocalModelFollowsAllowAds(t *testing.T) {
	t.Parallel()
	n := openWithModel(t, vfs.NewMem())
	for slug, config := range map[string]string{"market": `{"allow_ads": true}`, "chess": `{}`} {
		space := domain.CreateSpace{By: rollout.System, Space: domain.Space{Slug: slug, Name: slug}}
		if _, err := n.spaces.CreateSpace(t.Context(), space); err != nil {
			t.Fatal(err)
		}

		rule := domain.SetRule{By: rollout.System, Name: "spam", Active: rules.Named("spam").Digest}
		rule.Config = []byte(config)
		if _, err := n.control.SetSpaceRule(t.Context(), slug, rule); err != nil {
			t.Fatal(err)
		}
	}

	for _, tc := range []struct {
		space, text string
		want        domain.Action
	}{
		{"market", "A bicycle :spam", domain.ActionAllow},
		{"market", "A bicycle :spam :insult", domain.ActionHold},
		{"chess", "A bicycle :spam", domain.ActionHold},
		{domain.FirstSpace, "A bicycle :spam", domain.ActionHold},
	} {
		for _, keep := range []bool{false, true} {
			text := domain.OutsideText{Space: tc.space, Key: tc.text, Writer: tc.text, Text: tc.text}
			v := verdictAfterModel(t, n, domain.JudgeText{Rev: 1, Text: text, Keep: keep})
			if v.Action != tc.want {
				t.Errorf("%q in %q, stored: %t: %+v", tc.text, tc.space, keep, v)
			}
		}
	}
}

// verdictAfterModel repeats a check until its verdict includes the local model's answer.
func verdictAfterModel(t *testing.T, n *Node, text domain.JudgeText) (v domain.Verdict) {
	t.Helper()
	texts := []domain.JudgeText{text}
	var first domain.ID // stored content gets a second decision
	eventually(t, "the model has answered", func() bool {
		verdicts, err := n.moderation.Judge(t.Context(), domain.Meta{At: time.Now()}, texts)
		if err != nil {
			t.Fatal(err)
		}

		n.Services().Models.CompleteChecks(t.Context(), texts, verdicts)
		v = verdicts[0]
		first = cmp.Or(first, v.Decision)
		return v.ModelResult != "" || (text.Keep && v.Decision != first)
	})
	return v
}
