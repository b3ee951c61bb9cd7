package review_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// removeForPolicy has the operator remove a new post for violating a policy, and returns the post.
func removeForPolicy(s *testserver.Site, by testserver.Member, space, policy, text string) client.Post {
	s.T.Helper()
	p := s.Post(by, space, text)
	report := must(s.Operator.ReportViolation(s.Ctx, domain.KindPost, p.ID, policy, ""))
	must(s.Operator.RejectViolation(s.Ctx, report.ID, "", policy, ""))
	assert.Equal(s.T, "the removed post", must(by.Post(s.Ctx, p.ID)).Status, domain.Rejected)
	return p
}

// strikePoints returns an author's strike points in each space, such as "chess:3 golf:1".
func strikePoints(s *testserver.Site, author domain.ID) string {
	var all []string
	for _, r := range must(s.Operator.Strikes(s.Ctx, author)) {
		all = append(all, fmt.Sprintf("%s:%d", r.Space, r.Points))
	}
	return strings.Join(all, " ")
}

// versionsOf describes each version as SPACE/VERSION:WEIGHT. The server's versions have no space.
func versionsOf(policies []domain.Policy) (all []string) {
	for _, p := range policies {
		all = append(all, fmt.Sprintf("%s/%d:%d", p.Space, p.Version, p.Weight))
	}
	return all
}

func TestPolicies(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	op := s.Operator
	owner := s.MemberOf("Olga", "operator", "chess")
	member := s.MemberOf("Ann", "member", "chess")
	chess := s.In("chess", owner)
	golf := s.In("golf", op)
	spam := client.NewPolicy{Name: "Spam", Reason: "This is advertising.", Weight: new(2), Rules: []string{"spam"}}

	assert.Equal(t, "a new version", must(op.PutPolicy(s.Ctx, "spam", spam)).Version, 2)
	assert.Equal(t, "the same content again", must(op.PutPolicy(s.Ctx, "spam", spam)).Version, 2)
	assert.Equal(t, "a space inherits", must(chess.Policies(s.Ctx)).Inherited, true)
	spam.Weight = new(5)
	must(chess.PutPolicy(s.Ctx, "spam", spam))
	assert.Equal(t, "the space's history", versionsOf(must(chess.PolicyVersions(s.Ctx, "spam"))),
		[]string{"chess/3:5", "/2:2", "/1:1"})
	assert.Equal(t, "another space", must(golf.Policies(s.Ctx)).Policies[1].Weight, 2)
	assert.Equal(t, "the server's, by a space's operator",
		testserver.StatusOf(owner.PutPolicy(s.Ctx, "spam", spam)), 403)
	assert.Equal(t, "a private space's, by a stranger",
		testserver.StatusOf(s.Client("", "chess").PolicyVersions(s.Ctx, "spam")), 404)
	assert.Equal(t, "rules, as members see them", must(s.In("chess", member).Policies(s.Ctx)).Policies[1].Rules, nil)

	// The released list of reasons follows the policies, and changes them.
	must(op.PutPolicy(s.Ctx, "spoilers", client.NewPolicy{Name: "Spoilers", Reason: "This reveals the plot."}))
	assert.Equal(t, "the last reason", must(op.Site(s.Ctx)).Reasons[6], "This reveals the plot.")
	must(op.ChangeSite(s.Ctx, client.AnyVersion,
		client.SiteChange{Reasons: &[]string{"This reveals the plot.", "Loud."}}))
	set := must(op.Policies(s.Ctx)).Policies
	assert.Equal(t, "policies after a change of reasons", len(set), 2)
	assert.Equal(t, "the remaining policy", set[0].ID, "spoilers")
	assert.Equal(t, "the new policy", set[1].Name, "Loud.")
	assert.Equal(t, "its version", set[1].Version, 1)

	assert.Equal(t, "a retired policy", versionsOf(must(op.PolicyVersions(s.Ctx, "spam"))), []string{"/2:2", "/1:1"})
	assert.Equal(t, "the space keeps its own", len(must(chess.Policies(s.Ctx)).Policies), 6)
	must(op.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{Reasons: &[]string{}}))
	assert.Equal(t, "restored", versionsOf(must(op.PolicyVersions(s.Ctx, "spam"))), []string{"/3:1", "/2:2", "/1:1"})

	// A refused form keeps what was typed.
	form := url.Values{"id": {"spam"}, "name": {"<b>Ads"}, "weight": {"many"}, "severity": {"low"}, "version": {"3"}}
	const editor = "/admin/policies/edit?space=chess"
	s.Do(owner.Token(), "POST", editor, form.Encode()).Want(400, "&lt;b&gt;Ads", "The weight must be")
	form.Set("weight", "4")
	s.Do(owner.Token(), "POST", editor, form.Encode()).WantRedirect()
	s.Do(owner.Token(), "POST", editor, form.Encode()).Want(412) // the page is outdated now

	form = url.Values{
		"days":        {"30"},
		"points.0":    {"9"},
		"kind.0":      {"ban"},
		"hours.0":     {"5"},
		"points.2":    {"2"},
		"kind.2":      {"warn"},
		"hours.2":     {"1"},
		"automatic.2": {"1"},
	}
	s.Do(owner.Token(), "POST", "/admin/policies?space=chess", form.Encode())
	assert.Equal(t, "strike settings", must(chess.Policies(s.Ctx)).Strikes, domain.StrikeSettings{
		Days: 30,
		Thresholds: []domain.StrikeThreshold{
			{Points: 2, Kind: "warn", Hours: 1, Automatic: true},
			{Points: 9, Kind: "ban", Hours: 5},
		},
	})
	s.Get(owner.Token(), "/admin/policies?space=chess").Want(200, "&lt;b&gt;Ads", "version 4")
	s.Get(member.Token(), "/policies/spam?space=chess", "Accept-Language", "de").
		Want(200, "Verlauf der Richtlinie", "Spam oder Werbung")

	must(0, chess.InheritPolicies(s.Ctx))
	assert.Equal(t, "inherited again", must(chess.Policies(s.Ctx)).Strikes.Days, 90)
}

