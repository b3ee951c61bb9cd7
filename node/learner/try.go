package learner

import (
	"context"

	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/trainer/learning"
)

// WouldHold reports whether the latest candidate would hold a member's comment, and is Conflict without a candidate.
// It stores nothing. The caller checks that the reader moderates the space.
func (l *Learner) WouldHold(ctx context.Context, k domain.LearningKey, text string) (held bool, _ error) {
	s, err := l.subject(ctx, k)
	if err != nil {
		return false, err
	}
	m := s.candidate()
	if m == nil {
		return false, s.errNoCandidate()
	}

	err = l.opts.Interactive.Run(ctx, func(t *workers.Throttle) error {
		h := l.newHistory(ctx, k.Space, t)
		h.folded = m.Folded
		item := &domain.Item{Kind: domain.KindComment, Rev: 1, Space: k.Space, Text: text}
		examples := []*learning.Example{h.newExample(domain.ID{}, item)}
		if err := l.addBuiltinOutcomes(h, m.Rule, examples); err != nil {
			return err
		}

		margins, err := m.Margins(examples, learning.Options{Embed: l.opts.Embedder(ctx, k.Space)})
		held = err == nil && margins[0] > 0
		return err
	})
	return held, domain.Wrap("learner.WouldHold", workers.Interrupted(ctx, "search", err))
}
