package host

import (
	"context"
	"fmt"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/meter"
)

// Replay implements domain.Replayer. The version is asked on a fresh instance, under the limits that its
// operator had set then, and gets from its memory what it got then. Same means the same verdict or failure; the
// fuel may be another for a guest that keeps something between items, and the note says so then. What depends on
// the machine (a deadline) or on the operators (a quarantine) does not follow from the item: then the rule is asked
// as well, and nothing is compared.
func (h *Host) Replay(ctx context.Context, item *domain.Item, stored domain.RuleOutcome, config,
	reads []byte) (domain.RuleReplay, error) {
	const op = "host.Replay"
	r := domain.RuleReplay{Rule: stored.Rule, Stored: stored, Outside: outside[stored.Failure] != ""}
	if !stored.Config.IsZero() && stored.Config != domain.DigestOf(config) {
		r.Note = "The configuration differs from the one that was used for the decision."
		return r, nil
	}

	v := max(words.Version(stored.Words), words.Oldest)
	if v > words.Newest {
		r.Note = "A newer release made this decision. Replay it on a node that runs that release."
		return r, nil
	}

	j, err := h.asRecorded(ctx, &stored, config, v)
	if domain.KindOf(err) == domain.Invalid {
		switch {
		case h.gone(ctx, stored.Digest):
			err = domain.Errorf(domain.NotFound, "The module %v no longer exists.", stored.Digest)
		case r.Outside:
			r.Note = outside[stored.Failure] + " The rule fails to start now: " + err.Error()
			return r, nil
		}
	}
	if err != nil {
		return r, domain.Wrap(op, err)
	}
	defer j.Close()

	state := &recorded{rest: reads}
	r.Now = j.Judge(item, state).Outcomes[0]
	r.Now.Canary = stored.Canary
	r.Now.FellBack = stored.FellBack
	r.Now.Exempt, r.Now.Downgraded = stored.Exempt, stored.Downgraded // set by the moderation service
	if r.Outside {
		r.Note = outside[stored.Failure]
		if state.wrong {
			r.Note += " The rule also read state that was not recorded; those reads returned empty values."
		}
		return r, nil
	}
	if r.Now.Failure != "" && r.Now.Failure == stored.Failure {
		r.Now.Action = stored.Action // of the failure policy, which the replay does not know
	}
	r.Same, r.Note = sameOutcome(&stored, &r.Now)
	if err := state.fault(); err != nil && (r.Now.Failure == "" || state.wrong) {
		r.Same, r.Note = false, err.Error()
	}
	r.SameFuel = r.Same && stored.Meter == meter.Version && stored.Fuel == r.Now.Fuel
	return r, nil
}

// asRecorded opens the rule of a stored outcome with the limits that it had, but with the longest deadline and no log.
func (h *Host) asRecorded(ctx context.Context, stored *domain.RuleOutcome, config []byte,
	v words.Version) (*judge, error) {
	rule := domain.Rule{Name: stored.Rule, Version: stored.Version, Active: stored.Digest, Config: config}
	if stored.Limits != nil {
		rule.Limits = *stored.Limits
	}
	j, err := h.alone(ctx, rule, v)
	if err != nil {
		return nil, err
	}
	c := j.rules[0].active.call
	c.limits.WallMicros, c.log = h.opts.Most.WallMicros, func(domain.RuleLog) {}
	restoreScriptFuel(c, stored)
	return j, nil
}

// outside are the failures that do not follow from the item, and why.
var outside = map[string]string{
	failedLate: "The rule originally exceeded its deadline, which depends on the machine and its load. This is " +
		"its verdict when it has enough time.",
	domain.FailedQuarantined: "The version was in quarantine and did not run. This is the verdict it would have returned.",
	domain.FailedShare:       "The space had used up its fuel quota. This is the verdict the rule would have returned.",
	domain.FailedLoading:     "The rule could not be loaded. This is the verdict it would have returned.",
	failedHost:               "The failure was caused by the server, not the rule. This is the rule's verdict.",
	failedStart:              "The rule failed to start, which can depend on the machine. This is its verdict now.",
}

// gone reports whether there is no module of a digest.
func (h *Host) gone(ctx context.Context, d domain.Digest) bool {
	_, err := h.source.Module(ctx, d)
	return domain.KindOf(err) == domain.NotFound
}

// sameOutcome compares what a rule said, and says what differs.
func sameOutcome(a, b *domain.RuleOutcome) (same bool, note string) {
	switch {
	case a.Failure != b.Failure:
		return false, fmt.Sprintf("The failure was %q originally and is %q now.", a.Failure, b.Failure)
	case a.Abstain != b.Abstain, a.Action != b.Action, a.Score != b.Score, a.Severe != b.Severe, a.Code != b.Code:
		return false, "The verdicts differ."
	case !slices.Equal(a.Labels, b.Labels), a.Detail != b.Detail,
		a.LabelScores != nil && !slices.Equal(a.LabelScores, b.LabelScores): // older decisions lack them
		return false, "The verdict is the same, but its labels or its message differ."
	case a.Review != b.Review, !slices.Equal(a.Exempts, b.Exempts),
		// The sentences are not compared, because a later release may word them differently.
		!slices.EqualFunc(a.Matches, b.Matches, func(a, b domain.RuleMatch) bool { return a.Name == b.Name }):
		return false, "The verdict is the same, but its matches, its exemptions or its request for review differ."
	case a.Meter != meter.Version:
		return true, fmt.Sprintf("The original fuel was counted by meter version %d; the current version is %d.", a.Meter, meter.Version)
	case a.Fuel != b.Fuel:
		return true,
			fmt.Sprintf("The rule used %d units of fuel originally and %d on a fresh instance: it keeps state between items.",
				a.Fuel, b.Fuel)
	}
	return true, ""
}
