package node

import (
	"encoding/json"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/plugins/trainer/learning"
	"ticketing/test/testutil/topics"
)

func (s *school) answer(answer string, texts []string) {
	s.t.Helper()
	c := domain.Teach{LearningCommand: s.LearningCommand, Answer: answer}
	for _, item := range s.store(texts...) {
		c.Decisions = append(c.Decisions, item.Decision)
	}
	s.check(s.learner.Teach(s.t.Context(), c))
}

// activateAsInFormat8 trains a model, and turns it on as one of the earlier method.
func (s *school) activateAsInFormat8() {
	s.t.Helper()
	ctx := s.t.Context()
	s.train()
	record, err := s.control.Learning(ctx, s.LearningKey)
	s.check(err)

	var m learning.Model
	s.check(json.Unmarshal(record.Candidate, &m))
	m.Folded = false
	m.Calibrated = false
	change := control.ChangeLearning{Trained: record.Latest}
	change.LearningCommand = s.LearningCommand
	change.Candidate, err = json.Marshal(&m)
	s.check(err)
	s.check(s.control.ChangeLearning(ctx, change))
	s.check(s.learner.ActivateModel(ctx, s.LearningCommand, m.Version))

	// An operator's training run also refreshes an active model of another version, by that model's own method.
	s.answer(domain.AnswerYes, topics.Jobs.Texts(3, 1))
	s.train()
}

func TestUpgradeKeepsATaughtPolicy(t *testing.T) {
	t.Parallel()
	n, clock := openForLearning(t)
	s := newSchool(t, n, "club", "off-topic")
	s.answer(domain.AnswerYes, topics.Jobs.Texts(1, 15))
	s.answer(domain.AnswerNo, topics.Chess.Texts(2, 15))
	clock.by.Add(int64(time.Second))
	s.activateAsInFormat8()
	before := s.state()

	settings := domain.LearningSettings{Share: domain.DefaultLearningShare, AutoUpdate: true}
	s.check(n.learner.ConfigureLearning(t.Context(), s.LearningCommand, settings))
	s.after(clock, 6*24*time.Hour)
	s.train()
	s.after(clock, 2*24*time.Hour)
	if s.state().Active.Version != before.Active.Version {
		t.Error("the upgrade has changed the active model")
	}

	s.activate()
	if s.state().Active.Version == before.Active.Version {
		t.Error("the operator cannot switch to the new method")
	}
	s.want(domain.ActionHold, textOn(topics.Jobs))
	s.want(domain.ActionAllow, textOn(topics.Chess))
}
