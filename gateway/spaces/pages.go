package spaces

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// listView is the data of the admin area's list of spaces.
type listView struct {
	Spaces []api.Space
	New    api.NewSpace // the form's current values

}

// AdminListPage lists the spaces that the caller moderates, with a form for operators to create one.
func (g *Handlers) AdminListPage(c *edge.Call) error {
	return g.showList(c, http.StatusOK, api.NewSpace{}, nil)
}

func (g *Handlers) showList(c *edge.Call, status int, in api.NewSpace, f *web.FormErrors) error {
	all, err := list(c)
	if err != nil {
		return err
	}
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(s api.Space) bool { return !moderated.Has(s.Slug) })
	return g.Render(c, status, "admin_spaces.html", web.View{
		Title:  "Sites",
		Errors: f,
		Data:   &listView{all, in},
	})
}

// CreateForm creates a space.
func (g *Handlers) CreateForm(c *edge.Call, f *edge.Form) error {
	in := api.NewSpace{
		Slug:    strings.ToLower(strings.TrimSpace(f.Get("slug"))),
		Name:    f.Get("name"),
		Public:  f.Get("public") != "",
		Preset:  f.Get("preset"),
		Purpose: domain.Purpose(f.Get("purpose")),
	}
	space, err := g.create(c, &in)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showList(c, status, in, fs)
		})
	}

	if g.skipsRule(c, &space, in.Preset) { // the presets page names the rule
		return web.RedirectWithFlash(c, web.LinkToSpace(space.Slug)+"/rules/presets#p-"+in.Preset, "space-made")
	}
	return web.RedirectWithFlash(c, firstSetupPage(&in), "space-made")
}

// firstSetupPage is the page on which the setup of a new space continues.
func firstSetupPage(in *api.NewSpace) string {
	if in.Purpose == domain.PurposeComments {
		return "/admin/embed" + web.InSpace(in.Slug)
	}
	return "/admin" + web.InSpace(in.Slug)
}

// LeaveForm removes the caller from a space.
func (g *Handlers) LeaveForm(c *edge.Call) error {
	if _, err := g.setRoles(c, c.Caller.User, 0); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, "/spaces", "space-left")
}

// membersView is the data of a space's members page.
type membersView struct {
	Members []api.SpaceMember
	New     api.NewSpaceMember // the form's current values
}

// MembersPage lists a space's members.
func (g *Handlers) MembersPage(c *edge.Call) error {
	return g.showMembers(c, http.StatusOK, api.NewSpaceMember{}, nil)
}

func (g *Handlers) showMembers(c *edge.Call, status int, in api.NewSpaceMember, f *web.FormErrors) error {
	c.PageSize = domain.MaxLimit
	found, page, err := g.members(c)
	if err != nil {
		return err
	}
	slices.SortStableFunc(found.Items, func(a, b api.SpaceMember) int { // operators, moderators, members
		return cmp.Or(cmp.Compare(b.Role, a.Role), cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)))
	})
	v := web.View{Title: "Members", Tab: "members", Errors: f, Data: &membersView{found.Items, in}}
	web.Links(c, &v, web.LinkToSpace(c.Slug())+"/members", page, found.Next)
	return g.Render(c, status, "space_members.html", v)
}

// MemberForm adds a member, changes their role, or removes them.
func (g *Handlers) MemberForm(c *edge.Call, f *edge.Form) (err error) {
	in := api.NewSpaceMember{Email: f.Get("email"), Role: f.Get("role")}
	done := "noted"
	if in.ID, err = f.ID("id"); err != nil {
		return err
	}
	if f.Get("remove") != "" {
		_, err = g.setRoles(c, in.ID, 0)
		done = "member-removed"
	} else {
		_, err = g.setMember(c, &in)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showMembers(c, status, in, fs)
		})
	}
	if in.ID == c.Caller.User { // the caller may have lost access to the members page
		return web.RedirectWithFlash(c, "/spaces", "noted")
	}
	return web.RedirectWithFlash(c, web.LinkToSpace(c.Slug())+"/members", done)
}
