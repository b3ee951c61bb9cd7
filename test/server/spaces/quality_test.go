package spaces_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

var sampleEverything = client.QualityRates{AllowedPercent: 100, StoppedPercent: 100, ModeratorPercent: 100}

// samplesAre checks that a reviewer's open samples have these texts, and returns their IDs in the same order.
func (s *site) samplesAre(reviewer *client.Client, texts ...string) (ids []domain.ID) {
	s.t.Helper()
	page := must(reviewer.QualitySamples(s.ctx, client.Page{}))
	for _, text := range texts {
		i := slices.IndexFunc(page.Items, func(x client.QualitySample) bool { return x.Text == text })
		if i < 0 {
			s.t.Fatalf("no sample has the text %q", text)
		}
		ids = append(ids, page.Items[i].ID)
	}
	s.equal("open samples", page.Open, len(texts))
	return ids
}

func TestQualitySettings(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	olga, ann := s.person("Olga", "operator", "chess"), s.person("Ann", "member", "chess", "golf")
	chess, golf := s.as(olga.Token(), "chess"), s.as(s.Operator.Token(), "golf")
	s.post(ann, "golf", "Written while sampling is off")
	s.pageSays(olga, "GET", "/moderation/quality?space=chess", "", 200, "Quality sampling is off", "/admin/quality?space=chess")
	moe := s.person("Moe", "moderator", "chess")
	for _, path := range []string{"/quality?space=chess", "/moderation/quality?space=chess"} {
		page := s.pageSays(moe, "GET", path, "", 200, "An operator can turn it on")
		s.equal("a moderator's form for the rates", strings.Contains(page, "allowedPercent"), false)
	}

	s.equal("the server's rates, by a space's operator", statusOf(olga.SetQualityRates(s.ctx, sampleEverything)), 403)
	for _, bad := range []client.QualityRates{{StoppedPercent: 5}, {ModeratorPercent: 101}, {ModeratorPercent: -1},
		{ModeratorPercent: 1e-9}} {
		s.equal(fmt.Sprint(bad), statusOf(chess.SetQualityRates(s.ctx, bad)), 400)
	}
	const form = "/admin/quality?space=chess"
	s.pageSays(olga, "POST", form, "allowedPercent=NaN&stoppedPercent=7&moderatorPercent=0", 400, `value="NaN"`,
		`value="7"`, "Enter a percentage")
	s.pageSays(olga, "POST", form, "allowedPercent=0&stoppedPercent=0&moderatorPercent=0,5%25", 303)
	must(s.Operator.SetQualityRates(s.ctx, sampleEverything))
	s.equal("a space's own", must(chess.QualitySettings(s.ctx)), "{{0 0 0.5} false}")
	s.equal("inherited", must(golf.QualitySettings(s.ctx)), "{{100 100 100} true}")

	s.post(ann, "chess", "Written where the rate is zero")
	s.post(ann, "golf", "Written under the default rate")
	id := s.samplesAre(golf, "Written under the default rate")[0]
	s.samplesAre(chess)
	s.pageShows(s.Operator.Token(), "en", "/moderation/quality", "only the Main forum", "?space=golf#s-quality")
	s.equal("another space's sample", statusOf(chess.QualitySample(s.ctx, id)), 404)
	s.equal("reviewing it", statusOf(chess.ReviewQualitySample(s.ctx, id, "approve")), 404)
	s.equal("its statistics", must(chess.QualityStatistics(s.ctx, 0)).Sampled, 0)
	s.equal("too many days", statusOf(chess.QualityStatistics(s.ctx, 91)), 400)

	must(0, chess.InheritQualityRates(s.ctx))
	s.equal("inherited again", must(chess.QualitySettings(s.ctx)), "{{100 100 100} true}")
}

