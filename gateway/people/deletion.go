package people

import (
	"context"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// formPatience is how long the form waits for an erasure before the account's page shows its progress instead.
const formPatience = 2 * time.Second

var errErasureUnfinished = &domain.Error{
	Kind:       domain.Unavailable,
	RetryAfter: 5 * time.Second,
	Msg:        "The account is deleted, but some of its content is not yet. The account's page shows the progress.",
}

// Delete deletes another user's account and, optionally, their content. It succeeds only when all of that is deleted.
func (g *Handlers) Delete(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	var in struct {
		Comments bool `json:"comments"`
		Posts    bool `json:"posts"`
	}
	if err := c.OptionalJSON(&in); err != nil {
		return err
	}

	content := domain.ContentErasure{Comments: in.Comments, Posts: in.Posts}
	if err := g.deletePerson(c, id, content); err != nil {
		return err
	}
	if !g.awaitErasure(c.Context(), id, content) {
		return errErasureUnfinished
	}
	c.SetStatusCode(204)
	return nil
}

// DeleteForm is [Handlers.Delete] for the account's page, except that it does not wait for a long erasure.
func (g *Handlers) DeleteForm(c *edge.Call) error {
	id, f, _, err := web.ItemCommandForm(c)
	if err != nil {
		return err
	}
	if err := c.CheckPerson(id); err != nil {
		return err
	}

	content := domain.ContentErasure{Comments: f.Get("comments") != "", Posts: f.Get("posts") != ""}
	if err := g.deletePerson(c, id, content); err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			return g.showPerson(c, status, personView{}, fs)
		})
	}

	ctx, cancel := context.WithTimeout(c.Context(), formPatience)
	defer cancel()
	done := "person-deleted"
	if !g.awaitErasure(ctx, id, content) {
		done = "person-erasing"
	}
	return web.RedirectWithFlash(c, "/people/"+id.String(), done)
}

// deletePerson deletes the account first, so that a refusal loses no content and the user cannot add more. For an
// account that is deleted already, it starts the erasure of the content that remains.
func (g *Handlers) deletePerson(c *edge.Call, id domain.ID, content domain.ContentErasure) error {
	if err := g.account.DeleteAccountOf(c, id, content); err != nil || !content.Pending() {
		return err
	}

	c.AuditAction("user.delete_content")
	if err := c.AuditNow(); err != nil {
		return err
	}
	return domain.Wrap("people.deletePerson", g.Services.ContentEraser.StartErasure(c.Context(), id, content))
}

// awaitErasure reports whether the content that deletePerson was given is deleted before ctx ends.
func (g *Handlers) awaitErasure(ctx context.Context, id domain.ID, content domain.ContentErasure) bool {
	hasJob := content.Pending()
	return !hasJob || g.Services.ContentEraser.AwaitErasure(ctx, id)
}

// personWithErasure is personOf, with the progress of the account's erasure for operators.
func (g *Handlers) personWithErasure(c *edge.Call, u *domain.User) (api.Person, error) {
	p := personOf(c, u)
	if !u.Erasure.Pending() || !c.IsOperator() {
		return p, nil
	}

	all, err := g.Services.ContentEraser.ContentErasures(c.Context())
	p.Erasure = &domain.ErasureProgress{ContentErasure: u.Erasure}
	if i := slices.IndexFunc(all, func(e domain.ErasureProgress) bool { return e.Account == u.ID }); i >= 0 {
		p.Erasure.Remaining = all[i].Remaining
	}
	return p, domain.Wrap("people.personWithErasure", err)
}

// erasureStopped reports whether an account's erasure waits for an operator to retry it.
func (g *Handlers) erasureStopped(account domain.ID) bool {
	id := domain.ContentErasureJob(account).ID
	return slices.ContainsFunc(g.Services.Jobs.StoppedJobs(), func(job domain.StoppedJob) bool { return job.ID == id })
}
