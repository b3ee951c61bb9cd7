package moderation_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

const casinoLinks = `{"field":"links.domain","op":"inDomains","value":["prizes.example"]}`

func where(when string) client.InvestigationFilter {
	return client.InvestigationFilter{When: json.RawMessage(when)}
}

func (s *site) find(c *client.Client, f client.InvestigationFilter) domain.InvestigationResult {
	return must(c.Investigate(s.ctx, client.InvestigationSearch{InvestigationFilter: f}))
}

// quiet turns off the rules that would hold a test's links or similar texts.
func (s *site) quiet() *site {
	for _, r := range must(s.Operator.Rules(s.ctx)) {
		if r.Name != "conditions" {
			for _, slug := range []string{"chess", "golf"} {
				without := append(must(s.Operator.Space(s.ctx, slug)).Without, r.Name)
				must(s.Operator.ChangeSpace(s.ctx, slug, domain.SpaceChange{Without: &without}))
			}
		}
	}
	return s
}

// say stores a chat line of an established author.
func (s *site) say(space, author, id, text string) client.Verdict {
	item := client.JudgedText{ID: id, Text: text, Keep: true}
	item.Author.ID, item.Author.Name = author, strings.ToUpper(author)
	return must(s.Operator.Judge(s.ctx, space, item))
}

func idsOf(r domain.InvestigationResult) (ids []string) {
	for _, m := range r.Items {
		ids = append(ids, m.ID)
	}
	slices.Sort(ids)
	return ids
}

func TestSearchFindsAllStoredContentOfOneSpace(t *testing.T) {
	t.Parallel()
	s := newSite(t, 4)
	moe, ada := s.user("moe", "chess", "moderator"), s.user("ada", "chess", "member")
	must(moe.SaveConditions(s.ctx, "*", client.ConditionsChange{Config: wordRule("rook")}))
	s.say("chess", "kim", "1", "Openings at https://prizes.example/a")
	s.say("chess", "kim", "2", "My ROOK is at www.Prizes.example and https://other.example")
	s.say("chess", "lee", "3", "Nothing about https://notprizes.example")
	s.say("golf", "kim", "4", "Clubs at https://prizes.example/b")
	post := must(ada.CreatePost(s.ctx, "", "My first game", "I learned it at https://prizes.example"))
	s.eventually("the post is found", func() bool { return s.find(moe, where(casinoLinks)).Matched == 3 })

	r := s.find(moe, where(casinoLinks))
	s.equal("newest first", []string{r.Items[0].ID, r.Items[0].AuthorName}, []string{post.ID.String(), "ada"})
	s.equal("coverage", []any{r.Coverage.Complete, r.Coverage.Examined}, "[true 4]")
	s.equal("authors", r.Authors[0], "{kim KIM 2}")
	s.equal("domains", r.Domains, "[{prizes.example  3} {other.example  1}]")
	s.equal("a named rule", slices.Contains(r.Rules, domain.InvestigationFacet{Value: "Words", Count: 1}), true)
	var counted uint64
	for _, p := range r.Timeline {
		counted += p.Count
	}
	s.equal("the timeline", counted, 3)

	f := where(casinoLinks)
	f.Rule, f.Status = "Words", domain.Held
	s.equal("by rule and status", idsOf(s.find(moe, f)), "[2]")
	s.equal("by words", idsOf(s.find(moe, client.InvestigationFilter{Words: `rook "is at"`})), "[2]")
	s.equal("by author", idsOf(s.find(moe, where(`{"field":"author.id","op":"equals","value":"lee"}`))), "[3]")
	s.equal("by score", s.find(moe, where(`{"field":"score.toxicity","op":"lt","value":99}`)).Matched, 4)
	s.equal("by the scores of two plugins", s.find(moe, where(`{"all":[{"field":"score.toxicity","op":"lt","value":99},
		{"field":"score.spam","op":"lt","value":99}]}`)).Matched, 4)
	report := client.ExternalReport{ID: "3", Reason: "Rude"}
	report.Author.ID, report.Reporter.ID = "lee", "kim"
	must(s.Operator.ReportExternal(s.ctx, "chess", report))
	s.eventually("the report is found", func() bool {
		return fmt.Sprint(idsOf(s.find(moe, where(`{"field":"reports","op":"gte","value":1}`)))) == "[3]"
	})
	f = where(casinoLinks)
	f.To = r.Coverage.Since
	s.equal("before the first", s.find(moe, f).Matched, 0)

	f = where(casinoLinks)
	f.AllSpaces = true
	s.equal("all of a space moderator's spaces", s.find(moe, f).Matched, 3)
	s.equal("all spaces", s.find(s.Operator, f).Matched, 4)
	s.equal("the default space", s.find(s.Operator, where(casinoLinks)).Matched, 0)
	search := client.InvestigationSearch{InvestigationFilter: f}
	s.equal("a member", statusOf(ada.Investigate(s.ctx, search)), http.StatusForbidden)
	s.equal("another space", statusOf(s.Client(moe.Token(), "golf").Investigate(s.ctx, search)), http.StatusForbidden)
	s.equal("an action in all spaces", statusOf(s.Client(s.Operator.Token(), "golf").StartBulkAction(s.ctx,
		client.NewBulkAction{InvestigationFilter: f, Action: domain.BulkRemove})), http.StatusForbidden)

	s.equal("deleting", s.Operator.DeleteExternalItem(s.ctx, "chess", "kim", "1"), nil)
	s.equal("after the deletion", s.find(moe, where(casinoLinks)).Matched, 2)
	s.equal("erasing", s.Operator.EraseExternalAuthor(s.ctx, "chess", "kim"), nil)
	s.equal("after the erasure", idsOf(s.find(moe, where(casinoLinks))), []domain.ID{post.ID})
	must(ada.EditPost(s.ctx, post.ID, "*", "My first game", "I learned it from a book"))
	s.eventually("the old revision is not found", func() bool { return s.find(moe, where(casinoLinks)).Matched == 0 })
}

