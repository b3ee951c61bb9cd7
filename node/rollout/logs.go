package rollout

import (
	"context"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/domain"
)

// withheldLine replaces a warning or an error about content that is not stored, so that failures stay visible.
const withheldLine = "(This line is hidden because its content was deleted or never stored.)"

// lookupConcurrency is how many revisions are looked up at once.
const lookupConcurrency = 8

// A loggedRevision is the content that a rule was evaluating when it logged a line.
type loggedRevision struct {
	author, item domain.ID
	at           time.Time
}

func revisionOf(l domain.RuleLog) loggedRevision {
	return loggedRevision{l.Author, l.Item, l.ItemAt.Truncate(time.Millisecond).UTC()}
}

// Logs implements domain.PluginService. The lines of all nodes come oldest first. A line can quote the content or its
// author, so it is shown only while both are stored. Checking that here, and not on deletion, also covers the nodes
// that never hear of the deletion.
func (m *Controller) Logs(ctx context.Context, rule string, limit int) ([]domain.RuleLog, error) {
	all := m.logs(ctx, rule, domain.MaxRuleLogLines)
	slices.SortStableFunc(all, func(a, b domain.RuleLog) int { return a.At.Compare(b.At) })
	all = all[max(0, len(all)-max(limit, domain.MaxRuleLogLines)):]
	stored := map[loggedRevision]*revisionStatus{}
	var lookups errgroup.Group
	lookups.SetLimit(lookupConcurrency)
	for _, l := range all {
		if r := revisionOf(l); stored[r] == nil {
			found := new(revisionStatus)
			stored[r] = found
			lookups.Go(func() error {
				*found = m.statusOf(ctx, r, rule)
				return nil
			})
		}
	}
	_ = lookups.Wait() // no lookup returns an error
	shown := all[:0]
	for _, l := range all {
		if status := stored[revisionOf(l)]; status.stored {
			l.Decision = status.failed
			shown = append(shown, l)
		} else if l.Level == "warn" || l.Level == "error" {
			l.Text = withheldLine
			l.Item = domain.ID{}
			shown = append(shown, l)
		}
	}
	return shown[max(0, len(shown)-limit):], nil
}

// A revisionStatus is what the moderation service knows about a logged revision.
type revisionStatus struct {
	stored bool      // the revision and its author are known to exist
	failed domain.ID // the newest decision about the revision in which the rule failed
}

func (m *Controller) statusOf(ctx context.Context, r loggedRevision, rule string) revisionStatus {
	if r.item.IsZero() {
		return revisionStatus{stored: true}
	}

	decisions, _ := m.moderation.Decisions(ctx, r.author, r.item)
	for _, d := range slices.Backward(decisions) {
		item, err := m.moderation.Seen(ctx, d.ID)
		if err == nil && item.At.Truncate(time.Millisecond).Equal(r.at) {
			return revisionStatus{item.Author.Name != domain.RemovedName, lastFailure(decisions, d.Rev, rule)}
		}
	}
	return revisionStatus{}
}

func lastFailure(decisions []domain.Decision, rev uint32, rule string) domain.ID {
	failed := func(o domain.RuleOutcome) bool { return o.Rule == rule && (o.Failure != "" || o.FellBack != "") }
	for _, d := range slices.Backward(decisions) {
		if d.Rev == rev && !d.ByPerson() && slices.ContainsFunc(d.Rules, failed) {
			return d.ID
		}
	}
	return domain.ID{}
}
