package importer

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/internal/textfile"
)

// wpStatuses maps the values of comment_approved. Plugins use other values for comments that are not public.
var wpStatuses = map[string]string{
	"1":            approved,
	"approve":      approved,
	"approved":     approved,
	"0":            held,
	"":             held,
	"hold":         held,
	"unapproved":   held,
	"pending":      held,
	"spam":         rejected,
	"trash":        deleted,
	"post-trashed": deleted,
}

type wordPress struct {
	to        Target
	people    *people
	site      string
	authors   map[string]person // by login
	public    map[string]bool   // by post id
	inherited []*element        // items that are as public as their parent, which may come later in the file
}

// WordPress reads an export of WordPress. It leaves out what is not public, and open pages without comments.
func WordPress(r io.Reader, to Target) error {
	x := &wordPress{to: to, people: newPeople(to, "wordpress"), authors: map[string]person{}, public: map[string]bool{}}
	to.fixedMapping("text", "comment_content", "link", "item/link", "page key", "item/thread_identifier",
		"title", "item/title", "id", "comment_id", "parent", "comment_parent", "author", "comment_author",
		"email", "comment_author_email", "date", "comment_date_gmt", "status", "comment_approved",
		"closed", "item/comment_status")
	err := to.readRecords(r, "rss", handlers{"base_blog_url": x.siteURL, "author": x.author, "item": x.item})
	if err != nil {
		return err
	}
	for _, e := range x.inherited {
		parent := e.field("post_parent") // WordPress publishes an attachment that has none
		if err := x.page(e, parent == "" || parent == "0" || x.public[parent]); err != nil {
			return err
		}
	}
	return nil
}

func (x *wordPress) siteURL(e *element) error {
	_, x.site, _ = strings.Cut(strings.TrimRight(e.field(), "/"), "://") // drop the scheme, because sites move to HTTPS
	return nil
}

func (x *wordPress) author(e *element) error {
	who := person{email: e.field("author_email"), name: e.field("author_display_name"), registered: true}
	if e.err == nil {
		x.authors[e.field("author_login")] = who
	}
	return nil
}

// item reads a post, a page, or anything else that WordPress keeps in one table with them.
func (x *wordPress) item(e *element) error {
	status := e.field("status")
	excluded := x.to.excludedPostType(e.field("post_type"))
	open := e.field("post_password") == ""
	public := open && (status == "publish" || status == "") // the WXR that Disqus documents has no status
	if public && excluded == "" && e.err == nil {
		x.public[e.field("post_id")] = true
	}
	staysClosed := public && excluded == "" && wpClosed(e)
	switch {
	case e.child("comment").name == "" && e.err == nil && !staysClosed:
		x.to.Skip("pages without comments")
	case excluded != "":
		x.to.Skip(excluded)
	case open && status == "inherit":
		x.inherited = append(x.inherited, e)
		e.kept = true
	default:
		return x.page(e, public)
	}
	return nil
}

func wpClosed(item *element) bool { return item.field("comment_status") == "closed" }

// page imports an item with its comments, if it is public.
func (x *wordPress) page(e *element, public bool) error {
	if !public && e.err == nil {
		x.to.Skip("pages that are not public")
		return nil
	}
	id := e.field("post_id")
	creator := e.field("creator")
	post := api.Row{
		Type:    "post",
		Key:     key("wordpress", x.site, "page", id),
		Title:   x.to.pageTitle(e),
		Link:    e.field("link"),
		PageKey: e.field("thread_identifier"),
		Format:  "html",
		Status:  approved,
		Locked:  wpClosed(e),
	}
	if id == "" {
		id = cmp.Or(CanonicalLink(post.Link), e.field("thread_identifier"), post.Title)
		post.FormerKey = post.Key
		post.Key = key("wordpress", x.site, "page", id)
	}
	at, err := wpDate(e, "post_date")
	if id == "" {
		e.err = errors.New("the item has no ID, link or title")
	}
	if e.err != nil {
		x.to.Fault(e.line, fmt.Errorf("the page and its comments were not imported: %w", e.err))
		return nil
	}
	x.to.withoutTime(e, err)
	who := x.authors[creator]
	who.name = cmp.Or(who.name, creator, x.site)
	post.CreatedAt = at
	if post.Author, err = x.people.key(e.line, who); err != nil {
		return err
	}
	err = x.to.Row(e.line, post)
	for _, c := range e.children {
		if err == nil && c.name == "comment" {
			err = x.comment(c, &post)
		}
	}
	return err
}

func (x *wordPress) comment(e *element, post *api.Row) (err error) {
	status := e.field("comment_approved")
	excluded := excludedCommentType(e.field("comment_type"))
	if excluded == "" && wpStatuses[status] == "" {
		excluded = fmt.Sprintf("comments with status %.40q", status)
	}
	if excluded != "" {
		x.to.Skip(excluded)
		return nil
	}
	row := api.Row{
		Type:   "comment",
		Post:   post.Key,
		Text:   e.field("comment_content"),
		Format: "html",
		Status: wpStatuses[status],
	}
	user := e.field("comment_user_id")
	who := person{
		email:      e.field("comment_author_email"),
		name:       e.field("comment_author"),
		registered: user != "" && user != "0",
	}
	row.CreatedAt, err = wpDate(e, "comment_date")
	x.setKeys(&row, e, post)
	if err = cmp.Or(e.err, err); err != nil {
		x.to.Fault(e.line, err)
		return nil
	}
	if row.Author, err = x.people.key(e.line, who); err != nil {
		return err
	}
	return x.to.Row(e.line, row)
}

// setKeys sets the keys of a comment and its parent. A file without post ids was not written by WordPress, and may
// number the comments of each page from 1.
func (x *wordPress) setKeys(row *api.Row, e *element, post *api.Row) {
	keyOf := func(id string) string {
		if post.FormerKey != "" {
			return key("wordpress", post.Key, id)
		}
		return key("wordpress", x.site, id)
	}
	id := e.field("comment_id")
	if id == "" || post.FormerKey != "" {
		row.FormerKey = key("wordpress", x.site, id)
		row.FormerPost = cmp.Or(post.FormerKey, post.Key)
	}
	if id == "" {
		id = contentID(e.field("comment_author"), post.Key, row.CreatedAt.Format(time.RFC3339), row.Text)
	}
	row.Key = keyOf(id)
	if parent := e.field("comment_parent"); parent != "" && parent != "0" {
		row.Parent = keyOf(parent)
	}
}

// wpDate reads a time in UTC, or the local one where WordPress has written none.
func wpDate(e *element, field string) (time.Time, error) {
	at, err := textfile.Time(e.field(field + "_gmt"))
	if err == nil && at.IsZero() {
		return textfile.Time(e.field(field))
	}
	return at, err
}
