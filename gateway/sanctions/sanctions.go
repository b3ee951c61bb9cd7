// Package sanctions serves the API and the pages for warnings, pre-moderation, mutes and bans, and for appeals against
// them. It decides who may apply and lift a sanction.
package sanctions

import (
	"cmp"
	"context"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serve the routes of sanctions.
type Handlers struct{ *web.Web }

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{w} }

func errNotFound() error { return domain.Errorf(domain.NotFound, "Sanction not found.") }

// enterScope makes a sanction's space the request's, and reports whether the caller moderates all that it covers.
func enterScope(c *edge.Call, s *domain.Sanction) (bool, error) {
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil || s.Space == domain.FirstSpace || !moderated.Has(s.Space) {
		return moderated.All, err
	}
	return true, c.SelectSpace(s.Space)
}

// find returns the sanction in the path, if the caller moderates its scope or is its author. staff tells the former.
func (g *Handlers) find(c *edge.Call) (s domain.Sanction, staff bool, err error) {
	id, err := c.ID("id")
	if err != nil {
		return s, false, err
	}
	if s, err = g.Services.Sanctions.Sanction(c.Context(), id); err == nil {
		staff, err = enterScope(c, &s)
	}
	if err == nil && !staff && s.Author != c.Caller.User {
		err = errNotFound()
	}
	return s, staff, domain.Wrap("sanctions.find", err)
}

// findAsStaff is find for a route that is only for moderators.
func (g *Handlers) findAsStaff(c *edge.Call) (domain.Sanction, error) {
	s, staff, err := g.find(c)
	if err == nil && !staff {
		err = errNotFound()
	}
	return s, err
}

// checkAccount checks that the caller may apply a sanction to its account, and notes whether that owns pages.
func (g *Handlers) checkAccount(c *edge.Call, s *domain.Sanction) error {
	u, err := g.Services.Users.User(c.Context(), s.Author)
	if err != nil {
		return err
	}
	member, err := c.CheckSanctionRank(&u, s.Space)
	switch {
	case err != nil:
		return err
	case !member && s.Ticket.IsZero(): // the notification would reveal a private space to a stranger
		return domain.InvalidField("user", "This user is not a member of the space.")
	case u.Removed && s.Removal.State == 0 && s.Kind < domain.SanctionMute:
		return domain.InvalidField("user", "This account was deleted.")
	case s.Removal.State != 0:
		s.Removal.OwnsPages, err = g.OwnsPages(c.Context(), s.Author, spacesOf(s.Space, s.ServerWide))
	}
	return err
}

// spacesOf returns the spaces that a sanction covers.
func spacesOf(space string, serverWide bool) edge.SpaceSet {
	if serverWide {
		return edge.SpaceSet{All: true}
	}
	return edge.SpaceSet{Spaces: []string{space}}
}

// apply creates a sanction on the caller's behalf. policy is the ID of the policy that it cites, or empty.
func (g *Handlers) apply(c *edge.Call, s domain.Sanction, policy string) (none domain.Sanction, err error) {
	const op = "sanctions.apply"
	if staff, err := enterScope(c, &s); err != nil || !staff {
		return none, cmp.Or(err, domain.Errorf(domain.Forbidden, ""))
	}
	meta, err := c.Meta()
	if err != nil {
		return none, err
	}
	if s.Policy, err = c.Cite(s.Space, policy, &s.Reason); err != nil {
		return none, err
	}
	if s.External {
		s.Author = externalAuthor(s.Space, s.ExternalID)
	}
	s.ID = c.NewID(s.Author.Slot(), meta)
	s.By = c.Caller.User
	s.CreatedAt = meta.At
	if err = s.Validate(); err == nil && !s.External {
		err = g.checkAccount(c, &s)
	}
	if err != nil {
		return none, domain.Wrap(op, err)
	}
	audit(c, &s)
	c.AuditTarget("sanction", s.ID.String())
	s, err = g.Services.Sanctions.ApplySanction(c.Context(), domain.ApplySanction{Meta: meta, Sanction: s})
	return g.applied(c, s), domain.Wrap(op, err)
}

func externalAuthor(space, id string) domain.ID {
	return (&domain.OutsideText{Space: space, Writer: id}).Author().ID
}

// lift ends a sanction whose scope the caller moderates. cmd says whether to restore content.
func (g *Handlers) lift(c *edge.Call, s domain.Sanction, cmd domain.LiftSanction) (none domain.Sanction, err error) {
	const op = "sanctions.lift"
	if cmd.Meta, err = c.Meta(); err != nil {
		return none, err
	}
	// An operator may lift their own automatic sanction, because there may be nobody else who could.
	if !s.External && !(s.Automatic && c.Self().Roles.Has(domain.RoleOperator)) {
		u, err := g.Services.Users.User(c.Context(), s.Author)
		if err == nil {
			_, err = c.CheckSanctionRank(&u, s.Space)
		}
		if err != nil && domain.KindOf(err) != domain.NotFound {
			return none, domain.Wrap(op, err)
		}
	}
	audit(c, &s)
	cmd.ID = s.ID
	cmd.By = c.Caller.User
	s, err = g.Services.Sanctions.LiftSanction(c.Context(), cmd)
	return g.applied(c, s), domain.Wrap(op, err)
}

