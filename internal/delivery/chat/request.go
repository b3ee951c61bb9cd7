package chat

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"

	"ticketing/domain"
)

var (
	slackEscaper   = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")
	discordEscaper = strings.NewReplacer(`\`, `\\`, "*", `\*`, "_", `\_`, "~", `\~`, "`", "\\`", "|", `\|`,
		"[", `\[`, "]", `\]`, "<", `\<`)
)

// errBadURL replaces the errors of net/url, which quote the URL.
var errBadURL = domain.Errorf(domain.Invalid, "The stored URL is not valid. Enter it again.")

// NewRequest returns the request that posts a message to a chat service. Its error does not quote the address.
func NewRequest(ctx context.Context, format domain.ChatFormat, address string, m Message) (*http.Request, error) {
	u, err := url.Parse(address)
	if err != nil {
		return nil, errBadURL
	}

	contentType := "application/json"
	var body []byte
	switch format {
	case domain.ChatSlack:
		body = encode(map[string]any{"text": slackEscaper.Replace(m.Text + " " + m.Link)})
	case domain.ChatDiscord:
		body = encode(map[string]any{
			"content":          discordEscaper.Replace(m.Text) + " " + m.Link,
			"allowed_mentions": map[string]any{"parse": []string{}},
		})
	case domain.ChatTelegram:
		query := u.Query()
		body = encode(map[string]any{"chat_id": query.Get(chatIDParameter), "text": m.Text + " " + m.Link})
		query.Del(chatIDParameter)
		u.RawQuery = query.Encode()
	default:
		contentType = "text/plain; charset=utf-8"
		body = []byte(m.Text + " " + m.Link)
	}

	req, err := http.NewRequestWithContext(ctx, http.MethodPost, u.String(), bytes.NewReader(body))
	if err != nil {
		return nil, errBadURL
	}
	req.Header.Set("Content-Type", contentType)
	return req, nil
}

func encode(fields map[string]any) []byte {
	body, _ := json.Marshal(fields) // cannot fail for strings
	return body
}
