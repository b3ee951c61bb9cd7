package people

import (
	"log/slog"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
)

// personOf returns an account as the caller may see it. Only operators see its email address and two-factor status.
func personOf(c *edge.Call, u *domain.User) api.Person {
	p := api.Person{
		ID:             u.ID,
		Name:           u.Name,
		Roles:          u.Roles.Names(),
		CreatedAt:      u.CreatedAt.UTC(),
		Verified:       u.Verified,
		Handle:         u.Handle,
		Picture:        u.Picture,
		PendingPicture: u.PendingPicture.Upload,
		Approval:       u.SignUpReview.State,
		Disabled:       u.Disabled,
		Removed:        u.Removed,
		WantedName:     u.Wish.Name,
		Suspension:     account.SuspensionOf(u, c.At),
	}
	if c.IsOperator() {
		p.Email = u.Email
		p.TwoFactor = u.Methods.MultiFactor()
	}
	return p
}

// parseFilter reads the filter of a user list from the query. who is "staff", "suspended", "deleted", or empty for all
// users.
func parseFilter(c *edge.Call) (f domain.PeopleFilter, who string, err error) {
	if f.Text, err = c.Query("q"); err != nil {
		return f, "", err
	}
	if f.Text = strings.TrimSpace(f.Text); len(f.Text) > domain.MaxSearch {
		return f, "", domain.InvalidField("q", "The search query must be at most %d bytes.", domain.MaxSearch)
	}
	f.Emails = c.IsOperator()
	if email, err := account.NormalizeEmail(f.Text); err == nil && f.Emails { // match the stored form of the domain
		f.Text = email
	}
	if who, err = c.Query("who"); err != nil {
		return f, "", err
	}
	switch who {
	case "":
	case "staff":
		f.Role = domain.RoleModerator | domain.RoleOperator
	case "suspended":
		f.Suspended = c.At
	case "deleted":
		if !c.IsOperator() {
			return f, "", domain.Errorf(domain.Forbidden, "")
		}
		f.Deleted = true
	default:
		return f, "", domain.InvalidField("who", "The who parameter must be staff, suspended or deleted, or be omitted.")
	}
	return f, who, nil
}

// find returns the page of users that a filter and the request's cursor select.
func (g *Handlers) find(c *edge.Call, f domain.PeopleFilter,
	who string) (found domain.PeoplePage, p domain.Page, err error) {
	scope := "people/" + who + "/" + f.Text
	if f.Order != domain.PeopleNewest {
		scope = sortNames[f.Order] + "/" + scope
	}
	if p, err = c.Page(scope); err != nil {
		return found, p, err
	}
	found, err = g.Services.Query.People(c.Context(), f, p)
	if err == nil && f.Emails && who == "" && found.Next == "" {
		g.addGuestsWithEmail(c, &found, f.Text)
	}
	found.Next = c.Next(scope, found.Next)
	return found, p, domain.Wrap("gateway.people", err)
}

// List searches users by part of their name or, for operators, of their email address.
func (g *Handlers) List(c *edge.Call) error {
	f, who, err := parseFilter(c)
	if err != nil {
		return err
	}
	found, _, err := g.find(c, f, who)
	if err != nil {
		return err
	}
	out := api.List[api.Person]{Items: make([]api.Person, len(found.People)), Next: found.Next}
	for i := range found.People {
		if out.Items[i], err = g.personWithErasure(c, &found.People[i]); err != nil {
			return err
		}
	}
	return c.Reply(200, &out)
}

// Get returns an account and its log.
func (g *Handlers) Get(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	u, err := g.Services.Users.User(c.Context(), id)
	if err != nil {
		return domain.Wrap("gateway.person", err)
	}
	out, err := g.personWithErasure(c, &u)
	if err != nil {
		return err
	}
	out.Log, err = g.Services.Users.AccountLog(c.Context(), id)
	if _, err = tolerateUnavailable(err); err != nil {
		return domain.Wrap("gateway.person", err)
	}
	return c.Reply(200, &out)
}

// tolerateUnavailable reports whether an optional read succeeded, and drops Unavailable errors. An unreachable shard
// must not hide the rest of a user's data.
func tolerateUnavailable(err error) (bool, error) {
	if domain.KindOf(err) == domain.Unavailable {
		return false, nil
	}
	return err == nil, err
}

// suspend suspends a user or, if cmd.Until is zero, lifts the suspension.
func (g *Handlers) suspend(c *edge.Call, cmd domain.Suspend) (domain.User, error) {
	cmd.By = c.Caller.Principal()
	cmd.Policy = c.CitedBy(domain.FirstSpace, cmd.Reason)
	u, err := g.Services.Users.Suspend(c.Context(), cmd)
	if err != nil {
		return u, domain.Wrap("gateway.suspend", err)
	}
	g.RoleChanged(u.ID)
	_ = g.Services.Sanctions.FollowSuspension(c.Context(), u, c.At) // after a failure, the event does the same
	event := "suspension ended"
	until := ""
	if !cmd.Until.IsZero() {
		event = "suspended"
		until = cmd.Until.UTC().Format(time.RFC3339)
		g.account.TellSuspended(c, u)
	}
	g.Audit(c, slog.LevelWarn, event, u.ID, slog.String("by", c.Caller.User.String()), slog.String("until", until))
	return u, nil
}

