package domain

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// Limits of the site settings. Lengths are in characters.
const (
	MaxSiteName        = 60
	MaxSiteDescription = 200
	MaxAnnouncement    = 500
	MaxSiteText        = 40_000 // the length of the site rules, and of the privacy policy
	MaxChoices         = 20     // the number of predefined reasons
	MaxChoice          = 200    // the length of each reason
)

// MaxRefusedDomains limits the number of email domains that a site can block.
const MaxRefusedDomains = 10_000

// A Site holds the server-wide settings that operators edit. Empty texts are hidden or replaced by built-in defaults.
type Site struct {
	Name         string       `cbor:"1,keyasint,omitempty"` // shown in titles, headers and emails
	Announcement Announcement `cbor:"2,keyasint,omitzero"`
	Rules        string       `cbor:"3,keyasint,omitempty"` // the community rules for users
	Privacy      string       `cbor:"4,keyasint,omitempty"` // the privacy policy
	Reasons      []string     `cbor:"5,keyasint,omitempty"` // see [Site.Choices]
	Moved        uint64       `cbor:"6,keyasint,omitempty"` // the change counter, used as the site's ETag
	// RefusedDomains lists the email domains that cannot sign up, in ASCII. An entry such as ".xyz" matches every
	// domain with that suffix.
	RefusedDomains []string `cbor:"7,keyasint,omitempty"`

	// AutoLockDays is the age at which threads lock, unless their space has its own setting. 0 means never.
	AutoLockDays int `cbor:"27,keyasint,omitempty"`
	// SpamRetentionDays is the period after which never-published spam that a moderator has rejected is deleted, like
	// guests and unconfirmed accounts that have nothing else. Unreviewed spam only leaves the queue. 0 means never.
	SpamRetentionDays int `cbor:"800,keyasint,omitempty"`
	// DeleteUnreviewedSpam also deletes the spam that no person has reviewed. It needs [Format12].
	DeleteUnreviewedSpam bool `cbor:"1240,keyasint,omitempty"`

	Perspective PerspectiveSettings `cbor:"660,keyasint,omitzero"`

	OIDC OIDCSettings `cbor:"120,keyasint,omitzero"`

	Branding    Branding `cbor:"42,keyasint,omitzero"`
	Description string   `cbor:"43,keyasint,omitempty"` // for search results, link previews and feeds

	Helpline string `cbor:"690,keyasint,omitempty"` // see [Site.HelplineURL]

	Embed EmbedSettings `cbor:"45,keyasint,omitzero"` // of the default space

	// Purpose and StaffThreads are those of the default space; see [Space].
	Purpose      Purpose `cbor:"60,keyasint,omitempty"`
	StaffThreads bool    `cbor:"61,keyasint,omitempty"`
	// ImageUploads applies to the default space, to the spaces that inherit it, and to profile pictures.
	ImageUploads bool `cbor:"220,keyasint,omitempty"`
	// ImagesDecided is set once an operator has answered the checklist's question about images.
	ImagesDecided bool `cbor:"221,keyasint,omitempty"`

	Queue QueueSettings `cbor:"140,keyasint,omitzero"` // read it with [Site.QueueSettings]

	Quality *QualitySampling `cbor:"190,keyasint,omitempty"` // nil until an operator sets a rate

	RaidDetectionOff bool       `cbor:"19,keyasint,omitempty"`
	TrustedDomains   []string   `cbor:"20,keyasint,omitempty"` // whose links raid detection ignores, in ASCII
	Lockdowns        []Lockdown `cbor:"21,keyasint,omitempty"` // some may have ended
	// AllowedTexts is sorted by space; see [Site.AllowedTextsIn].
	AllowedTexts []AllowedText `cbor:"620,keyasint,omitempty"`

	// PolicySet is nil until the server's policies are edited; see [Site.Policies]. Reasons then follows it.
	PolicySet *PolicySet `cbor:"160,keyasint,omitempty"`
	// SpacePolicies has the sets of the spaces that have their own, by slug. They are stored separately.
	SpacePolicies map[string]*PolicySet `cbor:"-"`

	// StaffSecondFactor makes staff roles count only in multi-factor sessions.
	StaffSecondFactor bool `cbor:"110,keyasint,omitempty"`

	SignUps SignUpSettings `cbor:"500,keyasint,omitzero"`
	// Private makes the forum readable by members only.
	Private bool `cbor:"700,keyasint,omitempty"`

	Categories Categories `cbor:"701,keyasint,omitempty"`
	// DeletedCategories has the last [MaxCategories] deleted categories, newest first. Posts still have their slugs.
	DeletedCategories Categories `cbor:"702,keyasint,omitempty"`

	// Reports are the published transparency reports. They are copies, because live counts would reveal single events.
	Reports []TransparencyReport `cbor:"510,keyasint,omitempty"`
}

