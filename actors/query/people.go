package query

import (
	"context"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// People lists accounts. Deleted accounts are omitted, except when the filter selects them or suspended users.
func (p *Projection) People(ctx context.Context, f domain.PeopleFilter,
	pg domain.Page) (domain.PeoplePage, error) {
	const op = "query.People"
	page := domain.PeoplePage{People: []domain.User{}}
	after, further, err := parseAfter(listPeople, pg.After)
	if err != nil {
		return page, domain.Wrap(op, err)
	}
	if err := p.people.open(ctx, p.db); err != nil {
		return page, domain.Wrap(op, err)
	}
	people := &p.people
	if f.Deleted {
		if people, err = p.deletedAuthors(ctx); err != nil {
			return page, domain.Wrap(op, err)
		}
	}

	before := &after
	if !further {
		before = nil
	}
	f.Text = foldName(f.Text)
	if f.Order != domain.PeopleNewest {
		if err := people.recount(ctx, p.db, people.uncounted(&f)); err != nil {
			return page, domain.Wrap(op, err)
		}
	}

	limit := p.pager(pg).limit
	found := people.find(&f, before, limit+1)
	if len(found) > limit {
		found = found[:limit]
		page.Next = formatAfter(listPeople, found[limit-1])
	}
	for _, at := range found {
		var u domain.User
		if _, err := p.read(idKey(kindUser, at.id), &u); err != nil {
			return page, domain.Wrap(op, err)
		}
		page.People = append(page.People, u)
	}
	if f.WithActivity {
		page.Activity, err = people.activityOf(ctx, p.db, found)
	}
	return page, domain.Wrap(op, err)
}

// CountMembers implements domain.QueryService.
func (p *Projection) CountMembers(ctx context.Context, at time.Time) (n int, _ error) {
	if err := p.people.open(ctx, p.db); err != nil {
		return 0, domain.Wrap("query.CountMembers", err)
	}

	p.people.mu.RLock()
	defer p.people.mu.RUnlock()
	for i := range p.people.entries {
		e := &p.people.entries[i]
		_, host, _ := strings.Cut(e.email, "@")
		placeholder := host == "guest.invalid" || host == "import.invalid" || host == "key.invalid"
		if !placeholder && !e.removed && !at.Before(e.suspended) {
			n++
		}
	}
	return n, nil
}

// CountMembers implements domain.QueryService.
func (r *Relay) CountMembers(ctx context.Context, at time.Time) (int, error) {
	defer r.mu.RUnlock()
	return r.acquire().CountMembers(ctx, at)
}

// foldName normalizes a name, so that a search ignores differences such as case.
func foldName(s string) string {
	var f words.Folder
	return string(f.Append(nil, strings.TrimSpace(s)))
}

func matchesPeopleFilter(f *domain.PeopleFilter, c *directoryEntry) bool {
	switch {
	case c.removed && !f.Deleted && f.Suspended.IsZero(): // a deleted account's suspension can still be lifted
		return false
	case f.Role != 0 && c.roles&f.Role == 0, !f.Suspended.IsZero() && !f.Suspended.Before(c.suspended):
		return false
	case f.Text == "", strings.Contains(c.name, f.Text):
		return true
	case c.handle != "" && c.handle == strings.TrimPrefix(f.Text, "@"):
		return true
	}
	return f.Emails && strings.Contains(c.email, f.Text)
}

// newestPlaces collects a limited number of the newest places, newest first.
type newestPlaces struct {
	most   int
	places []place
}

// takes reports whether a place is among the newest so far.
func (l *newestPlaces) takes(at place) bool {
	return len(l.places) < l.most || at.newer(l.places[l.most-1])
}

func (l *newestPlaces) add(at place) {
	i, _ := slices.BinarySearchFunc(l.places, at, func(o, at place) int { return at.compare(o) })
	if len(l.places) == l.most {
		l.places = l.places[:l.most-1]
	}
	l.places = slices.Insert(l.places, i, at)
}
