package query

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"

	"github.com/cockroachdb/pebble/v2"
)

// Format is the version of the database layout. A projection can be seeded from another one with the same version.
const Format = format

// Range returns the bounds of all keys of a projection; hi is exclusive.
func Range() (lo, hi []byte) { return []byte{0}, []byte{0xff} }

// Begun reports whether the database contains a projection that [Open] would resume. If it does not, the caller may
// replace the keys in [Range] before opening it.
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

// View returns a snapshot of the projection, which never includes a partial change. The caller must close the snapshot
// before the database.
func (p *Projection) View() *pebble.Snapshot { return p.db.NewSnapshot() }

// Contents holds the format and the sources of a projection's snapshot, for validation. The zero value is empty.
type Contents struct {
	format uint64
	begun  map[Source]bool
}

// Look reads the format and the sources from a snapshot. pairs must call each for every key in [lo, hi).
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

// Lacks returns an error unless the snapshot has the current format and a cursor for each of the sources.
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
