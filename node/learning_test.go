package node

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/cleanup"
	"ticketing/test/testutil/topics"
)

// A school is a space with stored external content, whose moderator teaches one policy.
type school struct {
	*Node
	t *testing.T
	domain.LearningCommand
	moderator domain.Principal
	items     int
}

type schoolItem struct {
	domain.Verdict
	ids domain.OutsideText
}

func openForLearning(t *testing.T) (*Node, *later) {
	opts, clock := quietOptions(t, vfs.NewMem()), new(later)
	opts.Now, opts.rest = clock.now, func(context.Context, time.Duration) {}
	n, err := Open(t.Context(), smallConfig(2), opts)
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, n) })
	return n, clock
}

func newSchool(t *testing.T, n *Node, space, policy string) *school {
	s := &school{Node: n, t: t, moderator: domain.Principal{ID: domain.ID{0, 7}, Roles: domain.RoleModerator}}
	s.By, s.Space, s.Policy = ruleOperator, space, policy
	if space != domain.FirstSpace {
		s.check(second(n.spaces.CreateSpace(t.Context(), domain.CreateSpace{By: ruleOperator,
			Space: domain.Space{Slug: space, Name: space}})))
	}
	s.store(topics.Chess.Texts(1, 100)...)
	return s
}

func (s *school) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *school) store(texts ...string) (items []schoolItem) {
	s.t.Helper()
	var batch []domain.JudgeText
	for _, text := range texts {
		s.items++
		id := fmt.Sprint(s.items)
		batch = append(batch, domain.JudgeText{Keep: true, Rev: 1, Signals: &domain.Signals{Established: true},
			Text: domain.OutsideText{Space: s.Space, Key: id, Writer: id, Text: text}})
	}
	verdicts, err := s.moderation.Judge(s.t.Context(), domain.Meta{At: s.opts.Now()}, batch)
	s.check(err)
	for i, v := range verdicts {
		batch[i].Text.Text = ""
		items = append(items, schoolItem{v, batch[i].Text})
	}
	return items
}

func (s *school) decide(status domain.Status, items ...schoolItem) []schoolItem {
	s.t.Helper()
	for _, item := range items {
		c := domain.RecordCallerDecision{Meta: domain.Meta{At: s.opts.Now()},
			By: s.moderator, IDs: item.ids, Status: status}
		if status == domain.Rejected {
			c.Policy = s.site.Site().Policies(s.Space).Find(s.Policy).PolicyRef
		}
		s.check(second(s.moderation.RecordCallerDecision(s.t.Context(), c)))
	}
	return items
}

func (s *school) reject(texts []string) []schoolItem {
	return s.decide(domain.Rejected, s.store(texts...)...)
}

func (s *school) erase(items ...schoolItem) {
	for _, item := range items {
		eventually(s.t, "the item is erased", func() bool {
			done, err := s.Services().External.EraseExternal(s.t.Context(), domain.Meta{}, item.ids)
			return done && err == nil
		})
	}
}

func (s *school) train() domain.LearningResult {
	s.t.Helper()
	r, err := s.learner.TrainModel(s.t.Context(), s.LearningCommand)
	s.check(err)
	return r
}

func (s *school) activate() {
	s.t.Helper()
	r := s.train()
	if err := s.learner.ActivateModel(s.t.Context(), s.LearningCommand, r.Version); err != nil {
		s.t.Fatalf("%v: %+v", err, r)
	}
}

func (s *school) state() domain.Learning {
	s.t.Helper()
	l, err := s.learner.Learning(s.t.Context(), s.LearningKey)
	s.check(err)
	return l
}

func (s *school) want(action domain.Action, text string) schoolItem {
	s.t.Helper()
	item := s.store(text)[0]
	if item.Action != action {
		s.t.Fatalf("%.90q: got %+v, want %v", text, item.Verdict, action)
	}
	return item
}

// after runs the background job at a later time, and returns the texts of the open tickets about models.
func (s *school) after(clock *later, d time.Duration) (notices string) {
	s.t.Helper()
	clock.by.Add(int64(d))
	s.check(s.learner.Step(s.t.Context()))
	waitIdle(s.t, s.Node)
	open, err := s.readModel.Tickets(s.t.Context(),
		domain.TicketFilter{State: domain.TicketOpen, Kind: domain.TicketRule},
		domain.Page{Limit: 20})
	s.check(err)
	for _, t := range open.Tickets {
		notices += t.Text
	}
	return notices
}

