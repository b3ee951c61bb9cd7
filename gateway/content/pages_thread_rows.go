package content

import (
	"context"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/a-h/templ"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
)

// The types in this file are the inputs of cached fragments. They are also the cache keys, so they must stay comparable.
// They contain the viewer's controls, so a fragment is shared only among viewers who get the same ones.

// controls describes what the viewer can do with a post or comment.
type controls struct {
	SignedIn, Suspended     bool
	CanReply                bool      // and edit: the viewer is not suspended, and no lock applies
	Mine                    bool      // the viewer is the author
	Ours                    bool      // the viewer is the author or a moderator
	Why                     *decider  // who held or rejected it; only for the author
	Helpline                string    // a URL; only for an author in crisis
	Appeal                  domain.ID // the viewer's appeal, if there is one
	Ticket                  domain.ID // the open ticket of a held or reported item; only for moderators
	Reported                bool      // Ticket is a report about published content
	Cause                   web.Cause // of Ticket
	CanBan                  bool      // the viewer can ban the author
	ManagedAsPage           bool      // a blog's admin pages have the actions on the whole thread
	CanBookmark, Bookmarked bool

	Builder  *web.BuilderMessages // only for the author
	HostPage *api.HostPage        // of a topic without a title, or of its held comment; only for moderators
}

// over returns the viewer's controls for an author's item.
func (k controls) over(v domain.Viewer, author domain.ID) controls {
	k.Mine = isMine(v, author)
	k.Ours = v.Sees(author)
	return k
}

func isMine(v domain.Viewer, author domain.ID) bool { return !v.ID.IsZero() && v.ID == author }

// amended describes a moderator's edit to the item's author and to moderators.
type amended struct {
	domain.Amendment
	Editor   string // for moderators
	EditPath string // likewise; the page that can erase the original
}

// amendedOf returns nil if there is no edit to show. path is the item's.
func amendedOf(c *domain.Content, k controls, path string) *amended {
	if !k.Ours || c.Amendment == nil {
		return nil
	}
	a := &amended{Amendment: *c.Amendment}
	a.Text = markdown.Readable(c.Format, a.Text)
	if !k.Mine {
		a.Editor = a.By.Name
		a.EditPath = path + "/edit"
	}
	return a
}

// openingPost is the post at the top of a thread, or of a topic that was merged into it.
type openingPost struct {
	Post domain.Post
	controls
	Moderates bool
	Merged    bool // it opens a topic that was merged into the thread
	Renames   web.Renames
	Titles    web.TopicTitles
	In        spaceLabel // the category, if the post has one
}

// nameEditor gives the moderator who edited an item their current name. The item stores the name that they had then.
func (g *Handlers) nameEditor(c *edge.Call, item *domain.Content) {
	if item.Amendment != nil && c.Viewer().Moderates {
		named := *item.Amendment // the read model's cache may share the original
		g.NewestName(c, &named.By)
		item.Amendment = &named
	}
}

func (g *Handlers) newOpeningPost(c *edge.Call, post *domain.Post, shared controls) openingPost {
	g.nameEditor(c, &post.Content)
	return openingPost{
		Post:      *post,
		controls:  shared.over(c.Viewer(), post.Author.ID),
		Moderates: c.Viewer().Moderates,
		Renames:   g.RenamesIn(c.Context(), &post.Content, post.Body),
		In:        g.labelIn(nil, post.Space, post.Category),
	}
}

// Amended describes a moderator's edit of the post, or returns nil if there is none to show.
func (p *openingPost) Amended() *amended {
	return amendedOf(&p.Post.Content, p.controls, "/posts/"+p.Post.ID.String())
}

// Actions is for the template.
func (p *openingPost) Actions() *itemActions {
	path := "/posts/" + p.Post.ID.String()
	a := &itemActions{
		controls:    p.controls,
		Content:     &p.Post.Content,
		Path:        path,
		Permalink:   path,
		ReturnPath:  path,
		AuthorID:    p.Post.Author.ID,
		PostID:      p.Post.ID,
		Placeholder: p.Post.Placeholder,
		Undeletable: p.Post.Lock == domain.LockManual && !p.Moderates,
	}
	if p.Merged {
		a.Permalink += "#p-" + p.Post.ID.String()
	} else if p.Moderates && p.Post.Visible() && !p.ManagedAsPage {
		a.Moderated = &p.Post
	}
	return a
}

