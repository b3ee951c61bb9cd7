// Package wordfreq reads the word lists in the wheel of the Python package wordfreq.
package wordfreq

import (
	"bufio"
	"cmp"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"io"
	"io/fs"
	"math"
)

// Read returns the word frequencies of a language. A list is a MessagePack array with a header, and then one array of
// words for each centibel of frequency, from 0 dB downward.
func Read(wheel fs.FS, language string) (map[string]float64, error) {
	name := "wordfreq/data/small_" + language + ".msgpack.gz"
	f, err := wheel.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		return nil, err
	}
	const header = "\x82\xa6format\xa2cB\xa7version\x01"
	r := msgpackReader{in: bufio.NewReader(z)}
	list := map[string]float64{}
	buckets := r.length() - 1
	if string(r.bytes(len(header))) != header {
		return nil, fmt.Errorf("%s has an unknown format", name)
	}
	for centibels := range buckets {
		for range r.length() {
			list[string(r.bytes(r.length()))] = math.Pow(10, -float64(centibels)/100)
		}
	}
	return list, r.err
}

// A msgpackReader reads short MessagePack arrays and strings, and remembers the first error.
type msgpackReader struct {
	in  io.Reader
	err error
}

func (r *msgpackReader) bytes(n int) []byte {
	b := make([]byte, n)
	if r.err == nil {
		_, r.err = io.ReadFull(r.in, b)
	}
	return b
}

// length reads the header of an array or a string.
func (r *msgpackReader) length() int {
	switch kind := r.bytes(1)[0]; {
	case kind&0xf0 == 0x90:
		return int(kind & 0x0f)
	case kind&0xe0 == 0xa0:
		return int(kind & 0x1f)
	case kind == 0xd9:
		return int(r.bytes(1)[0])
	case kind == 0xdc:
		return int(binary.BigEndian.Uint16(r.bytes(2)))
	default:
		r.err = cmp.Or(r.err, fmt.Errorf("unexpected MessagePack type %#x", kind))
		return 0
	}
}
