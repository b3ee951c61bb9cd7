package notifications

import (
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const settingsPath = "/account/notifications"

// staffCategories are the email categories about tickets, which only moderators get.
const staffCategories = domain.EmailTickets | domain.EmailHeld

// setting is one category of an [api.EmailSettings].
type setting struct {
	Name     string // of the JSON and form field
	Label    string
	Mode     *string
	category domain.EmailCategories
}

func settingsIn(s *api.EmailSettings) []setting {
	return []setting{
		{"replies", "Replies to your posts and comments", &s.Replies, domain.EmailReplies},
		{"mentions", "Mentions of your handle", &s.Mentions, domain.EmailMentions},
		{"threads", "New comments in topics you follow", &s.Threads, domain.EmailThreads},
		{"spaces", "New posts and comments in categories and on sites you follow", &s.Spaces, domain.EmailSpaces},
		{"decisions", "Moderation decisions and replies from moderators", &s.Decisions, domain.EmailDecisions},
		{"tickets", "Urgent tickets in the review queue", &s.Tickets, domain.EmailTickets},
		{"held", "Posts and comments that are held for review", &s.Held, domain.EmailHeld},
	}
}

// labelOf returns a setting's label. A server without a forum has pages instead of topics.
func (g *Handlers) labelOf(c *edge.Call, f setting) string {
	switch {
	case g.HasForum(c.Context()):
	case f.category == domain.EmailThreads:
		return "New comments on pages you follow"
	case f.category == domain.EmailSpaces:
		return "New comments on sites you follow"
	}
	return f.Label
}

// SettingsOf converts email settings to their JSON form.
func SettingsOf(s domain.EmailSettings) *api.EmailSettings {
	out := &api.EmailSettings{Language: s.Language}
	for _, f := range settingsIn(out) {
		switch {
		case s.Immediate&f.category != 0:
			*f.Mode = api.EmailImmediate
		case s.Daily&f.category != 0:
			*f.Mode = api.EmailDaily
		default:
			*f.Mode = api.EmailOff
		}
	}
	return out
}

// GetSettings returns the caller's email settings.
func (g *Handlers) GetSettings(c *edge.Call) error {
	u, err := g.Services.Users.User(c.Context(), c.Caller.User)
	if err != nil {
		return domain.Wrap("gateway.GetSettings", err)
	}
	return c.Reply(200, SettingsOf(u.Emails))
}

// PatchSettings changes the email settings that the request names.
func (g *Handlers) PatchSettings(c *edge.Call) error {
	var in api.EmailSettings
	if err := c.JSON(&in); err != nil {
		return err
	}
	now, err := g.changeSettings(c, &in)
	if err != nil {
		return err
	}
	return c.Reply(200, SettingsOf(now))
}

// ParseSettings converts email settings from their JSON form. off are the categories that they turn off.
func ParseSettings(in *api.EmailSettings) (to domain.EmailSettings, off domain.EmailCategories, faults domain.Fields) {
	to.Language = in.Language
	for _, f := range settingsIn(in) {
		switch *f.Mode {
		case "":
		case api.EmailImmediate:
			to.Immediate |= f.category
		case api.EmailDaily:
			to.Daily |= f.category
		case api.EmailOff:
			off |= f.category
		default:
			faults.Add(f.Name, "The value must be immediate, daily or off.")
		}
	}
	return to, off, faults
}

func (g *Handlers) changeSettings(c *edge.Call, in *api.EmailSettings) (now domain.EmailSettings, err error) {
	to, off, faults := ParseSettings(in)
	cmd := domain.ChangeEmailSettings{User: c.Caller.User, To: to, Off: off}
	if in.Language != "" && g.Language(in.Language).Code() != in.Language {
		faults.Add("language", "This site is not available in this language.")
	}
	if err := faults.Err(); err != nil {
		return now, err
	}
	if cmd.Meta, err = c.Meta(); err != nil {
		return now, err
	}
	now, err = g.Services.Notifications.ChangeEmailSettings(c.Context(), cmd)
	return now, domain.Wrap("gateway.changeSettings", err)
}

type settingsView struct {
	Settings  []settingView
	Follows   []api.Follow
	Address   string // empty: the account has none
	Verified  bool
	Available bool // the site sends notification emails
}

type settingView struct{ Name, Label, Mode string }

// SettingsPage shows the caller's email settings and followed threads.
func (g *Handlers) SettingsPage(c *edge.Call) error {
	u, err := g.Services.Users.User(c.Context(), c.Caller.User)
	if err != nil {
		return domain.Wrap("gateway.SettingsPage", err)
	}
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return err
	}
	v := settingsView{Verified: u.Verified, Available: g.mailer != nil}
	if account.HasMailbox(u.Email) {
		v.Address = u.Email
	}
	for _, f := range settingsIn(SettingsOf(u.Emails)) {
		f.Label = g.labelOf(c, f)
		if f.category&staffCategories == 0 || moderated.Any() {
			v.Settings = append(v.Settings, settingView{f.Name, f.Label, *f.Mode})
		}
	}
	if v.Follows, err = FollowedThreads(c); err != nil {
		return err
	}
	return g.Render(c, http.StatusOK, "email_settings.html", web.View{Title: "Notification settings", Data: &v})
}

// SettingsForm saves the email settings. Emails use the language in which the form was shown.
func (g *Handlers) SettingsForm(c *edge.Call, form *edge.Form) error {
	in := api.EmailSettings{Language: g.LanguageOf(c)}
	for _, f := range settingsIn(&in) {
		*f.Mode = form.Get(f.Name)
	}
	if _, err := g.changeSettings(c, &in); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, settingsPath, "edited")
}

// UnfollowForm removes a thread from the list on the settings page.
func (g *Handlers) UnfollowForm(c *edge.Call, form *edge.Form) error {
	post, err := domain.ParseID(form.Get("post"))
	if err == nil {
		err = c.Unfollow(post)
	}
	if err != nil {
		return err
	}
	return web.RedirectWithFlash(c, settingsPath, "edited")
}