func audit(c *edge.Call, s *domain.Sanction) {
	c.AuditPerson(s.Author)
	c.AuditDetail("kind", s.Kind.String())
	if !s.Until.IsZero() {
		c.AuditDetail("until", s.Until.UTC().Format(time.RFC3339))
	}
	if s.Removal.State != 0 {
		c.AuditDetail("removeContent", "true")
	}
}

// A change reaches the read model through two event logs, so its position in neither tells when it has arrived.
const (
	readModelWait = 2 * time.Second
	readModelPoll = 2 * time.Millisecond
)

// applied waits until this node enforces and lists a changed sanction, and returns it. The change is committed, so a
// timeout is no error.
func (g *Handlers) applied(c *edge.Call, s domain.Sanction) domain.Sanction {
	if s.Suspends() {
		g.RoleChanged(s.Author)
	}
	ctx, cancel := context.WithTimeout(c.Context(), readModelWait)
	defer cancel()
	for ctx.Err() == nil {
		if have, err := g.Services.SanctionLists.SanctionVersion(ctx, s.ID); err != nil || have >= s.Version {
			break
		}
		time.Sleep(readModelPoll)
	}
	return s
}

// appeal opens a ticket against a sanction. The account appeals itself, and a moderator for an external author.
func (g *Handlers) appeal(c *edge.Call, s *domain.Sanction, text string) (none domain.TicketChange, err error) {
	by := c.Caller.Principal()
	switch {
	case s.External:
		by = domain.Principal{ID: s.Author, Name: s.ExternalID}
	case s.Author != by.ID:
		return none, domain.CodeNotAuthor.Errorf("Only the author can appeal.")
	}
	if !s.Active(c.At) && s.Removal.State != domain.ContentRemoved {
		return none, domain.CodeNothingToAppeal.Errorf("This sanction has already ended.")
	}
	if err := domain.CheckTicketText("text", text); err != nil {
		return none, err
	}

	space, err := g.appealQueue(c, s)
	if err != nil {
		return none, err
	}
	meta, err := c.Meta()
	if err != nil {
		return none, err
	}
	made, err := g.Services.Tickets.OpenTicket(c.Context(), domain.OpenTicket{
		Meta:     meta,
		By:       by,
		ID:       c.NewID(s.Author.Slot(), meta),
		Kind:     domain.TicketAppeal,
		Author:   s.Author,
		Text:     text,
		Space:    space,
		Sanction: s.ID,
		OriginBy: s.By,
	})
	if err == nil {
		c.SetPosition(made.Position)
	}
	return made, domain.Wrap("sanctions.appeal", err)
}

// appealQueue returns the space whose moderators decide an appeal. That of a space's operator or of server staff goes
// to the server's queue, because the space's moderators rank below them, and may have been appointed by them.
func (g *Handlers) appealQueue(c *edge.Call, s *domain.Sanction) (string, error) {
	if s.External {
		return s.Space, nil
	}
	u, err := g.Services.Users.User(c.Context(), s.Author)
	if err != nil {
		return "", err
	}
	there, _, err := g.RankIn(c.Context(), &u, s.Space)
	if u.Roles.Moderates() || there.Roles.Has(domain.RoleOperator) {
		return domain.FirstSpace, err
	}
	return s.Space, err
}

// active returns a page of the active sanctions in the request's space, or on the whole server.
func (g *Handlers) active(c *edge.Call) (found domain.SanctionPage, page domain.Page, err error) {
	scope := "sanctions/" + c.Slug()
	if page, err = c.Page(scope); err != nil {
		return found, page, err
	}
	filter := domain.SanctionFilter{At: c.At, Space: c.Slug()}
	found, err = g.Services.SanctionLists.ActiveSanctions(c.Context(), filter, page)
	found.Next = c.Next(scope, found.Next)
	return found, page, domain.Wrap("sanctions.active", err)
}

// endAfter returns the end of a sanction that lasts some hours.
func endAfter(now time.Time, hours float64) (time.Time, error) {
	if !(hours > 0 && hours <= domain.MaxSuspension.Hours()) {
		return now, domain.InvalidField("hours", "The duration must be more than 0 hours and at most ten years.")
	}
	return now.Add(max(time.Duration(hours*float64(time.Hour)).Round(time.Millisecond), time.Millisecond)), nil
}
