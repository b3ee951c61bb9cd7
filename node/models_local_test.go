package node

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/internal/models/localmodel"
	"ticketing/test/testutil/cleanup"
	"ticketing/test/testutil/fakemodel"
)

// scriptedModel gives a label the score 0.9 if the text names it after a colon. Its estimates miss the insult
// ":buried", and it never finishes the text "stall". test/contract uses the real model.
type scriptedModel struct{}

// Embed tells texts with an exclamation mark from others, which n-grams cannot.
func (scriptedModel) Embed(text string) ([]byte, error) {
	return slices.Repeat([]byte{byte(20 * min(strings.Count(text, "!"), 1))}, 384), nil
}

func (m scriptedModel) Score(ctx context.Context, q localmodel.Request) (r localmodel.Result, err error) {
	text := q.Text
	if text == "stall" {
		<-ctx.Done()
	}
	for i, label := range localmodel.Labels {
		if strings.Contains(text, ":"+label) || q.Exact && label == "insult" && strings.Contains(text, ":buried") {
			r.Scores[i] = 0.9
		}
	}
	if q.Embed {
		r.Embedding, _ = m.Embed(text)
	}
	r.Partial = strings.Contains(text, ":partial")
	return r, ctx.Err()
}

func openWithModel(t *testing.T, fs vfs.FS) *Node {
	opts := quietOptions(t, fs)
	opts.localModel = scriptedModel{}
	n, err := Open(t.Context(), smallConfig(1), opts)
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, n) })
	eventually(t, "the local model is registered", func() bool {
		queues, err := n.moderation.PollModelQueues(t.Context(), 0)
		return err == nil && queues.Routes.Version > 0
	})
	return n
}

// statelessCheck does what the gateway does.
func statelessCheck(ctx context.Context, t *testing.T, n *Node, author, text string) domain.Verdict {
	t.Helper()
	texts := []domain.JudgeText{{Rev: 1, Text: domain.OutsideText{Key: "1", Writer: author, Text: text}}}
	verdicts, err := n.moderation.Judge(t.Context(), domain.Meta{At: time.Now()}, texts)
	if err != nil {
		t.Fatal(err)
	}
	n.Services().Models.CompleteChecks(ctx, texts, verdicts)
	return verdicts[0]
}

