package query

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"

	"github.com/cockroachdb/pebble/v2"
)

// Format is the version of everything in the DB. A projection may be a copy of another one of the same version.
const Format = format

// Range returns the bounds of all keys of a projection; hi is exclusive.
func Range() (lo, hi []byte) { return []byte{0}, []byte{0xff} }

// Begun reports whether Open would find a projection in the DB that goes on from where it was. If not, what is in the
// range of its keys may be replaced before it is opened.
func Begun(db pebble.Reader) (bool, error) {
	v, closer, err := db.Get(metaKey("format"))
	if errors.Is(err, pebble.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}

	n, used := binary.Uvarint(v)
	if err := closer.Close(); err != nil {
		return false, err
	}
	if used > 0 && n > 0 && n < format {
		return false, nil
	}

	it, err := db.NewIter(&pebble.IterOptions{LowerBound: []byte{kindCursor}, UpperBound: []byte{kindCursor + 1}})
	if err != nil {
		return false, err
	}

	begun := it.First()
	return begun, errors.Join(it.Error(), it.Close())
}

// View returns the projection as it is now: after a change, never in the middle of one. The caller
// closes it, before the DB.
func (p *Projection) View() *pebble.Snapshot { return p.db.NewSnapshot() }

// Contents is what a projection's pairs say of it as a whole. Its zero value has seen none.
type Contents struct {
	format uint64
	begun  map[Source]bool
}

// Look finds the pairs that matter. pairs calls each with all from lo on and below hi.
func (c *Contents) Look(pairs func(lo, hi []byte, each func(key, value []byte) error) error) error {
	format := metaKey("format")
	err := pairs(format, append(bytes.Clone(format), 0), func(_, value []byte) error {
		c.format, _ = binary.Uvarint(value)
		return nil
	})
	if err != nil {
		return err
	}
	c.begun = map[Source]bool{}
	return pairs([]byte{kindCursor}, []byte{kindCursor + 1}, func(key, _ []byte) error {
		s, err := readSource(key)
		c.begun[s] = true
		return err
	})
}

// Lacks says why what has been seen is no projection that Open takes, and that is begun for all sources; nil: it is.
func (c *Contents) Lacks(sources []Source) error {
	if c.format != format {
		return fmt.Errorf("query: the projection has format %d, expected %d", c.format, format)
	}
	var lacking []string
	for _, s := range sources {
		if !c.begun[s] {
			lacking = append(lacking, fmt.Sprintf("%s/%02d", s.Service, s.Shard))
		}
	}
	if len(lacking) > 0 {
		return fmt.Errorf("query: the projection is missing %s", strings.Join(lacking, ", "))
	}
	return nil
}
