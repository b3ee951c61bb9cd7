package learner

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/rules"
	"ticketing/plugins/trainer/learning"
)

// TrainModel implements [domain.LearningService].
func (l *Learner) TrainModel(ctx context.Context, c domain.LearningCommand) (r domain.LearningResult, _ error) {
	s, err := l.asModerator(ctx, &c)
	if err != nil {
		return r, err
	}
	err = l.opts.Training.Run(ctx, func(t *workers.Throttle) (err error) {
		if _, r, err = l.trainCandidate(l.newHistory(ctx, c.Space, t), s, c); err != nil {
			return err
		}
		v := visit{Learner: l, history: l.newHistory(domain.WithoutAudit(ctx), c.Space, t), pace: t}
		rule, err := l.learnedRule(ctx, c.Space)
		if active := rule.model(c.Policy); active != nil && active.Version != r.Version {
			err = v.refresh(rule, active, s)
		}
		if domain.KindOf(err) == domain.Precondition { // someone has just replaced the model
			return nil
		}
		return err
	})
	if domain.KindOf(err) == domain.Limited {
		return r, &domain.Error{
			Kind:       domain.Limited,
			RetryAfter: time.Minute,
			Msg:        "Too many training runs are waiting. Try again in a minute.",
		}
	} else if err == nil {
		err = l.addTexts(ctx, c.Space, exampleLists(&r)...)
	}
	return r, domain.Wrap("learner.TrainModel", workers.Interrupted(ctx, "training run", err))
}

// trainCandidate trains and stores a candidate. It tells the operators, unless one of them is asking, or the policy
// already has an active model.
func (l *Learner) trainCandidate(h *history, s *subject,
	c domain.LearningCommand) (*learning.Model, domain.LearningResult, error) {
	m, r, err := l.train(h, s)
	if err != nil {
		return nil, r, err
	}
	rule, err := l.learnedRule(h.ctx, s.Space)
	if err != nil {
		return nil, r, err
	}
	change := control.ChangeLearning{Trained: new(r)}
	if r.Better {
		change.Candidate, _ = json.Marshal(m) // none of its types can fail
	}
	if r.Better && !c.By.Operates(s.Space) && rule.model(s.Policy) == nil {
		change.Notice = proposal(m.Name, &r)
	}
	return m, r, l.save(h.ctx, c, change)
}

func proposal(policy string, r *domain.LearningResult) string {
	text := fmt.Sprintf("The server has learned the policy “%s” from your moderators. In a test, it newly held "+
		"%d of the %d violations that they identified, and %d of the %d items that they approved.",
		policy, r.Violations.Held, r.Violations.Total, r.Approved.Held, r.Approved.Total)
	if r.Violations.Released+r.Approved.Released > 0 {
		text += fmt.Sprintf(" It released %d of the violations and %d of the approved items.",
			r.Violations.Released, r.Approved.Released)
	}
	return text + " Nothing changes until an operator turns it on."
}

// train reads the space's history into h, which must be new, and trains on it. The model is nil without enough data.
func (l *Learner) train(h *history, s *subject) (m *learning.Model, r domain.LearningResult, err error) {
	const maxModerators = 50
	now := l.opts.Training.Now().UTC().Truncate(time.Millisecond)
	if err := h.addAll(s, trafficWindow); err != nil {
		return nil, r, err
	}
	examples, by, err := h.examples(s)
	if err == nil {
		err = l.addBuiltinOutcomes(h, s.builtinRule(), examples)
	}
	if err == nil {
		m, r, err = learning.Train(examples, learning.Options{
			Share: s.Settings.Share,
			Pause: h.pause,
			Embed: l.embeddings.around(l.opts.Embedder(h.ctx, s.Space), h.pause),
		})
	}
	for id, n := range by {
		r.Moderators = append(r.Moderators, domain.ModeratorLabels{ID: id, Labels: n})
	}
	slices.SortFunc(r.Moderators, func(a, b domain.ModeratorLabels) int {
		return cmp.Or(b.Labels-a.Labels, bytes.Compare(a.ID[:], b.ID[:]))
	})
	r.TrainedAt, r.Moderators = now, r.Moderators[:min(len(by), maxModerators)]
	if m != nil {
		p := s.policies.Find(s.Policy)
		m.Policy, m.Name, m.Reason, m.Rule = p.ID, p.Name, p.Reason, s.builtinRule()
		m.Folded = h.folded
		m.Calibrated = h.calibrated
		m.TrainedAt = now
		m.Until = cmp.Or(h.until, now)
		m.Share = s.Settings.Share
		m.Ignore = s.Settings.Ignore
	}
	return m, r, err
}

// addBuiltinOutcomes runs today's version of a rule on the examples. Stored outcomes would not do: imported content has
// none, and other versions score differently.
func (l *Learner) addBuiltinOutcomes(h *history, name string, examples []*learning.Example) error {
	all, err := l.rulesIn(h.ctx, h.space)
	for _, rule := range all {
		if rule.Name != name || rule.Active.IsZero() {
			continue
		}
		rule.Limits = cmp.Or(rule.Limits, rules.LimitsOf(rule.Active))
		judge, err := l.opts.Console.Consult(h.ctx, rule)
		if err != nil {
			return err
		}
		defer judge.Close()
		for _, e := range examples {
			if outcomes := judge.Judge(e.Item, nil).Outcomes; len(outcomes) > 0 && outcomes[0].Failure == "" {
				e.AddOutcome(&outcomes[0])
			}
			if err := h.pause(); err != nil {
				return err
			}
		}
	}
	return err
}

// rulesIn returns the server's rules that apply in a space, and its own.
func (l *Learner) rulesIn(ctx context.Context, slug string) ([]domain.Rule, error) {
	server, err := l.opts.Rules.RuleSet(ctx)
	if err != nil || slug == domain.FirstSpace {
		return server.Rules, err
	}
	space, err := l.opts.Spaces.Space(ctx, slug)
	if err != nil {
		return nil, err
	}
	own, err := l.opts.Spaces.Rules(slug).RuleSet(ctx)
	if err != nil {
		return nil, err
	}

	off := func(r domain.Rule) bool { return slices.Contains(space.Without, r.Name) }
	return append(slices.DeleteFunc(slices.Clone(server.Rules), off), own.Rules...), nil
}

// An embeddingCache saves the next training run most of its time. Embeddings derive from content, so they stay in
// memory, and for at most a day.
type embeddingCache struct {
	mu      sync.Mutex
	vectors map[uint64][]byte // by the hash of the text
}

// around returns a caching version of embed, or nil for nil.
func (c *embeddingCache) around(embed func(*domain.Item) ([]byte, error),
	pause func() error) func(*domain.Item) ([]byte, error) {
	const capacity = 20_000
	if embed == nil {
		return nil
	}
	return func(item *domain.Item) ([]byte, error) {
		c.mu.Lock()
		defer c.mu.Unlock()
		key := domain.Hash64([]byte(item.Space), []byte(item.Title), []byte(item.Text))
		if vector := c.vectors[key]; vector != nil {
			return vector, nil
		}
		if c.vectors == nil || len(c.vectors) == capacity {
			c.vectors = map[uint64][]byte{}
			time.AfterFunc(day, c.clear)
		}
		vector, err := embed(item)
		if err != nil {
			return nil, err
		}
		c.vectors[key] = vector
		return vector, pause()
	}
}

func (c *embeddingCache) clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.vectors = nil
}
