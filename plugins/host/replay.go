package host

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/meter"
)

const newerRelease = "A newer release made this decision. Replay it on a node that runs that release."

// Replay implements domain.Replayer. It runs the version on a fresh instance, with the recorded limits and state reads.
// Same means that the verdict or failure is the same. The fuel can differ if the guest keeps data between items, and
// the note then says so. If the stored failure had an external cause, such as a deadline or a quarantine, the rule
// still runs, but nothing is compared. If the configuration differs from the recorded one, or the text matching is
// newer than this release's, the rule does not run, and the result has a note instead of an error.
func (h *Host) Replay(ctx context.Context, item *domain.Item, stored domain.RuleOutcome, config,
	reads []byte) (domain.RuleReplay, error) {
	const op = "host.Replay"
	r := domain.RuleReplay{Rule: stored.Rule, Stored: stored, Outside: externalFailures[stored.Failure] != ""}
	if !stored.Config.IsZero() && stored.Config != domain.DigestOf(config) {
		r.Note = "The configuration differs from the one that was used for the decision."
		return r, nil
	}

	v := max(words.Version(stored.Words), words.Oldest)
	if v > words.Newest {
		r.Note = newerRelease
		return r, nil
	}

	j, err := h.openAsRecorded(ctx, &stored, config, v)
	if domain.KindOf(err) == domain.Invalid {
		switch {
		case h.moduleMissing(ctx, stored.Digest):
			err = domain.Errorf(domain.NotFound, "The module %v no longer exists.", stored.Digest)
		case r.Outside:
			r.Note = externalFailures[stored.Failure] + " The rule fails to start now: " + err.Error()
			return r, nil
		}
	}
	if err != nil {
		return r, domain.Wrap(op, err)
	}
	defer j.Close()

	j.rules[0].active.call.log = func(l domain.RuleLog) { r.Logs = append(r.Logs, l) }
	state := newReplayState(reads)
	r.Now = firstOutcome(j.Judge(item, state))

	// These fields come from the rule set and the moderation service, which a replay does not run.
	r.Now.Canary = stored.Canary
	r.Now.FellBack = stored.FellBack
	r.Now.Exempt = stored.Exempt
	r.Now.Downgraded = stored.Downgraded

	if r.Outside {
		r.Note = externalFailures[stored.Failure]
		if state.diverged {
			r.Note += " The rule also read state that was not recorded; those reads returned empty values."
		}
		return r, nil
	}
	if r.Now.Failure != "" && r.Now.Failure == stored.Failure {
		r.Now.Action = stored.Action // set by the failure policy, which is not recorded
	}
	r.Same, r.Note = sameOutcome(&stored, &r.Now)
	if err := state.checkConsumed(); err != nil && (r.Now.Failure == "" || state.diverged) {
		r.Same = false
		r.Note = err.Error()
	}
	r.SameFuel = r.Same && stored.Meter == meter.Version && stored.Fuel == r.Now.Fuel
	return r, nil
}

// openAsRecorded opens the rule of a stored outcome with its recorded limits. Calls after the instance's start get the
// longest timeout, and their log is discarded. The caller must close the judge.
func (h *Host) openAsRecorded(ctx context.Context, stored *domain.RuleOutcome, config []byte,
	v words.Version) (*judge, error) {
	rule := domain.Rule{Name: stored.Rule, Version: stored.Version, Active: stored.Digest, Config: config}
	if stored.Limits != nil {
		rule.Limits = *stored.Limits
	}
	j, err := h.openSingle(ctx, rule, v)
	if err != nil {
		return nil, err
	}
	c := j.rules[0].active.call
	c.limits.WallMicros = h.opts.Most.WallMicros
	c.log = func(domain.RuleLog) {}
	restoreFuelLimit(c, stored)
	return j, nil
}

// restoreFuelLimit limits the replay of a call that ran out of fuel to the recorded fuel, which was its limit. Earlier
// releases give less than this one to scripts, to modules with large limits, and to rules with a very high grant.
func restoreFuelLimit(c *call, stored *domain.RuleOutcome) {
	if stored.Failure == failedFuel && stored.Meter == meter.Version && c.limits.Fuel > defaultLimits().Fuel {
		c.limits.Fuel = min(c.limits.Fuel, stored.Fuel)
	}
}

// externalFailures maps each failure that the item does not determine to the note that a replay shows for it.
var externalFailures = map[string]string{
	failedDeadline: "The rule originally exceeded its deadline, which depends on the machine and its load. This is " +
		"its verdict when it has enough time.",
	domain.FailedQuarantined: "The version was in quarantine and did not run. This is the verdict it would have returned.",
	domain.FailedShare:       "The space had used up its fuel quota. This is the verdict the rule would have returned.",
	domain.FailedLoading:     "The rule could not be loaded. This is the verdict it would have returned.",
	failedHost:               "The failure was caused by the server, not the rule. This is the rule's verdict.",
	failedStart:              "The rule failed to start, which can depend on the machine. This is its verdict now.",
}

// moduleMissing reports whether the source has no module with the digest. Other errors count as false.
func (h *Host) moduleMissing(ctx context.Context, d domain.Digest) bool {
	_, err := h.source.Module(ctx, d)
	return domain.KindOf(err) == domain.NotFound
}

// sameOutcome compares a stored outcome a with its replay b, and describes the first difference. A difference in fuel
// alone gets a note, but counts as the same.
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
	case !reflect.DeepEqual(a.Effects, b.Effects):
		return false, "The verdict is the same, but its messages to the author or its author labels differ."
	case a.Meter != meter.Version:
		return true, fmt.Sprintf("The original fuel was counted by meter version %d; the current version is %d.",
			a.Meter, meter.Version)
	case a.Fuel != b.Fuel:
		return true,
			fmt.Sprintf("The rule used %d units of fuel originally and %d on a fresh instance: it keeps state between items.",
				a.Fuel, b.Fuel)
	}
	return true, ""
}

// firstOutcome returns the outcome of a judge that has one rule. A rule that does not see the item, which is then an
// event, has no action.
func firstOutcome(j domain.Judgement) domain.RuleOutcome {
	if len(j.Outcomes) == 0 {
		return domain.RuleOutcome{}
	}
	return j.Outcomes[0]
}
