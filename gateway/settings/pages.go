package settings

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// page holds the values of the site settings form.
type page struct {
	domain.Site
	Domains string               // one per line
	Days    string               // how long to show the announcement
	Lengths []announcementLength // the choices for Days

	QueueFields *queueFields

	AutoLock string // AutoLockDays as it was typed

	SpamRetention       string // SpamRetentionDays as it was typed
	CanDeleteUnreviewed bool

	ClosesWhenPrivate bool
	ProviderDecides   bool // see [edge.Edge.ProviderDecidesSignUps]
	EmbedsComments    bool // on other websites, where visitors can read them unless the forum is private

	Email domain.HealthCheck

	// A server without a forum shows the general settings and the others on two pages.
	Path          string
	General, More bool
}

// announcementLength is a duration that the announcement form offers.
type announcementLength struct{ Days, Text string }

// keepExpiry is the form value that leaves the announcement's expiry unchanged.
const keepExpiry = "keep"

var announcementLengths = []announcementLength{{"", "until you remove it"}, {"1", "for a day"}, {"3", "for three days"},
	{"7", "for a week"}, {"30", "for a month"}}

// SettingsPage shows the site settings form.
func (g *Handlers) SettingsPage(c *edge.Call) error {
	s := *g.Site()
	s.SignUps = g.SignUpSettings()
	if c.Route.Pattern == web.MoreSettingsPath && g.HasForum(c.Context()) {
		return c.SeeOther("/site")
	}
	if blog := g.onlyBlog(c); blog != nil {
		s.AutoLockDays = s.AutoLockDaysIn(blog)
		s.ImageUploads = g.ImageUploads(blog)
	}

	form := page{Site: s, Domains: strings.Join(s.RefusedDomains, "\n")}
	if s.AutoLockDays != 0 {
		form.AutoLock = strconv.Itoa(s.AutoLockDays)
	}
	if s.SpamRetentionDays != 0 {
		form.SpamRetention = strconv.Itoa(s.SpamRetentionDays)
	}
	if !s.Announcement.Until.IsZero() {
		form.Days = keepExpiry
	}
	return g.showSettings(c, http.StatusOK, form, nil)
}

func (g *Handlers) showSettings(c *edge.Call, status int, form page, f *web.FormErrors) error {
	form.Path = c.Route.Pattern
	form.General = form.Path != web.MoreSettingsPath
	form.More = !form.General || g.HasForum(c.Context())
	form.Lengths = announcementLengths
	form.QueueFields = g.queueFields(c)
	form.ClosesWhenPrivate = g.closesWhenPrivate()
	form.ProviderDecides = g.ProviderDecidesSignUps()
	form.CanDeleteUnreviewed = g.HasFormat(domain.Format12)
	form.EmbedsComments = g.embedsPublicComments(c)
	form.Email = g.Services.Checks.EmailHealth()
	if until := g.Site().Announcement.Until; !until.IsZero() {
		form.Lengths = slices.Insert(slices.Clone(announcementLengths), 0, announcementLength{keepExpiry, "until " + web.WhenText(until)})
	}
	return g.Render(c, status, "site.html", web.View{Title: "Settings", Tab: "site", Errors: f, Data: &form})
}

