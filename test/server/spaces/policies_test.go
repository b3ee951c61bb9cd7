package spaces_test

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

// removeFor has the operator remove a new post for violating a policy, and returns the post.
func (s *site) removeFor(by person, space, policy, text string) client.Post {
	s.t.Helper()
	p := s.post(by, space, text)
	report := must(s.Operator.ReportViolation(s.ctx, domain.KindPost, p.ID, policy, ""))
	must(s.Operator.RejectViolation(s.ctx, report.ID, "", policy, ""))
	s.equal("the removed post", must(by.Post(s.ctx, p.ID)).Status, domain.Rejected)
	return p
}

// points returns an author's strike points in each space, such as "chess:3 golf:1".
func (s *site) points(author domain.ID) string {
	var all []string
	for _, r := range must(s.Operator.Strikes(s.ctx, author)) {
		all = append(all, fmt.Sprintf("%s:%d", r.Space, r.Points))
	}
	return strings.Join(all, " ")
}

func versionsOf(policies []domain.Policy) (all []string) {
	for _, p := range policies {
		all = append(all, fmt.Sprintf("%s/%d:%d", p.Space, p.Version, p.Weight))
	}
	return all
}

func TestPolicies(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op, owner, member := s.Operator, s.person("Olga", "operator", "chess"), s.person("Ann", "member", "chess")
	chess, golf := s.as(owner.Token(), "chess"), s.as(op.Token(), "golf")
	spam := client.NewPolicy{Name: "Spam", Reason: "This is advertising.", Weight: new(2), Rules: []string{"spam"}}

	s.equal("a new version", must(op.PutPolicy(s.ctx, "spam", spam)).Version, 2)
	s.equal("the same content again", must(op.PutPolicy(s.ctx, "spam", spam)).Version, 2)
	s.equal("a space inherits", must(chess.Policies(s.ctx)).Inherited, true)
	spam.Weight = new(5)
	must(chess.PutPolicy(s.ctx, "spam", spam))
	s.equal("the space's history", versionsOf(must(chess.PolicyVersions(s.ctx, "spam"))), "[chess/3:5 /2:2 /1:1]")
	s.equal("another space", must(golf.Policies(s.ctx)).Policies[1].Weight, 2)
	s.equal("the server's, by a space's operator", statusOf(owner.PutPolicy(s.ctx, "spam", spam)), 403)
	s.equal("a private space's, by a stranger", statusOf(s.as("", "chess").PolicyVersions(s.ctx, "spam")), 404)
	s.equal("rules, as members see them", must(s.as(member.Token(), "chess").Policies(s.ctx)).Policies[1].Rules, "[]")

	// The released list of reasons follows the policies, and changes them.
	must(op.PutPolicy(s.ctx, "spoilers", client.NewPolicy{Name: "Spoilers", Reason: "This reveals the plot."}))
	s.equal("the last reason", must(op.Site(s.ctx)).Reasons[6], "This reveals the plot.")
	must(op.ChangeSite(s.ctx, client.AnyVersion, client.SiteChange{Reasons: &[]string{"This reveals the plot.", "Loud."}}))
	set := must(op.Policies(s.ctx)).Policies
	s.equal("after a change of reasons", []any{len(set), set[0].ID, set[1].Name, set[1].Version}, "[2 spoilers Loud. 1]")
	s.equal("a retired policy", versionsOf(must(op.PolicyVersions(s.ctx, "spam"))), "[/2:2 /1:1]")
	s.equal("the space keeps its own", len(must(chess.Policies(s.ctx)).Policies), 6)
	must(op.ChangeSite(s.ctx, client.AnyVersion, client.SiteChange{Reasons: &[]string{}}))
	s.equal("restored", versionsOf(must(op.PolicyVersions(s.ctx, "spam"))), "[/3:1 /2:2 /1:1]")

	// A refused form keeps what was typed.
	form := url.Values{"id": {"spam"}, "name": {"<b>Ads"}, "weight": {"many"}, "severity": {"low"}, "version": {"3"}}
	status, page := s.request(owner.Token(), "POST", "/admin/policies/edit?space=chess", form.Encode())
	if status != 400 || !strings.Contains(page, "&lt;b&gt;Ads") || !strings.Contains(page, "The weight must be") {
		t.Errorf("%d %s", status, page)
	}
	form.Set("weight", "4")
	status, _ = s.request(owner.Token(), "POST", "/admin/policies/edit?space=chess", form.Encode())
	s.equal("saved", status, 303)
	status, _ = s.request(owner.Token(), "POST", "/admin/policies/edit?space=chess", form.Encode())
	s.equal("saved from an outdated page", status, 412)
	form = url.Values{"days": {"30"}, "points.0": {"9"}, "kind.0": {"ban"}, "hours.0": {"5"}, "points.2": {"2"},
		"kind.2": {"warn"}, "hours.2": {"1"}, "automatic.2": {"1"}}
	s.request(owner.Token(), "POST", "/admin/policies?space=chess", form.Encode())
	s.equal("strike settings", must(chess.Policies(s.ctx)).Strikes, "{30 false [{2 warn 1 true} {9 ban 5 false}]}")
	s.pageShows(owner.Token(), "en", "/admin/policies?space=chess", "&lt;b&gt;Ads", "version 4")
	s.pageShows(member.Token(), "de", "/policies/spam?space=chess", "Verlauf der Richtlinie", "Spam oder Werbung")

	must(0, chess.InheritPolicies(s.ctx))
	s.equal("inherited again", must(chess.Policies(s.ctx)).Strikes.Days, 90)
}

