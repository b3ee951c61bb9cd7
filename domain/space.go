package domain

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"
)

// FirstSpace is the slug of the default space, which every server has. It has no [Space] record. All accounts are its
// members. Its moderators and operators are those of the server, and their roles also apply in every other space.
const FirstSpace = ""

// Limits of spaces.
const (
	MaxSpaces        = 1_000
	MaxSpaceName     = 100 // characters
	MaxSpaceOrder    = 10_000
	MaxSpaceRules    = 10 // their configurations share a limit of MaxRuleConfig bytes
	MaxSpaceKeys     = 20
	MaxSpaceLists    = 1 << 20 // total bytes of the long lists that a space's rules reference
	MaxRetentionDays = 3_650

	UsualSpaceFuel = 100_000_000 // the default fuel budget per second
	MaxSpaceFuel   = 10_000_000_000
)

// A Space is a tenant, such as a site, game, community or course, with its own members, moderators and rules. Its
// content consists of discussions on this server, or of external content that is only moderated here.
type Space struct {
	ID ID `cbor:"1,keyasint" json:"id"`
	// Slug consists of lowercase letters, digits and hyphens. It never changes.
	Slug      string    `cbor:"2,keyasint" json:"slug"`
	Name      string    `cbor:"3,keyasint" json:"name"`
	CreatedAt time.Time `cbor:"4,keyasint" json:"createdAt"`
	CreatedBy ID        `cbor:"5,keyasint" json:"createdBy,omitzero"`
	Link      string    `cbor:"6,keyasint,omitempty" json:"link,omitempty"` // the URL of the site or game
	// Public lets anyone read the space's discussions, and any account post. Otherwise only members have access.
	Public bool `cbor:"7,keyasint,omitempty" json:"public"`
	// RetentionDays is how long external content is stored. 0 means indefinitely.
	RetentionDays int `cbor:"8,keyasint,omitempty" json:"retentionDays,omitzero"`
	// AutoLockDays is the age at which its threads lock. 0 means the site's setting; see also [NeverAutoLock].
	AutoLockDays int `cbor:"18,keyasint,omitempty" json:"autoLockDays,omitzero"`
	// StaffThreads lets only moderators and operators start threads.
	Purpose      Purpose `cbor:"60,keyasint,omitempty" json:"purpose,omitempty"`
	StaffThreads bool    `cbor:"61,keyasint,omitempty" json:"staffThreads,omitzero"`
	// ImageUploads lets members upload images, and the Moderation API store them for review.
	ImageUploads bool `cbor:"220,keyasint,omitempty" json:"imageUploads,omitzero"`
	// InheritImageUploads makes the site's setting apply instead.
	InheritImageUploads bool   `cbor:"480,keyasint,omitempty" json:"inheritImageUploads,omitzero"`
	Description         string `cbor:"481,keyasint,omitempty" json:"description,omitempty"`
	Order               int    `cbor:"482,keyasint,omitempty" json:"order,omitzero"` // see [CompareSpaces]
	// Trial makes the rules evaluate external content without enforcing anything. It is changed with [Space.SetTrial].
	// The times are those of the current or last trial.
	Trial          bool      `cbor:"210,keyasint,omitempty" json:"trial,omitzero"`
	TrialStartedAt time.Time `cbor:"211,keyasint,omitzero" json:"-"`
	TrialEndedAt   time.Time `cbor:"212,keyasint,omitzero" json:"-"`
	// ForbidKeyTrials keeps API keys from starting a trial.
	ForbidKeyTrials bool `cbor:"213,keyasint,omitempty" json:"forbidKeyTrials,omitzero"`
	// TextsPerMinute limits the new items that each node accepts for the space. 0 means unlimited.
	TextsPerMinute int `cbor:"9,keyasint,omitempty" json:"textsPerMinute,omitzero"`
	// FuelPerSecond is the combined fuel budget of the space's own rules. 0 means [UsualSpaceFuel].
	FuelPerSecond int64 `cbor:"10,keyasint,omitempty" json:"fuelPerSecond,omitzero"`
	// Without names the server-wide rules that are disabled in the space.
	Without []string `cbor:"11,keyasint,omitempty" json:"without,omitempty"`
	// Branding has its own routes in the API.
	Branding Branding `cbor:"33,keyasint,omitzero" json:"-"`
	// Embed has its own routes, too.
	Embed EmbedSettings `cbor:"36,keyasint,omitzero" json:"-"`
	// Changed is the sequence number of the last change to the space or its rules. All spaces share one increasing
	// sequence.
	Changed uint64 `cbor:"12,keyasint,omitempty" json:"-"`
	// ExportedAt is when the last complete export began.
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
	checkSlug(&f, s.Slug)
	checkText(&f, "name", s.Name, MaxSpaceName, false)
	checkOptionalText(&f, "description", s.Description, MaxSiteDescription, false)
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
		f.Add("autoLockDays", "The age must be 1 to %d days, 0 to use the site's setting, or -1 to keep topics open.",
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

// ValidSlug reports whether a space or a category can have a slug.
func ValidSlug(slug string) bool {
	n := len(slug)
	return n > 0 && n <= 63 && strings.Trim(slug, "abcdefghijklmnopqrstuvwxyz0123456789-") == "" &&
		slug[0] != '-' && slug[n-1] != '-'
}

func checkSlug(f *Fields, slug string) {
	if !ValidSlug(slug) {
		f.Add("slug", "A slug must be up to 63 lowercase letters, digits and hyphens, such as my-game.")
	}
}

// CreateSpace creates a space. It fails with Conflict if the slug is taken.
type CreateSpace struct {
	Meta  `cbor:"1,keyasint"`
	By    Principal `cbor:"2,keyasint"`
	Space Space     `cbor:"3,keyasint"`
}

// SpaceChange holds new values for the fields of a [Space]. Nil fields are left unchanged.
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
	// Only server operators can change the remaining fields.
	TextsPerMinute *int      `cbor:"5,keyasint" json:"textsPerMinute,omitzero"`
	FuelPerSecond  *int64    `cbor:"6,keyasint" json:"fuelPerSecond,omitzero"`
	Without        *[]string `cbor:"7,keyasint" json:"without,omitzero"`
}

// ChangeSpace updates a space on behalf of one of its operators.
type ChangeSpace struct {
	Meta `cbor:"1,keyasint"`
	By   Principal   `cbor:"2,keyasint"`
	Slug string      `cbor:"3,keyasint"`
	To   SpaceChange `cbor:"4,keyasint"`

	Branding *BrandingChange `cbor:"25,keyasint,omitempty"`
	Embed    *EmbedSettings  `cbor:"28,keyasint,omitempty"`
	// ByKey reports that By is an API key.
	ByKey bool `cbor:"213,keyasint,omitempty"`
}

// Apply returns the space after the change, or a Forbidden or Invalid error.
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

	setIfPresent(&s.ForbidKeyTrials, to.ForbidKeyTrials)
	setIfPresent(&s.Name, to.Name)
	setIfPresent(&s.Link, to.Link)
	c.Branding.apply(&s.Branding)
	setIfPresent(&s.Embed, c.Embed)
	setIfPresent(&s.Public, to.Public)
	setIfPresent(&s.Purpose, to.Purpose)
	setIfPresent(&s.StaffThreads, to.StaffThreads)
	if to.ImageUploads != nil {
		s.ImageUploads = *to.ImageUploads
		s.InheritImageUploads = false
	}
	setIfPresent(&s.InheritImageUploads, to.InheritImageUploads)
	setIfPresent(&s.Description, to.Description)
	setIfPresent(&s.Order, to.Order)
	setIfPresent(&s.RetentionDays, to.RetentionDays)
	setIfPresent(&s.AutoLockDays, to.AutoLockDays)
	setIfPresent(&s.TextsPerMinute, to.TextsPerMinute)
	setIfPresent(&s.FuelPerSecond, to.FuelPerSecond)
	setIfPresent(&s.Without, to.Without)
	if to.Trial != nil {
		s.SetTrial(*to.Trial, c.At)
	}
	s.Without = slices.Compact(slices.Sorted(slices.Values(s.Without)))
	return s, s.Validate()
}

