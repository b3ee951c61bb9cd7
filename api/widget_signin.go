package api

// WidgetGrant is a request for the comment widget's tokens. It has exactly one kind of credential.
type WidgetGrant struct {
	// Code comes from the sign-in pop-up, and Verifier is its PKCE code verifier.
	Code         string `json:"code,omitempty"`
	Verifier     string `json:"verifier,omitempty"`
	Assertion    string `json:"assertion,omitempty"` // a JWT from a single sign-on app
	GuestName    string `json:"guestName,omitempty"`
	Solution     string `json:"altcha,omitempty"` // of a guest's challenge
	RefreshToken string `json:"refreshToken,omitempty"`
}

// WidgetSignOut names one session by its refresh token, or all widget sessions of a single sign-on user by a JWT.
type WidgetSignOut struct {
	RefreshToken string `json:"refreshToken,omitempty"`
	Assertion    string `json:"assertion,omitempty"`
}
