package accounts_test

import (
	"encoding/json"
	"regexp"

	"ticketing/client"
	"ticketing/test/testutil/passkeytest"
)

var recoveryCodePattern = regexp.MustCompile(`\b\w{6}-\w{6}-\w{6}-\w{6}\b`)

// enrollPasskey adds an account's first passkey, and returns it with the recovery codes.
func enrollPasskey(b *passkeytest.Browser) (*passkeytest.Authenticator, []string) {
	key := passkeytest.New()
	b.Open("/account/passkeys/add").Present(key, "name", "Laptop").Want(200, "Save your recovery codes")
	return key, recoveryCodePattern.FindAllString(b.Body, -1)
}

func passkeysIn(b *passkeytest.Browser) []client.Passkey {
	var out struct{ Items []client.Passkey }
	must(0, json.Unmarshal([]byte(b.Clone().Open("/api/users/me/passkeys").Want(200, "").Body), &out))
	return out.Items
}
