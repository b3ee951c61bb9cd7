package integrations_test

import (
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/fakemodel"
	"ticketing/test/testutil/routetable"
	"ticketing/test/testutil/testserver"
)

// Values in the description's examples that stand for something on a real server.
const (
	exampleUser           = "0d8g38g88vz00mpm4aw6ne0za4"
	examplePost           = "0dgg38g8939c1s1xcqn6f6bfc4"
	exampleRejectedPost   = "0ccg38g8939c1s1xcqn6f6bfc4"
	exampleComment        = "03a038g896yj1jkb91b97w84tg"
	exampleParent         = "01pg38g89akr0bxrqy8xe8qwdm"
	exampleTicket         = "026g38g89e8y0wf10f22s1pghm"
	exampleDecision       = "04t038g89hy40b75xy2asam56g"
	exampleSession        = "08rg38g89nka0ywx6m5a1qa664"
	exampleBacktest       = "000g38g89hy40b75xy2asam56g"
	exampleImport         = "000g38g89hy40b75xy2asam57g"
	exampleImage          = "0d8g38g8a1k7xw3n5c2r9tq4vm"
	exampleWebhook        = "0000g38g88vz00mpm4aw6ne0z8"
	exampleSample         = "0201wq7k3m9x5d2e8r4t6y0b1c"
	exampleDigest         = "sha256:e9526e247f3d9cc11ea0e04661c75d50c7f35e2a36e45a057c56d75befe2a77a"
	exampleEmailToken     = "DWgZQiHvwACloiV1t9HfQm9ycm93ZWQgdG9rZW4gZm9yIGFuIGV4YW1wbGUgMTIz"
	exampleEmail          = "ann@example.org"
	exampleSpace          = "my-game"
	exampleIdempotencyKey = "example-0001"
)

// An exampleFixture creates what one example refers to, on first use.
type exampleFixture struct {
	site      *testserver.Site
	serial    int    // makes names unique on a shared server
	sink      string // replaces the origins that the server might connect to
	role      routetable.Access
	query     url.Values // in addition to the examples of the parameters
	moderator testserver.Member
	author    func() testserver.Member
	values    map[string]func() string // by the text that they replace
}

func newExampleFixture(s *testserver.Site, serial int, sink string) *exampleFixture {
	f := &exampleFixture{site: s, serial: serial, sink: sink, query: url.Values{}, values: map[string]func() string{}}
	f.author = sync.OnceValue(func() testserver.Member { return s.Member(f.unique("Ann")) })
	f.defineAccounts()
	f.defineContent()
	f.defineModeration()
	f.defineAdministration()

	f.replace(exampleIdempotencyKey, f.unique(exampleIdempotencyKey))
	f.replace("2026-11-23T00:00:00Z", s.Now().Add(-time.Hour).UTC().Format(time.RFC3339))
	f.replace("2026-12-30T12:00:00Z", s.Now().Add(time.Hour).UTC().Format(time.RFC3339))
	return f
}

func (f *exampleFixture) defineAccounts() {
	s := f.site
	f.replace("correct horse battery", testserver.Password)
	f.define(exampleEmail, func() string { return f.author().Email })
	f.defineID(exampleUser, func() domain.ID { return f.author().ID })
	f.defineID(exampleSession, func() domain.ID { return must(f.author().Sessions(s.Ctx))[0].ID })
	f.define("5f1c0d7a9b3e4c6d8a2f0e1b7c9d3a45", func() string { return linkOIDCIdentity(s, f.author()) })
	f.defineID("000038g89hy40b75xy2asam59g", func() domain.ID {
		return must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{})).ID
	})
}

func (f *exampleFixture) defineContent() {
	s := f.site
	post := func(text string) domain.ID { return s.Post(f.author(), "", f.unique(text)).ID }
	comment := func(text string) domain.ID { return s.Comment(f.author(), f.id(examplePost), f.unique(text)).ID }

	f.defineID(examplePost, func() domain.ID { return post("Bicycle ") })
	f.defineID("02b038g896yj1jkb91b97w84tg", func() domain.ID { return post("Merge target ") })
	f.defineID(exampleParent, func() domain.ID { return comment("Question ") })
	f.defineID(exampleComment, func() domain.ID { return comment("Tires ") })
	f.defineID(exampleRejectedPost, func() domain.ID {
		id := post("Offer ")
		must(s.Operator.RemovePost(s.Ctx, id, "*", "No advertising."))
		return id
	})
	f.defineID(exampleImage, func() domain.ID {
		allowImageUploads(s)
		return must(f.author().UploadImage(s.Ctx, smallPNG())).ID
	})
	f.define(exampleSpace, func() string {
		slug := f.unique(exampleSpace)
		s.CreateSpace(slug)
		s.MakePublic(slug)
		return slug
	})
}