func TestSearchPagesThroughAllMatches(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	op := s.Client(s.Operator.Token(), "chess")
	var items []client.JudgedText
	start := time.Now().Add(-time.Hour)
	for i := range 700 { // two authors, so that a slot takes several pages of the scan; the oldest are stored last
		item := client.JudgedText{ID: fmt.Sprint(i), Text: fmt.Sprintf("Move %d with piece%d", i, i%2), Keep: true}
		item.Author.ID, item.CreatedAt = fmt.Sprint(i%3/2), start.Add(-time.Duration(i/6)*time.Hour)
		items = append(items, item)
	}
	for batch := range slices.Chunk(items, 100) {
		must(op.JudgeMany(s.ctx, "chess", batch))
	}
	var seen []string
	search := client.InvestigationSearch{InvestigationFilter: client.InvestigationFilter{Words: "piece1"}}
	for left := 350; left > 0; left -= 100 {
		r := must(op.Investigate(s.ctx, search))
		s.equal("the page", []any{r.Matched, len(r.Items), r.Next.IsZero()}, []any{left, min(left, 100), left < 100})
		s.equal("the age in hours", start.Sub(r.Items[0].At).Round(time.Hour).Hours(), (350-left)/3)
		seen, search.Before = append(seen, idsOf(r)...), r.Next
	}
	slices.Sort(seen)
	s.equal("distinct items", len(slices.Compact(seen)), 350)
}

func TestInvestigationsRefuseBadInput(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	for body, want := range map[string]string{
		`{}`: "Enter words or conditions",
		`{"when":{"field":"txt","op":"contains"}}`:                `did you mean \"text\"`,
		`{"when":{"all":[{"field":"text","op":"gt","value":1}]}}`: "when.all[0].op",
		`{"when":[]}`:   "when",
		`{"when":null}`: "when",
		`{"when":{"field":"text","op":"inList","value":"missing"}}`:               "missing",
		`{"when":{"field":"text","op":"matches","value":"casino|"}}`:              "cannot be used",
		`{"words":"` + strings.Repeat("a ", 21) + `"}`:                            "at most 20 words",
		`{"words":"a","from":"2026-01-02T00:00:00Z","to":"2026-01-01T00:00:00Z"}`: "after its start",
	} {
		for path, extra := range map[string]string{"search": `"limit":1`, "actions": `"action":"remove"`} {
			sent := strings.Replace("{"+extra+","+body[1:], ",}", "}", 1)
			r := s.Do(t, s.Operator.Token(), http.MethodPost, "/api/investigations/"+path+"?space=chess", sent)
			if r.Status != http.StatusBadRequest || !strings.Contains(r.Body, want) {
				t.Errorf("%s %s: got %d %s, want %q", path, sent, r.Status, r.Body, want)
			}
		}
	}
	for _, bad := range []client.NewBulkAction{{Action: "delete"}, {Action: domain.BulkRemove, Policy: "unknown"},
		{Action: domain.BulkReview, Policy: "spam"}} {
		bad.Words = "casino"
		s.equal(fmt.Sprint(bad), statusOf(s.Operator.StartBulkAction(s.ctx, bad)), http.StatusBadRequest)
	}
	s.equal("actions", len(must(s.Client(s.Operator.Token(), "chess").BulkActions(s.ctx))), 0)
}

