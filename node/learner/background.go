package learner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/trainer/learning"
)

const (
	day = 24 * time.Hour
	// A model of maxAge is trained again at the next daily visit, so that deleted content leaves it within a week.
	maxAge = 5 * day
	// A policy is trained again after this many labels, but not sooner than the interval.
	newLabels, trainEvery = 10, 10 * time.Minute
	// A model is turned off once this many of its holds are reviewed, if less than a share of them were upheld.
	minReviewed, minUpheld = 20, 0.25
	// restFactor makes a busy space take at most 1% of a core: it rests this many times as long as its visit took.
	restFactor = 50
)

// A schedule says which spaces need a visit. It is only in memory: a new leader visits every space.
type schedule struct {
	mu      sync.Mutex
	polled  time.Time
	swept   time.Time
	site    uint64               // the version of the policies at the last sweep
	due     map[string]work      // by space
	resting map[string]time.Time // until when
}

// work says why a space needs a visit, apart from a change of the policies.
type work struct{ reviewed, daily bool }

// Step does the background work that is due: it proposes candidates, updates active models, and turns off those that
// moderators overturn. One node of the cluster should call it every few seconds.
func (l *Learner) Step(ctx context.Context) (failed error) {
	s := &l.schedule
	pool := l.opts.Training
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := pool.Borrow(ctx, func(t *workers.Throttle) error { return l.plan(ctx, t) }); err != nil {
		return err
	}
	for space, work := range s.due {
		if pool.Now().Before(s.resting[space]) {
			continue
		}
		err := pool.Borrow(ctx, func(t *workers.Throttle) error {
			began := time.Now()
			defer func() { s.resting[space] = pool.Now().Add(min(restFactor*time.Since(began), time.Hour)) }()
			return (&visit{Learner: l, history: l.newHistory(ctx, space, t), pace: t, work: work}).run()
		})
		if err == nil || domain.KindOf(err) == domain.NotFound { // the space was deleted
			delete(s.due, space)
		} else {
			failed = errors.Join(failed, err)
		}
	}
	return failed
}

// plan schedules the spaces with new reviews. It schedules all spaces once a day, and when policies have changed.
func (l *Learner) plan(ctx context.Context, t *workers.Throttle) error {
	const overlap = 15 * time.Second // a review reaches the moderation service after the time that it bears
	s, now, site := &l.schedule, t.Time(), l.opts.Site().Moved
	if s.due == nil {
		s.due = map[string]work{}
		s.resting = map[string]time.Time{}
	}
	reviews, err := l.opts.Moderation.Reviews(ctx, moderation.ReviewFilter{Since: s.polled, Limit: math.MaxInt32},
		func() error { return t.Wait(ctx) })
	if err != nil {
		return err
	}
	for _, r := range reviews {
		s.due[r.Space] = work{true, s.due[r.Space].daily}
	}
	daily := now.Sub(s.swept) >= day
	s.polled = now.Add(-overlap)
	if site == s.site && !daily {
		return nil
	}
	spaces, err := l.opts.Spaces.Spaces(ctx)
	if err != nil {
		return err
	}
	for _, space := range append([]domain.Space{{}}, spaces...) {
		w := s.due[space.Slug]
		s.due[space.Slug] = work{w.reviewed, w.daily || daily}
	}
	clear(s.resting) // a retired policy must not keep holding content
	s.site = site
	if daily {
		s.swept = now
	}
	return nil
}

// A visit is the background work in one space.
type visit struct {
	*Learner
	*history // has the space's reviews if reviewed is set
	pace     *workers.Throttle
	work
}

func (v *visit) run() error {
	rule, err := v.learnedRule(v.ctx, v.space)
	if err == nil {
		err = v.set(rule, "", nil, "followed a change of the policies")
	}
	if err == nil && v.reviewed {
		err = v.addReviewed(time.Time{})
	}
	if err != nil {
		return err
	}
	for _, p := range v.opts.Site().Policies(v.space).Policies {
		// A failed policy does not hold up the others.
		policyErr := v.maintain(domain.LearningKey{Space: v.space, Policy: p.ID})
		err = cmp.Or(err, policyErr)
	}
	return err
}

