package accounts_test

import (
	"log/slog"
	"net/url"
	"runtime"
	"sync"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/node/jobs"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// interruptErasure leaves the attempts of processes that died while they erased an account's content.
func interruptErasure(s *testserver.Site, account domain.ID) {
	control := s.Node.Services().Imports.(jobs.Store)
	for range domain.MaxJobAttempts {
		guard := jobs.New("n1", control, slog.New(slog.DiscardHandler))
		die := func(func(uint64)) error {
			runtime.Goexit()
			return nil
		}

		var process sync.WaitGroup
		process.Go(func() { s.T.Error(guard.RunJob(s.Ctx, domain.ContentErasureJob(account), die, nil)) })
		process.Wait()
	}
}

func TestStoppedErasureIsReportedAndCanBeRetried(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("Ann")
	topic := s.Post(s.Owner(), "", "About gardens")
	s.Comment(ann, topic.ID, "I live on Elm Street.")
	s.Post(ann, "", "My shed leaks")
	page := "/people/" + ann.ID.String()
	interruptErasure(s, ann.ID)

	s.DoJSON(s.Operator.Token(), "DELETE", "/api/users/"+ann.ID.String(), map[string]any{"comments": true}).
		Want(503, "The account is deleted")
	assert.Equal(t, "the remaining items", must(s.Operator.Person(s.Ctx, ann.ID)).Erasure.Remaining, 1)
	s.Get(s.Moderator("Mia").Token(), "/api/users/"+ann.ID.String()).Want(200).Lacks("erasure")

	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	b.Submit(b.Get(page), page+"/delete", url.Values{"posts": {"1"}}).
		WantText(200, "This page shows how much of its content is left.", "The erasure has stopped. Items left: 2.")
	s.OpenForm(s.Owner(), "/people?who=deleted", "").WantText(200, "being erased")
	s.OpenForm(s.Owner(), "/admin", "").WantText(200, "The erasure of a deleted account's content")
	s.Get(s.Operator.Token(), "/api/status").Want(200, `"healthy":false`, "A background job is stopped.")

	must(0, s.Node.Services().Jobs.RetryJob(s.Ctx, domain.ContentErasureJob(ann.ID).ID))
	s.Until("the erasure is finished", func() bool { return must(s.Operator.Person(s.Ctx, ann.ID)).Erasure == nil })
	s.OpenForm(s.Owner(), page, "").WantText(200, "No content of this account remains.")
	exportWithEmails(s).Want(200, "About gardens").Lacks("Elm Street", "My shed")
}

func TestOperatorFindsAndErasesWhatADeletedAccountHasLeft(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, bob, eve := s.Member("Ann"), s.Member("Bob"), s.Member("Eve")
	topic := s.Post(bob, "", "About gardens")
	s.Comment(ann, topic.ID, "I live on Elm Street.")
	s.Post(ann, "", "My shed leaks")
	for _, m := range []testserver.Member{ann, eve} {
		s.DoJSON(m.Token(), "DELETE", "/api/users/me", passwordProof).Want(200)
	}
	deleted := func() []client.Person {
		return must(s.Operator.People(s.Ctx, client.PeopleFilter{Who: "deleted"}, client.Page{})).Items
	}

	if listed := deleted(); len(listed) != 1 || listed[0].ID != ann.ID || listed[0].Erasure != nil {
		t.Fatalf("the deleted accounts with content are %+v", listed)
	}
	s.Get(s.Moderator("Mia").Token(), "/api/users?who=deleted").Want(403)
	s.OpenForm(s.Owner(), "/people?who=deleted&sort=activity", "").WantText(200, "1 topic", "1 comment")
	exportWithEmails(s).Want(200, "Elm Street", "My shed")

	page := "/people/" + ann.ID.String()
	s.OpenForm(s.Owner(), page, "erase").Submit(page+"/delete", "comments", "1", "posts", "1").WantText(200)
	s.Until("no deleted account has content", func() bool { return len(deleted()) == 0 })
	exportWithEmails(s).Want(200, "About gardens").Lacks("Elm Street", "My shed")
}

// The service's command is all that a request has sent if its node dies right afterward.
func TestInterruptedDeletionLeavesItsSpaces(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.CreateSpace("club")
	ann := s.MemberIn("Ann", "club")

	services := s.Node.Services()
	must(services.Users.DeleteAccount(s.Ctx, jobs.Operator, domain.RemoveUser{User: ann.ID}))
	s.Until("the membership has ended", func() bool { return len(must(services.Spaces.RolesOf(s.Ctx, ann.ID))) == 0 })
}
