package moderation

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// indexWorld compares the index with the scan while random things happen to the content of a few authors.
type indexWorld struct {
	*world
	random   *rand.Rand
	authors  []domain.Author
	comments []domain.Comment
	texts    []domain.JudgeText
	tickets  []domain.Ticket
	recalls  []domain.ID
	seen     map[string]bool // the cases that comparisons have covered
}

func newIndexWorld(t *testing.T, seed uint64) *indexWorld {
	w := &indexWorld{random: rand.New(rand.NewPCG(seed, 60)), seen: map[string]bool{},
		world: newWorldWith(t, inTxHandler())}
	w.authors = []domain.Author{w.author(0), w.author(0), w.author(1)}
	w.changeRules()
	return w
}

func pick[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

func (w *world) inTx(slot domain.Slot, fn func(*shard.Tx)) {
	if _, _, err := system.Command[int](w.t.Context(), w.sys, Name, slot, opInTx, &inTx{fn: fn}); err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) backfill() {
	for i := range worldShards {
		for ok(system.Backfill(w.t.Context(), w.sys, Name, i)) {
		}
	}
}

var fruit = []string{"apple", "pear", "plum", "fig"}

func (w *indexWorld) text() string { return pick(w.random, fruit...) + " " + pick(w.random, fruit...) }

func (w *indexWorld) changeRules() {
	some := func(name string) domain.Rule {
		return wordRule(name, pick(w.random, "hold", "reject"), pick(w.random, fruit...))
	}
	w.rules(some("bad"), some("bad2"), builtinRule("conditions", fmt.Sprintf(`{"rules":[{"name":%[1]q,"action":"hold",
		"when":{"field":"text","op":"containsWord","value":%[1]q}}]}`, pick(w.random, fruit...))))
	w.space(domain.Space{Slug: "game", RetentionDays: 1}, []domain.Rule{some("bad")})
}

// deliver emits an event about an author's content, and waits until it is handled.
func (w *indexWorld) deliver(service string, author domain.ID, e domain.EventData) {
	w.n++
	next := domain.NewID(0, w.at, w.n)
	var after domain.EventData = &domain.CommentCreated{Comment: domain.Comment{ID: next, Text: "fine",
		Author: domain.Author{ID: author}, Content: domain.Content{Rev: 1, CreatedAt: w.at}}}
	if service == "tickets" {
		after = &domain.TicketDecided{Ticket: domain.Ticket{ID: domain.NewID(author.Slot(), w.at, w.n), Subject: next,
			Kind: domain.TicketAppeal, Rev: 1, Author: author, Outcome: domain.OutcomeApprove, DecidedBy: recaller.ID}}
	}
	w.emit(service, e, after)
	w.last(author, next, 1)
}

func (w *indexWorld) newComment() *domain.Comment {
	w.n++
	w.comments = append(w.comments, domain.Comment{ID: domain.NewID(0, w.at, w.n), Post: domain.NewID(0, noon, 1),
		Author: pick(w.random, w.authors...), Text: w.text(),
		Content: domain.Content{Rev: 1, CreatedAt: w.at, Space: pick(w.random, "", "game")}})
	return &w.comments[len(w.comments)-1]
}

func (w *indexWorld) create() {
	c := w.newComment()
	w.deliver("comments", c.Author.ID, &domain.CommentCreated{Comment: *c, Epoch: w.epoch(c.Author.ID)})
}

func (w *world) epoch(author domain.ID) (epoch uint64) {
	w.inTx(author.Slot(), func(tx *shard.Tx) { epoch = tx.Epoch() })
	return epoch
}

func (w *indexWorld) someComment() *domain.Comment {
	return &w.comments[len(w.comments)-1-w.random.IntN(min(len(w.comments), 12))]
}

func (w *indexWorld) editComment() {
	c := w.someComment()
	c.Rev, c.EditedAt, c.Text = c.Rev+1, w.at, w.text()
	w.deliver("comments", c.Author.ID, &domain.CommentEdited{Comment: *c})
}

func (w *indexWorld) delete() {
	c := w.someComment()
	w.deliver("comments", c.Author.ID, &domain.CommentDeleted{Comment: *c})
}

func (w *indexWorld) move() {
	c := w.someComment()
	c.Space = pick(w.random, "", "game")
	w.deliver("comments", c.Author.ID, &domain.ItemMoved{Subject: c.ID, Author: c.Author.ID, Space: c.Space})
}

func (w *indexWorld) decideTicket() {
	c := w.someComment()
	w.n++
	t := domain.Ticket{ID: domain.NewID(c.Author.ID.Slot(), w.at, w.n), State: domain.TicketClosed, Moved: 1,
		Kind: pick(w.random, domain.TicketHeld, domain.TicketAppeal, domain.TicketReport), Item: domain.KindComment,
		Subject: c.ID, Rev: c.Rev, Author: c.Author.ID, Space: c.Space, DecidedBy: recaller.ID, ClosedAt: w.at,
		Outcome: pick(w.random, domain.OutcomeApprove, domain.OutcomeReject)}
	w.tickets = append(w.tickets, t)
	w.deliver("tickets", t.Author, &domain.TicketDecided{Ticket: t})
}

func (w *indexWorld) undoTicket() {
	if len(w.tickets) > 0 {
		t := pick(w.random, w.tickets...)
		t.State, t.Outcome, t.Moved = domain.TicketOpen, "", 2
		w.deliver("tickets", t.Author, &domain.TicketDecided{Ticket: t})
	}
}

// importComment imports a status, or a history with the outcomes of another comment, which may replace an earlier one.
func (w *indexWorld) importComment() {
	model := w.someComment()
	history := ok(w.Decisions(w.t.Context(), model.Author.ID, model.ID))
	if len(history) == 0 || w.random.IntN(3) == 0 {
		c := w.newComment()
		c.Keep(&domain.Standing{By: recaller.ID, Status: pick(w.random, domain.Held, domain.Rejected)})
		w.deliver("comments", c.Author.ID, &domain.CommentCreated{Comment: *c, By: recaller.ID})
		return
	}
	last := history[len(history)-1]
	restored := &domain.Restored{Rev: last.Rev, ExportedAt: w.at}
	for _, d := range history {
		restored.Decisions = append(restored.Decisions, domain.Decision{Rev: d.Rev, Status: d.Status, Rules: d.Rules,
			By: d.By, At: d.At})
	}
	if model.Status = last.Status; w.random.IntN(2) == 0 {
		w.deliver("comments", model.Author.ID, &domain.CommentEdited{Comment: *model, By: recaller.ID, Restored: restored})
		return
	}
	c := w.newComment()
	c.Rev, c.Status = last.Rev, last.Status
	w.deliver("comments", c.Author.ID, &domain.CommentCreated{Comment: *c, By: recaller.ID, Restored: restored})
}

// storeTexts sends a batch in which revisions of the same item come in any order.
func (w *indexWorld) storeTexts() {
	texts := make([]domain.JudgeText, 3)
	for i := range texts {
		texts[i] = domain.JudgeText{Keep: true, Rev: w.random.Uint32N(4), Text: domain.OutsideText{Space: "game",
			Key: fmt.Sprint(len(w.texts)/6 + w.random.IntN(2)), Writer: pick(w.random, "kim", "lee"), Text: w.text()}}
	}
	w.texts = append(w.texts, texts...)
	ok(w.Judge(w.t.Context(), domain.Meta{At: w.at}, texts))
}

func (w *indexWorld) someText() domain.OutsideText {
	text := pick(w.random, w.texts...).Text
	return domain.OutsideText{Space: text.Space, Key: text.Key, Writer: text.Writer}
}

func (w *indexWorld) eraseText() {
	ids := w.someText()
	if w.random.IntN(4) == 0 {
		ids.Key = ""
	}
	w.erase(ids, func() {})
}

func (w *indexWorld) decideAsCaller() {
	_, err := w.RecordCallerDecision(w.t.Context(), domain.RecordCallerDecision{By: recaller, IDs: w.someText(),
		Status: pick(w.random, domain.Approved, domain.Rejected)})
	if err != nil && domain.KindOf(err) != domain.NotFound {
		w.t.Fatal(err)
	}
}

func (w *indexWorld) expireTexts() {
	if err := w.Expire(w.t.Context(), w.at.AddDate(0, 0, 1).Add(-time.Minute)); err != nil {
		w.t.Fatal(err)
	}
}

func (w *indexWorld) recall() {
	w.changeRules()
	w.recalls = append(w.recalls, w.startRecall(pick(w.random, "bad", "bad2")))
	for ok(w.StepRecalls(w.t.Context())) {
	}
}

func (w *indexWorld) undoSomeRecall() {
	if len(w.recalls) > 0 {
		for w.undoRecall(pick(w.random, w.recalls...)); ok(w.StepRecalls(w.t.Context())); {
		}
	}
}

func (w *indexWorld) step() {
	w.later(time.Second)
	pick(w.random, w.create, w.create, w.create, w.create, w.editComment, w.editComment, w.delete, w.move,
		w.decideTicket, w.decideTicket, w.undoTicket, w.importComment, w.importComment, w.storeTexts, w.storeTexts,
		w.eraseText, w.decideAsCaller, w.expireTexts, w.changeRules, w.recall, w.undoSomeRecall)()
}

// scanned returns what the scan finds in the slots of all authors, and its summary.
func (w *indexWorld) scanned(f domain.RecallFilter) (items map[domain.ID]string, sum stoppedSummary) {
	slots, items := map[domain.Slot]bool{}, map[domain.ID]string{}
	for _, a := range w.authors {
		slots[a.ID.Slot()] = true
	}
	for i := range w.texts {
		slots[w.texts[i].Text.Author().ID.Slot()] = true
	}
	for slot := range slots {
		w.inTx(slot, func(tx *shard.Tx) {
			for q := (stoppedQuery{Filter: f, From: scanCursor{Slot: slot}}); q.From.Slot == slot; {
				page := ok(new(service).scanEvidence(&tx.View, &q, slot+1))
				for _, it := range page.Items {
					if items[it.Decision] == "" {
						items[it.Decision] = fmt.Sprint("reviewed ", it.Reviewed, ", edited ", it.Edited)
						sum.add(&stoppedPage{Items: []stoppedItem{it}})
					} else {
						w.seen["repeat"] = true
					}
					w.seen[items[it.Decision]] = true
				}
				q.From = page.Next
			}
		})
	}
	return items, sum
}

func (w *indexWorld) compareWithScan(f domain.RecallFilter) []domain.RecallCandidate {
	w.t.Helper()
	want, sum := w.scanned(f)
	got := map[domain.ID]string{}
	ok(w.eachStoppedPage(w.t.Context(), stoppedQuery{Filter: f}, time.Hour, func(page *stoppedPage) error {
		for _, it := range page.Items {
			got[it.Decision] = fmt.Sprint("reviewed ", it.Reviewed, ", edited ", it.Edited)
		}
		return nil
	}))
	if !maps.Equal(got, want) {
		w.t.Fatalf("%+v: the index lists\n%v\nand the scan\n%v", f, got, want)
	}
	candidates := ok(w.RecallCandidates(w.t.Context(), f)).Items
	if !reflect.DeepEqual(candidates, sum.sorted()) {
		w.t.Fatalf("%+v: the index counts\n%+v\nand the scan\n%+v", f, candidates, sum.sorted())
	}
	totals := ok(w.indexedTotals(w.t.Context(), &f))
	if f.Rule != "" && (totals.Open != sum.Open || totals.Reviewed != sum.Reviewed || totals.Edited != sum.Edited) {
		w.t.Fatalf("%+v: the index has the totals %+v, and the scan %+v", f, totals, sum)
	}
	return candidates
}

func (w *indexWorld) compareFilters() {
	w.t.Helper()
	for _, space := range []string{"", "game"} {
		all := w.compareWithScan(domain.RecallFilter{Space: space})
		span := w.at.Sub(noon).Milliseconds()
		from := noon.Add(time.Duration(w.random.Int64N(span)) * time.Millisecond).Truncate(time.Second / 2)
		f := domain.RecallFilter{Space: space, From: from, To: from.Add(time.Duration(1+w.random.IntN(40)) * time.Second)}
		if w.compareWithScan(f); len(all) == 0 {
			continue
		}
		one := pick(w.random, all...)
		f = domain.RecallFilter{Space: space, Rule: one.Rule, From: pick(w.random, from, time.Time{}),
			Digest: pick(w.random, one.Digest, domain.Digest{}), Config: pick(w.random, one.Config, domain.Digest{})}
		if len(one.Names) > 0 {
			f.Name, w.seen["name"] = slices.Min(slices.Collect(maps.Keys(one.Names))), true
		}
		w.compareWithScan(f)
	}
}

// The backfill indexes the results of the first steps, and the handlers those of the others.
func TestRecallIndexEqualsTheScan(t *testing.T) {
	for seed := range uint64(3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w := newIndexWorld(t, seed)
			w.create()
			w.storeTexts()
			for range 40 {
				w.step()
			}
			w.backfill()
			for i := range 160 {
				if w.step(); i%4 == 0 {
					w.compareFilters()
				}
			}
			if len(w.seen) != 6 {
				t.Errorf("the comparisons covered only %v", slices.Sorted(maps.Keys(w.seen)))
			}
			ok(w.EraseSpace(t.Context(), "game"))
			w.compareFilters()
		})
	}
}