func TestStoryStrikesAndStatements(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ann := s.MemberOf("Ann", "member", "chess", "golf")
	bob := s.MemberOf("Bob", "member", "chess")
	mod := s.MemberOf("Max", "moderator", "chess")
	golfMod := s.MemberOf("Gil", "moderator", "golf")

	// A client that knows nothing of policies sends only the sentence.
	p := s.Post(ann, "chess", "She lives in the red house by the station")
	const reason = "This gives away somebody's private information."
	report := must(bob.Report(s.Ctx, domain.KindPost, p.ID, reason+" That is my home."))
	assert.Equal(t, "the report's policy", report.Policy.ID, "privacy")
	must(mod.Note(s.Ctx, report.ID, "An internal note"))
	s.Get(mod.Token(), "/queue/"+report.ID.String()).Want(200, `information." selected`)
	must(mod.Decide(s.Ctx, report.ID, "", domain.OutcomeReject, reason))
	s.Get(mod.Token(), "/queue/"+report.ID.String()).Want(200, "Mute for 24 hours")
	removeForPolicy(s, ann, "golf", "spam", "Come and see the clubs that I sell")
	assert.Equal(t, "the points", strikePoints(s, ann.ID), "chess:3 golf:1")
	assert.Equal(t, "spaces that a moderator sees", len(must(golfMod.Strikes(s.Ctx, ann.ID))), 1)
	assert.Equal(t, "another member's strikes", testserver.StatusOf(bob.Strikes(s.Ctx, ann.ID)), 403)
	s.Get(ann.Token(), "/account/standing").Want(200, "The chess club", "3 strikes", "Private information")
	s.Get(s.Operator.Token(), "/people/"+ann.ID.String()).Want(200, "3 strikes")

	// Editing the policy changes neither the strike nor the statement.
	must(s.Operator.PutPolicy(s.Ctx, "privacy", client.NewPolicy{
		Name:        "Doxxing",
		Description: "New wording.",
		Reason:      reason,
		Weight:      new(50),
	}))
	st := must(ann.Statement(s.Ctx, p.ID))
	assert.Equal(t, "the restriction", st.Restriction, "removed")
	assert.Equal(t, "the source", st.Source, "report")
	assert.Equal(t, "the policy version", st.Policy.Version, 1)
	assert.Equal(t, "the points", st.Points, 3)
	assert.Equal(t, "the detection is automated", st.AutomatedDetection, false)
	assert.Equal(t, "the decision is automated", st.AutomatedDecision, false)

	path := domain.StatementPath(st.ID)
	page := s.Get(ann.Token(), path, "Accept-Language", "de").Want(200, "nach der Veröffentlichung entfernt",
		"war eine Meldung", "„Private Daten“ (Version 1)", "Teile die Anschrift", "/appeal?post="+p.ID.String()).Body
	text := s.Get(ann.Token(), "/api"+path).Body
	assert.Lacks(t, "the statement", page+text, "Bob", bob.ID.String(), "Max", mod.ID.String(), "my home",
		"internal note")
	assert.Equal(t, "the reporter", testserver.StatusOf(bob.Statement(s.Ctx, st.ID)), 404)
	assert.Equal(t, "another space's moderator", testserver.StatusOf(golfMod.Statement(s.Ctx, st.ID)), 404)
	assert.Equal(t, "its space's moderator", testserver.StatusOf(mod.Statement(s.Ctx, st.ID)), 200)
	s.Get(ann.Token(), "/dashboard/notices").Want(200, "/statements/"+p.ID.String())

	// A denied appeal neither adds to the strike nor extends it, and a successful one removes it.
	before := must(ann.Strikes(s.Ctx, domain.ID{}))[0].Strikes[0]
	appeal := must(ann.Appeal(s.Ctx, domain.KindPost, p.ID, "It is my own house."))
	must(s.Operator.Decide(s.Ctx, appeal.ID, "", domain.OutcomeReject, ""))
	s.Get(ann.Token(), path).Want(200, "upheld the decision")
	after := must(ann.Strikes(s.Ctx, domain.ID{}))[0]
	assert.Equal(t, "points after a denied appeal", after.Points, 3)
	assert.Equal(t, "the expiry after a denied appeal", after.Strikes[0].ExpiresAt, before.ExpiresAt)

	must(s.Operator.Undo(s.Ctx, appeal.ID))
	must(s.Operator.Decide(s.Ctx, appeal.ID, "", domain.OutcomeApprove, ""))
	assert.Equal(t, "the points", strikePoints(s, ann.ID), "golf:1")
	assert.Equal(t, "reversed", must(ann.Statement(s.Ctx, st.ID)).Reversed, true)
}

