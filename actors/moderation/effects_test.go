package moderation

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// labelsAndTells is a configuration of the conditions plugin with both effects on every item.
const labelsAndTells = `{"rules":[{"name":"all","action":"notify","message":"Hello.",
	"labelAuthor":{"name":"watch","days":1},"when":{"field":"length","op":"gte","value":0}}]}`

// committed reports whether a row exists, without the open batch.
func (w *world) committed(k shard.Key) (exists bool) {
	w.t.Helper()
	err := w.sys.Shard(Name, slotOfKey(k).Shard(worldShards)).Local().Read(func(v *shard.View) error {
		exists = v.Has(k)
		return nil
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return exists
}

func TestWhichChecksLabelTheirAuthor(t *testing.T) {
	for name, tc := range map[string]struct {
		change  func(*domain.JudgeText)
		labeled bool
	}{
		"a stateless check":  {func(*domain.JudgeText) {}, true},
		"an anonymous check": {func(c *domain.JudgeText) { c.Anonymous = true }, false},
		"a trial":            {func(c *domain.JudgeText) { c.Trial.Trial = 1 }, false},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.rules(builtinRule(domain.ConditionsRule, labelsAndTells))
			check := outsideText("1", false)
			tc.change(&check)

			w.check(domain.Meta{}, check)
			if got := w.committed(labelsKey(check.Text.Author().ID, check.Text.Space)); got != tc.labeled {
				t.Errorf("a label is committed before the reply: %v", got)
			}
		})
	}
}

func TestExpiredEffectsAreDeleted(t *testing.T) {
	const opCleanUp = 9_999
	w := newWorldWith(t, shard.Command(opCleanUp, func(tx *shard.Tx, _ *expire) (bool, error) {
		return new(effectsCleanup).step(tx), nil
	}))
	w.rules(builtinRule(domain.ConditionsRule, labelsAndTells))
	check := outsideText("1", true)
	author := check.Text.Author().ID
	w.check(domain.Meta{}, check)

	for _, hours := range []time.Duration{23, 25} {
		w.at = noon.Add(hours * time.Hour)
		w.now.Store(w.at.UnixMilli())
		cmd := &expire{Meta: domain.Meta{At: w.at}}
		if _, _, err := system.Command[bool](t.Context(), w.sys, Name, author.Slot(), opCleanUp, cmd); err != nil {
			t.Fatal(err)
		}

		for _, table := range effectTables() {
			if got := w.committed(shard.KeyOf(table, author, []byte(check.Text.Space))); got != (hours < 24) {
				t.Errorf("after %d hours, table %c has the author's row: %v", hours, table, got)
			}
		}
	}
}
