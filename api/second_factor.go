package api

// FactorProof shows that the caller owns the account before its second factors change. One of the fields is enough,
// but a session that has not passed the account's second factor needs Code.
type FactorProof struct {
	Password string `json:"password,omitempty"`
	Code     string `json:"code,omitempty"` // a TOTP or recovery code
}

// TOTPSetup is a new secret for an authenticator app. It has no effect until it is confirmed.
type TOTPSetup struct {
	Secret string `json:"secret"` // base32, without padding
	URI    string `json:"uri"`    // otpauth://, for a QR code
}

// RecoveryCodes is a new set of single-use codes. They cannot be retrieved again.
type RecoveryCodes struct {
	RecoveryCodes []string `json:"recoveryCodes"`
}
