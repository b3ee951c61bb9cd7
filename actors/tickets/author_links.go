package tickets

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// tableLinks maps an author's ID → storedLinks.
const tableLinks = 'L'

// Limits per author. The oldest entry is dropped first.
const (
	maxLinksOfKind = 16
	maxDistinct    = 100
)

// storedLinks stays for [domain.LinkLife] after it has become empty, so that a snapshot tells a read model which has
// missed the event.
type storedLinks struct {
	domain.AuthorLinks
	ChangedAt time.Time `cbor:"100,keyasint"`
}

func linksKey(author domain.ID) shard.Key { return shard.KeyOf(tableLinks, author) }

func authorLinks(v *shard.View, q *byID) (domain.AuthorLinks, error) {
	var s storedLinks
	v.Get(linksKey(q.ID), &s)
	s.Author = q.ID
	return s.AuthorLinks, nil
}

func linksEvent(a domain.AuthorLinks) *domain.AuthorLinksChanged {
	a.ExternalID = "" // an erasure then need not rewrite the event
	return &domain.AuthorLinksChanged{Links: a}
}

func saveLinks(tx *shard.Tx, a domain.AuthorLinks) {
	if len(a.Links) == 0 {
		a.ExternalID = ""
		a.Since = time.Time{}
	}
	tx.Put(linksKey(a.Author), &storedLinks{a, tx.At()})
	tx.Emit(linksEvent(a))
}

type recordLinksCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Authors     []domain.AuthorLinks `cbor:"2,keyasint"`
}

func recordLinks(tx *shard.Tx, c *recordLinksCommand) (done struct{}, err error) {
	for _, seen := range c.Authors {
		a, _ := authorLinks(&tx.View, &byID{seen.Author})
		a.ExternalID = seen.ExternalID
		if a.Since.IsZero() || seen.Since.Before(a.Since) {
			a.Since = seen.Since
		}
		for _, link := range seen.Links {
			a.Links = addLink(a.Links, link)
		}
		saveLinks(tx, a)
	}
	return done, nil
}

// addLink keeps links in the order of their last use. Each kind has its own limit, so that an author cannot push their
// mailbox out by changing networks.
func addLink(links []domain.AuthorLink, link domain.AuthorLink) []domain.AuthorLink {
	links = append(slices.DeleteFunc(links, func(l domain.AuthorLink) bool {
		return l.Hash == link.Hash && l.Space == link.Space && l.Unlisted == link.Unlisted
	}), link)
	n := 0
	for i, l := range slices.Backward(links) {
		if l.Kind == link.Kind {
			n++
			if n > maxLinksOfKind {
				return slices.Delete(links, i, i+1)
			}
		}
	}
	return links
}

func markDistinct(tx *shard.Tx, c *domain.MarkDistinct) (done struct{}, err error) {
	a, _ := authorLinks(&tx.View, &byID{c.Author})
	a.Distinct = slices.DeleteFunc(a.Distinct, func(d domain.DistinctAuthor) bool { return d == c.Other })
	if !c.Undo {
		a.Distinct = append(a.Distinct[max(0, len(a.Distinct)+1-maxDistinct):], c.Other)
	}
	saveLinks(tx, a)
	return done, nil
}

// isBanned reports whether an author has an active ban or mute anywhere.
func isBanned(tx *shard.Tx, author domain.ID) (banned bool) {
	tx.Scan(shard.KeyAt(tableSanction, author.Slot()), func(_ shard.Key, decode func(any)) bool {
		var s domain.Sanction
		decode(&s)
		banned = s.Author == author && s.Kind >= domain.SanctionMute && s.Active(tx.At())
		return !banned
	})
	return banned
}

// expireLinks deletes the expired links in a slot, and returns the number of rows that it has read.
func expireLinks(tx *shard.Tx, scanner shard.Scanner, slot domain.Slot) (rows int) {
	cutoff := tx.At().Add(-domain.LinkLife)
	scanner.Scan(shard.KeyAt(tableLinks, slot), nil, func(k shard.Key, value []byte) bool {
		rows++
		if linksAreCurrent(value, tx.At()) {
			return true
		}

		var s storedLinks
		scanner.Decode(k, value, &s)
		before := len(s.Links)
		s.Links = slices.DeleteFunc(s.Links, func(l domain.AuthorLink) bool {
			return l.At.Before(cutoff) && (l.Kind != domain.LinkMailbox || !isBanned(tx, s.Author))
		})
		changed := len(s.Links) < before
		if !tx.ClockInDoubt() {
			for i := range s.Links {
				changed = domain.CapTime(&s.Links[i].At, tx.At()) || changed
			}
		}

		if changed {
			saveLinks(tx, s.AuthorLinks)
		} else if before+len(s.Distinct) == 0 && s.ChangedAt.Before(cutoff) {
			tx.Delete(slices.Clone(k))
		}
		return true
	})
	return rows
}

// linksAreCurrent reports, without allocating, that [expireLinks] would leave an encoded [storedLinks] alone. It may
// miss some such rows.
func linksAreCurrent(value []byte, now time.Time) bool {
	const links, changedAt, linkAt = 3, 100, 4

	current := func(t time.Time) bool { return now.Sub(t) <= domain.LinkLife && !domain.FutureDated(t, now) }
	r := wire.NewReader(value)
	for range r.Map() {
		switch r.Uint() {
		case links:
			for range r.Array() {
				for range r.Map() {
					if r.Uint() != linkAt {
						r.Skip()
					} else if !current(r.Time()) {
						return false
					}
				}
			}
		case changedAt:
			if !current(r.Time()) {
				return false
			}
		default:
			r.Skip()
		}
	}
	return r.Err() == nil
}