func TestSuggestedSanctionTakesOneClick(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("Ann", "member", "chess")
	mod := s.MemberOf("Max", "moderator", "chess")

	ticket := s.HeldTicket(ann, "chess")
	path := "/queue/" + ticket.ID.String()
	must(mod.RejectViolation(s.Ctx, ticket.ID, "", "privacy", ""))
	form := hiddenFields(s.Get(mod.Token(), path).Want(200, "Mute for 24 hours").Body, `id="suggested-sanction"`)
	s.Do(mod.Token(), "POST", path+"/sanctions", form.Encode()).WantRedirect()
	mute := must(s.Node.Services().Sanctions.SanctionsOf(s.Ctx, ann.ID))[0]
	st := must(ann.Statement(s.Ctx, mute.ID))
	assert.Equal(t, "the restriction", st.Restriction, "mute")
	assert.Equal(t, "the space", st.Space, "chess")
	assert.Equal(t, "the source", st.Source, "strikes")
	assert.Equal(t, "the policy", st.Policy.ID, "privacy")
	assert.Equal(t, "the decision is automated", st.AutomatedDecision, false)

	s.Get(mod.Token(), path).Want(200, "3 strikes").Lacks("suggested-sanction")
}

func TestAutomaticSanctionFollowsItsStrikes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("Ann", "member", "chess")
	staff := s.MemberOf("Max", "moderator", "chess")

	must(s.Operator.ChangeStrikeSettings(s.Ctx, client.StrikeSettingsChange{
		Thresholds: &[]domain.StrikeThreshold{{Points: 3, Kind: "mute", Hours: 2, Automatic: true}}}))
	sanctions := func(of testserver.Member) []domain.Sanction {
		return must(s.Node.Services().Sanctions.SanctionsOf(s.Ctx, of.ID))
	}

	first := removeForPolicy(s, ann, "chess", "harassment", "The first remark about the opening")
	assert.Equal(t, "sanctions below the threshold", len(sanctions(ann)), 0)
	removeForPolicy(s, ann, "chess", "spam", "A second remark about the endgame")
	all := sanctions(ann)
	if len(all) != 1 || all[0].Kind != domain.SanctionMute || !all[0].Automatic || all[0].Space != "chess" {
		t.Fatalf("%+v", all)
	}
	st := must(ann.Statement(s.Ctx, all[0].ID))
	assert.Equal(t, "the restriction", st.Restriction, "mute")
	assert.Equal(t, "the source", st.Source, "strikes")
	assert.Equal(t, "the decision is automated", st.AutomatedDecision, true)
	assert.Equal(t, "the duration", st.Until.Sub(st.At), 2*time.Hour)

	s.Get(ann.Token(), "/account/standing", "Accept-Language", "de").Want(200, "Du bist stummgeschaltet")

	appeal := must(ann.Appeal(s.Ctx, domain.KindPost, first.ID, "It was friendly."))
	must(staff.Decide(s.Ctx, appeal.ID, "", domain.OutcomeApprove, ""))
	assert.Equal(t, "the points", strikePoints(s, ann.ID), "chess:1")
	assert.Equal(t, "lifted with the strike", sanctions(ann)[0].LiftedAt.IsZero(), false)

	removeForPolicy(s, staff, "chess", "privacy", "A moderator's remark about the clock")
	assert.Equal(t, "sanctions of staff", len(sanctions(staff)), 0)
}