func TestStorySecondReviewIsBlind(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	ann, moe, mia := s.person("Ann", "member", "chess"), s.person("Moe", "moderator", "chess"),
		s.person("Mia", "moderator", "chess")
	first, second := s.as(moe.Token(), "chess"), s.as(mia.Token(), "chess")
	must(s.Operator.SetQualityRates(s.ctx, sampleEverything))
	const thread, question, held, rejected = "Which opening do you like", "Is <b>this</b> a good move", "Try the gambit",
		"You play like a patzer"
	post := s.post(mia, "chess", thread)
	parent := s.comment(moe, post.ID, question)
	reply := must(ann.CreateComment(s.ctx, "", post.ID, parent.ID, held))
	s.comment(ann, post.ID, rejected)
	ticket := s.ticket(func(t client.Ticket) bool { return t.Subject == reply.ID })
	s.samplesAre(first, thread, held, rejected)
	must(moe.Decide(s.ctx, ticket.ID, "", domain.OutcomeApprove, ""))
	s.samplesAre(first, thread, rejected)
	ids := s.samplesAre(second, question, held, rejected)
	s.equal("their own content", statusOf(first.ReviewQualitySample(s.ctx, ids[0], "approve")), 404)
	s.equal("their own decision", statusOf(first.ReviewQualitySample(s.ctx, ids[1], "approve")), 404)

	_, body := s.request(mia.Token(), "GET", "/api/quality/samples/"+ids[1].String()+"?space=chess", "")
	want := fmt.Sprintf(`{"id":"%s","kind":"comment","text":%q,"threadTitle":%q,"parentText":`, ids[1], held, thread)
	if !strings.HasPrefix(body, want) || strings.Count(body, `":`) != 5 {
		t.Errorf("the sample is %s", body)
	}
	page := s.pageSays(mia, "GET", "/quality/"+ids[1].String()+"?space=chess", "", 200, thread, "Is &lt;b&gt;this")
	_, page, _ = strings.Cut(page, "<main")
	for _, hint := range []string{"blocklist", "Moe", "Ann", "held", "badge", reply.ID.String(), post.ID.String()} {
		if strings.Contains(page, hint) {
			t.Errorf("the page reveals %q", hint)
		}
	}
	s.equal("a correction before the answer", statusOf(second.CorrectQualitySample(s.ctx, ids[2])), 409)

	one := must(second.QualitySamples(s.ctx, client.Page{Limit: 2}))
	two := must(second.QualitySamples(s.ctx, client.Page{Limit: 2, Cursor: one.Next}))
	s.equal("pages", []any{len(one.Items), len(two.Items), slices.Contains(one.Items, two.Items[0]), two.Next},
		"[2 1 false ]")

	s.equal("the result", *must(second.ReviewQualitySample(s.ctx, ids[1], "approve")).Result,
		"{approved true held [chess/blocklist] approved approved false false}")
	s.equal("the same answer", statusOf(second.ReviewQualitySample(s.ctx, ids[1], "approve")), statusOf(nil, nil))
	s.equal("another answer", statusOf(second.ReviewQualitySample(s.ctx, ids[1], "reject")), 409)
	must(second.ReviewQualitySample(s.ctx, ids[0], "reject"))
	must(second.ReviewQualitySample(s.ctx, ids[2], "reject"))
	s.equal("a second reviewer", statusOf(first.ReviewQualitySample(s.ctx, ids[2], "reject")), 404)
	open := must(moe.Tickets(s.ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{})).Items
	s.equal("open tickets", len(open), 0)

	stats := must(first.QualityStatistics(s.ctx, 0))
	s.equal("counts", []int{stats.Sampled, stats.Reviewed, stats.Open}, "[4 3 1]")
	s.equal("precision", *stats.Overall.Precision, "{0.5 0.0945 0.9055 2 false}")
	s.equal("recall, with a miss that stands for two samples", stats.Overall.Recall.Value, 0.3333)
	s.equal("agreement", []any{stats.Moderators[0].Moderator.Name, stats.Agreement.Share.Value}, "[Moe 1]")
	s.pageShows(moe.Token(), "en", "/moderation/quality?space=chess", "Samples reviewed: 3 of 4",
		"Blocked words and domains (The chess club)", "Too few to tell")
	s.pageShows(s.Operator.Token(), "en", "/admin/audit", "reviewed 3 samples")

	must(moe.Undo(s.ctx, ticket.ID))
	s.equal("agreement after the undo", must(first.QualityStatistics(s.ctx, 0)).Agreement.Share, nil)
}

