package importer

import (
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"strings"

	"ticketing/api"
	"ticketing/internal/textfile"
)

// remark42Record is a line of a remark42 backup: first a header, and then one comment on each line. The fields are
// those of backend/app/migrator/native.go and backend/app/store in github.com/umputun/remark42, at commit 4793c1cd.
type remark42Record struct {
	Version *int `json:"version"`
	Users   []struct {
		ID      string `json:"id"`
		Details struct {
			Email string `json:"email"`
		} `json:"details"`
	} `json:"users"`
	Posts []struct {
		URL      string `json:"url"`
		ReadOnly bool   `json:"read_only"`
	} `json:"posts"`

	ID      string `json:"id"`
	Parent  string `json:"pid"`
	HTML    string `json:"text"`
	Time    string `json:"time"`
	Title   string `json:"title"`
	Deleted bool   `json:"delete"`
	User    struct {
		ID   string `json:"id"`
		Name string `json:"name"`
	} `json:"user"`
	Locator struct {
		URL string `json:"url"`
	} `json:"locator"`
}

// maxRemark42Objects is more than the users of the longest header have.
const maxRemark42Objects = 500_000

// remark42 passes URLs through an HTML sanitizer. A full HTML decoder would also change older, unescaped URLs, such as
// ?a=1&copy=2.
var (
	unescapeQuotes = strings.NewReplacer("&#39;", "'", "&#34;", `"`)
	unescapeOthers = strings.NewReplacer("&amp;", "&", "&lt;", "<", "&gt;", ">")
)

func remark42Link(url string) string {
	return unescapeOthers.Replace(unescapeQuotes.Replace(strings.TrimSpace(url)))
}

type remark42 struct {
	to      Target
	people  *people
	started bool
	emails  map[string]string // by user ID
	titled  map[string]bool   // by the key of a page that was handed over
	bare    []remark42Page    // pages whose first comment had no title
	seen    map[string]bool
	closed  map[string]bool // by canonical link
}

type remark42Page struct {
	line int
	post api.Row
}

// Remark42 reads a backup of remark42. It takes the rendered HTML of each comment, which is what readers saw: the
// Markdown source is missing from comments that remark42 itself imported.
func Remark42(r io.Reader, to Target) error {
	x := &remark42{
		to:     to,
		people: newPeople(to, "remark42"),
		emails: map[string]string{},
		titled: map[string]bool{},
		seen:   map[string]bool{},
		closed: map[string]bool{},
	}
	to.fixedMapping("text", "text", "link", "locator.url", "title", "title", "id", "id", "parent", "pid",
		"author", "user.name", "email", "users.details.email", "date", "time", "status", "delete",
		"closed", "posts.read_only")
	if err := eachLine(r, x.line); err != nil {
		return err
	}
	for _, p := range x.bare {
		if !x.titled[p.post.Key] {
			if err := x.page(p.line, p.post); err != nil {
				return err
			}
		}
	}
	return nil
}

func (x *remark42) line(line int, b []byte, err error) error {
	var rec remark42Record
	if _, objects := textfile.JSONShape(b); objects > maxRemark42Objects {
		return fmt.Errorf("line %d: the line has more than %d JSON objects", line, maxRemark42Objects)
	}
	if err == nil {
		err = json.Unmarshal(b, &rec)
	}
	if kind, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		err = errors.New(textfile.Mismatch(kind))
	}
	first := !x.started
	x.started = true
	switch {
	case first && len(b) > 0 && otherKind(b) != nil:
		return otherKind(b)
	case err != nil:
		x.to.Fault(line, fmt.Errorf("invalid row: %w", err))
	case rec.Version != nil && *rec.Version > 1:
		return fmt.Errorf("line %d: version %d of the remark42 format is not supported", line, *rec.Version)
	case rec.Version != nil:
		for _, u := range rec.Users {
			x.emails[u.ID] = u.Details.Email
		}
		for _, p := range rec.Posts {
			if p.ReadOnly {
				x.closed[CanonicalLink(remark42Link(p.URL))] = true
			}
		}
		return x.to.checkKept(len(x.emails) + len(x.closed))
	case first && rec.Locator.URL == "":
		return errors.New("wrong export format: the first line is neither a remark42 header nor a comment")
	default:
		return x.comment(line, &rec)
	}
	return nil
}

func (x *remark42) comment(line int, rec *remark42Record) (err error) {
	// Keys keep the escapes, except those with a "#", which would end the URL and so give several pages one key.
	escaped, link := strings.TrimSpace(rec.Locator.URL), remark42Link(rec.Locator.URL)
	page := CanonicalLink(unescapeQuotes.Replace(escaped))
	row := api.Row{
		Type:   "comment",
		Key:    key("remark42", page, rec.ID),
		Post:   key("remark42", page),
		Text:   rec.HTML,
		Format: "html",
		Status: approved,
	}
	row.CreatedAt, err = textfile.Time(rec.Time)
	if rec.ID == "" || link == "" {
		err = errors.New("the comment has no id or no locator.url")
	}
	if err != nil {
		x.to.Fault(line, err)
		return nil
	}
	if rec.Parent != "" {
		row.Parent = key("remark42", page, rec.Parent)
	}
	if rec.Deleted {
		row.Status = deleted
		row.Text = ""
	}
	if former := CanonicalLink(escaped); former != page {
		row.FormerKey, row.FormerPost = key("remark42", former, rec.ID), key("remark42", former)
	}
	post := api.Row{
		Type:      "post",
		Key:       row.Post,
		FormerKey: row.FormerPost,
		Link:      link,
		Status:    approved,
		Title:     html.UnescapeString(rec.Title),
		Locked:    x.closed[CanonicalLink(link)],
	}
	if err := x.notePage(line, post); err != nil {
		return err
	}
	if id := rec.User.ID; id != "deleted" { // remark42 replaces the author of a hard-deleted comment
		who := person{
			account:    id,
			name:       rec.User.Name,
			email:      x.emails[id],
			registered: id != "" && !strings.HasPrefix(id, "anonymous_"),
		}
		if row.Author, err = x.people.key(line, who); err != nil {
			return err
		}
	}
	return x.to.Row(line, row)
}

// notePage emits a page with the first title that one of its comments has.
func (x *remark42) notePage(line int, post api.Row) error {
	known := x.seen[post.Key]
	x.seen[post.Key] = true
	switch {
	case post.Title != "" && !x.titled[post.Key]:
		x.titled[post.Key] = true
		return x.page(line, post)
	case !known:
		x.bare = append(x.bare, remark42Page{line, post})
	}
	return nil
}

func (x *remark42) page(line int, post api.Row) (err error) {
	if post.Author, err = x.people.site(line, post.Link); err != nil {
		return err
	}
	return x.to.Row(line, post)
}
