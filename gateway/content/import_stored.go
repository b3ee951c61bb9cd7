package content

import (
	"net/url"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// storedItem is a post or comment that an earlier import created.
type storedItem struct {
	domain.Content
	id, post    domain.ID
	author      domain.Author
	title, text string
}

const keyInUse = "key: The key belongs to a different item from an earlier import. If this file is from another " +
	"site, give it distinct keys, for example with --source NAME."

func importedPostID(key string) domain.ID {
	return domain.ImportedID(domain.KindPost, domain.PostSlot(domain.ID{}, key, nil), key)
}

// findStored looks up the items that the rows already have, and refuses rows whose key belongs to another item. It runs
// before the first write, so that a file from another site neither renames a post nor creates accounts.
func (im *importer) findStored() {
	im.lookUp("post", im.findPost)
	im.lookUp("comment", im.findComment)
	for _, i := range im.of("comment") {
		if s := im.stored[&im.rows[i]]; s != nil && im.isOtherComment(i, s) {
			im.results[i].Error = keyInUse
		}
	}
	for _, i := range im.of("post") {
		r := &im.rows[i]
		if s := im.stored[r]; s == nil || !im.isOtherPost(r, s) {
			continue
		}
		im.results[i].Error = keyInUse
		for _, comment := range im.referrers["post\x00"+r.Key] {
			im.results[comment].Error = keyInUse
		}
	}
}

func (im *importer) lookUp(typ string, find func(row int) (*storedItem, error)) {
	rows := im.of(typ)
	found := make([]*storedItem, len(rows))
	errs := im.g.SideBySide(len(rows), func(n int) (err error) {
		found[n], err = find(rows[n])
		return err
	})
	for n, i := range rows {
		if errs[n] != nil {
			im.results[i].Error = edge.Sentence(errs[n])
		} else if found[n] != nil {
			im.stored[&im.rows[i]] = found[n]
		}
	}
}

func (im *importer) findPost(row int) (*storedItem, error) {
	r := &im.rows[row]
	s, err := im.readPost(r.Key)
	if s != nil || err != nil || r.FormerKey == "" {
		return s, err
	}
	// Several pages may have shared the former key.
	if s, err = im.readPost(r.FormerKey); s != nil && !s.Deleted && s.title != r.Title && s.text != r.Body {
		return nil, nil
	}
	return s, err
}

func (im *importer) findComment(row int) (s *storedItem, err error) {
	r := &im.rows[row]
	post := r.PostID
	if p := im.stored[im.byKey["post\x00"+r.Post]]; post.IsZero() && p != nil {
		post = p.id
	}
	if !post.IsZero() {
		s, err = im.readComment(post, r.Key)
	}
	if s != nil && s.post != post { // two posts in one slot
		return nil, domain.InvalidField("key", "The key belongs to a comment on another post.")
	}
	if s != nil || err != nil || r.FormerKey == "" || r.FormerPost == "" {
		return s, err
	}
	post = importedPostID(r.FormerPost)
	if s, err = im.readComment(post, r.FormerKey); s != nil && (s.post != post || im.isOtherComment(row, s)) {
		return nil, nil
	}
	return s, err
}

func (im *importer) readPost(key string) (*storedItem, error) {
	p, err := im.g.Services.Posts.Post(im.ctx, importedPostID(key))
	return storedOrNil(&storedItem{Content: p.Content, id: p.ID, author: p.Author, title: p.Title, text: p.Body}, err)
}

func (im *importer) readComment(post domain.ID, key string) (*storedItem, error) {
	c, err := im.g.Services.Comments.Comment(im.ctx, domain.ImportedID(domain.KindComment, post.Slot(), key))
	return storedOrNil(&storedItem{Content: c.Content, id: c.ID, post: c.Post, author: c.Author, text: c.Text}, err)
}

func storedOrNil(s *storedItem, err error) (*storedItem, error) {
	switch {
	case err == nil:
		return s, nil
	case domain.KindOf(err) == domain.NotFound:
		return nil, nil
	}
	return nil, err
}

// differences counts in how many of text, author and time a row contradicts a stored item. One difference is a
// correction at the source. Two mean that the key was reused for something else.
func (im *importer) differences(r *api.Row, s *storedItem, sameText bool) (n int) {
	if editedHere := s.Roles != 0 || s.Amendment != nil; !sameText && !s.Deleted && !editedHere {
		n++
	}
	if timeDiffers(r, s) {
		n++
	}
	name := domain.ImportedName("")
	if user := im.byKey["user\x00"+r.Author]; user != nil {
		name = user.Name
	}
	sameAuthor := r.AuthorID == s.author.ID || r.AuthorID.IsZero() && name == s.author.Name
	// Exports anonymize deleted comments.
	anonymized := r.Status == deleted && (!r.CreatedAt.IsZero() || r.Author == "" && r.AuthorID.IsZero())
	if !sameAuthor && !anonymized && !s.Deleted {
		n++
	}
	return n
}

// timeDiffers allows for the offsets that order comments with equal times.
func timeDiffers(r *api.Row, s *storedItem) bool {
	tolerance := time.Minute + time.Duration(r.OffsetMs)*time.Millisecond
	return !r.CreatedAt.IsZero() && s.CreatedAt.Sub(r.CreatedAt).Abs() > tolerance
}

func (im *importer) isOtherComment(row int, s *storedItem) bool {
	r := &im.rows[row]
	// Release 916abab converted HTML differently and stored guests under other guests' names, so only the time counts.
	if im.fromHTML[row] && s.Format == domain.PlainText && !r.CreatedAt.IsZero() && !timeDiffers(r, s) {
		return false
	}
	return im.differences(r, s, r.Text == s.text) >= 2
}

// isOtherPost also takes the post's comments in this request as evidence.
func (im *importer) isOtherPost(r *api.Row, s *storedItem) bool {
	n := im.differences(r, s, r.Title == s.title && (r.Link != "" || r.Body == s.text))
	comments := im.referrers["post\x00"+r.Key]
	known := false
	for _, i := range comments {
		if n > 0 && im.results[i].Error == keyInUse {
			return true
		}
		known = known || im.stored[&im.rows[i]] != nil
	}
	if known || linksTo(s.text, r.Link) {
		return false
	}
	onlyTitle := r.Body == "" && r.Title != s.title && len(comments) > 0 // nothing else connects the row to the post
	return n >= 2 || n == 1 && onlyTitle
}

// linksTo reports whether a post's body has a link's host and path, which all spellings of the link share.
func linksTo(body, link string) bool {
	u, err := url.Parse(strings.ToLower(link))
	return err == nil && u.Host != "" && strings.Contains(strings.ToLower(body),
		strings.TrimPrefix(u.Hostname(), "www.")+strings.TrimRight(u.EscapedPath(), "/"))
}

// userNeeded is false if the request has items by a user, and all of them are stored already or refused.
func (im *importer) userNeeded(r *api.Row) bool {
	referrers := im.referrers["user\x00"+r.Key]
	for _, i := range referrers {
		item := &im.rows[i]
		if im.results[i].Error == "" && im.stored[item] == nil && (item.Type != "post" || im.postNeeded(item)) {
			return true
		}
	}
	return len(referrers) == 0
}

// postNeeded is false if an earlier import stored all the post's comments under other posts.
func (im *importer) postNeeded(r *api.Row) bool {
	comments := im.referrers["post\x00"+r.Key]
	for _, i := range comments {
		if im.stored[&im.rows[i]] == nil {
			return true
		}
	}
	return len(comments) == 0
}

// frozen reports whether a row must leave its stored item alone. After an author has deleted their account, an import
// may only delete their content.
func (im *importer) frozen(r *api.Row, s *storedItem) (bool, error) {
	if s == nil || r.Status == deleted {
		return false, nil
	}
	a, err := im.account(s.author.ID)
	return a.removed, err
}