func textOn(topic topics.Topic) string { return topic.Texts(99, 1)[0] }

func TestLearnedModelRunsLikeARule(t *testing.T) {
	t.Parallel()
	n, _ := openForLearning(t)
	home, s := newSchool(t, n, domain.FirstSpace, "off-topic"), newSchool(t, n, "club", "off-topic")
	ctx, own := t.Context(), n.spaces.Rules("club")
	home.reject(topics.Cooking.Texts(1, 12))
	home.activate()
	if r := s.train(); r.Violations.Total > 0 || r.Unreviewed.Total > 100 {
		t.Errorf("a space has learned from another: %+v", r)
	}
	if err := n.learner.ActivateModel(ctx, s.LearningCommand, ""); domain.KindOf(err) != domain.Conflict {
		t.Errorf("activating without a candidate: %v", err)
	}
	if v := s.want(domain.ActionAllow, textOn(topics.Cooking)); strings.Contains(fmt.Sprint(v.Labels), "off-topic") {
		t.Error("the default space's model runs in another space")
	}
	s.check(second(own.SetRule(ctx, domain.SetRule{By: ruleOperator, Name: "conditions",
		Active: rules.Named("conditions").Digest, Config: []byte(`{"rules":[{"name":"Sure","action":"reject","when":{"all":[
		{"field":"labelScore.off-topic","op":"gte","value":70},{"field":"text","op":"contains","value":["zebra"]}]}}]}`)})))
	s.reject(topics.Jobs.Texts(1, 12))
	s.activate()
	home.want(domain.ActionHold, textOn(topics.Cooking))
	home.want(domain.ActionAllow, textOn(topics.Jobs))
	s.want(domain.ActionAllow, textOn(topics.Chess)+" zebra")
	s.want(domain.ActionReject, textOn(topics.Jobs)+" zebra")
	held := s.want(domain.ActionHold, textOn(topics.Jobs))
	s.check(n.learner.DeactivateModel(ctx, s.LearningCommand))
	s.want(domain.ActionAllow, textOn(topics.Jobs))

	replay, err := n.moderation.Replay(ctx, held.Decision)
	policy := n.site.Site().Policies("club").Find("off-topic")
	if d := replay.Decision; err != nil || !replay.SameFuel || d.Policy != policy.PolicyRef || d.Reason != policy.Reason {
		t.Errorf("the replay is %+v, %v", replay, err)
	}
	e, err := n.explanations.Explain(ctx, domain.ExplainRequest{Decision: held.Decision})
	if err != nil || len(e.Rules) != 1 || len(e.NotReplayed) > 0 {
		t.Errorf("the explanation is %+v, %v", e, err)
	}
	recall, err := n.moderation.PreviewRecall(ctx, domain.RecallFilter{Space: "club", Rule: domain.LearnedRule})
	if err != nil || !slices.ContainsFunc(recall.Samples, func(r domain.RecallSample) bool {
		return r.Decision == held.Decision && r.Now == domain.Approved
	}) {
		t.Errorf("the recall is %+v, %v", recall, err)
	}
	s.check(second(own.SetRule(ctx, domain.SetRule{By: ruleOperator, Name: domain.LearnedRule, Rollback: true,
		IfMatch: domain.AnyMatch})))
	s.want(domain.ActionHold, textOn(topics.Jobs))
}

