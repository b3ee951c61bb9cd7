package importer

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"ticketing/internal/textfile"
)

// ErrMissingColumn says that a CSV file has no column for a required field.
var ErrMissingColumn = errors.New("missing column")

// columns has the position of each field's column, or -1.
type columns struct {
	text, link, thread, title, key, parent, name, email, time, format, status int
	commentType, postType, postStatus, closed, category, tags                 int

	// keyTime is the time column that goes into the key of a row without an ID, and formerLink a link column that is
	// ignored now. Both keep the keys that earlier releases derived.
	keyTime, formerLink int
	// released has the columns that release 8bd709b0 used for keys, if they differ.
	released *columns

	system       commentSystem
	textFormat   string // of the rows that do not name one; "" is plain text
	formatChosen bool   // the user set textFormat
}

// field is a value of a comment, with the usual names of its column, the likeliest first.
type field struct {
	name    string
	column  *int
	aliases []string
}

var (
	textColumns    = []string{"text", "comment", "content", "message", "body", "comment_content"}
	keyTimeColumns = []string{"created_at", "date", "time", "created", "timestamp", "comment_date_gmt", "comment_date"}
)

func (c *columns) fields() []field {
	return []field{
		{"text", &c.text, textColumns},
		{"link", &c.link, []string{"link", "url", "page", "page_url", "permalink"}},
		{"thread", &c.thread, []string{"thread", "post", "thread_id", "post_id", "topic"}},
		{"title", &c.title, []string{"title", "page_title", "thread_title", "subject"}},
		{"id", &c.key, []string{"id", "key", "comment_id"}},
		{"parent", &c.parent, []string{"parent", "parent_id", "reply_to", "comment_parent", "in_reply_to",
			"in_reply_to_id", "reply_to_id", "parent_comment_id"}},
		{"author", &c.name, []string{"author", "name", "user", "username", "author_name", "comment_author"}},
		{"email", &c.email, []string{"email", "author_email", "e_mail", "comment_author_email"}},
		{"date", &c.time, slices.Concat(keyTimeColumns, []string{"posted_at", "posted", "date_created", "datetime"})},
		{"format", &c.format, []string{"format"}},
		{"status", &c.status, nil}, // see findStatusColumns
		{"closed", &c.closed, []string{"closed", "is_closed", "comments_closed", "thread_closed", "locked", "is_locked",
			"thread_locked", "read_only"}},
		{"category", &c.category, []string{"category", "category_name", "categories"}},
		{"tags", &c.tags, []string{"tags", "tag"}},
	}
}

// CSVFields lists the fields that [Target.Columns] can map.
func CSVFields() (names []string) {
	for _, f := range new(columns).fields() {
		names = append(names, f.name)
	}
	return names
}

// findColumns maps a header to fields. chosen overrides the guesses, and sample is the start of the file.
func findColumns(h *textfile.Header, chosen map[string]string, sample []textfile.Row) (c columns, _ error) {
	c = columns{
		commentType: h.Column("comment_type", "type"),
		postType:    h.Column("post_type"),
		formerLink:  -1,
		postStatus:  h.Column("post_status", "page_status", "thread_status"),
		keyTime:     h.Column(keyTimeColumns...),
	}
	for _, f := range c.fields() {
		*f.column = h.Column(f.aliases...)
	}
	c.system = detectSystem(h)
	c.refine(h, sample)

	released := c
	c.addSystemColumns(h, sample)
	for _, mapping := range []*columns{&c, &released} {
		if err := mapping.choose(h, chosen); err != nil {
			return c, err
		}
	}
	if released != c {
		c.released = &released
	}
	if !c.formatChosen {
		c.textFormat = c.detectFormat(sample)
	}

	if c.text < 0 {
		return c, fmt.Errorf("%w text or comment; the columns are %v", ErrMissingColumn, h)
	}
	if !c.hasPage() {
		return c, fmt.Errorf("%w link, thread or title to identify the thread; the columns are %v", ErrMissingColumn, h)
	}
	return c, nil
}

// refine corrects the guesses that the names alone get wrong.
func (c *columns) refine(h *textfile.Header, sample []textfile.Row) {
	for _, name := range textColumns { // a column with values beats an empty one
		i := h.Column(name)
		if slices.ContainsFunc(sample, func(r textfile.Row) bool { return strings.TrimSpace(r.Value(i)) != "" }) {
			c.text = i
			break
		}
	}
	if c.link >= 0 && c.link == h.Column("url") && c.linksToAuthors(sample) {
		c.formerLink, c.link = c.link, h.Column("page", "page_url", "permalink")
	}
	if !c.hasPage() {
		c.thread = h.Column("comment_post_id") // a dump of WordPress's own table
	}
}

// hasPage reports whether a column identifies the thread.
func (c *columns) hasPage() bool { return c.link >= 0 || c.thread >= 0 || c.title >= 0 }

