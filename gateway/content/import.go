package content

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/pageurl"
)

const maxImportRows = 1_000

// maxFutureOffset bounds how far into the future an offset moves a comment. A post without a time is dated now, so its
// comments without a time are a few milliseconds ahead.
const maxFutureOffset = time.Hour

// importer holds the state of one import request.
type importer struct {
	g         *Handlers
	ctx       context.Context
	at        time.Time
	target    ImportTarget
	rows      []api.Row
	results   []api.RowResult
	ids       sync.Map // string → domain.ID: by type, a NUL, and key
	accounts  sync.Map // domain.ID → importAccount
	times     sync.Map // post ID → time.Time: when it was created
	changed   sync.Map // ID → true: the existing items that this request updated
	previewed sync.Map // string → true: the addresses of the pages that a dry run has seen
	free      sync.Map // *api.Row → int: the generation of a new item; see importedPostID
	signedUp  atomic.Int32
	busy      bool // a row failed for a temporary reason

	// These are filled before the first write, and only read afterwards.
	fromHTML  []bool                   // by row
	byKey     map[string]*api.Row      // by type, a NUL, and key: the first valid row
	referrers map[string][]int         // by type, a NUL, and key: the rows that name it as their author or post
	stored    map[*api.Row]*storedItem // the items that an earlier import created
	resultOf  map[*api.Row]*api.RowResult
	filings   map[*api.Row]filing // of the posts; filled before they are written

	anonymous struct { // the shared author of rows that have none
		sync.Mutex
		domain.Author
	}
}

// parse decodes one row per line. It skips empty lines, but counts them in line numbers.
func (im *importer) parse(body []byte) error {
	im.rows = make([]api.Row, 0, min(bytes.Count(body, []byte("\n"))+1, maxImportRows))
	line := 0
	for l := range bytes.Lines(body) {
		line++
		l = bytes.TrimSpace(l)
		if len(l) == 0 {
			continue
		}
		if len(im.rows) == maxImportRows {
			return domain.Errorf(domain.Invalid, "An import request can have at most %d rows. Send the remaining "+
				"rows in another request.", maxImportRows)
		}
		var r api.Row
		err := edge.DecodeJSON(l, &r)
		im.add(line, r, err)
	}
	return nil
}

// add checks a row, unless err says that it could not be decoded.
func (im *importer) add(line int, r api.Row, err error) {
	res := api.RowResult{Line: line}
	im.fromHTML = append(im.fromHTML, r.Format == "html")
	if err == nil {
		r.Link = pageurl.Resolve(im.target.MapURL.Apply(strings.TrimSpace(r.Link)), im.origins())
		res.Truncated, err = checkRow(&r, im.at)
	}
	if err != nil {
		res.Error = edge.Sentence(err)
	}
	im.rows = append(im.rows, r)
	im.results = append(im.results, res)
}

// index records which rows refer to which, and refuses a row that has the key of a different row before it.
func (im *importer) index() {
	im.byKey = map[string]*api.Row{}
	im.referrers = map[string][]int{}
	im.resultOf = map[*api.Row]*api.RowResult{}
	type scopedKey struct {
		name, post string
		postID     domain.ID
	}
	first := map[scopedKey]int{}
	for i := range im.rows {
		r := &im.rows[i]
		res := &im.results[i]
		im.resultOf[r] = res
		for _, name := range []string{"user\x00" + r.Author, "post\x00" + r.Post} {
			if name[len(name)-1] != 0 {
				im.referrers[name] = append(im.referrers[name], i)
			}
		}
		key := scopedKey{r.Type + "\x00" + r.Key, r.Post, r.PostID}
		switch other, taken := first[key]; {
		case res.Error != "":
		case !taken:
			first[key] = i
			im.byKey[key.name] = r
		case im.rows[other] != *r:
			res.Error = fmt.Sprintf("key: Line %d has the same key but different content.", im.results[other].Line)
		}
	}
}

