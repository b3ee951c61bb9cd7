package content

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// samplePasswordHash is not a valid hash, so nobody can sign in to a sample account. Deleting the account needs it.
const samplePasswordHash = "!sample"

// sampleInterval is the time between two sample items.
const sampleInterval = 17 * time.Minute

// A sampleSet is one copy of the sample content. The ID of a deleted post cannot be used again, so each copy has its own
// number, from which its IDs are derived.
type sampleSet int

func (s sampleSet) post(thread int) domain.ID {
	return importedPostID(fmt.Sprintf("sample/%d/%d", s, thread), 0)
}

func (s sampleSet) comment(thread, n int) domain.ID {
	return domain.ImportedID(domain.KindComment, s.post(thread).Slot(), fmt.Sprintf("sample/%d/%d/%d", s, thread, n))
}

// currentSample returns the copy that is loaded, or else the next one to load. The first post of a copy is created first
// and deleted last, so an interrupted load or removal counts as loaded.
func (g *Handlers) currentSample(c *edge.Call) (s sampleSet, loaded bool, err error) {
	if !g.Config.Dev {
		return 0, false, edge.NotFound()
	}
	for ; ; s++ {
		p, err := g.Services.Posts.Post(c.Context(), s.post(0))
		if domain.KindOf(err) == domain.NotFound {
			return s, false, nil
		}
		if err != nil || !p.Deleted {
			return s, err == nil, err
		}
	}
}

// sampleOffer returns what the home page offers in development mode: "load", "remove" or nothing.
func (g *Handlers) sampleOffer(c *edge.Call, empty bool) string {
	if !g.Config.Dev || c.Slug() != domain.FirstSpace {
		return ""
	}
	if c.Caller != nil && c.Caller.Roles.Has(domain.RoleOperator) {
		if _, loaded, _ := g.currentSample(c); loaded { // after an error the page is still useful without the offer
			return "remove"
		}
	}
	if empty {
		return "load"
	}
	return ""
}

// LoadSample creates the sample content, unless it is there already. It exists only in development mode.
func (g *Handlers) LoadSample(c *edge.Call) error {
	s, loaded, err := g.currentSample(c)
	if err == nil && !loaded {
		err = g.loadSample(c, s)
	}
	if err != nil {
		return domain.Wrap("gateway.loadSample", err)
	}
	return web.RedirectWithFlash(c, "/", "sample-loaded")
}

func (g *Handlers) loadSample(c *edge.Call, s sampleSet) error {
	at := c.At.Add(-24 * sampleInterval)
	for i := range sampleThreads {
		t := &sampleThreads[i]
		author, err := g.sampleAuthor(c, t.author)
		if err != nil {
			return err
		}
		at = at.Add(sampleInterval)
		made, err := g.Services.Posts.CreatePost(c.Context(), domain.CreatePost{
			Meta:     freshMeta(c.At),
			ID:       s.post(i),
			Author:   author,
			Title:    t.title,
			Body:     t.body,
			Format:   c.PageTextFormat(),
			Dated:    at,
			Import:   true,
			Standing: &domain.Standing{By: c.Caller.User, Status: domain.Approved},
		})
		for n := 0; n < len(t.comments) && err == nil; n++ {
			at = at.Add(sampleInterval)
			err = g.loadSampleComment(c, s, i, n, at)
		}
		if err == nil && g.HasFormat(domain.Format6) {
			err = g.decorateSample(c, s, i)
		}
		if err != nil {
			return err
		}
		c.AwaitVisible(made.Position)
	}
	return nil
}

func (g *Handlers) loadSampleComment(c *edge.Call, s sampleSet, thread, n int, at time.Time) (err error) {
	m := &sampleThreads[thread].comments[n]
	cmd := domain.CreateComment{
		Meta:   freshMeta(c.At),
		ID:     s.comment(thread, n),
		Post:   s.post(thread),
		Text:   m.text,
		Format: c.PageTextFormat(),
		Dated:  at,
		Import: true,
	}
	if m.parent > 0 {
		cmd.Parent = s.comment(thread, m.parent-1)
	}
	if slices.Contains(sampleMembers, m.author) {
		cmd.Standing = &domain.Standing{By: c.Caller.User, Status: domain.Approved}
	}
	if cmd.Author, err = g.sampleAuthor(c, m.author); err == nil {
		_, err = g.sendComment(c.Context(), cmd)
	}
	return err
}

