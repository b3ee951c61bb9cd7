package rulesync

import (
	"context"
	"errors"

	"ticketing/client"
	"ticketing/domain"
)

// planPolicies plans the changes of policies and strike settings. Reasons must be unique and one policy must remain
// after every write, so it simulates the changes, and postpones each until the server would accept it.
func (p *Plan) planPolicies() error {
	set := &domain.PolicySet{Policies: p.server.Policies}
	for pending := p.Changes.writes(Policy); len(pending) > 0; {
		var postponed Changes
		var errs []error
		for _, c := range pending {
			command := &domain.ChangePolicies{Retire: c.Name}
			if c.Action != Delete {
				command = putPolicy(c.Name, c.to.(client.NewPolicy))
			}
			next, err := command.Apply(set)
			if err != nil {
				postponed = append(postponed, c)
				errs = append(errs, p.dir.source(c.Key).locate(err))
				continue
			}
			set = next
			p.addStep(policyPhase, c, func(ctx context.Context) error { return p.writePolicy(ctx, c) })
		}

		if len(postponed) == len(pending) {
			return errors.Join(errs...)
		}
		pending = postponed
	}

	for _, c := range p.Changes.writes(Strikes) {
		p.addStep(policyPhase, c, func(ctx context.Context) error { return p.writePolicy(ctx, c) })
	}
	return nil
}

// writePolicy saves or retires a policy, or saves the strike settings. Only an update of a policy has an ETag, so it
// first checks that the object has not changed during the backtest.
func (p *Plan) writePolicy(ctx context.Context, c *Change) error {
	now, err := p.Client.Deployment(ctx)
	if err != nil {
		return err
	}
	if fingerprint(policyObjects(now.Policies, now.Strikes)[c.Key]) != fingerprint(c.from) {
		return errJustChanged
	}

	switch to := c.to.(type) {
	case client.NewPolicy:
		_, err = p.Client.UpdatePolicy(ctx, c.Name, p.server.etags[c.Key], to)
	case domain.StrikeSettings:
		_, err = p.Client.ChangeStrikeSettings(ctx,
			client.StrikeSettingsChange{Days: &to.Days, CountRules: &to.CountRules, Thresholds: &to.Thresholds})
	default:
		err = p.Client.RetirePolicy(ctx, c.Name)
	}
	return err
}
