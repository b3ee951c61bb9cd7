package people

import (
	"net/http"
	"slices"
	"strconv"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// maxTicketsShown is the number of tickets about a user that their page lists.
const maxTicketsShown = 10

// personView is the data of an account's page for staff.
type personView struct {
	api.Person
	Items       domain.AuthorItems
	Record      domain.AuthorRecord
	Strikes     []domain.StrikeRecord
	Tickets     []domain.Ticket
	MoreAbout   bool // there are more tickets than are listed
	Sessions    int
	IsOperator  bool // the viewer is an operator
	Manages     bool // the viewer may suspend and rename this user
	Deletes     bool // the viewer is offered to delete the account, or the content that it has left
	KeepsImages bool // content that stays after the deletion has its images
	Stopped     bool // the erasure of its content waits for a retry
	Self        bool
	Here        string
	CanMail     bool
	Link        *api.PasswordLink // a reset link that was just created
	Reason      string            // the form's current value
	Lengths     []suspensionLength
	Sanctions   *web.SanctionPanel   // nil: the cluster has only suspensions
	Linked      []api.LinkedIdentity // shown to operators
	Partial     bool                 // some of the data is currently unavailable

	AuthorPanel             *web.AuthorPanel
	Profile                 *web.ProfileReview
	Picture, PendingPicture *web.PictureReview // nil if there is none, or if the viewer cannot manage the account
}

// suspensionLength is a duration that the suspension form offers.
type suspensionLength struct {
	Days int
	Text string
}

var suspensionLengths = []suspensionLength{{1, "1 day"}, {3, "3 days"}, {7, "1 week"}, {30, "30 days"}, {90, "90 days"}, {365, "1 year"}}

// Decided returns the latest decision about an item, or nil.
func (p *personView) Decided(subject domain.ID) *domain.Decision {
	for i := range p.Record.Decisions {
		if p.Record.Decisions[i].Subject == subject {
			return &p.Record.Decisions[i]
		}
	}
	return nil
}

// Wisher returns the user for the template that reviews a requested display name.
func (p *personView) Wisher() *api.Person { return &p.Person }

// Has reports whether the person has a role.
func (p *personView) Has(role string) bool {
	return slices.Contains(p.Roles, role)
}

func (g *Handlers) PersonPage(c *edge.Call) error {
	return g.showPerson(c, http.StatusOK, personView{}, nil)
}

// showPerson loads the rest of the view, and renders the account's page.
func (g *Handlers) showPerson(c *edge.Call, status int, out personView, f *web.FormErrors) error {
	const op = "gateway.showPerson"
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	u, err := g.Services.Users.User(c.Context(), id)
	if err != nil {
		return domain.Wrap(op, err)
	}
	if g.IsPageAccount(c.Context(), &u) {
		return c.SeeOther(edge.PagesPath)
	}
	if out.Person, err = g.personWithErasure(c, &u); err != nil {
		return err
	}
	out.Stopped = out.Erasure != nil && g.erasureStopped(id)
	if !account.HasMailbox(out.Email) {
		out.Email = "" // the placeholder of a guest or an imported author
	}
	out.Approval = g.currentApproval(c, &u)
	out.Lengths = suspensionLengths
	out.Here = "/people/" + id.String()
	out.IsOperator = c.IsOperator()
	out.Self = id == c.Caller.User
	out.CanMail = g.account.CanMail()
	out.Manages = !u.Removed && (out.IsOperator || !u.Roles.Moderates())
	if !u.Removed {
		out.Sanctions = g.SanctionPanelOf(c, id, nil)
		out.AuthorPanel = g.AuthorPanelOf(c, id, domain.FirstSpace, out.Here+"/author")
	}
	out.Profile = web.ProfileReviewOf(c, &u, "/people/"+id.String())
	if out.Manages {
		out.Picture = g.PictureReviewOf(c, id, u.Picture)
		out.PendingPicture = g.PictureReviewOf(c, id, u.PendingPicture.Upload)
	}
	if out.IsOperator {
		if out.Linked, err = g.account.IdentitiesOf(c, id); err != nil {
			return err
		}
	}
	if err := g.addActivity(c, &out); err != nil {
		return domain.Wrap(op, err)
	}
	out.KeepsImages = u.ImagesKept || (!u.Removed && g.HasFormat(domain.Format12))
	out.Deletes = out.IsOperator && !u.Roles.Moderates() &&
		(!u.Removed || len(out.Items.Recent) > 0)

	noticed, err := web.OpenNoticeTicket(c, id, domain.ID{})
	if err != nil {
		return err
	}
	return g.Render(c, status, "person.html", web.View{
		Title:  u.Name,
		Quoted: !u.Removed,
		Errors: f,
		Data:   &out,
		Ground: web.GroundChoiceFor(c, noticed),
	})
}

// allowPartial marks the page as partial if err is not nil. It returns err unless that is Unavailable.
func (p *personView) allowPartial(err error) error {
	ok, err := tolerateUnavailable(err)
	p.Partial = p.Partial || !ok
	return err
}

// markPermanentBans clears the end dates in the view that stand for a permanent ban. The account stores such a ban as a
// long suspension: see [domain.Sanction.SuspensionEnd].
func (g *Handlers) markPermanentBans(c *edge.Call, out *personView) error {
	sanctions, err := g.Services.Sanctions.SanctionsOf(c.Context(), out.ID)
	if err != nil {
		return out.allowPartial(err)
	}
	permanent := func(end time.Time) bool {
		return slices.ContainsFunc(sanctions, func(s domain.Sanction) bool {
			return s.Suspends() && s.Until.IsZero() && s.SuspensionEnd().Equal(end)
		})
	}

	for i := range out.Log {
		if permanent(out.Log[i].Until) {
			out.Log[i].Until = time.Time{}
		}
	}
	if out.Suspension != nil && permanent(out.Suspension.Until) {
		out.Suspension.Until = time.Time{}
	}
	return nil
}

// addActivity adds the user's account log, content, decisions, strikes and tickets and, for operators, their session
// count.
func (g *Handlers) addActivity(c *edge.Call, out *personView) (err error) {
	out.Log, err = g.Services.Users.AccountLog(c.Context(), out.ID)
	if err = out.allowPartial(err); err != nil {
		return err
	}
	if err = g.markPermanentBans(c, out); err != nil {
		return err
	}
	if out.Items, err = g.Services.Query.AuthorItems(c.Context(), out.ID); err != nil {
		return err
	}
	var subjects []domain.ID
	for _, h := range out.Items.Recent {
		subjects = append(subjects, web.ItemID(h))
	}
	out.Record, err = g.Services.Moderation.Record(c.Context(), out.ID, subjects)
	if err = out.allowPartial(err); err != nil {
		return err
	}
	out.Strikes, err = g.StrikeRecords(c, out.ID, edge.SpaceSet{All: true})
	if err = out.allowPartial(err); err != nil {
		return err
	}
	about, err := c.HandledTickets(domain.TicketFilter{Author: out.ID}, domain.Page{Limit: maxTicketsShown})
	if err != nil {
		return err
	}
	out.Tickets = about.Tickets
	out.MoreAbout = about.Next != ""
	if !out.IsOperator {
		return nil
	}
	sessions, err := g.Services.Users.Sessions(c.Context(), out.ID)
	out.Sessions = len(sessions)
	return out.allowPartial(err)
}

// handlePersonForm calls do for a form on an account's page. It redirects with the message done, or shows the page with
// the error.
func (g *Handlers) handlePersonForm(c *edge.Call, done string, do func(f *edge.Form, m domain.Meta,
	id domain.ID) error) error {
	id, f, meta, err := web.ItemCommandForm(c)
	if err != nil {
		return err
	}
	if err := c.CheckPerson(id); err != nil && done != "unsuspended" {
		return err
	}
	if err := do(f, meta, id); err != nil {
		return g.RedisplayForm(c, err, func(status int, fs *web.FormErrors) error {
			return g.showPerson(c, status, personView{Reason: web.Reason(f, "reason")}, fs)
		})
	}
	return web.RedirectWithFlash(c, "/people/"+id.String(), done)
}

// SuspendForm suspends a user for a number of days. If the field is empty, it lifts the suspension.
func (g *Handlers) SuspendForm(c *edge.Call, f *edge.Form) error {
	done := "suspended"
	if f.Get("days") == "" {
		done = "unsuspended"
	}
	return g.handlePersonForm(c, done, func(f *edge.Form, m domain.Meta, id domain.ID) error {
		cmd := domain.Suspend{Meta: m, User: id}
		if text := f.Get("days"); text != "" {
			days, err := strconv.Atoi(text)
			if err != nil || days < 1 || days > int(domain.MaxSuspension/(24*time.Hour)) {
				return domain.InvalidField("days", "Choose a duration.")
			}
			cmd.Until = c.At.Add(time.Duration(days) * 24 * time.Hour)
			cmd.Reason = web.Reason(f, "reason")
			if err := domain.CheckSuspension(cmd.Until, c.At, cmd.Reason); err != nil {
				return err
			}
		}
		_, err := g.suspend(c, cmd)
		return err
	})
}

// NameForm sets a user's display name. Moderators use it to approve or refuse a requested name, or to reset the current
// one.
func (g *Handlers) NameForm(c *edge.Call) error {
	return g.handlePersonForm(c, "renamed", func(f *edge.Form, m domain.Meta, id domain.ID) error {
		_, err := g.rename(c, domain.GiveName{Meta: m, User: id, Name: f.Get("name")})
		return err
	})
}

func (g *Handlers) RolesForm(c *edge.Call) error {
	return g.handlePersonForm(c, "roles", func(f *edge.Form, m domain.Meta, id domain.ID) error {
		roles, err := domain.ParseRoles(f.Values["role"])
		if err != nil {
			return err
		}
		_, err = g.account.GiveRoles(c, domain.SetRoles{Meta: m, User: id, Roles: roles})
		return err
	})
}

// LinkForm creates a password reset link. It shows the link in the response instead of redirecting, because the link is
// not stored.
func (g *Handlers) LinkForm(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	link, err := g.account.NewPasswordLink(c, id)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error {
			return g.showPerson(c, status,
				personView{}, f)
		})
	}
	return g.showPerson(c, http.StatusOK, personView{Link: &link}, nil)
}

func (g *Handlers) SessionsForm(c *edge.Call) error {
	return g.handlePersonForm(c, "signed-out-all", func(_ *edge.Form, _ domain.Meta,
		id domain.ID) error {
		return g.endSessions(c, id)
	})
}

// DisableForm disables or enables an account.
func (g *Handlers) DisableForm(c *edge.Call, f *edge.Form) error {
	done := "disabled"
	disabled := f.Get("disabled") != ""
	if !disabled {
		done = "enabled"
	}
	return g.handlePersonForm(c, done, func(_ *edge.Form, m domain.Meta, id domain.ID) error {
		_, err := g.account.Disable(c, domain.SetDisabled{Meta: m, User: id, Disabled: disabled})
		return err
	})
}
