package main

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"ticketing"
	"ticketing/client"
)

// A request carries at most this many rows, and about this many bytes of text.
const (
	importRows  = 500
	importBytes = 1 << 20
)

// sourced is a row and where it came from.
type sourced struct {
	client.Row
	file string
	line int
}

// importFault is a row that was left out.
type importFault struct {
	File  string `json:"file"`
	Line  int    `json:"line"`
	Error string `json:"error"`
	Lost  int    `json:"lost,omitempty"` // rows that need this one, and are left out with it
}

// tally counts the rows of a type that went in.
type tally struct {
	New      int `json:"new"`
	Existing int `json:"existing"`
	Changed  int `json:"changed,omitempty"` // of the existing: by what the file has by now
}

// importSummary is what an import did.
type importSummary struct {
	Files    int   `json:"files"`
	Users    tally `json:"users"`
	Posts    tally `json:"posts"`
	Comments tally `json:"comments"`
	Bad      int   `json:"bad"`
	// Partial counts the rows that were imported without a part, such as the end of a long text. Each has a fault.
	Partial int           `json:"partial,omitempty"`
	Faults  []importFault `json:"faults"`
	// Skipped counts what was left out on purpose, by what it is.
	Skipped map[string]int `json:"skipped,omitempty"`
	// Alone are the answers whose comment is missing. They stand below the post.
	Alone   int     `json:"alone,omitempty"`
	Seconds float64 `json:"seconds"`
}

// done counts the rows that are on the server now.
func (s *importSummary) done() int {
	return s.Users.New + s.Users.Existing + s.Posts.New + s.Posts.Existing + s.Comments.New + s.Comments.Existing
}

// fresh counts the rows that were not there before.
func (s *importSummary) fresh() int { return s.Users.New + s.Posts.New + s.Comments.New }

// importer sends rows in batches, in their order. References by key are replaced by ids as soon
// as a reply has told them.
type importer struct {
	api     *client.Client
	bar     progress
	ids     map[string]ticketing.ID // by type, a NUL and key
	batch   []sourced
	bytes   int
	bad     map[string]int // by type, a NUL and key: the number of the fault with a row, from 1
	summary importSummary
	started time.Time

	// withheld returns a user or post that is only sent together with the rows that refer to it. It may be nil.
	withheld func(typ, key string) (r sourced, ok bool, err error)
	attached map[string]bool // by type, a NUL and key: withheld rows in the batch
	unneeded map[string]bool // withheld rows that the server has not needed so far; they count as existing
}

func newImporter(api *client.Client, bar progress) *importer {
	return &importer{api: api, bar: bar, ids: map[string]ticketing.ID{}, bad: map[string]int{}, started: time.Now(),
		attached: map[string]bool{}, unneeded: map[string]bool{}, summary: importSummary{Faults: []importFault{}}}
}

// add takes a row. An error is the server's or the network's, and ends the import; faults of rows are only noted.
func (im *importer) add(ctx context.Context, r sourced) error {
	if err := im.push(r); err != nil || len(im.batch) < importRows && im.bytes < importBytes {
		return err
	}
	return im.flush(ctx)
}

// push appends a row to the batch, after the withheld rows that it refers to.
func (im *importer) push(r sourced) error {
	for _, ref := range [][2]string{{"user", r.Author}, {"post", r.Post}} {
		name := ref[0] + "\x00" + ref[1]
		if _, known := im.ids[name]; known || im.attached[name] || im.bad[name] > 0 || im.withheld == nil {
			continue
		}
		needed, ok, err := im.withheld(ref[0], ref[1])
		if ok && err == nil {
			im.attached[name], err = true, im.push(needed)
		}
		if err != nil {
			return err
		}
	}
	im.batch = append(im.batch, r)
	im.bytes += len(r.Text) + len(r.Body) + len(r.Title) + len(r.Link) + len(r.Name) + len(r.Email)
	return nil
}

func (im *importer) addAll(ctx context.Context, rows []sourced) error {
	for _, r := range rows {
		if err := im.add(ctx, r); err != nil {
			return err
		}
	}
	return nil
}

// fault notes a row that cannot go in.
func (im *importer) fault(file string, line int, message string) {
	im.summary.Bad++
	im.summary.Faults = append(im.summary.Faults, importFault{File: file, Line: line, Error: message})
}

// partial notes a row that goes in without a part.
func (im *importer) partial(file string, line int, message string) {
	im.summary.Partial++
	im.summary.Faults = append(im.summary.Faults, importFault{File: file, Line: line, Error: message})
}

// skip counts what is left out on purpose.
func (im *importer) skip(what string) {
	if im.summary.Skipped == nil {
		im.summary.Skipped = map[string]int{}
	}
	im.summary.Skipped[what]++
}

// lost reports whether a row names a user or post that has failed. The row is counted with that fault.
func (im *importer) lost(r sourced) bool {
	n := cmp.Or(im.bad["user\x00"+r.Author], im.bad["post\x00"+r.Post])
	if n > 0 {
		im.summary.Bad++
		im.summary.Faults[n-1].Lost++
		im.markBad(r, n)
	}
	return n > 0
}

func (im *importer) markBad(r sourced, fault int) {
	if r.Key != "" {
		im.bad[r.Type+"\x00"+r.Key] = fault
	}
}

