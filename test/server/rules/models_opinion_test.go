package rules_test

import (
	"fmt"
	"net/http"
	"reflect"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/models/modelclient"
	"ticketing/internal/outbound"
	"ticketing/node/models"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/fakemodel"
	"ticketing/test/testutil/testserver"
)

const (
	opinionName  = "second-opinion"
	opinionForm  = "/moderation/rules/second-opinion"
	opinionTrial = opinionForm + "/trial"
)

// An opinionFixture uses the second opinion's card as the operator does.
type opinionFixture struct {
	*testserver.Site
	fake *fakemodel.Server
}

func startOpinion(t *testing.T, options ...testserver.Option) opinionFixture {
	return opinionFixture{testserver.Start(t, options...), fakemodel.Start(t)}
}

func (o opinionFixture) form(id string) *testserver.FormPage {
	return o.OpenForm(o.Operator, "/plugins", id)
}

func (o opinionFixture) enterProvider(changes ...string) *testserver.FormPage {
	return o.form("opinion-provider").Set("url", o.fake.URL, "model", "judge").Submit(opinionForm, changes...)
}

func (o opinionFixture) turnOn(changes ...string) *testserver.FormPage {
	return o.form("opinion-on").Submit(opinionForm, changes...)
}

func (o opinionFixture) saved() domain.ModelEndpoint {
	return must(o.Operator.Model(o.Ctx, opinionName))
}

func (o opinionFixture) setGuidelines(text string) {
	version := must(o.Operator.Site(o.Ctx)).Version
	must(o.Operator.ChangeSite(o.Ctx, version, client.SiteChange{Rules: &text}))
}

// writeBorderline writes a comment that an uncertain toxicity score holds. It is pending while a model is asked.
func (o opinionFixture) writeBorderline(by testserver.Member, post domain.ID) domain.ID {
	return must(by.CreateComment(o.Ctx, "", post, domain.ID{}, "Your move was idiotic")).ID
}

// awaitAnswer waits until a model's answer or failure has been applied to an item.
func (o opinionFixture) awaitAnswer(subject domain.ID) domain.Decision {
	o.Until("the model has answered", func() bool { return o.LastDecision(subject).Model != nil })
	return o.LastDecision(subject)
}

func TestStorySecondOpinionFromItsCard(t *testing.T) {
	t.Parallel()
	o := startOpinion(t)
	o.setGuidelines("No <b>recipes</b> with jam.")
	ada := o.Member("ada")
	topic := o.Post(ada, "", "Which bread keeps longest?")
	o.RemoveComment(o.Comment(ada, topic.ID, "Eat some marmalade, baker"), "Rude")

	o.form("opinion-provider").WantText(200, "Second opinion Off", "Nothing is sent yet")
	assert.Equal(t, "endpoints of a new server", len(must(o.Operator.Models(o.Ctx))), 0)
	card := o.enterProvider("secret", "sk-bread").WantText(200, "Second opinion Off", "What leaves your server",
		o.fake.URL[len("http://"):], "would have needed 2 calls", "No <b>recipes</b> with jam.")
	assert.Lacks(t, "the card", card.Body, "sk-bread", "<b>recipes")
	o.Post(o.Member("bob"), "", "Is rye bread hard to bake?")
	assert.Equal(t, "requests while it is off", len(o.fake.Requests()), 0)

	o.form("trial").Submit(opinionTrial, "step", "start").WantText(200, "1 of 1 decision", "agreement")
	assert.Equal(t, "on after the trial", o.saved().Enabled, false)
	o.turnOn("dailyBudget", "40").WantText(200, "Second opinion On")
	assert.Equal(t, "the budget", o.saved().DailyBudget, 40)

	rude := o.Comment(o.Member("cyd"), topic.ID, "Go back to your marmalade")
	assert.Equal(t, "after a violation", o.awaitAnswer(rude.ID).Status, domain.Held)
	ticket := o.OpenForm(o.Operator, "/queue/"+o.TicketAbout(rude.ID).ID.String(), "").
		WantText(200, "violation", fakemodel.Rationale, opinionName)
	assert.Contains(t, "the verdict is unfolded", ticket.Body, `id="why" open`)
	for _, r := range o.fake.Requests() {
		assert.Equal(t, "the key", r.Key, "sk-bread")
		assert.Contains(t, "the policy", r.System, "No <b>recipes</b> with jam.", "phone number")
		assert.Lacks(t, "the request", r.Body, "cyd", "example.org")
	}

	o.fake.Script(func(fakemodel.Request) fakemodel.Reply { return fakemodel.Reply{Status: http.StatusUnauthorized} })
	dan := o.Member("dan")
	taunt := o.Comment(dan, topic.ID, "Sourdough needs no marmalade")
	assert.Equal(t, "published content while the model is down", o.LastDecision(taunt.ID).Status, domain.Approved)
	insult := o.writeBorderline(dan, topic.ID)
	assert.Equal(t, "an insult while the model is down", o.awaitAnswer(insult).Status, domain.Held)
	o.TicketAbout(insult)
	o.Until("the failure is counted", func() bool {
		status := o.saved().Status
		return status.Results[domain.ModelFailedError] == 1 && status.Queued == 1
	})
	o.form("opinion-off").WantText(200, "The last call failed", "waiting 1")

	o.fake.Script(fakemodel.Default)
	o.enterProvider("secret", "sk-rye")
	assert.Equal(t, "published content after the outage", o.awaitAnswer(taunt.ID).Status, domain.Held)

	o.form("opinion-off").WantText(200, "without a verdict 1").
		Submit(opinionForm).WantText(200, "Second opinion Off")
	o.form("opinion-remove").Submit("/moderation/models/delete?back=/plugins").WantText(200, "Set up a second opinion")
}

