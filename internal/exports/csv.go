package exports

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/url"
	"regexp"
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
	statusColumns = []string{"status", "state", "approved", "comment_approved"}
	formatColumns = []string{"format"}
)

type table struct {
	to      Target
	people  *people
	t       *textfile.Table
	threads map[string]bool // that were handed over

	text, link, thread, title, key, parent, name, email, time, status, format int
}

// CSV reads a file in which each row is a comment, with the page or thread that it belongs to.
func CSV(r io.Reader, to Target) error {
	t, err := textfile.NewTable(r)
	if err != nil {
		return err
	}
	x := &table{to: to, people: newPeople(to, "csv"), t: t, threads: map[string]bool{},
		text: t.Column(textColumns...), link: t.Column(linkColumns...), thread: t.Column(threadColumns...),
		title: t.Column(titleColumns...), key: t.Column(keyColumns...), parent: t.Column(parentColumns...),
		name: t.Column(nameColumns...), email: t.Column(emailColumns...), time: t.Column(timeColumns...),
		status: t.Column(statusColumns...), format: t.Column(formatColumns...)}
	if x.text < 0 {
		return fmt.Errorf("there is no column text or comment; the columns are %v", &t.Header)
	}
	if x.link < 0 && x.thread < 0 && x.title < 0 {
		return fmt.Errorf("no column says where the comments belong: link, thread or title; the columns are %v", &t.Header)
	}
	for {
		err := t.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil && !errors.Is(err, textfile.ErrRow) {
			return err
		}
		var row api.Row
		if err == nil {
			row, err = x.comment()
		}
		if err != nil && strings.TrimSpace(t.Value(x.text)+t.Value(x.name)) == "" { // a sum, a remark or a unit
			to.Skip("rows without a comment")
		} else if err != nil {
			to.Fault(t.Line(), err)
		} else if err = x.add(row); err != nil {
			return err
		}
	}
}

// comment reads a row without its author.
func (x *table) comment() (row api.Row, err error) {
	v := x.t.Value
	page := strings.TrimSpace(cmp.Or(v(x.thread), v(x.link), v(x.title)))
	if page == "" {
		return row, errors.New("the row does not say where the comment belongs")
	}
	row = api.Row{Type: "comment", Text: v(x.text), Format: strings.ToLower(strings.TrimSpace(v(x.format))),
		Post: key("csv", page)}
	if row.CreatedAt, err = textfile.Time(v(x.time)); err != nil {
		return row, err
	}
	if row.Status, err = status(v(x.status)); err != nil {
		return row, err
	}
	id, err := name(v(x.key))
	if err != nil {
		return row, err
	}
	parent, err := name(v(x.parent))
	if err != nil {
		return row, err
	}
	if id == "" {
		sum := sha256.Sum256([]byte(strings.Join([]string{v(x.name), v(x.email), v(x.time), row.Text}, "\x00")))
		id = hex.EncodeToString(sum[:16])
	}
	row.Key = key("csv", page, id)
	if parent != "" && parent != "0" {
		row.Parent = key("csv", page, parent)
	}
	return row, nil
}

// exponent is what spreadsheets make of long ids: 1.23E+15, which has lost digits.
var exponent = regexp.MustCompile(`(?i)^\d(\.\d+)?e\+?\d+$`)

// name reads the id of a comment, "" if there is none.
func name(id string) (string, error) {
	switch id = textfile.Key(id); {
	case textfile.Nothing(id):
		return "", nil
	case exponent.MatchString(id):
		return "", fmt.Errorf("the id %q has lost digits in a spreadsheet: save its column as text", id)
	}
	return id, nil
}

// status reads what a file says of a comment. One without a status was there for everybody.
func status(text string) (string, error) {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "", "1", "true", "yes", "approved", "approve", "published", "publish", "public", "visible", "ok":
		return approved, nil
	case "rejected", "spam", "removed", "declined", "hidden", "blocked":
		return rejected, nil
	case "deleted", "trash":
		return deleted, nil
	case "0", "false", "no", "pending", "waiting", "held", "hold", "unapproved":
		return "", nil // it waited there, and is judged here
	}
	return "", fmt.Errorf("the status %.40q is none of approved, rejected, deleted and pending", text)
}

// add hands a comment over, after its page and its author.
func (x *table) add(row api.Row) (err error) {
	v, line := x.t.Value, x.t.Line()
	if !x.threads[row.Post] {
		x.threads[row.Post] = true
		link := strings.TrimSpace(v(x.link))
		post := api.Row{Type: "post", Key: row.Post, Title: cmp.Or(v(x.title), v(x.thread)), Link: link, Status: approved}
		site := "Import"
		if u, err := url.Parse(link); err == nil && u.Host != "" {
			site = u.Host
		}
		if post.Author, err = x.people.key(line, person{name: site}); err != nil {
			return err
		}
		if err := x.to.Row(line, post); err != nil {
			return err
		}
	}
	if row.Author, err = x.people.key(line, person{email: v(x.email), name: v(x.name)}); err != nil {
		return err
	}
	return x.to.Row(line, row)
}
