package tokenizer

import (
	"encoding/binary"
	"strings"

	"github.com/rivo/uniseg"
)

// A normalizer is SentencePiece's precompiled character map, a variant of NFKC. The map consists of the size of a
// double-array trie, the trie, and the zero-terminated replacements that its leaves point to.
type normalizer struct {
	trie         []uint32
	replacements string
}

func newNormalizer(data []byte) (n normalizer) {
	if len(data) == 0 {
		return n
	}
	end := 4 + int(binary.LittleEndian.Uint32(data))
	for at := 4; at < end; at += 4 {
		n.trie = append(n.trie, binary.LittleEndian.Uint32(data[at:]))
	}
	n.replacements = string(data[end:])
	return n
}

// apply normalizes valid UTF-8. Like the reference, it tries each short grapheme cluster before its characters.
func (n *normalizer) apply(text string) string {
	const shortCluster = 5 // bytes
	if n.trie == nil {
		return text
	}
	var out strings.Builder
	for cluster, state := "", -1; text != ""; {
		cluster, text, _, state = uniseg.FirstGraphemeClusterInString(text, state)
		if replacement, ok := n.lookup(cluster); ok && len(cluster) <= shortCluster {
			out.WriteString(replacement)
			continue
		}
		for _, r := range cluster {
			if replacement, ok := n.lookup(string(r)); ok {
				out.WriteString(replacement)
			} else {
				out.WriteRune(r)
			}
		}
	}
	return out.String()
}

// lookup returns the replacement for the shortest prefix of key that has one.
func (n *normalizer) lookup(key string) (string, bool) {
	const isValue, hasLeaf, wideOffset = 1 << 31, 1 << 8, 1 << 9
	offset := func(unit uint32) uint32 { return unit >> 10 << (unit & wideOffset >> 6) }
	node := offset(n.trie[0])
	for i := 0; i < len(key) && key[i] != 0; i++ {
		node ^= uint32(key[i])
		unit := n.trie[node]
		if unit&(isValue|0xff) != uint32(key[i]) {
			break
		}
		node ^= offset(unit)
		if unit&hasLeaf != 0 {
			replacement, _, _ := strings.Cut(n.replacements[n.trie[node]&^isValue:], "\x00")
			return replacement, true
		}
	}
	return "", false
}
