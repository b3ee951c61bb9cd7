package moderation

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/hosttest"
)

// fill sets every field of a struct that travels to something that is not zero.
func fill(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			v.Set(reflect.ValueOf(noon.Add(123 * time.Millisecond)))
			return
		}
		for i := range v.NumField() {
			if v.Type().Field(i).Tag.Get("cbor") != "-" {
				fill(v.Field(i))
			}
		}
	case reflect.Array:
		for i := range v.Len() {
			fill(v.Index(i))
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		for i := range v.Len() {
			fill(v.Index(i))
		}
	case reflect.Map:
		v.Set(reflect.ValueOf(map[string]string{"level": "7", "clan": "árvíztűrő"}))
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem())
	case reflect.String:
		v.SetString("árvíztűrő " + v.Type().Name())
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		v.SetInt(100)
	default:
		v.SetUint(200)
	}
}

// What is read by hand is what decoding finds. A field that is added to an item and not read turns this red.
func TestReadEvidence(t *testing.T) {
	var full storedEvidence
	fill(reflect.ValueOf(&full).Elem())
	for _, e := range []storedEvidence{full, {}, {Item: domain.Item{AuthorAge: -5, At: noon}}} {
		var want, got storedEvidence
		b := wire.Marshal(&e)
		if err := wire.Unmarshal(b, &want); err != nil {
			t.Fatal(err)
		}
		want.Reads, want.Outside, want.Content = nil, nil, domain.Digest{} // no backtest asks for them
		want.Unscoped = domain.ID{}
		if err := got.read(b); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%v\n%+v, want\n%+v", err, got, want)
		}
	}
}

// Of a decision a page has what it promises, of all rules those that caught or exempted the item.
func TestReadDecision(t *testing.T) {
	var full domain.Decision
	fill(reflect.ValueOf(&full).Elem())
	full.Versions = [16]byte{} // the outcomes have their names, as under format 5
	full.Rules[1].Exempts, full.Trial = nil, domain.TrialActions{}
	allows := &full.Rules[0]
	full.Rules = append(full.Rules, domain.RuleOutcome{Rule: "flags", Action: domain.ActionFlag},
		domain.RuleOutcome{Rule: "holds", Action: domain.ActionHold},
		domain.RuleOutcome{Rule: "abstains", Action: domain.ActionReject, Abstain: true},
		domain.RuleOutcome{Rule: "rejects", Action: domain.ActionReject, Detail: "d"})
	want := domain.Decision{ID: full.ID, Kind: full.Kind, Subject: full.Subject, Rev: full.Rev, Author: full.Author,
		Status: full.Status, By: full.By, Recall: full.Recall, Model: full.Model, Reports: full.Reports,
		Editor: full.Editor, Applied: full.Applied, Sanction: full.Sanction, Basis: domain.DecisionBasis{Bulk: full.Basis.Bulk},
		Rules: []domain.RuleOutcome{
			{Rule: allows.Rule, Action: allows.Action, Abstain: true, Exempts: allows.Exempts, Exempt: true},
			{Rule: "holds", Action: domain.ActionHold},
			{Rule: "rejects", Action: domain.ActionReject}}}
	r := pageReader{rules: map[string]string{}}
	var got domain.Decision
	if err := r.read(&got, wire.Marshal(&full)); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%v\n%+v, want\n%+v", err, got, want)
	}
	full.Trial = domain.TrialActions{Rules: domain.ActionHold, Incumbent: domain.ActionAllow}
	b := wire.Marshal(&full)
	if err := r.read(&got, b); err != nil || got.Status != domain.Held {
		t.Errorf("a decision from a trial has the status %v: %v", got.Status, err)
	}
	if err := r.read(&got, b[:len(b)-1]); err == nil {
		t.Error("a part of a decision is read as one")
	}
}