// An Announcement is a temporary banner on all pages.
type Announcement struct {
	Text  string    `cbor:"1,keyasint,omitempty"`
	Until time.Time `cbor:"2,keyasint,omitzero"` // zero: until an operator removes it
	// Since is when the text was set. Users who dismissed an earlier announcement see this one.
	Since time.Time `cbor:"3,keyasint,omitzero"`
}

// Shown reports whether there is an announcement at the given time.
func (a *Announcement) Shown(at time.Time) bool {
	return a.Text != "" && (a.Until.IsZero() || at.Before(a.Until))
}

// defaultReasons are common reasons for a report or a decision about content or a user.
var defaultReasons = [...]string{
	"This is hurtful to somebody.",
	"This is advertising.",
	"This gives away somebody's private information.",
	"This could put somebody in danger.",
	"This is off topic here.",
	"This has been posted several times.",
}

// Choices returns the predefined reasons that report and decision forms offer: the site's own, or else the defaults.
func (s *Site) Choices() []string {
	if len(s.Reasons) > 0 {
		return slices.Clone(s.Reasons)
	}
	return slices.Clone(defaultReasons[:])
}

// Refuses reports whether a normalized email address belongs to a blocked domain or one of its subdomains.
func (s *Site) Refuses(email string) bool {
	return slices.ContainsFunc(s.RefusedDomains, func(domain string) bool {
		rest, ok := strings.CutSuffix(email, strings.TrimPrefix(domain, "."))
		return ok && (strings.HasSuffix(rest, "@") || strings.HasSuffix(rest, "."))
	})
}

// Check returns an Invalid error that lists the invalid settings, or nil.
func (s *Site) Check() error {
	var f Fields
	checkOptionalText(&f, "name", s.Name, MaxSiteName, false)
	if strings.ContainsFunc(s.Name, isBidiControl) {
		f.Add("name", "The name must not contain characters that change the text direction.")
	}
	checkOptionalText(&f, "description", s.Description, MaxSiteDescription, false)
	checkOptionalText(&f, "announcement", s.Announcement.Text, MaxAnnouncement, true)
	checkOptionalText(&f, "rules", s.Rules, MaxSiteText, true)
	checkOptionalText(&f, "privacy", s.Privacy, MaxSiteText, true)
	s.Embed.check(&f)
	s.Purpose.check(&f)
	checkHelpline(&f, s.Helpline)
	checkSpamRetention(&f, s.SpamRetentionDays)
	if len(s.RefusedDomains) > MaxRefusedDomains {
		f.Say(CodeTooLong, "refusedDomains", "Enter at most %d domains.", MaxRefusedDomains)
	}
	if s.AutoLockDays < 0 || s.AutoLockDays > MaxAutoLockDays {
		f.Add("autoLockDays", "The age must be 1 to %d days, or 0 to keep topics open.", MaxAutoLockDays)
	}
	if len(s.Reasons) > MaxChoices {
		f.Say(CodeTooLong, "reasons", "Enter at most %d reasons.", MaxChoices)
	}
	for i, r := range s.Reasons {
		if !Shows(r) || slices.Contains(s.Reasons[:i], r) {
			f.Add("reasons", "Reason %d is empty or a duplicate.", i+1)
			continue
		}
		checkOptionalText(&f, "reasons", r, MaxChoice, false)
	}
	return f.Err()
}

