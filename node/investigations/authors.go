package investigations

import (
	"context"
	"slices"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

// limitAuthors lets a matcher's scan skip the authors that a rule's condition excludes by their ID, name or handle.
// The plugin itself decides that, with a second rule that has only those parts of the condition.
func (v *Service) limitAuthors(ctx context.Context, m *matcher, rule domain.Rule, config conditions.Config) error {
	about, ok := config.Rules[0].When.AboutAuthor()
	if !ok {
		return nil
	}

	config.Rules = slices.Clone(config.Rules)
	config.Rules[0].When = about
	var err error
	if rule.Config, err = config.Marshal(); err != nil {
		return err
	}
	if m.authorJudge, err = v.opts.Console.Consult(ctx, rule); err != nil {
		return err
	}

	m.scan.LimitAuthors(&moderation.AuthorFilter{
		ExternalIDs: about.AuthorIDs(),
		Account: func(item *domain.Item) bool {
			defer m.state.Reset()
			item.Kind = domain.KindComment
			item.Space = m.search.Space
			m.fillHandle(item)
			outcomes := m.authorJudge.Judge(item, m.state).Outcomes
			return len(outcomes) == 0 || outcomes[0].Failure != "" || outcomes[0].Catches()
		},
	})
	return nil
}
