package learning

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/topics"
)

func TestAlternativesPredictTheNextTraining(t *testing.T) {
	t.Parallel()
	holds := func(r domain.LearningResult) int { return r.Violations.Held + r.Approved.Held + r.Unreviewed.Held }
	w := newWorld(viewCountSite(t), 1)
	w.wrong = 0
	first := w.teach(t, 0.1, "views")

	for sign, a := range map[int]*domain.LearningAlternative{-1: first.Fewer, 1: first.More} {
		if a == nil || len(a.Items) != min(a.Changed, maxExamples) {
			t.Fatalf("the alternative in direction %d is %+v", sign, a)
		}
		w.Share = a.Share
		if next := w.train(t); !next.Better || holds(next) != holds(first)+sign*a.Changed {
			t.Errorf("%+v changes the holds from %d to %d", a, holds(first), holds(next))
		}
	}
}

func TestTheQueueDoesNotWeakenATaughtPolicy(t *testing.T) {
	t.Parallel()
	w := newWorld(newSite(t, "", topics.Chess.Texts(1, 800), topics.Jobs.Texts(1, 300)), 1)
	w.teach(t, 0.25, "hiring")
	for _, e := range w.history[:80] { // violations come first
		e.Label = Violation
	}

	r := w.train(t)
	recall := w.rate(t, w.test.violations)
	if falsePositives := w.rate(t, w.test.harmless); !r.Better || recall < 90 || falsePositives > 4 {
		t.Errorf("better is %v, and recall is %.0f%% with %.1f%% false positives", r.Better, recall, falsePositives)
	}
}