// orderTies gives comments with the same post and time offsets in the order of their lines, unless they have one.
func (im *importer) orderTies() {
	type tie struct {
		post   string
		postID domain.ID
		at     time.Time
	}
	next := map[tie]int64{}
	for _, i := range im.validRows("comment") {
		if r := &im.rows[i]; r.OffsetMs == 0 {
			t := tie{r.Post, r.PostID, r.CreatedAt}
			r.OffsetMs = next[t]
			next[t]++
		}
	}
}

// validRows returns the indexes of the rows of a type that have no error.
func (im *importer) validRows(typ string) []int {
	var rows []int
	for i := range im.rows {
		if im.rows[i].Type == typ && im.results[i].Error == "" {
			rows = append(rows, i)
		}
	}
	return rows
}

// A rowTask schedules the import of a row after the rows that it depends on.
type rowTask struct {
	row   int
	after []*rowTask
	depth int           // length of the longest chain of dependencies
	done  chan struct{} // closed when it has run
}

func (t *rowTask) dependOn(before *rowTask) {
	if before != nil {
		t.after = append(t.after, before)
		t.depth = max(t.depth, before.depth+1)
	}
}

// importRows calls do for the valid rows of a type, concurrently as far as their dependencies allow.
func (im *importer) importRows(typ string, do func(r *api.Row) (domain.ID, bool, error)) {
	turns := im.scheduleRows(im.parentsFirst(im.validRows(typ)))
	errs := im.g.RunConcurrently(len(turns), func(n int) error {
		t := turns[n]
		defer close(t.done)
		for _, before := range t.after {
			<-before.done
		}
		r := &im.rows[t.row]
		res := &im.results[t.row]
		id, created, err := do(r)
		if err == nil {
			res.ID = id
			res.Created = created
			_, res.Changed = im.changed.Load(id)
			im.ids.Store(typ+"\x00"+r.Key, id)
		}
		return err
	})
	for n, t := range turns {
		if errs[n] != nil {
			im.fail(t.row, errs[n])
		}
	}
}

// scheduleRows makes each row wait for its parent, for the previous post of the same page, and, if the rules evaluate
// it, for its author's previous row, because rules count earlier content.
func (im *importer) scheduleRows(rows []int) []*rowTask {
	turns := make([]*rowTask, len(rows))
	byKey := make(map[string]*rowTask)
	byPage := make(map[string]*rowTask)
	last := make(map[domain.ID]*rowTask)
	for n, i := range rows {
		r := &im.rows[i]
		t := &rowTask{row: i, done: make(chan struct{})}
		t.dependOn(byKey[r.Parent])
		if page, err := pageurl.Parse(r.Link); err == nil {
			t.dependOn(byPage[page.Address])
			byPage[page.Address] = t
		}
		if author, err := im.ref("user", "author", r.Author, r.AuthorID); err == nil && r.Status == "" {
			t.dependOn(last[author])
			last[author] = t
		}
		turns[n] = t
		byKey[r.Key] = t
	}
	// A waiting row occupies a worker, so the rows that it waits for must start first.
	slices.SortStableFunc(turns, func(a, b *rowTask) int { return a.depth - b.depth })
	return turns
}

// parentsFirst orders rows so that each reply follows its parent, and otherwise preserves their order. Rows whose
// parents form a cycle get an error and are left out.
func (im *importer) parentsFirst(rows []int) (order []int) {
	waiting := make(map[string]bool) // keys of the rows that have not been placed yet
	for _, i := range rows {
		waiting[im.rows[i].Key] = true
	}
	for len(rows) > 0 {
		var later []int
		for _, i := range rows {
			if r := &im.rows[i]; waiting[r.Parent] && r.Parent != r.Key {
				later = append(later, i)
			} else {
				delete(waiting, r.Key)
				order = append(order, i)
			}
		}
		if len(later) == len(rows) {
			for _, i := range later {
				im.results[i].Error = "parent: The parent references form a cycle."
			}
			return order
		}
		rows = later
	}
	return order
}

func (im *importer) meta() domain.Meta { return freshMeta(im.at) }

// freshMeta identifies one of the many commands of a request.
func freshMeta(at time.Time) domain.Meta {
	return domain.Meta{ID: domain.NewCommandID(at, edge.Entropy()), At: at, Fresh: true}
}

