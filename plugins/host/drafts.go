package host

import (
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

// leaveNoTrace keeps a runner's calls out of its log, its usage and its circuit breaker, until restore is called.
func (r *versionRunner) leaveNoTrace() (restore func()) {
	log, logRate, usage := r.call.log, r.call.logRate, r.usage
	r.call.log = func(domain.RuleLog) {}
	r.usage = &usageCounter{}

	return func() {
		r.call.log = log
		r.call.logRate = logRate
		r.usage = usage
	}
}

// draftNotes returns what a rule tells the author of a draft. o is the outcome of the rule's latest call.
//
// It checks the version that has run, so that no canary, fallback or rollback can answer with what it must not reveal.
func (r *judgeRule) draftNotes(item *domain.Item, o *domain.RuleOutcome) []domain.DraftNote {
	if o.Failure != "" || o.Abstain {
		return nil
	}
	runner, fallback := r.selectVersions(item.Author.ID)
	if o.FellBack != "" {
		runner = fallback
	}

	if set := runner.loaded.config.rules; set != nil {
		return runner.call.ruleSetNotes(set, item.Kind, o)
	}
	if !r.rule.BeforeSending || runner.loaded.version.manifest.CheckBeforeSending() != nil {
		return nil
	}

	note := domain.DraftNote{Rule: o.Rule, Message: o.Message(), Action: noteAction(o)}
	if note.Action == "" || (note.Message == "" && o.Action < domain.ActionHold) {
		return nil
	}
	return []domain.DraftNote{note}
}

// ruleSetNotes returns a note for each marked rule that matches, whether or not it decides. If only the deciding rule
// had one, a missing note would reveal that a rule without the mark matches.
func (c *call) ruleSetNotes(set *ruleSet, kind domain.ItemKind, o *domain.RuleOutcome) (notes []domain.DraftNote) {
	for _, m := range o.Matches {
		i := slices.IndexFunc(set.source, func(r conditions.Rule) bool { return r.BeforeSending && r.Name == m.Name })
		if i < 0 {
			continue
		}

		note := set.source[i].DraftNote(kind, c.matchedEntry(&set.guest[i].When))
		note.Rule = o.Rule
		notes = append(notes, note)
	}
	return notes
}

// noteAction returns the [domain.DraftNote.Action] of a plugin's outcome, or "" if the plugin has nothing to say.
func noteAction(o *domain.RuleOutcome) string {
	switch {
	case o.Action == domain.ActionReject:
		return domain.NoteReject
	case o.Action == domain.ActionHold:
		return domain.NoteHold
	case o.Review:
		return domain.NoteReview
	case o.Effects != nil && len(o.Effects.Messages) > 0:
		return domain.NoteNotify
	case o.Action == domain.ActionFlag:
		return domain.NoteFlag
	}
	return ""
}
