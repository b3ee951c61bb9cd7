package mail

import (
	"context"
	"fmt"
	"net/mail"
)

// Check connects to the server, authenticates and offers the sender's address, as Send would. It sends no email, and
// does not count as a delivery. The error includes the server's reply, or is a [*net.OpError] if there was no
// connection.
func (m *Mailer) Check(ctx context.Context) error {
	client, err := m.newClient()
	if err != nil {
		return err
	}

	session, err := m.connect(ctx, client, ignorePause)
	if err != nil {
		return err
	}
	defer client.CloseWithSMTPClient(session) // an error on close says nothing about the settings

	sender := mail.Address{Address: m.from.Address}
	if err := session.Mail(sender.String()); err != nil {
		return fmt.Errorf("the server refuses the sender %s: %w", m.from.Address, oneLine(err.Error()))
	}
	return nil
}
