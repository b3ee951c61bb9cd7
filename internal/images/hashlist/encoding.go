package hashlist

import (
	"encoding/binary"
	"errors"

	"ticketing/domain"
)

// Encode returns the stored form of a change: Unblock, Remove and Add, and then each block's action and hashes. Hashes
// are the PDQ hashes and then the SHA-256 digests, each preceded by their number in four big-endian bytes.
func (c *Change) Encode() []byte {
	b := append(make([]byte, 0, 64+len(value{})*c.Size()), c.Unblock[:]...)
	b = appendHashes(appendHashes(b, c.Remove), c.Add)
	for action, hashes := range c.Blocks {
		b = appendHashes(append(b, action[:]...), hashes)
	}
	return b
}

func appendHashes(b []byte, h Hashes) []byte {
	for _, values := range h {
		b = binary.BigEndian.AppendUint32(b, uint32(len(values)))
		for i := range values {
			b = append(b, values[i][:]...)
		}
	}
	return b
}

// DecodeChange reverses [Change.Encode].
func DecodeChange(b []byte) (c Change, err error) {
	d := decoder{rest: b}
	c.Unblock, c.Remove, c.Add = d.id(), d.hashes(), d.hashes()
	for c.Blocks = map[domain.ID]Hashes{}; len(d.rest) > 0; {
		action := d.id()
		c.Blocks[action] = d.hashes()
	}
	if d.truncated {
		return Change{}, errors.New("hashlist: a stored change is truncated")
	}
	return c, nil
}

type decoder struct {
	rest      []byte
	truncated bool
}

// take returns nil if fewer than n bytes are left.
func (d *decoder) take(n int) (b []byte) {
	if n > len(d.rest) {
		d.rest = nil
		d.truncated = true
		return nil
	}
	b = d.rest[:n]
	d.rest = d.rest[n:]
	return b
}

func (d *decoder) id() (id domain.ID) {
	copy(id[:], d.take(len(id)))
	return id
}

func (d *decoder) hashes() (h Hashes) {
	for t := range h {
		var count [4]byte
		copy(count[:], d.take(len(count)))
		packed := d.take(len(value{}) * int(binary.BigEndian.Uint32(count[:])))
		h[t] = make([]value, len(packed)/len(value{}))
		for i := range h[t] {
			h[t][i] = value(packed[i*len(value{}):])
		}
	}
	return h
}
