package importer

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/internal/textfile"
)

// Limits of the rows that are read ahead to choose the text column, the date order and the default status.
const (
	sampleRows  = 2_000
	sampleBytes = 16 << 20
)

type table struct {
	to       Target
	people   *people
	pages    map[string]*tablePage // by key
	forum    bool                  // see [ForumCSV]
	statuses []statusColumn
	dates    textfile.DateOrder
	columns
}

// tablePage is a page as the first row about it describes it.
type tablePage struct {
	filing
	title, link string
	closed      bool
}

// CSV reads a file in which each row is a comment, with the page or thread that it belongs to.
func CSV(r io.Reader, to Target) error {
	x := &table{to: to, people: newPeople(to, "csv"), pages: map[string]*tablePage{}}
	return x.read(r, x.row)
}

// read maps a file's columns, and calls emit for each row.
func (x *table) read(r io.Reader, emit func(textfile.Row) error) error {
	to := x.to
	t, err := textfile.NewTable(r)
	if err != nil {
		return err
	}
	if x.dates, err = textfile.ParseDateOrder(to.DateOrder); err != nil {
		return err
	}
	defer func() { to.mapping(x.mapping(&t.Header)) }()    // also after an error, so that the user can correct it
	x.columns, _ = findColumns(&t.Header, to.Columns, nil) // a first guess, to classify unreadable rows
	rows, err := x.readRows(t)
	if err != nil {
		return err
	}
	if x.columns, err = findColumns(&t.Header, to.Columns, rows); err != nil {
		return err
	}
	x.statuses = x.statusColumns(&t.Header, rows)
	for ; err == nil && len(rows) > 0; rows, err = x.readRows(t) {
		for _, row := range rows {
			x.dates.Observe(row.Value(x.time))
		}
		for _, row := range rows {
			if err := emit(row); err != nil {
				return err
			}
		}
	}
	return err
}

// readRows reads up to sampleRows rows, and reports the unreadable ones among them.
func (x *table) readRows(t *textfile.Table) (rows []textfile.Row, _ error) {
	for size := 0; len(rows) < sampleRows && size < sampleBytes; {
		switch err := t.Next(); {
		case err == nil:
			rows = append(rows, t.Row)
			size += t.Size()
		case errors.Is(err, io.EOF):
			return rows, nil
		case errors.Is(err, textfile.ErrEncoding):
			x.to.Fault(t.Line(), errors.Unwrap(err)) // without the line number
		case errors.Is(err, textfile.ErrQuote), errors.Is(err, textfile.ErrLarge):
			x.to.Fault(t.Line(), err)
		case errors.Is(err, textfile.ErrRow):
			x.fault(t.Row, err)
		default:
			return nil, err
		}
	}
	return rows, nil
}

// statusColumns returns the columns that affect the status. A chosen column replaces the guesses with a status word,
// but not flags such as is_spam; choosing none ignores them all.
func (x *table) statusColumns(h *textfile.Header, sample []textfile.Row) []statusColumn {
	switch chosen, ok := x.to.Columns["status"]; {
	case !ok:
		return findStatusColumns(h, sample, statusColumns)
	case chosen == "":
		return nil
	default:
		return findStatusColumns(h, sample, []string{chosen})
	}
}

func (x *table) fault(r textfile.Row, err error) {
	if strings.TrimSpace(r.Value(x.text)+r.Value(x.name)) == "" { // a row with totals, remarks or units
		x.to.Skip("rows without a comment")
	} else {
		x.to.Fault(r.Line(), err)
	}
}

// row emits a comment, after its page and its author.
func (x *table) row(r textfile.Row) error {
	status, err := rowStatus(x.statuses, r)
	if why := x.excluded(r, status); why != "" {
		x.to.Skip(why)
		return nil
	}
	row, rowErr := x.comment(r)
	if err = cmp.Or(rowErr, err); err != nil {
		x.fault(r, err)
		return nil
	}
	if page, known := x.pages[row.Post]; !known {
		if err := x.page(r, &row); err != nil {
			return err
		}
	} else if !page.closed && x.isClosed(r) {
		page.closed = true
		if err := x.to.Row(r.Line(), lockRow(row.Post)); err != nil {
			return err
		}
	}
	x.checkFiling(r, &x.pages[row.Post].filing)

	row.Status = status
	if row.Author, err = x.people.key(r.Line(), person{email: r.Value(x.email), name: r.Value(x.name)}); err != nil {
		return err
	}
	return x.to.Row(r.Line(), row)
}

// excluded returns the name under which a row that was not public is counted as left out, or "".
func (x *table) excluded(r textfile.Row, status string) string {
	word := func(column int) string {
		if textfile.Nothing(r.Value(column)) {
			return ""
		}
		return strings.ToLower(strings.TrimSpace(r.Value(column)))
	}
	switch page := word(x.postStatus); {
	case status == private:
		return "private comments"
	case page != "" && statusOf(page) != approved && page != "open" && page != "closed" && page != "locked":
		return "comments on pages that are not public"
	}
	if why := x.to.excludedPostType(word(x.postType)); why != "" {
		return "comments on " + why
	}
	return excludedCommentType(word(x.commentType))
}

