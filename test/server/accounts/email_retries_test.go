package accounts_test

import (
	"context"
	"log/slog"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// retryKey is the header that marks requests as attempts at the same operation.
var retryKey = []string{"Idempotency-Key", "0123456789abcdef"}

// failingQueue times out once on a new email, either after or instead of storing it.
type failingQueue struct {
	domain.UserService
	stores bool
	failed atomic.Bool
}

func (q *failingQueue) KeepMail(ctx context.Context, c domain.KeepMail) error {
	if c.Mail.Change != 1 || q.failed.Swap(true) {
		return q.UserService.KeepMail(ctx, c)
	}
	if q.stores {
		must(0, q.UserService.KeepMail(ctx, c))
	}
	return domain.Errorf(domain.Unavailable, "The outcome is unknown.")
}

// deadMailer belongs to a node that dies before it can send anything.
type deadMailer struct{ gateway.Mailer }

func (deadMailer) SendOnce(context.Context, string, string, string, func() error) error {
	return domain.Errorf(domain.Unavailable, "The node is gone.")
}

type anonymousKeys struct{ gateway.Keys }

func (anonymousKeys) Secret() []byte { return make([]byte, 32) }

func (anonymousKeys) RestoredKey(domain.DurableKey) []byte { return nil }

// otherGateway serves anonymous requests from the same shards, as a second node would.
func otherGateway(s *testserver.Site, services gateway.Services) (other *testserver.Site, stop func()) {
	cfg := gateway.Config{Dev: true, Now: s.Now, PublicURL: s.URL}
	g := must(gateway.New(cfg, services, anonymousKeys{}, s.Node, slog.New(slog.DiscardHandler)))
	ln := must(net.Listen("tcp", "127.0.0.1:0"))
	go func() { _ = g.Serve(ln) }()

	other = s.For(s.T)
	other.URL = "http://" + ln.Addr().String()
	other.Get("", "/healthz")
	return other, func() { must(0, g.Shutdown(s.Ctx)) }
}

func queuedEmails(s *testserver.Site) []domain.Mail {
	return must(s.Node.Services().Users.Mails(s.Ctx, s.Now().Add(time.Hour)))
}

// takeSentEmails waits for the queue to empty, and counts the new emails that are not for the operator.
func takeSentEmails(s *testserver.Site) (sent int) {
	s.Until("the queue is empty", func() bool { return len(queuedEmails(s)) == 0 })
	for range s.SMTP.Waiting() {
		if s.SMTP.Next().To != testserver.OperatorEmail {
			sent++
		}
	}
	return sent
}

// takeOverEmails lets the leases expire, and has another node send what is left.
func takeOverEmails(s *testserver.Site) (sent int) {
	s.Advance(61 * time.Second)
	_, stop := otherGateway(s, s.Node.Services())
	defer stop()
	return takeSentEmails(s)
}

func noticeFrom(s *testserver.Site, email string) client.NewLegalNotice {
	return client.NewLegalNotice{
		URLs:        []string{s.URL + "/"},
		Name:        "Sam Sender",
		Email:       email,
		GoodFaith:   true,
		Explanation: "This page breaks the law.",
	}
}

func TestRetriedRequestSendsOneEmail(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	ann := s.Member("Ann")
	bob := map[string]any{"email": "bob@example.org", "password": testserver.Password, "tokens": true}
	takeSentEmails(s)

	for _, r := range []struct {
		token, path, to, link, confirm, body string
	}{
		{"", "signup", "bob@example.org", "/verify", "verify", testserver.JSON(bob)},
		{ann.Token(), "verify", ann.Email, "/verify", "verify", ""},
		{"", "reset", ann.Email, "/reset", "", testserver.JSON(map[string]any{"email": ann.Email})},
		{ann.Token(), "me/email", "ann@example.net", "/address", "email",
			testserver.JSON(credentials("ann@example.net", testserver.Password))},
	} {
		for range 7 { // more than a mailbox's daily quota
			status := s.Do(r.token, "POST", "/api/users/"+r.path, r.body, retryKey...).Status
			assert.Equal(t, "status class of "+r.path, status/100, 2)
		}

		token := s.EmailedToken(r.to, r.link)
		assert.Equal(t, "further emails for "+r.path, takeSentEmails(s), 0)
		if r.confirm != "" {
			s.DoJSON("", "POST", "/api/users/"+r.confirm+"/confirm", map[string]any{"token": token}).Want(200)
		}
	}
}

func TestEmailWithUnknownStoreIsSentOnce(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	services := s.Node.Services()
	services.Users = &failingQueue{UserService: services.Users, stores: true}
	other, stop := otherGateway(s, services)

	other.DoJSON("", "POST", "/api/legal-notices", noticeFrom(s, "sam@example.org")).Want(202)
	stop()
	assert.Equal(t, "receipts", takeOverEmails(s), 1)
}

func TestRetryCompletesTheReceipt(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())

	services := s.Node.Services()
	services.Users = &failingQueue{UserService: services.Users}
	services.Mail = deadMailer{}
	other, stop := otherGateway(s, services)
	send := func(to *testserver.Site) browser.Response {
		return to.DoJSON("", "POST", "/api/legal-notices", noticeFrom(s, "sam@example.org"), retryKey...)
	}

	assert.Equal(t, "status while the email is not stored", send(other).Status, 503)
	stop()
	send(s).Want(202)
	send(s).Want(202)
	assert.Equal(t, "receipts", takeSentEmails(s), 1)

	s.DoJSON("", "POST", "/api/legal-notices?attempt=4", noticeFrom(s, "sam@example.org"), retryKey...).Want(202)
	assert.Equal(t, "receipts after a retry with another query", takeSentEmails(s), 0)
}

// A restore empties the queue, and queues an email for every notice that still needs one.
func TestAnswerIsRecordedBeforeItsHandover(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	receipt := must(s.Client("", "").SendLegalNotice(s.Ctx, noticeFrom(s, "sam@example.org")))
	notice := func() *domain.LegalNotice {
		return &must(s.Node.Services().Notices.Submission(s.Ctx, receipt.Reference))[0]
	}

	// The operator's alert is sent in the background, and must not be counted as an answer.
	s.Until("the receipt and the alert have arrived", func() bool { return s.SMTP.Waiting() == 2 })
	takeSentEmails(s)

	s.SMTP.Fail("sam@example.org", 451)
	must(s.Operator.Decide(s.Ctx, notice().Ticket, "*", domain.OutcomeAnswered, ""))
	s.Until("the first attempt has failed", func() bool {
		queued := queuedEmails(s)
		return len(queued) == 1 && queued[0].Tries == 1
	})

	assert.Equal(t, "a restore would send the answer", notice().NeedsEmail(), false)
	assert.Equal(t, "answers", takeOverEmails(s), 1)
}
