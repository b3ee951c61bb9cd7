package upload

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"os"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// spool buffers an import's rows in a file until all have been read, so that the input order does not matter. It
// replays users first, then posts, then comments. Comments are ordered oldest first, but never before their parent.
// Only a small index entry per row stays in memory.
type spool struct {
	file    *os.File
	out     *bufio.Writer
	size    int64
	files   []string // the names of the source files
	byType  map[string][]spooled
	index   map[string]map[uint64]int32 // by type and key hash: the position in byType
	parents map[uint64]bool             // hashes of the comment keys that replies refer to
	posts   map[uint64]*thread          // by the hash of the post's key
	authors map[uint64]bool             // hashes of the user keys that rows refer to
}

// spooled holds a row's position in the file, and the fields that determine its order.
type spooled struct {
	at                int64
	size              int32
	line              int32
	file              int32
	key, parent, post uint64 // key hashes, or 0 for none
	time              int64  // in ms
	offset            int64  // see [api.Row.OffsetMs]
}

// thread summarizes a post and its comments.
type thread struct {
	comments int
	first    int64  // the time of the oldest dated comment, or 0 if there is none
	time     int64  // of the post; 0: its row has none
	hasRow   bool   // false for a post that comments name by its id
	page     uint64 // hash of the page's address, or 0; the posts of one page are shown as one thread
}

// newSpool makes an empty spool. Nobody else can open its file, which is gone when the process ends.
func newSpool(dir string) (*spool, error) {
	f, err := os.CreateTemp(dir, "ticketing-import")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(f.Name()); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &spool{
		file:    f,
		out:     bufio.NewWriterSize(f, 256<<10),
		byType:  map[string][]spooled{},
		index:   map[string]map[uint64]int32{},
		posts:   map[uint64]*thread{},
		authors: map[uint64]bool{},
		parents: map[uint64]bool{},
	}, nil
}

func (p *spool) close() { _ = p.file.Close() }

func hashOf(key string) uint64 {
	if key == "" {
		return 0
	}
	return domain.Hash64([]byte(key))
}

// add puts a row on the spool, in place of the row with the same type and key if there is one.
func (p *spool) add(r sourced) error {
	b, err := json.Marshal(r.Row)
	if err != nil {
		return err
	}
	one := spooled{
		at:     p.size,
		size:   int32(len(b)),
		line:   int32(r.line),
		file:   int32(p.fileIndex(r.file)),
		key:    hashOf(r.Key),
		parent: hashOf(r.Parent),
		post:   hashOf(cmp.Or(r.Post, r.PostID.String())),
	}
	if !r.CreatedAt.IsZero() {
		one.time = r.CreatedAt.UnixMilli()
	}
	p.authors[hashOf(r.Author)] = true
	p.parents[one.parent] = true
	switch r.Type {
	case "post":
		t := p.thread(one.key)
		t.time = one.time
		t.hasRow = true
	case "comment":
		t := p.thread(one.post)
		t.comments++
		if one.time > 0 && one.time <= time.Now().UnixMilli() && (t.first == 0 || one.time < t.first) {
			t.first = one.time
		}
	}

	if p.index[r.Type] == nil {
		p.index[r.Type] = map[uint64]int32{}
	}
	if i, ok := p.index[r.Type][one.key]; ok && one.key != 0 {
		p.byType[r.Type][i] = one
	} else {
		p.index[r.Type][one.key] = int32(len(p.byType[r.Type]))
		p.byType[r.Type] = append(p.byType[r.Type], one)
	}
	p.size += int64(len(b))
	_, err = p.out.Write(b)
	return err
}

// fileIndex returns the position of the last file with a name, which is usually the one being read.
func (p *spool) fileIndex(name string) int {
	i := len(p.files) - 1
	for i > 0 && p.files[i] != name {
		i--
	}
	return i
}

func (p *spool) thread(post uint64) *thread {
	if p.posts[post] == nil {
		p.posts[post] = &thread{}
	}
	return p.posts[post]
}