// flush sends the batch. A Ctrl-C waits for the answer, so that what went in is known.
func (im *importer) flush(ctx context.Context) error {
	for last := false; len(im.batch) > 0; {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		rows := im.resolved()
		results, err := im.api.Import(context.WithoutCancel(ctx), rows)
		if err != nil {
			return err
		}
		var again []sourced
		for i, res := range results {
			r := im.batch[i]
			if _, there := im.ids["comment\x00"+rows[i].Parent]; res.Error != "" && rows[i].Parent != "" && !there && !last {
				again = append(again, r) // once more without what it answers
				continue
			}
			im.note(r, res)
		}
		last = len(again) == len(im.batch)-len(im.attached) // they answer each other
		im.bar.add(len(im.batch) - len(again))
		im.batch, im.bytes = im.batch[:0], 0
		clear(im.attached)
		for _, r := range again {
			if err := im.push(r); err != nil {
				return err
			}
		}
	}
	return nil
}

// resolved returns the batch with ids instead of the keys of earlier requests. Keys of this request stay; the server
// knows them. An answer to what is missing stands alone.
func (im *importer) resolved() []client.Row {
	rows := make([]client.Row, len(im.batch))
	here := map[string]bool{}
	for i := range im.batch {
		if r := &im.batch[i]; r.Type == "comment" {
			here[r.Key] = true
		}
	}
	for i := range im.batch {
		r := im.batch[i].Row
		swap := func(typ string, key *string, id *ticketing.ID) {
			if known, ok := im.ids[typ+"\x00"+*key]; ok && *key != "" {
				*key, *id = "", known
			}
		}
		swap("user", &r.Author, &r.AuthorID)
		swap("post", &r.Post, &r.PostID)
		swap("comment", &r.Parent, &r.ParentID)
		if r.Parent != "" && !here[r.Parent] {
			r.Parent = ""
			im.summary.Alone++
		}
		rows[i] = r
	}
	return rows
}

func (im *importer) note(r sourced, res client.RowResult) {
	if res.Error != "" {
		if !im.lost(r) {
			im.fault(r.file, r.line, res.Error)
			im.markBad(r, len(im.summary.Faults))
		}
		return
	}
	if res.Truncated {
		im.partial(r.file, r.line, truncatedText)
	}
	t := &im.summary.Comments
	switch r.Type {
	case "user":
		t = &im.summary.Users
	case "post":
		t = &im.summary.Posts
	}
	name := r.Type + "\x00" + r.Key
	if im.unneeded[name] { // counted before
		t.Existing--
	}
	if res.ID.IsZero() {
		im.unneeded[name] = true
	} else {
		im.ids[name] = res.ID
	}
	if res.Created {
		t.New++
	} else {
		t.Existing++
	}
	if res.Changed {
		t.Changed++
	}
}

// finish sends the rest and returns what was done so far, also when it fails.
func (im *importer) finish(ctx context.Context) (importSummary, error) {
	err := im.flush(ctx)
	im.bar.done()
	im.summary.Seconds = time.Since(im.started).Seconds()
	// A batch's faults come after those that its reading found, and a batch may be of several files.
	slices.SortStableFunc(im.summary.Faults, func(a, b importFault) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	return im.summary, err
}

// report prints what an import did. It fails if rows were left out that should have gone in.
func (a *app) report(s importSummary, asJSON bool) error {
	if asJSON {
		if err := a.json(s); err != nil {
			return err
		}
	} else {
		a.printImport(&s)
	}
	switch {
	case s.Bad == 0 && s.Partial > 0:
		return errPartly(fmt.Sprintf("%d rows are imported only in part", s.Partial))
	case s.Bad == 0:
		return nil
	case s.done() == 0:
		return fmt.Errorf("nothing could be imported: %d bad rows", s.Bad)
	}
	return errPartly(fmt.Sprintf("%d rows are not imported", s.Bad))
}

func (a *app) printImport(s *importSummary) {
	for _, f := range s.Faults {
		more := ""
		if f.Lost > 0 {
			more = fmt.Sprintf(" With it %d rows are lost that belong to it.", f.Lost)
		}
		fmt.Fprintf(a.err, "%s:%d: %s%s\n", f.File, f.Line, printable(f.Error), more)
	}
	for _, what := range slices.Sorted(maps.Keys(s.Skipped)) {
		fmt.Fprintf(a.err, "left out: %s (%d)\n", printable(what), s.Skipped[what])
	}
	if s.Alone > 0 {
		fmt.Fprintf(a.err, "%d answers stand below their post, for what they answered is missing\n", s.Alone)
	}
	if n := s.Posts.Changed + s.Comments.Changed; n > 0 {
		fmt.Fprintf(a.err, "%d of those that were there are as the file has them by now\n", n)
	}
	rate := float64(s.done()) / max(s.Seconds, 0.001)
	fmt.Fprintf(a.out,
		"%d new: %d users, %d posts, %d comments; %d were there already; %d bad rows; %.1f s, %.0f rows/s\n", s.fresh(),
		s.Users.New, s.Posts.New, s.Comments.New, s.done()-s.fresh(), s.Bad, s.Seconds, rate)
}
