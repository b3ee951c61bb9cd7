package moderation

import (
	"reflect"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// judgeEdit evaluates a new revision. It carries the reports that still await a moderator, so that an author cannot
// escape them by editing.
func (s *service) judgeEdit(tx *shard.Tx, item *domain.Item, email domain.AuthorEmail, by *domain.Amendment) error {
	email.AddTo(item)
	var r storedReports
	if by == nil && tx.Get(reportsKey(item.Author.ID, item.ID), &r) && r.Open {
		item.EnsureSignals().Reports = r.Count
	}
	return s.judge(tx, item, by)
}

func markOnTopic(item *domain.Item, onTopicLink bool) {
	if onTopicLink { // most items need no signals
		item.EnsureSignals().OnTopicLink = true
	}
}

// takeEmail removes the signals about the author's account from an item and returns them. Copies of the item keep
// theirs.
func takeEmail(item *domain.Item) domain.AuthorEmail {
	if item.Signals == nil {
		return domain.AuthorEmail{}
	}
	rest := *item.Signals
	email := domain.AuthorEmail{Domain: rest.EmailDomain, Verified: rest.EmailVerified != nil && *rest.EmailVerified,
		Handle: rest.Handle}
	rest.EmailDomain = ""
	rest.EmailVerified = nil
	rest.Handle = ""
	item.Signals = nil
	if !reflect.ValueOf(&rest).Elem().IsZero() {
		*item.EnsureSignals() = rest
	}
	return email
}

func readSignals(w *wire.Reader) *domain.Signals {
	s := new(domain.Signals)
	for n := w.Map(); n > 0; n-- {
		switch w.Uint() {
		case 1:
			verified := w.Bool()
			s.EmailVerified = &verified
		case 2:
			s.EmailDomain = string(w.Text())
		case 3:
			s.Attributes = map[string]string{}
			for n := w.Map(); n > 0; n-- {
				name := string(w.Text())
				s.Attributes[name] = string(w.Text())
			}
		case 4:
			s.Reports = uint32(w.Uint())
		case 5:
			s.SimilarAuthors = uint32(w.Uint())
		case 6:
			s.DomainAuthors = uint32(w.Uint())
		case 7:
			s.Model = readModelAnswer(w)
		case 30:
			s.HoldGuest = w.Bool()
		case 60:
			s.Handle = string(w.Text())
		case 220:
			w.Decode(&s.Images)
		case 290:
			s.OnTopicLink = w.Bool()
		case 291:
			s.Established = w.Bool()
		case 500:
			w.Decode(&s.Links)
		case 501:
			s.Challenge = domain.Answer(w.Uint())
		default:
			w.Skip()
		}
	}
	return s
}

// readExternalAuthor reads only the author's ID from a [domain.OutsideText].
func readExternalAuthor(w *wire.Reader) (id string) {
	for n := w.Map(); n > 0; n-- {
		if w.Uint() == 6 {
			id = string(w.Text())
		} else {
			w.Skip()
		}
	}
	return id
}
