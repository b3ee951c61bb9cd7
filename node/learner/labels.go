package learner

import (
	"cmp"
	"slices"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/plugins/trainer/learning"
	"ticketing/plugins/trainer/spam"
)

// review returns the standing decision of a moderator who has read the revision, or nil. An undone decision is no
// longer stored, and a report is no decision. An import brings its rejections, but its approvals only mean published.
func (r *revision) review() *domain.Decision {
	for i := range slices.Backward(r.decisions) {
		switch d := &r.decisions[i]; {
		case d.AboutAuthor():
		case d.HumanLabel() && (d.Status == domain.Rejected || (d.Status == domain.Approved && i > 0)):
			return d
		default:
			return nil
		}
	}
	return nil
}

// builtinRule returns the scoring rule that enforces the whole policy, or "".
func (s *subject) builtinRule() string { return s.policies.ScoringRule(s.Policy) }

// cites reports whether a rejection is for the policy. Callers and earlier releases may give only a reason.
func (s *subject) cites(r *revision, d *domain.Decision) bool {
	byReason, _, _ := s.policies.Cite("", d.Reason)
	if id := cmp.Or(d.Policy.ID, byReason.ID); id != "" {
		return id == s.Policy
	}
	isSpam, _ := spam.Review{Rejected: true, Reason: d.Reason, Rules: r.decisions[0].Rules}.Label(nil)
	return isSpam && s.builtinRule() == spam.Rule
}

// A label is a moderator's decision or answer about one revision.
type label struct {
	learning.Label
	by domain.ID
	at time.Time
}

// labels returns what moderators have said about a revision under the policy, newest first.
func (s *subject) labels(r *revision, answer control.Answer) (all []label) {
	switch answer.Answer {
	case domain.AnswerYes:
		all = append(all, label{learning.Violation, answer.By, answer.At})
	case domain.AnswerNo:
		all = append(all, label{learning.Harmless, answer.By, answer.At})
	}
	switch d := r.review(); {
	case d == nil:
	case d.Status == domain.Approved:
		all = append(all, label{learning.Harmless, d.By, d.At})
	case s.cites(r, d):
		all = append(all, label{learning.Violation, d.By, d.At})
	}
	slices.SortStableFunc(all, func(a, b label) int { return b.at.Compare(a.at) })
	return all
}

func (s *subject) answers() map[domain.ID]control.Answer {
	all := make(map[domain.ID]control.Answer, len(s.Answers))
	for _, a := range s.Answers {
		all[a.Decision] = a
	}
	return all
}

// examples returns the training data, newest first, and the number of labels by moderator. Content that was rejected
// without a label is left out: it is neither known to violate this policy nor harmless.
func (h *history) examples(s *subject) (all []*learning.Example, by map[domain.ID]int, _ error) {
	answers, by := s.answers(), map[domain.ID]int{}
	for _, r := range h.newestFirst() {
		var chosen label
		for _, l := range slices.Backward(s.labels(r, answers[r.id()])) {
			by[l.by]++
			switch {
			case slices.Contains(s.Settings.Ignore, l.by):
			case h.until.IsZero() || !l.at.After(h.until):
				chosen = l
			case l.Label != chosen.Label: // overturned since
				chosen = label{}
			}
		}
		if chosen.Label == learning.Unreviewed && (!r.recent || r.last().Status == domain.Rejected) {
			continue
		}
		e := h.newExample(r.id(), r.item)
		e.Label = chosen.Label
		e.Answered = h.calibrated && chosen.Label != learning.Unreviewed && h.answered(s, answers[r.id()])
		e.Recent = r.recent
		e.Published = r.decisions[0].Status == domain.Approved
		e.Premoderated = r.decisions[0].OnlyWaits()
		e.Waiting = r.last().Status == domain.Held && !r.last().OnlyWaits()
		all = append(all, e)
		if err := h.pause(); err != nil {
			return nil, nil, err
		}
	}
	return all, by, nil
}

// answered reports whether an answer counts in this training. It still does if a later decision replaces its label,
// as happens when past matches are sent to review.
func (h *history) answered(s *subject, a control.Answer) bool {
	if a.Answer != domain.AnswerYes && a.Answer != domain.AnswerNo {
		return false
	}
	return !slices.Contains(s.Settings.Ignore, a.By) && (h.until.IsZero() || !a.At.After(h.until))
}

func (h *history) newExample(id domain.ID, item *domain.Item) *learning.Example {
	if h.folded {
		return learning.NewFoldedExample(id, item)
	}
	return learning.NewExample(id, item)
}
