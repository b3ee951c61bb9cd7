package domain

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"
)

// FirstSpace is the slug of the space that every server begins with. It has no record: its members are all accounts,
// and its moderators and operators are the server's, whose roles count in every other space, too.
const FirstSpace = ""

// Bounds of spaces.
const (
	MaxSpaces        = 1_000
	MaxSpaceName     = 100 // characters
	MaxSpaceOrder    = 10_000
	MaxSpaceRules    = 10 // their configs have MaxRuleConfig bytes together
	MaxSpaceKeys     = 20
	MaxSpaceLists    = 1 << 20 // bytes of the long lists that its rules name, together
	MaxRetentionDays = 3_650

	UsualSpaceFuel = 100_000_000 // units a second
	MaxSpaceFuel   = 10_000_000_000
)

// A Space is a site, a game, a community or a course, with members, moderators and rules of its own. Its texts are
// discussions here, or live elsewhere and are only judged here.
type Space struct {
	ID        ID        `cbor:"1,keyasint" json:"id"`
	Slug      string    `cbor:"2,keyasint" json:"slug"` // lower case letters, digits and hyphens; it never changes
	Name      string    `cbor:"3,keyasint" json:"name"`
	CreatedAt time.Time `cbor:"4,keyasint" json:"createdAt"`
	CreatedBy ID        `cbor:"5,keyasint" json:"createdBy,omitzero"`
	Link      string    `cbor:"6,keyasint,omitempty" json:"link,omitempty"` // to the site or the game
	// Public lets everybody read its discussions, and every account write. Otherwise it is there for its members alone.
	Public bool `cbor:"7,keyasint,omitempty" json:"public"`
	// RetentionDays is for how long the texts of another system are kept; 0: for good.
	RetentionDays int `cbor:"8,keyasint,omitempty" json:"retentionDays,omitzero"`
	// AutoLockDays is the age at which its threads lock. 0 means the site's setting; see also [NeverAutoLock].
	AutoLockDays int `cbor:"18,keyasint,omitempty" json:"autoLockDays,omitzero"`
	// Purpose and StaffThreads need [Format7]. StaffThreads lets only moderators and operators start threads.
	Purpose      Purpose `cbor:"60,keyasint,omitempty" json:"purpose,omitempty"`
	StaffThreads bool    `cbor:"61,keyasint,omitempty" json:"staffThreads,omitzero"`
	// ImageUploads lets members upload images, and the Moderation API store them for review. It needs [Format7].
	ImageUploads bool `cbor:"220,keyasint,omitempty" json:"imageUploads,omitzero"`
	// InheritImageUploads makes the site's setting apply instead. It needs [Format8], as do Description and Order.
	InheritImageUploads bool   `cbor:"480,keyasint,omitempty" json:"inheritImageUploads,omitzero"`
	Description         string `cbor:"481,keyasint,omitempty" json:"description,omitempty"`
	Order               int    `cbor:"482,keyasint,omitempty" json:"order,omitzero"` // see [CompareSpaces]
	// Trial makes the rules evaluate external content without enforcing anything. It needs [Format7], and is changed
	// with [Space.SetTrial]. The times are those of the current or last trial.
	Trial          bool      `cbor:"210,keyasint,omitempty" json:"trial,omitzero"`
	TrialStartedAt time.Time `cbor:"211,keyasint,omitzero" json:"-"`
	TrialEndedAt   time.Time `cbor:"212,keyasint,omitzero" json:"-"`
	// ForbidKeyTrials keeps API keys from starting a trial. It needs [Format8].
	ForbidKeyTrials bool `cbor:"213,keyasint,omitempty" json:"forbidKeyTrials,omitzero"`
	// TextsPerMinute is how many new texts each node takes for it; 0: any number.
	TextsPerMinute int `cbor:"9,keyasint,omitempty" json:"textsPerMinute,omitzero"`
	// FuelPerSecond is what its own rules may use together; 0: UsualSpaceFuel.
	FuelPerSecond int64 `cbor:"10,keyasint,omitempty" json:"fuelPerSecond,omitzero"`
	// Without names the rules of the server that do not judge its texts.
	Without []string `cbor:"11,keyasint,omitempty" json:"without,omitempty"`
	// Branding has its own routes in the API.
	Branding Branding `cbor:"33,keyasint,omitzero" json:"-"`
	// Embed has its own routes, too.
	Embed EmbedSettings `cbor:"36,keyasint,omitzero" json:"-"`
	// Changed is when it or its rules last changed, on a scale that all spaces share and that only rises.
	Changed uint64 `cbor:"12,keyasint,omitempty" json:"-"`
	// ExportedAt is when the last complete export began, from [Format6] on.
	ExportedAt time.Time `cbor:"51,keyasint,omitzero" json:"-"`
	// Recreated is set if a deleted space had the same slug.
	Recreated bool `cbor:"52,keyasint,omitempty" json:"-"`
}

