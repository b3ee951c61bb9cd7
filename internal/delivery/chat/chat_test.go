package chat

import (
	"io"
	"strings"
	"testing"

	"ticketing/domain"
)

const site = "https://example.org"

func TestSuggest(t *testing.T) {
	for address, want := range map[string]domain.ChatFormat{
		"https://hooks.slack.com/services/T1/B2/token":              domain.ChatSlack,
		"https://chat.example.org/hooks/abcdefghijklmnopqrstuvwxyz": domain.ChatSlack,
		"https://discord.com/api/webhooks/1/token":                  domain.ChatDiscord,
		"https://PTB.discordapp.com/api/webhooks/1/token":           domain.ChatDiscord,
		"https://discord.com/api/webhooks/1/token/slack":            domain.ChatSlack,
		"https://api.telegram.org/bot1:token/sendMessage?chat_id=2": domain.ChatTelegram,
		"https://ntfy.example.org/topic":                            domain.ChatText,
		"https://notdiscord.com/api/webhooks/1/token":               "",
		"https://example.org/hooks":                                 "",
		"%":                                                         "",
	} {
		if got := Suggest(address); got != want {
			t.Errorf("%s: got %q, want %q", address, got, want)
		}
	}
}

func TestSealedURLNeedsItsKeyAndItsWebhook(t *testing.T) {
	const address = "https://chat.example.org:8443/SECRET?key=SECRET"
	key := []byte("cluster")
	origin, sealed, err := SealURL(key, domain.ID{1}, domain.ChatSlack, address)
	if err != nil || origin != "https://chat.example.org:8443" || strings.Contains(string(sealed), "SECRET") {
		t.Fatalf("got %q, %q, %v", origin, sealed, err)
	}

	if got, err := OpenURL(key, &domain.Webhook{ID: domain.ID{1}, SealedURL: sealed}); got != address {
		t.Errorf("got %q, %v", got, err)
	}
	if _, err := OpenURL(key, &domain.Webhook{ID: domain.ID{2}, SealedURL: sealed}); err == nil {
		t.Error("another webhook can use the URL")
	}
	if _, err := OpenURL([]byte("other"), &domain.Webhook{ID: domain.ID{1}, SealedURL: sealed}); err == nil {
		t.Error("another cluster can use the URL")
	}
}

func TestInvalidURLsAreNotQuoted(t *testing.T) {
	for _, address := range []string{"", "SECRET", "https://a/%SECRET", "https://u:SECRET@a/", "https://a/SECRET"} {
		_, _, err := SealURL(nil, domain.ID{}, domain.ChatTelegram, address)
		if domain.KindOf(err) != domain.Invalid || strings.Contains(err.Error(), "SECRET") {
			t.Errorf("%q: %v", address, err)
		}
	}
}

func TestTicketMessages(t *testing.T) {
	report := domain.TicketAlert{Ticket: domain.ID{1}, Kind: domain.TicketReport, Space: "shop", Reports: 1}
	urgent := report
	urgent.Priority = domain.PriorityUrgent
	urgent.Reports = 3
	held := domain.TicketAlert{Ticket: domain.ID{2}, Kind: domain.TicketHeld}
	queued := domain.TicketAlert{Ticket: domain.ID{2}, Kind: domain.TicketReport, Priority: domain.PriorityUrgent}
	raid := domain.TicketAlert{Ticket: domain.ID{3}, Kind: domain.TicketHeld, Space: "shop", Raid: true}

	for _, tc := range []struct {
		alerts     []domain.TicketAlert
		text, path string
	}{
		{[]domain.TicketAlert{report}, "New ticket in Shop: reported content.", report.Path()},
		{[]domain.TicketAlert{report, urgent}, "Urgent in Shop: reported content, 3 reports.", report.Path()},
		{[]domain.TicketAlert{held}, "New ticket: content to review.", held.Path()},
		{[]domain.TicketAlert{queued}, "Urgent: content to review.", queued.Path()},
		{[]domain.TicketAlert{raid}, "New ticket in Shop: spam wave.", raid.Path()},
		{[]domain.TicketAlert{report, raid, urgent}, "2 new tickets in Shop, 1 urgent.", "/queue?space=shop"},
		{[]domain.TicketAlert{report, held, raid}, "3 new tickets.", "/queue"},
	} {
		got := TicketMessage(nil, site, tc.alerts, func(string) string { return "Shop" })
		if want := (Message{tc.text, site + tc.path}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestRequestsEscapeTheNameOfASpace(t *testing.T) {
	const (
		name    = "<!here> @all\n[a](http://b) *c*\u202e"
		address = "https://chat.example.org/token?chat_id=-5&thread=7"
		plain   = "New ticket in <!here> @\u200ball [a]\u200b(http:\u200b//b) *c*: appeal. LINK"
	)
	alert := domain.TicketAlert{Kind: domain.TicketAppeal, Space: "shop"}
	message := TicketMessage(nil, site, []domain.TicketAlert{alert}, func(string) string { return name })
	message.Link = "LINK"

	for _, tc := range []struct {
		format                   domain.ChatFormat
		query, contentType, body string
	}{
		{domain.ChatSlack, "chat_id=-5&thread=7", "application/json",
			`{"text":"` + strings.NewReplacer("<", "&lt;", ">", "&gt;").Replace(plain) + `"}`},
		{domain.ChatDiscord, "chat_id=-5&thread=7", "application/json", `{"allowed_mentions":{"parse":[]},"content":"` +
			strings.NewReplacer("<", `\\<`, "[", `\\[`, "]", `\\]`, "*", `\\*`).Replace(plain) + `"}`},
		{domain.ChatTelegram, "thread=7", "application/json", `{"chat_id":"-5","text":"` + plain + `"}`},
		{domain.ChatText, "chat_id=-5&thread=7", "text/plain; charset=utf-8", plain},
	} {
		req, err := NewRequest(t.Context(), tc.format, address, message)
		if err != nil {
			t.Fatal(err)
		}

		raw, _ := io.ReadAll(req.Body)
		body := strings.NewReplacer(`\u003c`, "<", `\u003e`, ">", `\u0026`, "&").Replace(string(raw))
		if body != tc.body || req.URL.RawQuery != tc.query || req.Header.Get("Content-Type") != tc.contentType {
			t.Errorf("%s: got %v %v\n%s\nwant\n%s", tc.format, req.URL, req.Header, body, tc.body)
		}
	}
}
