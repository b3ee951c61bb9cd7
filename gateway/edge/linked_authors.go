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
	if len(links) == 0 {
		return nil, nil
	}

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
			all = append(all, LinkedAuthor{ID: m.Author, Ban: activeBan(sanctions, space, c.At)})
			anyBan = anyBan || all[i].Ban != nil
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

// activeBan returns the ban or mute that applies in a space, or nil.
func activeBan(sanctions []domain.Sanction, space string, now time.Time) *domain.Sanction {
	if s := domain.StrictestSanction(sanctions, space, now); s != nil && s.Kind >= domain.SanctionMute {
		return s
	}
	return nil
}

// add notes a match, unless it has expired or belongs to a deleted account without a ban.
func (a *LinkedAuthor) add(m *domain.LinkMatch, space string, now time.Time) {
	if m.Deleted && a.Ban == nil {
		return
	}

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

// A linkSet has the links under which an author's linked authors are found.
type linkSet struct {
	personal []domain.AuthorLink // mailboxes and link keys
	// networks has the hashes of each network, with the last used one first.
	networks [][]domain.AuthorLink
}

// lookupLinks returns the links of a sighting, together with those that are stored for its author.
func (c *Call) lookupLinks(s *Sighting, space string, settings domain.SignUpSettings) (set linkSet, err error) {
	own, err := c.Edge.Services.LinkLists.LinksOf(c.RequestCtx, s.Author)
	if err != nil {
		return set, err
	}

	links := own.Links
	if s.restrict(settings) {
		links = slices.Concat(links, c.linksOf(s, space))
	}
	if s.Email != "" && s.ExternalID == "" {
		set.personal = append(set.personal, domain.CurrentMailboxLink(domain.Mailbox(s.Email)))
	}

	end := len(links)
	for i, l := range slices.Backward(links) {
		if l.Unlisted && i > 0 && links[i-1].Kind == l.Kind && links[i-1].At.Equal(l.At) {
			continue // another hash of the same network
		}

		switch {
		case set.has(l), l.Kind == domain.LinkMailbox && settings.NoMailboxLinks:
		case l.Kind != domain.LinkNetwork:
			set.personal = append(set.personal, l)
		case settings.NetworkLinks:
			set.networks = append(set.networks, links[i:end])
		}
		end = i
	}
	return set, nil
}

func (s *linkSet) has(link domain.AuthorLink) bool {
	contains := func(links []domain.AuthorLink) bool {
		return slices.ContainsFunc(links, func(l domain.AuthorLink) bool { return l.Hash == link.Hash })
	}
	return contains(s.personal) || slices.ContainsFunc(s.networks, contains)
}

// CountLinks returns what rules may know about a newcomer's links in the request's space, including those of their
// earlier requests. If the read model fails, rules know nothing.
func (c *Call) CountLinks(s Sighting) domain.LinkCounts {
	var none domain.LinkCounts
	if s.Established {
		return none
	}

	settings := c.Edge.SignUpSettings()
	links, err := c.lookupLinks(&s, c.Slug(), settings)
	if err != nil || len(links.personal)+len(links.networks) == 0 {
		return none
	}

	// Each network is judged on its own, so that a shared one neither holds the author nor vouches for them elsewhere.
	var n domain.LinkCounts
	for i, network := range links.networks {
		neighbors, err := c.findLinked(s.Author, c.Slug(), network)
		if err != nil {
			return none
		}
		if counts := countNetwork(neighbors); i == 0 || moreSuspicious(counts, n) {
			n = counts
		}
	}

	linked, err := c.findLinked(s.Author, c.Slug(), links.personal)
	if err != nil {
		return none
	}
	for _, a := range linked {
		banned := a.Ban != nil && !a.Distinct
		countLink(&n.MailboxBanned, banned && a.Shares(domain.LinkMailbox))
		countLink(&n.KeyBanned, banned && a.Shares(domain.LinkKey))
	}

	n.Counted = true
	n.Hold = !settings.NoLinkHolds && (n.Hold || n.MailboxBanned > 0 || n.KeyBanned > 0)
	return n
}

// countNetwork counts the other authors on one network.
func countNetwork(neighbors []LinkedAuthor) domain.LinkCounts {
	n := domain.LinkCounts{NetworkKnown: true, Household: !sharesLargeNetwork(neighbors)}
	vouched := false // by an established author, in any space
	for _, a := range neighbors {
		trusted := a.established && a.Ban == nil
		countLink(&n.NetworkBanned, a.Ban != nil && !a.Distinct && n.Household)
		countLink(&n.NetworkNewcomers, a.inSpace && a.recent && !a.established)
		countLink(&n.NetworkEstablished, a.inSpace && trusted)
		vouched = vouched || trusted
	}

	n.Hold = n.NetworkBanned > 0 && !vouched
	return n
}

func countLink(count *uint8, applies bool) {
	if applies && *count < domain.MaxLinkCount {
		*count++
	}
}

// moreSuspicious compares the counts of two networks.
func moreSuspicious(a, b domain.LinkCounts) bool {
	switch {
	case a.Hold != b.Hold:
		return a.Hold
	case a.NetworkBanned != b.NetworkBanned:
		return a.NetworkBanned > b.NetworkBanned
	}
	return a.NetworkNewcomers > b.NetworkNewcomers
}

// LinkedAuthors returns the authors who share an author's links, as the caller may see them, the banned ones first. A
// network that many authors use links none of them, and neither does a deleted account without a ban or mute.
func (c *Call) LinkedAuthors(author domain.ID, space string) ([]LinkedAuthor, error) {
	const op = "gateway.LinkedAuthors"
	g := c.Edge
	u, err := g.Services.Query.User(c.Context(), author)
	if err != nil && domain.KindOf(err) != domain.NotFound { // external authors have no account
		return nil, domain.Wrap(op, err)
	}
	if u.Removed {
		sanctions, err := g.Services.SanctionLists.AccountSanctions(c.Context(), author, c.At)
		if err != nil || activeBan(sanctions, space, c.At) == nil {
			return nil, domain.Wrap(op, err)
		}
	}

	set, err := c.lookupLinks(&Sighting{Author: author, Email: u.Email}, space, g.SignUpSettings())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}

	var links []domain.AuthorLink
	for _, network := range set.networks {
		neighbors, err := c.findLinked(author, space, network)
		if err != nil {
			return nil, domain.Wrap(op, err)
		}
		if !sharesLargeNetwork(neighbors) {
			links = append(links, network...)
		}
	}

	all, err := c.findLinked(author, space, append(links, set.personal...))
	unbanned := func(a LinkedAuthor) int { return int(domain.AnswerOf(a.Ban == nil)) }
	slices.SortStableFunc(all, func(a, b LinkedAuthor) int { return unbanned(a) - unbanned(b) })
	return all, domain.Wrap(op, err)
}

// StoreMailboxLink stores the link of an address that an account gives up, so that a ban reaches the address even if it
// comes later. Without a ban or mute, the link expires after [domain.LinkLife].
func (c *Call) StoreMailboxLink(user domain.ID, email string) {
	c.RecordSightings(domain.FirstSpace, Sighting{Author: user, Since: user.Time(), Email: email})()
}
