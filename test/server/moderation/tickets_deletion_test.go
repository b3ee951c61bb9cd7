package moderation_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
)

// staffSee reports whether any of some pages and routes shows a text to the operator.
func (s *queueSite) staffSee(text string, paths ...string) bool {
	for _, path := range paths {
		if _, body := s.get(s.Operator, path); strings.Contains(body, text) {
			return true
		}
	}
	return false
}

// awaitErased waits until each path has shown a text, calls erase, and waits until none shows it.
func (s *queueSite) awaitErased(texts map[string][]string, erase func()) {
	s.t.Helper()
	for text, paths := range texts {
		for _, path := range paths {
			poll.Until(s.t, path+" shows "+text, func() bool { return s.staffSee(text, path) })
		}
	}
	erase()
	for text, paths := range texts {
		poll.Until(s.t, text+" is erased", func() bool { return !s.staffSee(text, paths...) })
	}
}

func TestStoryDeletionErasesCopies(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	events := "/api/webhooks/" + must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{})).ID.String() + "/events"

	t.Run("a comment", func(t *testing.T) {
		s.t = t
		ann := s.member("Ann")
		comment := s.comment(ann, "You are a worthless idiot and a moron", domain.Held)
		held := s.queue(1)[0]
		s.settled(s.Operator.Decide(s.ctx, held.ID, "", domain.OutcomeReject, "Do not call anyone a moron."))
		s.wantStatus(comment, domain.Rejected)
		paths := []string{events, "/api/decisions", "/api/decisions?subject=" + comment.String(), "/api/tickets",
			"/api/tickets/" + held.ID.String(), "/queue/" + held.ID.String()}
		s.awaitErased(map[string][]string{"moron": paths}, func() {
			must(ann.DeleteComment(s.ctx, s.thread, comment, "*"))
		})
		if n := len(must(s.Operator.Decisions(s.ctx, comment))); n != 2 || !s.staffSee("item.held", events) {
			t.Errorf("%d decisions are left, or the event is gone", n)
		}
	})

	t.Run("an account", func(t *testing.T) {
		s.t = t
		bob, cyd := s.member("Bob"), s.member("Cyd")
		warning := must(s.Operator.CreateSanction(s.ctx, "",
			client.NewSanction{User: must(bob.Me(s.ctx)).ID, Kind: "warn", Reason: "a private reason"}))
		appeal := must(bob.AppealSanction(s.ctx, warning.ID, "my appeal")).Appeal
		question := must(bob.Ask(s.ctx, "my question")).ID
		comment := s.comment(cyd, "The bins are collected on Monday.", domain.Approved)
		report := s.report(s.member("Dan"), comment, "an earlier report").ID
		s.report(bob, comment, "my report")
		ticket := func(id domain.ID) []string {
			return []string{"/api/tickets/" + id.String(), "/queue/" + id.String()}
		}
		s.awaitErased(map[string][]string{"a private reason": {events}, "my appeal": ticket(appeal),
			"my question": ticket(question), "my report": ticket(report)}, func() {
			must(0, bob.RemoveMe(s.ctx, queuePassword))
			delete(s.members, "bob@example.org")
		})
		if open := s.queue(1)[0]; open.ID != report || open.Text != "an earlier report" {
			t.Errorf("the open ticket is %+v", open)
		}
	})

	t.Run("a moderator's account", func(t *testing.T) {
		s.t = t
		mod := s.moderator("Monalisa")
		id := s.settled(mod.Claim(s.ctx, s.queue(1)[0].ID)).ID
		edited := s.comment(s.member("Eve"), "The bins are collected on Friday.", domain.Approved)
		must(mod.EditComment(s.ctx, s.thread, edited, "*", "The bins are collected weekly."))
		paths := []string{"/api/tickets", "/api/tickets/" + id.String(), "/queue", "/queue/" + id.String(),
			"/posts/" + s.thread.String()}
		s.awaitErased(map[string][]string{"Monalisa": paths}, func() { must(0, mod.RemoveMe(s.ctx, queuePassword)) })
		poll.Until(t, "the claim is released", func() bool { return s.queue(1)[0].ClaimedBy == nil })
	})

	t.Run("a muted account", func(t *testing.T) {
		s.t = t
		fay := s.member("Fay")
		must(s.Operator.CreateSanction(s.ctx, "",
			client.NewSanction{User: must(fay.Me(s.ctx)).ID, Kind: "mute", Reason: "why she was muted"}))
		s.awaitErased(map[string][]string{"why she was muted": {events}}, func() {
			must(0, fay.RemoveMe(s.ctx, queuePassword))
			delete(s.members, "fay@example.org")
		})
	})

	t.Run("a space", func(t *testing.T) {
		s.t = t
		for _, slug := range []string{"chess", "darts"} {
			must(s.Operator.CreateSpace(s.ctx, slug, slug))
			must(s.Operator.Judge(s.ctx, slug,
				client.JudgedText{ID: "1", Text: "Good game.", Author: client.Writer{ID: slug + "-player"}, Keep: true}))
		}
		s.get(s.Operator, "/api/export?space=chess")
		s.awaitErased(map[string][]string{"chess-player": {events}}, func() {
			must(0, s.Operator.DeleteSpace(s.ctx, "chess"))
		})
		if !s.staffSee("darts-player", events) {
			t.Error("another space's event was erased")
		}
	})

	t.Run("a repeated erasure is recorded once", func(t *testing.T) {
		s.t = t
		must(s.Operator.CreateSpace(s.ctx, "game", "Game"))
		for _, author := range []string{"ada", "ada", "ada", "bea"} {
			req := must(http.NewRequestWithContext(s.ctx, http.MethodDelete,
				s.URL+"/api/spaces/game/authors?id="+url.QueryEscape(author), http.NoBody))
			req.Header = http.Header{"Authorization": {"Bearer " + s.Operator.Token()}, "Idempotency-Key": {"k1"}}
			resp := must(http.DefaultClient.Do(req))
			if resp.Body.Close(); resp.StatusCode >= http.StatusMultipleChoices {
				t.Fatalf("erasing %s: %d", author, resp.StatusCode)
			}
		}
		poll.Until(t, "the last erasure is announced", func() bool { return s.staffSee(`"bea"`, events) })
		var entries int
		poll.Until(t, "the erasures are audited", func() bool {
			filter := client.AuditFilter{Action: "author.erase"}
			entries = len(must(s.Operator.AuditLog(s.ctx, filter, client.Page{})).Items)
			return entries >= 2
		})
		if _, body := s.get(s.Operator, events); entries != 2 || strings.Count(body, `author.erased"`) != 2 {
			t.Errorf("two erasures left %d audit entries and these events: %s", entries, body)
		}
	})
}

func TestNamesInPrivateSpacesCannotBeLookedUp(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	insider, colleague, outsider := s.member("Ingeborg"), s.member("Cole"), s.member("Otto")
	id := must(insider.Me(s.ctx)).ID
	must(s.Operator.CreateSpace(s.ctx, "staff", "Staff"))
	for _, member := range []domain.ID{id, must(colleague.Me(s.ctx)).ID} {
		must(s.Operator.SetSpaceMember(s.ctx, "staff", client.NewSpaceMember{ID: member}))
	}
	for _, path := range []string{"/api/users/names?ids=" + id.String(), "/people/" + id.String() + "/report",
		"/search?author=" + id.String()} {
		if _, body := s.get(colleague, path); !strings.Contains(body, "Ingeborg") {
			t.Errorf("a colleague does not see the name at %s", path)
		}
		if _, body := s.get(outsider, path); strings.Contains(body, "Ingeborg") {
			t.Errorf("an outsider sees the name at %s", path)
		}
	}
	if _, err := outsider.ReportUser(s.ctx, id, "Who is this?"); statusOf(nil, err) != http.StatusNotFound {
		t.Errorf("reporting the account, whose ticket would name it: %v", err)
	}
}
