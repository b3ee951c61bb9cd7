package export

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

func slugOf(space *domain.Space) string {
	if space == nil {
		return domain.FirstSpace
	}
	return space.Slug
}

// writeSpaces writes the settings and policies of all exported spaces.
func (e *exporter) writeSpaces() error {
	e.exported = map[string]*domain.Space{}
	for _, space := range e.spaces {
		e.exported[slugOf(space)] = cmp.Or(space, &domain.Space{})
		r := spaceRecord(space, e.g.EmbedSettings(space))
		if space == nil { // an import tells the default spaces of different servers apart by this ID
			server := edge.DurableKey(e.g.Keys, domain.DurableExportKey)
			r.ID = domain.NewID(0, time.Time{}, domain.Hash64(server))
			site := e.g.Site()
			e.categories = site.Categories
			r.Categories = site.Categories
			r.Purpose = site.Purpose
			r.StaffThreads = site.StaffThreads
			e.addSpamDeletion(r, site)
		}
		r.ImageUploads = e.g.ImageUploads(space)
		e.markPrivate(r)

		var err error
		r.Branding, err = step(func(ctx context.Context) (*api.RecordBranding, error) {
			return e.g.branding.Export(ctx, space)
		})
		if err != nil {
			return err
		}

		if err := e.write(r); err != nil {
			return err
		}
		if err := e.writePolicies(slugOf(space)); err != nil {
			return err
		}
	}
	return nil
}