// The same content is counted before the second opinion is on, and then again next to the calls that it really causes.
func TestSecondOpinionCountsTheCallsThatItMakes(t *testing.T) {
	t.Parallel()
	o := startOpinion(t, testserver.WithSpaces("game"))
	o.SetRules("", testserver.WordRule("roulette", "reject"), testserver.WordRule("poker", "hold"))
	regular := o.Member("regular")
	topic := o.Post(regular, "", "Which opening should I learn first?")
	o.Comment(regular, topic.ID, "I mostly play with the white pieces")
	o.Comment(regular, topic.ID, "My rating is about average for the club")
	o.enterProvider().WantText(200, "would have needed 3 calls")
	o.Advance(31 * 24 * time.Hour)
	o.RenewSessions(regular)
	o.form("opinion-on").WantText(200, "would have needed 0 calls")

	write := func(name, text string) (sent []domain.ID) {
		newcomer := o.Member(name)
		o.Comment(newcomer, topic.ID, "Try roulette, "+text)
		o.Comment(newcomer, topic.ID, "Try poker, "+text)
		o.Comment(regular, topic.ID, "Thank you all, "+text)
		o.Comment(o.Operator, topic.ID, "Welcome to the club, "+text)
		o.StoreTexts("game", "This site was not chosen, "+text)
		reported := o.Comment(regular, topic.ID, "Openings are overrated, "+text)
		must(newcomer.Report(o.Ctx, domain.KindComment, reported.ID, "Off topic"))
		return []domain.ID{
			reported.ID,
			o.Comment(newcomer, topic.ID, "Learn the Italian game, "+text).ID,
			o.writeBorderline(regular, topic.ID),
		}
	}
	write("ada", "as my teacher said")
	o.form("opinion-on").WantText(200, "would have needed 3 calls")

	o.turnOn()
	before := len(o.fake.Requests())
	for _, id := range write("bob", "if you have the time") {
		assert.Equal(t, "after a clean answer", o.awaitAnswer(id).Status, domain.Approved)
	}
	assert.Equal(t, "calls", len(o.fake.Requests())-before, 3)
	o.form("opinion-off").Submit(opinionForm).WantText(200, "would have needed 6 calls")
}

func TestSecondOpinionStaysOffUnlessItsProviderWorks(t *testing.T) {
	t.Parallel()
	o := startOpinion(t)
	refused := o.enterProvider("url", "models.example", "secret", "sk-1").
		WantText(400, "must start with https://", "Enter the key again")
	assert.Equal(t, "the typed URL", refused.Fields.Get("url"), "models.example")
	o.enterProvider()

	for want, reply := range map[string]fakemodel.Reply{
		"Check the API key": {Status: http.StatusUnauthorized},
		"Check the URL":     {Status: http.StatusNotFound},
		"gave no verdict":   {Body: fakemodel.ChatBody("Hello!")},
	} {
		o.fake.Script(func(fakemodel.Request) fakemodel.Reply { return reply })
		page := o.turnOn("dailyBudget", "70").WantText(409, want, "Second opinion Off")
		assert.Equal(t, "the typed budget", page.Fields.Get("dailyBudget"), "70")
	}
	o.fake.Script(func(fakemodel.Request) fakemodel.Reply { return fakemodel.Reply{Wait: t.Context().Done()} })
	must(o.Operator.ChangeModel(o.Ctx, client.ModelChange{Name: opinionName, TimeoutSeconds: new(1)}))
	o.turnOn().WantText(409, "did not respond in time", "try again")
	must(o.Operator.ChangeModel(o.Ctx, client.ModelChange{Name: opinionName, TimeoutSeconds: new(30)}))
	o.turnOn("dailyBudget", "many").WantText(400, "The daily budget must be from 1")
	assert.Equal(t, "on", o.saved().Enabled, false)

	o.fake.Script(func(fakemodel.Request) fakemodel.Reply { return fakemodel.Reply{Violation: true} })
	page := o.form("opinion-on")
	response := o.Do(o.Operator.Token(), "POST", opinionForm, page.Fields.Encode())
	assert.Contains(t, "the flash message", fmt.Sprint(response.Header), "opinion-strict")
}