// CompareSpaces is the order in which pages list spaces: those with an Order first, lowest first, and then by name.
func CompareSpaces(a, b Space) int {
	return cmp.Or(cmp.Compare(cmp.Or(a.Order, MaxSpaceOrder+1), cmp.Or(b.Order, MaxSpaceOrder+1)),
		cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)), cmp.Compare(a.Slug, b.Slug))
}

// Validate reports every invalid setting.
func (s *Space) Validate() error {
	var f Fields
	if n := len(s.Slug); n == 0 || n > 63 || strings.Trim(s.Slug, "abcdefghijklmnopqrstuvwxyz0123456789-") != "" ||
		s.Slug[0] == '-' || s.Slug[n-1] == '-' {
		f.Add("slug", "A slug must be up to 63 lowercase letters, digits and hyphens, such as my-game.")
	}
	checkText(&f, "name", s.Name, MaxSpaceName, false)
	checkWords(&f, "description", s.Description, MaxSiteDescription, false)
	if s.Order < 0 || s.Order > MaxSpaceOrder {
		f.Add("order", "The position must be 1 to %d, or 0 to sort the space by name.", MaxSpaceOrder)
	}
	checkLink(&f, s.Link)
	s.Embed.check(&f)
	s.Purpose.check(&f)
	if s.RetentionDays < 0 || s.RetentionDays > MaxRetentionDays {
		f.Add("retentionDays", "The retention period must be 1 to %d days, or 0 to keep content indefinitely.",
			MaxRetentionDays)
	}
	if s.AutoLockDays < NeverAutoLock || s.AutoLockDays > MaxAutoLockDays {
		f.Add("autoLockDays", "The age must be 1 to %d days, 0 to use the site's setting, or -1 to keep threads open.",
			MaxAutoLockDays)
	}
	if s.TextsPerMinute < 0 {
		f.Add("textsPerMinute", "The rate limit must be a positive number, or 0 for no limit.")
	}
	if s.FuelPerSecond < 0 || s.FuelPerSecond > MaxSpaceFuel {
		f.Add("fuelPerSecond", "The fuel limit must be at most %d units, or 0 for the default.", int64(MaxSpaceFuel))
	}
	return f.Err()
}

// CreateSpace makes a space. A slug that is taken is Conflict.
type CreateSpace struct {
	Meta  `cbor:"1,keyasint"`
	By    Principal `cbor:"2,keyasint"`
	Space Space     `cbor:"3,keyasint"`
}

// SpaceChange has new values for the fields of a [Space]. What is nil stays.
type SpaceChange struct {
	Name          *string  `cbor:"1,keyasint" json:"name,omitzero"`
	Link          *string  `cbor:"2,keyasint" json:"link,omitzero"`
	Public        *bool    `cbor:"3,keyasint" json:"public,omitzero"`
	RetentionDays *int     `cbor:"4,keyasint" json:"retentionDays,omitzero"`
	AutoLockDays  *int     `cbor:"13,keyasint,omitempty" json:"autoLockDays,omitzero"`
	Purpose       *Purpose `cbor:"60,keyasint,omitempty" json:"purpose,omitzero"`
	StaffThreads  *bool    `cbor:"61,keyasint,omitempty" json:"staffThreads,omitzero"`
	Trial         *bool    `cbor:"210,keyasint,omitempty" json:"trial,omitzero"`
	ImageUploads  *bool    `cbor:"220,keyasint,omitempty" json:"imageUploads,omitzero"`
	// Setting ImageUploads alone turns InheritImageUploads off.
	InheritImageUploads *bool   `cbor:"480,keyasint,omitempty" json:"inheritImageUploads,omitzero"`
	Description         *string `cbor:"481,keyasint,omitempty" json:"description,omitzero"`
	Order               *int    `cbor:"482,keyasint,omitempty" json:"order,omitzero"`
	// An API key cannot change ForbidKeyTrials.
	ForbidKeyTrials *bool `cbor:"213,keyasint,omitempty" json:"forbidKeyTrials,omitzero"`
	// What follows is for the server's operators.
	TextsPerMinute *int      `cbor:"5,keyasint" json:"textsPerMinute,omitzero"`
	FuelPerSecond  *int64    `cbor:"6,keyasint" json:"fuelPerSecond,omitzero"`
	Without        *[]string `cbor:"7,keyasint" json:"without,omitzero"`
}

