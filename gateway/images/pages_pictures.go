package images

import (
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const editProfilePath = "/account/profile"

// PictureForm uploads the caller's profile picture.
func (g *Handlers) PictureForm(c *edge.Call, f *edge.Form) error {
	u, err := g.setPicture(c, f.File)
	switch {
	case err != nil:
		// The page has the same status for every refusal, but picture_form.js must convert only unreadable files.
		c.Response.Header.Set("Image-Status", strconv.Itoa(edge.StatusFor(domain.KindOf(err))))
		return g.RedisplayForm(c, edge.ImageFault("file", err), func(status int, faults *web.FormErrors) error {
			return g.account.ShowEditProfile(c, status, faults)
		})
	case !u.PendingPicture.Upload.IsZero():
		return web.RedirectWithFlash(c, editProfilePath, "picture-waits")
	}
	return web.RedirectWithFlash(c, editProfilePath, "picture-saved")
}

// RemoveOwnPictureForm removes the caller's profile pictures.
func (g *Handlers) RemoveOwnPictureForm(c *edge.Call) error {
	if err := g.removePicture(c, c.Caller.User); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, editProfilePath, "picture-removed")
}

// RemovePictureForm removes the profile pictures of the user in the path.
func (g *Handlers) RemovePictureForm(c *edge.Call) error {
	user, err := c.ID("id")
	if err == nil {
		err = g.removePicture(c, user)
	}
	if err != nil {
		return err
	}
	return web.RedirectWithFlash(c, "/people/"+user.String(), "picture-removed")
}

// ApprovePictureForm publishes a pending profile picture.
func (g *Handlers) ApprovePictureForm(c *edge.Call) error {
	return g.decidePictureForm(c, domain.PictureApprove, "picture-approved")
}

// RejectPictureForm deletes a pending profile picture.
func (g *Handlers) RejectPictureForm(c *edge.Call) error {
	return g.decidePictureForm(c, domain.PictureReject, "picture-rejected")
}

func (g *Handlers) decidePictureForm(c *edge.Call, action domain.PictureAction, notice string) error {
	f, err := c.Form()
	if err == nil {
		err = g.decidePicture(c, action)
	}
	if err != nil {
		return err
	}
	if f.Get("from") == "queue" {
		return web.RedirectWithFlash(c, "/queue", notice)
	}
	user, _ := c.ID("id") // decidePicture has checked it
	return web.RedirectWithFlash(c, "/people/"+user.String(), notice)
}