func (f *exampleFixture) defineModeration() {
	s := f.site
	f.defineID(exampleDecision, func() domain.ID { return s.LastDecision(f.id(exampleComment)).ID })
	f.defineID(exampleTicket, func() domain.ID {
		return must(f.author().Report(s.Ctx, domain.KindComment, f.id(exampleComment), "Spam.")).ID
	})
	f.defineID(exampleSample, func() domain.ID {
		must(s.Operator.SetQualityRates(s.Ctx, client.QualityRates{AllowedPercent: 100, StoppedPercent: 100}))
		f.id(examplePost)
		must(s.Operator.SetQualityRates(s.Ctx, client.QualityRates{}))
		return must(f.moderator.QualitySamples(s.Ctx, client.Page{})).Items[0].ID
	})
	f.defineID("0d8g38g89hy40b75xy2asam5ag", func() domain.ID {
		note := client.NewAuthorNote{User: f.author().ID, Text: "Warned."}
		return must(f.moderator.CreateAuthorNote(s.Ctx, "", note)).ID
	})
	f.defineID("04t038g89hy40b75xy2asam58g", func() domain.ID {
		warning := client.NewSanction{User: f.author().ID, Kind: "warn", Reason: "Be polite."}
		return must(f.moderator.CreateSanction(s.Ctx, "", warning)).ID
	})
	f.defineID("000g38g89hy40b75xy2asam58g", func() domain.ID {
		filter := api.InvestigationFilter{Words: "casino"}
		removal := api.NewBulkAction{InvestigationFilter: filter, Action: domain.BulkRemove}
		return s.AwaitBulkAction(s.Operator, must(f.moderator.StartBulkAction(s.Ctx, removal))).ID
	})
	f.defineID("06p038g88zm60p8em2bqvgmsnr", func() domain.ID {
		return must(s.Operator.SendLegalNotice(s.Ctx, legalNoticeAbout(s, f.id(examplePost)))).Reference
	})
}

func (f *exampleFixture) defineAdministration() {
	s := f.site
	f.define(exampleDigest, func() string { return rules.Named("links").Digest.String() })
	f.define("https://models.example", func() string { return fakemodel.Start(s.T).URL })
	f.defineID(exampleBacktest, func() domain.ID {
		backtest := client.NewBacktest{Rule: "links", Digest: f.resolve(exampleDigest)}
		return must(s.Operator.StartBacktest(s.Ctx, backtest)).ID
	})
	f.defineID(exampleImport, func() domain.ID {
		return must(s.Operator.StartImport(s.Ctx, client.NewImport{Name: "a.csv"})).ID
	})
	f.defineID(exampleWebhook, func() domain.ID {
		id := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{URL: &f.sink})).ID
		must(s.Operator.TestWebhook(s.Ctx, id))
		return id
	})
}

func (f *exampleFixture) unique(name string) string { return name + strconv.Itoa(f.serial) }

func (f *exampleFixture) define(example string, create func() string) {
	f.values[example] = sync.OnceValue(create)
}

func (f *exampleFixture) defineID(example string, create func() domain.ID) {
	f.define(example, func() string { return create().String() })
}

// replace defines a value that already exists, and returns it.
func (f *exampleFixture) replace(example, value string) string {
	f.define(example, func() string { return value })
	return value
}

func (f *exampleFixture) id(example string) domain.ID {
	return must(domain.ParseID(f.resolve(example)))
}

var exampleOrigin = regexp.MustCompile(`https?://[\w.:-]+`)

// resolve replaces the defined values in an example. Any other origin becomes the sink's, so that no example can make
// the server connect to another machine.
func (f *exampleFixture) resolve(text string) string {
	var pairs []string
	for _, example := range slices.Sorted(maps.Keys(f.values)) {
		if strings.Contains(text, example) {
			pairs = append(pairs, example, f.values[example]())
		}
	}
	for _, origin := range exampleOrigin.FindAllString(text, -1) {
		pairs = append(pairs, origin, f.sink)
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// token returns the credentials of an account with the fixture's role.
func (f *exampleFixture) token() string {
	switch f.role {
	case routetable.User:
		return f.author().Token()
	case routetable.Moderator:
		return f.moderator.Token()
	case routetable.Operator:
		return f.site.Operator.Token()
	}
	return ""
}
