package integrations_test

import (
	"encoding/hex"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/pquerna/otp/totp"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/node"
	"ticketing/test/testutil/fakeidp"
	"ticketing/test/testutil/fakemodel"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/passkeytest"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/topics"
)

// This file creates the state that some operations need, for both the examples and the Go client.

// startAPISite starts a server with email. Raid detection is off, because these tests create many similar posts.
func startAPISite(tb testing.TB) *testserver.Site {
	allowLoopback := func(c *config.Config) { c.OIDCAllow = []string{"127.0.0.1"} }
	s := testserver.Start(tb, testserver.WithEmail(), testserver.WithConfig(allowLoopback))
	must(s.Operator.ChangeRaidDetection(s.Ctx, client.RaidDetectionChange{Enabled: new(false)}))
	return s
}

// startSiteBeforeSetup starts a server whose setup link is still valid, and returns the link's token. The account that
// the test server signs in with is an ordinary one.
func startSiteBeforeSetup(tb testing.TB) (*testserver.Site, string) {
	createAccount := func(c *config.Config) {
		c.OperatorEmail = ""
		c.OperatorPassword = ""
		options := node.Options{Log: slog.New(slog.DiscardHandler), Fatal: func(err error) { tb.Error(err) }}
		testserver.Tune(&options)

		n := must(node.Open(tb.Context(), *c, options))
		must(n.CreateUser(tb.Context(), testserver.OperatorEmail, "Olga", testserver.OperatorPassword, domain.RoleUser))
		must(0, n.Close(tb.Context()))
	}

	s := testserver.Start(tb, testserver.WithConfig(createAccount))
	return s, must(url.Parse(s.Node.SetupLink(s.Ctx, s.URL))).Query().Get("token")
}

// A standaloneRefusal is the response of a healthy standalone server to an operation that needs a cluster or a fault.
type standaloneRefusal struct {
	status int
	detail string
}

// standaloneRefusals are by operation. Their successes are tested in gateway/cluster_client_test.go.
var standaloneRefusals = map[string]standaloneRefusal{
	"drainNode":   {http.StatusConflict, "This is a standalone node"},
	"undrainNode": {http.StatusConflict, "This is a standalone node"},
	"removeNode":  {http.StatusConflict, "This is a standalone node"},
	"redeliver":   {http.StatusNotFound, "Shard comments/3 does not exist."},
	"retryJob":    {http.StatusNotFound, "There is no stopped job"},
}

// startRequestSink returns the URL of a server that accepts every request, such as a webhook's deliveries.
func startRequestSink(tb testing.TB) string {
	sink := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	tb.Cleanup(sink.Close)
	return sink.URL
}

// smallPNG returns an image that is 40 pixels wide.
func smallPNG() []byte { return testimage.PNG(testimage.Photo(1, 40, 40)) }

func allowImageUploads(s *testserver.Site) {
	must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{ImageUploads: new(true)}))
}

// registerPasskey adds a passkey in a browser, and signs the member's client in again with a recovery code.
func registerPasskey(s *testserver.Site, m testserver.Member) domain.ID {
	b := passkeytest.NewBrowser(s.T, s.URL)
	b.Open("/login").Submit("/login", "email", m.Email, "password", testserver.Password)
	b.Open("/account/passkeys/add").Present(passkeytest.New(), "name", "Laptop").Want(http.StatusOK, "recovery codes")

	code := regexp.MustCompile(`\b\w{6}(-\w{6}){3}\b`).FindString(b.Body)
	must(0, m.SignInWithCode(s.Ctx, m.Email, testserver.Password, code))
	return must(m.Passkeys(s.Ctx))[0].ID
}

// beginTOTPSetup returns the code that confirms the setup.
func beginTOTPSetup(s *testserver.Site, m testserver.Member) string {
	setup := must(m.BeginTOTP(s.Ctx, client.FactorProof{Password: testserver.Password}))
	return must(totp.GenerateCode(setup.Secret, s.Now()))
}

// linkOIDCIdentity registers the provider "company", and links a member's account to an identity there.
func linkOIDCIdentity(s *testserver.Site, m testserver.Member) string {
	idp := fakeidp.Start(s.T)
	idp.SetUser(fakeidp.User{IDToken: fakeidp.Claims{"sub": m.ID.String()}})
	must(s.Operator.PutOIDCProvider(s.Ctx, client.NewOIDCProvider{
		OIDCProvider: domain.OIDCProvider{Name: "company", Issuer: idp.URL, ClientID: fakeidp.ClientID},
		ClientSecret: new(fakeidp.ClientSecret),
	}))

	const path = "/oidc/company/link"
	b := s.SignedInBrowser(s.Verify(m).Email, testserver.Password)
	b.Get(idp.Authorize(s.T, b.Submit(b.Get(path), path, url.Values{}).Header)).WantSuccess()

	identity := domain.LinkedIdentity{Issuer: idp.URL, Subject: m.ID.String()}
	return identity.ID()
}

