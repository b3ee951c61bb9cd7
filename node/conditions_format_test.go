package node

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/node/rollout"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/rulesets"
)

// Release bfddd1e7 stored conditions with flaws, and cannot load those that need format 7.
func TestConditionsAcrossTheUpgradeToFormat7(t *testing.T) {
	t.Parallel()
	fs, ctx := vfs.NewMem(), t.Context()
	closeNode(t, program{newest: domain.Format6}.open(t, fs))
	n := program{newest: domain.Format7}.open(t, fs)
	defer closeNode(t, n)
	module, err := os.ReadFile("../plugins/rules/testdata/conditions-2.0.0.wasm")
	if err == nil {
		_, _, err = n.rules.Upload(ctx, domain.UploadPlugin{By: rollout.System, Name: "conditions", Module: module,
			Builtin: true})
	}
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
	if set, _ := n.control.RuleSet(ctx); err == nil { // past the checks, as that release did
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
	save(domain.Conflict, comment)
	save(domain.Conflict, handle)
	f := newForum(t, n)
	before := f.decisions(f.say(0, "Good morning", domain.Approved))[0]

	raised(t, n, domain.Format7)
	poll.Until(t, "the rule runs the new module", func() bool {
		r, err := n.Services().RuleEditor.Conditions(ctx, "")
		return err == nil && r.Active != domain.DigestOf(module)
	})
	if r, err := n.Services().Moderation.Replay(ctx, before.ID); err != nil || !r.SameFuel {
		t.Errorf("replay: %+v, %v", r, err)
	}
	p, err := n.Services().Previews.PreviewRules(ctx, domain.PreviewRequest{Config: change(handle).Config})
	if err != nil || p.Matched == 0 {
		t.Errorf("a preview of content without stored handles: %+v, %v", p, err)
	}
	save(domain.OK, comment)
	save(domain.OK, handle)
	save(domain.OK, flawed) // from the history
	save(domain.Invalid, strings.Replace(flawed, "casino", "poker", 1))
}

// Release 1b88f14d cannot load more than 100 conditions, some long lists, or a rule set with more than 32 entries.
func TestLargeRuleSetsNeedFormat10(t *testing.T) {
	t.Parallel()
	fs, ctx := vfs.NewMem(), t.Context()
	closeNode(t, program{newest: domain.Format9}.open(t, fs))
	n := program{newest: domain.Format10}.open(t, fs)
	defer closeNode(t, n)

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

	assert.Equal(t, "saving 40 conditions", saveConditions(40), nil)
	assert.Equal(t, "saving larger expressions", domain.KindOf(saveConditions(100)), domain.Conflict)
	const builtin = 4 // the default rules and conditions
	for i := range domain.MaxRules - builtin {
		assert.Equal(t, "trying a plugin", tryPlugin(fmt.Sprint("trial-", i)), nil)
	}
	assert.Equal(t, "trying one more", domain.KindOf(tryPlugin("last")), domain.Conflict)

	assert.Equal(t, "using a short list", useList(5_000), nil)
	assert.Equal(t, "using a long list in many alphabets", domain.KindOf(useList(100_000)), domain.Conflict)

	raised(t, n, domain.Format10)
	assert.Equal(t, "using the long list after the upgrade", useList(100_000), nil)
	assert.Equal(t, "trying one more after the upgrade", tryPlugin("last"), nil)
	assert.Equal(t, "saving 300 conditions", saveConditions(conditions.MaxRules), nil)

	f := newForum(t, n)
	held := f.decisions(f.say(0, rulesets.ConditionText(0, conditions.MaxRules-1), domain.Held))[0]
	if r, err := n.Services().Moderation.Replay(ctx, held.ID); err != nil || !r.SameFuel {
		t.Errorf("replay: %+v, %v", r, err)
	}
}

// Release 1b88f14d knows neither the fields about the topic nor their test properties, and records no values for them.
func TestConditionsAboutTheTopicNeedFormat10(t *testing.T) {
	t.Parallel()
	fs, ctx := vfs.NewMem(), t.Context()
	closeNode(t, program{newest: domain.Format9}.open(t, fs))
	n := program{newest: domain.Format10}.open(t, fs)
	defer closeNode(t, n)

	const (
		field = `{"rules": [{"name": "r", "when": {"not": {"field": "topic.tags", "op": "includes", "value": "open"}}}]}`
		test  = `{"rules": [{"name": "r", "when": {"field": "isEdit", "op": "is", "value": true},
			"tests": [{"match": false, "item": {"category": "help"}}]}]}`
	)
	save := func(config string) domain.Kind {
		_, err := n.Services().RuleEditor.SaveConditions(ctx,
			domain.SaveConditions{By: rollout.System, IfMatch: domain.AnyMatch, Config: []byte(config)})
		return domain.KindOf(err)
	}
	assert.Equal(t, "saving the field", save(field), domain.Conflict)
	assert.Equal(t, "saving the test", save(test), domain.Conflict)
	f := newForum(t, n)
	f.say(0, "Good morning", domain.Approved)

	raised(t, n, domain.Format10)
	p, err := n.Services().Previews.PreviewRules(ctx, domain.PreviewRequest{Config: []byte(field)})
	if err != nil || p.Evaluated == 0 || p.Matched != 0 || p.Unrecorded != p.Evaluated {
		t.Errorf("a preview of older content: %+v, %v", p, err)
	}
	assert.Equal(t, "saving the test after the upgrade", save(test), domain.OK)
	assert.Equal(t, "saving the field after the upgrade", save(field), domain.OK)
}
