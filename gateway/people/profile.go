package people

import (
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// profile is an account as the caller may see it.
type profile struct {
	api.Profile
	Spaces   []domain.Space // that the user moderates
	Activity []domain.ActivityItem

	Sanctions *web.SanctionPanel // only for a viewer who moderates a space
	Held      []heldItem         // that the viewer may decide
}

// heldItem is content that waits for a moderator.
type heldItem struct {
	Ticket     domain.ID
	Text       string
	Revision   uint32 // 0 if the item can be decided only on its ticket
	ImageCount int
}

// heldOnProfile is how many held items a profile shows.
const heldOnProfile = 20

func heldItems(c *edge.Call, author domain.ID) (all []heldItem, err error) {
	found, err := c.HandledTickets(domain.TicketFilter{
		Undecided: true,
		Kind:      domain.TicketHeld,
		Author:    author,
	},
		domain.Page{Limit: heldOnProfile})
	for i, item := range found.Items {
		t := &found.Tickets[i]
		text, revision := web.HeldText(item)
		if images := len(web.TicketImages(t, item)); (text != "" || images > 0) && t.Raid == nil {
			all = append(all, heldItem{t.ID, text, revision, images})
		}
	}
	return all, err
}

// readProfile reads the profile of the handle in the path.
func (g *Handlers) readProfile(c *edge.Call) (p profile, err error) {
	u, err := g.visibleUser(c)
	if err != nil {
		return p, err
	}
	activity, err := g.Services.Profiles.ListedActivity(c.Context(), u.ID, activityReader(c, u.ID), domain.MaxHistory)
	if err != nil {
		return p, err
	}
	muted, err := c.Mutes()
	if err != nil {
		return p, err
	}
	p.Activity = activity.Recent
	p.Profile = api.Profile{
		ID:           u.ID,
		Name:         u.Name,
		Handle:       u.Handle,
		Avatar:       web.AvatarURL(u.ID, u.Name),
		CreatedAt:    u.CreatedAt.UTC(),
		Moderator:    u.Roles.Moderates(),
		Muted:        muted.Has(u.ID),
		PostCount:    activity.Posts,
		CommentCount: activity.Comments,
		Truncated:    activity.Truncated,
	}
	if (!u.Disabled && !u.Suspension.Active(c.At)) || (c.Caller != nil && c.Self().Roles.Moderates()) {
		p.Bio = u.Bio
		p.Picture = u.Picture
	}
	p.Spaces, err = c.ModeratedSpaces(u.ID)
	return p, err
}

// activityReader shows authors their own comments on pages.
func activityReader(c *edge.Call, author domain.ID) domain.SpaceReader {
	reader := c.SpaceReader()
	return func(space string) (domain.SpaceAccess, bool) {
		in, reads := reader(space)
		if c.Viewer().ID == author {
			in.Pages = domain.PagesListed
		}
		return in, reads
	}
}

func (g *Handlers) visibleUser(c *edge.Call) (domain.User, error) {
	handle, _ := c.UserValue("handle").(string)
	if domain.CheckHandle(handle) != nil {
		return domain.User{}, edge.NotFound()
	}
	u, err := g.Services.Profiles.UserByHandle(c.Context(), handle)
	if err != nil {
		return u, err
	}
	return u, c.RequireProfile(&u)
}

// GetProfile returns a user's profile.
func (g *Handlers) GetProfile(c *edge.Call) error {
	p, err := g.readProfile(c)
	if err != nil {
		return err
	}
	for _, s := range p.Spaces {
		p.ModeratedSpaces = append(p.ModeratedSpaces, s.Slug)
	}
	for _, item := range p.Activity {
		hit := domain.SearchHit{Comment: item.Comment}
		if item.Comment == nil {
			hit.Post = item.Post
			c.ApplyAutoLock(hit.Post)
		}
		p.Recent = append(p.Recent, edge.HitOf(hit))
	}
	return c.Reply(200, &p.Profile)
}

// ProfilePage shows a user's profile.
func (g *Handlers) ProfilePage(c *edge.Call) error {
	p, err := g.readProfile(c)
	if err != nil {
		return err
	}
	if c.Caller != nil && c.Caller.User != p.ID && c.MayOpen("/moderation/sanctions/new", "") &&
		c.CheckPerson(p.ID) == nil {
		p.Sanctions = g.SanctionPanelOf(c, p.ID, nil)
		if p.Held, err = heldItems(c, p.ID); err != nil {
			return err
		}
	}
	if len(p.Activity) == 0 { // otherwise signing up would be enough to get a name into search engines
		c.Response.Header.Set("X-Robots-Tag", "noindex")
	}

	noticed, err := web.OpenNoticeTicket(c, p.ID, domain.ID{})
	if err != nil {
		return err
	}
	return g.Render(c, http.StatusOK, "profile.html", web.View{
		Title:  p.Name,
		Quoted: true,
		Data:   &p,
		Assets: []string{"profile.css"},
		Ground: web.GroundChoiceFor(c, noticed),
	})
}