// checkOptionalText validates a text field that may be empty. lines allows line breaks and tabs.
func checkOptionalText(f *Fields, field, s string, limit int, lines bool) {
	switch {
	case s == "":
	case !Shows(s):
		f.Add(field, "Enter visible characters, or leave this field empty.")
	case utf8.RuneCountInString(s) > limit:
		f.Say(CodeTooLong, field, "This field must be at most %d characters (currently %d).",
			limit, utf8.RuneCountInString(s))
	case !printable(s, lines):
		f.Add(field, "This field must be valid UTF-8 without control characters.")
	}
}

// ChangeSite updates the site settings. Nil fields are left unchanged. The command fails with Forbidden unless
// [ChangeSite.Permitted] allows it, and with Precondition if IfMatch is stale.
type ChangeSite struct {
	Meta         `cbor:"1,keyasint"`
	By           Principal     `cbor:"2,keyasint"`
	Name         *string       `cbor:"3,keyasint,omitempty"`
	Announcement *Announcement `cbor:"4,keyasint,omitempty"` // Since is ignored; an empty Text removes it
	Rules        *string       `cbor:"5,keyasint,omitempty"`
	Privacy      *string       `cbor:"6,keyasint,omitempty"`
	Reasons      *[]string     `cbor:"7,keyasint,omitempty"`
	IfMatch      uint64        `cbor:"8,keyasint"` // AnyMatch: no check

	RefusedDomains *[]string `cbor:"9,keyasint,omitempty"`
	AutoLockDays   *int      `cbor:"29,keyasint,omitempty"`

	SpamRetentionDays    *int  `cbor:"800,keyasint,omitempty"`
	DeleteUnreviewedSpam *bool `cbor:"1240,keyasint,omitempty"`

	Perspective PerspectiveChange `cbor:"660,keyasint,omitzero"`

	OIDC *OIDCChange `cbor:"120,keyasint,omitempty"`

	Branding    *BrandingChange `cbor:"44,keyasint,omitempty"`
	Description *string         `cbor:"45,keyasint,omitempty"`

	Helpline *string `cbor:"690,keyasint,omitempty"`

	Embed *EmbedSettings `cbor:"47,keyasint,omitempty"`

	Purpose      *Purpose `cbor:"60,keyasint,omitempty"`
	StaffThreads *bool    `cbor:"61,keyasint,omitempty"`
	ImageUploads *bool    `cbor:"220,keyasint,omitempty"`

	ImagesDecided *bool `cbor:"221,keyasint,omitempty"`

	Queue *QueueSettingsChange `cbor:"140,keyasint,omitempty"`

	Quality *QualityChange `cbor:"190,keyasint,omitempty"`

	RaidDetection  *bool     `cbor:"21,keyasint,omitempty"`
	TrustedDomains *[]string `cbor:"22,keyasint,omitempty"`
	// Lockdown replaces its space's lockdown, or ends it if Until is zero. See [ChangeSite.Permitted].
	Lockdown *Lockdown `cbor:"23,keyasint,omitempty"`
	// AllowedText must be the only change of its command, like Lockdown.
	AllowedText *AllowedTextChange `cbor:"620,keyasint,omitempty"`

	StaffSecondFactor *bool `cbor:"110,keyasint,omitempty"`

	SignUps SignUpChange   `cbor:"500,keyasint,omitzero"`
	Publish *PublishReport `cbor:"510,keyasint,omitempty"`

	Private  *bool           `cbor:"700,keyasint,omitempty"`
	Category *CategoryChange `cbor:"701,keyasint,omitempty"`
	// ProviderDecides accompanies Private; see [Site.EffectiveSignUps]. It can depend on the config file.
	ProviderDecides bool `cbor:"1260,keyasint,omitempty"`
}