// A bulkSite has a moderator in chess, whose content only the rule about rooks holds.
type bulkSite struct {
	*site
	moe, ada *client.Client
}

func newBulkSite(t *testing.T) *bulkSite {
	s := newSite(t, 2).quiet()
	b := &bulkSite{s, s.user("moe", "chess", "moderator"), s.user("ada", "chess", "member")}
	must(b.moe.SaveConditions(s.ctx, "*", client.ConditionsChange{Config: wordRule("rook")}))
	return b
}

func (s *bulkSite) finished(a domain.BulkAction, err error) domain.BulkAction {
	a = must(a, err)
	s.eventually("the action ends", func() bool {
		a = must(s.moe.BulkAction(s.ctx, a.ID))
		return !a.State.Active()
	})
	return a
}

func (s *bulkSite) act(kind domain.BulkKind, change ...func(*client.NewBulkAction)) domain.BulkAction {
	n := client.NewBulkAction{InvestigationFilter: client.InvestigationFilter{Words: "prizes"}, Action: kind}
	for _, apply := range change {
		apply(&n)
	}
	return s.finished(s.moe.StartBulkAction(s.ctx, n))
}

func (s *bulkSite) undo(a domain.BulkAction) domain.BulkCounts {
	return s.finished(s.moe.UndoBulkAction(s.ctx, a.ID)).Counts
}

// statuses returns the status of each chat line about prizes, by ID.
func (s *bulkSite) statuses() map[string]domain.Status {
	all := map[string]domain.Status{}
	for _, m := range s.find(s.moe, client.InvestigationFilter{Words: "prizes"}).Items {
		if m.Kind == domain.KindText {
			all[m.ID] = m.Status
		}
	}
	return all
}

func (s *bulkSite) queue(n int) (open []client.Ticket) {
	s.t.Helper()
	open = must(s.moe.Tickets(s.ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{})).Items
	if len(open) != n {
		s.t.Fatalf("%d tickets are open, want %d", len(open), n)
	}
	return open
}

func (s *bulkSite) wantStatus(p client.Post, want domain.Status) {
	s.t.Helper()
	s.equal("the post's status", must(s.ada.Post(s.ctx, p.ID)).Status, want)
}

func (s *bulkSite) post(text string) client.Post {
	p := must(s.ada.CreatePost(s.ctx, "", "About my game", text))
	s.wantStatus(p, domain.Approved)
	return p
}

func (s *bulkSite) approveLine(author, id string) {
	d := client.ExternalDecision{ID: id, Decision: "approve"}
	d.Author.ID = author
	must(s.Operator.DecideExternal(s.ctx, "chess", d))
}