func (p *openingPost) fragment() web.Fragment {
	f := web.Fragment{
		Template: "opening",
		Data:     p,
		Time:     p.Post.CreatedAt,
		Bytes:    len(p.Post.Body) + len(p.Post.ShownBody) + len(p.Post.Reason) + len(p.Titles),
	}
	if p.Merged {
		f.Template = "mergedpost"
	}
	// The cache tracks one relative time, and the pointers differ in every request.
	if p.Why == nil && p.Builder == nil && p.Post.EditedAt.IsZero() && p.Post.Messages == nil && !hasImages(&p.Post.Content) {
		f.Key = *p
	}
	return f
}

// threadComment is a row of a thread. The rows are in depth-first order.
type threadComment struct {
	domain.Comment
	controls
	Descendants  int             // the number of following rows that are nested in this one
	Replies      int             // see domain.TreeRow
	More         int             // see domain.TreeRow
	Gap          *domain.TreeGap // of a row with More
	GapURL       string
	ParentName   string // empty if the viewer cannot see the parent, or ignores its author
	parentAuthor domain.ID
	NamesParent  bool
	Kept         bool // see domain.TreeRow
	Unseen       bool // see domain.TreeRow
	Renames      web.Renames
	Titles       web.TopicTitles
	Topic        string // the title of the merged topic that a top-level comment answers
	Placeholder  bool
	ByPostAuthor bool
	Muted        bool
	Unread       bool
	FirstUnread  bool // the unread divider precedes it
	Focused      bool // the address is its permalink
	HasComposer  bool // the composer follows it
}

// Amended describes a moderator's edit of the comment, or returns nil if there is none to show.
func (t *threadComment) Amended() *amended {
	return amendedOf(&t.Content, t.controls, "/posts/"+t.Post.String()+"/comments/"+t.ID.String())
}

// Withheld reports whether the comment is held or rejected, so that others see a placeholder above its replies.
func (t *threadComment) Withheld() bool { return !t.Visible() && t.Status != domain.Pending }

// Collapsed reports whether the comment is rejected content that the viewer sees only as a moderator.
func (t *threadComment) Collapsed() bool {
	return !t.Mine && t.Status == domain.Rejected && !t.Visible()
}

// hasNotes reports whether the template "commentnotes" has anything to tell the author or a moderator.
func (t *threadComment) hasNotes() bool {
	return (t.Mine && t.Messages != nil) ||
		(t.Ours && (t.Status != domain.Approved || t.Helpline != "" || !t.Ticket.IsZero() || t.Amendment != nil))
}

func (t *threadComment) replyURL() string {
	return "/posts/" + t.Post.String() + "?reply=" + t.ID.String() + "#reply"
}

// Actions is for the template.
func (t *threadComment) Actions() *itemActions {
	permalink := web.LinkToComment(t.Post, t.ID)
	returnPath, _, _ := strings.Cut(permalink, "#")
	post, _, _ := strings.Cut(permalink, "?")

	return &itemActions{
		controls:   t.controls,
		Content:    &t.Content,
		Path:       post + "/comments/" + t.ID.String(),
		Permalink:  permalink,
		ReturnPath: returnPath,
		PostID:     t.Post,
		CommentID:  t.ID,
		AuthorID:   t.Author.ID,
	}
}

func hasImages(c *domain.Content) bool { return c.Images != nil || c.ShownImages != nil }

func cachedComment(r *web.Renderer, c *threadComment) templ.Component {
	// These pointers differ in every request, so the key would never match.
	if c.Why != nil || c.Builder != nil || c.Amendment != nil || c.Messages != nil || hasImages(&c.Content) {
		return commentArticle(r, c)
	}

	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		key := web.FragmentKey[threadComment]{
			Input: *c,
			Time:  c.CreatedAt,
			Bytes: len(c.Text) + len(c.ShownText) + len(c.Reason) + len(c.Topic) + len(c.Titles),
		}
		// These differ between readers, and only the surrounding list item uses them.
		key.Input.Descendants = 0
		key.Input.Unseen = false
		return web.WriteCached(ctx, w, r, key, commentArticle(r, c))
	})
}