func setIfPresent[T any](field, by *T) {
	if by != nil {
		*field = *by
	}
}

// SpaceRules is a space with its own rules, for use by the moderation service.
type SpaceRules struct {
	Space Space  `cbor:"1,keyasint"`
	Rules []Rule `cbor:"2,keyasint,omitempty"`
}

// SpaceRuleName returns the qualified name of a space's rule, such as my-game/blocklist. Decisions, statistics and logs
// use this name.
func SpaceRuleName(space, rule string) string {
	if space == FirstSpace {
		return rule
	}
	return space + "/" + rule
}

// SpaceService manages the spaces of a cluster. A change is visible immediately on the node that received it, and on
// every node within five seconds. Its methods return NotFound for an unknown space.
type SpaceService interface {
	// CreateSpace requires a server operator.
	CreateSpace(ctx context.Context, c CreateSpace) (Space, error)
	ChangeSpace(ctx context.Context, c ChangeSpace) (Space, error)
	// Space returns a space. It is called for every request in a space, so it uses this node's cache when possible.
	Space(ctx context.Context, slug string) (Space, error)
	// Spaces lists all spaces, sorted by slug.
	Spaces(ctx context.Context) ([]Space, error)
	// Any reports whether this node knows of any space other than the default space. It reads only local state.
	Any() bool
	SetMembership(ctx context.Context, c SetMembership) (Membership, error)
	// Members lists a space's members in order of user ID, starting after the given ID.
	Members(ctx context.Context, slug string, after ID, limit int) ([]Membership, error)
	// RolesOf returns a user's roles in each space that they belong to, keyed by slug. It is cached like Space.
	RolesOf(ctx context.Context, user ID) (map[string]Roles, error)
	// LapsedOperatorOf returns the spaces whose operator a user was until the role expired, only because nobody asked the
	// identity provider that granted it again.
	LapsedOperatorOf(ctx context.Context, user ID) ([]string, error)
	// Rules returns a PluginService with the server's plugins, and the rule set, statistics and logs of one space.
	Rules(slug string) PluginService

	// MapMemberships applies the groups of an identity provider to spaces.
	MapMemberships(ctx context.Context, c MapMemberships) error

	// MarkExported sets a space's ExportedAt.
	MarkExported(ctx context.Context, slug string, at time.Time) error
	// DeleteSpace returns when the space is closed. Its slug is refused until its data is erased.
	DeleteSpace(ctx context.Context, c DeleteSpace) error

	// LogoImage returns the content of a space's logo, or of the site's for FirstSpace. The error is NotFound unless
	// file names the current logo, dark logo or icon.
	LogoImage(ctx context.Context, space, file string) ([]byte, error)
}
