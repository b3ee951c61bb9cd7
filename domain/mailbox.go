package domain

import "strings"

// Mailbox returns the form that all aliases of an email address share, or "" if it is not a real address. It must not
// be used for sign-in or delivery.
//
// Hashes of the result are stored. A new rule therefore needs a new format of the read model, and links must still be
// looked up under the earlier form, as with [SimpleMailbox].
func Mailbox(address string) string {
	local, host := splitMailbox(address)
	if local == "" && host == "" {
		return ""
	}

	switch host {
	case "proton.me", "protonmail.com", "protonmail.ch", "pm.me":
		for _, ignored := range [...]string{".", "-", "_"} {
			local = strings.ReplaceAll(local, ignored, "")
		}
		return local + "@proton.me"
	case "me.com", "mac.com":
		return local + "@icloud.com"
	case "yandex.ru", "yandex.com", "yandex.by", "yandex.kz", "ya.ru":
		return strings.ReplaceAll(local, "-", ".") + "@yandex.ru"
	case "yahoo.com":
		local, _, _ = strings.Cut(local, "-")
	}

	if user, parent, _ := strings.Cut(host, "."); parent == "fastmail.com" || parent == "fastmail.fm" {
		return user + "@" + parent
	}
	return local + "@" + host
}

// SimpleMailbox is [Mailbox] with only the rules for suffixes and Gmail's aliases. Stored hashes depend on it.
func SimpleMailbox(address string) string {
	local, host := splitMailbox(address)
	if local == "" && host == "" {
		return ""
	}
	return local + "@" + host
}

// splitMailbox returns the two parts of [SimpleMailbox]. Both are empty if the address is not a real one.
func splitMailbox(address string) (local, host string) {
	address = strings.ToLower(strings.TrimSpace(address))
	at := strings.LastIndexByte(address, '@')
	if at < 1 || at == len(address)-1 || strings.HasSuffix(address, ".invalid") {
		return "", ""
	}

	local = address[:at]
	host = strings.TrimSuffix(address[at+1:], ".")
	if plus := strings.IndexByte(local, '+'); plus > 0 {
		local = local[:plus]
	}
	if host == "gmail.com" || host == "googlemail.com" {
		return strings.ReplaceAll(local, ".", ""), "gmail.com"
	}
	return local, host
}
