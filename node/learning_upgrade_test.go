package node

import (
	"context"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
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

func TestUpgradeKeepsATaughtPolicy(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	closeNode(t, program{newest: domain.Format8}.open(t, fs))
	clock := new(later)
	opts := program{newest: domain.Format9}.options(t, fs)
	opts.Now = clock.now
	opts.rest = func(context.Context, time.Duration) {}
	n, err := Open(t.Context(), smallConfig(2), opts)
	if err != nil {
		t.Fatal(err)
	}
	closeAtEnd(t, n)

	s := newSchool(t, n, "club", "off-topic")
	s.answer(domain.AnswerYes, topics.Jobs.Texts(1, 15))
	s.answer(domain.AnswerNo, topics.Chess.Texts(2, 15))
	clock.by.Add(int64(time.Second))
	s.activate()
	before := s.state()
	if before.Latest.Fewer != nil || before.Latest.More != nil {
		t.Errorf("format 8 stores alternatives: %+v", before.Latest)
	}

	raised(t, n, domain.Format9)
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
