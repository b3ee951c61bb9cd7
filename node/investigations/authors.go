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
			item.Kind = domain.KindComment
			item.Space = m.search.Space
			o := m.evaluateWith(m.authorJudge, item, nil)
			return o.Failure != "" || o.Catches()
		},
	})
	return nil
}

// currentNames has the names that pages show for the authors of one page of a scan. Evidence has the name at the time
// of writing, which a moderator may never have seen.
type currentNames struct {
	account func(domain.ID) (domain.User, error)
	byID    map[domain.ID]currentName
}

// A currentName is the zero value for an account that is unknown or deleted.
type currentName struct{ name, handle string }

// renamed returns a copy of an item with its author's current name and handle, or nil if it has those already.
func (c *currentNames) renamed(item *domain.Item) *domain.Item {
	if c.account == nil || item.ExternalAuthor != "" {
		return nil
	}

	now, known := c.byID[item.Author.ID]
	if !known {
		if u, err := c.account(item.Author.ID); err == nil && !u.Removed {
			now = currentName{name: u.Name, handle: u.Handle}
		}
		c.byID[item.Author.ID] = now
	}

	var signals domain.Signals
	if item.Signals != nil {
		signals = *item.Signals
	}
	if now == (currentName{}) || now == (currentName{name: item.Author.Name, handle: signals.Handle}) {
		return nil
	}

	changed := *item
	signals.Handle = now.handle
	changed.Signals = &signals
	changed.Author.Name = now.name
	return &changed
}
