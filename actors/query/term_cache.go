package query

// A termCache is a direct-mapped cache of the posting lists of recent terms. Indexing mostly waits for memory. A hit
// reads one cache line, whereas a map follows several pointers to its table and then one to the key.
type termCache [4096]cachedTerm

// A cachedTerm takes 32 bytes. The zero value is an empty entry.
type cachedTerm struct {
	list   *posting
	length uint8
	text   [23]byte
}

// entry returns the only entry that can hold a term.
func (c *termCache) entry(term []byte) *cachedTerm {
	var hash uint
	for _, b := range term {
		hash = 31*hash + uint(b) // a collision only costs a lookup in the map
	}
	return &c[hash%uint(len(c))]
}

// get returns the list of a term, or nil if the entry holds another term.
func (e *cachedTerm) get(term []byte) *posting {
	if string(e.text[:e.length]) != string(term) {
		return nil
	}
	return e.list
}

// set replaces the entry, unless the term is too long for it.
func (e *cachedTerm) set(term []byte, list *posting) {
	if len(term) <= len(e.text) {
		e.length = uint8(copy(e.text[:], term))
		e.list = list
	}
}