// addSystemColumns applies the names that Twikoo, Waline and Isso use.
func (c *columns) addSystemColumns(h *textfile.Header, sample []textfile.Row) {
	fallBack := func(column *int, name string) {
		if *column < 0 {
			*column = h.Column(name)
		}
	}

	fallBack(&c.name, "nick")
	fallBack(&c.email, "mail")
	fallBack(&c.key, "object_id")
	if h.Column("nick", "rid") >= 0 { // in other tables, pid often names the post
		fallBack(&c.parent, "pid")
	}
	if written := h.Column("inserted_at"); written >= 0 && (c.time < 0 || c.system == walineTable) {
		c.time = written // Waline's createdAt changes when the database moves
	}

	if pages := h.Column("url"); pages >= 0 && c.link == h.Column("link") && c.link >= 0 {
		if c.system == twikooTable || c.system == walineTable || hasMorePages(sample, pages, c.link) {
			c.link = pages
		}
	}
	if c.system == issoTable {
		fallBack(&c.link, "uri")
		if !c.hasPage() {
			c.thread = h.Column("tid")
		}
	}
}

// hasMorePages reports whether most rows name a page of one site in a column, and fewer rows do so in another column.
func hasMorePages(sample []textfile.Row, column, other int) bool {
	pages := countPages(sample, column)
	return pages*2 > len(sample) && pages > countPages(sample, other)
}

// countPages counts the links to the most frequent host, except those to its home page. Paths count as one host.
func countPages(sample []textfile.Row, column int) (most int) {
	byHost := map[string]int{}
	for _, r := range sample {
		u, err := url.Parse(CanonicalLink(strings.TrimSpace(r.Value(column))))
		if err == nil && (strings.HasPrefix(u.Path, "/") || u.RawQuery != "" || u.Fragment != "") {
			byHost[u.Host]++
			most = max(most, byHost[u.Host])
		}
	}
	return most
}

// linksToAuthors reports whether the link column has the commenters' home pages: its host varies within a thread, and
// either no link has a path, or there are more hosts than a site that moved would explain.
func (c *columns) linksToAuthors(sample []textfile.Row) bool {
	hosts := map[string]bool{}
	hostOf := map[string]string{}
	varies := false
	paths := false
	for _, r := range sample {
		page := cmp.Or(r.Value(c.thread), r.Value(c.title))
		if u, err := url.Parse(CanonicalLink(strings.TrimSpace(r.Value(c.link)))); err == nil && u.Host != "" &&
			page != "" {
			hosts[u.Host], hostOf[page] = true, cmp.Or(hostOf[page], u.Host)
			varies = varies || hostOf[page] != u.Host
			paths = paths || u.Path != "" || u.RawQuery != ""
		}
	}
	return varies && (!paths || len(hosts) > min(len(hostOf), 5))
}

// choose applies the user's choices. A chosen column no longer serves a field that only guessed it. The format
// field also accepts the name of a format, for the whole file.
func (c *columns) choose(h *textfile.Header, chosen map[string]string) error {
	fields := c.fields()
	for _, name := range slices.Sorted(maps.Keys(chosen)) {
		n := slices.IndexFunc(fields, func(f field) bool { return f.name == name })
		if n < 0 {
			return fmt.Errorf("unknown field %.40q; the fields are %s", name, strings.Join(CSVFields(), ", "))
		}

		column := h.Column(chosen[name])
		format := strings.ToLower(chosen[name])
		switch {
		case chosen[name] == "":
			column = -1
		case name == "format" && slices.Contains(textFormats, format) && (column < 0 || format == "text"):
			column = -1
			c.textFormat = format
			c.formatChosen = true
		case column < 0:
			return fmt.Errorf("there is no column %.80q for the field %s; the columns are %v", chosen[name], name, h)
		}

		for _, other := range fields {
			if _, set := chosen[other.name]; !set && *other.column == column {
				*other.column = -1
			}
		}
		*fields[n].column = column
	}
	return nil
}

// mapping describes the columns, including those that decide the status.
func (x *table) mapping(h *textfile.Header) Mapping {
	m := Mapping{Columns: h.Names(), DateOrder: x.dates.String(), TextFormat: x.textFormat}
	m.LikeForum = !x.forum && x.link < 0 && (x.category >= 0 || x.tags >= 0)

	used := map[int]bool{}
	add := func(field string, column int) {
		used[column] = true
		m.Fields = append(m.Fields, MappedField{field, m.Columns[column]})
	}
	for _, f := range x.fields() {
		switch {
		case f.name == "status" && len(x.statuses) > 0:
			for _, s := range x.statuses {
				add(f.name, s.index)
			}
		case *f.column < 0:
			m.Fields = append(m.Fields, MappedField{Field: f.name})
		default:
			add(f.name, *f.column)
		}
	}
	for _, filter := range []int{x.commentType, x.postType, x.postStatus} {
		if filter >= 0 {
			add("filter", filter)
		}
	}
	for i, name := range m.Columns {
		if !used[i] {
			m.Ignored = append(m.Ignored, name)
		}
	}
	return m
}
