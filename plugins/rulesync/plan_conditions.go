package rulesync

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleconfig"
)

// planConditions plans one write for all changed conditions and their settings, which the server stores as one rule.
func (p *Plan) planConditions() (err error) {
	key := conditionsKey()
	changed := p.Changes.writes(Condition)
	reordered := len(p.Changes.writes(Order)) > 0
	names, orderRecords := p.orderAfterApply()
	rules := p.mergeConditions(names, changed)
	for _, r := range rules {
		p.conditionFiles = append(p.conditionFiles, p.dir.source(Key{Condition, r.Name}))
	}

	write := step{phase: rulePhase, what: "saving conditions", sets: objects{}}
	for _, c := range changed {
		write.sets[c.Key] = c.to
	}
	current := p.server.objects[key].(settings)
	s := current
	if i := slices.IndexFunc(p.Changes, func(c *Change) bool { return c.Key == key && c.Writes() }); i >= 0 {
		if next := p.Changes[i].to.(settings); len(rules) == 0 && ruleconfig.NoConditions(next.Config) {
			p.Changes[i].skip(Keep, "these settings are applied with the first condition")
		} else {
			s = next
			write.sets[key] = s
		}
	}
	if len(write.sets) == 0 && !reordered {
		maps.Copy(p.agreed, orderRecords)
		return nil
	}
	maps.Copy(write.sets, orderRecords)

	current.Enabled = s.Enabled
	switch {
	case s.off() && (len(changed) > 0 || reordered || fingerprint(s) != fingerprint(current)):
		return p.dir.source(key).errorAt([]string{"enabled"}, "conditions cannot be changed while this rule is turned off")
	case s.off():
		write.phase = retirePhase
		write.run = p.retire(key.Name)
	case len(rules) == 0 && ruleconfig.NoConditions(s.Config):
		write.run = p.clearConditions(s.Config)
	default:
		if write.run, err = p.activateConditions(s, rules); err != nil {
			return err
		}
	}
	p.steps = append(p.steps, write)
	return p.planOutdatedTests(changed)
}

// mergeConditions returns the named conditions: the changed ones from their files, and the others from the server.
func (p *Plan) mergeConditions(names sequence, changed Changes) (rules []conditions.Rule) {
	byName := map[string]conditions.Rule{}
	for _, r := range p.server.conditions {
		byName[r.Name] = r
	}
	for _, c := range changed {
		if c.Action != Delete {
			byName[c.Name] = storedCondition(c.to.(conditions.Rule))
		}
	}

	for _, name := range names {
		rules = append(rules, byName[name])
	}
	return rules
}

func (p *Plan) activateConditions(s settings, rules []conditions.Rule) (_ func(context.Context) error, err error) {
	if len(rules) > 0 {
		if err := (&conditions.Config{Rules: rules}).Validate(); err != nil {
			return nil, locateCondition(err.Error(), p.conditionFiles, p.dir.source(conditionsKey()))
		}
		if s.Config, err = ruleconfig.Set(s.Config, "rules", encode(rules)); err != nil {
			return nil, err
		}
	}
	return p.activate(domain.ConditionsRule, s)
}

// clearConditions returns the write that deletes the last condition, which turns the rule off.
func (p *Plan) clearConditions(config []byte) func(context.Context) error {
	p.dryRun.Rules = append(p.dryRun.Rules, domain.DraftRule{Name: domain.ConditionsRule, Config: config})
	return func(ctx context.Context) error {
		r, err := p.reload(ctx, domain.ConditionsRule)
		if err == nil {
			_, err = p.Client.SaveConditions(ctx, r.ETag, client.ConditionsChange{Config: config, Why: p.why})
		}
		return err
	}
}

// planOutdatedTests first removes the tests of the conditions that change together with one of their lists. The server
// runs a condition's tests whenever either is saved, so it could otherwise refuse both orders.
func (p *Plan) planOutdatedTests(changed Changes) error {
	current := p.server.rules[domain.ConditionsRule]
	rules := slices.Clone(p.server.conditions)
	sets := objects{}
	for _, ref := range ruleconfig.ListRefs(current.Config) {
		r := &rules[slices.IndexFunc(rules, func(r conditions.Rule) bool { return r.Name == ref.Rule })]
		ruleChanges := slices.ContainsFunc(changed, func(c *Change) bool { return c.Name == ref.Rule })
		listChanges := slices.ContainsFunc(p.Changes, func(c *Change) bool {
			return c.Key == Key{List, ref.List} && c.Action == Update
		})
		if ruleChanges && listChanges && len(r.Tests) > 0 {
			r.Tests = nil
			sets[Key{Condition, r.Name}] = normalizedCondition(*r, r.ReadsBody())
		}
	}
	if len(sets) == 0 || current.Active == "" {
		return nil
	}

	config, err := ruleconfig.Set(current.Config, "rules", encode(rules))
	run := p.setRule(current.Name, func(r *client.Rule) client.RuleChange {
		c := r.Change()
		c.Config = config
		c.Why = testsRemoved
		return c
	})
	p.steps = append(p.steps, step{preparePhase, "removing the old tests of changed conditions", sets, run})
	return err
}

// conditionPath matches the place that starts an error about a conditions configuration.
var conditionPath = regexp.MustCompile(`rules\[(\d+)\]([^\s:]*): `)

// locateCondition turns a message about a configuration, whose rules came from files, into an error about one of them.
// A message that names no rule is about the other file.
func locateCondition(message string, files []file, other file) error {
	at := conditionPath.FindStringSubmatchIndex(message)
	if at == nil {
		return other.errorAt(nil, message)
	}
	i, err := strconv.Atoi(message[at[2]:at[3]])
	if err != nil || i >= len(files) {
		return other.errorAt(nil, message)
	}

	member := splitPath(message[at[4]:at[5]])
	problem := message[at[1]:]
	var property string
	if _, err := fmt.Sscanf(problem, "unknown property %q", &property); err == nil {
		member = append(member, property)
	}
	return files[i].errorAt(member, problem)
}