// find returns the position of a row. It finds comments only until [spool.each] sorts them.
func (p *spool) find(typ, key string) (spooled, bool) {
	i, ok := p.index[typ][hashOf(key)]
	if !ok || key == "" {
		return spooled{}, false
	}
	return p.byType[typ][i], true
}

// rows returns the number of spooled rows.
func (p *spool) rows() (n int) {
	for _, rows := range p.byType {
		n += len(rows)
	}
	return n
}

// each calls do for every row, in import order.
func (p *spool) each(do func(sourced) error) error {
	comments := p.sortComments()
	rest := []string{"user", "post"}
	for typ := range p.byType {
		if typ != "user" && typ != "post" && typ != "comment" {
			rest = append(rest, typ) // the server reports the unknown type
		}
	}
	for _, typ := range rest {
		for _, one := range p.byType[typ] {
			if err := p.emit(one, do); err != nil {
				return err
			}
		}
	}
	return p.inOrder(comments, func(one spooled) error { return p.emit(one, do) })
}

// sortComments sorts the comments by time, and gives them offsets so that the server shows ties in the file's order.
// The server dates a comment without a time like its post; its offset moves it behind the comment above it in the file.
func (p *spool) sortComments() []spooled {
	delete(p.index, "comment") // the positions change
	comments := p.byType["comment"]
	last := map[uint64]int64{}
	for i := range comments {
		c := &comments[i]
		t := p.posts[comments[i].post]
		if c.time == 0 && t.hasRow {
			base := cmp.Or(t.time, t.first)
			c.time = max(base, last[c.post])
			c.offset = c.time - base
		}
		last[c.post] = c.time
	}
	slices.SortStableFunc(comments, func(a, b spooled) int { return cmp.Compare(a.time, b.time) })
	next := map[uint64]int64{} // by page or post: the first free millisecond
	for i := range comments {
		c := &comments[i]
		shownIn := cmp.Or(p.posts[c.post].page, c.post)
		at := max(c.time, next[shownIn])
		if c.time >= 0 { // the server refuses earlier times
			c.offset += at - c.time
			next[shownIn] = at + 1
		}
	}
	return comments
}

// inOrder calls do for each comment, and visits parents before their replies.
func (p *spool) inOrder(comments []spooled, do func(spooled) error) error {
	byKey := make(map[uint64]int32, len(p.parents))
	for i := range comments {
		if key := comments[i].key; p.parents[key] {
			byKey[key] = int32(i)
		}
	}
	done := make([]bool, len(comments))
	var above []int32
	for i := range comments {
		above = above[:0]
		for n, ok := int32(i), true; ok && !done[n]; n, ok = byKey[comments[n].parent] {
			done[n] = true // also stops at a cycle of parents
			above = append(above, n)
		}
		for _, n := range slices.Backward(above) {
			if err := do(comments[n]); err != nil {
				return err
			}
		}
	}
	return nil
}

// emit reads a row back and passes it to do. A post without a time gets the time of its oldest comment.
func (p *spool) emit(one spooled, do func(sourced) error) error {
	r, err := p.read(one)
	if err != nil {
		return err
	}
	if t := p.posts[one.key]; r.Type == "post" && r.CreatedAt.IsZero() && t.first != 0 {
		r.CreatedAt = time.UnixMilli(t.first).UTC()
	}
	r.OffsetMs = cmp.Or(r.OffsetMs, one.offset)
	return do(r)
}

// read returns a row as it was added.
func (p *spool) read(one spooled) (sourced, error) {
	r := sourced{file: p.files[one.file], line: int(one.line)}
	if err := p.out.Flush(); err != nil {
		return r, err
	}
	b := make([]byte, one.size)
	if _, err := p.file.ReadAt(b, one.at); err != nil && !errors.Is(err, io.EOF) {
		return r, err
	}
	return r, json.Unmarshal(b, &r.Row)
}

// isLeaf reports whether a row is a comment without replies.
func (p *spool) isLeaf(r api.Row) bool { return r.Type == "comment" && !p.parents[hashOf(r.Key)] }

// isEmptyThread reports whether a row is a post without comments.
func (p *spool) isEmptyThread(r api.Row) bool {
	return r.Type == "post" && p.thread(hashOf(r.Key)).comments == 0
}
