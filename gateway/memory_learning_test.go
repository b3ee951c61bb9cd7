package gateway

import (
	"context"

	goclient "ticketing/client"
	"ticketing/domain"
)

// memoryLearning has one state for all policies. The tests in test/server/spaces use the real service.
type memoryLearning struct{ state domain.Learning }

func newMemoryLearning() *memoryLearning {
	return &memoryLearning{domain.Learning{Policy: "spam",
		Settings: domain.LearningSettings{Share: domain.DefaultLearningShare}}}
}

func (m *memoryLearning) LearningOverview(context.Context, string) ([]domain.Learning, error) {
	return []domain.Learning{m.state}, nil
}

func (m *memoryLearning) Learning(context.Context, domain.LearningKey) (domain.Learning, error) {
	return m.state, nil
}

func (*memoryLearning) TrainModel(context.Context, domain.LearningCommand) (domain.LearningResult, error) {
	return domain.LearningResult{Better: true, Outcome: domain.LearningBetter, Version: "v1"}, nil
}

func (m *memoryLearning) ConfigureLearning(_ context.Context, _ domain.LearningCommand,
	s domain.LearningSettings) error {
	m.state.Settings = s
	return nil
}

func (m *memoryLearning) ActivateModel(_ context.Context, _ domain.LearningCommand, version string) error {
	m.state.Active = &domain.ActiveModel{Version: version}
	return nil
}

func (m *memoryLearning) DeactivateModel(context.Context, domain.LearningCommand) error {
	m.state.Active = nil
	return nil
}

func (m *memoryLearning) Teach(_ context.Context, c domain.Teach) error {
	if c.Answer == domain.AnswerYes {
		m.state.Yes += len(c.Decisions)
	}
	return nil
}

// NextLesson returns one item, whose text repeats the hint.
func (m *memoryLearning) NextLesson(_ context.Context, _ domain.LearningKey, hint string) (domain.Lesson, error) {
	id, err := domain.ParseID(exampleDecided)
	return domain.Lesson{Yes: m.state.Yes, Items: []domain.LearningItem{{Decision: id, Text: "like [" + hint + "]"}}}, err
}

func (m *memoryLearning) LessonOf(_ context.Context, _ domain.LearningKey, ids []domain.ID) (domain.Lesson, error) {
	l := domain.Lesson{Yes: m.state.Yes}
	for _, id := range ids {
		l.Items = append(l.Items, domain.LearningItem{Decision: id, Text: "item " + id.String()})
	}
	return l, nil
}

func (*memoryLearning) PastMatches(context.Context, domain.LearningKey) ([]domain.ID, error) {
	id, err := domain.ParseID(exampleDecided)
	return []domain.ID{id}, err
}

func (p *goProgram) useLearning() {
	lesson, err1 := p.NextLesson(p.ctx, "spam", "a & b")
	matches, err2 := p.PastMatches(p.ctx, "spam")
	result, err3 := p.TrainPolicy(p.ctx, "spam")
	on, err4 := p.ActivateLearning(p.ctx, "spam", result.Version)
	p.ok(err1, err2, err3, err4, p.Teach(p.ctx, "spam", domain.AnswerYes, matches...))
	_, err1 = p.ConfigureLearning(p.ctx, "spam", goclient.LearningSettingsChange{AutoUpdate: new(true)})
	_, err2 = p.DeactivateLearning(p.ctx, "spam")
	off, err3 := p.Learning(p.ctx, "spam")
	all, err4 := p.LearningOverview(p.ctx)
	p.ok(err1, err2, err3, err4)
	if lesson.Items[0].Text != "like [a & b]" || on.Active.Version != "v1" || off.Active != nil || all[0].Yes != 1 ||
		!off.Settings.AutoUpdate || off.Settings.Share != domain.DefaultLearningShare {
		p.t.Errorf("lesson %+v, on %+v, off %+v, all %+v", lesson, on, off, all)
	}
}