// decorateSample adds the likes, the pin and the lock of a sample thread.
func (g *Handlers) decorateSample(c *edge.Call, s sampleSet, thread int) error {
	t := &sampleThreads[thread]
	post := s.post(thread)
	err := g.likeSample(c, domain.Like{Post: post, Item: post}, t.likes)
	for n := 0; n < len(t.comments) && err == nil; n++ {
		err = g.likeSample(c, domain.Like{Post: post, Item: s.comment(thread, n)}, t.comments[n].likes)
	}
	if err != nil || (!t.pinned && !t.locked) {
		return err
	}
	stored, err := g.Services.Posts.Post(c.Context(), post)
	if err != nil {
		return err
	}
	cmd := domain.ChangeThread{
		Meta:   freshMeta(c.At),
		By:     c.Caller.Principal(),
		Post:   stored.Ref(),
		Action: domain.PinThread,
	}
	if t.locked {
		cmd.Action = domain.LockThread
	}
	_, err = g.Services.ThreadState.ChangeThread(c.Context(), cmd)
	return err
}

// likeSample lets n sample members like an item.
func (g *Handlers) likeSample(c *edge.Call, like domain.Like, n int) error {
	for _, name := range sampleMembers[:n] {
		member, err := g.sampleAuthor(c, name)
		if err != nil {
			return err
		}
		like.User = member.ID
		if _, err := g.sendLike(c, domain.SetLike{
			Meta:   freshMeta(c.At),
			Like:   like,
			Liked:  true,
			Import: true,
		}); err != nil {
			return err
		}
	}
	return nil
}

func sampleEmail(name string) string {
	return strings.ToLower(strings.ReplaceAll(name, " ", ".")) + "@sample.invalid"
}

// sampleAuthor returns the sample account of a name, and creates it if necessary.
func (g *Handlers) sampleAuthor(c *edge.Call, name string) (domain.Author, error) {
	id, err := g.Services.Users.UserID(c.Context(), sampleEmail(name), c.At)
	if err != nil {
		return domain.Author{}, err
	}
	u, err := g.Services.Users.SignUp(c.Context(), domain.SignUp{
		Meta:         freshMeta(c.At),
		ID:           id,
		Email:        sampleEmail(name),
		Name:         name,
		PasswordHash: samplePasswordHash,
		Roles:        domain.RoleUser,
		Existing:     true,
	})
	return domain.Author{ID: u.ID, Name: u.Name}, err
}

// RemoveSample deletes the sample content and its accounts. Deleting a comment also closes its ticket.
func (g *Handlers) RemoveSample(c *edge.Call) error {
	s, loaded, err := g.currentSample(c)
	threads := sampleThreads
	for i := len(threads) - 1; i >= 0 && loaded && err == nil; i-- {
		for n := 0; n < len(threads[i].comments) && err == nil; n++ {
			err = unlessMissing(g.removeSampleComment(c, s.comment(i, n)))
		}
		if err == nil {
			err = unlessMissing(g.removeSamplePost(c, s.post(i)))
		}
	}
	if err != nil {
		return domain.Wrap("gateway.removeSample", err)
	}
	return web.RedirectWithFlash(c, "/", "sample-removed")
}

// unlessMissing drops the error about an item that was never created or is deleted already.
func unlessMissing(err error) error {
	if domain.KindOf(err) == domain.NotFound {
		return nil
	}
	return err
}

func (g *Handlers) removeSampleComment(c *edge.Call, id domain.ID) error {
	m, err := g.Services.Comments.Comment(c.Context(), id)
	if err != nil || m.Deleted {
		return err
	}
	if err := g.removeSampleAuthor(c, m.Author.ID); err != nil {
		return err
	}
	_, err = g.Services.Comments.DeleteComment(c.Context(), deletionByAuthor(c, id, m.Author.ID))
	return err
}

func (g *Handlers) removeSamplePost(c *edge.Call, id domain.ID) error {
	p, err := g.Services.Posts.Post(c.Context(), id)
	if err != nil || p.Deleted {
		return err
	}
	if err := g.removeSampleAuthor(c, p.Author.ID); err != nil {
		return err
	}
	done, err := g.Services.Posts.DeletePost(c.Context(), deletionByAuthor(c, id, p.Author.ID))
	if err == nil {
		c.AwaitVisible(done.Position)
	}
	return err
}

func (g *Handlers) removeSampleAuthor(c *edge.Call, id domain.ID) error {
	u, err := g.Services.Users.User(c.Context(), id)
	if err == nil && !u.Removed {
		_, err = g.Services.Users.RemoveUser(c.Context(),
			domain.RemoveUser{Meta: freshMeta(c.At), User: id, PasswordHash: samplePasswordHash})
	}
	return unlessMissing(err)
}

// deletionByAuthor deletes an item in its author's name. In the operator's name it would be rejected and stay stored.
func deletionByAuthor(c *edge.Call, item, author domain.ID) domain.DeleteItem {
	return domain.DeleteItem{
		Meta:    freshMeta(c.At),
		ID:      item,
		By:      domain.Principal{ID: author, Roles: domain.RoleUser},
		IfMatch: domain.AnyMatch,
	}
}