func TestLocalModel(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	n := openWithModel(t, fs)
	const rude = "You are a stupid idiot. "
	for _, tc := range []struct {
		author, text string
		want         domain.Action
		result       string
	}{
		// Content that the model holds does not count as approved, so its author stays a newcomer.
		{"a", "one :spam", domain.ActionHold, "violation"},
		{"a", "two :insult", domain.ActionHold, "violation"},
		{"a", "three :threat", domain.ActionHold, "violation"},
		{"a", "four :spam", domain.ActionHold, "violation"},
		{"b", "Good morning", domain.ActionAllow, "clean"},
		{"b", "Good day :profanity", domain.ActionAllow, "clean"},
		{"b", rude, domain.ActionAllow, "clean"},
		{"b", "This is my fourth comment", domain.ActionAllow, ""},
		{"c", rude + ":profanity", domain.ActionHold, "clean"},
		{"c", rude + ":partial", domain.ActionHold, "unknown"},
		{"c", rude + ":buried", domain.ActionHold, "violation"}, // an estimate would lift the hold
		{"h", "Good morning :buried", domain.ActionAllow, "clean"},
		{"c", "Subscribe to my channel, and like and share", domain.ActionHold, ""},
		{"g", "I want to kill them.", domain.ActionHold, ""},
		// In a crisis, the model reads only what is about others, and rudeness alone is no violation.
		{"g", "I want to end my life. You :insult", domain.ActionHold, "violation"},
		{"g", "I want to end my life. I am :insult", domain.ActionAllow, "clean"},
		{"g", "I want to end my life. Everything :toxicity", domain.ActionAllow, "clean"},
		{"g", rude + "I want to end my life.", domain.ActionHold, ""},
	} {
		v := statelessCheck(t.Context(), t, n, tc.author, tc.text)
		if min(v.Action, domain.ActionHold) != tc.want || v.ModelResult != tc.result {
			t.Errorf("%q: got %+v, want %v and %q", tc.text, v, tc.want, tc.result)
		}
	}
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if v := statelessCheck(ctx, t, n, "d", "stall"); v.Action != domain.ActionAllow || v.ModelResult != "timeout" {
		t.Errorf("with a stalled model: %+v", v)
	}

	f := &modelForum{forum: newForum(t, n)}
	ids := f.submit(1, "Il fait très beau dans la ville ce matin :insult")
	f.finished(ids, domain.Held)
	held := f.decisions(ids[0])[1]
	if held.Reason != "It reads as insulting." || held.Model.Model != domain.LocalModelName {
		t.Errorf("the decision is %+v", held)
	}
	ids = f.submit(1, rude+":buried")
	f.finished(ids, domain.Held)
	if held := f.decisions(ids[0])[1]; held.Model.Verdict != domain.ModelViolation {
		t.Errorf("held content got an estimate: %+v", held.Model)
	}

	ids = f.submit(1, "Quiero suicidarme. Eres un :insult y nadie te soporta")
	f.finished(ids, domain.Held)
	if held := f.decisions(ids[0])[1]; held.Reason != "A moderator will check it first." || !held.Crisis() {
		t.Errorf("beside a crisis, the decision is %+v", held)
	}
	f.finished(f.submit(1, "Quiero suicidarme. Soy un :insult"), domain.Approved)

	err := n.Services().Models.DeleteModelEndpoint(t.Context(), domain.Meta{}, ruleOperator, "multilingual")
	if domain.KindOf(err) != domain.Conflict {
		t.Errorf("deleting the model: %v", err)
	}
	external := domain.DefaultModelSettings()
	external.URL, external.Enabled, external.Newcomers = fakemodel.Start(t).URL, true, true
	f.check(second(n.Services().Models.SaveModelEndpoint(t.Context(), domain.SaveModelEndpoint{By: ruleOperator,
		New: true, ModelDraft: domain.ModelDraft{Name: "zeta", Settings: external}})))
	if first := f.endpoint(); first.Name != "zeta" {
		t.Errorf("%s comes before an external endpoint", first.Name)
	}
	if v := statelessCheck(t.Context(), t, n, "f", "six :spam"); v.ModelResult != "violation" {
		t.Errorf("a stateless check must go to the local model, never to an external one: %+v", v)
	}

	closeNode(t, n)
	n = openShards(t, fs, 1)
	if replay, err := n.moderation.Replay(t.Context(), held.ID); err != nil || !replay.Same {
		t.Errorf("without the model, the replay is %+v, %v", replay, err)
	}
	v := statelessCheck(t.Context(), t, n, "e", "five :spam")
	if v.Action != domain.ActionAllow || v.ModelResult != "error" ||
		slices.ContainsFunc(v.Labels, func(l domain.Scored) bool { return l.Name == "spam" }) {
		t.Errorf("without the model: %+v", v)
	}
}

// report files a report about the first revision of the content of a decision.
func report(t *testing.T, n *Node, d domain.Decision, external *domain.OutsideText) {
	t.Helper()
	_, err := n.Services().Tickets.OpenTicket(t.Context(), domain.OpenTicket{Kind: domain.TicketReport, Text: "Rude.",
		ID: domain.NewID(d.Author.Slot(), time.Now(), 1), By: domain.Principal{ID: domain.ID{0, 1}}, Rev: 1,
		Item: d.Kind, Subject: d.Subject, Author: d.Author, Space: d.Space, Outside: external})
	if err != nil {
		t.Fatal(err)
	}
	waitIdle(t, n)
}

func TestReportedContentGetsExactScores(t *testing.T) {
	t.Parallel()
	f := &modelForum{forum: newForum(t, openWithModel(t, vfs.NewMem()))}
	ids := f.submit(1, "Good morning :buried")
	f.finished(ids, domain.Approved) // the estimate misses the insult
	report(t, f.Node, f.decisions(ids[0])[1], nil)
	eventually(t, "the model answers again", func() bool { return len(f.decisions(ids[0])) == 3 })
	f.wantStatus(ids[0], domain.Held)

	id, author := f.submit(1, "Good evening")[0], domain.Principal{ID: f.users[0].ID}
	f.finished([]domain.ID{id}, domain.Approved)
	report(t, f.Node, f.decisions(id)[1], nil)
	eventually(t, "the model answers again", func() bool { return len(f.decisions(id)) == 3 })
	f.check(second(f.Services().Comments.EditComment(t.Context(), domain.EditComment{Meta: meta(f.random), By: author,
		ID: id, Text: "Good night :buried", IfMatch: domain.AnyMatch})))
	eventually(t, "the model answers about the edit", func() bool { return len(f.decisions(id)) == 5 })
	if d := f.decisions(id)[4]; d.Status != domain.Held || d.Model.Trigger != domain.ModelTriggerNewcomer {
		t.Errorf("a newcomer's edit of reported content is %v: %+v", d.Status, d.Model)
	}
}
