package rollout

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/namecheck"
	"ticketing/plugins/memstate"
)

// recentNames collects the accounts that wrote the content of a preview, one for each display name.
type recentNames struct {
	users []domain.User
	seen  map[string]bool
}

func (n *recentNames) add(item *domain.Item) {
	name := item.Author.Name
	if item.ExternalAuthor != "" || name == domain.RemovedName || n.seen[name] || len(n.users) == domain.PreviewNames {
		return
	}
	u := domain.User{ID: item.Author.ID, Name: name, Roles: item.Roles}
	if item.Signals != nil {
		u.Handle = item.Signals.Handle
	}
	n.seen[name], n.users = true, append(n.users, u)
}

// stopsNames reports whether a draft of the server's conditions can hold or reject a display name.
func stopsNames(rule *domain.Rule) bool {
	config := decodeConditions(rule.Name, rule.Config)
	config.Upgrade()
	return namecheck.Covers(rule) &&
		slices.ContainsFunc(config.Rules, func(r conditions.Rule) bool { return !r.Disabled && r.StopsNames() })
}

// names evaluates the collected names as if their authors chose them when they signed up.
func (r *previewRun) names(ctx context.Context, rule domain.Rule) (*domain.NamePreview, error) {
	rule.ForNames = true
	judge, err := r.rules.console.Consult(ctx, rule)
	if err != nil {
		return nil, err
	}
	defer judge.Close()
	try := func(item *domain.Item) (domain.RuleOutcome, error) {
		return judge.Judge(item, memstate.New()).Outcomes[0], r.Wait(ctx)
	}
	result := &domain.NamePreview{Evaluated: uint64(len(r.authors.users)), Samples: []string{}}
	for _, u := range r.authors.users {
		outcome, err := namecheck.Evaluate(try, &u, domain.TypeName, u.Name, u.ID.Time())
		if err != nil {
			return nil, err
		}
		if namecheck.Stops(&outcome) {
			result.Matched++
			if len(result.Samples) < domain.PreviewSamples {
				result.Samples = append(result.Samples, u.Name)
			}
		}
	}
	return result, nil
}