func (v *visit) set(rule *learnedRule, policy string, m *learning.Model, why string) error {
	if old := rule.model(policy); m != nil && m.Version == old.Version {
		return nil
	} else if m != nil {
		m.Since = old.Since
	}
	return v.setModel(v.ctx, rule, policy, m, domain.SetRule{By: v.opts.System, Why: why})
}

func (v *visit) maintain(k domain.LearningKey) error {
	s, err := v.subject(v.ctx, k)
	if err != nil {
		return err
	}
	rule, err := v.learnedRule(v.ctx, v.space)
	if err != nil {
		return err
	}
	if err := v.pause(); err != nil {
		return err
	}

	active := rule.model(k.Policy)
	if active != nil {
		reviewed, upheld := v.trackRecord(active)
		if reviewed >= minReviewed && float64(upheld) < minUpheld*float64(reviewed) {
			why := fmt.Sprintf("moderators approved %d of its last %d holds", reviewed-upheld, reviewed)
			return v.stop(rule, active, domain.StoppedOverturned, why)
		}
	}
	candidate := s.candidate()
	if v.due(s) {
		h := v.newHistory(v.ctx, v.space, v.pace)
		if active != nil {
			h.calibrated = active.Calibrated // only an operator changes the method of an active policy
		}
		m, r, err := v.trainCandidate(h, s, domain.LearningCommand{LearningKey: k})
		if err != nil {
			return err
		}
		candidate = m
		s.Latest = &r
	}
	if active == nil {
		return nil
	}
	age := v.pace.Time().Sub(active.TrainedAt)
	if s.Settings.AutoUpdate && age >= day && candidate != nil && candidate.TrainedAt.After(active.TrainedAt) &&
		s.Latest.Better && len(s.Latest.Groups) == 0 && candidate.Calibrated == active.Calibrated {
		return v.set(rule, k.Policy, candidate, "updated the model of "+k.Policy)
	}
	if age >= maxAge && v.daily {
		return v.refresh(rule, active, s)
	}
	return nil
}

// due reports whether a policy has enough new labels for another candidate, or a candidate that is too old.
func (v *visit) due(s *subject) bool {
	last := cmp.Or(s.Latest, new(domain.LearningResult)).TrainedAt
	violations := s.count(domain.AnswerYes)
	fresh := 0
	for _, r := range v.revisions {
		for _, l := range s.labels(r, control.Answer{}) {
			if l.Label == learning.Violation {
				violations++
			}
			if l.at.After(last) {
				fresh++
			}
		}
	}
	age := v.pace.Time().Sub(last)
	return (s.Candidate != nil && age >= maxAge) ||
		(violations >= domain.MinLearningViolations && fresh >= newLabels && age >= trainEvery)
}

// refresh trains a model again on what is left of its own data. It learns nothing that the operator has not approved.
func (v *visit) refresh(rule *learnedRule, active *learning.Model, s *subject) error {
	h := v.newHistory(v.ctx, v.space, v.pace)
	h.until = active.Until
	h.folded = active.Folded
	h.calibrated = active.Calibrated
	s.Settings.Share = active.Share
	s.Settings.Ignore = active.Ignore
	m, _, err := v.train(h, s)
	if err != nil {
		return err
	} else if m == nil {
		return v.stop(rule, active, domain.StoppedNoData, "too little of the content that it learned from still exists")
	}
	return v.set(rule, s.Policy, m, "trained the model of "+s.Policy+" again on its remaining data")
}

// stop tells the operators first, so that a crash cannot turn a model off silently.
func (v *visit) stop(rule *learnedRule, m *learning.Model, cause, why string) error {
	notice := fmt.Sprintf("The learned policy “%s” was turned off, because %s. "+
		"The other rules apply as before.", m.Name, why)
	c := domain.LearningCommand{LearningKey: domain.LearningKey{Space: v.space, Policy: m.Policy}}
	if err := v.save(v.ctx, c, control.ChangeLearning{Switched: true, Stopped: cause, Notice: notice}); err != nil {
		return err
	}
	return v.set(rule, m.Policy, nil, "turned off the model of "+m.Policy+": "+why)
}
