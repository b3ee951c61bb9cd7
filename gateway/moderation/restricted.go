package moderation

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

// An item with an image on a restricted list is rejected, whatever would otherwise apply: a trial, an earlier decision
// about the same revision, or the caller's fallback.

// leaveTrial takes the items with a restricted image out of the trial, so that they are enforced as usual.
func (r *request) leaveTrial() {
	for i, in := range r.valid {
		if t := &r.texts[i]; domain.AnyRestricted(t.Text.Images.All()) {
			t.Trial = domain.TrialEntry{}
			t.Keep = in.Keep
		}
	}
}

// rejectRestricted replaces the verdicts that come from what was stored before an image was listed.
func (r *request) rejectRestricted(decided []domain.Verdict) {
	for i, v := range decided {
		if (v.Action != domain.ActionReject || v.Trial) && domain.AnyRestricted(r.texts[i].Text.Images.All()) {
			decided[i] = domain.Verdict{
				Action:     domain.ActionReject,
				Reason:     domain.ImageRejectedReason,
				Superseded: v.Superseded,
			}
		}
	}
}

// leastAction returns the most lenient action for an item that has no verdict: reject if it has a restricted image,
// and hold if that cannot be ruled out. It never waits.
func (g *Handlers) leastAction(r *request, in *item) domain.Action {
	if in.check != nil {
		if least := domain.Action(in.check.least.Load()); least != domain.ActionNone {
			return least
		}
	}
	matcher := g.Services.ImageMatcher
	if len(in.Images) == 0 || matcher == nil || !matcher.MatchRestrictedNow(r.space, nil) {
		return domain.ActionAllow
	}
	if !r.authorized { // matches would let anyone probe the list
		return domain.ActionHold
	}
	images := readImages(new(domain.Fields), in.Images).All()
	for i := range images {
		if file := in.Images[i].Data.File; len(file) > 0 {
			images[i].SHA256 = domain.DigestOf(file)
		}
	}
	matcher.MatchRestrictedNow(r.space, images)
	if domain.AnyRestricted(images) {
		return domain.ActionReject
	}
	return domain.ActionHold
}

// raise makes a verdict at least as strict as an action.
func raise(v *api.Verdict, least domain.Action) {
	if slices.Index(actions, v.Action) >= slices.Index(actions, least.String()) {
		return
	}
	v.Action = least.String()
	v.Trial = false
	if least >= domain.ActionHold {
		v.Messages = nil
	}
	if least == domain.ActionReject {
		v.Reason = domain.ImageRejectedReason
	}
}
