package images

import (
	"context"
	"net/http"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// SetPicture makes the request's body the caller's profile picture, or submits it for review.
func (g *Handlers) SetPicture(c *edge.Call) error {
	file, err := readFile(c)
	if err != nil {
		return err
	}
	u, err := g.setPicture(c, file)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, account.UserOf(u, c.At))
}

// RemoveOwnPicture removes the caller's published and pending profile pictures.
func (g *Handlers) RemoveOwnPicture(c *edge.Call) error {
	return c.NoContent(g.removePicture(c, c.Caller.User))
}

// RemovePicture removes the profile pictures of the user in the path.
func (g *Handlers) RemovePicture(c *edge.Call) error {
	user, err := c.ID("id")
	if err != nil {
		return err
	}
	return c.NoContent(g.removePicture(c, user))
}

// ApprovePicture publishes the pending profile picture in the path.
func (g *Handlers) ApprovePicture(c *edge.Call) error {
	return c.NoContent(g.decidePicture(c, domain.PictureApprove))
}

// RejectPicture deletes the pending profile picture in the path.
func (g *Handlers) RejectPicture(c *edge.Call) error {
	return c.NoContent(g.decidePicture(c, domain.PictureReject))
}

func (g *Handlers) removePicture(c *edge.Call, user domain.ID) (err error) {
	cmd := domain.ChangePicture{User: user, Action: domain.PictureRemove}
	if user != c.Caller.User {
		if cmd.Grounds, err = web.ProfileGrounds(c, user); err != nil {
			return err
		}
	}

	_, err = g.changePicture(c, cmd)
	return err
}

// decidePicture takes the upload from the path, so that a moderator cannot approve a picture that has replaced the one
// that they saw.
func (g *Handlers) decidePicture(c *edge.Call, action domain.PictureAction) error {
	user, err := c.ID("id")
	if err != nil {
		return err
	}
	upload, err := c.ID("image")
	if err == nil && action == domain.PictureApprove {
		err = g.checkNotBlocked(c, upload)
	}
	if err == nil {
		_, err = g.changePicture(c, domain.ChangePicture{User: user, Action: action, Upload: upload})
	}
	return err
}

// checkNotBlocked returns a Conflict for a pending picture that would stay hidden after its approval.
func (g *Handlers) checkNotBlocked(c *edge.Call, id domain.ID) error {
	const op = "images.checkNotBlocked"
	upload, err := g.Services.Images.ImageUpload(c.Context(), id)
	if domain.KindOf(err) == domain.NotFound || (err == nil && !upload.Use.Profile) {
		return nil // the users service reports that it is not pending
	} else if err != nil {
		return domain.Wrap(op, err)
	}
	now := []domain.Image{upload.Image}
	if err := g.Services.ImageMatcher.MatchImages(c.Context(), upload.Space, now); err != nil {
		return domain.Wrap(op, err)
	}
	for _, m := range now[0].Matches {
		if blockedSinceUpload(&upload.Image, m) {
			return domain.Errorf(domain.Conflict,
				"A similar image was blocked after this upload. To approve the picture, ask the user to send it again.")
		}
	}
	return nil
}

func (g *Handlers) setPicture(c *edge.Call, file []byte) (domain.User, error) {
	const op = "images.setPicture"
	image, err := c.StoreImage(c.FreshMeta(), file, domain.ImageUse{Profile: true})
	if err != nil {
		return domain.User{}, err
	}
	u, err := g.Services.Users.User(c.Context(), c.Caller.User)
	if err != nil {
		return u, domain.Wrap(op, err)
	}
	cmd := domain.ChangePicture{User: u.ID, Action: domain.PictureSet, Upload: image.Upload}
	held, err := g.needsReview(c, &u, image)
	if held && err == nil {
		cmd.Action = domain.PictureSubmit
		cmd.Ticket, err = g.requestReview(c, &u)
	}
	if err != nil {
		g.deleteUploads(c, u.ID, image.Upload)
		return u, domain.Wrap(op, err)
	}
	return g.changePicture(c, cmd)
}

