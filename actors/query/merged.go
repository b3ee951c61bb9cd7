package query

import (
	"errors"

	"github.com/cockroachdb/pebble/v2"
)

// merged reads several lists as one, by the places that their keys end with. What is in two of them comes once.
type merged struct {
	oldest bool // first; else the newest
	lists  []*pebble.Iterator
}

func (m *merged) add(db pebble.Reader, part *pebble.IterOptions) error {
	it, err := db.NewIter(part)
	if err != nil {
		return err
	}
	m.lists = append(m.lists, it)
	if m.oldest {
		it.First()
	} else {
		it.Last()
	}
	return nil
}

// all yields keys and values, which are good until the next.
func (m *merged) all(yield func(key, value []byte) bool) {
	for last := (place{}); ; {
		var head *pebble.Iterator
		for _, it := range m.lists {
			if it.Valid() && (head == nil || lastPlace(it.Key()).newer(lastPlace(head.Key())) != m.oldest) {
				head = it
			}
		}
		if head == nil || (lastPlace(head.Key()) != last && !yield(head.Key(), head.Value())) {
			return
		}
		last = lastPlace(head.Key())
		if m.oldest {
			head.Next()
		} else {
			head.Prev()
		}
	}
}

func (m *merged) err() (err error) {
	for _, it := range m.lists {
		err = errors.Join(err, it.Error())
	}
	return err
}

func (m *merged) close() {
	for _, it := range m.lists {
		it.Close()
	}
}