// Apply returns the site after the change is made at the given time. It returns an Invalid error for invalid settings.
// The returned site must not be used after an error.
func (c *ChangeSite) Apply(s Site, at time.Time) (Site, error) {
	c.Perspective.apply(&s.Perspective, at)
	if c.Perspective.Gaps != nil {
		return s, nil
	}

	set := func(to, from *string) {
		if from != nil {
			*to = strings.TrimSpace(*from)
		}
	}
	set(&s.Name, c.Name)
	set(&s.Description, c.Description)
	set(&s.Rules, c.Rules)
	set(&s.Privacy, c.Privacy)
	set(&s.Helpline, c.Helpline)
	c.Branding.apply(&s.Branding)
	s.Quality = c.Quality.Apply(s.Quality)
	setIfPresent(&s.Embed, c.Embed)
	setIfPresent(&s.Purpose, c.Purpose)
	setIfPresent(&s.StaffThreads, c.StaffThreads)
	setIfPresent(&s.ImageUploads, c.ImageUploads)
	setIfPresent(&s.ImagesDecided, c.ImagesDecided)
	setIfPresent(&s.AutoLockDays, c.AutoLockDays)
	setIfPresent(&s.SpamRetentionDays, c.SpamRetentionDays)
	setIfPresent(&s.DeleteUnreviewedSpam, c.DeleteUnreviewedSpam)
	setIfPresent(&s.StaffSecondFactor, c.StaffSecondFactor)
	if c.Reasons != nil {
		if s.Reasons = slices.Clone(*c.Reasons); slices.Equal(s.Reasons, defaultReasons[:]) {
			s.Reasons = nil // so that the site follows the defaults of future releases
		}
	}
	if c.RefusedDomains != nil {
		s.RefusedDomains = slices.Clone(*c.RefusedDomains)
	}
	if err := cmp.Or(c.Queue.apply(&s), c.SignUps.apply(&s.SignUps), c.Publish.apply(&s)); err != nil {
		return s, err
	}
	c.applyPrivacy(&s)
	if c.Announcement != nil {
		if err := s.Announcement.replace(*c.Announcement, at); err != nil {
			return s, err
		}
	}
	if err := c.applyRaidSettings(&s, at); err != nil {
		return s, err
	}
	if err := c.Category.apply(&s); err != nil {
		return s, err
	}
	if err := c.OIDC.apply(&s.OIDC); err != nil {
		return s, err
	}

	s.Moved++
	return s, s.Check()
}

// replace sets the announcement to next. If only the end time of a current announcement changes, Since is kept, so that
// it stays hidden from users who dismissed it.
func (a *Announcement) replace(next Announcement, at time.Time) error {
	next.Text = strings.TrimSpace(next.Text)
	same := next.Text == a.Text && a.Shown(at)
	next.Since = a.Since
	switch {
	case next.Text == "":
		next = Announcement{}
	case next.Text == a.Text && next.Until.Equal(a.Until):
	case !next.Shown(at):
		return InvalidField("until", "This time is in the past. Choose a later time.")
	case !same:
		next.Since = at
	}
	*a = next
	return nil
}

// SiteService stores the site settings, which are replicated to every node.
type SiteService interface {
	// Site returns this node's cached settings, which may lag by milliseconds. It is called for every page, and does no
	// I/O.
	Site() *Site
	// ChangeSite applies a change and returns the new settings.
	ChangeSite(ctx context.Context, c ChangeSite) (Site, error)

	// ChangePolicies returns the set that is in force afterwards.
	ChangePolicies(ctx context.Context, c ChangePolicies) (*PolicySet, error)
	// PolicyVersions returns the versions of a policy that the server or a space has written, newest first.
	PolicyVersions(ctx context.Context, space, id string) ([]Policy, error)

	// Age returns the time since a majority last confirmed the settings.
	Age() time.Duration
	// Confirmed reports whether the settings apply to all content that the node can serve.
	Confirmed() bool
	// Frozen reports whether Confirmed is true only because the node receives no content.
	Frozen() bool
	// Await waits for a confirmation that is overdue, unless none can be expected.
	Await(ctx context.Context)
}
