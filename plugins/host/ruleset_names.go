package host

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// A nameJudge evaluates display names with the rules of a rule set that apply to them. It has an instance of its own,
// but shares the compiled searches, which can take a second to build.
type nameJudge struct {
	*judge
	names *standaloneRunner
}

// openForNames opens a judge for a rule with [domain.Rule.ForNames]. It does not run the rule's tests, so that one that
// fails after an upgrade cannot prevent sign-ups. It also returns the rule's call, so that the caller can redirect its
// log.
func (h *Host) openForNames(ctx context.Context, rule domain.Rule) (domain.Judge, *call, error) {
	j, err := h.openSingle(ctx, rule, words.Newest)
	if err != nil {
		return nil, nil, err
	}

	active := j.rules[0].active
	if active.loaded.config.rules == nil {
		return j, active.call, nil
	}

	l, err := active.loaded.withNameRules()
	if err != nil {
		j.Close()
		return nil, nil, err
	}

	s := h.newStandaloneRunner(&rule, l)
	return &nameJudge{j, s}, s.runner.call, nil
}

// withNameRules returns a copy of l that has only the enabled rules that apply to display names. Legacy conditions that
// name an item kind are limited to posts, which disables them, because nameJudge presents a name as a comment.
func (l *loadedRule) withNameRules() (_ *loadedRule, err error) {
	set := l.config.rules
	members := maps.Clone(set.members)
	for _, group := range legacyGroups {
		// The host refers to these conditions by position, so they cannot be removed.
		var list []map[string]json.RawMessage
		if json.Unmarshal(members[group], &list) != nil {
			continue
		}
		for _, condition := range list {
			if condition["kind"] != nil {
				condition["kind"] = json.RawMessage(`"post"`)
			}
		}
		if members[group], err = marshal(list); err != nil {
			return nil, err
		}
	}
	return l.withGuest(members, slices.DeleteFunc(slices.Clone(set.guest), func(r guestRule) bool {
		source := &set.source[r.Number-1]
		return source.Disabled || !source.AppliesToNames()
	}))
}

// Judge implements domain.Judge.
func (n *nameJudge) Judge(item *domain.Item, state domain.RuleState) domain.Judgement {
	comment := *item
	comment.Kind = domain.KindComment
	return domain.Judgement{Outcomes: []domain.RuleOutcome{*n.names.evaluate(&comment, nil, state)}}
}

// Close implements domain.Judge.
func (n *nameJudge) Close() {
	n.names.close()
	n.judge.Close()
}