// writeContent writes the members and threads of each space.
func (e *exporter) writeContent() error {
	for _, category := range e.categories {
		if err := e.writeFollowers(domain.SpaceFollowID(domain.CategoryKey(category.Slug))); err != nil {
			return err
		}
	}

	for _, space := range e.spaces {
		if err := e.writeMembers(slugOf(space)); err != nil {
			return err
		}
		if err := e.writeFollowers(domain.SpaceFollowID(slugOf(space))); err != nil {
			return err
		}
		merges, err := e.writeThreads(slugOf(space))
		if err != nil {
			return err
		}
		for i := range merges {
			if err := e.write(&merges[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

// writeDeletedPosts lists the posts that their authors have deleted, so that a repeated import deletes them too.
func (e *exporter) writeDeletedPosts() error {
	return eachByID(e.g.Services.Exports.AllPosts, func(p *domain.Post) (domain.ID, error) {
		space := e.exported[p.Space]
		// An older tombstone may belong to a deleted space that had the same slug.
		deleted := p.Deleted || p.Disowned()
		if !deleted || p.ImportUndone || space == nil || (space.Recreated && p.CreatedAt.Before(space.CreatedAt)) {
			return p.ID, nil
		}
		e.deleters[cmp.Or(p.Former.ID, p.Author.ID)] = true
		if p.Disowned() { // its thread is exported like any other, unless it is empty
			if empty, err := e.g.Services.Pages.HidesPlaceholder(domain.Viewer{Moderates: true}, p); !empty || err != nil {
				return p.ID, err
			}
		}

		err := e.eachCommentPage(p.ID, func(page []domain.Comment) error {
			for i := range page {
				e.deleters[page[i].Author.ID] = true
			}
			return nil
		})
		if err != nil {
			return p.ID, err
		}

		if err := e.writeIfMerged(p); err != nil {
			return p.ID, err
		}
		return p.ID, e.write(&api.Record{Type: api.RecordDeletedPost, ID: p.ID, Space: p.Space, CreatedAt: p.CreatedAt})
	})
}

// writeIfMerged writes the comments of a deleted post, if they stay in the thread that it was merged into.
func (e *exporter) writeIfMerged(p *domain.Post) error {
	root := e.g.Services.Pages.MergedInto(p.ID)
	if root == p.ID {
		return nil
	}
	err := e.writeThread(&api.Record{
		Type:      api.RecordPost,
		ID:        p.ID,
		Space:     p.Space,
		Status:    statusDeleted,
		CreatedAt: p.CreatedAt,
	})
	if err == nil {
		err = e.flushQueue()
	}
	if err != nil {
		return err
	}
	return e.write(&api.Record{Type: api.RecordMerge, Post: p.ID, Into: root})
}

func (e *exporter) writeMembers(slug string) error {
	for after := (domain.ID{}); slug != domain.FirstSpace; {
		page, err := step(func(ctx context.Context) ([]domain.Membership, error) {
			return e.g.Services.Spaces.Members(ctx, slug, after, domain.MaxLimit)
		})
		for _, m := range page {
			after = m.User
			if err == nil {
				err = e.write(&api.Record{
					Type:      api.RecordMember,
					Space:     slug,
					User:      m.User,
					Role:      m.Roles.SpaceRole(),
					CreatedAt: m.Since,
				})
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
		if err != nil {
			return nil, err
		}

		records := make([]*api.Record, len(page.Posts))
		for i, f := range page.Posts {
			if quotes := e.g.Services.Quotes; quotes != nil {
				if err := quotes.ConfirmPostQuotes(&f.Post); err != nil {
					return nil, err
				}
			}

			records[i] = postRecord(&f.Post)
			if category, ok := e.categories.Find(f.Post.Category); ok {
				records[i].Category = category.Name
			}
			if err := e.addMentions(records[i], &f.Post.Content); err != nil {
				return nil, err
			}
			if !f.MergedInto.IsZero() {
				merges = append(merges, api.Record{Type: api.RecordMerge, Post: f.Post.ID, Into: f.MergedInto})
			}
		}

		for _, r := range records {
			if err := e.writeThread(r); err != nil {
				return nil, err
			}
		}

		at.After = page.Next
		if page.Next == "" {
			return merges, e.flushQueue()
		}
	}
}

// writeThread queues a thread's records.
func (e *exporter) writeThread(post *api.Record) error {
	if err := e.enqueue(post); err != nil {
		return err
	}
	links, err := e.g.Services.Pages.PageLinksTo(context.Background(), post.ID)
	if err != nil {
		return err
	}
	for _, link := range links {
		err := e.enqueue(&api.Record{
			Type:      api.RecordPage,
			Post:      post.ID,
			Key:       link.Name.Key,
			Address:   link.Name.Address,
			URL:       link.URL,
			Trusted:   link.Trusted,
			CreatedAt: link.CreatedAt,
		})
		if err != nil {
			return err
		}
	}

	if err := e.writeComments(post.ID); err != nil {
		return err
	}
	if err := e.writeLikes(post.ID); err != nil {
		return err
	}
	return e.writeFollowers(post.ID)
}

func (e *exporter) eachCommentPage(post domain.ID, visit func([]domain.Comment) error) error {
	for after := (*domain.Comment)(nil); ; {
		page, err := e.g.Services.Exports.AllComments(context.Background(), post, after)
		if err != nil || len(page) == 0 {
			return err
		}
		after = &page[len(page)-1]
		err = visit(page)
		if err != nil {
			return err
		}
	}
}

// writeComments writes a post's comments, oldest first, but none before its parent.
func (e *exporter) writeComments(post domain.ID) error {
	early := map[domain.ID]bool{}
	return e.eachCommentPage(post, func(page []domain.Comment) error {
		records, err := e.parentsFirst(page, early)
		if err != nil {
			return err
		}

		for _, r := range records {
			if err := e.enqueue(r); err != nil {
				return err
			}
		}
		return nil
	})
}

// parentsFirst converts a page of comments. An imported reply can be dated before its parent. Such a parent is moved
// ahead of the reply, and stays in early until its own turn has passed.
func (e *exporter) parentsFirst(page []domain.Comment, early map[domain.ID]bool) (records []*api.Record, err error) {
	passed := make(map[domain.ID]bool, len(page)) // these sort before the current comment
	for i := range page {
		c := &page[i]
		passed[c.ID] = true
		if c.Deleted {
			e.deleters[c.Author.ID] = true
		}
		if early[c.ID] {
			delete(early, c.ID)
			continue
		}
		chain := []*domain.Comment{c}
		for id := c.Parent; !id.IsZero() && !early[id] && !passed[id]; {
			parent, err := e.g.Services.Exports.AnyComment(context.Background(), c.Post, id)
			if err != nil {
				return nil, err
			}
			if sortsBefore(&parent, c) {
				break
			}
			early[id] = true
			chain = append(chain, &parent)
			id = parent.Parent
		}
		for _, c := range slices.Backward(chain) {
			if c.Images != nil || c.ShownImages != nil {
				author, err := e.user(c.Author.ID)
				if err != nil {
					return nil, err
				}
				c.HideErased(author.Author())
			}
			if quotes := e.g.Services.Quotes; quotes != nil {
				if err := quotes.ResolveComment(c); err != nil {
					return nil, err
				}
			}
			if quotes := e.g.Services.Quotes; quotes != nil {
				if err := quotes.ConfirmCommentQuotes(c); err != nil {
					return nil, err
				}
			}

			r := commentRecord(c)
			if err := e.addReportedPage(r, c); err != nil {
				return nil, err
			}
			if err := e.addMentions(r, &c.Content); err != nil {
				return nil, err
			}
			records = append(records, r)
		}
	}
	return records, nil
}

// addReportedPage adds the title that approving a held comment would publish. The read model does not have it.
func (e *exporter) addReportedPage(r *api.Record, c *domain.Comment) error {
	if c.Deleted || c.Status != domain.Held {
		return nil
	}

	stored, err := step(func(ctx context.Context) (domain.Comment, error) {
		return e.g.Services.Comments.Comment(ctx, c.ID)
	})
	r.ReportedPage = stored.Page
	return ignoreNotFound(err)
}

// sortsBefore compares comments in the order of [domain.ExportQuery.AllComments].
func sortsBefore(a, b *domain.Comment) bool {
	return cmp.Or(cmp.Compare(a.CreatedAt.UnixMilli(), b.CreatedAt.UnixMilli()), bytes.Compare(a.ID[:], b.ID[:])) < 0
}

func (e *exporter) writeLikes(post domain.ID) error {
	for at := (domain.Page{Limit: domain.MaxLimit}); ; {
		page, err := e.g.Services.Likes.ThreadLikes(context.Background(), post, at)
		if err != nil {
			return err
		}

		for _, like := range page.Likes {
			r := &api.Record{Type: api.RecordLike, Post: post, User: like.User, CreatedAt: like.At}
			if !like.OfPost() {
				r.Comment = like.Item
			}
			if err := e.enqueue(r); err != nil {
				return err
			}
		}
		at.After = page.Next
		if page.Next == "" {
			return nil
		}
	}
}