func TestBulkRemovalAndItsUndo(t *testing.T) {
	t.Parallel()
	s := newBulkSite(t)
	post := s.post("Big prizes for everybody")
	must(s.user("bob", "chess", "member").Report(s.ctx, domain.KindPost, post.ID, "Spam"))
	s.say("chess", "kim", "published", "Win prizes now")
	s.say("chess", "kim", "held", "A rook and other prizes")
	s.say("chess", "lee", "reviewed", "The club's prizes are books")
	s.say("golf", "kim", "elsewhere", "Win prizes now")
	s.approveLine("lee", "reviewed")
	before := s.queue(2)
	hook := must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{}))
	hears := func(action string, undone bool) {
		t.Helper()
		all := must(s.Operator.WebhookEvents(s.ctx, hook.ID, 0, client.Page{Limit: 100})).Items
		s.equal("the webhook has "+action, slices.ContainsFunc(all, func(e client.WebhookEntry) bool {
			d := e.Event.Data
			return d.Item != nil && d.Item.ID == "published" && d.Action == action && d.Undone == undone &&
				(d.By == "moderator") != undone
		}), true)
	}

	s.equal("the preview", s.find(s.moe, client.InvestigationFilter{Words: "prizes"}).Remove, "{3 1}")
	a := s.act(domain.BulkRemove, func(n *client.NewBulkAction) { n.Policy = "spam" })
	s.equal("the counts", a.Counts, "{3 0 0 0 0}")
	s.equal("the statuses", s.statuses(), "map[held:rejected published:rejected reviewed:approved]")
	s.equal("another space", s.find(s.Client(s.Operator.Token(), "golf"), client.InvestigationFilter{Words: "prizes"}).
		Remove, "{1 0}")
	s.wantStatus(post, domain.Rejected)
	s.queue(0)
	hears("reject", false)
	decisions := must(s.moe.Decisions(s.ctx, post.ID))
	st := must(s.ada.Statement(s.ctx, decisions[len(decisions)-1].ID))
	s.equal("the statement", []any{st.Restriction, st.Policy.ID, st.AutomatedDetection, st.AutomatedDecision, st.Points,
		strings.Contains(st.Text.Automation, "Nobody reviewed this content individually")},
		"[removed spam true true 0 true]")
	s.equal("strikes", must(s.Operator.Strikes(s.ctx, decisions[0].Author)), "[]")
	s.equal("a rule's preview", must(s.moe.PreviewConditions(s.ctx, wordRule("prizes"))).MatchCounts,
		domain.MatchCounts{Matched: 4, Approved: 1, Published: 1})
	s.equal("the same action again", s.act(domain.BulkRemove).Counts, "{0 0 0 0 0}")
	s.equal("from another space", statusOf(s.Client(s.Operator.Token(), "golf").UndoBulkAction(s.ctx, a.ID)), 404)

	s.equal("the undo", s.undo(a), "{3 3 0 0 0}")
	s.equal("the undo again", s.undo(a), "{3 3 0 0 0}")
	s.equal("the statuses", s.statuses(), "map[held:held published:approved reviewed:approved]")
	s.wantStatus(post, domain.Approved)
	for _, open := range s.queue(2) {
		reopened := slices.ContainsFunc(before, func(t client.Ticket) bool { return t.ID == open.ID })
		s.equal("the ticket is an earlier one", reopened, true)
	}
	hears("allow", true)
	var logged []string
	for _, e := range must(s.Operator.AuditLog(s.ctx, client.AuditFilter{}, client.Page{})).Items {
		if e.Target.ID == a.ID.String() {
			logged = append(logged, e.Action)
		}
	}
	s.equal("the audit log", logged, "[bulk.undo bulk.start]")

	a = s.act(domain.BulkRemove, func(n *client.NewBulkAction) { n.IncludeReviewed = true })
	s.equal("with human decisions", s.statuses()["reviewed"], domain.Rejected)
	s.wantStatus(post, domain.Rejected)
	appeal := must(s.ada.Appeal(s.ctx, domain.KindPost, post.ID, "It is a real tournament"))
	s.equal("one's own action", statusOf(s.moe.Decide(s.ctx, appeal.ID, "*", domain.OutcomeReject, "")), 403)
	must(s.Operator.Decide(s.ctx, appeal.ID, "*", domain.OutcomeReject, ""))
	s.equal("decisions after the denied appeal", len(must(s.moe.Decisions(s.ctx, post.ID))), 3)
	s.equal("an undo after an appeal", s.undo(a), "{4 3 0 0 0}")
	s.wantStatus(post, domain.Rejected)
}

func TestBulkReviewAndStackedUndos(t *testing.T) {
	t.Parallel()
	s := newBulkSite(t)
	post := s.post("Big prizes for everybody")
	s.say("chess", "kim", "a", "Win prizes now")
	s.say("chess", "lee", "b", "The club's prizes are books")
	review := s.act(domain.BulkReview)
	s.wantStatus(post, domain.Held)
	s.queue(3)
	s.approveLine("lee", "b")
	s.queue(2)
	s.equal("the undo", s.undo(review), "{3 2 0 0 0}")
	s.wantStatus(post, domain.Approved)
	s.queue(0)

	for _, reviewFirst := range []bool{true, false} {
		review = s.act(domain.BulkReview)
		s.queue(2)
		removal := s.act(domain.BulkRemove)
		s.queue(0)
		if reviewFirst {
			s.undo(review)
			s.equal("while the removal stands", s.statuses()["a"], domain.Rejected)
			s.undo(removal)
		} else {
			s.undo(removal)
			s.queue(2)
			s.undo(review)
		}
		s.equal("after both undos", s.statuses(), "map[a:approved b:approved]")
		s.wantStatus(post, domain.Approved)
		s.queue(0)
	}

	s.act(domain.BulkRemove)
	s.equal("rejected content", s.act(domain.BulkReview).Counts.Changed, 0)
	s.act(domain.BulkReview, func(n *client.NewBulkAction) { n.Status = domain.Rejected })
	for _, ticket := range s.queue(2) {
		must(s.moe.Decide(s.ctx, ticket.ID, "*", domain.OutcomeApprove, ""))
	}
	s.wantStatus(post, domain.Approved)

	s.act(domain.BulkReview, func(n *client.NewBulkAction) { n.IncludeReviewed = true })
	s.wantStatus(post, domain.Held)
	must(s.ada.EditPost(s.ctx, post.ID, "*", "About my game", "Bigger prizes for everybody"))
	s.wantStatus(post, domain.Held) // an edit does not end the review
}