// SettingsForm saves the site settings.
func (g *Handlers) SettingsForm(c *edge.Call, f *edge.Form) error {
	version, err := edge.FormVersion(f)
	if err != nil {
		return err
	}
	form := page{
		Days: f.Get("days"),
		Site: domain.Site{
			Name:    f.Get("name"),
			Rules:   f.Get("rules"),
			Privacy: f.Get("privacy"),
			Moved:   version,
		},
	}
	form.Announcement.Text = f.Get("announcement")
	form.Domains = f.Get("refusedDomains")
	cmd := domain.ChangeSite{IfMatch: version}
	general := c.Route.Pattern != web.MoreSettingsPath
	more := f.Values.Has("announcement") || g.HasForum(c.Context())
	if general {
		cmd.Name = &form.Name
		cmd.Rules = &form.Rules
		cmd.Privacy = &form.Privacy
	}
	if more {
		cmd.Announcement = &form.Announcement
	}
	if f.Values.Has("description") {
		form.Description, cmd.Description = f.Get("description"), &form.Description
	}
	before := g.Site()
	form.Private = before.Private
	if f.Values.Has("readers") {
		form.Private = f.Get("readers") != "everyone"
		cmd.Private = &form.Private
	}
	if f.Values.Has("helpline") {
		form.Helpline = f.Get("helpline")
		cmd.Helpline = &form.Helpline
	}
	if f.Values.Has("threads") {
		form.StaffThreads, cmd.StaffThreads = f.Get("threads") == "staff", &form.StaffThreads
	}
	form.Purpose = cmp.Or(domain.Purpose(f.Get("purpose")), g.Site().Purpose)
	if form.Purpose != g.Site().Purpose && (form.Purpose != domain.PurposeForum || g.Site().Purpose != "") {
		g.setPurpose(&cmd, form.Purpose)
	}
	if f.Values.Has("imageUploads") {
		form.ImageUploads, cmd.ImageUploads = f.Get("imageUploads") == "on", &form.ImageUploads
	}
	if f.Values.Has("deleteUnreviewedSpam") {
		form.DeleteUnreviewedSpam = f.Get("deleteUnreviewedSpam") == "on"
		cmd.DeleteUnreviewedSpam = &form.DeleteUnreviewedSpam
	}
	if f.Values.Has("signups") {
		form.SignUps, cmd.SignUps = signUpChange(f)
		if open := domain.SignUpsOpen; form.SignUps.Mode() == open && g.SignUpSettings().Mode() == open {
			cmd.SignUps.Mode = nil // the form sends it although nobody chose it
		}
	}
	form.AutoLock = f.Get("autoLockDays")
	form.SpamRetention = f.Get("spamRetentionDays")
	form.Announcement.Until, err = g.announcementExpiry(c, form.Days)
	if err == nil && more {
		cmd.RefusedDomains, err = domainsOf(form.Domains)
	}
	if err == nil && f.Values.Has("autoLockDays") {
		cmd.AutoLockDays, err = optionalDays(f, "autoLockDays")
	}
	if err == nil && f.Values.Has("spamRetentionDays") {
		cmd.SpamRetentionDays, err = optionalDays(f, "spamRetentionDays")
	}
	if err == nil {
		cmd.Queue, err = queueChange(f)
	}
	if err == nil {
		cmd.Meta, err = c.Meta()
	}
	var saved domain.Site
	if err == nil {
		saved, err = g.change(c, cmd)
	}
	if err == nil && cmd.AutoLockDays != nil && cmd.ImageUploads != nil {
		err = g.dropBlogOverrides(c)
	}
	if domain.KindOf(err) == domain.Precondition {
		form.Moved = g.Site().Moved
		err = domain.Errorf(domain.Precondition, "Someone else changed these settings after you opened this page. "+
			"Save again to overwrite their changes.")
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
			return g.showSettings(c, status, form, faults)
		})
	}

	back := c.Route.Pattern
	if g.HasForum(c.Context()) {
		back = "/site"
	}
	return web.RedirectWithFlash(c, back, savedNotice(before, &saved))
}

func signUpChange(f *edge.Form) (domain.SignUpSettings, domain.SignUpChange) {
	mode := domain.SignUpMode(f.Get("signups"))
	mailbox := f.Get("mailboxLinks") != ""
	network := f.Get("networkLinks") != ""
	hold := f.Get("holdLinked") != ""
	return domain.SignUpSettings{StoredMode: mode, NoMailboxLinks: !mailbox, NetworkLinks: network, NoLinkHolds: !hold},
		domain.SignUpChange{Mode: &mode, MailboxLinks: &mailbox, NetworkLinks: &network, HoldLinked: &hold}
}

// optionalDays parses a number of days. An empty field means 0, which turns its feature off.
func optionalDays(f *edge.Form, field string) (*int, error) {
	days, err := strconv.Atoi(cmp.Or(strings.TrimSpace(f.Get(field)), "0"))
	if err != nil {
		return nil, domain.InvalidField(field, "Enter a whole number, or leave this field empty.")
	}
	return &days, nil
}

// announcementExpiry converts the form's number of days to an expiry time. An empty value means no expiry.
func (g *Handlers) announcementExpiry(c *edge.Call, days string) (time.Time, error) {
	if days == "" {
		return time.Time{}, nil
	}
	if days == keepExpiry {
		return g.Site().Announcement.Until, nil
	}
	n, err := strconv.Atoi(days)
	if err != nil || n < 1 || n > 365 {
		return time.Time{}, domain.InvalidField("until", "Choose how long to show the announcement.")
	}
	return c.At.AddDate(0, 0, n), nil
}

// RulesPage shows the community guidelines.
func (g *Handlers) RulesPage(c *edge.Call) error {
	return g.showText(c, "Community guidelines", g.Site().Rules)
}

// PrivacyPage shows the privacy policy.
func (g *Handlers) PrivacyPage(c *edge.Call) error {
	return g.showText(c, "Privacy", g.Site().Privacy)
}

func (g *Handlers) showText(c *edge.Call, title, text string) error {
	if text == "" {
		return edge.NotFound()
	}
	return g.Render(c, http.StatusOK, "site_text.html", web.View{Title: title, Data: text})
}

// PutAwayForm dismisses the announcement in this browser, and redirects back.
func (g *Handlers) PutAwayForm(c *edge.Call, f *edge.Form) error {
	g.DismissAnnouncement(c, f.Get("since"))
	return g.redirectBack(c, f)
}

// LanguageForm saves the chosen language in this browser, and redirects back.
func (g *Handlers) LanguageForm(c *edge.Call, f *edge.Form) error {
	if !g.SetLanguage(c, f.Get("language")) {
		return edge.NotFound()
	}
	return g.redirectBack(c, f)
}

// redirectBack redirects to the form's "next" URL if that is a safe local page, and otherwise to the home page.
func (g *Handlers) redirectBack(c *edge.Call, f *edge.Form) error {
	next := f.Get("next")
	if to := g.SafeNext(next); to == next {
		return c.SeeOther(to)
	}
	return c.SeeOther("/")
}