// Suspend prevents a user from posting until a given time.
func (g *Handlers) Suspend(c *edge.Call) error {
	var in struct {
		Until  time.Time `json:"until"`
		Reason string    `json:"reason"`
	}
	id, meta, err := c.Command(&in)
	if err != nil {
		return err
	}
	in.Until = in.Until.UTC().Truncate(time.Millisecond)
	if err := domain.CheckSuspension(in.Until, c.At, in.Reason); err != nil {
		return err
	}
	return g.personResponder(c)(g.suspend(c, domain.Suspend{Meta: meta, User: id, Until: in.Until, Reason: in.Reason}))
}

// Unsuspend lifts a user's suspension.
func (g *Handlers) Unsuspend(c *edge.Call) error {
	id, meta, err := c.Command(nil)
	if err != nil {
		return err
	}
	return g.personResponder(c)(g.suspend(c, domain.Suspend{Meta: meta, User: id}))
}

// personResponder returns a function that sends the changed user as the response, or passes on the error.
func (g *Handlers) personResponder(c *edge.Call) func(domain.User, error) error {
	return func(u domain.User, err error) error {
		if err != nil {
			return err
		}
		return c.Reply(200, personOf(c, &u))
	}
}

// Name sets a user's display name, or resets it to a generated one if the request has none.
func (g *Handlers) Name(c *edge.Call) error {
	var in struct {
		Name string `json:"name"`
	}
	id, meta, err := c.Command(&in)
	if err != nil {
		return err
	}
	return g.personResponder(c)(g.rename(c, domain.GiveName{Meta: meta, User: id, Name: in.Name}))
}

// rename sets a user's display name, which is generated if cmd.Name is empty, and resolves any pending name request.
func (g *Handlers) rename(c *edge.Call, cmd domain.GiveName) (domain.User, error) {
	cmd.By = c.Caller.Principal()
	if cmd.Name == "" {
		cmd.Name = domain.PlainName(cmd.User)
	}
	before, err := g.Services.Users.User(c.Context(), cmd.User)
	if err != nil {
		return before, domain.Wrap("gateway.giveName", err)
	}
	u, err := g.Services.Users.GiveName(c.Context(), cmd)
	if err != nil {
		return u, domain.Wrap("gateway.giveName", err)
	}
	g.closeNameTicket(c, before.Wish, u.Name)
	g.RoleChanged(u.ID)
	g.Audit(c, slog.LevelInfo, "renamed by a moderator", u.ID, slog.String("by", c.Caller.User.String()))
	return u, nil
}

// closeNameTicket closes the ticket of a requested display name. If another moderator has claimed the ticket, it stays
// open for them.
func (g *Handlers) closeNameTicket(c *edge.Call, wish domain.NameWish, name string) {
	if wish.Ticket.IsZero() {
		return
	}
	note := "Your name is now “" + name + "”."
	if name != wish.Name {
		note = "You cannot use the name “" + wish.Name + "” here. You can choose another one."
	}
	done, err := g.Services.Tickets.DecideTicket(c.Context(), domain.DecideTicket{
		Meta:    c.FreshMeta(),
		By:      c.Caller.Principal(),
		ID:      wish.Ticket,
		Outcome: domain.OutcomeAnswered,
		Note:    note,
		IfMatch: domain.AnyMatch,
	})
	if err != nil {
		g.Log.Info("failed to close the display name ticket", "ticket", wish.Ticket.String(), "error", err.Error())
		return
	}
	if c.Route.Page {
		c.SetPosition(done.Position)
	}
}

// Link creates a password reset link that the operator can pass on to the user.
func (g *Handlers) Link(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	link, err := g.account.NewPasswordLink(c, id)
	return c.Respond(&link, err)
}

// EndSessions signs a user out everywhere.
func (g *Handlers) EndSessions(c *edge.Call) error {
	id, err := c.ID("id")
	if err == nil {
		err = g.endSessions(c, id)
	}
	if err == nil {
		c.SetStatusCode(204)
	}
	return err
}

func (g *Handlers) endSessions(c *edge.Call, id domain.ID) error {
	const op = "gateway.endSessions"
	if _, err := g.Services.Users.User(c.Context(), id); err != nil {
		return domain.Wrap(op, err)
	}
	err := g.Services.Users.EndSession(c.Context(), domain.EndSession{
		Meta: c.RetryMeta(),
		User: id,
		By:   c.Caller.Principal(),
	})
	if err != nil {
		return domain.Wrap(op, err)
	}
	g.Revoke(id, domain.ID{}, c.At)
	g.Audit(c, slog.LevelWarn, "sessions ended", id, slog.String("by", c.Caller.User.String()))
	return nil
}
