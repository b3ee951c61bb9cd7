package ruleitem

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/links"
	"ticketing/internal/text/locale"
	"ticketing/internal/text/markdown"
	"ticketing/internal/text/siteprofile"
)

const millisPerHour = 3_600_000

// start is the default time of a test item. Released golden tests depend on it, and on the IDs that follow from it.
var start = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

// defaultPost is the post of a test comment that names none.
var defaultPost = domain.NewID(1, start, 0)

// Build returns a test item as rules see it, with its [domain.Scenario]. The test item must have passed [Check].
func Build(t *domain.TestItem) *domain.Item { return BuildNth(t, 0) }

// BuildNth is [Build] for the n-th of a series of samples, which have different IDs and are one second apart.
func BuildNth(t *domain.TestItem, n int) *domain.Item {
	at := cmp.Or(t.At, start.Add(time.Duration(n)*time.Second))

	var all []*domain.Item
	for i, seconds := range secondsAgo(t.Earlier) {
		earlier := t.Earlier[i]
		setAuthor(&earlier, t)
		earlier.Origin = cmp.Or(earlier.Origin, t.Origin)
		earlier.Locale = cmp.Or(earlier.Locale, t.Locale)
		all = appendRepeated(all, &earlier, at.Add(-time.Duration(seconds)*time.Second), n)
	}
	all = appendRepeated(all, t, at, n)

	last := all[len(all)-1]
	last.Scenario = &domain.Scenario{State: t.State, Earlier: all[:len(all)-1], Outcomes: last.Scenario.Outcomes}
	return last
}

// secondsAgo returns how long before the test item each of its earlier items is first evaluated.
func secondsAgo(earlier []domain.TestItem) []int64 {
	all := make([]int64, len(earlier))
	var next int64
	for i := len(earlier) - 1; i >= 0; i-- {
		next = cmp.Or(int64(earlier[i].SecondsAgo), next+int64(times(&earlier[i])))
		all[i] = next
	}
	return all
}

func times(t *domain.TestItem) int { return max(t.Repeat, 1) }

// setAuthor copies the author, in every spelling.
func setAuthor(to, from *domain.TestItem) {
	to.Author = from.Author
	to.IDs.Author = from.IDs.Author
	to.AuthorAge = from.AuthorAge
	to.Counts = from.Counts
	to.Moderator = from.Moderator
	to.Operator = from.Operator
}

// appendRepeated appends an item for each evaluation of t. It converts the text only once.
func appendRepeated(all []*domain.Item, t *domain.TestItem, at time.Time, n int) []*domain.Item {
	first := buildOne(t)
	for i := range times(t) {
		item := *first
		item.At = at.Add(time.Duration(i) * time.Second)
		item.ID = cmp.Or(t.IDs.Item, item.ID, domain.NewID(1, item.At, uint64(2+n+len(all))))
		dateTopic(&item, t.Topic.AgeHours)
		all = append(all, &item)
	}
	return all
}

// buildOne returns an item without its time. It has an ID only if it is a topic whose ID the test names.
func buildOne(t *domain.TestItem) *domain.Item {
	item := &domain.Item{
		Kind:     domain.KindComment,
		Rev:      max(t.Rev, 1),
		Type:     t.Type,
		Post:     t.IDs.Post,
		Parent:   t.IDs.Parent,
		Signals:  signalsOf(t),
		Scenario: &domain.Scenario{Outcomes: outcomesOf(t)},
	}
	item.Locale, _ = locale.Parse(t.Locale) // Check has parsed it
	item.Event = t.Type != "" && t.Title == "" && t.Text == "" && len(t.Images) == 0
	if t.IsEdit || t.PreviousSource != nil {
		item.Rev = max(item.Rev, 2)
	}
	addAuthor(item, t)
	addText(item, t)
	item.Signals.NewDomains = cmp.Or(t.NewDomains, DomainsOnNewSite(item))

	switch {
	case t.Origin == OriginAPI, needsAPI(t):
		item.ExternalAuthor = item.AuthorID()
	case t.Origin == OriginSpace:
		item.Space = "sample"
	}

	if t.Kind == domain.KindPost.String() {
		item.Kind = domain.KindPost
	} else if item.ExternalAuthor == "" {
		item.Post = cmp.Or(item.Post, t.Topic.ID, defaultPost)
	}
	if t.IsReply {
		item.Parent = cmp.Or(item.Parent, domain.NewID(1, start, math.MaxUint32))
	}
	addTopic(item, t)
	return item
}

// DomainsOnNewSite returns [domain.Signals.NewDomains] for an item on a site without a history.
func DomainsOnNewSite(item *domain.Item) *uint32 {
	if !links.Possible(item.Title) && !links.Possible(item.Text) {
		return nil
	}
	return new(uint32(len(siteprofile.Domains(item.Title, item.Text))))
}

