package host

import (
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// hashText computes abi.HashText. Rules store the result, so it must be the same on all machines and in all releases.
func hashText(folded []byte) uint64 { return avoidErrorCodes(domain.Hash64(folded)) }

// avoidErrorCodes flips a bit of a hash that the guest would otherwise mistake for a negative abi.ErrorCode.
func avoidErrorCodes(h uint64) uint64 {
	if int64(h) < 0 && int64(h) >= int64(abi.Unavailable) {
		return h ^ 1<<32
	}
	return h
}

// shingleWords is the number of consecutive words that are hashed together.
const shingleWords = 3

// simHash computes abi.HashSimilar: the SimHash (Charikar 2002) of a folded text's three-word shingles. A shorter text
// is one shingle, and a text without words hashes to 0. Words are runs of letters, digits and marks.
func simHash(folded []byte) uint64 {
	var votes [64]int32
	var last [shingleWords][]byte
	count := 0
	for rest := folded; ; {
		word, after := nextWord(rest)
		rest = after
		if len(word) == 0 {
			break
		}
		last[0] = last[1]
		last[1] = last[2]
		last[2] = word
		count++
		if count >= shingleWords {
			vote(&votes, domain.Hash64(last[:]...))
		}
	}

	if count > 0 && count < shingleWords {
		vote(&votes, domain.Hash64(last[shingleWords-count:]...))
	}
	var h uint64
	for i, v := range votes {
		if v > 0 {
			h |= 1 << i
		}
	}
	return avoidErrorCodes(h)
}

// nextWord returns the first word of a text and the text after it, or nil if there is no word.
func nextWord(text []byte) (word, after []byte) {
	start := -1
	for i := 0; i < len(text); {
		r, n := utf8.DecodeRune(text[i:])
		switch inside := words.IsLetter(r); {
		case inside && start < 0:
			start = i
		case !inside && start >= 0:
			return text[start:i], text[i:]
		}
		i += n
	}

	if start < 0 {
		return nil, nil
	}
	return text[start:], nil
}

// vote adds 1 to votes[i] if bit i of h is set, and otherwise subtracts 1.
func vote(votes *[64]int32, h uint64) {
	for i := range votes {
		votes[i] += int32(h>>i&1)<<1 - 1
	}
}
