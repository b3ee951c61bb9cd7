package host

import (
	"bytes"
	"crypto/sha256"
	"iter"
	"maps"
	"slices"
	"strings"
	"sync"
	"weak"

	"ticketing/domain"
	"ticketing/internal/text/lists"
	"ticketing/internal/text/words"
)

// minSharedList is the size in bytes from which a list is compiled by itself, and shared by all configurations that
// have its entries. A search visits each shared list separately, so shorter ones are compiled together.
const minSharedList = 64 << 10

// A wordList is the words or the domains of one word set.
type wordList struct {
	entries []string
	domains bool
}

// spellings returns the forms in which an entry is searched for. A domain has every spelling that links can use for it
// (with words.Oldest, only the given one). It is not normalized, so that stored entries keep their meaning. The gateway
// normalizes new ones.
func (l wordList) spellings(v words.Version, entry string) []string {
	if l.domains && v != words.Oldest {
		return lists.Spellings(entry)
	}
	return []string{entry}
}

// measure returns the number of spellings of some entries, and their total size in bytes, with the newest version of
// text matching.
func measure(entries iter.Seq[string], domains bool) (n, size int) {
	for entry := range entries {
		spellings := 1
		length := len(entry)
		if domains {
			spellings, length = lists.MeasureSpellings(entry)
		}
		n += spellings
		size += length
	}
	return n, size
}

// size returns the bytes of the list as it is stored.
func (l wordList) size() (n int) {
	for _, entry := range l.entries {
		n += len(entry) + 1
	}
	return n
}

// ListMemory returns the approximate bytes of memory that a stored list takes while rules use it.
func ListMemory(text []byte, domains bool) int64 {
	const stringHeader = 16
	index := words.IndexSize(measure(strings.SplitSeq(string(text), "\n"), domains))
	return int64(index + len(text) + stringHeader*bytes.Count(text, []byte("\n")))
}

// An entryError is the first entry of a list that has nothing to match.
type entryError struct {
	index int
	err   error
}

// addTo adds the entries to a set, and numbers them from first. It skips those that have nothing to match, and returns
// the first of them, or nil.
func (l wordList) addTo(to *words.List, v words.Version, set, first int) (skipped *entryError) {
	for i, entry := range l.entries {
		for _, spelled := range l.spellings(v, entry) {
			err := to.Add(set, first+i, spelled, l.domains)
			if err == nil {
				continue
			}
			if skipped == nil {
				skipped = &entryError{i, err}
			}
			break
		}
	}
	return skipped
}

// A finderBuilder collects the word sets of one finder.
type finderBuilder struct {
	*words.List
	version words.Version
	shared  []*sharedList // must stay reachable while the finder is in use, or other configurations compile them again
}

func newFinderBuilder(v words.Version) *finderBuilder {
	return &finderBuilder{List: words.NewList(v), version: v}
}

// add is like [wordList.addTo], but shares a long list. It also returns equal entries for the caller to keep in place
// of its own.
func (b *finderBuilder) add(set, first int, l wordList) (entries []string, skipped *entryError) {
	if l.size() < minSharedList {
		return l.entries, l.addTo(b.List, b.version, set, first)
	}

	shared := sharedLists.compile(l, b.version)
	b.shared = append(b.shared, shared)
	b.Include(set, first, shared.index)
	return shared.entries, shared.skipped
}

// A sharedList is a compiled long list. It is immutable.
type sharedList struct {
	entries []string
	index   *words.Index
	skipped *entryError
}

// sharedLists serves all hosts of the process, because each dry run has a host of its own. Sharing is safe: the key is
// the content, which the caller has already read.
var sharedLists = listCache{byContent: map[listKey]weak.Pointer[sharedList]{}}

// A listCache finds the long lists that are in memory. It does not keep them there: the configurations that use a list
// do. So the versions of a rule, its previous configuration and all spaces share one copy.
type listCache struct {
	mu        sync.Mutex                           // also held while a list is compiled, which bounds the peak memory
	byContent map[listKey]weak.Pointer[sharedList] // held: mu
}

type listKey struct {
	entries domain.Digest
	domains bool
	version words.Version
}

func (l wordList) key(v words.Version) listKey {
	hash := sha256.New()
	var line []byte
	for _, entry := range l.entries {
		line = append(append(line[:0], entry...), 0xff) // which UTF-8 never contains
		hash.Write(line)
	}
	return listKey{domain.Digest(hash.Sum(nil)), l.domains, v}
}

// compile returns the compiled form of a list, which it builds unless it is in memory.
func (c *listCache) compile(l wordList, v words.Version) *sharedList {
	key := l.key(v)
	c.mu.Lock()
	defer c.mu.Unlock()
	if shared := c.byContent[key].Value(); shared != nil {
		return shared
	}

	list := words.NewList(v)
	list.Grow(measure(slices.Values(l.entries), l.domains))
	shared := &sharedList{entries: l.entries, skipped: l.addTo(list, v, 0, 0)}
	shared.index = list.Index()

	maps.DeleteFunc(c.byContent, func(_ listKey, p weak.Pointer[sharedList]) bool { return p.Value() == nil })
	c.byContent[key] = weak.Make(shared)
	return shared
}
