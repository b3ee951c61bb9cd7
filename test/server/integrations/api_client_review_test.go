package integrations_test

import (
	"net/http"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func callTickets(t *testing.T, s *testserver.Site) {
	ann := s.Member("Ann")
	moe := s.Moderator("Moe")
	question := must(ann.Ask(s.Ctx, "Help.")).ID
	must(ann.Message(s.Ctx, question, "Please."))
	must(moe.Claim(s.Ctx, question))
	must(moe.Note(s.Ctx, question, "A note."))
	must(moe.Release(s.Ctx, question))
	must(moe.Escalate(s.Ctx, question, "Too hard."))
	must(moe.CountTickets(s.Ctx))
	must(moe.History(s.Ctx, ann.ID))
	must(moe.Stats(s.Ctx))

	comment := s.Comment(ann, s.Post(ann, "", "Which bicycle?").ID, "Wide tires.").ID
	report := must(moe.Report(s.Ctx, domain.KindComment, comment, "Spam.")).ID
	found := must(moe.Ticket(s.Ctx, report))
	assert.Equal(t, "the reported comment", found.Item.Comment.ID, comment)
	assert.Equal(t, "the ticket has an ETag", found.ETag != "", true)
	decided := must(moe.Decide(s.Ctx, report, found.ETag, "reject", "It is."))
	assert.Equal(t, "the decided ticket", decided.State, domain.TicketClosed)

	repeated := onlyItem(t, must(moe.DecideAll(s.Ctx, []domain.ID{report}, "reject", "")))
	assert.Equal(t, "a closed ticket is decided again", repeated.Decided, false)
	assert.Equal(t, "the refusal has a reason", repeated.Error != "", true)

	undone := must(moe.Undo(s.Ctx, report))
	assert.Equal(t, "the ticket after the undo", undone.State, domain.TicketOpen)
	assert.Equal(t, "it is claimed", undone.ClaimedBy != nil, true)
	open := must(moe.Tickets(s.Ctx, client.TicketFilter{State: domain.TicketOpen, Oldest: true}, client.Page{}))
	assert.Equal(t, "open tickets", len(open.Items), 2)
}

func callAppeals(t *testing.T, s *testserver.Site) {
	abe := s.Member("Abe")
	held := s.HeldTicket(abe, "")
	s.Decide(held.Subject, "reject", "It is spam.")
	assert.Equal(t, "decisions", len(must(abe.Decisions(s.Ctx, held.Subject))), 2)
	must(abe.Statement(s.Ctx, s.LastDecision(held.Subject).ID))
	must(abe.Appeal(s.Ctx, domain.KindPost, held.Subject, "It is not."))

	post := s.Post(abe, "", "My shop").ID
	must(s.Operator.RemovePost(s.Ctx, post, "*", "No advertising."))
	must(abe.Appeal(s.Ctx, domain.KindPost, post, "It is not."))
	must(s.Operator.Strikes(s.Ctx, abe.ID))
}

func callSanctions(t *testing.T, s *testserver.Site) {
	s.CreateSpace("arena")
	sam := s.Member("Sam")
	mute := api.NewSanction{Author: api.SanctionedAuthor{ID: "kim"}, Kind: "mute", Hours: new(1.5), Reason: "Insults."}
	must(s.Operator.CreateSanction(s.Ctx, "arena", mute))
	warning := api.NewSanction{User: sam.ID, Kind: "warn", Reason: "Be polite."}
	id := must(s.Operator.CreateSanction(s.Ctx, "", warning)).ID

	inSpace := must(s.Operator.Sanctions(s.Ctx, "arena", client.SanctionFilter{Author: "kim"}, client.Page{}))
	assert.Equal(t, "sanctions in the space", len(inSpace.Items), 1)
	all := must(s.Operator.Sanctions(s.Ctx, "", client.SanctionFilter{}, client.Page{}))
	assert.Equal(t, "all sanctions", len(all.Items), 2)
	assert.Equal(t, "the member's sanctions", len(must(sam.OwnSanctions(s.Ctx))), 1)
	assert.Equal(t, "the moderator is hidden", must(sam.Sanction(s.Ctx, id)).By.IsZero(), true)

	appealed := must(sam.AppealSanction(s.Ctx, id, "I was polite."))
	assert.Equal(t, "the appeal is missing", appealed.Appeal.IsZero(), false)
	assert.Equal(t, "the lifted sanction", must(s.Operator.LiftSanction(s.Ctx, id)).State, "lifted")
	assert.Equal(t, "the undone sanction", must(s.Operator.UndoSanction(s.Ctx, id)).State, "lifted")
}

func callAuthorNotes(t *testing.T, s *testserver.Site) {
	s.CreateSpace("noted")
	user := s.Member("Ned").ID
	must(s.Operator.SetSpaceMember(s.Ctx, "noted", client.NewSpaceMember{ID: user, Role: "member"}))

	for _, space := range []string{"", "noted"} {
		note := must(s.Operator.CreateAuthorNote(s.Ctx, space, client.NewAuthorNote{User: user, Text: "Warned."}))
		notes := must(s.Operator.AuthorNotes(s.Ctx, space, client.SanctionFilter{User: user}))
		assert.Equal(t, "the note", onlyItem(t, notes).Text, "Warned.")
		must(0, s.Operator.DeleteAuthorNote(s.Ctx, note.ID))

		trusted := client.AuthorLabelFilter{User: user, Name: "trusted"}
		label := must(s.Operator.CreateAuthorLabel(s.Ctx, space, client.NewAuthorLabel{User: user, Name: "trusted"}))
		labels := must(s.Operator.AuthorLabels(s.Ctx, space, trusted, client.Page{}))
		assert.Equal(t, "the label", onlyItem(t, labels.Items), label)
		must(0, s.Operator.DeleteAuthorLabel(s.Ctx, space, trusted))
	}
}

func callLinkedAuthors(t *testing.T, s *testserver.Site) {
	eve := s.Member("Eve")
	ticket := banEvasionTicket(s, eve)
	assert.Equal(t, "the linked author", onlyItem(t, must(s.Operator.LinkedAuthors(s.Ctx, ticket))).Name, "Eve")
	must(0, s.Operator.MarkLinkedAuthor(s.Ctx, ticket, client.SamePerson{ID: eve.ID}))
}

func callLegalNotices(t *testing.T, s *testserver.Site) {
	post := s.Post(s.Member("Lou"), "", "Where Kim lives")
	receipt := must(s.Operator.SendLegalNotice(s.Ctx, legalNoticeAbout(s, post.ID)))
	must(0, s.Operator.EraseNoticeSender(s.Ctx, receipt.Reference))

	exact := must(s.Operator.TransparencyReport(s.Ctx, "2026-01", "2026-03"))
	assert.Equal(t, "the operator's report is rounded", exact.Rounded, false)
	public := must(s.Operator.PublishTransparencyReport(s.Ctx, api.PublishReport{From: exact.From, To: exact.To}))
	assert.Equal(t, "the public report is rounded", public.Rounded, true)
	must(0, s.Operator.WithdrawTransparencyReport(s.Ctx, exact.From, exact.To))
}

func callPolicies(t *testing.T, s *testserver.Site) {
	saved := must(s.Operator.PutPolicy(s.Ctx, "spoilers", client.NewPolicy{Name: "Spoilers"}))
	assert.Equal(t, "the default reason", saved.Reason, "Spoilers")
	assert.Equal(t, "the default weight", saved.Weight, 1)
	assert.Equal(t, "the default severity", saved.Severity, domain.PolicyMedium)

	set := must(s.Operator.ChangeStrikeSettings(s.Ctx, client.StrikeSettingsChange{Days: new(7)}))
	assert.Equal(t, "the days of a strike", set.Strikes.Days, 7)
	assert.Equal(t, "the thresholds are kept", len(set.Strikes.Thresholds) > 0, true)

	must(s.Operator.Policies(s.Ctx))
	must(s.Operator.PolicyVersions(s.Ctx, set.Policies[0].ID))
	must(0, s.Operator.RetirePolicy(s.Ctx, "spoilers"))
	status := testserver.StatusOf(nil, s.Operator.RetirePolicy(s.Ctx, "unknown"))
	assert.Equal(t, "retiring an unknown policy", status, http.StatusNotFound)

	s.CreateSpace("films")
	must(0, s.In("films", s.Operator).InheritPolicies(s.Ctx))
}

func callQuality(t *testing.T, s *testserver.Site) {
	must(s.Operator.SetQualityRates(s.Ctx, client.QualityRates{AllowedPercent: 0.5, StoppedPercent: 10}))
	assert.Equal(t, "the rate", must(s.Operator.QualitySettings(s.Ctx)).AllowedPercent, 0.5)

	must(s.Operator.SetQualityRates(s.Ctx, client.QualityRates{AllowedPercent: 100, StoppedPercent: 100}))
	s.Post(s.Member("Quinn"), "", "Which opening do you like?")
	id := onlyItem(t, must(s.Operator.QualitySamples(s.Ctx, client.Page{Limit: 5})).Items).ID
	must(s.Operator.ReviewQualitySample(s.Ctx, id, domain.OutcomeReject))
	assert.Equal(t, "the sample is correctable", must(s.Operator.QualitySample(s.Ctx, id)).Result.Correctable, true)
	assert.Equal(t, "the correction lacks a ticket", must(s.Operator.CorrectQualitySample(s.Ctx, id)).IsZero(), false)
	assert.Equal(t, "reviewed samples", must(s.Operator.QualityStatistics(s.Ctx, 7)).Reviewed, 1)
	must(0, s.Operator.InheritQualityRates(s.Ctx))
}

func callExplanations(t *testing.T, s *testserver.Site) {
	s.SetRules("", testserver.WordRule("casino", "hold"))
	s.Decide(s.PostWithTitle(s.Member("Ed"), "", "Films", "I watched casino royale").ID, "approve", "")
	moe := s.Moderator("Moe")

	var report domain.OverturnedReport
	s.Until("the overturned decision has a cause", func() bool {
		report = must(moe.OverturnedDecisions(s.Ctx))
		return len(report.Causes) > 0
	})

	explanation := must(moe.Explanation(s.Ctx, report.Causes[0].Examples[0].Decision))
	const want = "Caught by casino. It would have passed without the word “casino”."
	assert.Equal(t, "the explanation", explanation.Sentences[0], want)
	must(0, moe.CancelExplanation(s.Ctx, explanation.Decision))
}

func callRecalls(t *testing.T, s *testserver.Site) {
	filter := domain.RecallFilter{Rule: "links", From: s.Now().Add(-time.Hour)}
	must(s.Operator.RecallCandidates(s.Ctx, filter.From, time.Time{}))
	must(s.Operator.PreviewRecall(s.Ctx, filter))
	started := must(s.Operator.StartRecall(s.Ctx, filter))
	s.AwaitRecall(s.Operator, started)
	assert.Equal(t, "recalls", len(must(s.Operator.Recalls(s.Ctx))), 1)
	assert.Equal(t, "the recalled rule", must(s.Operator.Recall(s.Ctx, started.ID)).Filter.Rule, "links")

	s.AwaitRecall(s.Operator, must(s.Operator.UndoRecall(s.Ctx, started.ID)))
	assert.Equal(t, "the state after the undo", must(s.Operator.Recall(s.Ctx, started.ID)).State, domain.RecallUndone)
}

func callInvestigations(t *testing.T, s *testserver.Site) {
	filter := api.InvestigationFilter{When: []byte(`{"field":"text","op":"contains","value":"casino"}`)}
	result := must(s.Operator.Investigate(s.Ctx, api.InvestigationSearch{InvestigationFilter: filter}))
	assert.Equal(t, "the search is complete", result.Coverage.Complete, true)
	must(0, s.Operator.CancelInvestigation(s.Ctx, "casino"))

	removal := api.NewBulkAction{InvestigationFilter: filter, Action: domain.BulkRemove}
	done := s.AwaitBulkAction(s.Operator, must(s.Operator.StartBulkAction(s.Ctx, removal)))
	assert.Equal(t, "the action", done.Action, domain.BulkRemove)
	assert.Equal(t, "bulk actions", len(must(s.Operator.BulkActions(s.Ctx))), 1)
	undone := s.AwaitBulkAction(s.Operator, must(s.Operator.UndoBulkAction(s.Ctx, done.ID)))
	assert.Equal(t, "the state after the undo", undone.State, domain.RecallUndone)

	image := api.ImageToBlock{Hashes: &api.ImageHashes{PDQ: balancedPDQ.Value, Quality: 100}}
	assert.Equal(t, "the preview is complete", must(s.Operator.PreviewImageBlock(s.Ctx, image)).Coverage.Complete, true)
	block := must(s.Operator.BlockImage(s.Ctx, api.NewImageBlock{ImageToBlock: image}))
	assert.Equal(t, "the action blocks the image", block.BlocksImage, true)
}

func callRaidDefenses(t *testing.T, s *testserver.Site) {
	started := must(s.Operator.StartLockdown(s.Ctx, time.Minute))
	assert.Equal(t, "the lockdown is active", started.Active, true)
	assert.Equal(t, "it ends within a minute", started.Until.Sub(s.Now()) <= time.Minute, true)
	must(0, s.Operator.EndLockdown(s.Ctx))
	assert.Equal(t, "the ended lockdown", must(s.Operator.Lockdown(s.Ctx)), client.Lockdown{})

	change := client.RaidDetectionChange{Enabled: new(false), TrustedDomains: &[]string{"https://www.Docs.rs/"}}
	must(s.Operator.ChangeRaidDetection(s.Ctx, change))
	detection := must(s.Operator.RaidDetection(s.Ctx))
	assert.Equal(t, "detection is enabled", detection.Enabled, false)
	assert.Equal(t, "the trusted domains", detection.TrustedDomains, []string{"docs.rs"})

	allowed := must(s.Operator.AllowText(s.Ctx, client.NewAllowedText{Text: "Is this still available?"}))
	assert.Equal(t, "the allowed text", onlyItem(t, must(s.Operator.AllowedTexts(s.Ctx))), allowed)
	must(0, s.Operator.WithdrawAllowedText(s.Ctx, allowed.ID))
}
