package conditions

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"ticketing/domain"
)

// A Test says whether a rule must match a sample. It ignores the rule's expiry, its switch and all other rules.
type Test struct {
	Item  Sample `json:"item"`
	Match bool   `json:"match"`
}

// A Sample is content for a test. The zero value is an empty comment by a new member.
type Sample struct {
	// Decision refers to stored content by the ID of a decision, instead of copying it into the configuration. The
	// plugin host cannot read decisions and skips such a test. The rule builder runs it and warns if it fails.
	Decision string `json:"decision,omitzero"`

	Kind    string       `json:"kind,omitzero"` // post or comment
	Title   string       `json:"title,omitzero"`
	Text    string       `json:"text,omitzero"`
	Tags    domain.Tags  `json:"tags,omitzero"`
	IsEdit  bool         `json:"isEdit,omitzero"`
	IsReply bool         `json:"isReply,omitzero"`
	Origin  string       `json:"origin,omitzero"` // an author with an ID makes it OriginAPI
	Author  SampleAuthor `json:"author,omitzero"`

	Images []domain.RuleImage `json:"images,omitempty"`

	// These need cluster format 9. Body is the start of Text, and defaults to all of it. Source defaults to Body.
	Body           *string           `json:"body,omitzero"`
	Source         string            `json:"source,omitzero"`
	PreviousSource *string           `json:"previousSource,omitzero"` // makes the sample an edit
	Type           string            `json:"type,omitzero"`
	StaffTags      domain.Tags       `json:"staffTags,omitzero"`
	Attributes     map[string]string `json:"attributes,omitempty"`

	Scores         map[string]float64 `json:"scores,omitempty"` // by plugin, in percent
	Labels         map[string]float64 `json:"labels,omitempty"` // the score of each, in percent
	Reports        uint32             `json:"reports,omitzero"`
	SimilarAuthors uint32             `json:"similarAuthors,omitzero"`
	DomainAuthors  uint32             `json:"domainAuthors,omitzero"`
	Linked         *SampleLinks       `json:"linked,omitzero"`
	Model          *SampleModel       `json:"model,omitzero"`
}

// A SampleAuthor is the author of a [Sample].
type SampleAuthor struct {
	Name          string            `json:"name,omitzero"`
	Handle        string            `json:"handle,omitzero"`
	ID            string            `json:"id,omitzero"`
	AgeHours      float64           `json:"ageHours,omitzero"`
	AgeUnknown    bool              `json:"ageUnknown,omitzero"`
	Approved      uint32            `json:"approved,omitzero"`
	Rejected      uint32            `json:"rejected,omitzero"`
	Role          string            `json:"role,omitzero"`
	EmailVerified *bool             `json:"emailVerified,omitzero"`
	EmailDomain   string            `json:"emailDomain,omitzero"`
	Attributes    map[string]string `json:"attributes,omitempty"`

	ChallengePassed *bool    `json:"challengePassed,omitzero"`
	Labels          []string `json:"labels,omitempty"`
}

const millisPerHour = 3_600_000

// SampleOf copies an item, and the outcomes of other rules for it, into a sample for a rule's tests. The author's name,
// handle, ID, email domain and attributes are copied only if the rule reads them.
func SampleOf(r *Rule, item *domain.Item, outcomes []domain.RuleOutcome) Sample {
	signals := cmp.Or(item.Signals, &domain.Signals{})
	s := Sample{
		Title: item.Title, Text: item.Text, IsEdit: item.RuleRevision() > 1, IsReply: !item.Parent.IsZero(),
		Reports: signals.Reports, SimilarAuthors: signals.SimilarAuthors, DomainAuthors: signals.DomainAuthors,
		Author: SampleAuthor{AgeHours: min(float64(max(item.AuthorAge, 0))/millisPerHour, maxCount),
			AgeUnknown: !item.AuthorAgeKnown(), Approved: item.RuleCounts().Approved, Rejected: item.Counts.Rejected,
			EmailVerified: signals.EmailVerified},
	}
	if item.Kind == domain.KindPost {
		s.Kind = "post"
	}
	if item.Roles.Has(domain.RoleOperator) {
		s.Author.Role = "operator"
	} else if item.Roles.Has(domain.RoleModerator) {
		s.Author.Role = "moderator"
	}
	if r.Uses(FieldOrigin) {
		s.Origin = OriginOf(item)
	}
	if r.Uses(FieldTags) {
		s.Tags = item.CurrentTags().All
	}
	if slices.ContainsFunc(catalog, func(f Field) bool { return isAboutImages(f.Name) && r.Uses(f.Name) }) {
		s.Images = sampleImagesOf(item)
	}
	if r.usesLinkCounts() {
		s.Linked = sampleLinksOf(signals.Links)
	}
	if r.Uses(FieldChallengePassed) && signals.Challenge != 0 {
		s.Author.ChallengePassed = new(signals.Challenge == domain.Yes)
	}
	if r.Uses(FieldName) {
		s.Author.Name = item.Author.Name
	}
	if r.Uses(FieldHandle) {
		s.Author.Handle = signals.Handle
	}
	if r.Uses(FieldAuthorID) {
		s.Author.ID = item.AuthorID()
	}
	if r.Uses(FieldEmailDomain) {
		s.Author.EmailDomain = signals.EmailDomain
	}
	if r.Uses(FieldAttribute) {
		s.Author.Attributes = maps.Clone(signals.Attributes)
	}
	if r.Uses(FieldLabels) || r.Uses(FieldScore) || r.Uses(FieldLabelScore) {
		s.copyOutcomes(outcomes)
	}
	if r.Uses(FieldModelVerdict) || r.Uses(FieldModelScore) || r.Uses(FieldModelLabelScore) {
		s.Model = sampleModelOf(signals.Model)
	}
	s.copyDeclared(r, item)
	return s
}

