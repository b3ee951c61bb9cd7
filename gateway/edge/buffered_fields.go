package edge

import "bytes"

// bufferedFields accounts for the header fields in fasthttp's read buffer. fasthttp parses them before it calls the
// server, and keeps the result while it waits for the rest of the header. A connection therefore pays for them when it
// reads them. The buffer may contain the next request, so this charge outlives the current one.
type bufferedFields struct {
	records int
	charged int64 // the part of conn.own
}

func (f *bufferedFields) cost() int64 { return max(int64(f.records)*recordCost-headerAllowance, 0) }

// countRecords returns the most records that fasthttp can make of a text, wherever a header begins in it.
func countRecords(text []byte) (records int) {
	for line := range bytes.Lines(text) {
		name, value, found := bytes.Cut(line, []byte(":"))
		if !found || bytes.IndexByte(name, '"') >= 0 { // a line of JSON is not a valid field
			continue
		}

		records++
		if bytes.EqualFold(name, []byte("Trailer")) {
			records += bytes.Count(value, []byte(","))
		}
	}
	return records
}

// releaseFields ends the charge for the fields that have left the read buffer, which has the given bytes of free space.
func (c *conn) releaseFields(space int) {
	f := &c.buffered
	f.records = min(f.records, max(headerLimit-space, 0))
	if f.charged > 0 {
		c.own.grow(f.cost() - f.charged)
		f.charged = f.cost()
	}
}

// admitFields charges the connection for the fields in the n bytes that were read into b, and returns how many of the
// bytes fasthttp may see. Without memory, that is one byte, which makes fasthttp respond when its next read fails.
func (c *conn) admitFields(b []byte, n int) int {
	if len(b) > headerLimit { // a body that bypasses the read buffer
		return n
	}

	f := &c.buffered
	records := countRecords(b[:n])
	f.records += records
	switch {
	case f.cost() == f.charged:
		return n
	case c.own == nil: // the server is starting
		if f.cost() <= startupHeaderCost {
			return n
		}
	case c.own.tryGrow(f.cost() - f.charged):
		f.charged = f.cost()
		return n
	}

	f.records -= records
	c.evictNow()
	return min(n, 1)
}