func TestRuleRejectionsAreNoStrikesByDefault(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	chess := s.In("chess", s.Operator)
	key := s.Key("chess", "judge", "moderate", "events").Key
	game := s.Client(key, "chess")

	s.ConfigurePlugin("chess", "blocklist", `{"match":[{"words":["engine"],"action":"reject"}]}`)
	must(chess.PutPolicy(s.Ctx, "cheating", client.NewPolicy{Name: "Cheating", Rules: []string{"blocklist"}}))
	must(chess.ChangeStrikeSettings(s.Ctx, client.StrikeSettingsChange{
		Thresholds: &[]domain.StrikeThreshold{{Points: 1, Kind: "ban", Hours: 1, Automatic: true}}}))
	hook := must(game.CreateWebhook(s.Ctx, client.NewWebhook{}))
	store := func(id, text string) client.Verdict {
		return must(game.Judge(s.Ctx, "chess", client.JudgedText{
			ID:       id,
			Text:     text,
			Keep:     true,
			Language: "de-AT",
			Author:   client.Writer{ID: "kim"},
		}))
	}

	kim := (&domain.OutsideText{Space: "chess", Writer: "kim"}).Author().ID

	v := store("1", "Just ask the engine")
	st := must(game.Statement(s.Ctx, v.Decision))
	assert.Equal(t, "the restriction", st.Restriction, "rejected")
	assert.Equal(t, "the policy", st.Policy.ID, "cheating")
	assert.Equal(t, "the points", st.Points, 0)
	assert.Equal(t, "the detection is automated", st.AutomatedDetection, true)
	assert.Equal(t, "the decision is automated", st.AutomatedDecision, true)
	assert.Equal(t, "the language", st.Language, "de")
	assert.Equal(t, "the URL", st.URL, v.Appeal)

	s.Get("", strings.TrimPrefix(v.Appeal, s.URL), "Accept-Language", "en").
		Want(200, "“Cheating” (version 1)", "without human review")
	assert.Equal(t, "strikes", len(must(game.Strikes(s.Ctx, kim))), 0)
	assert.Equal(t, "the next line", store("2", "Good game").Action, "allow")

	must(chess.ChangeStrikeSettings(s.Ctx, client.StrikeSettingsChange{CountRules: new(true)}))
	store("3", "The engine says so")
	assert.Equal(t, "a line after a counted rejection", store("4", "Well played").Action, "reject")
	assert.Equal(t, "the points", strikePoints(s, kim), "chess:1") // the ban's own rejection is no strike
	events := s.Get(key, "/api/webhooks/"+hook.ID.String()+"/events").Body
	assert.Contains(t, "the event log", events, "Dein Inhalt wurde abgelehnt", "Du bist gesperrt")

	s.Do(key, "DELETE", "/api/spaces/chess/authors?id=kim", "").WantSuccess()
	s.Until("the strikes are erased", func() bool { return strikePoints(s, kim) == "" })
}