func TestStoryStrikesAndStatements(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob := s.person("Ann", "member", "chess", "golf"), s.person("Bob", "member", "chess")
	mod, golfMod := s.person("Max", "moderator", "chess"), s.person("Gil", "moderator", "golf")

	// A client that knows nothing of policies sends only the sentence.
	p := s.post(ann, "chess", "She lives in the red house by the station")
	const reason = "This gives away somebody's private information."
	report := must(bob.Report(s.ctx, domain.KindPost, p.ID, reason+" That is my home."))
	s.equal("the report's policy", report.Policy.ID, "privacy")
	must(mod.Note(s.ctx, report.ID, "An internal note"))
	s.pageShows(mod.Token(), "en", "/queue/"+report.ID.String(), `information." selected`)
	must(mod.Decide(s.ctx, report.ID, "", domain.OutcomeReject, reason))
	s.pageShows(mod.Token(), "en", "/queue/"+report.ID.String(), "Mute for 24 hours")
	s.removeFor(ann, "golf", "spam", "Come and see the clubs that I sell")
	s.equal("the points", s.points(ann.id), "chess:3 golf:1")
	s.equal("spaces that a moderator sees", len(must(golfMod.Strikes(s.ctx, ann.id))), 1)
	s.equal("another member's strikes", statusOf(bob.Strikes(s.ctx, ann.id)), 403)
	s.pageShows(ann.Token(), "en", "/account/standing", "The chess club", "3 strikes", "Private information")
	s.pageShows(s.Operator.Token(), "en", "/people/"+ann.id.String(), "3 strikes")

	// Editing the policy changes neither the strike nor the statement.
	must(s.Operator.PutPolicy(s.ctx, "privacy", client.NewPolicy{Name: "Doxxing", Description: "New wording.",
		Reason: reason, Weight: new(50)}))
	st := must(ann.Statement(s.ctx, p.ID))
	s.equal("the statement", []any{st.Restriction, st.Source, st.Policy.Version, st.Points, st.AutomatedDetection,
		st.AutomatedDecision}, "[removed report 1 3 false false]")
	path := domain.StatementPath(st.ID)
	page := s.pageShows(ann.Token(), "de", path, "nach der Veröffentlichung entfernt", "war eine Meldung",
		"„Private Daten“ (Version 1)", "Teile die Anschrift", "/appeal?post="+p.ID.String())
	_, text := s.request(ann.Token(), "GET", "/api"+path, "")
	for _, secret := range []string{"Bob", bob.id.String(), "Max", mod.id.String(), "my home", "internal note"} {
		if strings.Contains(page+text, secret) {
			t.Errorf("the statement reveals %q", secret)
		}
	}
	s.equal("the reporter", statusOf(bob.Statement(s.ctx, st.ID)), 404)
	s.equal("another space's moderator", statusOf(golfMod.Statement(s.ctx, st.ID)), 404)
	s.equal("its space's moderator", statusOf(mod.Statement(s.ctx, st.ID)), 0)
	s.pageShows(ann.Token(), "en", "/dashboard/notices", "/statements/"+p.ID.String())

	// A denied appeal neither adds to the strike nor extends it, and a successful one removes it.
	before := must(ann.Strikes(s.ctx, domain.ID{}))[0].Strikes[0]
	appeal := must(ann.Appeal(s.ctx, domain.KindPost, p.ID, "It is my own house."))
	must(s.Operator.Decide(s.ctx, appeal.ID, "", domain.OutcomeReject, ""))
	s.pageShows(ann.Token(), "en", path, "upheld the decision")
	after := must(ann.Strikes(s.ctx, domain.ID{}))[0]
	s.equal("after a denied appeal", []any{after.Points, after.Strikes[0].ExpiresAt}, []any{3, before.ExpiresAt})
	must(s.Operator.Undo(s.ctx, appeal.ID))
	must(s.Operator.Decide(s.ctx, appeal.ID, "", domain.OutcomeApprove, ""))
	s.equal("the points", s.points(ann.id), "golf:1")
	s.equal("reversed", must(ann.Statement(s.ctx, st.ID)).Reversed, true)
}

