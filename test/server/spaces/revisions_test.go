package spaces_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// result is a verdict or an error of the Moderation API, read from its JSON.
type result struct {
	Status                             int
	Code, Action, Reason, Decision, By string
	Appeal                             string
	Superseded                         bool
	Hits                               []string
	Places                             []struct{ Start, End int }
	Images                             []client.ItemImage
	Error                              *result
	Items                              []result
}

// judge posts a JSON body to a Moderation API route of the space chess.
func (s *site) judge(route, body string) (r result) {
	status, text := s.request(s.Operator.Token(), "POST", "/api/spaces/chess/"+route, body)
	must(0, json.Unmarshal([]byte(text), &r))
	r.Status = status
	return r
}

// stored is the JSON of an item with keep, by an author of its own.
func stored(id, fields string) string {
	return fmt.Sprintf(`{"id":%q,"keep":true,"author":{"id":"by-%s"},%s}`, id, id, fields)
}

func batch(items ...string) string { return `{"items":[` + strings.Join(items, ",") + `]}` }

// moderatedSite returns a site whose space chess rejects the word "patzer" and holds the word "gambit".
func moderatedSite(t *testing.T) *site {
	s := newSite(t)
	rule := `{"active":"` + must(s.Operator.Rule(s.ctx, "blocklist")).Active + `","config":{"match":[` +
		`{"action":"reject","words":["patzer"]},{"action":"hold","words":["gambit"]}]}}`
	status, text := s.request(s.Operator.Token(), "PUT", "/api/rules/blocklist?space=chess", rule)
	if status != 201 {
		t.Fatal(status, text)
	}
	return s
}

// ticketFor returns the open ticket of a kind about an external item.
func (s *site) ticketFor(kind domain.TicketKind, id string) client.Ticket {
	s.t.Helper()
	return s.ticket(func(t client.Ticket) bool { return t.Kind == kind && t.Outside != nil && t.Outside.ID == id })
}

func TestReusedRevision(t *testing.T) {
	s := moderatedSite(t)
	first := s.judge("judge", stored("a", `"text":"Hello."`))
	for _, other := range []string{`"text":"A patzer."`, `"text":"Hello.","title":"patzer","kind":"comment"`,
		`"text":"Hello.","kind":"post"`, `"text":"Hello.","language":"de"`, `"text":"Hello.","parent":{"id":"p"}`,
		`"text":"Hello. ","revision":1`} {
		r := s.judge("judge", stored("a", other))
		s.equal(other, []any{r.Status, r.Code}, "[422 revision_reused]")
	}
	same := s.judge("judge", stored("a", `"text":"Hello.","revision":1,"link":"https://example.org/moved"`))
	s.equal("the same content", []any{same.Decision, same.Superseded}, []any{first.Decision, false})

	r := s.judge("judge/batch", batch(stored("b", `"text":"Hello."`), stored("b", `"text":"A patzer."`),
		stored("a", `"text":"A patzer."`), stored("c", `"text":"A patzer."`)))
	var got []string
	for _, item := range r.Items {
		if got = append(got, item.Action); item.Error != nil {
			got = append(got, fmt.Sprint(item.Error.Status, item.Error.Code, item.Decision, item.Hits))
		}
	}
	s.equal("batch", got, "[allow hold 422revision_reused[] hold 422revision_reused[] reject]")
}

func TestRevisionZero(t *testing.T) {
	s := moderatedSite(t)
	s.equal("0", s.judge("judge", stored("a", `"revision":0,"text":"Hello."`)).Action, "allow")
	s.equal("1", s.judge("judge", stored("a", `"revision":1,"text":"A patzer."`)).Action, "reject")
	again := s.judge("judge", stored("a", `"revision":0,"text":"Hello."`))
	s.equal("0 again", []any{again.Action, again.Superseded}, "[allow true]")
	s.equal("0 reused", s.judge("judge", stored("a", `"revision":0,"text":"A patzer."`)).Status, 422)
}

func TestLateRevisionIsSuperseded(t *testing.T) {
	s := moderatedSite(t)
	hook := must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{Space: "chess"}))
	s.judge("judge", stored("a", `"revision":3,"text":"Hello."`))
	held := s.judge("judge", stored("a", `"revision":2,"text":"A gambit."`))
	rejected := s.judge("judge", stored("a", `"revision":1,"text":"A patzer."`))
	s.equal("late", []any{held.Action, held.Superseded, rejected.Action, rejected.Superseded, rejected.Appeal},
		"[hold true reject true ]")

	// Events of one author are in order, so this item's ticket and event come after any for the late revisions.
	s.judge("judge", `{"id":"last","keep":true,"author":{"id":"by-a"},"text":"Another gambit."}`)
	s.ticketFor(domain.TicketHeld, "last")
	s.equal("tickets", len(must(s.Operator.Tickets(s.ctx, client.TicketFilter{}, client.Page{})).Items), 1)
	var events string
	for _, e := range must(s.Operator.WebhookEvents(s.ctx, hook.ID, 0, client.Page{})).Items {
		events += fmt.Sprint(e.Event.Subject, e.Event.Data.Item.Revision, e.Event.Data.Action, " ")
	}
	s.equal("events", events, "a3allow last1hold ")
}

func TestRepeatAfterHumanReview(t *testing.T) {
	s := moderatedSite(t)
	item := stored("a", `"text":"A gambit."`)
	automatic := s.judge("judge", item)
	ticket := s.ticketFor(domain.TicketHeld, "a")
	must(s.Operator.Decide(s.ctx, ticket.ID, "", "reject", "Not here."))
	r := s.judge("judge", item)
	s.equal("after the rejection", r.Action, "reject")
	s.equal("rejected", []any{r.Reason, r.By, r.Decision != automatic.Decision}, "[Not here. moderator true]")

	page := r.Appeal[strings.Index(r.Appeal, domain.AppealsPath):]
	if status, text := s.request(s.Operator.Token(), "POST", page, "text=Please"); status != 200 {
		t.Fatal(status, text)
	}
	appeal := s.ticketFor(domain.TicketAppeal, "a")
	for _, note := range []string{`{"text":"Which <game> was it?","visible":true}`, `{"text":"An internal note."}`} {
		status, _ := s.request(s.Operator.Token(), "POST", "/api/tickets/"+appeal.ID.String()+"/notes", note)
		s.equal(note, status, 200)
	}
	_, text := s.request("", "GET", page, "")
	s.equal("the appeal page shows the message, and not the note",
		[]bool{strings.Contains(text, "Which &lt;game&gt; was it?"), strings.Contains(text, "internal note")},
		"[true false]")

	must(s.person("mia", "moderator", "chess").Decide(s.ctx, appeal.ID, "", "approve", ""))
	s.equal("after the approval", s.judge("judge", item).Action, "allow")
}

func TestGoClientCountsFromZero(t *testing.T) {
	s := moderatedSite(t)
	first := client.JudgedText{ID: "a", Text: "Hello.", Author: client.Writer{ID: "kim"}, Keep: true}
	edit := first
	edit.Revision, edit.Text = 1, "A patzer."
	must(s.Operator.Judge(s.ctx, "chess", first))
	s.equal("0 is left out, and means 1", statusOf(s.Operator.Judge(s.ctx, "chess", edit)), 422)
	first.ID, edit.ID, first.FromZero = "b", "b", true
	all := must(s.Operator.JudgeEach(s.ctx, "chess", []client.JudgedText{first, edit, {}}))
	s.equal("from zero", []any{all[0].Action, all[1].Action, all[2].Error.Code}, "[allow reject invalid_request]")
}
