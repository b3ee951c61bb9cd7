// Package learner implements [domain.LearningService]. It reads a space's decisions, lets package learning train a
// model on them, and runs the result as the space's rule [domain.LearnedRule].
//
// Training data is never stored: every run derives it from the decisions and the content that exist at that moment.
// Undo, appeals, moves and erasure therefore need no code here, and a run that a failover interrupts is just repeated.
package learner

import (
	"cmp"
	"context"
	"slices"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/trainer/learning"
)

// Options are what a [Learner] needs from its node.
type Options struct {
	Control    control.Client
	Moderation moderation.Client
	Spaces     domain.SpaceService
	Rules      domain.PluginService // the server-wide rules
	Console    domain.RuleConsole
	Site       func() *domain.Site
	System     domain.Principal // changes rules in the background
	// Embedder returns the local model's embedding function, or nil if that model is off in a space.
	Embedder func(ctx context.Context, space string) func(*domain.Item) ([]byte, error)
	// Training should have the [Limits] and no other users. Pages wait for the jobs in Interactive.
	Training, Interactive *workers.Pool
}

// Limits returns the size of the training pool: one run at a time, on half a core.
func Limits() workers.Limits { return workers.Limits{Workers: 1, Share: 0.5, Queue: 8} }

// A Learner is one node's learning service.
type Learner struct {
	opts       Options
	embeddings *embeddingCache // allocated separately, because its expiry timer outlives the node
	schedule   schedule
}

var _ domain.LearningService = (*Learner)(nil)

// New returns a node's learner.
func New(o Options) *Learner { return &Learner{opts: o, embeddings: new(embeddingCache)} }

// A subject is one policy in one space, with its stored state.
type subject struct {
	domain.LearningKey
	control.LearningRecord
	policies *domain.PolicySet
}

func (l *Learner) subject(ctx context.Context, k domain.LearningKey) (s *subject, err error) {
	s = &subject{LearningKey: k, policies: l.opts.Site().Policies(k.Space)}
	if s.policies.Find(k.Policy) == nil {
		return nil, domain.Errorf(domain.NotFound, "Policy not found.")
	}
	s.LearningRecord, err = l.opts.Control.Learning(ctx, k)
	return s, domain.Wrap("learner.subject", err)
}

func (l *Learner) asModerator(ctx context.Context, c *domain.LearningCommand) (*subject, error) {
	if !c.By.Moderates(c.Space) {
		return nil, domain.Errorf(domain.Forbidden, "Only a moderator can teach a policy.")
	}
	return l.subject(ctx, c.LearningKey)
}

func (l *Learner) asOperator(ctx context.Context, c *domain.LearningCommand) (*subject, error) {
	if !c.By.Operates(c.Space) {
		return nil, domain.Errorf(domain.Forbidden, "Only an operator can change the rules.")
	}
	return l.subject(ctx, c.LearningKey)
}

func (l *Learner) save(ctx context.Context, c domain.LearningCommand, change control.ChangeLearning) error {
	change.LearningCommand = c
	return l.opts.Control.ChangeLearning(ctx, change)
}

func (s *subject) count(answer string) (n int) {
	for _, a := range s.Answers {
		if a.Answer == answer {
			n++
		}
	}
	return n
}

func (s *subject) state(active *learning.Model) domain.Learning {
	out := domain.Learning{
		Policy:   s.Policy,
		Settings: s.Settings,
		Latest:   s.Latest,
		Stopped:  s.Stopped,
		Yes:      s.count(domain.AnswerYes),
		No:       s.count(domain.AnswerNo),
	}
	if active != nil {
		out.Stopped = ""
		out.Active = &domain.ActiveModel{Version: active.Version, TrainedAt: active.TrainedAt, Since: active.Since}
	}
	return out
}

// LearningOverview implements [domain.LearningService].
func (l *Learner) LearningOverview(ctx context.Context, space string) (all []domain.Learning, _ error) {
	rule, err := l.learnedRule(ctx, space)
	if err != nil {
		return nil, err
	}
	for _, p := range l.opts.Site().Policies(space).Policies {
		s, err := l.subject(ctx, domain.LearningKey{Space: space, Policy: p.ID})
		if err != nil {
			return nil, err
		}
		for _, items := range exampleLists(s.Latest) {
			*items = nil
		}
		all = append(all, s.state(rule.model(p.ID)))
	}
	return all, nil
}

// Learning implements [domain.LearningService].
func (l *Learner) Learning(ctx context.Context, k domain.LearningKey) (out domain.Learning, _ error) {
	s, err := l.subject(ctx, k)
	if err != nil {
		return out, err
	}
	rule, err := l.learnedRule(ctx, k.Space)
	if err != nil {
		return out, err
	}

	out = s.state(rule.model(k.Policy))
	if out.Active != nil {
		err = l.opts.Interactive.Run(ctx, func(t *workers.Throttle) error {
			h := l.newHistory(ctx, k.Space, t)
			err := h.addReviewed(out.Active.Since)
			out.Active.Reviewed, out.Active.Upheld = h.trackRecord(rule.model(k.Policy))
			return err
		})
		if err != nil {
			return out, err
		}
	}
	return out, l.addTexts(ctx, k.Space, exampleLists(out.Latest)...)
}

// ConfigureLearning implements [domain.LearningService].
func (l *Learner) ConfigureLearning(ctx context.Context, c domain.LearningCommand, s domain.LearningSettings) error {
	_, err := l.asOperator(ctx, &c)
	if err := cmp.Or(err, s.Validate()); err != nil {
		return err
	}
	return l.save(ctx, c, control.ChangeLearning{Settings: &s})
}

func exampleLists(r *domain.LearningResult) []*[]domain.LearningItem {
	if r == nil {
		return nil
	}
	lists := []*[]domain.LearningItem{&r.Violations.HeldItems, &r.Violations.ReleasedItems, &r.Approved.HeldItems,
		&r.Approved.ReleasedItems, &r.Unreviewed.HeldItems, &r.Unreviewed.ReleasedItems}
	for _, alternative := range []*domain.LearningAlternative{r.Fewer, r.More} {
		if alternative != nil {
			lists = append(lists, &alternative.Items)
		}
	}
	return lists
}

// addTexts replaces each list with those of its items that still exist in the space, with their texts.
func (l *Learner) addTexts(ctx context.Context, space string, lists ...*[]domain.LearningItem) error {
	const excerpt = 1200 // bytes: a little more than a model reads
	var ids []domain.ID
	for _, list := range lists {
		for _, item := range *list {
			ids = append(ids, item.Decision)
		}
	}
	found := map[domain.ID]domain.LearningItem{}
	for c, err := range l.opts.Moderation.Histories(ctx, space, ids) {
		if err != nil {
			return err
		}
		item := &c.Evidence.Item
		found[c.Was.ID] = domain.LearningItem{Decision: c.Was.ID, Text: item.Excerpt(excerpt), At: item.At}
	}
	for _, list := range lists {
		items := make([]domain.LearningItem, len(*list))
		for i := range items {
			items[i] = found[(*list)[i].Decision]
		}
		*list = slices.DeleteFunc(items, func(item domain.LearningItem) bool { return item.Decision.IsZero() })
	}
	return nil
}