// nest converts the rows of a tree page, and counts the descendants of each.
func nest(rows []domain.TreeRow) []threadComment {
	out := make([]threadComment, len(rows))
	var ancestors []int

	for i := range rows {
		r := &rows[i]
		out[i] = threadComment{
			Comment:      r.Comment,
			Replies:      r.Replies,
			More:         r.More,
			ParentName:   r.ParentAuthor.Name,
			parentAuthor: r.ParentAuthor.ID,
			NamesParent:  domain.NamesParent(rows, i),
			Kept:         r.Kept,
			Unseen:       r.Unseen,
			Placeholder:  r.Placeholder,
			Unread:       r.Unread,
		}
		if r.More > 0 {
			out[i].Gap = &r.Gap
		}
		out[i].Mentions = nil // the pointer differs in every request, so the cache key would never match

		ancestors = ancestors[:min(r.Depth, len(ancestors))]
		for _, ancestor := range ancestors {
			out[ancestor].Descendants++
		}
		ancestors = append(ancestors, i)
	}
	return out
}

// personalize sets what depends on the viewer in the rows of a thread.
func (t *threadView) personalize(c *edge.Call, shared controls, focus domain.ID) error {
	mutes, err := c.Mutes()
	if err != nil {
		return err
	}
	saved, err := c.Bookmarks()
	if err != nil {
		return err
	}

	_ = slices.DeleteFunc(t.participants[1:], func(a domain.Author) bool { return mutes.Has(a.ID) }) // zeroes the rest
	t.Bookmarked = saved.Has(t.Post.ID)
	for i := range t.merged {
		t.merged[i].Bookmarked = saved.Has(t.merged[i].Post.ID)
	}
	viewer := c.Viewer()
	for i := range t.Thread {
		row := &t.Thread[i]
		row.controls = shared.over(viewer, row.Author.ID)
		row.ByPostAuthor = row.Author.ID == t.Post.Author.ID && row.Author.Name != domain.RemovedName
		row.Focused = row.ID == focus && !focus.IsZero()
		row.Muted = mutes.Has(row.Author.ID)
		row.Bookmarked = saved.Has(row.ID)
		if mutes.Has(row.parentAuthor) {
			row.ParentName = ""
		}
		if row.Parent.IsZero() {
			row.Topic = t.mergedTitle(row.Post)
		}
	}
	if !fromScript(c) { // a live update keeps the page's divider
		t.placeDivider()
	}
	return nil
}

// placeDivider marks the first unread comment, unless comments that the viewer has read follow it.
func (t *threadView) placeDivider() {
	first := slices.IndexFunc(t.Thread, func(row threadComment) bool { return row.Unread })
	isOld := func(row threadComment) bool { return row.Visible() && !row.Unread && !row.Mine }
	if first >= 0 && !slices.ContainsFunc(t.Thread[first:], isOld) {
		t.Thread[first].FirstUnread = true
	}
}

// mergedTitle returns the title of a merged topic, or "" if the page does not show its opening post.
func (t *threadView) mergedTitle(post domain.ID) string {
	for i := range t.merged {
		if t.merged[i].Post.ID == post {
			return t.merged[i].Post.Title
		}
	}
	return ""
}

// threadSummary is the data of the facts beside a thread.
type threadSummary struct {
	Comments     uint32
	ActiveAt     time.Time
	Participants [domain.MaxParticipants]domain.Author // unused entries are zero
}

// Summary is for the template.
func (t *threadView) Summary() []web.Fragment {
	s := threadSummary{Comments: t.Comments, ActiveAt: t.ActiveAt, Participants: t.participants}
	return []web.Fragment{{Template: "threadsummary", Data: s, Key: s, Time: s.ActiveAt}}
}
