package hashlist

// Memory returns the bytes that a list with that many hashes takes at most, with its index.
func Memory(hashes int) int64 {
	if hashes < minIndexed {
		return int64(hashes * len(value{}))
	}
	return int64(hashes)*int64(len(value{})+words*4) + words*wordValues*4
}
