package moderation

import (
	"fmt"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/test/testutil/hosttest"
)

type checkSanctions struct {
	domain.Meta `cbor:"1,keyasint"`
	items       []*domain.Item // stay in this process
}

// BenchmarkSanctionCheck reports the CPU time of the sanction checks in a verdict, as a share of the cheapest verdict:
// a stateless check of a short line by the built-in rules, in a batch and without HTTP. 4,096 authors are
// pre-moderated.
func BenchmarkSanctionCheck(b *testing.B) {
	const opCheck, authors = 999, 4_096
	w := newWorldWith(b, shard.Command(opCheck, func(tx *shard.Tx, c *checkSanctions) (bool, error) {
		for _, item := range c.items {
			if active := sanctionOn(tx, item); rejectBySanction(tx, item, domain.KindText, active) == nil {
				applyPremoderation(new(domain.Decision), item, active)
			}
		}
		return true, nil
	}))
	var set []domain.Rule
	for _, r := range rules.Builtin() {
		set = append(set, rule(r.Name, r.Module, string(r.Config)))
	}
	w.rules(set...)
	texts := func(prefix string) (all []domain.JudgeText) {
		for i := range authors {
			all = append(all, domain.JudgeText{Rev: 1, Text: domain.OutsideText{Key: "1", Writer: fmt.Sprint(prefix, i),
				Text: fmt.Sprint("Good game, see you in round ", i)}})
		}
		return all
	}
	premoderate(b, w, texts("premoderated"))
	check := func(texts []domain.JudgeText) time.Duration {
		var items [worldShards][]*domain.Item
		for i := range texts {
			item := texts[i].Item(noon)
			home := item.Author.ID.Slot().Shard(worldShards)
			items[home] = append(items[home], item)
		}
		return cpuOf(b, func() (err error) {
			for i := 0; i < worldShards && err == nil; i++ {
				cmd := &checkSanctions{domain.Meta{At: noon}, items[i]}
				_, _, err = system.Command[bool](b.Context(), w.sys, Name, slotOf(i, worldShards), opCheck, cmd)
			}
			return err
		})
	}
	for _, name := range []string{"known", "new", "premoderated"} {
		b.Run(name, func(b *testing.B) {
			var checks, verdicts time.Duration
			for round := 0; b.Loop(); round++ {
				checked, judged := texts(name), texts(name)
				if name == "new" { // nothing about them is cached
					checked, judged = texts(fmt.Sprint("checked", round, "-")), texts(fmt.Sprint("judged", round, "-"))
				}
				verdicts += cpuOf(b, func() error {
					_, err := w.Judge(b.Context(), domain.Meta{At: noon}, judged)
					return err
				})
				checks += check(checked)
			}
			b.ReportMetric(float64(checks)/float64(b.N*authors), "ns/check")
			b.ReportMetric(float64(verdicts)/float64(b.N*authors), "ns/verdict")
			b.ReportMetric(100*float64(checks)/float64(verdicts-checks), "%-added")
			b.ReportMetric(0, "ns/op")
		})
	}
}

func premoderate(b *testing.B, w *world, texts []domain.JudgeText) {
	for i := range texts {
		author := texts[i].Text.Author().ID
		_, err := NewSanctions(w.sys, nil).ApplySanction(b.Context(), domain.ApplySanction{Meta: domain.Meta{At: noon},
			Sanction: domain.Sanction{ID: domain.NewID(author.Slot(), noon, uint64(i)), Author: author,
				Kind: domain.SanctionPremoderate, External: true, ExternalID: texts[i].Text.Writer, Reason: "Spam."}})
		if err != nil {
			b.Fatal(err)
		}
	}
	if err := w.node.Flush(); err != nil {
		b.Fatal(err)
	}
}

func cpuOf(b *testing.B, work func() error) time.Duration {
	began := hosttest.CPU()
	if err := work(); err != nil {
		b.Fatal(err)
	}
	return hosttest.CPU() - began
}
