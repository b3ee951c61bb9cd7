package edge

import (
	"slices"
	"time"

	"ticketing/domain"
)

// A LinkedAuthor shares links with another author.
type LinkedAuthor struct {
	ID    domain.ID
	Kinds []domain.LinkKind
	// Ban is their active ban or mute in the space, or nil.
	Ban *domain.Sanction
	// Distinct says that a moderator has marked them as another person.
	Distinct bool

	established, recent bool
	inSpace             bool // they have used the network in the space
}

// Shares reports whether one of the links is of a kind.
func (a *LinkedAuthor) Shares(kind domain.LinkKind) bool { return slices.Contains(a.Kinds, kind) }

// findLinked returns the other authors who use any of an author's links.
func (c *Call) findLinked(author domain.ID, space string, links []domain.AuthorLink) (all []LinkedAuthor, err error) {
	services := &c.Edge.Services
	matches, err := services.LinkLists.LinkMatches(c.RequestCtx, links)
	matches = slices.DeleteFunc(matches, func(m domain.LinkMatch) bool { return m.Author == author })
	if err != nil || len(matches) == 0 {
		return nil, err
	}

	all = make([]LinkedAuthor, 0, len(matches))
	index := make(map[domain.ID]int, len(matches))
	anyBan := false
	for _, m := range matches {
		i, known := index[m.Author]
		if !known {
			sanctions, err := services.SanctionLists.AccountSanctions(c.RequestCtx, m.Author, c.At)
			if err != nil {
				return nil, err
			}
			i = len(all)
			index[m.Author] = len(all)
			all = append(all, LinkedAuthor{ID: m.Author})
			if s := domain.StrictestSanction(sanctions, space, c.At); s != nil && s.Kind >= domain.SanctionMute {
				all[i].Ban = s
				anyBan = true
			}
		}
		all[i].add(&m, space, c.At)
	}

	if anyBan {
		var own domain.AuthorLinks
		own, err = services.LinkLists.LinksOf(c.RequestCtx, author)
		for i := range all {
			all[i].Distinct = own.IsDistinct(all[i].ID, space)
		}
	}
	return slices.DeleteFunc(all, func(a LinkedAuthor) bool { return a.Kinds == nil }), err
}

// add notes a match, unless it has expired.
func (a *LinkedAuthor) add(m *domain.LinkMatch, space string, now time.Time) {
	age := now.Sub(m.At)
	if !m.At.IsZero() && age > domain.LinkLife && (m.Kind != domain.LinkMailbox || a.Ban == nil) {
		return
	}
	if !a.Shares(m.Kind) {
		a.Kinds = append(a.Kinds, m.Kind)
	}
	if m.Kind == domain.LinkNetwork {
		a.established = now.Sub(m.Since) >= domain.NewcomerAge
		a.recent = a.recent || age < 24*time.Hour
		a.inSpace = a.inSpace || space == domain.FirstSpace || m.Space == space
	}
}

// sharesLargeNetwork reports whether so many authors use the network that it says nothing about them.
func sharesLargeNetwork(all []LinkedAuthor) bool {
	n := 1
	for i := range all {
		if all[i].Shares(domain.LinkNetwork) {
			n++
		}
	}
	return n > domain.MaxHouseholdAuthors
}

// lookupLinks returns the links under which other authors with a restricted sighting's facts are found.
func (c *Call) lookupLinks(s *Sighting, space string) []domain.AuthorLink {
	links := c.linksOf(s, space)
	if s.Mailbox != "" && s.ExternalID == "" {
		links = append(links, domain.CurrentMailboxLink(s.Mailbox))
	}
	return links
}