// eraseAuthor deletes an author's notes and links. The links of an active ban stay until they expire, so that an
// erasure is no way around the ban.
func eraseAuthor(tx *shard.Tx, author domain.ID) {
	eraseNotesAbout(tx, author)
	if !tx.Has(linksKey(author)) {
		return
	}

	a, _ := authorLinks(&tx.View, &byID{author})
	a.ExternalID = ""
	a.Distinct = nil
	if !isBanned(tx, author) {
		a.Links = nil
	}
	saveLinks(tx, a)
}

// eraseMember is eraseAuthor for a member, who can delete their account to get ahead of a ban. Their mailboxes
// therefore stay until they expire, and so do their networks if a ticket about them is undecided.
func eraseMember(tx *shard.Tx, author domain.ID) {
	if !tx.Has(linksKey(author)) {
		eraseAuthor(tx, author)
		return
	}

	eraseNotesAbout(tx, author)
	a, _ := authorLinks(&tx.View, &byID{author})
	a.Distinct = nil
	a.Deleted = true
	if !isBanned(tx, author) && !hasUndecidedTicket(tx, author) {
		a.Links = slices.DeleteFunc(a.Links, func(l domain.AuthorLink) bool { return l.Kind != domain.LinkMailbox })
	}
	saveLinks(tx, a)
}

func eraseNotesAbout(tx *shard.Tx, author domain.ID) {
	notes, _ := authorNotes(&tx.View, &noteFilter{author.Slot(), author})
	for _, n := range notes {
		tx.Delete(noteKey(n.ID))
	}
}

// hasUndecidedTicket reports whether a report about an author, or a ticket for their held content, is open or was
// closed by a deletion within [domain.LinkLife]. The deletion of the account itself can close tickets before it gets
// here. Closed tickets have no index by author, so it reads the slot's tickets.
func hasUndecidedTicket(tx *shard.Tx, author domain.ID) (found bool) {
	cutoff := tx.At().Add(-domain.LinkLife)
	tx.Scan(shard.KeyAt(tableTicket, author.Slot()), func(_ shard.Key, decode func(any)) bool {
		var t domain.Ticket
		decode(&t)
		withdrawn := t.Outcome == domain.OutcomeWithdrawn && !t.Removal() && t.ClosedAt.After(cutoff)
		canLeadToBan := t.Kind == domain.TicketReport || (t.Kind == domain.TicketHeld && !t.Item.OfAccount())
		found = canLeadToBan && t.Author == author && (t.State == domain.TicketOpen || withdrawn)
		return !found
	})
	return found
}

type eraseAuthorCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Author      domain.ID `cbor:"2,keyasint"`
}

func eraseExternalAuthor(tx *shard.Tx, c *eraseAuthorCommand) (struct{}, error) {
	eraseAuthor(tx, c.Author)
	return struct{}{}, nil
}

// dropSpace removes what belongs to a space, and reports whether there was anything.
func (s *storedLinks) dropSpace(slug string) bool {
	before := len(s.Links) + len(s.Distinct)
	s.Links = slices.DeleteFunc(s.Links, func(l domain.AuthorLink) bool { return l.Space == slug })
	s.Distinct = slices.DeleteFunc(s.Distinct, func(d domain.DistinctAuthor) bool { return d.Space == slug })
	return len(s.Links)+len(s.Distinct) < before
}

// RecordLinks implements domain.AuthorLinkService.
func (c Client) RecordLinks(ctx context.Context, authors []domain.AuthorLinks) error {
	parts := make([][]domain.AuthorLinks, len(c.sys.Shards(Name)))
	for _, a := range authors {
		i := a.Author.Slot().Shard(len(parts))
		parts[i] = append(parts[i], a)
	}

	errs := make([]error, len(parts))
	var wg sync.WaitGroup
	for i, part := range parts {
		if len(part) > 0 {
			wg.Go(func() {
				_, _, errs[i] = system.Command[struct{}](ctx, c.sys, Name, part[0].Author.Slot(), opRecordLinks,
					&recordLinksCommand{Authors: part})
			})
		}
	}

	wg.Wait()
	return errors.Join(errs...)
}

// AuthorLinks implements domain.AuthorLinkService.
func (c Client) AuthorLinks(ctx context.Context, author domain.ID) (domain.AuthorLinks, error) {
	return system.Query[domain.AuthorLinks](ctx, c.sys, Name, author.Slot(), opAuthorLinks, &byID{author})
}

// MarkDistinct implements domain.AuthorLinkService.
func (c Client) MarkDistinct(ctx context.Context, cmd domain.MarkDistinct) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.Author.Slot(), opMarkDistinct, &cmd)
	return err
}

// EraseAuthor deletes the notes and links of an external author.
func (c Client) EraseAuthor(ctx context.Context, author domain.ID) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, author.Slot(), opEraseAuthor,
		&eraseAuthorCommand{Author: author})
	return err
}