// ref resolves a reference. It returns id if that is set, and otherwise looks up key among this request's rows.
func (im *importer) ref(typ, field, key string, id domain.ID) (domain.ID, error) {
	if !id.IsZero() {
		return id, nil
	}
	known, ok := im.ids.Load(typ + "\x00" + key)
	if !ok {
		return id, domain.InvalidField(field, "No %s in this request has that key. Refer to earlier imports by ID.",
			typ)
	}
	return known.(domain.ID), nil
}

func (im *importer) comment(r *api.Row) (_ domain.ID, created bool, err error) {
	s := im.stored[r]
	if frozen, err := im.frozen(r, s); frozen || err != nil {
		return s.id, false, err
	}
	cmd := domain.CreateComment{
		Meta:     im.meta(),
		Text:     r.Text,
		Import:   true,
		Locale:   r.Locale,
		Standing: im.standing(r),
		Format:   formatOf(r),
		ImportID: im.target.Import,
	}
	if cmd.Author, err = im.author(r); err != nil {
		return domain.ID{}, false, err
	}
	if r.Parent != "" || !r.ParentID.IsZero() {
		if cmd.Parent, err = im.ref("comment", "parent", r.Parent, r.ParentID); err != nil {
			return domain.ID{}, false, err
		}
	}
	if s != nil {
		cmd.ID = s.id
		cmd.Post = s.post
	} else if existing, err := im.locateComment(r, &cmd); !existing.IsZero() || err != nil {
		return existing, false, err
	}
	if im.target.DryRun {
		return cmd.ID, s == nil, nil
	}
	made, err := im.g.sendComment(im.ctx, cmd)
	if made.Changed {
		im.changed.Store(made.ID, true)
	}
	return made.ID, !made.Existed, err
}

// locateComment sets the post, id and time of a new comment. If release c03cc67 has imported the comment, it returns
// that id.
func (im *importer) locateComment(r *api.Row, cmd *domain.CreateComment) (existing domain.ID, err error) {
	if cmd.Post, err = im.ref("post", "post", r.Post, r.PostID); err != nil {
		return existing, err
	}
	at := r.CreatedAt
	if at.IsZero() && !im.target.DryRun {
		if at, err = im.timeOf(cmd.Post); err != nil {
			return existing, err
		}
	}
	if !cmd.Post.Timeless() { // comments imported by earlier releases have their timestamp in their ID
		before := domain.NewID(cmd.Post.Slot(), at, domain.ImportEntropy(r.Key))
		if _, err := im.g.Services.Comments.Comment(im.ctx, before); domain.KindOf(err) != domain.NotFound {
			return before, err
		}
	}
	offset := min(r.OffsetMs, (im.at.Sub(at) + maxFutureOffset).Milliseconds())
	cmd.ID = im.importedCommentID(cmd.Post, r.Key, im.generation(r))
	cmd.Dated = at.Add(time.Duration(offset) * time.Millisecond)
	return existing, nil
}

// timeOf returns a post's creation time, which is the default for its comments without a timestamp.
func (im *importer) timeOf(post domain.ID) (time.Time, error) {
	if !post.Timeless() {
		return post.Time(), nil
	}
	if at, ok := im.times.Load(post); ok {
		return at.(time.Time), nil
	}
	p, err := im.g.Services.Posts.Post(im.ctx, post)
	if err == nil {
		im.times.Store(post, p.CreatedAt)
	}
	return p.CreatedAt, err
}

// standing returns the moderation decision that a row carries, or nil if it has none.
func (im *importer) standing(r *api.Row) *domain.Standing {
	switch r.Status {
	case "":
		return nil
	case domain.Rejected.String():
		return &domain.Standing{By: im.target.By, Status: domain.Rejected}
	case domain.Held.String():
		return &domain.Standing{By: im.target.By, Status: domain.Held}
	}
	return &domain.Standing{By: im.target.By, Status: domain.Approved, Deleted: r.Status == statusDeleted}
}
