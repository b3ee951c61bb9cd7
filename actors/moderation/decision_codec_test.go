package moderation

import (
	"bytes"
	"reflect"
	"testing"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/test/testutil/fields"
	"ticketing/test/testutil/hosttest"
)

// occurrences counts the decisions and lists of versions that contain a text.
func (w *world) occurrences(text string) (n int) {
	_ = w.sys.Shard(Name, 0).Local().Read(func(v *shard.View) error {
		all := v.Scanner(nil)
		defer all.Close()
		all.Scan(nil, nil, func(k shard.Key, val []byte) bool {
			if (k.Table() == tableDecision || k.Table() == tableVersions) && bytes.Contains(val, []byte(text)) {
				n++
			}
			return true
		})
		return nil
	})
	return n
}

// rewriteDecision changes a stored decision, and stores it with its rules' versions, as releases before format 6 did.
func (w *world) rewriteDecision(d domain.Decision, change func(*domain.Decision)) {
	w.inTx(d.Author.Slot(), func(tx *shard.Tx) {
		tx.Scan(revisionPrefix(d.Author, d.Subject, d.Rev), func(k shard.Key, decode func(any)) bool {
			var stored domain.Decision
			if decode(&stored); stored.ID == d.ID {
				change(&stored)
				tx.Put(k, stored) // the codec compacts only pointers
			}
			return true
		})
	})
}

// Decisions of both formats lie side by side, and are read alike.
func TestDecisionsShareRuleVersionsFromFormat6(t *testing.T) {
	w := newWorldWith(t, inTxHandler(), hosttest.HoldAll, hosttest.Ask)
	w.rules(rule("asks-first", hosttest.Ask, ""), rule("holds-all", hosttest.HoldAll, "{}"))
	ann := w.author(0)
	old := w.comment(ann, "before")
	for _, d := range []domain.Decision{old, w.comment(ann, "the upgrade")} {
		w.rewriteDecision(d, func(*domain.Decision) {})
	}
	w.inTx(ann.ID.Slot(), func(tx *shard.Tx) {
		tx.Scan(shard.KeyAt(tableVersions, 0), func(k shard.Key, _ func(any)) bool {
			tx.Delete(k)
			return true
		})
	})
	if n := w.occurrences("holds-all"); n != 2 {
		t.Errorf("before the upgrade, %d values name the rule, want the 2 decisions", n)
	}

	for range 3 {
		d := w.comment(ann, "after")
		if len(d.Rules) != 2 || d.Versions != [16]byte{} || !w.replay(d.ID).Same {
			t.Fatalf("%+v", d)
		}
		for i := range d.Rules {
			if got, want := takeVersion(&d.Rules[i]), old.Rules[i]; !reflect.DeepEqual(got, takeVersion(&want)) {
				t.Errorf("outcome %d has the version %+v", i, got)
			}
		}
	}
	if n := w.occurrences("holds-all"); n != 3 {
		t.Errorf("%d values name the rule, want the 2 old decisions and one list", n)
	}
	page, err := w.DecisionLog(t.Context(), domain.DecisionFilter{Rule: "holds-all"}, domain.Page{Limit: 10})
	if err != nil || len(page.Decisions) != 5 || !w.replay(old.ID).Same {
		t.Errorf("the log has %d decisions of the rule: %v", len(page.Decisions), err)
	}
}

// Every field survives, including those that are added later.
func TestCompactDecisionKeepsEveryField(t *testing.T) {
	const opStore = 99
	want := fields.Filled[domain.Decision]()
	want.Versions, want.AuthorName, want.ByName = [16]byte{}, "", ""
	want.Editor = &domain.Author{ID: want.Editor.ID, Name: want.Editor.Name} // the other fields are never stored
	want.Rules = append(want.Rules, domain.RuleOutcome{Rule: "silent", Digest: domain.Digest{1}, Fuel: 5})
	var stored domain.Decision
	var event *domain.Moderated
	w := newWorldWith(t, shard.Command(opStore, func(tx *shard.Tx, _ *rest) (bool, error) {
		key := decisionKey(want.Author, want.Subject, 1, 0)
		tx.Put(key, &want)
		event = moderatedEvent(&want)
		return tx.Get(key, &stored), nil
	}))
	if _, _, err := system.Command[bool](t.Context(), w.sys, Name, 0, opStore, &rest{}); err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(stored, want) || want.Rules[0].Rule == "" {
		t.Errorf("stored\n%+v, want\n%+v", stored, want)
	}
	finding := want.Rules[0]
	finding.Rule = takeVersion(&finding).Rule
	finding.Fuel, finding.Micros, finding.Meter, finding.Words = 0, 0, 0, 0
	if want.Rules = []domain.RuleOutcome{finding}; !reflect.DeepEqual(event.Decision, want) {
		t.Errorf("the event has\n%+v, want\n%+v", event.Decision, want)
	}
}

func TestHashOfRuleVersionsFollowsTheirLimits(t *testing.T) {
	limits := &domain.RuleLimits{Fuel: 1}
	c := decisionCodec{versions: []ruleVersion{{Rule: "spam", Limits: limits}}}
	first := c.hashVersions()
	if allocs := testing.AllocsPerRun(10, func() { c.hashVersions() }); allocs > 0 {
		t.Error("unchanged versions were hashed again")
	}

	limits.Fuel++
	if c.hashVersions() == first {
		t.Error("changed limits have the same hash")
	}
}