// NeedsFormat8 reports whether the change has a field that older formats lack.
func (c *SpaceChange) NeedsFormat8() bool {
	return c.ForbidKeyTrials != nil || c.InheritImageUploads != nil || c.Description != nil || c.Order != nil
}

// ChangeSpace changes a space, on the word of one of its operators.
type ChangeSpace struct {
	Meta `cbor:"1,keyasint"`
	By   Principal   `cbor:"2,keyasint"`
	Slug string      `cbor:"3,keyasint"`
	To   SpaceChange `cbor:"4,keyasint"`

	Branding *BrandingChange `cbor:"25,keyasint,omitempty"`
	Embed    *EmbedSettings  `cbor:"28,keyasint,omitempty"`
	// ByKey reports that By is an API key. It is set from [Format8] on.
	ByKey bool `cbor:"213,keyasint,omitempty"`
}

// Apply returns what the space becomes, or why it may not: Forbidden or Invalid.
func (c *ChangeSpace) Apply(s Space) (Space, error) {
	to := &c.To
	switch {
	case !c.By.Operates(s.Slug):
		return s, Errorf(Forbidden, "Only an operator of this space can change it.")
	case (to.TextsPerMinute != nil || to.FuelPerSecond != nil || to.Without != nil) && !c.By.Operates(FirstSpace):
		return s, Errorf(Forbidden, "Only a server operator can change limits or disable server-wide rules.")
	case c.ByKey && to.ForbidKeyTrials != nil:
		return s, CodePersonNeeded.Errorf("An API key cannot change whether API keys can start a trial.")
	case c.ByKey && s.ForbidKeyTrials && !s.Trial && to.Trial != nil && *to.Trial:
		return s, CodePersonNeeded.Errorf("This space does not let API keys start a trial. Ask an operator to start it.")
	}

	replace(&s.ForbidKeyTrials, to.ForbidKeyTrials)
	replace(&s.Name, to.Name)
	replace(&s.Link, to.Link)
	c.Branding.apply(&s.Branding)
	replace(&s.Embed, c.Embed)
	replace(&s.Public, to.Public)
	replace(&s.Purpose, to.Purpose)
	replace(&s.StaffThreads, to.StaffThreads)
	if to.ImageUploads != nil {
		s.ImageUploads = *to.ImageUploads
		s.InheritImageUploads = false
	}
	replace(&s.InheritImageUploads, to.InheritImageUploads)
	replace(&s.Description, to.Description)
	replace(&s.Order, to.Order)
	replace(&s.RetentionDays, to.RetentionDays)
	replace(&s.AutoLockDays, to.AutoLockDays)
	replace(&s.TextsPerMinute, to.TextsPerMinute)
	replace(&s.FuelPerSecond, to.FuelPerSecond)
	replace(&s.Without, to.Without)
	if to.Trial != nil {
		s.SetTrial(*to.Trial, c.At)
	}
	s.Without = slices.Compact(slices.Sorted(slices.Values(s.Without)))
	return s, s.Validate()
}

func replace[T any](field, by *T) {
	if by != nil {
		*field = *by
	}
}

// SpaceRules is a space with its own rules, as moderation needs it.
type SpaceRules struct {
	Space Space  `cbor:"1,keyasint"`
	Rules []Rule `cbor:"2,keyasint,omitempty"`
}

// SpaceRuleName is what decisions, statistics and logs call a rule of a space, such as my-game/blocklist.
func SpaceRuleName(space, rule string) string {
	if space == FirstSpace {
		return rule
	}
	return space + "/" + rule
}

// SpaceService knows the spaces of a cluster. A change is known at once on the node that took it, and on every node
// within five seconds. A space that there is not is NotFound.
type SpaceService interface {
	// CreateSpace is for the server's operators.
	CreateSpace(ctx context.Context, c CreateSpace) (Space, error)
	ChangeSpace(ctx context.Context, c ChangeSpace) (Space, error)
	// Space returns one. It is asked with every request in a space, and looks no further than here unless it must.
	Space(ctx context.Context, slug string) (Space, error)
	// Spaces lists all, by slug.
	Spaces(ctx context.Context) ([]Space, error)
	// Any reports whether this node knows of a space beside the first. It only looks.
	Any() bool
	SetMembership(ctx context.Context, c SetMembership) (Membership, error)
	// Members lists those of a space by their ids, from behind one on.
	Members(ctx context.Context, slug string, after ID, limit int) ([]Membership, error)
	// RolesOf returns somebody's roles by the slugs of the spaces that they are a member of, as quickly as Space.
	RolesOf(ctx context.Context, user ID) (map[string]Roles, error)
	// Rules returns the server's plugins with the rule set, the statistics and the logs of one space.
	Rules(slug string) PluginService
}