func TestPeekAtDecision(t *testing.T) {
	var full domain.Decision
	fill(reflect.ValueOf(&full).Elem())
	full.Rules = append(full.Rules, domain.RuleOutcome{Abstain: true, Action: domain.ActionHold, Score: 1, Fuel: 2,
		Micros: 3, Meter: 4, Words: 5, Labels: []string{"a", "b"}, LabelScores: []uint16{6, 7}})
	want := decisionPeek{full.Rules, full.Versions, uint64(full.Reports), full.Model}
	var got decisionPeek
	b := wire.Marshal(&full)
	if err := got.read(b); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%v\n%+v, want\n%+v", err, got, want)
	}
	if got.read(b[:len(b)-1]) == nil {
		t.Error("a truncated decision was read without an error")
	}
}

// A page says of a decision what other ways of asking say of it, whatever became of it.
func TestPagesSayWhatIsStored(t *testing.T) {
	w := newWorld(t, hosttest.HoldAll, hosttest.Ask)
	w.rules(rule("ask", hosttest.Ask, ""), rule("hold", hosttest.HoldAll, ""))
	ann, zoe := w.author(0), w.author(0)
	zoe.Name = "zoe"
	for i := range 12 {
		w.comment(ann, fmt.Sprint("number ", i))
		held := w.post(zoe, "a title", fmt.Sprint("number ", i))
		for person := range i % 3 {
			w.later(time.Second)
			w.emit("tickets", &domain.TicketDecided{Ticket: domain.Ticket{ID: domain.NewID(0, w.at, uint64(i)),
				Kind: domain.TicketHeld, ClosedAt: w.at, Item: domain.KindPost, Subject: held.Subject, Rev: 1, Author: zoe.ID,
				DecidedBy: domain.NewID(3, noon, 3),
				Outcome:   []string{domain.OutcomeReject, domain.OutcomeApprove}[person]}})
			w.last(zoe.ID, held.Subject, 2+person)
		}
	}
	cases, _, _, _ := w.all(Query{Slot: ann.ID.Slot()})
	human := 0
	for i := range cases {
		c := &cases[i]
		stored, err := w.record(t.Context(), c.Was.ID)
		if err != nil || stored.Evidence == nil {
			t.Fatalf("%v: %+v", err, c.Was)
		}
		if !reflect.DeepEqual(c.Evidence.Item, stored.Evidence.Item) {
			t.Errorf("%+v, want\n%+v", c.Evidence.Item, stored.Evidence.Item)
		}
		ds, err := w.Decisions(t.Context(), c.Was.Author, c.Was.Subject)
		if err != nil || len(ds) == 0 {
			t.Fatal(len(ds), err)
		}
		last := ds[len(ds)-1]
		if c.Was.Status != ds[0].Status || c.Status != last.Status || c.Human != !last.By.IsZero() ||
			c.Was.Subject != ds[0].Subject {
			t.Errorf("%+v, want %+v", c, ds)
		}
		if len(c.Was.Rules) != 1 || c.Was.Rules[0].Rule != "hold" || c.Was.Rules[0].Action != domain.ActionHold {
			t.Errorf("%+v", c.Was.Rules)
		}
		if c.Human {
			human++
		}
	}
	if len(cases) != 24 || human != 8 {
		t.Errorf("this proves nothing: %d cases, %d by people", len(cases), human)
	}
}

// Neither does a page carry what the rules said, which may be many times the texts as well.
func TestPagesCarryNoAnswers(t *testing.T) {
	w := newWorld(t, hosttest.Probe)
	w.rules(rule("probe", hosttest.Probe, ""))
	ann := w.author(0)
	for range 20 {
		if d := w.post(ann, "most labels", ""); len(d.Rules[0].Labels) != abi.MaxLabels {
			t.Fatalf("this proves nothing: %+v", d.Rules)
		}
	}
	page, err := w.Evidence(t.Context(), Query{Slot: ann.ID.Slot()})
	if n := len(wire.Marshal(&page)); err != nil || len(page.Cases) != 20 || n > 20*512 {
		t.Errorf("%d cases in %d bytes, %v", len(page.Cases), n, err)
	}
}
