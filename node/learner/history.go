package learner

import (
	"bytes"
	"context"
	"iter"
	"maps"
	"slices"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/trainer/learning"
)

const (
	trafficWindow = 2_000 // the latest items, on which a threshold is set
	lessonWindow  = 5_000 // the latest items, in which teaching looks for questions and matches
	recordWindow  = 50    // the latest reviewed holds, by which an active model is judged

	// A person waits for a lesson, so its window ends after lessonTime, once it has minLessonWindow items.
	lessonTime      = 4 * time.Second
	minLessonWindow = 300
)

// A revision is an item with all decisions about it, oldest first.
type revision struct {
	item      *domain.Item
	decisions []domain.Decision
	recent    bool
}

func (r *revision) id() domain.ID          { return r.decisions[0].ID }
func (r *revision) last() *domain.Decision { return &r.decisions[len(r.decisions)-1] }

// A history is the part of a space's content that one job has read.
type history struct {
	ctx        context.Context
	moderation moderation.Client
	space      string
	until      time.Time // if set, later content and labels are ignored
	folded     bool      // examples are read in plain letters
	calibrated bool      // see [learning.Model.Calibrated]
	pause      func() error
	revisions  map[domain.ID]*revision
	recent     int         // revisions in the window
	late       func() bool // if set, it can end the window early
}

func (l *Learner) newHistory(ctx context.Context, space string, t *workers.Throttle) *history {
	return &history{
		ctx:        ctx,
		moderation: l.opts.Moderation,
		space:      space,
		revisions:  map[domain.ID]*revision{},
		folded:     true,
		calibrated: true,
		pause:      func() error { return t.Wait(ctx) },
	}
}

// add reads cases. If window is not 0, it stops after that many, and marks them as recent.
func (h *history) add(cases iter.Seq2[*moderation.Case, error], window int) error {
	for c, err := range cases {
		if err == nil {
			err = h.pause()
		}
		if err != nil {
			return err
		}
		if c == nil {
			continue
		}

		item := c.Evidence.Item // a pointer into the case would keep its whole page in memory
		h.revisions[c.Was.ID] = &revision{&item, c.History, window > 0}
		if window == 0 {
			continue
		}

		h.recent++
		if h.recent == window || (h.late != nil && h.recent >= minLessonWindow && h.late()) {
			break
		}
	}
	return nil
}

func (h *history) addMissing(ids []domain.ID) error {
	ids = slices.DeleteFunc(ids, func(id domain.ID) bool { return h.revisions[id] != nil })
	return h.add(h.moderation.Histories(h.ctx, h.space, ids), 0)
}

func (h *history) addReviewed(since time.Time) error {
	reviews, err := h.moderation.Reviews(h.ctx, moderation.ReviewFilter{
		Space: &h.space,
		Since: since,
		Until: h.until,
		Limit: domain.MaxLearningLabels,
	}, h.pause)
	if err != nil {
		return err
	}
	var ids []domain.ID
	for _, r := range reviews {
		ids = append(ids, r.First)
	}
	return h.addMissing(ids)
}

// addAll reads the latest items, and everything that has a label.
func (h *history) addAll(s *subject, window int) error {
	filter := moderation.RecentFilter{Space: h.space, History: true, Until: h.until, Expected: window}
	if err := h.add(h.moderation.RecentCases(h.ctx, filter), window); err != nil {
		return err
	}
	var ids []domain.ID
	for _, a := range s.Answers {
		ids = append(ids, a.Decision)
	}
	if err := h.addMissing(ids); err != nil {
		return err
	}
	return h.addReviewed(time.Time{})
}

func (h *history) newestFirst() []*revision {
	return slices.SortedFunc(maps.Values(h.revisions), func(a, b *revision) int {
		return bytes.Compare(b.decisions[0].ID[2:], a.decisions[0].ID[2:]) // the time follows the slot
	})
}

// trackRecord counts a model's latest holds that moderators have decided, and those that they rejected.
func (h *history) trackRecord(m *learning.Model) (reviewed, upheld int) {
	rule := domain.SpaceRuleName(h.space, domain.LearnedRule)
	held := func(d domain.Decision) bool {
		return !d.At.Before(m.Since) && slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool {
			return o.Rule == rule && o.Catches() && slices.Contains(o.Sure(), m.Policy)
		})
	}
	for _, r := range h.newestFirst() {
		if d := r.review(); d != nil && reviewed < recordWindow && slices.ContainsFunc(r.decisions, held) {
			reviewed++
			if d.Status == domain.Rejected {
				upheld++
			}
		}
	}
	return reviewed, upheld
}
