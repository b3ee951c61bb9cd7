package api

// DeviceAuthorization starts a sign-in that the user completes in a browser. RFC 8628 defines the field names.
type DeviceAuthorization struct {
	DeviceCode              string `json:"device_code"` // a secret, with which the client polls for tokens
	UserCode                string `json:"user_code"`   // to show to the user
	VerificationURI         string `json:"verification_uri"`
	VerificationURIComplete string `json:"verification_uri_complete"` // includes the user code
	ExpiresIn               int    `json:"expires_in"`                // seconds
	Interval                int    `json:"interval"`                  // seconds between polls
}

// DeviceCodeGrant is the grant type with which a client exchanges a device code for tokens.
const DeviceCodeGrant = "urn:ietf:params:oauth:grant-type:device_code"
