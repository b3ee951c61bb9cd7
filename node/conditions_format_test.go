package node

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/node/rollout"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/rulesets"
	"ticketing/test/testutil/shortrun"
)

// Release bfddd1e7 stored conditions with flaws, ran them in another module, and recorded no handles.
func TestConditionsOfAnEarlierRelease(t *testing.T) {
	shortrun.Skip(t, "opens and upgrades released data")
	t.Parallel()
	n, ctx := openReleasedData(t, unpackReleasedData(t, "bfddd1e7-alone")), t.Context()
	poll.Until(t, "the rule runs the new module", func() bool {
		r, err := n.Services().RuleEditor.Conditions(ctx, "")
		return err == nil && r.Active == rules.Named(domain.ConditionsRule).Digest
	})

	change := func(rules ...string) domain.SaveConditions {
		return domain.SaveConditions{By: rollout.System, IfMatch: domain.AnyMatch,
			Config: []byte(`{"rules":[` + strings.Join(rules, ",") + `]}`)}
	}
	const (
		flawed  = `{"name":"old","action":"flag","when":{"field":"text","op":"matches","value":"casino|"}}`
		plain   = `{"name":"plain","when":{"field":"text","op":"contains","value":"zebra"}}`
		comment = `{"name":"comment","when":{"field":"text","op":"matches","value":"okapi(?#rare)"}}`
		handle  = `{"name":"handle","when":{"field":"author.handle","op":"matches","value":"."}}`
	)
	set, err := n.control.RuleSet(ctx)
	if err == nil { // past the checks, as that release did
		_, err = n.control.SaveConditions(ctx, control.SaveConditions{SaveConditions: change(flawed),
			Prepared: set.Generation})
	}
	if err != nil {
		t.Fatal(err)
	}
	save := func(want domain.Kind, rules ...string) {
		t.Helper()
		if _, err := n.Services().RuleEditor.SaveConditions(ctx, change(rules...)); domain.KindOf(err) != want {
			t.Fatalf("%s: got %v, want %v", rules, err, want)
		}
	}
	save(domain.OK, flawed, plain)

	p, err := n.Services().Previews.PreviewRules(ctx, domain.PreviewRequest{Config: change(handle).Config})
	if err != nil || p.Matched == 0 {
		t.Errorf("a preview of content without stored handles: %+v, %v", p, err)
	}
	save(domain.OK, comment)
	save(domain.OK, handle)
	save(domain.OK, flawed) // from the history
	save(domain.Invalid, strings.Replace(flawed, "casino", "poker", 1))
}

// Retired rules do not count toward [domain.MaxRules].
func TestLargeRuleSets(t *testing.T) {
	t.Parallel()
	n, ctx := openShards(t, vfs.NewMem(), 2), t.Context()

	saveConditions := func(rules int) error {
		_, err := n.Services().RuleEditor.SaveConditions(ctx, domain.SaveConditions{
			By:      rollout.System,
			IfMatch: domain.AnyMatch,
			Config:  rulesets.JSON(rulesets.Conditions(0, rules)),
		})
		return err
	}
	useList := func(domains int) error {
		_, err := n.Services().RuleEditor.SaveNamedList(ctx, domain.SaveNamedList{By: rollout.System, Name: "blocked",
			Kind: domain.ListDomains, Text: domain.ListText(rulesets.Domains(domains)), IfMatch: domain.AnyMatch})
		if err == nil {
			_, err = n.Services().RuleEditor.SaveConditions(ctx, domain.SaveConditions{By: rollout.System,
				IfMatch: domain.AnyMatch,
				Config:  rulesets.JSON(conditions.Config{Rules: []conditions.Rule{rulesets.LinksIn("blocked")}})})
		}
		return err
	}
	tryPlugin := func(name string) error {
		v, _, err := n.rules.Upload(ctx, domain.UploadPlugin{By: rollout.System, Name: name, Module: hosttest.Empty})
		for _, active := range []domain.Digest{v.Digest, {}} {
			if err == nil {
				_, err = n.rules.SetRule(ctx, domain.SetRule{By: rollout.System, Name: name, Active: active,
					IfMatch: domain.AnyMatch})
			}
		}
		return err
	}

	for i := range domain.MaxRules {
		assert.Equal(t, "trying a plugin", tryPlugin(fmt.Sprint("trial-", i)), nil)
	}
	assert.Equal(t, "using a long list in many alphabets", useList(100_000), nil)
	assert.Equal(t, "saving 300 conditions", saveConditions(conditions.MaxRules), nil)

	f := newForum(t, n)
	held := f.decisions(f.say(0, rulesets.ConditionText(0, conditions.MaxRules-1), domain.Held))[0]
	if r, err := n.Services().Moderation.Replay(ctx, held.ID); err != nil || !r.SameFuel {
		t.Errorf("replay: %+v, %v", r, err)
	}
}

// Release 1b88f14d recorded no values for the fields about the topic.
func TestPreviewOfContentWithoutTopicFacts(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	f := newForum(t, openShards(t, fs, 2))
	f.say(0, "Good morning", domain.Approved)
	rewriteEvidence(t, f.Node, func(_ rawFields, item *domain.Item) { item.EnsureSignals().Topic = nil })

	const config = `{"rules": [{"name": "r",
		"when": {"not": {"field": "topic.tags", "op": "includes", "value": "open"}}}]}`
	previews := openShards(t, fs, 2).Services().Previews
	p, err := previews.PreviewRules(t.Context(), domain.PreviewRequest{Config: []byte(config)})
	if err != nil || p.Evaluated == 0 || p.Matched != 0 || p.Unrecorded != p.Evaluated {
		t.Errorf("a preview of older content: %+v, %v", p, err)
	}
}
