package review_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// operatorSees reports whether any of the paths shows a text to the operator.
func operatorSees(s *testserver.Site, text string, paths ...string) bool {
	for _, path := range paths {
		if strings.Contains(s.Follow(s.Operator.Token(), "GET", path, "").Body, text) {
			return true
		}
	}
	return false
}

// awaitErased waits until each path has shown a text, calls erase, and waits until none shows it.
func awaitErased(s *testserver.Site, texts map[string][]string, erase func()) {
	s.T.Helper()
	for text, paths := range texts {
		for _, path := range paths {
			s.Until(path+" shows "+text, func() bool { return operatorSees(s, text, path) })
		}
	}

	erase()
	for text, paths := range texts {
		s.Until(text+" is erased", func() bool { return !operatorSees(s, text, paths...) })
	}
}

func TestStoryDeletionErasesCopies(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	thread := createThread(s)
	events := "/api/webhooks/" + must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{})).ID.String() + "/events"

	t.Run("a comment", func(t *testing.T) {
		s := s.For(t)
		ann := s.Member("Ann")
		comment := s.Comment(ann, thread, "You are a worthless idiot and a moron").ID
		s.WantListedStatus(thread, comment, domain.Held)
		held := wantQueue(s, 1)[0]
		moderatorView(s,
			must(s.Operator.Decide(s.Ctx, held.ID, "", domain.OutcomeReject, "Do not call anyone a moron.")))
		s.WantListedStatus(thread, comment, domain.Rejected)
		paths := []string{events, "/api/decisions", "/api/decisions?subject=" + comment.String(), "/api/tickets",
			"/api/tickets/" + held.ID.String(), "/queue/" + held.ID.String()}
		awaitErased(s, map[string][]string{"moron": paths}, func() {
			must(ann.DeleteComment(s.Ctx, thread, comment, "*"))
		})
		if n := len(must(s.Operator.Decisions(s.Ctx, comment))); n != 2 || !operatorSees(s, "item.held", events) {
			t.Errorf("%d decisions are left, or the event is gone", n)
		}
	})

	t.Run("an account", func(t *testing.T) {
		s := s.For(t)
		bob := s.Member("Bob")
		cyd := s.Member("Cyd")
		warning := must(s.Operator.CreateSanction(s.Ctx, "",
			client.NewSanction{User: bob.ID, Kind: "warn", Reason: "a private reason"}))
		appeal := must(bob.AppealSanction(s.Ctx, warning.ID, "my appeal")).Appeal
		question := must(bob.Ask(s.Ctx, "my question")).ID
		comment := s.Comment(cyd, thread, "The bins are collected on Monday.").ID
		s.WantListedStatus(thread, comment, domain.Approved)
		report := reportComment(s, s.Member("Dan"), comment, "an earlier report").ID
		reportComment(s, bob, comment, "my report")
		ticket := func(id domain.ID) []string {
			return []string{"/api/tickets/" + id.String(), "/queue/" + id.String()}
		}
		awaitErased(s, map[string][]string{
			"a private reason": {events},
			"my appeal":        ticket(appeal),
			"my question":      ticket(question),
			"my report":        ticket(report),
		}, func() {
			must(0, bob.RemoveMe(s.Ctx, testserver.Password))
		})
		if open := wantQueue(s, 1)[0]; open.ID != report || open.Text != "an earlier report" {
			t.Errorf("the open ticket is %+v", open)
		}
	})

	t.Run("a moderator's account", func(t *testing.T) {
		s := s.For(t)
		mod := s.Moderator("Monalisa")
		id := moderatorView(s, must(mod.Claim(s.Ctx, wantQueue(s, 1)[0].ID))).ID
		edited := s.Comment(s.Member("Eve"), thread, "The bins are collected on Friday.").ID
		s.WantListedStatus(thread, edited, domain.Approved)
		must(mod.EditComment(s.Ctx, thread, edited, "*", "The bins are collected weekly."))
		paths := []string{"/api/tickets", "/api/tickets/" + id.String(), "/queue", "/queue/" + id.String(),
			"/posts/" + thread.String()}
		awaitErased(s, map[string][]string{"Monalisa": paths}, func() {
			must(0, mod.RemoveMe(s.Ctx, testserver.Password))
		})
		s.Until("the claim is released", func() bool { return wantQueue(s, 1)[0].ClaimedBy == nil })
	})

	t.Run("a muted account", func(t *testing.T) {
		s := s.For(t)
		fay := s.Member("Fay")
		must(s.Operator.CreateSanction(s.Ctx, "",
			client.NewSanction{User: fay.ID, Kind: "mute", Reason: "why she was muted"}))
		awaitErased(s, map[string][]string{"why she was muted": {events}}, func() {
			must(0, fay.RemoveMe(s.Ctx, testserver.Password))
		})
	})

	t.Run("a space", func(t *testing.T) {
		s := s.For(t)
		for _, slug := range []string{"chess", "darts"} {
			must(s.Operator.CreateSpace(s.Ctx, slug, slug))
			must(s.Operator.Judge(s.Ctx, slug,
				client.JudgedText{
					ID:     "1",
					Text:   "Good game.",
					Author: client.Writer{ID: slug + "-player"},
					Keep:   true,
				}))
		}
		s.Follow(s.Operator.Token(), "GET", "/api/export?space=chess", "")
		awaitErased(s, map[string][]string{"chess-player": {events}}, func() {
			must(0, s.Operator.DeleteSpace(s.Ctx, "chess"))
		})
		if !operatorSees(s, "darts-player", events) {
			t.Error("another space's event was erased")
		}
	})

	t.Run("a repeated erasure is recorded once", func(t *testing.T) {
		s := s.For(t)
		must(s.Operator.CreateSpace(s.Ctx, "game", "Game"))
		for _, author := range []string{"ada", "ada", "ada", "bea"} {
			s.Do(s.Operator.Token(), "DELETE", "/api/spaces/game/authors?id="+author, "", "Idempotency-Key", "k1").
				WantSuccess()
		}
		s.Until("the last erasure is announced", func() bool { return operatorSees(s, `"bea"`, events) })
		var entries int
		s.Until("the erasures are audited", func() bool {
			filter := client.AuditFilter{Action: "author.erase"}
			entries = len(must(s.Operator.AuditLog(s.Ctx, filter, client.Page{})).Items)
			return entries >= 2
		})
		assert.Equal(t, "audit entries", entries, 2)
		log := s.Follow(s.Operator.Token(), "GET", events, "").Body
		assert.Equal(t, "events", strings.Count(log, `author.erased"`), 2)
	})
}

func TestNamesInPrivateSpacesCannotBeLookedUp(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	insider := s.Member("Ingeborg")
	colleague := s.Member("Cole")
	outsider := s.Member("Otto")

	id := insider.ID
	must(s.Operator.CreateSpace(s.Ctx, "staff", "Staff"))
	for _, member := range []domain.ID{id, colleague.ID} {
		must(s.Operator.SetSpaceMember(s.Ctx, "staff", client.NewSpaceMember{ID: member}))
	}

	for _, path := range []string{"/api/users/names?ids=" + id.String(), "/people/" + id.String() + "/report",
		"/search?author=" + id.String()} {
		s.Follow(colleague.Token(), "GET", path, "").Want(200, "Ingeborg")
		s.Follow(outsider.Token(), "GET", path, "").Lacks("Ingeborg")
	}
	assert.Equal(t, "reporting the account, whose ticket would name it",
		testserver.StatusOf(outsider.ReportUser(s.Ctx, id, "Who is this?")), http.StatusNotFound)
}
