package raid

import (
	_ "embed"
	"strings"
	"sync"

	"ticketing/internal/text/words"
)

//go:embed vocabulary.txt
var vocabularyText string

// A usage is a set of flags that describe a word or phrase. A distinctive word has none.
type usage uint8

const (
	common usage = 1 << iota // set for every entry of the vocabulary
	salutation
	courtesy
	personal
	phrasePrefix // a longer entry starts with these units
)

// vocabulary maps the hash of a word or phrase to its usage.
var vocabulary = sync.OnceValue(func() map[uint64]usage {
	sections := map[string]usage{
		"[common]":     common,
		"[salutation]": common | salutation,
		"[courtesy]":   common | courtesy,
		"[personal]":   common | personal,
	}
	entries := map[uint64]usage{}
	section := common
	var p parser
	for line := range strings.Lines(vocabularyText) {
		line, _, _ = strings.Cut(line, "#")
		for entry := range strings.FieldsSeq(line) {
			if u, ok := sections[entry]; ok {
				section = u
				continue
			}
			var hash uint64
			for i, u := range p.split(words.FoldLookAlikes(entry)) {
				if i > 0 {
					entries[hash] |= phrasePrefix
				}
				hash = mix(hash ^ u.hash)
			}
			entries[hash] |= section
		}
	}
	return entries
})

// longestEntry returns the longest entry of the vocabulary with which some units start. n is 0 if there is none.
func longestEntry(units []unit) (n int, hash uint64, u usage) {
	entries := vocabulary()
	prefix := uint64(0)
	for i := range units {
		prefix = mix(prefix ^ units[i].hash)
		found := entries[prefix]
		if found&common != 0 {
			n = i + 1
			hash = prefix
			u = found
		}
		if found&phrasePrefix == 0 {
			break
		}
	}
	return n, hash, u
}