// CountLinks returns what rules may know about a newcomer's links in the request's space. If the read model fails, they
// know nothing.
func (c *Call) CountLinks(s Sighting) (n domain.LinkCounts) {
	settings := c.Edge.SignUpSettings()
	if s.Established || !c.Edge.HasAuthorLinks() || !s.restrict(settings) {
		return n
	}

	links := c.lookupLinks(&s, c.Slug())
	all, err := c.findLinked(s.Author, c.Slug(), links)
	if err != nil {
		return n
	}

	n.Counted = true
	n.NetworkKnown = slices.ContainsFunc(links, func(l domain.AuthorLink) bool { return l.Kind == domain.LinkNetwork })
	n.Household = n.NetworkKnown && !sharesLargeNetwork(all)
	count := func(to *uint8, applies bool) {
		if applies && *to < domain.MaxLinkCount {
			*to++
		}
	}
	vouched := false // by an established author on the network, in any space
	for i := range all {
		a := &all[i]
		banned := a.Ban != nil && !a.Distinct
		trusted := a.established && a.Ban == nil
		count(&n.MailboxBanned, banned && a.Shares(domain.LinkMailbox))
		count(&n.KeyBanned, banned && a.Shares(domain.LinkKey))
		count(&n.NetworkBanned, banned && a.Shares(domain.LinkNetwork) && n.Household)
		count(&n.NetworkNewcomers, a.inSpace && a.recent && !a.established)
		count(&n.NetworkEstablished, a.inSpace && trusted)
		vouched = vouched || trusted
	}

	n.Hold = !settings.NoLinkHolds && (n.MailboxBanned > 0 || n.KeyBanned > 0 || (n.NetworkBanned > 0 && !vouched))
	return n
}

// LinkedAuthors returns the authors who share an author's links, as the caller may see them, the banned ones first. A
// network that many authors use links none of them.
func (c *Call) LinkedAuthors(author domain.ID, space string) ([]LinkedAuthor, error) {
	const op = "gateway.LinkedAuthors"
	g := c.Edge
	own, err := g.Services.LinkLists.LinksOf(c.Context(), author)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}

	settings := g.SignUpSettings()
	switch u, err := g.Services.Query.User(c.Context(), author); {
	case err == nil:
		own.Links = append(own.Links, c.lookupLinks(&Sighting{Mailbox: domain.Mailbox(u.Email)}, space)...)
	case domain.KindOf(err) != domain.NotFound: // external authors have no account
		return nil, domain.Wrap(op, err)
	}

	all, err := c.findLinked(author, space, slices.DeleteFunc(own.Links, func(l domain.AuthorLink) bool {
		return (l.Kind == domain.LinkMailbox && settings.NoMailboxLinks) ||
			(l.Kind == domain.LinkNetwork && (!settings.NetworkLinks || c.isLargeNetwork(author, space, l)))
	}))
	unbanned := func(a LinkedAuthor) int { return int(domain.AnswerOf(a.Ban == nil)) }
	slices.SortStableFunc(all, func(a, b LinkedAuthor) int { return unbanned(a) - unbanned(b) })
	return all, domain.Wrap(op, err)
}

func (c *Call) isLargeNetwork(author domain.ID, space string, network domain.AuthorLink) bool {
	all, _ := c.findLinked(author, space, []domain.AuthorLink{network}) // the caller's own read reports a failure
	return sharesLargeNetwork(all)
}

// KeepMailboxLink stores the link of an address that a banned or muted account gives up, which would otherwise end.
//
// If the sanctions cannot be read, it logs the error and stores the link anyway, because the address cannot be
// recovered later. Without a ban or mute, that link expires after [domain.LinkLife], or is erased with the account.
func (c *Call) KeepMailboxLink(user domain.ID, email string) {
	if !c.Edge.HasAuthorLinks() {
		return
	}

	sanctions, err := c.Edge.Services.SanctionLists.AccountSanctions(c.Context(), user, c.At)
	if err != nil {
		c.Edge.Log.Warn("failed to read an account's sanctions; keeping its mailbox link", "user", user,
			"error", err.Error())
	}

	banned := slices.ContainsFunc(sanctions, func(s domain.Sanction) bool { return s.Kind >= domain.SanctionMute })
	if banned || err != nil {
		c.RecordSightings(domain.FirstSpace, Sighting{Author: user, Since: user.Time(), Mailbox: domain.Mailbox(email)})()
	}
}
