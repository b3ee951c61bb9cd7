package query

import (
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// A search also finds the content of authors whose names match the query, unless more than maxMatchingAuthors names
// match the whole query, or more than maxAuthorsPerTerm match one of its terms.
const (
	maxMatchingAuthors = 16
	maxAuthorsPerTerm  = 1000
)

// namedKey appends the key prefix of the users whose names contain a word.
func namedKey(b []byte, word string) []byte {
	return append(append(append(b, kindNamed), word...), 0)
}

// indexName indexes an account by the terms of its current name and handle, and removes the obsolete terms.
func (c *change) indexName(b *pebble.Batch, id domain.ID, before, now *domain.User) error {
	was := c.p.termsOfName(before)
	is := c.p.termsOfName(now)
	for _, w := range was {
		if !slices.Contains(is, w) {
			if err := b.Delete(append(namedKey(nil, w), id[:]...), nil); err != nil {
				return err
			}
		}
	}

	for _, w := range is {
		if !slices.Contains(was, w) {
			if err := b.Set(append(namedKey(nil, w), id[:]...), nil, nil); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p *Projection) termsOfName(u *domain.User) (terms []string) {
	if u == nil || u.Removed {
		return nil
	}
	if u.Handle != "" {
		terms = append(terms, handleTerm(u.Handle))
	}
	t := words.NewTerms(termsVersion)
	for w := range t.All(u.Name) {
		terms = append(terms, string(w))
	}
	return terms
}

// usersNamed returns up to limit users whose names contain a word.
func (p *Projection) usersNamed(word string, limit int) (ids []domain.ID, err error) {
	prefix := namedKey(nil, word)
	it, err := p.iterate(prefix)
	if err != nil {
		return nil, err
	}

	for ok := it.First(); ok && len(ids) < limit; ok = it.Next() {
		if id := it.Key()[len(prefix):]; len(id) == len(domain.ID{}) {
			ids = append(ids, domain.ID(id))
		}
	}
	return ids, it.Close()
}

// authorsMatching returns the users whose names contain all words of a query. It returns none if too many match.
func (p *Projection) authorsMatching(q *words.Query) (ids []domain.ID, err error) {
	for i, t := range q.Terms() {
		alike, err := p.usersNamed(t.Text, maxAuthorsPerTerm+1)
		if err != nil || len(alike) == 0 || len(alike) > maxAuthorsPerTerm {
			return nil, err
		}
		if i > 0 {
			alike = slices.DeleteFunc(alike, func(id domain.ID) bool { return !slices.Contains(ids, id) })
		}
		ids = alike
	}

	ids = slices.DeleteFunc(ids, func(id domain.ID) bool {
		a := domain.Author{ID: id}
		if e := p.name(&a); e != nil {
			err = e
		}
		return !q.In(a.Name)
	})
	if len(ids) > maxMatchingAuthors {
		return nil, err
	}
	return ids, err
}
