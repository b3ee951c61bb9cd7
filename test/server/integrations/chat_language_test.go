package integrations_test

import (
	"testing"

	"ticketing/client"
	"ticketing/config"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestChatUsesTheSitesLanguage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail(),
		testserver.WithConfig(func(cfg *config.Config) { cfg.Language = "de" }))
	chat := newChatService(t)
	must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{Format: "ntfy", URL: new(chat.url + "/forum")}))

	s.HeldTicket(s.Member("ann"), "")
	s.Until("the chat hears of the ticket", func() bool { return len(chat.received()) > 0 })
	assert.Contains(t, "the ticket", chat.received()[0], "Neues Ticket: Inhalt zur Prüfung.")

	s.SMTP.Stop()
	s.Do(s.Operator.Token(), "POST", "/admin", "test=1")
	s.Until("the chat hears of the problem", func() bool { return len(chat.received()) > 1 })
	assert.Contains(t, "the problem", chat.received()[1], "Serverproblem: Der Server kann keine")
}