func TestLearnedModelReleasesOnlyItsOwnPolicy(t *testing.T) {
	t.Parallel()
	const banter = " You are a stupid idiot."
	n, _ := openForLearning(t)
	s := newSchool(t, n, "club", "harassment")
	for _, text := range topics.Chess.Texts(2, 15) {
		s.decide(domain.Approved, s.want(domain.ActionHold, text+banter))
	}
	s.reject(topics.Jobs.Texts(1, 15))
	if s.activate(); s.state().Latest.Approved.Released != 15 {
		t.Errorf("the preview is %+v", s.state().Latest)
	}
	text := textOn(topics.Chess) + banter
	s.want(domain.ActionAllow, text)
	s.want(domain.ActionHold, text+" I will find you and kill you.")
	s.want(domain.ActionHold, text+" Subscribe to my channel, and like and share.")
	s.want(domain.ActionHold, text+strings.Repeat(banter, 50)) // longer than the model reads
	s.check(second(n.spaces.Rules("club").SetRule(t.Context(), domain.SetRule{By: ruleOperator, Name: "blocklist",
		Active: rules.Named("blocklist").Digest, Config: []byte(`{"match":[{"action":"hold","words":["idiot"]}]}`)})))
	s.want(domain.ActionHold, text)
}

func TestLearningLabels(t *testing.T) {
	t.Parallel()
	n, _ := openForLearning(t)
	s := newSchool(t, n, "club", "off-topic")
	want := func(after string, violations, approved int) {
		t.Helper()
		waitIdle(t, n)
		if r := s.train(); r.Violations.Total != violations || r.Approved.Total != approved {
			t.Errorf("after %s, there are %d violations and %d approvals", after, r.Violations.Total, r.Approved.Total)
		}
	}
	jobs := s.reject(topics.Jobs.Texts(1, 15))
	want("rejections", 15, 0)
	shown := s.state().Latest.Violations.HeldItems
	i := slices.IndexFunc(jobs, func(j schoolItem) bool { return j.Decision == shown[0].Decision })
	jobs[0], jobs[i] = jobs[i], jobs[0]
	if s.erase(jobs[0]); !slices.Equal(s.state().Latest.Violations.HeldItems, shown[1:]) {
		t.Error("the preview shows erased content")
	}
	want("an erasure", 14, 0)
	s.decide(domain.Approved, jobs[1])
	want("a reversal", 13, 1)
	s.want(domain.ActionHold, "You are a stupid idiot.")
	want("a hold", 13, 1)
	open, err := n.readModel.Tickets(t.Context(),
		domain.TicketFilter{State: domain.TicketOpen, Kind: domain.TicketHeld},
		domain.Page{Limit: 1})
	s.check(err)
	s.check(second(n.Services().Tickets.DecideTicket(t.Context(), domain.DecideTicket{By: s.moderator,
		ID: open.Tickets[0].ID, Outcome: domain.OutcomeApprove, IfMatch: domain.AnyMatch})))
	want("an approval", 13, 2)
	s.check(second(n.Services().Tickets.UndoTicket(t.Context(), domain.UndoTicket{By: s.moderator, ID: open.Tickets[0].ID})))
	want("an undo", 13, 1)
	s.Policy = "spam"
	s.decide(domain.Rejected, jobs[2], jobs[3])
	s.Policy = "off-topic"
	want("a change of the policy", 11, 1)
	foreign := newSchool(t, n, "other", "off-topic").store("Elsewhere")[0]
	s.check(n.learner.Teach(t.Context(), domain.Teach{LearningCommand: s.LearningCommand, Answer: domain.AnswerYes,
		Decisions: []domain.ID{jobs[0].Decision, jobs[1].Decision, foreign.Decision, {0xff, 0xff}, {}}}))
	want("answers", 12, 0)
	s.check(n.learner.ConfigureLearning(t.Context(), s.LearningCommand,
		domain.LearningSettings{Share: 0.01, Ignore: []domain.ID{s.moderator.ID}}))
	want("ignoring the moderator", 1, 0)
}

func TestLearningProposesAndFallsBack(t *testing.T) {
	t.Parallel()
	n, clock := openForLearning(t)
	s := newSchool(t, n, "club", "off-topic")
	s.reject(topics.Jobs.Texts(1, 10))
	if notice := s.after(clock, time.Hour); !strings.Contains(notice, "newly held 10 of the 10 violations") {
		t.Fatalf("the proposal is %q", notice)
	}
	s.want(domain.ActionAllow, textOn(topics.Jobs))
	clock.by.Add(int64(time.Second))
	s.activate()
	s.reject(topics.Jobs.Texts(2, 4))
	s.decide(domain.Approved, s.store(topics.Jobs.Texts(3, 15)...)...)
	if notice, m := s.after(clock, time.Hour), s.state().Active; notice != "" || m.Reviewed != 19 || m.Upheld != 4 {
		t.Fatalf("the model is %+v, and the notice is %q", m, notice)
	}
	s.decide(domain.Approved, s.want(domain.ActionHold, textOn(topics.Jobs)))
	if notice := s.after(clock, time.Hour); !strings.Contains(notice, "approved 16 of its last 20 holds") ||
		s.state().Stopped != domain.StoppedOverturned {
		t.Fatalf("the notice is %q", notice)
	}
	s.want(domain.ActionAllow, textOn(topics.Jobs))
}

