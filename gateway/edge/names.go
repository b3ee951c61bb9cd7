package edge

import (
	"cmp"
	"context"
	"time"

	"ticketing/domain"
)

// NewestName replaces a stored author with the current one from the read model, if available. The services that own
// content keep the name under which it was written.
func (g *Edge) NewestName(c *Call, a *domain.Author) {
	if u, err := g.Services.Query.User(c.Context(), a.ID); err == nil {
		*a = u.Author()
	}
}

// NameLookup returns a memoizing function that looks up a user's current name in the read model. An unknown user's name
// is "". So are the names of other existing accounts, if a private forum excludes the caller.
func (g *Edge) NameLookup(c *Call) func(domain.ID) string {
	known := map[domain.ID]string{{}: ""}
	return func(id domain.ID) string {
		name, asked := known[id]
		if !asked {
			if u, err := g.Services.Query.User(c.Context(), id); err == nil && c.maySeeName(&u) {
				name = u.Name
			}
			known[id] = name
		}
		return name
	}
}

func (c *Call) maySeeName(u *domain.User) bool {
	return u.Removed || !c.Excluded() || (c.Caller != nil && c.Caller.User == u.ID)
}

// NameDecision fills in the names of the users that a decision refers to.
func NameDecision(d *domain.Decision, called func(domain.ID) string) {
	d.AuthorName = called(d.Author)
	d.ByName = called(d.By)
	if e := d.Editor; e != nil {
		d.Editor = &domain.Author{ID: e.ID, Name: cmp.Or(called(e.ID), e.Name)}
	}
}

// nameWait limits how long a response waits for optional names.
const nameWait = time.Second

// FillNames sets the current name of each user in names. It skips users who are deleted or cannot be read in time.
func (g *Edge) FillNames(c *Call, names map[domain.ID]string) {
	ctx, cancel := context.WithTimeout(c.Context(), nameWait)
	defer cancel()
	for id := range names {
		if id.IsZero() {
			continue
		}
		if u, err := g.Services.Users.User(ctx, id); err == nil {
			names[id] = u.Name
		}
	}
}
