package importer

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/internal/textfile"
)

// Names of the columns of a CSV file, the likeliest first. Case, spaces and underscores do not matter.
var (
	textColumns   = []string{"text", "comment", "content", "message", "body", "comment_content"}
	linkColumns   = []string{"link", "url", "page", "page_url", "permalink"}
	threadColumns = []string{"thread", "post", "thread_id", "post_id", "topic"}
	titleColumns  = []string{"title", "page_title", "thread_title", "subject"}
	keyColumns    = []string{"id", "key", "comment_id"}
	parentColumns = []string{"parent", "parent_id", "reply_to", "comment_parent"}
	nameColumns   = []string{"author", "name", "user", "username", "author_name", "comment_author"}
	emailColumns  = []string{"email", "author_email", "e_mail", "comment_author_email"}
	timeColumns   = []string{"created_at", "date", "time", "created", "timestamp", "comment_date_gmt", "comment_date"}
	formatColumns = []string{"format"}
)

// sampleRows is how many rows are read ahead to choose the text column, the date order and the default status.
const sampleRows = 2_000

type table struct {
	to       Target
	people   *people
	pages    map[string]tablePage // by key
	statuses []statusColumn
	dates    textfile.DateOrder

	text, link, thread, title, key, parent, name, email, time, format int
	commentType, postType, postStatus                                 int
}

// tablePage is a page as the first row about it describes it.
type tablePage struct {
	line        int
	title, link string
}

// CSV reads a file in which each row is a comment, with the page or thread that it belongs to.
func CSV(r io.Reader, to Target) error {
	t, err := textfile.NewTable(r)
	if err != nil {
		return err
	}
	x := &table{to: to, people: newPeople(to, "csv"), pages: map[string]tablePage{},
		text: t.Column(textColumns...), link: t.Column(linkColumns...), thread: t.Column(threadColumns...),
		title: t.Column(titleColumns...), key: t.Column(keyColumns...), parent: t.Column(parentColumns...),
		name: t.Column(nameColumns...), email: t.Column(emailColumns...), time: t.Column(timeColumns...),
		format: t.Column(formatColumns...), commentType: t.Column("comment_type", "type"),
		postType: t.Column("post_type"), postStatus: t.Column("post_status", "page_status", "thread_status")}
	if x.text < 0 {
		return fmt.Errorf("missing column text or comment; the columns are %v", &t.Header)
	}
	if x.link < 0 && x.thread < 0 && x.title < 0 {
		return fmt.Errorf("missing column link, thread or title to identify the thread; the columns are %v", &t.Header)
	}
	rows, err := x.readRows(t)
	x.chooseColumns(&t.Header, rows)
	for ; err == nil && len(rows) > 0; rows, err = x.readRows(t) {
		for _, row := range rows {
			x.dates.Observe(row.Value(x.time))
		}
		for _, row := range rows {
			if err := x.row(row); err != nil {
				return err
			}
		}
	}
	return err
}

// readRows reads up to sampleRows rows, and reports the unreadable ones among them.
func (x *table) readRows(t *textfile.Table) (rows []textfile.Row, _ error) {
	for len(rows) < sampleRows {
		switch err := t.Next(); {
		case err == nil:
			rows = append(rows, t.Row)
		case errors.Is(err, io.EOF):
			return rows, nil
		case errors.Is(err, textfile.ErrEncoding):
			x.to.Fault(t.Line(), errors.Unwrap(err)) // without the line number
		case errors.Is(err, textfile.ErrQuote):
			x.to.Fault(t.Line(), err)
		case errors.Is(err, textfile.ErrRow):
			x.fault(t.Row, err)
		default:
			return nil, err
		}
	}
	return rows, nil
}

// chooseColumns finds the status columns, and prefers a text column that has values to an empty one.
func (x *table) chooseColumns(h *textfile.Header, sample []textfile.Row) {
	x.statuses = findStatusColumns(h, sample)
	for _, name := range textColumns {
		i := h.Column(name)
		if slices.ContainsFunc(sample, func(r textfile.Row) bool { return strings.TrimSpace(r.Value(i)) != "" }) {
			x.text = i
			return
		}
	}
}

func (x *table) fault(r textfile.Row, err error) {
	if strings.TrimSpace(r.Value(x.text)+r.Value(x.name)) == "" { // a sum, a remark or a unit
		x.to.Skip("rows without a comment")
	} else {
		x.to.Fault(r.Line(), err)
	}
}

// row hands a comment over, after its page and its author.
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
	if _, known := x.pages[row.Post]; !known {
		if err := x.page(r, &row); err != nil {
			return err
		}
	}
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
	case page != "" && statusOf(page) != approved && page != "open" && page != "closed":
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
	spelled := strings.TrimSpace(cmp.Or(v(x.thread), v(x.link), v(x.title)))
	if spelled == "" {
		return row, errors.New("the row has no link, thread or title")
	}
	page := CanonicalLink(spelled)
	row = api.Row{Type: "comment", Text: v(x.text), Format: strings.ToLower(strings.TrimSpace(v(x.format))),
		Post: key("csv", page)}
	if p, ok := x.pages[row.Post]; ok && conflicting(p.title, v(x.title)) &&
		conflicting(p.link, CanonicalLink(strings.TrimSpace(v(x.link)))) {
		return row, fmt.Errorf(
			"line %d uses the thread %.80q for a page with a different title and link", p.line, spelled)
	}
	id, idErr := name(v(x.key))
	parent, parentErr := name(v(x.parent))
	row.CreatedAt, err = x.dates.Time(v(x.time))
	if id == "" {
		id = contentID(v(x.name), v(x.email), v(x.time), row.Text)
	}
	row.Key = key("csv", page, id)
	if page != spelled {
		row.FormerKey, row.FormerPost = key("csv", spelled, id), key("csv", spelled)
	}
	if parent != "" && parent != "0" {
		row.Parent = key("csv", page, parent)
	}
	return row, cmp.Or(err, idErr, parentErr)
}

func conflicting(a, b string) bool { return a != "" && b != "" && a != b }

// exponent is what spreadsheets make of long ids: 1.23E+15, which has lost digits.
var exponent = regexp.MustCompile(`(?i)^\d(\.\d+)?e\+?\d+$`)

// name reads the id of a comment, "" if there is none.
func name(id string) (string, error) {
	switch id = textfile.Key(id); {
	case textfile.Nothing(id):
		return "", nil
	case exponent.MatchString(id):
		return "", fmt.Errorf(
			"the ID %q was rounded by a spreadsheet; format the column as text and export it again", id)
	}
	return id, nil
}

// page hands over the post that a comment belongs to.
func (x *table) page(r textfile.Row, comment *api.Row) (err error) {
	link := strings.TrimSpace(r.Value(x.link))
	x.pages[comment.Post] = tablePage{r.Line(), strings.Clone(r.Value(x.title)), strings.Clone(CanonicalLink(link))}
	post := api.Row{Type: "post", Key: comment.Post, FormerKey: comment.FormerPost, Link: link, Status: approved,
		Title: cmp.Or(r.Value(x.title), r.Value(x.thread))}
	site := "Import"
	if u, err := url.Parse(link); err == nil && u.Host != "" {
		site = u.Host
	}
	if post.Author, err = x.people.key(r.Line(), person{name: site}); err != nil {
		return err
	}
	return x.to.Row(r.Line(), post)
}