// comment reads a row without its author and status.
func (x *table) comment(r textfile.Row) (row api.Row, err error) {
	v := r.Value
	spelled := x.pageOf(r)
	if spelled == "" {
		return row, errors.New("the row has no link, thread or title")
	}
	page := canonicalPage(spelled)
	row = api.Row{Type: "comment", Post: key("csv", page)}
	row.Text, row.Format = x.textOf(r)
	if p, ok := x.pages[row.Post]; ok && conflicting(p.title, v(x.title)) &&
		conflicting(p.link, canonicalPage(strings.TrimSpace(v(x.link)))) {
		return row, fmt.Errorf(
			"line %d uses the thread %.80q for a page with a different title and link", p.line, spelled)
	}
	id, idErr := x.idOf(r)
	parent, parentErr := name(v(x.parent))
	row.CreatedAt, err = x.timeOf(r)
	row.Key = key("csv", page, id)
	if former := strings.TrimSpace(cmp.Or(v(x.thread), v(x.formerLink), spelled)); former != page {
		row.FormerKey = key("csv", former, id)
		row.FormerPost = key("csv", former)
	}
	if x.released != nil {
		x.released.setFormerKeys(r, &row)
	}
	if parent != "" && parent != "0" {
		row.Parent = key("csv", page, parent)
	}
	return row, cmp.Or(err, idErr, parentErr)
}

func (x *table) timeOf(r textfile.Row) (time.Time, error) {
	at, err := x.dates.Time(r.Value(x.time))
	if errors.Is(err, textfile.ErrAmbiguous) {
		err = fmt.Errorf("%w, or set the date order (--date-order dmy or mdy)", err)
	}
	return at, err
}

// pageOf returns the value that identifies a row's thread.
func (c *columns) pageOf(r textfile.Row) string {
	return strings.TrimSpace(cmp.Or(r.Value(c.thread), r.Value(c.link), r.Value(c.title)))
}

// canonicalPage is [CanonicalLink], but also ignores the final slash of a link that is only a path.
func canonicalPage(link string) string {
	if strings.HasPrefix(link, "/") {
		return cmp.Or(strings.TrimRight(link, "/"), "/")
	}
	return CanonicalLink(link)
}

// idOf returns a row's ID, or a hash of its content if it has none.
func (c *columns) idOf(r textfile.Row) (string, error) {
	id, err := name(r.Value(c.key))
	if id == "" {
		id = contentID(r.Value(c.name), r.Value(c.email), r.Value(c.keyTime), r.Value(c.text))
	}
	return id, err
}

// textOf returns a row's text and its format.
func (c *columns) textOf(r textfile.Row) (text, format string) {
	text = r.Value(c.text)
	format = strings.ToLower(strings.TrimSpace(r.Value(c.format)))
	switch {
	case format != "" || c.formatChosen:
	case c.system == walineTable:
		return walineText(text)
	case c.system == issoTable:
		return issoText(text)
	}
	return text, cmp.Or(format, c.textFormat)
}

// setFormerKeys records the keys that these columns give a row, so that a repeated import finds the stored comment.
func (c *columns) setFormerKeys(r textfile.Row, row *api.Row) {
	page := CanonicalLink(c.pageOf(r))
	id, err := c.idOf(r)
	if former := key("csv", page, id); err == nil && page != "" && former != row.Key {
		row.FormerKey = former
		row.FormerPost = key("csv", page)
	}
}

func conflicting(a, b string) bool { return a != "" && b != "" && a != b }

// exponent matches a long ID that a spreadsheet has rounded, such as 1.23E+15.
var exponent = regexp.MustCompile(`(?i)^\d(\.\d+)?e\+?\d+$`)

// name normalizes a comment's ID. It returns "" if there is none.
func name(id string) (string, error) {
	id = textfile.Key(id)
	switch {
	case textfile.Nothing(id):
		return "", nil
	case exponent.MatchString(id):
		return "", fmt.Errorf(
			"the ID %q was rounded by a spreadsheet; format the column as text and export it again", id)
	}
	return id, nil
}

// isClosed reports whether a row says that its page takes no more comments.
func (x *table) isClosed(r textfile.Row) bool {
	for _, column := range []int{x.closed, x.postStatus} {
		if word := strings.ToLower(textfile.Key(r.Value(column))); word == "closed" || word == "locked" {
			return true
		}
	}
	flag, _ := readFlag("closed", r.Value(x.closed), "closed", "") // an unreadable value must not cost the comment
	return flag != ""
}

// page emits the post that a comment belongs to.
func (x *table) page(r textfile.Row, comment *api.Row) (err error) {
	link := strings.TrimSpace(r.Value(x.link))
	filed := x.filingOf(r)
	x.pages[comment.Post] = &tablePage{filed, strings.Clone(r.Value(x.title)), strings.Clone(canonicalPage(link)),
		x.isClosed(r)}
	post := api.Row{
		Type:      "post",
		Key:       comment.Post,
		FormerKey: comment.FormerPost,
		Link:      link,
		Status:    approved,
		Title:     cmp.Or(r.Value(x.title), r.Value(x.thread)),
		Locked:    x.isClosed(r),
		Category:  filed.category,
		Tags:      filed.tags,
	}
	if post.Author, err = x.people.site(r.Line(), link); err != nil {
		return err
	}
	return x.to.Row(r.Line(), post)
}