func TestSecondOpinionObeysTheAddressGuard(t *testing.T) {
	t.Parallel()
	o := startOpinion(t)
	services := o.Node.Services()
	dev := services.Models.(*models.Service) // allows the fake model's loopback address
	services.Models = &models.Service{
		Moderation:    dev.Moderation,
		ClusterSecret: dev.ClusterSecret,
		Client:        modelclient.New(outbound.NewProxyAwareClient("models.allow", nil)),
	}
	o.Site = o.OtherGateway(services, o.Node)

	o.RemoveComment(o.Comment(o.Member("ada"), o.Post(o.Operator, "", "Welcome").ID, "Hello there"), "Off topic")
	o.enterProvider()
	o.form("trial").Submit(opinionTrial, "step", "start").WantText(200, "is blocked")
	o.turnOn().WantText(409, "is blocked", "models.allow", "Second opinion Off")
	assert.Equal(t, "requests", len(o.fake.Requests()), 0)
}

func TestSecondOpinionSendsOnlyWhatItsCardHasShown(t *testing.T) {
	t.Parallel()
	o := startOpinion(t, testserver.WithSpaces("game"))
	o.enterProvider("secret", "sk-1").WantText(200, "Sites: Main forum")
	assert.Equal(t, "spaces", len(o.saved().Spaces), 0)

	other := fakemodel.Start(t)
	staleSwitch := o.form("opinion-on")
	staleTrial := o.form("trial")
	o.enterProvider("url", other.URL).WantText(400, "Enter the API key again")
	o.enterProvider("url", other.URL, "removeSecret", "1")
	staleSwitch.Submit(opinionForm).WantText(412, "was changed after you opened")
	staleTrial.Submit(opinionTrial, "step", "start").WantText(200, "was changed after you opened")
	assert.Equal(t, "requests after stale forms", len(other.Requests()), 0)

	o.turnOn()
	staleSwitch = o.form("opinion-off")
	o.enterProvider("url", other.URL, "model", "larger").WantText(200, "Second opinion On")
	staleSwitch.Submit(opinionForm).WantText(200, "Second opinion Off")
	o.turnOn()
	o.enterProvider("url", other.URL, "spaces", "game").WantText(200, "Second opinion Off")
	o.turnOn()
	o.enterProvider().WantText(200, "Second opinion Off")
	o.enterProvider("defaultSpace", "", "spaces", "missing").WantText(400, "There is no space")

	mia := o.Moderator("mia")
	o.OpenForm(mia, "/moderation/rules", "").LacksText("Second opinion")
	o.Do(mia.Token(), "POST", opinionForm, o.form("opinion-on").Fields.Encode()).Want(403)
}

func TestSecondOpinionCoversTheOnlySiteOfABlog(t *testing.T) {
	t.Parallel()
	o := startOpinion(t)
	o.Do(o.Operator.Token(), "POST", "/admin/checklist", "purpose=comments")
	o.Do(o.Operator.Token(), "POST", "/admin/embed", "site=https://blog.example").WantRedirect()
	o.enterProvider().WantText(200, "What leaves your server").LacksText("Main forum")
	saved := o.saved()
	assert.Equal(t, "the blog is covered", saved.Covers(must(o.Operator.Spaces(o.Ctx))[0].Slug), true)
}

func TestSecondOpinionKeepsOtherSettings(t *testing.T) {
	t.Parallel()
	o := startOpinion(t)
	guard := must(o.Operator.CreateModel(o.Ctx, client.ModelChange{
		Name:      "guard",
		Enabled:   new(true),
		URL:       &o.fake.URL,
		Newcomers: new(true),
	}))
	o.awaitAnswer(o.Post(o.Member("ada"), "", "Which bread keeps longest?").ID)
	o.enterProvider().WantText(200, "these come first: guard", "would have needed 0 calls", "The standard policy")
	o.turnOn()

	o.setGuidelines("No recipes with jam.")
	assert.Lacks(t, "the policy before its update", o.saved().Policy, "jam")
	o.form("opinion-policy").Submit(opinionForm).WantText(200, "with your guidelines").LacksText("Update the")
	assert.Contains(t, "the updated policy", o.saved().Policy, "jam")

	want := must(o.Operator.ChangeModel(o.Ctx, client.ModelChange{
		Name:          opinionName,
		Policy:        new("No puns."),
		SamplePercent: new(5),
		Newcomers:     new(false),
	})).ModelSettings
	o.form("opinion-off").WantText(200, "Your own policy", "5% of all others").
		LacksText("Update the policy", "fewer than three").Submit(opinionForm)
	o.enterProvider()
	o.turnOn()
	assert.Equal(t, "the settings are kept", reflect.DeepEqual(o.saved().ModelSettings, want), true)
	assert.Equal(t, "the other endpoint's version", must(o.Operator.Model(o.Ctx, "guard")).Version, guard.Version)
}