func TestBulkActionsRespectTrialsBansAndEdits(t *testing.T) {
	t.Parallel()
	s := newBulkSite(t)
	post := s.post("Big prizes for everybody")
	must(s.ada.EditPost(s.ctx, post.ID, "*", "About my game", "Now about a rook"))
	s.wantStatus(post, domain.Held)
	s.say("chess", "kim", "banned", "Win prizes now")
	must(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{Trial: new(true)}))
	s.eventually("the trial has begun", func() bool {
		return s.say("chess", "lee", fmt.Sprint(time.Now().UnixNano()), "Good game").Trial
	})
	s.say("chess", "lee", "trial", "More prizes")
	bob := s.user("bob", "chess", "member")
	visible := func(want bool) {
		t.Helper()
		_, err := bob.Post(s.ctx, post.ID)
		s.equal("the earlier revision is visible", err == nil, want)
	}

	a := s.act(domain.BulkRemove)
	s.equal("the statuses", s.statuses(), "map[banned:rejected trial:approved]")
	visible(false)
	ban := must(s.moe.CreateSanction(s.ctx, "chess", client.NewSanction{Kind: "ban", Reason: "Spam",
		Author: client.SanctionedAuthor{ID: "kim"}, RemoveContent: true}))
	s.equal("the undo", s.undo(a), "{2 2 0 0 0}")
	visible(true)
	s.equal("under the ban", s.statuses()["banned"], domain.Rejected)
	must(s.moe.UndoSanction(s.ctx, ban.ID))
	s.eventually("the ban is undone", func() bool { return s.statuses()["banned"] == domain.Approved })
}

func TestInvestigateWithoutScripts(t *testing.T) {
	t.Parallel()
	s := newBulkSite(t)
	const path = "/moderation/investigate?space=chess"
	s.say("chess", "kim", "1", "A rook <b>at</b> prizes.example, or ask kim@mail.example")
	s.say("chess", "lee", "2", "Lessons at https://prizes.example/x")
	ticket := s.queue(1)[0].ID.String()

	p := s.open(s.moe, path).expect(200, "Lessons at", "<b>at</b>")
	p.submit(path).expect(200, "Lessons at", "<b>at</b>")
	p.submit(path, "words", "lessons").expect(200, "1 match", "Searched the whole history")
	p.submit(path, "words", "less").expect(200, "0 matches", "Include longer words")
	p = p.submit(path, "do", "add:0").submit(path, "c1-text", "rook").expect(200, "1 match", "<b>at</b>")
	p.submit(path, "c1-op", "matches", "c1-text", "(").expect(400, "This value cannot be used")
	s.open(s.moe, path+"&when=nonsense").expect(400, "valid JSON")
	s.open(s.moe, path+"&ticket="+ticket).expect(200, "2 matches", "KIM", "prizes.example 1")

	link := "&when=" + url.QueryEscape(casinoLinks)
	editor := s.open(s.moe, "/moderation/rules/edit?space=chess"+link).expect(200, "Apply to past content")
	editor.submit(path, "past", "members").expect(200, "2 matches")
	editor.submit("/moderation/rules/edit?space=chess", "name", "Prizes").expect(200, "prizes.example")

	form := url.Values{"when": {casinoLinks}, "bulk": {"remove"}, "policy": {"spam"}, "to": {"2020-01-01T00:00:00Z"}}
	p.load(http.MethodPost, "/moderation/investigate/actions?space=chess", form).expect(200, "Bulk removal")
	form.Del("to")
	p.load(http.MethodPost, "/moderation/investigate/actions?space=chess", form).expect(200, "prizes.example")
	actions := must(s.moe.BulkActions(s.ctx))
	s.equal("before the range", s.finished(actions[1], nil).Counts.Changed, 0)
	s.equal("the removal", s.finished(actions[0], nil).Counts.Changed, 2)
	s.open(s.moe, path).expect(200, "Earlier bulk actions", "2 items")
	p.load(http.MethodPost, "/moderation/investigate/actions/"+actions[0].ID.String()+"/undo?space=chess", url.Values{}).
		expect(200, "restored")
}
