// Package chat writes the messages of chat webhooks in each service's format, and checks and encrypts their URLs. It
// sends nothing: package webhook does.
package chat

import (
	"net/url"
	"regexp"
	"strings"

	"ticketing/domain"
	"ticketing/internal/secretbox"
)

// chatIDParameter is the query parameter of a Telegram URL that names the chat.
const chatIDParameter = "chat_id"

// mattermostPath matches the path of an incoming webhook of Mattermost, which runs on any host.
var mattermostPath = regexp.MustCompile(`/hooks/[a-z0-9]{26}$`)

// Suggest returns the format of the service that a URL appears to belong to, or the zero format.
func Suggest(address string) domain.ChatFormat {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}

	host := strings.ToLower(u.Hostname())
	isDiscord := inDomain(host, "discord.com") || inDomain(host, "discordapp.com")
	switch {
	case isDiscord && strings.HasSuffix(u.Path, "/slack"): // Discord's endpoint for Slack's format
		return domain.ChatSlack
	case isDiscord:
		return domain.ChatDiscord
	case host == "hooks.slack.com" && strings.HasPrefix(u.Path, "/services/"), mattermostPath.MatchString(u.Path):
		return domain.ChatSlack
	case host == "api.telegram.org":
		return domain.ChatTelegram
	case strings.HasPrefix(host, "ntfy."):
		return domain.ChatText
	}
	return ""
}

func inDomain(host, name string) bool { return host == name || strings.HasSuffix(host, "."+name) }

// ServiceName returns the name of the services that use a format.
func ServiceName(format domain.ChatFormat) string {
	switch format {
	case domain.ChatSlack:
		return "Slack or Mattermost"
	case domain.ChatDiscord:
		return "Discord"
	case domain.ChatTelegram:
		return "Telegram"
	}
	return "ntfy or plain text"
}

// SealURL checks the URL of a chat webhook, and encrypts it for the webhook with the given ID. origin is the part that
// may be shown: the scheme and the host. Errors are Invalid, and do not quote the URL.
func SealURL(clusterSecret []byte, id domain.ID, format domain.ChatFormat,
	address string) (origin string, sealed []byte, err error) {
	if address == "" {
		return "", nil, domain.InvalidField("url", "A chat webhook needs the URL from the chat service.")
	}
	if err := checkURL(address); err != nil {
		return "", nil, err
	}

	u, _ := url.Parse(address) // checked above
	if format == domain.ChatTelegram && u.Query().Get(chatIDParameter) == "" {
		return "", nil, domain.InvalidField("url",
			"A Telegram URL must name the chat: https://api.telegram.org/botTOKEN/sendMessage?chat_id=CHAT")
	}
	return u.Scheme + "://" + u.Host, urlBox(clusterSecret).Seal([]byte(address), id[:]), nil
}

// checkURL also accepts a username and a password, which are encrypted with the URL and sent as basic authentication.
func checkURL(address string) error {
	u, err := url.Parse(address)
	if err == nil && u.User != nil && u.Host != "" && len(address) <= domain.MaxWebhookURL {
		u.User = nil
		address = u.String()
	}
	return domain.CheckWebhookURL(address)
}

// OpenURL returns the whole URL of a chat webhook. It fails if the URL was encrypted under another cluster secret.
func OpenURL(clusterSecret []byte, w *domain.Webhook) (string, error) {
	address, ok := urlBox(clusterSecret).Open(w.SealedURL, w.ID[:])
	if !ok {
		return "", domain.Errorf(domain.Conflict, "The stored URL cannot be decrypted. Enter it again.")
	}
	return string(address), nil
}

func urlBox(clusterSecret []byte) secretbox.Box {
	return secretbox.New(clusterSecret, "ticketing chat webhook URL 1")
}
