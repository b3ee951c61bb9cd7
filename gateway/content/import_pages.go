package content

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/pages/pageurl"
)

func (im *importer) origins() []string { return im.g.EmbedSettings(im.target.Space).Origins }

// pageOf returns the page that a link names. If the space cannot show that page, it also returns the reason.
func (im *importer) pageOf(link string) (page pageurl.Page, unshown string) {
	page, err := pageurl.Parse(link)
	_, allowed := page.On(im.origins())
	switch {
	case link == "" && len(im.origins()) == 0: // a forum topic
		return page, ""
	case link == "":
		return page, api.UnshownNoLink
	case err != nil:
		return page, api.UnshownInvalidLink
	case len(im.origins()) == 0:
		return page, api.UnshownNoSites
	case !allowed:
		return page, api.UnshownOtherSite
	}
	return page, ""
}

// attachment describes the page of a post's row. A post with a text of its own is a topic, and is never merged.
func (im *importer) attachment(r *api.Row, post domain.ID) Attachment {
	return Attachment{
		Space:    im.target.slug(),
		Thread:   post,
		URL:      r.Link,
		Key:      r.PageKey,
		Separate: r.Separate || r.Body != r.Link,
		DryRun:   im.target.DryRun,
	}
}

// emptyPageNeeded reports whether a page without comments needs a thread: the space must show the page, and no other
// import or moderator may have given it one.
func (im *importer) emptyPageNeeded(r *api.Row, post domain.ID) (bool, error) {
	if page, unshown := im.pageOf(r.Link); page.Address == "" || unshown != "" {
		return false, nil
	}
	a := im.attachment(r, post)
	a.Separate = true
	a.DryRun = true
	outcome, err := im.g.AttachPage(im.ctx, a)
	return outcome != PageTaken, err
}

// attach shows a post on its page, locks it if its row says so, and records the outcome in the row's result.
func (im *importer) attach(r *api.Row, res *api.RowResult, post domain.ID, isNew bool) error {
	a := im.attachment(r, post)
	outcome, err := im.g.AttachPage(im.ctx, a)
	if err != nil {
		return err
	}
	page, unshown := im.pageOf(r.Link)
	if a.DryRun && page.Address != "" && outcome == PageShown { // an earlier row would have linked the page
		if _, linked := im.previewed.LoadOrStore(page.Address, true); linked && isNew {
			outcome = map[bool]PageOutcome{false: PageMerged, true: PageTaken}[a.Separate]
		}
	}
	res.Page = page.URL()
	res.Merged = outcome == PageMerged
	res.PageTaken = outcome == PageTaken
	if res.PageTaken {
		unshown = api.UnshownPageTaken
	}
	if unshown != "" {
		if shown, err := im.hasPage(post, ""); err != nil {
			return err
		} else if !shown {
			res.Unshown = unshown
		}
	}
	if r.Locked {
		res.Locked, err = im.lock(post)
	}
	return err
}

// hasPage reports whether a page of the space's sites already shows a post's thread, for example because a moderator
// has linked it. If address is not empty, it must be that page.
func (im *importer) hasPage(post domain.ID, address string) (bool, error) {
	for _, id := range im.g.ThreadOf(post).Posts() {
		links, err := im.g.Services.Pages.PageLinksTo(im.ctx, id)
		shown := slices.ContainsFunc(links, func(link domain.PageLink) bool {
			if address != "" {
				return link.Name.Address == address
			}
			_, unshown := im.pageOf(link.URL)
			return link.Name.Address != "" && unshown == ""
		})
		if shown || err != nil {
			return shown, domain.Wrap("content.hasPage", err)
		}
	}
	return false, nil
}

// checkStoredElsewhere reports a page whose comments an earlier import has stored under posts that it does not show.
// Comments cannot move to another post.
func (im *importer) checkStoredElsewhere(r *api.Row, res *api.RowResult) error {
	page, unshown := im.pageOf(r.Link)
	if page.Address == "" || unshown != "" {
		return nil
	}
	for _, i := range im.referrers["post\x00"+r.Key] {
		if shown, err := im.hasPage(im.stored[&im.rows[i]].post, page.Address); !shown {
			res.Page = page.URL()
			res.Unshown = api.UnshownStoredElsewhere
			return err
		}
	}
	return nil
}

// lock locks a post that is closed at the source, unless it has a lock or a moderator has unlocked its thread here.
func (im *importer) lock(id domain.ID) (locked bool, err error) {
	service := im.g.Services.ThreadState
	thread := im.g.ThreadOf(id)
	state, err := service.ItemState(im.ctx, id, id, domain.ID{})
	lifted := thread.RootState.Join(thread.Inherited).Lock == domain.LockLifted
	if err != nil || state.Thread.Lock != domain.LockNone || lifted {
		return false, domain.Wrap("content.lock", err)
	}
	if im.target.DryRun {
		return true, nil
	}
	post, err := im.g.Services.Posts.Post(im.ctx, id)
	if err == nil {
		_, err = service.ChangeThread(im.ctx, domain.ChangeThread{
			Meta:   im.meta(),
			Post:   post.Ref(),
			By:     domain.Principal{ID: im.target.By, Roles: domain.RoleModerator},
			Action: domain.LockThread,
		})
	}
	return err == nil, domain.Wrap("content.lock", err)
}
