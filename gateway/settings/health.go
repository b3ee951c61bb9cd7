package settings

import (
	"errors"
	"log/slog"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// testEmailTimeout leaves the SMTP client time to report its own timeout.
const testEmailTimeout = 25 * time.Second

// TestMailer sends an email to the caller at once, and returns the address.
type TestMailer interface {
	SendTestEmail(c *edge.Call) (to string, err error)
}

// testEmail is the result of a test email.
type testEmail struct {
	To       string `json:"to"`
	Accepted bool   `json:"accepted"`
	Error    string `json:"error,omitempty"`
}

// GetStatus returns the results of the health checks.
func (g *Handlers) GetStatus(c *edge.Call) error {
	report := g.Services.Checks.CheckHealth(c.Context())
	return c.Respond(&report, nil)
}

// SendTestEmail sends a test email to the caller. A failure of the SMTP server is a result, not an error, because
// proxies replace the body of a 5xx response.
func (g *Handlers) SendTestEmail(c *edge.Call) error {
	result, err := g.sendTestEmail(c)
	return c.Respond(&result, err)
}

// TestEmailForm is SendTestEmail for the overview page. It has the address of that page, which a failure shows.
func (g *Handlers) TestEmailForm(c *edge.Call, _ *edge.Form) error {
	result, err := g.sendTestEmail(c)
	if err != nil {
		return err
	}
	if result.Accepted {
		return web.RedirectWithFlash(c, "/admin", "test-email")
	}
	return g.showOverview(c, result.Error)
}

func (g *Handlers) sendTestEmail(c *edge.Call) (testEmail, error) {
	if g.Services.Mail == nil {
		return testEmail{}, domain.Errorf(domain.Conflict, "Set smtp.url and smtp.from, and restart the server.")
	}

	to, err := g.mailer.SendTestEmail(c)
	if to == "" {
		return testEmail{}, err
	}
	g.Audit(c, slog.LevelInfo, "test email sent", c.Caller.User, slog.Bool("accepted", err == nil))

	result := testEmail{To: to, Accepted: err == nil}
	if failure, ok := errors.AsType[*domain.Error](err); ok && failure.Err != nil {
		err = failure.Err // the server's reply
	}
	if err != nil {
		result.Error = err.Error()
	}
	return result, nil
}

// emailWorks reports whether the SMTP server has accepted the last email.
func (g *Handlers) emailWorks() bool {
	return g.Services.Checks.EmailHealth().State == domain.HealthOK
}