func TestRecallAndExpiryEndStrikes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("Ann", "member", "chess")
	chess := s.In("chess", s.Operator)

	s.SetRules("chess", testserver.WordRule("apples", "reject"))
	must(chess.PutPolicy(s.Ctx, "fruit", client.NewPolicy{Name: "Fruit", Rules: []string{"conditions"}}))
	must(chess.ChangeStrikeSettings(s.Ctx, client.StrikeSettingsChange{
		CountRules: new(true),
		Days:       new(10),
		Thresholds: &[]domain.StrikeThreshold{{Points: 1, Kind: "ban", Hours: 1, Automatic: true}},
	}))
	must(s.In("chess", ann).CreatePost(s.Ctx, "", "On apples", "On apples"))
	s.WaitIdle()
	services := s.Node.Services()
	for days, want := range map[int]int{9: 1, 11: 0} {
		r := must(services.Strikes.Strikes(s.Ctx, "chess", ann.ID, time.Now().AddDate(0, 0, days)))
		assert.Equal(t, fmt.Sprint("points after ", days, " days"), r.Points, want)
	}

	s.SetRules("chess", testserver.WordRule("cherries", "reject"))
	found := must(chess.RecallCandidates(s.Ctx, time.Time{}, time.Time{})).Items[0]
	s.AwaitRecall(chess, must(chess.StartRecall(s.Ctx,
		domain.RecallFilter{Rule: "conditions", Digest: found.Digest, Config: found.Config})))
	assert.Equal(t, "the points", strikePoints(s, ann.ID), "")
	ban := must(services.Sanctions.SanctionsOf(s.Ctx, ann.ID))
	assert.Equal(t, "the ban is lifted", len(ban) == 1 && !ban[0].LiftedAt.IsZero(), true)
}

func TestRemovalsAndTranslatedReportsCitePolicies(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("Ann", "member", "chess")
	bob := s.MemberOf("Bob", "member", "chess")

	p := s.Post(ann, "chess", "A remark about the opening")
	assert.Equal(t, "a report from the German widget",
		must(bob.Report(s.Ctx, domain.KindPost, p.ID, "Das ist Werbung.\n\nSchon wieder.")).Policy.ID, "spam")
	assert.Equal(t, "an unknown policy",
		testserver.StatusOf(bob.ReportViolation(s.Ctx, domain.KindPost, p.ID, "nothing", "")), 400)

	s.WaitIdle()
	assert.Equal(t, "reports",
		must(s.Node.Services().Moderation.RecordIn(s.Ctx, "chess", ann.ID, nil)).Counts.Reports, 1)
	s.Do(s.Operator.Token(), "DELETE", "/api/posts/"+p.ID.String()+"?policy=harassment", "", "If-Match", "*").Want(204)
	assert.Equal(t, "the points", strikePoints(s, ann.ID), "chess:2")
	st := must(ann.Statement(s.Ctx, p.ID))
	assert.Equal(t, "the restriction", st.Restriction, "removed")
	assert.Equal(t, "the reason", st.Text.Reason, "This is hurtful to somebody.")
	assert.Equal(t, "its source, with a report open", st.Source, domain.SourceReport)

	removal := must(s.Node.Services().Moderation.Decisions(s.Ctx, ann.ID, p.ID))[1].Ticket
	must(s.Operator.Undo(s.Ctx, removal))
	assert.Equal(t, "the points", strikePoints(s, ann.ID), "")
}
