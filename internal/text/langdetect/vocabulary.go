package langdetect

import (
	_ "embed"
	"strings"
	"sync"
)

// englishWords is written by the command in the directory corpus. README.md credits its source.
//
//go:embed english.txt
var englishWords string

// slang adds words of chats and games that the corpus lacks. A model wrote the list.
const slang = `afk aight aimbot asap bestie boomer brb bro bruh bruv btw bussin coz cringe cuz dafuq dat deez derp
	dun dunno ez ezpz fam ffs finna fml fuk fukin fuq gg ggs ggwp git glhf goofed gtfo gtg gud hax idc idgaf idk ikr ily
	imho imma innit irl istg kek kewl kthx kys lmfao lmk lulz mald meh nah nerf newb ngl noob noobs nope nub nvm omfg
	omw oof pls plz pog poggers ppl pwn pwned rekt rizz rofl scrub sheesh simp smh srsly stfu stoopid sus sux tbh thx
	tho tryhard ttyl ty wanna wassup wat wtf wth wut ya yall yeet yikes yolo`

// minMisspelled is the length from which a word may match with a typo. Shorter words would match too much.
const minMisspelled = 5

// A vocabulary is a set of lowercase words.
type vocabulary struct {
	words  map[string]struct{}
	shapes map[uint64]struct{}
}

var english = sync.OnceValue(func() vocabulary {
	v := vocabulary{words: map[string]struct{}{}, shapes: map[uint64]struct{}{}}
	for word := range strings.FieldsSeq(englishWords + slang) {
		v.words[word] = struct{}{}
		v.shapes[shape(word)] = struct{}{}
	}
	return v
})

// has reports whether a word is in the vocabulary, also with repeated or swapped letters: "stuuupid", "idoit".
func (v vocabulary) has(word string) bool {
	_, ok := v.words[word]
	if !ok && len(word) >= minMisspelled {
		_, ok = v.shapes[shape(word)]
	}
	return ok
}

// shape packs the first letter of a word, its last letter and the set of its letters. It is 0 unless all are a to z.
func shape(word string) uint64 {
	s := uint64(word[0])<<40 | uint64(word[len(word)-1])<<32
	for i := range len(word) {
		if word[i] < 'a' || word[i] > 'z' {
			return 0
		}
		s |= 1 << (word[i] - 'a')
	}
	return s
}