func TestDisagreementLeadsToATicket(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	ann, mia := s.person("Ann", "member", "chess"), s.person("Mia", "moderator", "chess")
	reviewer := s.as(mia.Token(), "chess")
	must(s.Operator.SetQualityRates(s.ctx, sampleEverything))
	const missed, harmless = "Nobody wants you in this club", "I am such a patzer"
	posts := []client.Post{s.post(ann, "chess", missed), s.post(ann, "chess", harmless)}
	ids := s.samplesAre(reviewer, missed, harmless)
	for i, outcome := range []string{domain.OutcomeReject, domain.OutcomeApprove} {
		path := "/quality/" + ids[i].String()
		s.pageSays(mia, "POST", path+"?space=chess", "outcome="+outcome, 303)
		s.pageSays(mia, "GET", path+"?space=chess", "", 200, "You disagree", "Open a ticket")
		s.equal("after the answer", must(mia.Post(s.ctx, posts[i].ID)).Status, posts[i].Status)
		s.pageSays(mia, "POST", path+"/ticket?space=chess", "", 303)
		must(mia.Decide(s.ctx, s.ticketAbout(posts[i]).ID, "", outcome, ""))
		s.wantStatus(posts[i], posts[1-i].Status)
		s.equal("correctable again", must(reviewer.QualitySample(s.ctx, ids[i])).Result.Correctable, false)
	}
	stats := must(reviewer.QualityStatistics(s.ctx, 0))
	s.equal("corrections count as agreement", stats.Agreement.Share != nil || stats.Open > 0, false)
	s.equal("audit entries for the rates, two reviews and two corrections",
		len(s.auditEntries(s.Operator, client.AuditFilter{Action: "quality"})), 5)
	correction := s.auditEntries(s.Operator, client.AuditFilter{Action: "quality.correct"})[0]
	s.equal("the affected person", correction.Person, posts[0].Author.ID)
}

func TestDeletedContentLeavesTheSamples(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob := s.person("Ann", "member", "chess"), s.person("Bob", "member", "chess")
	reviewer := s.as(s.Operator.Token(), "chess")
	must(reviewer.SetQualityRates(s.ctx, sampleEverything))
	post := s.post(ann, "chess", "A thread to delete")
	s.comment(bob, post.ID, "A comment in that thread")
	s.judge("judge", stored("1", `"text":"An item to delete"`))
	s.judge("judge", stored("2", `"text":"An author to erase"`))
	s.judge("judge", stored("2", `"text":"An author to erase"`))
	s.judge("judge", `{"id":"3","author":{"id":"kim"},"text":"A text that is not stored"}`)
	ids := s.samplesAre(reviewer, "An item to delete", "An author to erase", "A thread to delete",
		"A comment in that thread")
	must(reviewer.ReviewQualitySample(s.ctx, ids[0], "reject"))
	ticket := must(reviewer.CorrectQualitySample(s.ctx, ids[0]))
	s.equal("the ticket", s.ticketFor(domain.TicketReport, "1").ID, ticket)

	must(0, s.Operator.DeleteExternalItem(s.ctx, "chess", "by-1", "1"))
	must(0, s.Operator.EraseExternalAuthor(s.ctx, "chess", "by-2"))
	must(ann.DeletePost(s.ctx, post.ID, "*"))
	s.until("no sample is left", func() bool { return must(reviewer.QualityStatistics(s.ctx, 0)).Sampled == 0 })
	s.samplesAre(reviewer)
}