// needsReview runs the server's rules and hash lists on a picture. It returns Forbidden if they reject it.
func (g *Handlers) needsReview(c *edge.Call, u *domain.User, image domain.Image) (bool, error) {
	verdicts, err := g.Services.Moderation.Judge(c.Context(), c.FreshMeta(), []domain.JudgeText{{
		Text: domain.OutsideText{
			Key:    image.Upload.String(),
			Writer: "profile-picture",
			Name:   u.Name,
			Images: domain.NewImages([]domain.Image{image}),
		},
		Since:     u.CreatedAt,
		Rev:       1,
		Roles:     c.Caller.Roles,
		Anonymous: true,
	}})
	switch {
	case err != nil:
		return false, err
	case verdicts[0].Action == domain.ActionReject:
		return false, domain.Errorf(domain.Forbidden, "This image is not allowed here.")
	case verdicts[0].Action == domain.ActionHold, u.PictureRefused, c.Restricted(domain.SanctionPremoderate),
		slices.ContainsFunc(image.Matches, func(m domain.ImageMatch) bool { return m.Effect() == domain.ActionHold }):
		return true, nil
	}
	activity, err := g.Services.Profiles.Activity(c.Context(), u.ID, func(string) bool { return true }, domain.MaxHistory)
	author := domain.Item{
		AuthorAge: c.At.Sub(u.CreatedAt).Milliseconds(),
		Roles:     c.Caller.Roles,
		Counts:    domain.Counts{Approved: uint32(activity.Posts + activity.Comments)},
	}
	return author.ByNewcomer(), err
}

// requestReview returns an open support ticket of the user's, which puts a picture in the review queue.
func (g *Handlers) requestReview(c *edge.Call, u *domain.User) (domain.ID, error) {
	if id := u.PendingPicture.Ticket; !id.IsZero() {
		if t, err := g.Services.Tickets.Ticket(c.Context(), id); err == nil && t.State == domain.TicketOpen {
			return id, nil
		}
	}
	meta := c.FreshMeta()
	opened, err := g.Services.Tickets.OpenTicket(c.Context(), domain.OpenTicket{
		Meta: meta,
		By:   c.Caller.Principal(),
		ID:   c.NewID(u.ID.Slot(), meta),
		Kind: domain.TicketSupport,
		Text: g.Language(g.LanguageOf(c)).Say("I would like to use a new profile picture."),
	})
	return opened.Ticket.ID, err
}

// changePicture sends a command on the caller's behalf, and cleans up after the picture that it replaces.
func (g *Handlers) changePicture(c *edge.Call, cmd domain.ChangePicture) (domain.User, error) {
	cmd.Meta, cmd.By = c.FreshMeta(), c.Caller.Principal()
	changed, position, err := g.Services.ProfileEdits.ChangePicture(c.Context(), cmd)
	if err != nil {
		return domain.User{}, domain.Wrap("images.changePicture", err)
	}
	c.SetPosition(position)
	c.AwaitVisible(position)
	g.deleteUploads(c, cmd.User, changed.Discarded...)
	if !changed.Settled.IsZero() {
		if err := g.updateTicket(domain.WithoutAudit(c.Context()), c, &cmd, changed.Settled); err != nil {
			g.Log.Info("failed to close the profile picture ticket", "ticket", changed.Settled.String(), "error", err)
		}
	}
	return changed.User, nil
}

// updateTicket tells the other side of a ticket what became of its picture. Only a moderator can close the ticket.
func (g *Handlers) updateTicket(ctx context.Context, c *edge.Call, cmd *domain.ChangePicture, ticket domain.ID) error {
	if cmd.By.ID == cmd.User {
		_, err := g.Services.Tickets.NoteTicket(ctx, domain.NoteTicket{
			Meta:    c.FreshMeta(),
			By:      cmd.By,
			ID:      ticket,
			Text:    g.Language(g.LanguageOf(c)).Say("This picture no longer needs a review."),
			Visible: true,
		})
		return err
	}
	note := "Your profile picture was rejected. You can choose another one."
	if cmd.Action == domain.PictureApprove {
		note = "Your profile picture was approved."
	}
	closed, err := g.Services.Tickets.DecideTicket(ctx, domain.DecideTicket{
		Meta:    c.FreshMeta(),
		By:      cmd.By,
		ID:      ticket,
		Outcome: domain.OutcomeAnswered,
		Note:    note,
		IfMatch: domain.AnyMatch,
	})
	if c.Route.Page {
		c.SetPosition(closed.Position)
	}
	return err
}

// deleteUploads logs a failure, because the cleanup job also deletes pictures that no account refers to.
func (g *Handlers) deleteUploads(c *edge.Call, owner domain.ID, uploads ...domain.ID) {
	if len(uploads) == 0 {
		return
	}
	cmd := domain.DeleteImages{Meta: c.FreshMeta(), Owner: owner, Uploads: uploads}
	if err := g.Services.Images.DeleteImages(domain.WithoutAudit(c.Context()), cmd); err != nil {
		g.Log.Warn("failed to delete a profile picture", "user", owner.String(), "error", err)
	}
}
