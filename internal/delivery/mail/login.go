package mail

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"

	smtp "github.com/wneessen/go-mail"
	session "github.com/wneessen/go-mail/smtp"
)

// loginFailure precedes the server's reply to AUTH in the library's error, which has no type of its own.
const loginFailure = "SMTP AUTH failed: "

var errLoginsPaused = errors.New("logins to the SMTP server are paused, because the last one failed")

// LoginFailed reports whether a cause that an [Observer] got is a failed login. Mail servers count these, and ban the
// client after a few.
func LoginFailed(cause string) bool { return strings.Contains(cause, loginFailure) }

// LoginRefused reports whether a cause is a failed login with a permanent reply, such as 535.
func LoginRefused(cause string) bool { return strings.Contains(cause, loginFailure+"5") }

// A pausePolicy says whether a connection is attempted while logins are paused.
type pausePolicy bool

const (
	obeyPause   pausePolicy = false
	ignorePause pausePolicy = true
)

// connect opens an authenticated session, and reports a failure to the observer. The error is a [*net.OpError] if there
// was no connection. Logins happen one at a time, so that concurrent emails cause only one failed login.
func (m *Mailer) connect(ctx context.Context, client *smtp.Client, policy pausePolicy) (*session.Client, error) {
	if m.loginSlot != nil {
		select {
		case m.loginSlot <- struct{}{}:
			defer func() { <-m.loginSlot }()
		case <-ctx.Done():
			return nil, fmt.Errorf("waiting for another login: %w", ctx.Err())
		}
		if policy == obeyPause && m.observer != nil && m.observer.LoginsPaused() {
			return nil, errLoginsPaused
		}
	}

	s, err := client.DialToSMTPClientWithContext(ctx)
	if err == nil {
		return s, nil
	}

	if failure, ok := errors.AsType[*net.OpError](err); ok && failure.Op == "dial" {
		err = failure
	} else {
		err = oneLine(err.Error())
	}
	if m.observer != nil && !errors.Is(ctx.Err(), context.Canceled) {
		m.observer.EmailFailed(err.Error(), true)
	}
	return nil, err
}