var hiddenInput = regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`)

func TestSuggestedSanctionTakesOneClick(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, mod := s.person("Ann", "member", "chess"), s.person("Max", "moderator", "chess")
	ticket := s.held(ann, "chess")
	path := "/queue/" + ticket.ID.String()
	must(mod.RejectViolation(s.ctx, ticket.ID, "", "privacy", ""))
	form := hiddenFields(s.pageShows(mod.Token(), "en", path, "Mute for 24 hours"), `id="suggested-sanction"`)
	status, _ := s.request(mod.Token(), "POST", path+"/sanctions", form.Encode())
	s.equal("the click", status, 303)
	mute := must(s.Node.Services().Sanctions.SanctionsOf(s.ctx, ann.id))[0]
	st := must(ann.Statement(s.ctx, mute.ID))
	s.equal("its statement", []any{st.Restriction, st.Space, st.Source, st.Policy.ID, st.AutomatedDecision},
		"[mute chess strikes privacy false]")
	if strings.Contains(s.pageShows(mod.Token(), "en", path, "3 strikes"), "suggested-sanction") {
		t.Error("the ticket still suggests the sanction")
	}
}

func TestAutomaticSanctionFollowsItsStrikes(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, staff := s.person("Ann", "member", "chess"), s.person("Max", "moderator", "chess")
	must(s.Operator.ChangeStrikeSettings(s.ctx, client.StrikeSettingsChange{
		Thresholds: &[]domain.StrikeThreshold{{Points: 3, Kind: "mute", Hours: 2, Automatic: true}}}))
	sanctions := func(of person) []domain.Sanction { return must(s.Node.Services().Sanctions.SanctionsOf(s.ctx, of.id)) }

	first := s.removeFor(ann, "chess", "harassment", "The first remark about the opening")
	s.equal("sanctions below the threshold", len(sanctions(ann)), 0)
	s.removeFor(ann, "chess", "spam", "A second remark about the endgame")
	all := sanctions(ann)
	if len(all) != 1 || all[0].Kind != domain.SanctionMute || !all[0].Automatic || all[0].Space != "chess" {
		t.Fatalf("%+v", all)
	}
	st := must(ann.Statement(s.ctx, all[0].ID))
	s.equal("its statement", []any{st.Restriction, st.Source, st.AutomatedDecision, st.Until.Sub(st.At)},
		"[mute strikes true 2h0m0s]")
	s.pageShows(ann.Token(), "de", "/account/standing", "Du bist stummgeschaltet")

	appeal := must(ann.Appeal(s.ctx, domain.KindPost, first.ID, "It was friendly."))
	must(staff.Decide(s.ctx, appeal.ID, "", domain.OutcomeApprove, ""))
	s.equal("the points", s.points(ann.id), "chess:1")
	s.equal("lifted with the strike", sanctions(ann)[0].LiftedAt.IsZero(), false)

	s.removeFor(staff, "chess", "privacy", "A moderator's remark about the clock")
	s.equal("sanctions of staff", len(sanctions(staff)), 0)
}

func TestRuleRejectionsAreNoStrikesByDefault(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	chess, key := s.as(s.Operator.Token(), "chess"), s.key("chess", "judge", "moderate", "events").Key
	game := s.as(key, "chess")
	s.ownRule("chess", "blocklist", `{"match":[{"words":["engine"],"action":"reject"}]}`)
	must(chess.PutPolicy(s.ctx, "cheating", client.NewPolicy{Name: "Cheating", Rules: []string{"blocklist"}}))
	must(chess.ChangeStrikeSettings(s.ctx, client.StrikeSettingsChange{
		Thresholds: &[]domain.StrikeThreshold{{Points: 1, Kind: "ban", Hours: 1, Automatic: true}}}))
	hook := must(game.CreateWebhook(s.ctx, client.NewWebhook{}))
	say := func(id, text string) client.Verdict {
		return must(game.Judge(s.ctx, "chess", client.JudgedText{ID: id, Text: text, Keep: true, Language: "de-AT",
			Author: client.Writer{ID: "kim"}}))
	}
	kim := (&domain.OutsideText{Space: "chess", Writer: "kim"}).Author().ID

	v := say("1", "Just ask the engine")
	st := must(game.Statement(s.ctx, v.Decision))
	s.equal("the statement", []any{st.Restriction, st.Policy.ID, st.Points, st.AutomatedDetection, st.AutomatedDecision,
		st.Language, st.URL}, []any{"rejected", "cheating", 0, true, true, "de", v.Appeal})
	s.pageShows("", "en", strings.TrimPrefix(v.Appeal, s.URL), "“Cheating” (version 1)", "without human review")
	s.equal("strikes", len(must(game.Strikes(s.ctx, kim))), 0)
	s.equal("the next line", say("2", "Good game").Action, "allow")

	must(chess.ChangeStrikeSettings(s.ctx, client.StrikeSettingsChange{CountRules: new(true)}))
	say("3", "The engine says so")
	s.equal("a line after a counted rejection", say("4", "Well played").Action, "reject")
	s.equal("the points", s.points(kim), "chess:1") // the ban's own rejection is no strike
	_, events := s.request(key, "GET", "/api/webhooks/"+hook.ID.String()+"/events", "")
	s.contains("the event log", events, "Dein Inhalt wurde abgelehnt", "Du bist gesperrt")

	status, _ := s.request(key, "DELETE", "/api/spaces/chess/authors?id=kim", "")
	s.equal("erasure", status/100, 2)
	s.until("the strikes are erased", func() bool { return s.points(kim) == "" })
}

func TestRecallAndExpiryEndStrikes(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, chess := s.person("Ann", "member", "chess"), s.as(s.Operator.Token(), "chess")
	s.conditions("chess", onWord("apples", "reject"))
	must(chess.PutPolicy(s.ctx, "fruit", client.NewPolicy{Name: "Fruit", Rules: []string{"conditions"}}))
	must(chess.ChangeStrikeSettings(s.ctx, client.StrikeSettingsChange{CountRules: new(true), Days: new(10),
		Thresholds: &[]domain.StrikeThreshold{{Points: 1, Kind: "ban", Hours: 1, Automatic: true}}}))
	s.post(ann, "chess", "On apples")
	services := s.Node.Services()
	for days, want := range map[int]int{9: 1, 11: 0} {
		r := must(services.Strikes.Strikes(s.ctx, "chess", ann.id, time.Now().AddDate(0, 0, days)))
		s.equal(fmt.Sprint("points after ", days, " days"), r.Points, want)
	}

	s.conditions("chess", onWord("cherries", "reject"))
	found := must(chess.RecallCandidates(s.ctx, time.Time{}, time.Time{})).Items[0]
	s.awaitRecall(chess, must(chess.StartRecall(s.ctx,
		domain.RecallFilter{Rule: "conditions", Digest: found.Digest, Config: found.Config})))
	s.equal("the points", s.points(ann.id), "")
	ban := must(services.Sanctions.SanctionsOf(s.ctx, ann.id))
	s.equal("the ban is lifted", len(ban) == 1 && !ban[0].LiftedAt.IsZero(), true)
}

func TestRemovalsAndTranslatedReportsCitePolicies(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob := s.person("Ann", "member", "chess"), s.person("Bob", "member", "chess")
	p := s.post(ann, "chess", "A remark about the opening")
	s.equal("a report from the German widget",
		must(bob.Report(s.ctx, domain.KindPost, p.ID, "Das ist Werbung.\n\nSchon wieder.")).Policy.ID, "spam")
	s.equal("an unknown policy", statusOf(bob.ReportViolation(s.ctx, domain.KindPost, p.ID, "nothing", "")), 400)

	s.WaitIdle()
	s.equal("reports", must(s.Node.Services().Moderation.RecordIn(s.ctx, "chess", ann.id, nil)).Counts.Reports, 1)
	s.Do(t, s.Operator.Token(), "DELETE", "/api/posts/"+p.ID.String()+"?policy=harassment", "", "If-Match", "*").Want(204)
	s.equal("the points", s.points(ann.id), "chess:2")
	st := must(ann.Statement(s.ctx, p.ID))
	s.equal("its statement", []any{st.Restriction, st.Text.Reason}, "[removed This is hurtful to somebody.]")
	s.equal("its source, with a report open", st.Source, domain.SourceReport)

	removal := must(s.Node.Services().Moderation.Decisions(s.ctx, ann.id, p.ID))[1].Ticket
	must(s.Operator.Undo(s.ctx, removal))
	s.equal("the points", s.points(ann.id), "")
}