// sampleImagesOf leaves out the hashes, which no condition reads.
func sampleImagesOf(item *domain.Item) []domain.RuleImage {
	images := domain.RuleImagesOf(item.Images())
	for i := range images {
		images[i].SHA256, images[i].PDQ = domain.RuleImageDigest{}, domain.PDQ{}
	}
	return images
}

func (s *Sample) copyOutcomes(outcomes []domain.RuleOutcome) {
	s.Scores = map[string]float64{}
	s.Labels = map[string]float64{}
	for i := range outcomes {
		o := &outcomes[i]
		if !Answered(o) {
			continue
		}
		s.Scores[PluginOf(o)] = max(s.Scores[PluginOf(o)], float64(o.Score)/100)
		for n, label := range o.Labels {
			s.Labels[label] = max(s.Labels[label], float64(LabelScore(o, n))/100)
		}
	}
}

// Item returns the sample as rules see it, and the outcomes of other rules.
func (s *Sample) Item() (*domain.Item, []domain.RuleOutcome) {
	at := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	a := &s.Author
	item := &domain.Item{
		Kind: domain.KindComment, ID: domain.NewID(1, at, 1), Rev: 1, Title: s.Title, Text: s.Text, At: at,
		Tags:   s.Tags,
		Author: domain.Author{ID: domain.NewID(1, at, 2), Name: a.Name}, ExternalAuthor: a.ID,
		AuthorAge: int64(math.Round(a.AgeHours * millisPerHour)),
		Counts:    domain.Counts{Approved: a.Approved, Rejected: a.Rejected},
		Roles:     map[string]domain.Roles{"moderator": domain.RoleModerator, "operator": domain.RoleOperator}[a.Role],
		Signals: &domain.Signals{EmailVerified: a.EmailVerified, EmailDomain: a.EmailDomain, Attributes: a.Attributes,
			Reports: s.Reports, SimilarAuthors: s.SimilarAuthors, DomainAuthors: s.DomainAuthors,
			Model: s.Model.answer(), Handle: strings.TrimPrefix(a.Handle, "@"), Images: domain.ImagesOf(s.Images)},
	}
	if s.Kind == "post" {
		item.Kind = domain.KindPost
	}
	switch s.Origin {
	case OriginSpace:
		item.Space = "sample"
	case OriginAPI:
		item.ExternalAuthor = item.AuthorID()
	}
	item.Signals.Links = s.Linked.counts()
	if a.ChallengePassed != nil {
		item.Signals.Challenge = domain.AnswerOf(*a.ChallengePassed)
	}
	if a.AgeUnknown {
		item.ForgetAuthorAge()
	}
	if s.IsEdit {
		item.Rev = 2
	}
	if s.IsReply {
		item.Parent = domain.NewID(1, at, 3)
	}
	s.setDeclared(item)
	return item, s.outcomes()
}

func (s *Sample) outcomes() (outcomes []domain.RuleOutcome) {
	for _, plugin := range sortedKeys(s.Scores) {
		outcomes = append(outcomes, domain.RuleOutcome{Rule: plugin, Score: uint16(math.Round(s.Scores[plugin] * 100))})
	}
	for _, label := range sortedKeys(s.Labels) {
		outcomes = append(outcomes, domain.RuleOutcome{Labels: []string{label},
			LabelScores: []uint16{uint16(math.Round(s.Labels[label] * 100))}})
	}
	return outcomes
}

func (s *Sample) validate(path string) error {
	kinds, _, _ := FieldOf(FieldKind)
	roles, _, _ := FieldOf(FieldRole)
	switch {
	case s.Kind != "" && !slices.Contains(kinds.Choices, s.Kind):
		return unknown(path+".kind", "kind", s.Kind, kinds.Choices)
	case s.Origin != "" && !slices.Contains(origins, s.Origin):
		return unknown(path+".origin", "origin", s.Origin, origins)
	case s.Author.Role != "" && !slices.Contains(roles.Choices, s.Author.Role):
		return unknown(path+".author.role", "role", s.Author.Role, roles.Choices)
	case !(s.Author.AgeHours >= 0 && s.Author.AgeHours <= maxCount):
		return errorAt(path+".author.ageHours", "must be from 0 to %d", maxCount)
	case utf8.RuneCountInString(s.Text) > domain.MaxBody:
		return errorAt(path+".text", "has more than %d characters", domain.MaxBody)
	case utf8.RuneCountInString(s.Title) > domain.MaxTitle:
		return errorAt(path+".title", "has more than %d characters", domain.MaxTitle)
	case len(s.Images) > domain.MaxImages:
		return errorAt(path+".images", "has more than %d images", domain.MaxImages)
	case slices.ContainsFunc(slices.Collect(maps.Values(s.Scores)), outOfRange):
		return errorAt(path+".scores", "a score must be from 0 to 100")
	case slices.ContainsFunc(slices.Collect(maps.Values(s.Labels)), outOfRange):
		return errorAt(path+".labels", "a score must be from 0 to 100")
	}
	if err := s.Tags.Check(domain.Format8); err != nil {
		return errorAt(path+".tags", "must be up to %d tags as a post has them, such as \"bug-report\"", domain.MaxTags)
	}
	return cmp.Or(s.validateDeclared(path), s.Model.validate(path+".model"))
}

func outOfRange(percent float64) bool { return !(percent >= 0 && percent <= 100) }
