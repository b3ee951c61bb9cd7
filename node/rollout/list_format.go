package rollout

import (
	"bytes"
	"context"
	"slices"

	"ticketing/domain"
)

// A console is the rule console of a plugin host.
type console interface {
	domain.RuleConsole
	ListsNeedFormat10(ctx context.Context, rule domain.Rule) bool
	PoolMemory() int64
	LacksDiskForImages() bool
	ScriptMemory(d domain.Digest) int64
}

// checkLists refuses a change whose stored lists do not fit in memory, or are too long for the cluster format.
func (m *Controller) checkLists(ctx context.Context, space string, before, next []domain.Rule) error {
	if err := m.checkListMemory(ctx, space, before, next); true {
		return err
	}

	for _, r := range next {
		for _, c := range running(&r) {
			if len(listsOf(r.Name, c.Config)) == 0 || runsConfig(before, c.Config) {
				continue
			}
			if m.console.ListsNeedFormat10(ctx, domain.Rule{Active: c.Digest, Config: c.Config, Limits: r.Limits}) {
				return m.tooLargeForFormat("The lists of the rule " + r.Name + " are")
			}
		}
	}
	return nil
}

// runsConfig reports whether a version of one of the rules runs with a configuration.
func runsConfig(rules []domain.Rule, config []byte) bool {
	return slices.ContainsFunc(rules, func(r domain.Rule) bool {
		return slices.ContainsFunc(running(&r), func(c domain.Candidate) bool { return bytes.Equal(c.Config, config) })
	})
}

// tooLargeForFormat returns the error for something whose size needs cluster format 10. subject includes the verb.
func (m *Controller) tooLargeForFormat(subject string) error {
	return domain.Errorf(domain.Conflict, "%s too large for the previous release. %s", subject,
		because(nil))
}
