package query

import (
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// How many people may have the words of a search in their names for it to find what they wrote, and how many one word.
const (
	mostNamed = 16
	mostAlike = 1000
)

// namedKey is where a word of a name leads to who has it.
func namedKey(b []byte, word string) []byte {
	return append(append(append(b, kindNamed), word...), 0)
}

// listNames files an account under the words of its name, and no longer under those of the name before.
func (c *change) listNames(b *pebble.Batch, id domain.ID, before, now *domain.User) error {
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
	t := words.NewTerms(p.limits.words)
	t.Reset(u.Name)
	for w := t.Term(); w != nil; w = t.Term() {
		terms = append(terms, string(w))
	}
	return terms
}

// named lists who has all words of a query in their name, nobody if they are many.
func (p *Projection) named(q *words.Query) (ids []domain.ID, err error) {
	for i, t := range q.Terms() {
		var alike []domain.ID
		key := namedKey(nil, t.Text)
		err := p.scan(key, func(k, _ []byte) error {
			if len(k) == len(key)+16 && len(alike) <= mostAlike {
				alike = append(alike, domain.ID(k[len(key):]))
			}
			return nil
		})
		if err != nil || len(alike) == 0 || len(alike) > mostAlike {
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
	if len(ids) > mostNamed {
		return nil, err
	}
	return ids, err
}
