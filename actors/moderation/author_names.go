package moderation

import (
	"reflect"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// maxNames limits how many names are stored for one author. Evidence written under a further name has no name.
const maxNames = 100

// storedNames holds the names under which an author's items were evaluated, and flags about the author.
type storedNames struct {
	Names   []string `cbor:"1,keyasint,omitempty"`
	Removed bool     `cbor:"2,keyasint,omitempty"` // the account was deleted, so no names are stored
	// Fingerprinted says that the author may have a record in tableRemoved. It spares all other authors the lookup.
	Fingerprinted bool `cbor:"10,keyasint,omitempty"`
	// Emails has the email signals and the handle that go with the name at the same index, so that evidence need not
	// repeat them. A name appears once for each of them. It may be shorter than Names.
	Emails []domain.AuthorEmail `cbor:"16,keyasint,omitempty"`
	// Reported says that the author may have records in tableReports. It spares all other authors the lookup.
	Reported bool `cbor:"17,keyasint,omitempty"`
	// ImagesKept is [domain.User.ImagesKept].
	ImagesKept bool `cbor:"1253,keyasint,omitempty"`
}

func namesKey(author domain.ID) shard.Key { return shard.KeyOf(tableNames, author) }

// cachedNames returns an author's storedNames, which every post and comment needs twice. The caller may append to the
// slices, but must not change their elements.
func cachedNames(tx *shard.Tx, author domain.ID) (n storedNames) {
	shard.DecodedOf[storedNames](tx).Get(tx, namesKey(author), &n)
	n.Names = slices.Clip(n.Names)
	n.Emails = slices.Clip(n.Emails)
	return n
}

// internAuthorName returns the 1-based position of the author's name and email signals in their storedNames, and stores
// them if they are new. It returns 0 if they may not be stored. It removes the email signals from the item.
func internAuthorName(tx *shard.Tx, item *domain.Item) uint32 {
	a := &item.Author
	email := takeEmail(item)
	n := cachedNames(tx, a.ID)
	for i, name := range n.Names {
		if name == a.Name && n.email(i) == email {
			return uint32(i + 1)
		}
	}

	if n.Removed || len(n.Names) >= maxNames {
		return 0
	}
	if email != (domain.AuthorEmail{}) {
		n.Emails = append(append(n.Emails, make([]domain.AuthorEmail, len(n.Names)-len(n.Emails))...), email)
	}
	n.Names = append(n.Names, a.Name)
	tx.Put(namesKey(a.ID), n)
	return uint32(len(n.Names))
}

func (n *storedNames) email(i int) (e domain.AuthorEmail) {
	if i < len(n.Emails) {
		e = n.Emails[i]
	}
	return e
}

// restoreAuthorName puts the author's name and email signals back into evidence. It returns false if they were
// erased with the account. An empty name is no sign of that: external authors need none, and see maxNames.
func restoreAuthorName(v *shard.View, e *storedEvidence) bool {
	var n storedNames
	v.Get(namesKey(e.Item.Author.ID), &n)
	return n.restoreName(e)
}

// restoreName is [restoreAuthorName] with the author's names already loaded.
func (n *storedNames) restoreName(e *storedEvidence) bool {
	if e.Outside != nil {
		e.Item.ExternalAuthor = e.Outside.Writer
	}
	i := int(e.Name) - 1
	switch {
	case n.Removed, i >= len(n.Names):
		e.Item.Author.Name = domain.RemovedName
		return false
	case i >= 0:
		e.Item.Author.Name = n.Names[i]
		n.email(i).AddTo(&e.Item)
	}
	return true // external content and evidence from before storedNames have the name in their item
}

// userChanged mirrors an account's suspension, and reviews its replaced pictures. If the account was deleted, it erases
// the author's names, fingerprints, strikes, labels, rule state and unused images. The evidence stays, under
// [domain.RemovedName].
func (s *service) userChanged(tx *shard.Tx, _ *domain.Event, e *domain.UserChanged) error {
	mirrorSuspension(tx, e.User.ID, e.User.Suspension)
	if e.User.Removed {
		scrubSanctions(tx, e.User.ID, func(s *domain.Sanction) bool { // bans and mutes hold linked newcomers
			return s.Suspends() || s.Kind >= domain.SanctionMute
		})
	}
	if e.User.Removed {
		known := accountDeleted(&tx.View, e.User.ID)
		if !known {
			eraseAccountRuleState(tx, e.User.ID)
		}
		tx.Put(namesKey(e.User.ID), &storedNames{Removed: true, ImagesKept: e.User.ImagesKept})
		if !known {
			withdrawAccount(tx, e.User.ID)
			eraseLabelHistory(tx, e.User.ID)
		}
		tx.Delete(removedKey(e.User.ID))
		eraseStrikes(tx, e.User.ID)
		eraseEffects(tx, e.User.ID)
		eraseAccountImages(tx, &e.User)
	}

	reviewReplacedPictures(tx, &e.User)
	return nil
}

// takeEmail removes the signals about the author's account from an item and returns them. Copies of the item keep
// theirs.
func takeEmail(item *domain.Item) domain.AuthorEmail {
	if item.Signals == nil {
		return domain.AuthorEmail{}
	}
	rest := *item.Signals
	email := domain.AuthorEmail{
		Domain:   rest.EmailDomain,
		Verified: rest.EmailVerified != nil && *rest.EmailVerified,
		Handle:   rest.Handle,
	}
	rest.EmailDomain = ""
	rest.EmailVerified = nil
	rest.Handle = ""
	item.Signals = nil
	if rest.Topic != nil || rest.Links.Counted || !reflect.ValueOf(&rest).Elem().IsZero() { // the last test is slow
		*item.EnsureSignals() = rest
	}
	return email
}
