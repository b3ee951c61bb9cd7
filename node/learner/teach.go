package learner

import (
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/trainer/learning"
)

// Teach implements [domain.LearningService].
func (l *Learner) Teach(ctx context.Context, c domain.Teach) error {
	s, err := l.asModerator(ctx, &c.LearningCommand)
	if err != nil {
		return err
	}
	if !slices.Contains([]string{domain.AnswerYes, domain.AnswerNo, domain.AnswerSkip}, c.Answer) {
		return domain.InvalidField("answer", "The answer must be yes, no or skip.")
	}
	lesson, err := l.lesson(ctx, s, c.Decisions)
	if err != nil {
		return err
	}
	c.Decisions = nil
	if len(lesson.Items) == 0 {
		return domain.Errorf(domain.NotFound, "This content was deleted, or is in another space.")
	}
	for _, item := range lesson.Items {
		c.Decisions = append(c.Decisions, item.Decision)
	}
	return l.opts.Control.ChangeLearning(ctx, control.ChangeLearning{Teach: c})
}

func (l *Learner) lesson(ctx context.Context, s *subject, decisions []domain.ID) (domain.Lesson, error) {
	lesson := domain.Lesson{Yes: s.count(domain.AnswerYes), No: s.count(domain.AnswerNo)}
	if len(decisions) > domain.MaxInvestigationItems {
		return lesson, domain.Errorf(domain.Invalid, "Select at most %d items.", domain.MaxInvestigationItems)
	}
	for _, id := range decisions {
		lesson.Items = append(lesson.Items, domain.LearningItem{Decision: id})
	}
	err := l.addTexts(ctx, s.Space, &lesson.Items)
	return lesson, err
}

// LessonOf implements [domain.LearningService].
func (l *Learner) LessonOf(ctx context.Context, k domain.LearningKey, decisions []domain.ID) (domain.Lesson, error) {
	s, err := l.subject(ctx, k)
	if err != nil {
		return domain.Lesson{}, err
	}
	return l.lesson(ctx, s, decisions)
}

// search reads a space's past content, and returns the IDs of the examples that choose returns. searched counts
// the newest items that it has read.
func (l *Learner) search(ctx context.Context, s *subject,
	choose func(*history, []*learning.Example) ([]*learning.Example, error)) (ids []domain.ID, searched int, _ error) {
	err := l.opts.Interactive.Run(ctx, func(t *workers.Throttle) error {
		h := l.newHistory(ctx, s.Space, t)
		deadline := t.Time().Add(lessonTime)
		h.late = func() bool { return t.Time().After(deadline) }
		if err := h.addAll(s, lessonWindow); err != nil {
			return err
		}

		searched = h.recent
		examples, _, err := h.examples(s)
		if err == nil {
			examples, err = choose(h, examples)
		}
		for _, e := range examples[:min(len(examples), domain.MaxInvestigationItems)] {
			ids = append(ids, e.ID)
		}
		return err
	})
	return ids, searched, domain.Wrap("learner.search", workers.Interrupted(ctx, "search", err))
}

// NextLesson implements [domain.LearningService]. It also asks about approved content, which may predate the policy.
func (l *Learner) NextLesson(ctx context.Context, k domain.LearningKey, hint string) (none domain.Lesson, _ error) {
	if utf8.RuneCountInString(hint) > domain.MaxLearningHint {
		return none, domain.InvalidField("hint", "The example must be at most %d characters.", domain.MaxLearningHint)
	}
	s, err := l.subject(ctx, k)
	if err != nil {
		return none, err
	}
	answers := s.answers()
	open := func(e *learning.Example) bool { return e.Label != learning.Violation && answers[e.ID].Answer == "" }
	ids, searched, err := l.search(ctx, s, func(h *history, all []*learning.Example) ([]*learning.Example, error) {
		return learning.Questions(all, open, strings.TrimSpace(hint), h.pause)
	})
	if err != nil {
		return none, err
	}

	lesson, err := l.lesson(ctx, s, ids)
	lesson.Searched = uint64(searched)
	return lesson, err
}

// PastMatches implements [domain.LearningService]. It leaves out the local model, which would take minutes.
func (l *Learner) PastMatches(ctx context.Context, k domain.LearningKey) ([]domain.ID, error) {
	s, err := l.subject(ctx, k)
	if err != nil {
		return nil, err
	}
	choose := func(h *history, all []*learning.Example) (matches []*learning.Example, err error) {
		all = slices.DeleteFunc(all, func(e *learning.Example) bool {
			r := h.revisions[e.ID]
			return r.last().Status != domain.Approved || r.decisions[0].InTrial() || e.Item.Roles.Moderates()
		})
		margins := make([]float64, len(all))
		if m := s.candidate(); m != nil {
			err = l.addBuiltinOutcomes(h, m.Rule, all)
			margins, _ = m.Margins(all, learning.Options{}) // only embeddings can fail
		}
		for i, e := range all {
			if e.Label == learning.Violation || (e.Label == learning.Unreviewed && margins[i] > 0) {
				matches = append(matches, e)
			}
		}
		return matches, err
	}

	ids, _, err := l.search(ctx, s, choose)
	return ids, err
}
