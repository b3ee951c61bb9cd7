package moderation

import (
	"fmt"
	"math/rand/v2"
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
		"when":{"field":"text","op":"containsWord","value":%[1]q}},
		{"name":"reported","when":{"field":"reports","op":"gte","value":1}}]}`, pick(w.random, fruit...))))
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
		if w.random.IntN(6) == 0 {
			texts[i].Trial = domain.TrialEntry{Trial: 1, Incumbent: domain.ActionHold}
		}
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

// reportComment makes the rules decide again, because a condition counts reports.
func (w *indexWorld) reportComment() {
	c := w.someComment()
	w.n++
	w.deliver("tickets", c.Author.ID, &domain.TicketOpened{Ticket: domain.Ticket{Kind: domain.TicketReport,
		ID: domain.NewID(c.Author.ID.Slot(), w.at, w.n), State: domain.TicketOpen, Item: domain.KindComment,
		Subject: c.ID, Rev: c.Rev, Author: c.Author.ID, Space: c.Space, Reporters: make([]domain.ID, 1)}})
}

func (w *indexWorld) removeInBulk() {
	c := w.someComment()
	w.n++
	action := domain.BulkAction{ID: domain.NewID(0, w.at, w.n), Action: domain.BulkRemove, By: recaller.ID, At: w.at}
	action.Search.AllSpaces = true
	for _, d := range ok(w.Decisions(w.t.Context(), c.Author.ID, c.ID)) {
		ok(w.ApplyBulkAction(w.t.Context(), action, []domain.ID{d.ID}))
	}
	if w.random.IntN(2) == 0 {
		ok(w.RevertBulkAction(w.t.Context(), &BulkJob{Action: action}, int(c.Author.ID.Slot()/shard.BucketSlots)))
	}
}

// muteBriefly mutes an author for a few steps.
func (w *indexWorld) muteBriefly() {
	author := w.someComment().Author.ID
	w.n++
	ok(NewSanctions(w.sys, nil).ApplySanction(w.t.Context(), domain.ApplySanction{Meta: domain.Meta{At: w.at},
		Sanction: domain.Sanction{ID: domain.NewID(author.Slot(), w.at, w.n), Author: author, By: recaller.ID,
			Kind: domain.SanctionMute, ServerWide: true, Reason: "Spam.", Until: w.at.Add(5 * time.Second)}}))
	w.editComment()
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
		w.eraseText, w.decideAsCaller, w.expireTexts, w.changeRules, w.recall, w.undoSomeRecall, w.reportComment,
		w.removeInBulk, w.muteBriefly)()
}
