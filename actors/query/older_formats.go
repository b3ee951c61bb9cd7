package query

import (
	"encoding/binary"
	"fmt"
	"strings"
	"unicode"

	"github.com/cockroachdb/pebble/v2"
	"golang.org/x/text/unicode/norm"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// Formats that [OpenOlder] takes.
const (
	wholeWordsFormat = 2 // its index has words in lower case and nothing else; posts have no order of activity
	activeFormat     = 4 // and all later ones
	variantsFormat   = 5 // the first whose search terms are those of words.V3
	threadsFormat    = 7 // the first whose order of activity includes merged posts
	titlesFormat     = 9 // the first with title terms
)

// OpenOlder makes a projection of a DB that an older program wrote, to answer until a new one is built: see [Relay].
// Items are stored as they always were, so it follows events like any other; what its lists and its index lack stays
// lacking. The DB is of no format afterwards, and has to be thrown away.
func OpenOlder(db *pebble.DB, options ...Option) (*Projection, error) {
	raw := &Projection{db: db}
	v, _, err := raw.get(metaKey("format"))
	if err != nil {
		return nil, err
	}

	was, _ := binary.Uvarint(v)
	if was == wholeWordsFormat {
		err = raw.orderByActivity()
	} else if was < activeFormat || was > format {
		err = fmt.Errorf("query: cannot read a projection in format %d", was)
	}
	if err != nil {
		return nil, err
	}
	if err := db.Delete(metaKey("format"), pebble.NoSync); err != nil {
		return nil, err
	}
	if was < variantsFormat { // queries and new documents must have the same terms as the stored segments
		options = append(options, func(l *limits) { l.words = words.V2 })
	}
	options = append(options, func(l *limits) { l.rootActivity, l.noTitles = was < threadsFormat, was < titlesFormat })
	if err := raw.indexQueue(); err != nil {
		return nil, err
	}

	p, err := Open(db, options...)
	if err != nil || was != wholeWordsFormat {
		return p, err
	}

	p.wholeWords = len(p.segments) > 0 // what was in none has just been indexed anew
	for i := range p.segments {
		p.segments[i].filter = nil // it knows no beginnings of words
	}
	return p, nil
}

// orderByActivity lists posts by their latest visible comments. If one of these is taken away, its post is as active as
// if it had no older ones.
func (p *Projection) orderByActivity() error {
	err := p.scan([]byte{kindCounts}, func(k, v []byte) error {
		answered, err := p.listLatest(domain.ID(k[1:]))
		if err != nil {
			return err
		}
		return p.db.Set(k, appendMS(v[:len(v):len(v)], answered), pebble.NoSync)
	})
	if err != nil {
		return err
	}

	p.counts = newCache[counts](countsKept)
	return p.scan([]byte{kindFeed}, func(k, v []byte) error {
		at := lastPlace(k)
		n, err := p.countsOf(at.id)
		if err != nil {
			return err
		}
		return p.db.Set(place{max(at.ms, n.answered), at.id}.append([]byte{kindActive}), v, pebble.NoSync)
	})
}

// listLatest lists the latest visible comment of a post, and returns when it was written.
func (p *Projection) listLatest(post domain.ID) (ms int64, err error) {
	thread := idKey(kindComment, post)
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: thread, UpperBound: after(thread)})
	if err != nil {
		return never, err
	}
	defer it.Close()

	for ok := it.Last(); ok; ok = it.Prev() {
		flags, _, err := commentHead(it.Value())
		if err != nil {
			return never, err
		}
		at := lastPlace(it.Key())
		if flags&flagVisible != 0 {
			return at.ms, p.db.Set(answeredKey(post, at), nil, pebble.NoSync)
		}
	}
	return never, it.Error()
}

// askWholeWords lets a search find in segments of wholeWordsFormat what it found when they were written.
func (h *hunt) askWholeWords() error {
	var terms []words.Term
	between := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	for w := range strings.FieldsFuncSeq(norm.NFC.String(h.Text), between) {
		terms = append(terms, words.Term{Text: strings.ToLower(w)})
	}
	if h.Status > domain.Approved || (len(terms) == 0 && !h.Author.IsZero()) {
		return domain.Errorf(domain.Unavailable,
			"The search index is being rebuilt. Until it is ready, you can only search published content by keyword.")
	}
	if len(terms) > 0 {
		h.asks = append(h.asks, terms)
	}
	return nil
}
