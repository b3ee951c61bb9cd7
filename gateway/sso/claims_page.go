package sso

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/oidcclient"
)

// testResult is the data of sso_test.html. A test changes no account and no session.
type testResult struct {
	Provider *edge.OIDCProvider

	Failure, RedirectURI string

	User              *oidcclient.User
	Roles             []string
	SignUpRefusal     string
	NeedsToken        bool   // the provider may have to be asked again
	IDToken, UserInfo string // as JSON
}

func (g *Handlers) showClaims(c *edge.Call, v verified, needsToken bool) error {
	if !c.IsOperator() {
		return domain.Errorf(domain.Forbidden, "Only an operator can test a provider.")
	}
	result := testResult{
		Provider:   v.provider,
		User:       v.User,
		NeedsToken: needsToken,
		IDToken:    indented(v.IDToken),
		UserInfo:   indented(v.UserInfo),
	}
	granted := v.granted()
	for _, space := range slices.Sorted(maps.Keys(granted)) {
		where := " on the server"
		if space != "" {
			where = " in " + space
			if _, err := g.Services.Spaces.Space(c.Context(), space); domain.KindOf(err) == domain.NotFound {
				where += " (this site does not exist)"
			}
		}
		result.Roles = append(result.Roles, granted[space].SpaceRole()+where)
	}
	if err := v.refuseSignUp(); err != nil && err == v.EmailErr {
		result.SignUpRefusal = err.Error()
	} else if err != nil {
		result.SignUpRefusal = edge.Sentence(err)
	}
	return g.showTest(c, http.StatusOK, result)
}

func (g *Handlers) showTest(c *edge.Call, status int, result testResult) error {
	return g.Render(c, status, "sso_test.html", web.View{
		Title:  "Test result",
		Assets: []string{"sso.css"},
		Data:   &result,
	})
}

func indented(claims oidcclient.Claims) string {
	if claims == nil {
		return ""
	}
	var text strings.Builder
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false) // the template does
	e.SetIndent("", "  ")
	_ = e.Encode(claims) // they were decoded from JSON
	return text.String()
}