func addAuthor(item *domain.Item, t *domain.TestItem) {
	a := &t.Author
	item.Author = domain.Author{ID: domain.NewID(1, start, 1), Name: a.Name}
	item.ExternalAuthor = a.ID
	item.AuthorAge = cmp.Or(int64(math.Round(a.AgeHours*millisPerHour)), t.AuthorAge)
	if a.AgeUnknown {
		item.ForgetAuthorAge()
	}
	item.Author.ID = cmp.Or(t.IDs.Author, item.Author.ID)

	item.Counts = domain.Counts{
		Approved: cmp.Or(a.Approved, t.Counts.Approved),
		Rejected: cmp.Or(a.Rejected, t.Counts.Rejected),
		Held:     cmp.Or(a.Held, t.Counts.Held),
		Reports:  cmp.Or(a.Reports, t.Counts.Reports),
	}
	if t.Moderator || a.Role == roleModerator {
		item.Roles |= domain.RoleModerator
	}
	if t.Operator || a.Role == roleOperator {
		item.Roles |= domain.RoleOperator
	}
}

// needsAPI reports whether only the Moderation API can send the item's text.
func needsAPI(t *domain.TestItem) bool { return t.Format == formatHTML || t.Author.URL != "" }

// addText converts the text as the server does for content that arrives in the same form.
func addText(item *domain.Item, t *domain.TestItem) {
	var images *domain.Images
	if len(t.AltTexts) > 0 {
		images = domain.NewImages(item.Images())
	}
	item.Title = t.Title
	item.Tags = t.Tags

	switch {
	case t.Body != nil:
		item.Text = t.Text
		item.SetBody(*t.Body, *t.Body)
	case needsAPI(t):
		addExternalText(item, t, images)
	default:
		format := domain.PlainText
		if t.Format == formatMarkdown {
			format = domain.Markdown
		}
		fields := domain.PublicFields{Title: t.Title, Text: t.Text, Tags: t.Tags, Images: images}
		SetFields(item, format, fields, markdown.Omissions{})
	}

	if t.Source != "" {
		item.SetBody(item.Body(), t.Source)
	}
}

func addExternalText(item *domain.Item, t *domain.TestItem, images *domain.Images) {
	request := domain.JudgeText{
		Text: domain.OutsideText{Text: WithoutControls(t.Text), WriterURL: t.Author.URL, Images: images},
	}
	if t.Format == formatHTML {
		request.Source = request.Text.Text
		text, body, _ := FromHTML(request.Source) // Check has parsed it
		request.Text.Text = text
		request.BodySize = uint32(len(body))
	}

	external := request.Item(start)
	source, _ := external.TypedSource()
	item.Text = external.Text
	item.SetBody(external.Body(), source)
}

// IsLinkback reports whether items of a type announce a link from another site. Their author's URL is the linking page,
// so it counts as an ordinary link.
func IsLinkback(itemType string) bool {
	return itemType == "pingback" || itemType == "trackback" || itemType == "webmention"
}

func signalsOf(t *domain.TestItem) *domain.Signals {
	a := &t.Author
	s := &domain.Signals{
		EmailVerified:  a.EmailVerified,
		EmailDomain:    a.EmailDomain,
		Attributes:     a.Attributes,
		Handle:         strings.TrimPrefix(a.Handle, "@"),
		AuthorLabels:   slices.Sorted(slices.Values(a.Labels)),
		Reports:        t.Reports,
		SimilarAuthors: t.SimilarAuthors,
		DomainAuthors:  t.DomainAuthors,
		OnTopicLink:    t.OnTopicLink,
		Links:          linkCountsOf(t.Linked),
		Model:          answerOf(t.Model),
		Images:         domain.ImagesOf(t.Images),
		PreviousSource: t.PreviousSource,
		ItemAttributes: t.Attributes,

		HasWebsite:       a.URL != "" && t.Body == nil && !IsLinkback(t.Type),
		UnfamiliarScript: t.UnfamiliarScript,
		UnfamiliarTopic:  t.UnfamiliarTopic,
		OnProbation:      a.OnProbation,
		Vouched:          a.Vouched,
	}
	for i := range min(len(t.AltTexts), len(s.Images)) {
		s.Images[i].Alt = t.AltTexts[i]
	}
	if a.ChallengePassed != nil {
		s.Challenge = domain.AnswerOf(*a.ChallengePassed)
	}
	if t.StaffTags != "" {
		s.Tags = &domain.PostTags{All: t.Tags.WithChange("", t.StaffTags), ByStaff: t.StaffTags}
	}
	return s
}

func linkCountsOf(t *domain.TestLinks) domain.LinkCounts {
	if t == nil {
		return domain.LinkCounts{}
	}

	zero := new(uint8)
	return domain.LinkCounts{
		Counted:            true,
		MailboxBanned:      t.MailboxBanned,
		KeyBanned:          t.KeyBanned,
		Household:          t.NetworkBanned != nil,
		NetworkKnown:       cmp.Or(t.NetworkBanned, t.NetworkNewcomers, t.NetworkEstablished) != nil,
		NetworkBanned:      *cmp.Or(t.NetworkBanned, zero),
		NetworkNewcomers:   *cmp.Or(t.NetworkNewcomers, zero),
		NetworkEstablished: *cmp.Or(t.NetworkEstablished, zero),
	}
}
