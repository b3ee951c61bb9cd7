package mail

import (
	"bufio"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

type failures []string

func (*failures) EmailSent()                         {}
func (*failures) LocalEmailSent()                    {}
func (*failures) LastEmailSent() time.Time           { return time.Time{} }
func (f *failures) EmailFailed(cause string, _ bool) { *f = append(*f, cause) }
func (f *failures) LoginsPaused() bool               { return slices.ContainsFunc(*f, LoginFailed) }

// The lines that a refusal can answer.
const (
	atRCPT = "RCPT"
	atEnd  = "."
)

// A refusal is a server's reply to one line. The zero value accepts the email.
type refusal struct{ at, reply string }

// serve serves one connection.
func (r refusal) serve(ln net.Listener) {
	conn, err := ln.Accept()
	if err != nil {
		return
	}
	defer conn.Close()

	fmt.Fprint(conn, "220 mail.test\r\n")
	inText := false
	for lines := bufio.NewScanner(conn); lines.Scan(); {
		command, _, _ := strings.Cut(lines.Text(), " ")
		if inText && command != atEnd {
			continue
		}

		inText = command == "DATA"
		switch command {
		case r.at:
			fmt.Fprint(conn, r.reply+"\r\n")
		case "DATA":
			fmt.Fprint(conn, "354 continue\r\n")
		case "QUIT":
			fmt.Fprint(conn, "221 bye\r\n")
		default:
			fmt.Fprint(conn, "250 ok\r\n")
		}
	}
}

// A scenario is a mailer, its server and its observer.
type scenario struct {
	failures
	t      *testing.T
	ln     net.Listener
	mailer *Mailer
	sentAt time.Time // by another node
}

func newScenario(t *testing.T) *scenario {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = ln.Close() })

	m, err := New(Config{URL: "smtp://" + ln.Addr().String(), From: "noreply@example.org"})
	if err != nil {
		t.Fatal(err)
	}
	s := &scenario{t: t, ln: ln, mailer: m}
	m.Observe(s)
	return s
}

func (s *scenario) LastEmailSent() time.Time { return s.sentAt }

func (s *scenario) send(to string, r refusal, want string) {
	s.t.Helper()
	s.failures = nil
	go r.serve(s.ln)
	if !strings.Contains(to, "@") {
		to += "@example.org"
	}
	err := s.mailer.Send(s.t.Context(), to, "s", "t")

	outcomes := map[domain.Kind]string{domain.OK: "sent", domain.Unavailable: "kept", domain.BadRequest: "dropped"}
	got := outcomes[domain.KindOf(err)]
	if len(s.failures) > 0 {
		got += ", outage"
	}
	if got != want {
		s.t.Errorf("got %q, want %q: %v", got, want, err)
	}
}

func TestOnlyClearRejectionsAreFinal(t *testing.T) {
	for want, refusals := range map[string][]refusal{
		"dropped": {
			{atRCPT, "550 5.1.1 <ann@example.org>: Recipient address rejected: User unknown in relay recipient table"},
			{atRCPT, "550 Unrouteable address"},
			{atRCPT, "552 5.2.2 Mailbox over quota"},
			{atEnd, "554 5.7.1 Message rejected as spam"},
			{atEnd, "552 5.3.4 Message size exceeds fixed limit"},
		},
		"kept": {
			{atRCPT, "450 4.1.2 <ann@example.org>: Recipient address rejected: No domain"},
			{atRCPT, "452 4.2.2 The mailbox is over quota"},
			{atRCPT, "451 4.7.1 Greylisted, try again later"},
			{atRCPT, "550 5.7.1 <ann@example.org>: Recipient address rejected: Access denied"},
		},
		"kept, outage": {
			{atRCPT, "550 No"},
			{atRCPT, "550 Domain example.org has exceeded the max emails per hour (100/100 (100%)) allowed."},
			{atRCPT, "554 5.7.1 <ann@example.org>: Recipient address rejected: Policy Rejection- Quota Exceeded."},
			{atRCPT, "550 5.1.0 Sender address rejected: User unknown"},
			{atRCPT, "454 4.7.1 <ann@example.org>: Relay access denied"},
			{atRCPT, "550 5.4.5 Daily user sending quota exceeded"},
			{atRCPT, "452 4.3.1 Insufficient system storage"},
			{atRCPT, "451 4.3.0 Temporary lookup failure"},
			{atRCPT, "421 Too many messages"},
			{atEnd, "554 No"},
			{atEnd, "550 5.4.6 Unusual sending activity detected. Please try after sometime."},
			{atEnd, "554 Your account is blocked for sending spam"},
		},
	} {
		for _, r := range refusals {
			newScenario(t).send("ann", r, want)
		}
	}
}

func TestOtherEmailsDecideWhetherARefusalIsAnOutage(t *testing.T) {
	for r, alone := range map[refusal]string{
		{atRCPT, "550 5.7.1 Recipient address rejected: Access denied"}: "kept",
		{atEnd, "554 5.7.1 Message rejected as spam"}:                   "dropped",
	} {
		s := newScenario(t)
		s.send("ann", r, alone)
		s.send("ann", r, alone)
		s.send("bob", r, "kept, outage")
		s.send("eve", refusal{}, "sent")
		s.send("ann", r, alone)
		s.send("bob", r, alone)
	}
}

func TestOnlyARelayedEmailIsolatesARefusalToRelay(t *testing.T) {
	denied := refusal{atRCPT, "554 5.7.1 Relay access denied"}
	for _, relayed := range []string{"bob@example.net", "bob@example.com"} {
		s := newScenario(t)
		s.send("ann@example.net", denied, "kept, outage")
		for _, hosted := range []string{"Example.org", "lists.example.org", "owner.example", "mail.owner.example"} {
			s.send("operator@"+hosted, refusal{}, "sent")
			s.send("ann@example.net", denied, "kept, outage")
		}

		s.send(relayed, refusal{}, "sent")
		s.send("ann@example.net", denied, "kept")
		s.send("eve@example.com", denied, "kept, outage")
	}
}

func TestSuccessOnAnotherNodeIsolatesARefusal(t *testing.T) {
	s := newScenario(t)
	s.send("ann", refusal{atRCPT, "550 No"}, "kept, outage")
	s.sentAt = s.sentAt.Add(time.Hour)
	s.send("ann", refusal{atRCPT, "550 No"}, "kept")
}

func TestBacklogThatReachesTheQuotaAgainIsAnOutage(t *testing.T) {
	s := newScenario(t)
	quota := refusal{atEnd, "550 Come back tomorrow"}
	s.send("ann", quota, "kept, outage")
	s.send("bob", quota, "kept, outage")
	s.send("ann", refusal{}, "sent")
	s.send("bob", quota, "kept, outage")
}
