package account

import (
	"cmp"
	"net/http"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// WriteBio stores a bio on the caller's behalf, without running the rules.
func (g *Handlers) WriteBio(c *edge.Call, cmd domain.SetBio) (domain.User, error) {
	cmd.By = c.Caller.Principal()
	u, pos, err := g.Services.ProfileEdits.SetBio(c.Context(), cmd)
	if err != nil {
		return u, domain.Wrap("account.WriteBio", err)
	}
	c.SetPosition(pos)
	c.AwaitVisible(pos)
	return u, nil
}

// checkBio runs the rules on a new bio. It returns why a moderator must review it, or Invalid if a rule rejects it.
func (g *Handlers) checkBio(c *edge.Call, u domain.User, bio string) (held profileHold, err error) {
	if err := domain.CheckBio(bio); err != nil || bio == "" || bio == u.Bio {
		return held, err
	}
	if held, err = g.judgeProfileField(c, u, "bio", bio); held.why == "" && c.Restricted(domain.SanctionPremoderate) {
		held.why = "This account’s content needs approval."
	}
	return held, err
}

// latestBio returns the bio that a user has saved last, which may be held.
func latestBio(u *domain.User) string { return cmp.Or(u.BioReview.Pending, u.Bio) }

// setBio changes the caller's bio, or submits it for review.
func (g *Handlers) setBio(c *edge.Call, meta domain.Meta, bio string) (domain.User, error) {
	bio = strings.TrimSpace(strings.ReplaceAll(bio, "\r\n", "\n"))
	u, err := g.Services.Users.User(c.Context(), c.Caller.User)
	if err != nil || latestBio(&u) == bio {
		return u, domain.Wrap("account.setBio", err)
	}
	cmd := domain.SetBio{Meta: meta, User: u.ID, Bio: bio}
	held, err := g.checkBio(c, u, bio)
	if err != nil {
		return u, err
	}
	if held.why != "" {
		cmd.Ticket = c.NewID(u.ID.Slot(), meta)
		cmd.Reason = held.why
		cmd.Crisis = held.crisis
	}
	return g.WriteBio(c, cmd)
}

// SetBio changes the caller's bio.
func (g *Handlers) SetBio(c *edge.Call) error {
	var in api.BioChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	u, err := g.setBio(c, meta, in.Bio)
	if err != nil {
		return err
	}
	return c.Reply(200, UserOf(u, c.At))
}

// profileForm is the data of the Edit profile page.
type profileForm struct {
	Name, Handle, Bio string
	BioHeld           bool
	Helpline          string // a URL, if the held bio states an intent to self-harm

	Picture, PendingPicture domain.ID
	CanUpload               bool
}

// EditProfilePage shows the forms for the caller's display name, bio and picture.
func (g *Handlers) EditProfilePage(c *edge.Call) error {
	return g.ShowEditProfile(c, http.StatusOK, nil)
}

// ShowEditProfile renders the Edit profile page. The fields show what the request has sent, or else the saved values.
func (g *Handlers) ShowEditProfile(c *edge.Call, status int, f *web.FormErrors) error {
	u, err := g.Services.Users.User(c.Context(), c.Caller.User)
	sent := c.Sent != nil && c.Sent.Values.Has("name")
	if err != nil && !sent { // what was typed must not be lost
		return domain.Wrap("account.ShowEditProfile", err)
	}
	form := profileForm{
		Name:           u.Name,
		Handle:         c.Caller.Handle,
		Bio:            latestBio(&u),
		Picture:        u.Picture,
		PendingPicture: u.PendingPicture.Upload,
		CanUpload:      c.OffersImageUploads(nil),
		BioHeld:        u.BioReview.Pending != "",
	}
	if u.BioReview.Crisis {
		form.Helpline = g.Site().HelplineURL()
	}
	if sent {
		form.Name, form.Bio = c.Sent.Get("name"), c.Sent.Get("bio")
	}
	return g.Render(c, status, "edit_profile.html",
		web.View{
			Title:  "Edit profile",
			Tab:    "dashboard",
			Errors: f,
			Data:   form,
			Assets: []string{"profile.css", "picture_form.js"},
		})
}

// EditProfileForm saves the caller's display name and bio, and shows their profile.
func (g *Handlers) EditProfileForm(c *edge.Call, f *edge.Form) error {
	form := profileForm{Name: f.Get("name"), Bio: f.Get("bio")}
	u, err := g.setBio(c, c.FreshMeta(), form.Bio) // both changes are idempotent, so the form's key is not used
	renames := err == nil && form.Name != u.Name
	if renames {
		u, err = g.rename(c, c.FreshMeta(), form.Name)
	}
	switch {
	case err != nil:
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.ShowEditProfile(c, status, faults)
		})
	case renames && u.Wish.Name != "" && !u.BioReview.Crisis:
		return web.RedirectWithFlash(c, "/account", "name-waits")
	case u.BioReview.Pending != "":
		return web.RedirectWithFlash(c, "/account/profile", "profile-saved")
	case u.Handle == "":
		return web.RedirectWithFlash(c, "/account", "profile-saved")
	}
	return web.RedirectWithFlash(c, "/u/"+u.Handle, "profile-saved")
}