// banEvasionTicket bans a member, and returns a ticket about a second account with the same mailbox.
func banEvasionTicket(s *testserver.Site, m testserver.Member) domain.ID {
	s.Ban("", m)
	alias := s.MemberWithEmail("Alias", strings.Replace(m.Email, "@", "+alias@", 1))
	return s.HeldTicket(alias, "").ID
}

func uploadedVersion(s *testserver.Site, plugin string, module []byte) domain.PluginVersion {
	version, _, err := s.Operator.Upload(s.Ctx, plugin, module)
	return must(version, err)
}

// quarantineNewVersion activates a version of a rule that fails for enough authors to be quarantined.
func quarantineNewVersion(s *testserver.Site, rule string) domain.Digest {
	digest := uploadedVersion(s, rule, hosttest.Boom).Digest
	must(s.Operator.SetRule(s.Ctx, rule, "*", client.RuleChange{Active: digest.String()}))
	for i := range 5 {
		s.Post(s.Member(fmt.Sprint("Bomber", i)), "", fmt.Sprint("boom ", i))
	}

	s.Until("the version is quarantined", func() bool {
		return slices.ContainsFunc(must(s.Operator.Versions(s.Ctx, rule)), func(v domain.PluginVersion) bool {
			return v.State == domain.VersionQuarantined
		})
	})
	return digest
}

// decideSpamExamples has the operator reject 12 items as spam and approve 12, which is enough to train the spam filter.
func decideSpamExamples(s *testserver.Site) {
	s.CreateSpace("market")
	s.SetRules("market", testserver.WordRule("gambit", "hold"))
	for _, kind := range []struct{ text, outcome, note string }{
		{"Zorblax gambit runes in stock, whisper trader %c", "reject", "This is advertising."},
		{"That gambit on board %c took us all evening", "approve", ""},
	} {
		for i := range 12 {
			s.StoreTexts("market", fmt.Sprintf(kind.text, 'a'+i))
		}
		for _, ticket := range s.OpenTickets() {
			must(s.Operator.Decide(s.Ctx, ticket.ID, "", kind.outcome, kind.note))
		}
	}
}

// teachSpamPolicy stores items in a space, and marks only the job offers as spam. It returns their number.
func teachSpamPolicy(s *testserver.Site, space string) int {
	operator := s.In(space, s.Operator)
	teach := func(answer string, texts []string) {
		var decisions []domain.ID
		for _, verdict := range s.StoreTexts(space, texts...) {
			decisions = append(decisions, verdict.Decision)
		}
		must(0, operator.Teach(s.Ctx, "spam", answer, decisions...))
	}

	const perTopic = 15
	teach(domain.AnswerYes, topics.Jobs.Texts(1, perTopic))
	teach(domain.AnswerNo, topics.Chess.Texts(1, perTopic))
	teach(domain.AnswerNo, topics.Cooking.Texts(1, perTopic))
	return perTopic
}

// ruleGeneration returns the generation in which a rule last changed, which is its ETag.
func ruleGeneration(s *testserver.Site, rule string) uint64 {
	return must(strconv.ParseUint(strings.Trim(must(s.Operator.Rule(s.Ctx, rule)).ETag, `"`), 10, 64))
}

func awaitBacktestEnd(s *testserver.Site, id domain.ID) {
	s.Until("the backtest ends", func() bool { return must(s.Operator.Backtest(s.Ctx, id)).State.Ended() })
}

func legalNoticeAbout(s *testserver.Site, post domain.ID) client.NewLegalNotice {
	return client.NewLegalNotice{
		URLs:        []string{s.URL + "/posts/" + post.String()},
		Explanation: "It is my address.",
		Name:        "Kim",
		Email:       "kim@example.org",
		GoodFaith:   true,
	}
}

// fakeModelEndpoint starts a model, and returns its settings.
func fakeModelEndpoint(s *testserver.Site, name string) client.ModelChange {
	return client.ModelChange{
		Name:   name,
		Format: new("chat"),
		URL:    &fakemodel.Start(s.T).URL,
		Model:  new(fakemodel.Name),
		Policy: new("No insults."),
	}
}

// balancedPDQ has half of its bits set, as the hash of a real image does.
var balancedPDQ = domain.ImageHash{
	Type:  domain.HashPDQ,
	Value: [32]byte(must(hex.DecodeString("a754ca9595bd692b966eacc0118a6354d4a5adcdeb181a63eb863e3cdb2a507a"))),
}
