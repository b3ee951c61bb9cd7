package export

import (
	"bytes"
	"cmp"
	"context"
	"errors"

	"ticketing/api"
	"ticketing/domain"
)

// writeSpace writes a space's settings, members and threads. A nil space is the default space.
func (e *exporter) writeSpace(space *domain.Space) error {
	r := spaceRecord(space, e.g.EmbedSettings(space))
	if err := e.write(r); err != nil {
		return err
	}
	if err := e.writeMembers(r.Space); err != nil {
		return err
	}
	merges, err := e.writeThreads(r.Space)
	for i := range merges {
		err = cmp.Or(err, e.write(&merges[i]))
	}
	return err
}

func (e *exporter) writeMembers(slug string) error {
	for after := (domain.ID{}); slug != domain.FirstSpace; {
		page, err := step(func(ctx context.Context) ([]domain.Membership, error) {
			return e.g.Services.Spaces.Members(ctx, slug, after, domain.MaxLimit)
		})
		for _, m := range page {
			if after = m.User; err == nil {
				err = e.write(&api.Record{Type: api.RecordMember, Space: slug, User: m.User, Role: m.Roles.SpaceRole(),
					CreatedAt: m.Since})
			}
		}
		if err != nil || len(page) < domain.MaxLimit {
			return err
		}
	}
	return nil
}

// writeThreads writes all threads, newest first. It returns the merges, which can refer to any of them.
func (e *exporter) writeThreads(slug string) (merges []api.Record, err error) {
	for at := (domain.Page{Limit: domain.MaxLimit, Space: slug}); ; {
		page, err := e.g.Services.Query.Feed(context.Background(), domain.Viewer{Moderates: true}, at)
		records := make([]*api.Record, len(page.Posts))
		for i, f := range page.Posts {
			records[i] = postRecord(&f.Post)
			if !f.MergedInto.IsZero() {
				merges = append(merges, api.Record{Type: api.RecordMerge, Post: f.Post.ID, Into: f.MergedInto})
			}
		}
		err = cmp.Or(err, e.addDecisions(records))
		for _, r := range records {
			if err == nil {
				err = e.writeThread(r)
			}
		}
		if at.After = page.Next; err != nil || page.Next == "" {
			return merges, err
		}
	}
}

func (e *exporter) writeThread(post *api.Record) error {
	if err := e.write(post); err != nil {
		return err
	}
	links, err := e.g.Services.Pages.PageLinksTo(context.Background(), post.ID)
	for _, link := range links {
		err = cmp.Or(err, e.write(&api.Record{Type: api.RecordPage, Post: post.ID, Key: link.Name.Key,
			Address: link.Name.Address, URL: link.URL, Trusted: link.Trusted, CreatedAt: link.CreatedAt}))
	}
	if err == nil {
		err = e.writeComments(post.ID)
	}
	if err != nil {
		return err
	}
	return e.writeLikes(post.ID)
}

// writeComments writes a post's comments, oldest first, but none before its parent.
func (e *exporter) writeComments(post domain.ID) error {
	early := map[domain.ID]bool{}
	for after := (*domain.Comment)(nil); ; {
		page, err := e.g.Services.Exports.AllComments(context.Background(), post, after)
		if err != nil || len(page) == 0 {
			return err
		}
		after = &page[len(page)-1]
		records, err := e.parentsFirst(page, early)
		err = cmp.Or(err, e.addDecisions(records))
		for _, r := range records {
			if err == nil {
				err = e.write(r)
			}
		}
		if err != nil {
			return err
		}
	}
}

// parentsFirst converts a page of comments. An imported reply can be dated before its parent. Such a parent is moved
// ahead of the reply, and stays in early until its own turn has passed.
func (e *exporter) parentsFirst(page []domain.Comment, early map[domain.ID]bool) (records []*api.Record, err error) {
	for i := range page {
		c := &page[i]
		if early[c.ID] {
			delete(early, c.ID)
			continue
		}
		chain := []*api.Record{commentRecord(c)}
		for id := c.Parent; !id.IsZero() && !early[id]; {
			parent, err := e.g.Services.Exports.AnyComment(context.Background(), c.Post, id)
			if err != nil {
				return nil, err
			}
			if sortsBefore(&parent, c) {
				break
			}
			early[id], chain, id = true, append(chain, commentRecord(&parent)), parent.Parent
		}
		for n := len(chain) - 1; n >= 0; n-- {
			records = append(records, chain[n])
		}
	}
	return records, nil
}

// sortsBefore compares comments in the order of [domain.ExportQuery.AllComments].
func sortsBefore(a, b *domain.Comment) bool {
	return cmp.Or(cmp.Compare(a.CreatedAt.UnixMilli(), b.CreatedAt.UnixMilli()), bytes.Compare(a.ID[:], b.ID[:])) < 0
}

// addDecisions reads the decisions about posts or comments from the moderation shards, concurrently.
func (e *exporter) addDecisions(records []*api.Record) error {
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()
	return errors.Join(e.g.SideBySide(len(records), func(i int) error {
		r := records[i]
		if r.Status == statusDeleted {
			return nil
		}
		all, err := e.g.Services.Moderation.Decisions(ctx, r.Author, r.ID)
		for _, d := range all {
			if d.Rev <= r.Revision { // unless it was edited just now
				r.Decisions = append(r.Decisions, decisionRecord(&d))
			}
		}
		return err
	})...)
}

func (e *exporter) writeLikes(post domain.ID) error {
	for at := (domain.Page{Limit: domain.MaxLimit}); ; {
		page, err := e.g.Services.Likes.ThreadLikes(context.Background(), post, at)
		for _, like := range page.Likes {
			r := &api.Record{Type: api.RecordLike, Post: post, User: like.User, CreatedAt: like.At}
			if !like.OfPost() {
				r.Comment = like.Item
			}
			err = cmp.Or(err, e.write(r))
		}
		if at.After = page.Next; err != nil || page.Next == "" {
			return err
		}
	}
}
