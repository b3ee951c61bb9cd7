package account

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// jwtBearerGrant is the grant type of RFC 7523.
const jwtBearerGrant = "urn:ietf:params:oauth:grant-type:jwt-bearer"

// oauthToken serves a form-encoded token request, and responds in the format of RFC 6749, section 5.
func (g *Handlers) oauthToken(c *edge.Call) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	var exchange func(*edge.Call, string) (api.Token, error)
	var parameter string
	switch f.Get("grant_type") {
	case jwtBearerGrant:
		exchange = g.signInByApp
		parameter = "assertion"
	case "refresh_token":
		exchange = g.rotateRefreshToken
		parameter = "refresh_token"
	case api.DeviceCodeGrant:
		exchange = g.redeemDeviceCode
		parameter = "device_code"
	default:
		return oauthError(c, "unsupported_grant_type",
			"Supported grant types are "+jwtBearerGrant+", "+api.DeviceCodeGrant+" and refresh_token.")
	}
	if f.Get(parameter) == "" {
		return oauthError(c, "invalid_request", "The parameter "+parameter+" is missing.")
	}
	t, err := exchange(c, f.Get(parameter))
	if r, ok := err.(oauthRefusal); ok {
		return oauthError(c, r.code, r.description)
	}
	switch domain.KindOf(err) {
	case domain.OK:
		return c.Reply(200, struct {
			Access  string `json:"access_token"`
			Type    string `json:"token_type"`
			Expires int    `json:"expires_in"`
			Refresh string `json:"refresh_token"`
		}{t.AccessToken, "Bearer", t.ExpiresIn, t.RefreshToken})
	case domain.Unauthorized, domain.Forbidden:
		return oauthError(c, "invalid_grant", edge.Sentence(err))
	}
	return err
}

// An oauthRefusal is an error that has an OAuth error code of its own.
type oauthRefusal struct{ code, description string }

func (r oauthRefusal) Error() string { return r.description }

var errSlowDown = oauthRefusal{"slow_down", "Too many requests. Wait five seconds longer between them."}

func oauthError(c *edge.Call, code, description string) error {
	return c.Reply(400, struct {
		Error       string `json:"error"`
		Description string `json:"error_description"`
	}{code, description})
}