func TestLearnedModelIsMaintained(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	n, clock := openForLearning(t)
	s := newSchool(t, n, "club", "off-topic")
	probe := func(action domain.Action, topic topics.Topic) domain.Verdict {
		t.Helper()
		item := s.want(action, textOn(topic))
		s.erase(item)
		return item.Verdict
	}
	jobs := s.reject(topics.Jobs.Texts(1, 10))
	s.activate()
	first := *s.state().Active
	clock.by.Add(int64(time.Second))
	recipes := s.reject(topics.Cooking.Texts(1, 10))
	if s.after(clock, 6*day); *s.state().Active != first {
		t.Error("the model has changed without the operator's consent")
	}
	settings := domain.LearningSettings{Share: 0.02, AutoUpdate: true}
	s.check(n.learner.ConfigureLearning(t.Context(), s.LearningCommand, settings))
	policy := *n.site.Site().Policies("club").Find("off-topic")
	policy.Reason = "Keep to chess."
	s.check(second(n.site.ChangePolicies(t.Context(), domain.ChangePolicies{By: ruleOperator, Put: &policy})))
	if s.after(clock, day); probe(domain.ActionHold, topics.Cooking).Reason != policy.Reason {
		t.Error("the model has the policy's old reason")
	}
	settings.AutoUpdate = false
	s.check(n.learner.ConfigureLearning(t.Context(), s.LearningCommand, settings))
	s.erase(recipes...)
	s.after(clock, 6*day)
	probe(domain.ActionAllow, topics.Cooking)
	probe(domain.ActionHold, topics.Jobs)
	s.erase(jobs[0])
	s.train()
	if notice := s.after(clock, 0); !strings.Contains(notice, "too little") || s.state().Active != nil {
		t.Errorf("without data, the notice is %q", notice)
	}
}

func TestLearnedModelUsesEmbeddings(t *testing.T) {
	t.Parallel()
	s := newSchool(t, openWithModel(t, vfs.NewMem()), "club", "off-topic")
	s.store(topics.Chess.Texts(2, 100)...)
	s.decide(domain.Approved, s.store(topics.Jobs.Texts(1, 25)...)...)
	for _, text := range topics.Jobs.Texts(2, 25) {
		s.reject([]string{text + "!"})
	}
	s.activate()
	// The local model's own verdict has no effect on content that only a learned model sent to it.
	for suffix, want := range map[string]domain.Status{"!": domain.Held, " :insult": domain.Approved} {
		item := s.store(textOn(topics.Jobs) + suffix)[0]
		var stored domain.ExternalItem
		eventually(t, "the local model answers", func() bool {
			stored, _ = s.Services().External.ExternalItem(t.Context(), item.ids, nil)
			return len(stored.Decisions) == 2
		})
		replay, err := s.moderation.Replay(t.Context(), stored.Current().ID)
		if err != nil || !replay.SameFuel || replay.Decision.Status != want {
			t.Errorf("%q: the replay is %+v, %v", suffix, replay, err)
		}
		if want == domain.Held {
			continue
		}
		// A report asks for the local model's own verdict, and the learned model must keep its embedding.
		report(t, s.Node, stored.Decisions[1], &item.ids)
		eventually(t, "the local model answers the report", func() bool {
			stored, _ = s.Services().External.ExternalItem(t.Context(), item.ids, nil)
			return len(stored.Decisions) == 3
		})
		for _, o := range stored.Decisions[2].Rules {
			if o.Code == domain.CodeWantsEmbedding {
				t.Errorf("after the report, %s has no embedding", o.Rule)
			}
		}
	}
}
