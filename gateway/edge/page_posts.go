package edge

import (
	"context"
	"slices"
	"strings"

	"ticketing/domain"
)

// The comments of another site's page are stored under a post, which belongs to an account. The API lists both. The
// admin pages show a page instead, and ask here which posts and accounts to leave out.

// PagesPath is the admin page that lists the pages of other sites.
const PagesPath = "/admin/pages"

// ErrPageAccount refuses an admin page's action against the account that owns a site's pages.
var ErrPageAccount = domain.Errorf(domain.Invalid,
	"This is not a person. To close a page or to change its title, open Pages.")

// PageAccountEmail returns the address of the account that owns the pages of a host.
func PageAccountEmail(space, host string) string {
	return domain.PageName{Space: space, Address: host}.ID().String() + "@import.invalid"
}

// IsPage reports whether a post stands for a page.
func (g *Edge) IsPage(post domain.ID) bool {
	return g.Services.Pages.IsPage(post, g.ServerPurpose())
}

// EachPage calls visit for the pages in some spaces, in no particular order. visit must not read the read model.
func (g *Edge) EachPage(ctx context.Context, spaces SpaceSet, visit func(*domain.FeedPost)) error {
	return g.Services.Pages.EachPage(ctx, g.ServerPurpose(), func(page *domain.FeedPost) {
		if spaces.Has(page.Post.Space) {
			visit(page)
		}
	})
}

// IsPageAccount reports whether an account exists only to own pages. An import gives such an account another address,
// so its content decides too.
func (g *Edge) IsPageAccount(ctx context.Context, u *domain.User) bool {
	if u.Guest || !strings.HasSuffix(u.Email, "@import.invalid") {
		return false
	}
	comments, err := g.Services.Query.OwnComments(ctx, u.ID, 0, domain.Page{Limit: 1})
	if err != nil || len(comments.Comments) > 0 {
		return false
	}

	own, _ := g.Services.Query.OwnPosts(ctx, u.ID, 0, domain.Page{Limit: domain.DefaultLimit})
	if len(own.Posts) > 0 {
		return !slices.ContainsFunc(own.Posts, func(p domain.FeedPost) bool { return !g.IsPage(p.Post.ID) })
	}

	var spaces []domain.Space
	spaces, _ = g.Services.Spaces.Spaces(ctx)
	owns := func(s domain.Space) bool { return u.Email == PageAccountEmail(s.Slug, u.Name) }
	return owns(domain.Space{}) || slices.ContainsFunc(spaces, owns)
}

// CheckPerson returns [ErrPageAccount] if the request comes from an admin page, and is about a page's account.
func (c *Call) CheckPerson(id domain.ID) error {
	if !c.Route.Page {
		return nil
	}
	u, err := c.Edge.Services.Query.User(c.Context(), id)
	if err == nil && c.Edge.IsPageAccount(c.Context(), &u) {
		return ErrPageAccount
	}
	return nil
}

// OwnsPages reports whether an account owns a page in some spaces. An import gives each page to the author that the file
// names, who can be a person with comments of their own.
func (g *Edge) OwnsPages(ctx context.Context, id domain.ID, spaces SpaceSet) (bool, error) {
	isPage := func(p domain.FeedPost) bool { return spaces.Has(p.Post.Space) && g.IsPage(p.Post.ID) }
	for page, more := (domain.Page{Limit: domain.MaxLimit}), true; more; more = page.After != "" {
		own, err := g.Services.Query.OwnPosts(ctx, id, 0, page)
		if err != nil {
			return false, domain.Wrap("edge.OwnsPages", err)
		}
		if slices.ContainsFunc(own.Posts, isPage) {
			return true, nil
		}
		page.After = own.Next
	}
	return false, nil
}

// StaffLink returns where staff see a post or a comment in its context. For a comment on a page, that is the page
// itself. post is ignored for a post.
func (g *Edge) StaffLink(ctx context.Context, kind domain.ItemKind, item, post domain.ID) string {
	if kind != domain.KindComment {
		if g.IsPage(item) {
			return PagesPath + "/" + item.String()
		}
		return domain.ItemPath(kind, item, post)
	}

	root := g.ThreadOf(post).Root
	if !g.IsPage(root) {
		return domain.ItemPath(kind, item, post)
	}
	if page := g.HostPageForStaff(ctx, post, item); page != nil {
		return page.URL
	}
	return PagesPath + "/" + root.String() + "?comment=" + item.String()
}
